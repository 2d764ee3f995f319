package egoist.sim.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Terminal;
import egoist.sim.GeneratedDelays;
import egoist.sim.Programs;
import egoist.sim.PublicData;
import egoist.sim.SimProcess;
import egoist.sim.cli.programs.OwnFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Follows the guides in an empty folder and a terminal, as their readers do. {@code scenarios/readme.sh} regenerates
 * the output that they show.
 */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class GuidesTest {
    private static final String PIPE = " \\| (head|tail) -n ";
    private static final int COLUMNS = 80;
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
    private static final String PLANETLAB =
            "public-data/uofa-rzhu3/NetLatency-Data/a5845579654bf3b7f191d2697c0de24ec485b8e9/PlanetLab/PlanetLabData_1.gz";

    @TempDir
    private Path home;

    private OwnFiles study;

    @BeforeEach
    void createFolder() throws IOException {
        study = new OwnFiles(home);
    }

    @AfterEach
    void close() {
        study.close();
    }

    @Test
    void ownPolicyPrintsWhatIsShown() throws IOException {
        Programs.assumeInstalled("python3");
        follow("write-a-policy.md", 3);
        String differences = run("egoist sim compare results/contest --against spread --fail-on better", 3);
        for (String row : List.of("k-random .* worse", "perigee-subset .* better", "best-response .* better")) {
            assertTrue(Pattern.compile(row).matcher(differences).find(), differences);
        }
    }

    @Test
    void ownDataPrintsWhatIsShown() throws IOException {
        follow("measured-data.md", 1);
        prepare("first-study.md", 2);
        String output =
                run("egoist sim run study.yaml --set network.latency.file=rtt.csv --set k=2 --out results/mine", 0);
        assertTrue(output.contains("5 peers, k = 2, 5 seeds"), output);
    }

    @Test
    void ownMeasurePrintsWhatIsShown() throws IOException {
        Programs.assumeInstalled("python3");
        study.allowed();
        follow("write-a-measure.md", 1);
    }

    @Test
    void aSweepPrintsWhatIsShown() throws IOException {
        follow("write-a-scenario.md", 1);
        String output = run("egoist sim compare results/threshold --against eps=0.1 --by efficiency", 3);
        assertTrue(output.contains("note: the exit code is 3, because"), output);
    }

    @Test
    void blockPropagationPrintsWhatIsShown() throws IOException {
        follow("messages.md", 1);
    }

    @Test
    @Tag("long")
    void churnFaultsAndLiesPrintWhatIsShown() throws IOException {
        follow("churn.md", 3);
        run("egoist sim run attack.yaml --set seeds=1 --out results/attack", 0);
        run("egoist sim plot results/crash --format pdf --out figures", 0);
        assertTrue(Files.size(study.folder.resolve("figures/outage-time.delay.n30.k4.pdf")) > 1000);
    }

    @Test
    void adoptionPrintsWhatIsShown() throws IOException {
        follow("groups.md", 2);
        run(
                "egoist sim run adopt.yaml --set sweep.groups.adopters.share=25%,50% --set seeds=2 --out results/shares",
                0);
        run("egoist sim plot results/shares --format pdf --out figures", 0);
        try (Stream<Path> figures = Files.list(study.folder.resolve("figures"))) {
            List<String> names =
                    figures.map(file -> file.getFileName().toString()).toList();
            assertTrue(
                    names.stream().anyMatch(name -> name.startsWith("group-path-cost-groups.adopters.share.")),
                    names.toString());
        }
    }

    /**
     * Follows the guide with a generated matrix in place of the public data set. Output is compared with the guide
     * only for the commands whose output does not depend on that data set.
     */
    @Test
    void firstStudyRunsOnAGeneratedMatrix() throws IOException {
        ManualPage guide = prepare("first-study.md", 2);
        new GeneratedDelays(30).write(study.folder.resolve("generated.csv"));
        study.write("study.yaml", guide.files().get("study.yaml").replace("data: planetlab", "file: generated.csv"));
        for (ManualPage.Block block : guide.blocks()) {
            String output = run(block.command(), 0);
            if (block.command().contains(" plot ")) {
                assertShown(block, output);
            } else {
                assertTrue(output.contains("\nk-closest "), output);
            }
        }
        assertTrue(Files.size(study.folder.resolve("figures/cost-k.delay.n30.pdf")) > 1000);
    }

    /**
     * Runs the guide's commands in child processes, because the cache folder of data sets can be set only by an
     * environment variable.
     */
    @Test
    @Tag("public-data")
    void firstStudyPrintsWhatIsShown() throws IOException, InterruptedException {
        Path cached = Files.createDirectories(home.resolve("egoist/planetlab"));
        try (InputStream in = new GZIPInputStream(Files.newInputStream(PublicData.path(PLANETLAB)))) {
            Files.copy(in, cached.resolve("PlanetLabData_1"));
        }
        for (ManualPage.Block block : prepare("first-study.md", 2).blocks()) {
            List<String> command = SimProcess.command(arguments(block.command()).toArray(String[]::new));
            command.addAll(1, List.of("-Degoist.columns=" + COLUMNS, "-Degoist.terminal=" + COLUMNS));
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(study.folder.toFile()).redirectErrorStream(true);
            builder.environment().putAll(Map.of("XDG_CACHE_HOME", home.toString(), "EGOIST_DATA_MIRROR", "off"));
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, process.waitFor(), output);
            assertShown(block, output);
        }
    }

    private void follow(String name, int blocks) throws IOException {
        for (ManualPage.Block block : prepare(name, blocks).blocks()) {
            assertShown(block, run(block.command(), 0));
        }
    }

    /** Reads a guide and writes the files that the guide asks its reader to save. */
    private ManualPage prepare(String name, int blocks) throws IOException {
        ManualPage guide = ManualPage.read("sim/docs/" + name);
        for (Map.Entry<String, String> file : guide.files().entrySet()) {
            study.write(file.getKey(), file.getValue());
        }
        assertEquals(blocks, guide.blocks().size(), name);
        return guide;
    }

    private static Stream<String> arguments(String command) {
        List<String> words = WORD.matcher(command.split(PIPE, -1)[0])
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList();
        assertEquals(List.of("egoist", "sim"), words.subList(0, 2));
        return words.stream().skip(2);
    }

    /** Runs a command in this process. Its working directory cannot change, so the guide's paths are made absolute. */
    private String run(String command, int exitCode) {
        String prefix = study.folder + "/";
        String[] arguments = arguments(command)
                .map(word -> word.replaceFirst(
                        "(?<=^|=)(?=\\.$|figures$|results/|\\w+\\.(yaml|csv|py)$)", Matcher.quoteReplacement(prefix)))
                .toArray(String[]::new);
        StringWriter both = new StringWriter();
        int actual = Run.parserFor(arguments)
                .setOut(command.contains(" | ") ? new PrintWriter(both) : new Terminal(both, COLUMNS))
                .setErr(new Terminal(both, COLUMNS))
                .execute(arguments);
        assertEquals(exitCode, actual, command + "\n" + both);
        return both.toString().replace(prefix, "").replace(study.folder.toString(), "/home/you/my-study");
    }

    private static void assertShown(ManualPage.Block block, String output) {
        String[] pipe = block.command().split(PIPE, -1);
        int count = pipe.length > 1 ? Integer.parseInt(pipe[1]) : Integer.MAX_VALUE;
        long skipped = block.command().contains("| tail ") ? output.lines().count() - count : 0;
        String visible = output.lines()
                .skip(skipped)
                .limit(count)
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        assertEquals(block.output(), visible, block.command() + ": run scenarios/readme.sh");
    }
}
