package egoist.sim.cli;

import static egoist.sim.cli.Run.egoist;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.scenario.ScenarioCodes;
import egoist.sim.scenario.ScenarioRegistries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests command line conventions: help texts, suggestions for mistyped input, and explanations of error codes. */
class HabitsTest {
    private static final int TERMINAL_WIDTH = 80;
    private static final char ESCAPE = 0x1b;

    static Stream<List<String>> everyCommand() {
        List<List<String>> commands = new ArrayList<>();
        collect(SimCli.commandLine(null), List.of(), commands);
        return commands.stream();
    }

    private static CommandLine command(List<String> path) {
        CommandLine command = Run.parserFor(path.toArray(String[]::new));
        for (String name : path) {
            command = Objects.requireNonNull(command.getSubcommands().get(name));
        }
        return command;
    }

    private static void collect(CommandLine commandLine, List<String> path, List<List<String>> commands) {
        commands.add(path);
        commandLine.getSubcommands().forEach((name, subcommand) -> {
            List<String> longer = new ArrayList<>(path);
            longer.add(name);
            collect(subcommand, longer, commands);
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"network.loss=0,30%", "game.epochs=5,10", "protocol.epoch=10s,60s"})
    void severalValuesForOneKeyLeadToASweep(String setting, @TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("s.yaml"), "peers: 6\nk: 2\npolicies: [k-random]\n")
                .toString();
        Run refused = egoist("validate", file, "--set", setting);
        assertTrue(refused.err().contains("sweep." + setting), refused.err());
        assertFalse(refused.err().contains("write it as"), refused.err());
        assertEquals(0, egoist("validate", file, "--set", "sweep." + setting).code());
    }

