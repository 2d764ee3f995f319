package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.UserError;
import egoist.io.Sha256;
import egoist.sim.live.hosts.LoopbackHosts;
import egoist.sim.network.HostDelays;
import egoist.sim.realtime.Host;
import egoist.sim.run.HostFiles;
import egoist.sim.run.hosts.HostsRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Crosses every kind of run with every operation on its results. Nothing depends on what live peers achieve in their short time. */
@Tag("slow")
@Timeout(600)
class ResultOperationsTest {

    private static final String COMMON = """
            peers: 4
            k: 2
            seeds: 2
            network.latency: {model: matrix, file: delays.csv}
            """;

    private static final String TIMES = """
            protocol.boot-delay: 50ms
            protocol.epoch: 300ms
            decision: 1ms
            join-over: 50ms
            warmup: 500ms
            duration: 1s
            sample: 500ms
            """;

    private static final String POLICY = """
            import egoist.protocol.policy.*;
            import egoist.protocol.overlay.*;
            public record Greeter() implements TalkingPolicy {
                public Connectivity connectivity() {
                    return Connectivity.SELFISH;
                }
                public Choice decide(WiringProblem problem) {
                    problem.tellSelf(1000, "hello");
                    int[] first = java.util.Arrays.stream(problem.linkable()).limit(problem.degree()).toArray();
                    return new Choice(Wiring.of(first), Memory.NONE);
                }
                public Choice receive(WiringProblem problem, int sender, Object value, int[] peers) {
                    problem.record("heard", problem.self());
                    return new Choice(problem.current(), Memory.NONE);
                }
            }
            """;

