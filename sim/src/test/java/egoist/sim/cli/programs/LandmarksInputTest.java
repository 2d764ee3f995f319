package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.PolicyRuns.Kind;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleWeightedGraph;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The input {@code landmarks} in every kind of simulation, and the examples that read it. */
@Tag("slow")
class LandmarksInputTest {
    private static final Path EXAMPLES = Path.of("../scenarios/examples/policies");
    private static final int PEERS = 24;
    private static final int LANDMARKS = 8;

    /** Keeps its first links, and writes the distances of each decision into a file named after the deciding peer. */
    private static final String WRITER = """
        import egoist.protocol.overlay.*;
        import egoist.protocol.policy.*;
        import java.nio.file.*;
        import java.util.*;
        import java.util.stream.*;
        public record Writer(String folder) implements WiringPolicy {
            public Writer() { this(""); }
            public Reads reads(int k) {
                return Reads.of(Reads.Input.SAMPLE, Reads.Input.GROUPS, Reads.Input.IN_LINKS).with(Reads.Input.LANDMARKS, 8);
            }
            public LinkUse linkUse() { return LinkUse.BOTH_WAYS; }
            public Connectivity connectivity() { return Connectivity.SELFISH; }
            public Wiring choose(WiringProblem problem) {
                Observed seen = problem.observed();
                List<String> lines = new ArrayList<>();
                seen.landmarks().forEach((peer, row) -> lines.add(seen.group(peer) + Arrays.toString(row)));
                try {
                    Files.write(Path.of(folder, seen.group(problem.self())), lines);
                } catch (java.io.IOException e) {
                    throw new IllegalStateException(e);
                }
                List<Integer> others = new ArrayList<>(IntStream.of(problem.linkable()).filter(peer -> !seen.linksHere(peer)).boxed().toList());
                Collections.shuffle(others, new Random(problem.seed()));
                return Wiring.of(IntStream.concat(IntStream.of(problem.current().toArray()), others.stream().mapToInt(peer -> peer))
                        .distinct().limit(problem.degree()).toArray());
            }
        }
        """;

    private Path folder;
    private PolicyRuns runs;

    @BeforeEach
    void prepare(@TempDir Path temporary) {
        folder = temporary;
        runs = new PolicyRuns(folder);
    }

