package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Tests user policies and models in Java files and jars. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class OwnProgramsTest {
    private static final String SMALL = """
        peers: 12
        k: 2
        policies: [k-closest, Closest.java]
        seeds: 2
        """;

    @TempDir
    private Path temporary;

    private OwnFiles own;

    @BeforeEach
    void begin() throws IOException {
        own = new OwnFiles(temporary);
        own.write("Closest.java", OwnFiles.CLOSEST);
        own.write("small.yaml", SMALL);
    }

    @AfterEach
    void end() {
        own.close();
    }

    private Path results() {
        return own.folder.resolve("results");
    }

    private Run run(String... more) {
        String[] all = new String[more.length + 2];
        all[0] = "--out";
        all[1] = results().toString();
        System.arraycopy(more, 0, all, 2, more.length);
        return own.egoist("run", "small.yaml", all);
    }

    /** The program writes a file when its class is loaded, which shows whether any of its code ran. */
    @Test
    void noProgramStartsBeforeItsFolderIsAllowed() throws IOException {
        Path trace = temporary.resolve("started");
        own.write(
                "Closest.java",
                OwnFiles.CLOSEST.replace(
                        "implements WiringPolicy {",
                        "implements WiringPolicy {\n    static {\n        new java.io.File(\"" + trace
                                + "\").mkdir();\n    }"));
        Run refused = run().expect(2);
        assertTrue(
                refused.err()
                        .contains(
                                "E023 policies[1]: would start Closest.java; if you trust this folder: egoist sim allow "
                                        + own.folder),
                refused.err());
        run("--dry-run").expect(0);
        assertTrue(own.egoist("validate", "small.yaml").expect(0).out().contains("Closest.java was not started"));
        Run.egoist("config", "show", own.folder.resolve("small.yaml").toString())
                .expect(0);
        Run.egoist("list", "policies").expect(0);
        Run.egoist("schema").expect(0);
        assertFalse(Files.exists(trace), "a program was started");

        run("--allow-programs").expect(0);
        assertTrue(Files.exists(trace));
        Files.delete(trace);
        Run.egoist("verify", results().toString()).expect(2);
        Run.egoist("report", results().toString()).expect(0);
        Run.egoist("compare", results().toString(), results().toString()).expect(0);
        assertFalse(Files.exists(trace), "a program was started");

        // Allowing only the scenario's folder, or only the program's, is not enough.
        Path elsewhere = Files.createDirectories(temporary.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("foreign.yaml"), SMALL.replace("Closest.java", "../study/Closest.java"));
        own.allowed();
        String foreign = elsewhere.resolve("foreign.yaml").toString();
        assertTrue(Run.egoist("run", foreign).expect(2).err().contains("egoist sim allow " + elsewhere));
        Run.egoist("allow", "--not", own.folder.toString()).expect(0);
        run().expect(2);
        assertEquals("", Run.egoist("allow", "--list").expect(0).out());
    }

    @Test
    void aCopyOfABuiltInPolicyKeepsItsLinearPath() throws IOException {
        String copy = Files.readString(Path.of("../protocol/src/main/java/egoist/protocol/policy/KRandom.java"))
                .replace("package egoist.protocol.policy;", "import egoist.protocol.policy.*;")
                .replace("KRandom", "Copy")
                .replace(
                        "int[] pool = problem.linkable();",
                        "int[] pool = problem.linkable(); java.util.Objects.checkIndex(pool.length, 20);");
        assertTrue(copy.contains("checkIndex"), "the copy must fail if it is given all peers");
        own.allowed().write("Copy.java", copy);
        own.write(
                "small.yaml",
                "peers: 201\nk: 4\nseeds: 1\ngame: {exact-up-to: 2, sources: 4}\npolicies: [k-random, Copy.java]\n");
        List<String> estimates = List.of("k-random", "Copy.java").stream()
                .map(policy -> run("--dry-run", "--set", "peers=100000", "--only", "policy=" + policy)
                        .expect(0)
                        .out())
                .map(text -> text.substring(text.indexOf("\nmemory")))
                .toList();
        assertEquals(estimates.get(0), estimates.get(1));
        run().expect(0);
        assertEquals(3, Files.readAllLines(results().resolve("runs.csv")).size());
    }

    @Test
    void aJavaFileAndAJarGiveTheBytesOfTheBuiltInRule() throws IOException {
        own.allowed().pack("Closest.java", "Closest", "rules.jar");
        String policies = "policies=[best-response, k-closest, " + own.folder + "/Closest.java, {policy: " + own.folder
                + "/rules.jar}]";
        String[] protocol = {"--set", "mode=protocol", "--set", "duration=4m", "--set", "warmup=2m"};
        for (String[] mode : List.of(new String[] {"--set", "mode=game"}, protocol)) {
            String[] more = new String[mode.length + 5];
            System.arraycopy(mode, 0, more, 0, mode.length);
            System.arraycopy(
                    new String[] {"--set", policies, "--force", "-j", mode == protocol ? "2" : "1"},
                    0,
                    more,
                    mode.length,
                    5);
            run(more).expect(0);
            Path runs = results().resolve("runs.csv");
            List<String> expected = OwnFiles.lines(runs, "k-closest");
            assertEquals(2, expected.size());
            assertEquals(expected, OwnFiles.lines(runs, "Closest.java"));
            assertEquals(expected, OwnFiles.lines(runs, "rules.jar"));
        }
    }

    @Test
    void aJarWithoutItsLibraryIsToldTheSettingThatAddsIt() throws IOException {
        own.write(
                "Closest.java",
                OwnFiles.CLOSEST.replace("problem.degree()", "Library.one()")
                        + "class Library { static int one() { return 1; } }");
        own.allowed().pack("Closest.java", "Closest", "rules.jar");
        String policy = "policies=[{policy: " + own.folder + "/rules.jar";
        String printed = run("--set", policy + "}]").err().replaceAll("\\s+", " ");
        assertTrue(printed.contains("Library") && printed.contains("under 'jars'"), printed);
        own.pack("Closest.java", "Library", "library.jar");
        run("--set", policy + ", class: Closest, jars: [" + own.folder + "/library.jar]}]")
                .expect(0);
    }

    @Test
    void anEditRunsTheSimulationsOfThatPolicyAlone() throws IOException {
        own.allowed();
        run().expect(0);
        assertTrue(run().expect(0).err().contains("4 of 4 simulations are already finished"));
        own.write("Closest.java", OwnFiles.CLOSEST.replace("problem.degree()", "1"));
        Run edited = run().expect(0);
        assertTrue(edited.err().contains("2 of 4 simulations are already finished"), edited.err());
        Path runs = results().resolve("runs.csv");
        assertFalse(OwnFiles.lines(runs, "k-closest").equals(OwnFiles.lines(runs, "Closest.java")));
    }

    @Test
    void aRunIsVerifiedWithTheProgramsItUsed() throws IOException {
        own.allowed();
        run().expect(0);
        assertFalse(Run.egoist("verify", results().toString()).expect(0).out().contains("copy"));
        own.write("Closest.java", "class Broken {");
        Run copy = Run.egoist("verify", results().toString());
        assertTrue(copy.expect(0).out().contains("Closest.java has changed since; its copy "), copy.out());
        Files.delete(own.folder.resolve("Closest.java"));
        Run.egoist("verify", results().toString()).expect(0);
    }

    @Test
    void partsAreMergedWithoutStartingAnything() throws IOException {
        own.allowed();
        run().expect(0);
        String[] parts = {temporary + "/one", temporary + "/two"};
        own.egoist("run", "small.yaml", "--shard", "1/2", "--out", parts[0]).expect(0);
        own.egoist("run", "small.yaml", "--shard", "2/2", "--out", parts[1]).expect(0);
        Run.egoist("allow", "--not", own.folder.toString()).expect(0);
        Files.delete(own.folder.resolve("Closest.java"));
        String merged = temporary + "/merged";
        Run.egoist("merge", parts[0], parts[1], "--out", merged).expect(0);
        Run.assertSameCsv(results(), Path.of(merged));

        own.write("Closest.java", OwnFiles.CLOSEST + "// edited\n");
        own.allowed()
                .egoist("run", "small.yaml", "--shard", "2/2", "--out", parts[1])
                .expect(0);
        assertTrue(Run.egoist("merge", parts[0], parts[1], "--out", merged)
                .expect(2)
                .err()
                .contains("programs"));
    }

    @Test
    void parametersAreTheComponentsOfARecord() throws IOException {
        own.write("Drawn.java", """
            import egoist.protocol.overlay.Wiring;
            import egoist.protocol.policy.*;

            public record Drawn(int lots, double share, boolean fair, Way way) implements WiringPolicy {
                enum Way { near, far }

                public Drawn() {
                    this(1, 0.5, true, Way.near);
                }

                public Drawn {
                    if (lots > 64) {
                        throw new IllegalArgumentException("'lots' is at most 64");
                    }
                }

                @Override
                public Wiring choose(WiringProblem problem) {
                    if (lots == 7) {
                        throw new IllegalStateException("seven");
                    }
                    return lots == 8 ? Wiring.of(problem.self()) : new KClosest().choose(problem);
                }
            }
            """);
        own.allowed();
        run("--set", set("lots: 2, share: 1, way: far")).expect(0);
        assertError("lots: x", "E012 policies[0].lots: must be a whole number");
        assertError("way: fa", "'fa' is not an allowed value\n", "did you mean 'far'?");
        assertError("lot: 2", "'lot' is not a parameter of policy", "did you mean 'lots'?");
        assertError("lots: 65", "E021 policies[0]: ", "'lots' is at most 64");
        assertTrue(run("--set", set("lots: 7"))
                .expect(2)
                .err()
                .contains("Drawn.java line 20: java.lang.IllegalStateException: seven (peer "));
        assertTrue(run("--set", set("lots: 8")).expect(2).err().contains("is not a peer that it may link to (peer "));
    }

    private String set(String parameters) {
        return "policies=[{policy: " + own.folder + "/Drawn.java, " + parameters + "}]";
    }

    private void assertError(String parameters, String... expected) {
        Run refused = run("--set", set(parameters)).expect(2);
        for (String text : expected) {
            assertTrue(refused.err().contains(text), refused.err());
        }
    }

    @Test
    void compilerErrorsReferToTheFile() throws IOException {
        own.allowed().write("Closest.java", OwnFiles.CLOSEST.replace("linkable", "linkabel"));
        Run broken = run().expect(2);
        assertTrue(broken.err().contains("E024 policies[1]: Closest.java:8:"), broken.err());
        assertTrue(broken.err().contains("cannot find symbol; symbol:   method linkabel()"), broken.err());
    }

    @Test
    void modelsAndMetricsAreFilesToo() throws IOException {
        own.write("Far.java", """
            import egoist.protocol.metric.*;

            public record Far(int factor) implements Metric {
                public Far() { this(2); }
                @Override public String name() { return "far"; }
                @Override public PathAlgebra algebra() { return PathAlgebra.ADDITIVE; }
                @Override public Probe probe() { return Probe.PING; }
                @Override public int cost(LinkSample sample) {
                    int cost = new DelayMetric().cost(sample);
                    return cost == PathAlgebra.NO_LINK ? cost : factor * cost;
                }
                @Override public boolean costIsOwnLoad() { return false; }
                @Override public boolean sameFromBothEnds() { return true; }
                @Override public int noticeable() { return 1; }
            }
            """);
        own.write("Line.java", """
            import egoist.sim.network.*;
            import egoist.sim.network.model.LatencyModels;
            import egoist.sim.random.SeedStreams;

            public record Line(int millis) implements LatencyModel {
                public Line() { this(5); }
                @Override public int maxPeers() { return 1000; }
                @Override public Placement place(int peers, SeedStreams seeds) {
                    return LatencyModels.registry().get("euclidean")
                            .create(java.util.Map.of("side", millis + "ms")).place(peers, seeds);
                }
            }
            """);
        own.write("Nobody.java", """
            import egoist.sim.churn.*;
            import egoist.sim.random.SeedStreams;
            import java.util.List;

            public class Nobody implements ChurnModel {
                @Override public List<ChurnEvent> events(int peers, long untilMicros, SeedStreams seeds) {
                    return List.of();
                }
            }
            """);
        own.write("small.yaml", SMALL + """
            metric: [delay, Far.java]
            mode: protocol
            duration: 3m
            warmup: 1m
            churn: Nobody.java
            network: {latency: {model: Line.java, millis: 20}}
            """);
        own.allowed();
        run().expect(0);
        List<String> metrics = Files.readAllLines(results().resolve("summary.csv"));
        assertTrue(metrics.stream().anyMatch(line -> line.contains("Far.java")), metrics.toString());
        assertTrue(run().expect(0).err().contains("8 of 8 simulations are already finished"));
        own.write("Far.java", Files.readString(own.folder.resolve("Far.java")) + "// edited\n");
        assertTrue(run().expect(0).err().contains("4 of 8 simulations are already finished"));
        own.write("Line.java", Files.readString(own.folder.resolve("Line.java")) + "// edited\n");
        Run network = run().expect(0);
        assertFalse(network.err().contains("already finished"), network.err());
    }
}
