package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.FloydWarshallShortestPaths;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks whole runs with a file of stakes against JGraphT's paths on the exported overlays. */
@Tag("slow")
class StakeRunsTest {
    private static final int NODES = 10;
    private static final long[] STAKES = {400, 0, 250, 7, 130, 0, 90, 60, 43, 20};

    @TempDir
    private Path folder;

    @BeforeEach
    void writeScenario() throws IOException {
        String header =
                IntStream.range(0, NODES).mapToObj(node -> ",site" + node).collect(Collectors.joining());
        Files.writeString(
                folder.resolve("delays.csv"),
                header + "\n"
                        + lines(row -> "site" + row
                                + IntStream.range(0, NODES)
                                        .mapToObj(to -> ","
                                                + (to == row ? 0 : 20 + 2 * ((row + to) * 17 + row * to * 29) % 150))
                                        .collect(Collectors.joining())));
        stakes("000000000000");
        Files.writeString(folder.resolve("stake.yaml"), """
            peers: all
            k: 3
            policies: [k-random]
            seeds: 1
            preferences: {model: stake, file: stake.csv}
            applications: [{application: propagation, validation: 0s}]
            network:
              latency: {model: matrix, file: delays.csv}
            """);
    }

    private static String lines(IntFunction<String> line) {
        return IntStream.range(0, NODES).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    /** Writes the stakes in reverse order, each followed by a text that sets its scale. */
    private void stakes(String scale) throws IOException {
        Files.writeString(
                folder.resolve("stake.csv"),
                "name,stake\n" + lines(line -> "Site" + (NODES - 1 - line) + "," + STAKES[NODES - 1 - line] + scale));
    }

    private Run run(String... settings) {
        List<String> arguments = new ArrayList<>(List.of(
                "run",
                folder.resolve("stake.yaml").toString(),
                "--details",
                "--out",
                folder.resolve("out").toString()));
        List.of(settings).forEach(setting -> arguments.add("--set=" + setting));
        return Run.egoist(arguments.toArray(String[]::new));
    }

    private List<Map<String, String>> table(String name) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("out").resolve(name));
        String[] header = lines.get(0).split(",", -1);
        return lines.stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .map(simulations -> IntStream.range(0, header.length)
                        .boxed()
                        .collect(Collectors.toMap(at -> header[at], at -> simulations[at])))
                .toList();
    }

    private double measure(String name) throws IOException {
        return table("measures.csv").stream()
                .filter(row -> name.equals(row.get("measure")) && "".equals(row.get("at")))
                .mapToDouble(row -> Double.parseDouble(row.get("value")))
                .findFirst()
                .orElseThrow();
    }

    private double cost() throws IOException {
        return Double.parseDouble(table("runs.csv").get(0).get("cost_mean"));
    }

    /** Returns the path costs between the nodes of the measured network. */
    private FloydWarshallShortestPaths<Integer, DefaultWeightedEdge> paths() throws IOException {
        Map<String, Integer> nodes = new HashMap<>();
        table("peers.csv").forEach(row -> nodes.put(row.get("peer"), Integer.valueOf(row.get("row"))));
        Graph<Integer, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        for (Map<String, String> link : table("wirings.csv")) {
            Graphs.addEdgeWithVertices(
                    graph,
                    nodes.get(link.get("peer")),
                    nodes.get(link.get("neighbour")),
                    Double.parseDouble(link.get("link_cost")));
        }
        return new FloydWarshallShortestPaths<>(graph);
    }

    private static double timeToShare(FloydWarshallShortestPaths<Integer, ?> paths, int source, int percent) {
        long reached = 0;
        List<Integer> byArrival = IntStream.range(0, NODES)
                .boxed()
                .sorted(Comparator.comparingDouble(node -> paths.getPathWeight(source, node)))
                .toList();
        for (int node : byArrival) {
            reached += STAKES[node];
            if (reached >= 10L * percent) {
                return paths.getPathWeight(source, node);
            }
        }
        throw new AssertionError("the stakes must add up to 1000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"game", "protocol"})
    void stakesWeightTargetsSourcesAndShares(String mode) throws IOException {
        run("mode=" + mode, "duration=4m", "warmup=3m").expect(0);
        FloydWarshallShortestPaths<Integer, DefaultWeightedEdge> paths = paths();
        double cost = 0;
        for (int from = 0; from < NODES; from++) {
            for (int to = 0; to < NODES; to++) {
                cost += paths.getPathWeight(from, to) * (double) STAKES[to] / (double) (1000 - STAKES[from]) / NODES;
            }
        }
        assertEquals(cost, cost(), 1e-4);
        for (int percent : new int[] {50, 90, 99}) {
            double mean = IntStream.range(0, NODES)
                    .mapToDouble(source -> timeToShare(paths, source, percent) * (double) STAKES[source] / 1000)
                    .sum();
            assertEquals(mean, measure("propagation-p" + percent + "-ms"), 1e-4, percent + " %");
        }
    }

    @Test
    void resultsNameTheWeightingAndIgnoreItsScale() throws IOException {
        assertTrue(run().expect(0).out().contains("90 % of the total weight"));
        assertTrue(Files.readString(folder.resolve("out/report.html")).contains("share of stake reached"));
        List<Map<String, String>> large = table("measures.csv");
        stakes("e-9");
        run().expect(0);
        assertEquals(large, table("measures.csv"));
    }

    @Test
    void sampledSourcesFollowTheStake() throws IOException {
        Files.writeString(folder.resolve("stake.csv"), lines(node -> "site" + node + "," + (node == 4 ? "1e15" : "1")));
        run("applications[0].sources=2").expect(0);
        FloydWarshallShortestPaths<Integer, DefaultWeightedEdge> paths = paths();
        double farthest = IntStream.range(0, NODES)
                .mapToDouble(node -> paths.getPathWeight(4, node))
                .max()
                .orElseThrow();
        assertEquals(0, measure("propagation-p99-ms"), "the source holds the stake itself");
        assertEquals(farthest, measure("propagation-delivery-p99-ms"), 1e-6);
    }

    @Test
    void namesThatDoNotFitAreReported() throws IOException {
        Files.writeString(folder.resolve("stake.csv"), lines(node -> (node == 3 ? "sight" : "site") + node + ",5"));
        String partial = run().expect(2).err();
        assertTrue(partial.contains("names: sight3;") && partial.contains("'assign: by-name'"), partial);
        String refused = run("preferences.assign=by-name").expect(2).err();
        assertTrue(
                refused.contains("has no stake for the node 'site3'") && refused.contains("'unlisted: zero'"), refused);
        String noted = run("preferences.assign=by-name", "preferences.unlisted=zero")
                .expect(0)
                .err();
        assertTrue(noted.contains("no peer gets 1 of the 10 stakes in stake.csv ('sight3'), 10.0 %"), noted);
        String elsewhere =
                run("network.latency=euclidean", "peers=10").expect(0).err();
        assertTrue(elsewhere.contains("gives the file's nodes to random peers"), elsewhere);
    }

    @Test
    void eachSeedGivesTheStakesToOtherPeers() throws IOException {
        run(
                        "network.latency=euclidean",
                        "peers=14",
                        "seeds=2",
                        "preferences.assign=random",
                        "preferences.unlisted=zero")
                .expect(0);
        List<List<String>> bySeed = new ArrayList<>(List.of(new ArrayList<>(), new ArrayList<>()));
        table("peers.csv")
                .forEach(row -> bySeed.get(Integer.parseInt(row.get("seed"))).add(row.get("popularity")));
        assertNotEquals(bySeed.get(0), bySeed.get(1));
        for (List<String> popularity : bySeed) {
            assertEquals(
                    8,
                    popularity.stream()
                            .filter(share -> Double.parseDouble(share) > 1e-6)
                            .count());
        }
    }
}