    /**
     * The links stay, so each peer's last decision must show the paths of the final overlay. With partial views, a distance travels in one
     * byte, and peers do not pass on every small improvement.
     */
    @ParameterizedTest
    @EnumSource
    void theDistancesAreThoseOfDijkstra(Kind kind) throws IOException {
        runs.write("Writer.java", WRITER);
        String groups = IntStream.range(0, PEERS)
                .mapToObj(peer -> "p" + peer + ": {names: [" + peer + "]}")
                .collect(Collectors.joining(", ", "groups={", "}"));
        runs.run(kind, "{policy: Writer.java, folder: '" + folder + "'}", groups, "network.latency=euclidean")
                .expect(0);
        Graph<Integer, DefaultWeightedEdge> overlay = new SimpleWeightedGraph<>(DefaultWeightedEdge.class);
        for (Map<String, String> link : runs.rows("wirings.csv")) {
            Graphs.addEdgeWithVertices(
                    overlay,
                    Integer.valueOf(link.get("peer")),
                    Integer.valueOf(link.get("neighbour")),
                    1000 * Double.parseDouble(link.get("link_cost")));
        }
        var paths = new DijkstraShortestPath<>(overlay);
        double share = kind == Kind.PARTIAL_VIEWS ? 0.15 : 0;
        int micros = kind == Kind.PARTIAL_VIEWS ? 2_000 : 500;
        for (int peer = 0; peer < PEERS; peer++) {
            Map<Integer, long[]> told = toldTo(peer);
            assertTrue(told.keySet().containsAll(Graphs.neighborSetOf(overlay, peer)), "peer " + peer);
            assertTrue(told.size() > overlay.degreeOf(peer) + 3, "peer " + peer + " has candidates");
            assertEquals(LANDMARKS, told.get(peer).length);
            for (int column = 0; column < LANDMARKS; column++) {
                int at = column;
                boolean found = IntStream.range(0, PEERS)
                        .anyMatch(landmark -> told.keySet().stream().allMatch(other -> {
                            double exact = paths.getPathWeight(other, landmark);
                            long excess = told.get(other)[at] - Math.round(exact);
                            return excess >= -micros && excess <= micros + share * exact;
                        }));
                assertTrue(found, "no peer is landmark " + column + " of peer " + peer);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GAME", "PARTIAL_VIEWS"})
    void theExamplesChooseTheSameLinks(Kind kind) throws IOException {
        Programs.assumeInstalled("python3");
        runs.run(kind, example("Landmarks.java", "java") + ", " + example("landmarks.py", "python"))
                .expect(0);
        assertEquals(runs.links("java"), runs.links("python"));
        assertEquals(2 * PEERS, runs.links("java").size());
    }

    @Test
    void liarsMisleadAPolicyThatReadsLandmarks() throws IOException {
        String liars = "misbehaviour={share: 0.2, cost-factor: 0.1}";
        runs.run(Kind.PARTIAL_VIEWS, example("Landmarks.java", "java"), "peers=60", "k=6", liars)
                .expect(0);
        double ratio = runs.rows("measures.csv").stream()
                .filter(row -> row.get("measure").equals("others-cost-to-honest"))
                .mapToDouble(row -> Double.parseDouble(row.get("value")))
                .average()
                .orElseThrow();
        assertTrue(ratio > 1.03, "the honest peers' paths grow by the factor " + ratio);
    }

    @ParameterizedTest
    @CsvSource({"GAME, 1.02, game.epochs=20", "PARTIAL_VIEWS, 1.04, duration=14m"})
    void theExampleComesCloseToBoundedBestResponse(Kind kind, double ratio, String length) throws IOException {
        String policies = example("Landmarks.java", "java") + ", bounded-best-response, close-random";
        runs.run(kind, policies, "peers=150", "k=6", length, kind == Kind.GAME ? "seeds=1" : "warmup=12m")
                .expect(0);
        double cost = runs.summary("java", "path_cost_mean");
        assertTrue(
                cost < ratio * runs.summary("bounded-best-response", "path_cost_mean"),
                runs.rows("summary.csv")::toString);
        assertTrue(cost < 0.95 * runs.summary("close-random", "path_cost_mean"));
    }

    @Test
    void theDistancesCountAsTrafficAndABudgetLimitsIt() throws IOException {
        String source = Files.readString(EXAMPLES.resolve("Landmarks.java"));
        runs.write(
                "Few.java",
                source.replace("Landmarks()", "Few()").replace(", 60)", ", 60).with(Reads.Input.LANDMARKS, 2)"));
        String policies =
                example("Landmarks.java", "java") + ", " + example("Landmarks.java", "limited, budget-kbps: 1.2")
                        + ", {policy: Few.java, most-links: 10, as: few}";
        runs.run(Kind.PARTIAL_VIEWS, policies, "peers=80", "k=6", "warmup=10m", "duration=20m")
                .expect(0);
        double free = runs.summary("java", "control_bits_per_s");
        assertTrue(
                free > 1_500 && free > 1.2 * runs.summary("few", "control_bits_per_s"),
                runs.rows("summary.csv")::toString);
        assertEquals(1_200, runs.summary("limited", "control_bits_per_s"), 100);
    }

    @Test
    void aBudgetThatLeavesNoRoomForSearchesIsNoted() throws IOException {
        String policies = example("Landmarks.java", "starved, budget-kbps: 0.7") + ", "
                + example("Landmarks.java", "fed, budget-kbps: 2");
        String said =
                PolicyRuns.text(runs.run(Kind.PARTIAL_VIEWS, policies, "peers=60", "k=6", "warmup=10m", "duration=20m")
                        .expect(0));
        assertEquals(0, runs.summary("starved", "links_changed_per_epoch"));
        assertTrue(said.contains("note: starved could hardly search for links"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"min(problem.landmarks[peer])", "int(problem.uptime[peer])"})
    void checkTriesTheValuesOfAFirstDecision(String key) throws IOException {
        Programs.assumeInstalled("python3");
        runs.write("early.py", """
            reads = {"sample": 12, "landmarks": 8, "uptime": True}
            def choose(problem):
                return sorted(problem.candidates, key=lambda peer: %s)[:problem.k]
            """.formatted(key));
        String said = PolicyRuns.text(
                Run.egoist("check", folder.resolve("early.py").toString()).expect(2));
        assertTrue(said.contains("before any landmark or uptime is known") && said.contains("ValueError"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Landmarks.java", "landmarks.py"})
    void theExamplesPassTheCheck(String file) {
        Programs.assumeInstalled("python3");
        Run.egoist("check", EXAMPLES.resolve(file).toString()).expect(0);
    }

    private String example(String file, String label) throws IOException {
        String source = Files.readString(EXAMPLES.resolve(file));
        assertTrue(source.lines().count() < 30, file);
        runs.write(file, source);
        return "{policy: " + file + ", most-links: 10, as: " + label + "}";
    }

    private Map<Integer, long[]> toldTo(int peer) throws IOException {
        Map<Integer, long[]> told = new HashMap<>();
        for (String line : Files.readAllLines(folder.resolve("p" + peer))) {
            long[] numbers = Arrays.stream(line.substring(1).split("\\D+"))
                    .mapToLong(Long::parseLong)
                    .toArray();
            told.put((int) numbers[0], Arrays.copyOfRange(numbers, 1, numbers.length));
        }
        return told;
    }
}