    /**
     * Marks the files of finished simulations, so that a simulation which has run again can be told by its file's time.
     */
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000_000_000L);

    enum Kind {
        GAME("policies: [k-random, best-response]", "game.epochs: 3", "groups: {few: {share: 0.5}}"),
        FULL_VIEWS(TIMES, "mode: protocol", "policies: Greeter.java", "history: true"),
        PARTIAL_VIEWS(TIMES, "mode: protocol", "protocol.view: partial", "policies: [k-random, Greeter.java]"),
        NO_UPKEEP(TIMES, "mode: protocol", "protocol.view: partial", "protocol.upkeep: none", "policies: Greeter.java"),
        RECORDS("policies: Greeter.java", "game: {epochs: 3, warmup-epochs: 1}", "history: true", "compare.by: heard"),
        NODES(TIMES, "mode: [protocol, live]", "policies: k-random", "history: true"),
        SOCKETS(
                TIMES,
                "mode: [protocol, live]",
                "protocol.view: partial",
                "protocol.upkeep: none",
                "policies: Greeter.java"),
        HOSTS(TIMES, "mode: [protocol, live]", "protocol.view: partial", "policies: Greeter.java", "history: true");

        private final String scenario;

        Kind(String... lines) {
            scenario = COMMON + String.join("\n", lines);
        }

        boolean isLive() {
            return scenario.contains("live");
        }
    }

    @TempDir
    Path root;

    private Kind kind = Kind.GAME;
    private Path folder = Path.of("");
    private int simulations;

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void everyOperationKeepsFinishedSimulationsAndLeavesNoStaleFile(Kind given) throws Exception {
        kind = given;
        folder = Files.createDirectory(root.resolve("study"));
        Files.writeString(folder.resolve("study.yaml"), kind.scenario);
        Files.writeString(folder.resolve("Greeter.java"), POLICY);
        Files.writeString(folder.resolve("delays.csv"), "0,10,12,14\n10,0,16,18\n12,16,0,20\n14,18,20,0\n");
        Files.write(
                root.resolve("hosts.txt"),
                LoopbackHosts.two().stream().map(Host::toString).toList());
        Files.writeString(root.resolve("run.key"), "a key that only this test ever uses, and no other");

        resume();
        force();
        merge();
        move();
        replace();
        keepEdits();
    }

    private void resume() throws Exception {
        assertDryRunFinds(0);
        assertFalse(Files.exists(folder.resolve("results")));
        int half = run("results", "--only", "seed=0");
        assertDryRunFinds(half);
        assertEquals(half, run("results"));
        simulations = 2 * half;
        assertEquals(
                simulations,
                Files.readAllLines(folder.resolve("results/runs.csv")).size() - 1);
        assertDryRunFinds(simulations);
    }

    private void force() throws Exception {
        assertEquals(simulations / 2, run("results", "--only", "seed=1", "--force"));
        assertEquals(0, run("results"));
        assertEquals(simulations, run("results", "--force"));
        assertEquals(simulations, simulationFiles("results").size());
        if (kind == Kind.HOSTS) {
            HostDelays kept =
                    new HostFiles(folder.resolve("results")).delays(false).orElseThrow();
            HostDelays far = HostDelays.parse("0 5000; 5000 0");
            List<Host> hosts = List.of(new Host("a", 1024), new Host("b", 1024));
            assertThrows(UserError.class, () -> HostsRun.resumed(folder, kept, far, hosts, false));
            assertEquals(far, HostsRun.resumed(folder, kept, far, hosts, true));
        }
    }

    private void merge() throws Exception {
        assertEquals(simulations, run("part-1", "--shard", "1/2") + run("part-2", "--shard", "2/2"));
        Study.egoist(0, "merge", path("part-1"), path("part-2"), "--out", path("merged"));
        if (kind.isLive()) {
            // Live peers may have had no time to record.
            assertEquals(names("results", "records.csv.gz"), names("merged", "records.csv.gz"));
        } else {
            assertEquals(tables("results"), tables("merged"));
            assertEquals(manifest("results").path("limits"), manifest("merged").path("limits"));
        }
        assertEquals(
                manifest("results").path("policy_notes"), manifest("merged").path("policy_notes"));
        assertEquals(0, run("merged"));
        if (manifest("part-1").path("set").equals(manifest("part-2").path("set"))) {
            verify("merged");
        } else {
            assertTrue(Study.egoist(2, "verify", path("merged"), "--allow-programs")
                    .contains("verify each part"));
            verify("part-2");
        }
    }

    private void move() throws Exception {
        Map<String, String> before = tables("results");
        folder = Files.move(folder, root.resolve("moved"));
        verify("results");
        // Two live runs may differ by chance, which has its own exit code.
        Study.egoist(0, "compare", path("results"), path(kind.isLive() ? "results" : "merged"));
        Study.egoist(0, "report", path("results"));
        Study.egoist(0, "plot", path("results"), "--format", "svg");
        if (kind == Kind.HOSTS) {
            for (String results : List.of("results", "merged")) {
                Study.egoist(
                        0, "run", path(results + "/simulation.yaml"), "--out", path("simulated"), "--allow-programs");
            }
            verify("simulated");
        }
        List<String> plots = names("results/plots");
        assertEquals(0, run("results"));
        assertEquals(before, tables("results"));
        assertEquals(plots, names("results/plots"));
    }

    private void replace() throws Exception {
        Map<String, String> before = tables("results");
        List<String> plots = names("results/plots");
        Files.writeString(folder.resolve("other.yaml"), "{peers: 5, k: 2, seeds: 1, policies: k-closest}");
        Study.egoist(0, "run", path("other.yaml"), "--out", path("results"));
        Study.egoist(0, "run", path("other.yaml"), "--out", path("fresh"));
        assertEquals(names("fresh"), names("results", "plots", "programs"));
        assertEquals(tables("fresh"), tables("results"));
        assertEquals(plots, names("results/plots/earlier"));
        assertEquals(List.of(), names("results/plots", "earlier"));

        assertEquals(0, run("results"));
        assertEquals(before, tables("results"));
    }

    private void keepEdits() throws Exception {
        Path results = folder.resolve("results");
        Files.writeString(results.resolve("plots/earlier/mine.svg"), "first");
        Files.writeString(results.resolve("plots/mine.svg"), "second");
        Path scenario = results.resolve("simulation.yaml");
        String edited = (kind == Kind.HOSTS ? Files.readString(scenario) : "") + "description: edited\n";
        Files.writeString(scenario, edited);

        Study.egoist(0, "run", path("other.yaml"), "--out", path("results"));
        assertEquals("first", Files.readString(results.resolve("plots/earlier/mine.svg")));
        assertEquals("second", Files.readString(results.resolve("plots/earlier/mine.2.svg")));
        assertEquals(
                edited, Files.readString(kind == Kind.HOSTS ? results.resolve("simulation.earlier.yaml") : scenario));
        if (kind == Kind.HOSTS) {
            Files.writeString(scenario, "peers: 9");
            assertEquals(0, run("results"));
            assertEquals("peers: 9", Files.readString(results.resolve("simulation.earlier.2.yaml")));
        }
    }

    /** Runs the study on all its hosts, and returns the number of simulations that were not reused. */
    private int run(String out, String... options) throws Exception {
        for (Path file : simulationFiles(out)) {
            Files.setLastModifiedTime(file, LONG_AGO);
        }
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--allow-programs");
        FutureTask<String> second = new FutureTask<>(() -> kind == Kind.HOSTS ? runAs(1, out, all) : "");
        new Thread(second).start();
        try {
            runAs(0, out, all);
            second.get();
        } finally {
            second.cancel(true);
        }
        return (int) simulationFiles(out).stream()
                .filter(file -> file.toFile().lastModified() != LONG_AGO.toMillis())
                .count();
    }

    private String runAs(int place, String out, List<String> options) {
        List<String> all = new ArrayList<>(options);
        if (kind == Kind.HOSTS) {
            all.addAll(List.of(
                    "--hosts=" + root.resolve("hosts.txt"),
                    "--key-file=" + root.resolve("run.key"),
                    "--place=" + place));
        }
        return new Study(folder.resolve("study.yaml"), folder.resolve(out)).run(0, all.toArray(String[]::new));
    }

    private void assertDryRunFinds(int finished) {
        runAs(0, "results", List.of("--dry-run")); // It must also work without starting the policy.
        String report = runAs(0, "results", List.of("--dry-run", "--allow-programs"));
        assertTrue(report.contains(", " + finished + " of them finished"), report);
    }

    private void verify(String results) {
        Study.egoist(0, "verify", path(results), "--allow-programs");
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private JsonNode manifest(String results) {
        return JsonMapper.shared().readTree(folder.resolve(results).resolve("manifest.json"));
    }

    private List<Path> simulationFiles(String results) throws IOException {
        return names(results + "/cells").stream()
                .filter(name -> name.endsWith(".gz"))
                .map(folder.resolve(results + "/cells")::resolve)
                .toList();
    }

    private List<String> names(String directory, String... ignored) throws IOException {
        Path listed = folder.resolve(directory);
        try (Stream<Path> files = Files.exists(listed) ? Files.list(listed) : Stream.empty()) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !List.of(ignored).contains(name))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the digests of the CSV files, by name. */
    private Map<String, String> tables(String results) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (String name : names(results)) {
            if (name.contains(".csv")) {
                digests.put(name, Sha256.of(folder.resolve(results).resolve(name)));
            }
        }
        return digests;
    }
}
