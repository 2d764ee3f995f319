package egoist.sim.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.Run;
import egoist.sim.report.results.ResultFolder;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Results and journals of every release can be read, and programs written for a release compile and run unchanged. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class StoredFilesTest {
    /** What {@code verify} says of the changes between samples in older results. */
    private static final Path SAMPLES = Path.of("src/test/resources/released");

    @TempDir
    private Path folder;

    static String egoist(String... arguments) {
        return egoist(0, arguments);
    }

    static String egoist(int expected, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Run.parserFor(arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        assertEquals(expected, code, out + "" + err);
        return out.toString();
    }

    /** Asserts that {@code verify} repeats every fingerprint, and first differs in counts of changed links, which 0.8 has corrected. */
    static void assertReproducedButForCounts(Path results, String... options) {
        List<String> arguments = new ArrayList<>(List.of("verify", results.toString(), "--quiet"));
        arguments.addAll(List.of(options));
        String output = egoist(3, arguments.toArray(String[]::new));
        assertTrue(
                output.matches("(.* was found by its digest at .*\\R)*"
                        + "(.*csv differs from line \\d+ on: (rewired_|links_|cost_(before|after)).*\\R)+"
                        + "the results were made with .*\\R"),
                output);
    }

    private Path copy(String sample) throws IOException {
        return copy(sample, folder);
    }

    static Path copy(String sample, Path folder) throws IOException {
        Path from = SAMPLES.resolve(sample);
        Path to = folder.resolve("copy");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
        return to;
    }

    @ParameterizedTest
    @CsvSource({
        "915b121/results-game, 2",
        "915b121/results-protocol, 5",
        "3876b80/results-own, 2",
        "3876b80/results-protocol, 5",
        "3876b80/results-messages, 8",
        "bdcdcf1/results-hidden, 4"
    })
    void resultsAreReportedPlottedComparedAndTraced(String sample, String k) throws IOException {
        String results = copy(sample).toString();
        egoist("report", results);
        assertTrue(Files.readString(Path.of(results, "report.html")).contains("best-response"));
        egoist("plot", results, "--format", "svg");
        try (Stream<Path> plots = Files.list(Path.of(results, "plots"))) {
            assertTrue(plots.anyMatch(file -> file.toString().endsWith(".svg")));
        }
        assertTrue(
                egoist("compare", results, SAMPLES.resolve(sample).toString()).contains("  equal"));
        assertTrue(egoist("trace", results, "--peer", "3", "--k", k).contains("peer 3"));
    }

    @ParameterizedTest
    @CsvSource({
        "915b121, data-n1/journal",
        "915b121, data-n2/journal",
        "915b121, data-n3/journal",
        "3876b80, data-n1/journal",
        "3876b80, data-n2/journal",
        "3876b80, data-n3/journal",
        "bdcdcf1, key/server/egoist-data/journal",
        "c128a94, server/egoist-data/journal",
        "1feff4f7, server/egoist-data/journal",
        "945932fb, server/node.journal"
    })
    void aJournalOfOtherPeersIsReadToItsEnd(String commit, String file) throws IOException {
        Path journal = Path.of("../node").resolve(SAMPLES).resolve(commit + "/node/" + file);
        long inputs = Files.readAllLines(journal).stream()
                .filter(line -> line.startsWith("  "))
                .count();
        StringWriter out = new StringWriter();
        String[] arguments = {"replay", journal.toString()};
        int code = Run.parserFor(arguments).setOut(new PrintWriter(out)).execute(arguments);
        String printed = out.toString().strip();
        assertTrue(printed.startsWith(inputs + " inputs, "), printed);
        assertTrue(
                code == 0 ? printed.endsWith("identical") : code == 3 && printed.endsWith("Egoist 0.17 repeats it"),
                printed);
    }

    @ParameterizedTest
    @CsvSource({
        "fac81e06, node.journal",
        "4888dc51, node.journal",
        "2b9d957b, node.journal",
        "13672442, node.journal",
        "70cac2f2, node.journal"
    })
    void theJournalOfAFounderReplays(String commit, String file) {
        Path journal = Path.of("../node").resolve(SAMPLES).resolve(commit + "/node/server/" + file);
        assertTrue(egoist("replay", journal.toString()).contains("identical"));
    }

    @Test
    void aSimulationThatOnlySampledItsOutagesIsFlagged() throws IOException {
        Path old = copy("ce2de9ff/results-plain");
        String verified = egoist(3, "verify", old.toString(), "--quiet");
        assertTrue(verified.contains("the results were made with Egoist 0.11.0"), verified);

        String text = ResultFolder.open(old).manifest().path("scenario").asString("");
        Path scenario = Files.writeString(folder.resolve("again.yaml"), text);
        Path again = folder.resolve("again");
        egoist("run", scenario.toString(), "--out", again.toString(), "--quiet", "--set=penalty=0");
        for (String figure : List.of("cost", "path-cost")) {
            String compared = egoist("compare", old.toString(), again.toString(), "--by", figure);
            assertEquals(
                    figure.equals("cost"), compared.replaceAll("\\s+", " ").contains("only at its samples"), compared);
        }
    }

    @Test
    void resultsWithAHistoryAreComparedByAUsersMeasure() throws IOException {
        Path results = copy("482cc6a0/results-measured");
        String out = egoist("compare", results.toString());
        assertTrue(out.matches("(?s).*lowest.degree.*") && out.contains("close-random"), out);
        egoist("report", results.toString());
        assertTrue(Files.readString(results.resolve("report.html")).contains("lowest-degree"));
    }

    @Test
    void resultsOfTalkingPoliciesAreComparedAndReported() throws IOException {
        Path results = copy("4d590983/results-talking");
        String out = egoist("compare", results.toString(), "--against", "cyclon.py");
        assertTrue(out.contains("hyparview"), out);
        egoist("report", results.toString());
        assertTrue(Files.readString(results.resolve("report.html")).contains("hyparview"));
    }

    @ParameterizedTest
    @CsvSource({"88cfc420/results-records, averaging", "88cfc420/results-hosts, bounded-best-response"})
    void resultsWithRecordsOrFromHostsAreReportedAndPlotted(String sample, String policy) throws IOException {
        Path results = copy(sample);
        egoist("report", results.toString());
        assertTrue(Files.readString(results.resolve("report.html")).contains(policy));
        egoist("plot", results.toString(), "--format", "svg");
        try (Stream<Path> plots = Files.list(results.resolve("plots"))) {
            assertTrue(plots.anyMatch(file -> file.toString().endsWith(".svg")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ce2de9ff/results-plain, close-random",
        "ce2de9ff/results-asked, k-closest",
        "cac20ae3/results-plain, k-closest",
        "945932fb/results-plain, k-closest",
        "945932fb/results-asked, balanced-best-response",
        "fac81e06/results-asked, k-random",
        "4888dc51/results-plain, k-closest",
        "4888dc51/results-asked, k-random",
        "2b9d957b/results-plain, k-closest"
    })
    void resultsWithTypedNotesAreComparedReportedAndPlotted(String sample, String policy) throws IOException {
        String stored = SAMPLES.resolve(sample).toString();
        assertTrue(egoist("compare", stored, "--against", policy).contains("best-response"));
        resultsWithRecordsOrFromHostsAreReportedAndPlotted(sample, policy);
    }

    @Test
    void measurementsThatStateNoPolicyStillGetTheirAdvice() {
        String study = SAMPLES.resolve("fac81e06/asked.yaml").toString();
        String answer = egoist("run", study, "--out", folder.resolve("results").toString());
        assertTrue(answer.contains("28.4 % shorter"), answer);
        assertTrue(answer.endsWith("egoist node deploy --policy balanced-best-response --k 4\n"), answer);
    }

    /** The sentences of a verdict may be reworded, and it may get more fields. */
    @Test
    void measurementsThatStateTheirPolicyGetTheStoredVerdict() {
        System.setProperty("egoist.home", "..");
        Path sample = SAMPLES.resolve("4888dc51");
        String out = folder.resolve("results").toString();
        String printed = egoist("what-if", sample.resolve("delays.csv").toString(), "--out", out, "--format", "json");
        JsonNode verdict = JsonMapper.shared().readTree(printed).required("verdict");
        JsonNode stored =
                JsonMapper.shared().readTree(sample.resolve("asked.json")).required("verdict");
        for (String field : stored.propertyNames()) {
            assertTrue(verdict.has(field), field);
            if (!List.of("summary", "notes").contains(field)) {
                assertEquals(stored.get(field), verdict.get(field), field);
            }
        }
    }

    /** Returns the mean cost in milliseconds by policy and k. */
    private static Map<String, Double> costs(Path results) throws IOException {
        return ResultFolder.open(results).summary().stream()
                .collect(Collectors.toMap(
                        row -> row.policy() + ", k = " + row.degree(),
                        row -> row.cost().mean()));
    }

    @Test
    void aStudyWithAPythonPolicyGivesItsStoredResults() throws IOException {
        Programs.assumeInstalled("python3");
        Path out = folder.resolve("results");
        egoist("run", allowedPrograms().resolve("study.yaml").toString(), "--out", out.toString());
        assertEquals(costs(SAMPLES.resolve("3876b80/results-own")), costs(out));
    }

    private Path allowedPrograms() throws IOException {
        System.setProperty("egoist.config", folder.resolve("config").toString());
        Path programs = copy("3876b80/programs");
        egoist("allow", programs.toString());
        return programs;
    }

    @AfterEach
    void forgetFolders() {
        System.clearProperty("egoist.home");
        System.clearProperty("egoist.config");
    }

    /**
     * A Java policy written for a released version still runs. With its random links turned off, that policy must cost
     * the same as k-closest.
     */
    @Test
    void aJavaPolicyRuns() throws IOException {
        Path programs = copy("3876b80/programs");
        Path out = folder.resolve("results");
        String policy = "{policy: '" + programs.resolve("MyPolicy.java") + "', lots: 0, as: mine}";
        egoist(
                "run",
                programs.resolve("study.yaml").toString(),
                "--set",
                "policies=[k-closest, " + policy + "]",
                "--out",
                out.toString());
        Map<String, Double> costs = costs(out);
        assertEquals(costs.get("k-closest, k = 3"), costs.get("mine, k = 3"), 1e-9);
    }

    /** If all neighbours count as near, the rule sends to all of them, the nearest first, as a flood does. */
    @Test
    void aJavaForwardingRuleRuns() throws IOException {
        Path scenario =
                Files.writeString(folder.resolve("rule.yaml"), "{peers: 10, k: 3, seeds: 1, policies: k-random}");
        String applications = """
            applications=[{application: propagation, message-kbytes: 62, forwarding: flood, as: flood}, \
            {application: propagation, message-kbytes: 62, forwarding: {rule: '%s', near: 10}, as: mine}]""";
        Path rule = copy("c128a94/programs").resolve("MyRule.java");
        Path out = folder.resolve("results");
        egoist("run", scenario.toString(), "--set", applications.formatted(rule), "--out", out.toString());
        List<String> times = Files.readAllLines(out.resolve("measures.csv")).stream()
                .filter(row -> row.contains("/propagation-p90-ms,,"))
                .toList();
        assertEquals(List.of(times.get(0), times.get(0).replace("flood/", "mine/")), times);
    }

    @Test
    void programsOnTheLibraryCompileAndRun() throws Exception {
        Path programs = copy("3876b80/programs");
        String classPath = System.getProperty("java.class.path");
        String[] options = {"-proc:none", "-cp", classPath, programs + "/Compare.java"};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));

        List<String> stored = costs(SAMPLES.resolve("3876b80/results-own")).entrySet().stream()
                .filter(row -> !row.getKey().startsWith("mine"))
                .map(row -> row.getKey() + ": " + Math.round(row.getValue()) + " ms")
                .sorted()
                .toList();
        assertEquals(stored, run(programs, "Compare"));
    }

    @Test
    void aProgramThatBuildsATwoWayProblemCompilesAndRuns() throws Exception {
        Path programs = copy("945932fb/programs");
        String[] options = {"-proc:none", "-cp", System.getProperty("java.class.path"), programs + "/Decide.java"};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
        assertEquals(List.of("[0]"), run(programs, "Decide"));
    }

    /** Runs a compiled program in its folder and returns its output lines, sorted. */
    private static List<String> run(Path programs, String name) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        programs + File.pathSeparator + System.getProperty("java.class.path"),
                        name)
                .directory(programs.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output.lines().sorted().toList();
    }

    /** This study names no mode, sweeps a loss of a bare 1 in mode game, and ranks measured hosts by generated bandwidths. */
    @Test
    void resultsOfAStudyThatIsRefusedNowAreRepeatedAsTheyRan() throws IOException {
        Path samples = copy("2b9d957b");
        assertTrue(egoist("verify", samples.resolve("results-misleading").toString(), "--quiet")
                .startsWith("same: 2 simulations"));
        egoist(2, "validate", samples.resolve("misleading.yaml").toString());
    }
}
