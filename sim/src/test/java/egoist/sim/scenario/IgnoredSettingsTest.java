package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.internal.Terminal;
import egoist.sim.cli.Run;
import egoist.sim.result.internal.Note;
import egoist.sim.scenario.EverySettingTest.Leaf;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Results name their mode, and every setting that {@link ModeSupport} says this mode ignores. This module cannot run the live
 * modes, so {@code LiveSettingsTest} checks their output.
 */
@Tag("slow")
class IgnoredSettingsTest {
    private static final String TIMES = "duration: 80s\nwarmup: 20s\nsample: 20s\n";

    @TempDir
    private Path folder;

    /** Overrides that give a key a value of its own, and the scenario that results. */
    private record Change(String key, List<String> overrides, Sweep sweep) {}

    @BeforeEach
    void writeFiles() throws IOException {
        EverySettingTest.writeFilesTo(folder);
    }

    private static String scenario(RunKind kind) {
        return "peers: 8\nk: 2\nseeds: 2\npolicies: [k-random]\n"
                + switch (kind) {
                    case GAME -> "";
                    case PROTOCOL -> TIMES + "mode: protocol";
                    case PARTIAL -> TIMES + "mode: protocol\nprotocol: {view: partial}";
                    case LIVE -> TIMES + "mode: live";
                    case SOCKETS -> TIMES + "mode: live\nprotocol: {view: partial}";
                    case FLOOD -> TIMES + "mode: protocol\nworkload: flood";
                };
    }

    /** Returns a change of a key that the reader accepts and to which a row's note applies, if there is one. */
    private Optional<Change> change(RunKind kind, ModeSupport.Row row, Leaf leaf) {
        List<String> values = EverySettingTest.with(
                        EverySettingTest.values(leaf), leaf.parameter().allowed())
                .stream()
                .filter(value -> !value.equals("exempt")
                        && !value.equals(leaf.parameter().defaultValue()))
                .toList();
        return Stream.of(EverySettingTest.context(leaf), leaf.selection())
                .flatMap(context -> values.stream()
                        .map(value -> EverySettingTest.with(context, List.of(leaf.path() + "=" + value))))
                .flatMap(overrides -> Stream.ofNullable(new ScenarioReader()
                                .readSweep(folder.resolve("s.yaml"), scenario(kind), overrides, folder)
                                .value())
                        .filter(sweep -> RunKind.of(sweep.base()) == kind && row.noted.test(sweep.base()))
                        .map(sweep -> new Change(leaf.path(), overrides, sweep)))
                .findFirst();
    }

    @ParameterizedTest
    @EnumSource(RunKind.class)
    void everyIgnoredKeyIsStoredAndShown(RunKind kind) throws IOException {
        for (ModeSupport.Row row : ModeSupport.rows()) {
            UnusedRules.Rule rule = row.notes.get(kind);
            if (rule == null) {
                continue;
            }
            List<Change> changes = EverySettingTest.leaves().stream()
                    .filter(leaf -> rule.keys().matcher(leaf.path()).matches())
                    .flatMap(leaf -> change(kind, row, leaf).stream())
                    .toList();
            assertFalse(changes.isEmpty(), "no key of " + row.title + " was tried");
            for (Change change : changes) {
                List<Note> stored =
                        Unused.stored(change.sweep, change.sweep.scenarios().values());
                assertTrue(
                        names(String.join("\n", Note.texts(stored)), kind, change.key),
                        change.overrides + ": " + stored);
            }
            if (kind != RunKind.LIVE && kind != RunKind.SOCKETS) {
                Change first = changes.get(0);
                outputs(kind, first.overrides).forEach((form, text) -> {
                    assertTrue(names(text, kind, first.key), form + " lacks " + first.key + ":\n" + text);
                    assertTrue(
                            form.contains("csv")
                                    || namesMode(text, first.sweep.base().mode()),
                            form + ":\n" + text);
                });
            }
        }
    }

    private static boolean names(String text, RunKind kind, String key) {
        return Pattern.compile(kind.text + " does not use (\\S+, )*" + Pattern.quote(key) + "(?![-.\\w])")
                .matcher(text.replaceAll("\\s+", " "))
                .find();
    }

    /** The note names the mode too, so this looks for the words of a heading. */
    private static boolean namesMode(String text, Mode mode) {
        return Pattern.compile("(, in|cost in|seeds,) mode " + mode)
                .matcher(text.replaceAll("\\s+", " "))
                .find();
    }

    /** Runs a scenario, and returns each form in which its results can be read. */
    private Map<String, String> outputs(RunKind kind, List<String> overrides) throws IOException {
        Path results = Files.createTempDirectory(folder, "results");
        String out = results.toString();
        String file =
                Files.writeString(folder.resolve("s.yaml"), scenario(kind)).toString();
        List<String> run = new ArrayList<>(List.of("run", file, "--quiet", "--shard=1/1", "--out", out));
        overrides.forEach(override -> run.add("--set=" + override.replaceAll("\\w+\\.csv", folder + "/$0")));
        Map<String, List<String>> commands = new LinkedHashMap<>();
        commands.put("run", run);
        commands.put("merge", List.of("merge", out, "--quiet", "--out", out + "-merged"));
        commands.put("compare", List.of("compare", out));
        commands.put("compare two", List.of("compare", out, out + "-merged"));

        Map<String, String> forms = new LinkedHashMap<>();
        commands.forEach((name, command) -> {
            forms.put(name + " in a terminal", execute(command, 80).out());
            for (String option : List.of("--format=table", "--details", "--format=markdown", "--format=json")) {
                forms.put(
                        name + " " + option,
                        execute(EverySettingTest.with(command, List.of(option)), Terminal.NONE)
                                .out());
            }
            forms.put(
                    name + " as csv",
                    execute(EverySettingTest.with(command, List.of("--format=csv")), Terminal.NONE)
                            .err());
        });
        forms.put("report", visiblePart(results.resolve("report.html")));
        return forms;
    }

    /** Returns the heading of a report's answer, and the notes that are not folded away. */
    private static String visiblePart(Path report) throws IOException {
        String page = Files.readString(report);
        int start = page.indexOf('>', page.indexOf("id=\"data\"")) + 1;
        JsonNode data = JsonMapper.shared().readTree(page.substring(start, page.indexOf("</script>", start)));
        String heading = data.path("answer").path("heading").asString();
        assertTrue(heading.endsWith(", in " + data.path("meta").path("mode").asString()), heading);
        return heading + " " + data.path("notes").path("open");
    }

    private static Run execute(List<String> command, int columns) {
        String[] arguments = command.toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Run.parserFor(arguments)
                .setOut(new Terminal(out, columns))
                .setErr(new Terminal(err, columns))
                .execute(arguments);
        assertEquals(0, code, command + ": " + err);
        return new Run(code, out.toString(), err.toString());
    }

    @Test
    void aSettingCountsAsIgnoredIfOnlyCellsThatWereLeftOutUseIt() throws IOException {
        String file = Files.writeString(folder.resolve("s.yaml"), scenario(RunKind.PROTOCOL))
                .toString();
        List<String> run = List.of(
                "run",
                file,
                "--set=mode=game,protocol",
                "--set=network.loss=0.05",
                "-q",
                "--out=" + folder.resolve("out"));

        assertFalse(execute(run, 80).out().contains("does not use"));
        assertTrue(names(
                execute(EverySettingTest.with(run, List.of("--only=mode=game")), 80)
                        .out(),
                RunKind.GAME,
                "network.loss"));
    }
}