    @ParameterizedTest
    @MethodSource("everyCommand")
    @Tag("slow")
    void everyHelpEndsWithExitCodesAndExamplesThatParse(List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        arguments.add("--help");
        Run outcome = egoist(arguments.toArray(String[]::new));
        assertEquals(0, outcome.code(), outcome.err());
        String help = outcome.out();
        int codes = help.indexOf("\nExit codes:\n");
        int examples = help.indexOf("\nExample");
        assertTrue(codes > 0 && examples > codes, help);
        assertTrue(help.lines().allMatch(line -> line.length() <= TERMINAL_WIDTH), help);
        String asInAShell = help.substring(examples).replace("\\\n    ", "");
        List<String> lines = asInAShell
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("egoist "))
                .toList();
        assertFalse(lines.isEmpty(), help);
        for (String format : command(command).getCommandSpec().usageMessage().footer()) {
            String example = format.replace("%%", "%");
            boolean prose = !example.startsWith(" ");
            assertTrue(
                    prose ? help.replace('\n', ' ').contains(example) : asInAShell.contains("\n" + example + "\n"),
                    "can be copied as a whole: " + example);
        }
        for (String line : lines) {
            for (String each : line.split("&&")) {
                String[] words = each.replaceAll(">.*", "").strip().split(" +");
                if (words[1].equals("sim")) {
                    String[] example = List.of(words).subList(2, words.length).toArray(String[]::new);
                    Run.parserFor(example).parseArgs(example);
                }
            }
        }
    }

    @Test
    void configNeedsNoShow(@TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("s.yaml"), "peers: 6\nk: 2\npolicies: [k-random]\n")
                .toString();
        Run shown = egoist("config", "show", file, "--origin").expect(0);
        assertEquals(shown, egoist("config", file, "--origin"));
        assertEquals(shown, egoist("config", "--origin", file));
        assertTrue(egoist("config").expect(0).out().contains("[show] FILE"));
        assertTrue(egoist("config", "--help").expect(0).out().contains("[show] FILE"));
        egoist("config", folder + "/none.yaml").expect(ExitCodes.USAGE);
    }

    @Test
    void theShortListHasThePoliciesOfTheReadme() throws Exception {
        String readme = Files.readString(Path.of("../README.md"));
        List<String> used = ScenarioRegistries.standard().policies().names().stream()
                .filter(name -> readme.contains("`" + name + "`"))
                .toList();
        assertFalse(used.isEmpty());
        String described = egoist("list", "policies").out().split("Further policies", -1)[0];
        used.forEach(name -> assertTrue(described.lines().anyMatch(line -> line.startsWith(name + " ")), name));
    }

    @Test
    void theOverviewHasOneLineForEveryCommand() {
        List<String> listed = egoist("--help")
                .out()
                .lines()
                .filter(line -> line.matches("  [a-z-]+ +[A-Z].*\\."))
                .map(line -> line.strip().split(" ", 2)[0])
                .sorted()
                .toList();
        assertEquals(
                SimCli.commandLine(null).getHelp().subcommands().keySet().stream()
                        .sorted()
                        .toList(),
                listed);
    }

    @Test
    void theHelpOfTheLauncherFitsATerminal() throws Exception {
        String usage = Files.readString(Path.of("../egoist")).split("TEXT", 3)[1];
        assertTrue(
                usage.contains("quickstart") && usage.lines().allMatch(line -> line.length() <= TERMINAL_WIDTH), usage);
    }

    @Test
    void withoutArgumentsItPrintsAnIntroduction() {
        Run outcome = egoist();
        assertEquals(0, outcome.code());
        assertTrue(outcome.out().lines().count() <= 12, outcome.out());
        assertTrue(outcome.out().lines().allMatch(line -> line.length() <= TERMINAL_WIDTH), outcome.out());
        assertTrue(outcome.out().contains("egoist sim run FILE"), outcome.out());
        assertTrue(outcome.out().contains("Try:"), outcome.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        rnu                                       | there is no command 'rnu'                            | run
        list policy                               | 'policy' is not one of policies, metrics, models | policies
        run x.yaml --format xml                   | --format: 'xml' is not one of table, csv, json, markdown |
        run x.yaml --format jsno                  | --format: 'jsno' is not one of table, csv, json, markdown | json
        plot results --format pgn                 | --format: 'pgn' is not one of                           | png
        run x.yaml --outt=there                   | there is no option '--outt=there'                    | --out
        run x.yaml --sed 5                        | there is no option '--sed'                           | --set
        run x.yaml --onli=k=2                     | there is no option '--onli=k=2'                      | --only
        run                                       | Missing required parameter: 'FILE'                   |
        run x.yaml --peers 30                     | there is no option '--peers'                         | --set peers=30
        run x.yaml -k 3                           | there is no option '-k'                              | --set k=3
        run x.yaml --nodes=30                     | there is no option '--nodes=30'                      | --set peers=30
        run x.yaml --policy k-random              | there is no option '--policy'                        | --set policies=k-random
        validate x.yaml --loss 1%                 | there is no option '--loss'                          | --set network.loss=1%
        config shwo                               | there is no command 'shwo'                           | show
        run x.yaml -j two                         | 'two' is not a valid whole number                    |
        """)
    void aMistypedCommandLineIsReportedInThreeLines(String line, String told, String meant) {
        Run outcome = egoist(line.split(" "));
        assertEquals(ExitCodes.USAGE, outcome.code(), outcome.err());
        assertEquals("", outcome.out());
        assertTrue(outcome.err().contains(told), outcome.err());
        assertTrue(outcome.err().lines().count() <= 3, outcome.err());
        assertEquals(meant != null, outcome.err().contains("did you mean"), outcome.err());
        assertTrue(meant == null || outcome.err().contains("did you mean '" + meant + "'"), outcome.err());
        assertTrue(outcome.err().contains(" --help'"), outcome.err());
    }

    @Test
    void aMistypedFileOrConditionListsTheAlternatives(@TempDir Path folder) throws Exception {
        Path file =
                Files.writeString(folder.resolve("mine.yaml"), "peers: 20\nk: 3\npolicies: [k-random, k-closest]\n");
        Files.writeString(folder.resolve("delays.csv"), "0,1\n1,0\n");
        String misnamed = egoist("validate", folder + "/mien.yaml").err();
        assertTrue(misnamed.contains("= did you mean '" + file + "'?"), misnamed);
        String data = egoist(
                        "validate",
                        file.toString(),
                        "--set",
                        "network.latency.model=matrix",
                        "--set",
                        "network.latency.file=" + folder + "/delay.csv")
                .err();
        assertTrue(data.contains("= did you mean 'delays.csv'?"), data);
        String name = egoist("run", file.toString(), "--only", "polcy=k-random").err();
        assertTrue(name.contains("there is no 'polcy'; did you mean 'policy'?"), name);
        String value = egoist("run", file.toString(), "--only", "policy=random").err();
        assertTrue(
                value.contains("--only: no simulation has policy=random; there are policy k-random, k-closest"), value);
    }

    static Stream<String> everyCode() {
        return ScenarioCodes.all().stream().map(code -> code.id());
    }

    @ParameterizedTest
    @MethodSource("everyCode")
    void everyCodeIsExplained(String code) {
        Run outcome = egoist("explain", code.toLowerCase(Locale.ROOT));
        assertEquals(0, outcome.code());
        List<String> lines = outcome.out().lines().toList();
        assertTrue(lines.get(0).startsWith(code + ": "), outcome.out());
        assertTrue(
                String.join(" ", lines.subList(2, lines.size())).length() > 50, "an explanation is more than a title");
        assertTrue(egoist("explain").out().contains(code + "  "), code);
    }

    @Test
    void codesAreUniqueAndUnknownOnesAreRefused() {
        List<String> codes = everyCode().toList();
        assertEquals(codes.size(), codes.stream().distinct().count());
        assertEquals(ExitCodes.USAGE, egoist("explain", "E999").code());
    }

    @Test
    void configShowPrintsTheOriginOfEachValue(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("mine.yaml"), "peers: 20\nk: 3\npolicies: [k-random]\nnetwork:\n  latency: euclidean\n");
        String shown = egoist("config", "show", file.toString(), "--set", "k=2,4", "--origin")
                .out();
        assertTrue(shown.matches("(?s).*\npeers +20 +" + Pattern.quote(file + ":1:8") + "\n.*"), shown);
        assertTrue(shown.matches("(?s).*\nk +2,4 +--set\n.*"), shown);
        assertTrue(shown.matches("(?s).*\nnetwork\\.loss +0.0 +default\n.*"), shown);
        assertTrue(shown.matches("(?s).*\nnetwork\\.latency\\.model +euclidean +[^\n]*:5:12\n.*"), shown);
        assertFalse(egoist("config", "show", file.toString()).out().contains(" default"));
        JsonNode json = JsonMapper.shared()
                .readTree(egoist("config", "show", file.toString(), "--format", "json")
                        .out());
        assertEquals(1, json.get("version").asInt());
        assertEquals("name", json.get("settings").get(0).get("key").asString());
        assertEquals(
                ExitCodes.USAGE, egoist("config", "show", folder + "/none.yaml").code());
    }

    @Test
    void redirectedOutputHasNoColours() {
        for (List<String> command : everyCommand().toList()) {
            List<String> arguments = new ArrayList<>(command);
            arguments.add("--help");
            String help = egoist(arguments.toArray(String[]::new)).out();
            assertEquals(-1, help.indexOf(ESCAPE), help);
        }
    }

    @Test
    void theHelpOfRunGroupsEveryOption() {
        String help = egoist("run", "--help").out();
        assertTrue(help.startsWith("Usage: egoist sim run [OPTIONS] FILE"), help);
        assertTrue(help.matches("(?s).*What to run:\\s+--set=.*Output:\\s+--out=.*"), help);
        String others = help.substring(help.indexOf("Other options:"), help.indexOf("Exit codes:"));
        assertEquals(2, others.lines().filter(line -> line.contains(" --")).count(), others);
    }

    @Test
    void theParametersOfAPolicyAreListedOnRequest() {
        assertTrue(egoist("list", "policies", "k-random").out().contains("budget-kbps"));
        assertTrue(egoist("list", "policies", "--format", "csv")
                .out()
                .lines()
                .skip(1)
                .allMatch(line -> line.contains("budget-kbps")));
    }
}
