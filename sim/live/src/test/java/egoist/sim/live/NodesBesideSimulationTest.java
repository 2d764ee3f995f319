package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeLimits;
import egoist.node.NodeSettings;
import egoist.node.Underlay;
import egoist.node.identity.CertificateAuthority;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.view.Link;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.cli.SimCli;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.FloydWarshallShortestPaths;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares complete nodes with partial views to their simulation, on the same delays. The paths of the real links are
 * measured here, at the true delays and with JGraphT. It also prints what a node sends, with partial and with full views.
 *
 * <p>The properties {@code egoist.nodes}, {@code egoist.policy}, {@code egoist.seeds} and {@code egoist.minutes} set the
 * size; {@code -Degoist.full=false} leaves out the full views. Nodes join in a random order and over the same time as
 * the simulated peers, because a newcomer's random links lead only to those that have joined before it.
 */
@Tag("live")
class NodesBesideSimulationTest {
    private static final int NODES = Integer.getInteger("egoist.nodes", 30);
    private static final String POLICY = System.getProperty("egoist.policy", "bounded-best-response");
    private static final int SEEDS = Integer.getInteger("egoist.seeds", 1);
    private static final int MINUTES = Integer.getInteger("egoist.minutes", 8);
    private static final boolean WITH_FULL = Boolean.parseBoolean(System.getProperty("egoist.full", "true"));
    private static final int DEGREE = 6;
    private static final int SIMULATED_SEEDS = 30;
    private static final int JOIN_SECONDS = NODES;

    @TempDir
    private Path folder;

    private final int[][] delayMicros = plane();

    /** @param bytes the bytes that a node sends each second by kind of message, without the headers of IP, TCP and TLS */
    private record Outcome(double pathMillis, Map<String, Double> bytes) {
        double allBytes() {
            return bytes.values().stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    /** Returns delays on a plane of 100 ms by 100 ms, in which a third of the pairs take a detour. */
    private static int[][] plane() {
        Random random = new Random(1);
        double[] x = random.doubles(NODES, 0, 100_000).toArray();
        double[] y = random.doubles(NODES, 0, 100_000).toArray();
        int[][] micros = new int[NODES][NODES];
        for (int a = 0; a < NODES; a++) {
            for (int b = 0; b < a; b++) {
                micros[a][b] = (int) (2_000 + Math.hypot(x[a] - x[b], y[a] - y[b]) * (random.nextInt(3) == 0 ? 2 : 1));
                micros[b][a] = micros[a][b];
            }
        }
        return micros;
    }

    @Test
    void realNodesHaveThePathsOfTheirSimulation() throws Exception {
        List<ResultRows.Run> simulated = simulate();
        double[] paths = simulated.stream()
                .mapToDouble(run -> run.value(ResultColumn.PATH_COST))
                .toArray();
        double expected = Arrays.stream(paths).average().orElseThrow();
        double deviation = Math.sqrt(Arrays.stream(paths)
                        .map(path -> (path - expected) * (path - expected))
                        .sum()
                / (paths.length - 1));
        double bits = simulated.stream()
                .mapToDouble(run -> run.value(ResultColumn.BITS))
                .average()
                .orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "%d nodes, %s%nsimulated: %.1f ms, deviation of a seed %.1f ms, %.0f bytes/s without the list of members%n",
                NODES,
                POLICY,
                expected,
                deviation,
                bits / Byte.SIZE);
        double sum = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            sum += run("partial", seed).pathMillis;
        }
        if (WITH_FULL) {
            run("full", 0);
        }
        System.out.printf(Locale.ROOT, "real / simulated: %+.1f %%%n", 100 * (sum / SEEDS / expected - 1));
        // Few seeds of a random policy differ from their own expectation by more than 3 %.
        assertEquals(expected, sum / SEEDS, Math.max(0.03 * expected, 3 * deviation / Math.sqrt(SEEDS)));
    }

    private List<ResultRows.Run> simulate() throws IOException {
        Files.writeString(
                folder.resolve("delays.csv"),
                Arrays.stream(delayMicros)
                        .map(row -> Arrays.stream(row)
                                .mapToObj(micros -> Double.toString(micros / 500.0))
                                .collect(Collectors.joining(",", "", "\n")))
                        .collect(Collectors.joining()));
        int seconds = JOIN_SECONDS + 60 * MINUTES;
        Path scenario = Files.writeString(folder.resolve("study.yaml"), """
                mode: protocol
                peers: %d
                k: %d
                seeds: %d
                policies: [%s]
                protocol: {view: partial, defaults: node}
                network: {latency: {model: matrix, file: delays.csv, kind: rtt, unit: ms}}
                join-over: %ds
                warmup: %ds
                duration: %ds
                sample: 30s
                """.formatted(
                        NODES, DEGREE, SIMULATED_SEEDS, POLICY, JOIN_SECONDS, seconds - 60, seconds));
        StringWriter printed = new StringWriter();
        int code = SimCli.commandLine(null)
                .setOut(new PrintWriter(printed))
                .setErr(new PrintWriter(printed))
                .execute("run", scenario.toString(), "--out=" + folder.resolve("simulated"));
        assertEquals(0, code, printed::toString);
        return new ResultFolder(folder.resolve("simulated")).runs();
    }

    private Outcome run(String view, int seed) throws Exception {
        Map<String, String> protocol = new TreeMap<>(PeerConfig.nodeDefaults());
        protocol.put("view", view);
        PeerRecipe recipe = new PeerRecipe(DEGREE, POLICY, Map.of(), "delay", protocol);
        Map<Endpoint, Integer> places = new ConcurrentHashMap<>();
        List<Node> nodes = new ArrayList<>();
        try {
            long began = System.nanoTime();
            join(recipe, seed, places, nodes);
            long joinSeconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
            TimeUnit.SECONDS.sleep(30L * MINUTES);
            Map<String, Double> bytes = new TreeMap<>();
            addBytes(nodes, -1, bytes);
            TimeUnit.SECONDS.sleep(30L * MINUTES);
            addBytes(nodes, 1, bytes);
            bytes.replaceAll((kind, count) -> Math.rint(10 * count / NODES / (30 * MINUTES)) / 10);
            Outcome outcome = new Outcome(meanPathMillis(nodes, places, recipe), bytes);
            bytes.values().removeIf(rate -> rate == 0);
            System.out.printf(
                    Locale.ROOT,
                    "%s view, seed %d: started in %d s (planned: %d), %d links, %.1f ms, %.0f bytes/s %s%n",
                    view,
                    seed,
                    joinSeconds,
                    JOIN_SECONDS,
                    nodes.stream()
                            .flatMap(node -> node.links().stream())
                            .filter(Link::out)
                            .count(),
                    outcome.pathMillis,
                    outcome.allBytes(),
                    bytes);
            return outcome;
        } finally {
            nodes.forEach(Node::crash);
        }
    }

    private void join(PeerRecipe recipe, int seed, Map<Endpoint, Integer> places, List<Node> nodes) throws Exception {
        Random random = new Random(seed);
        List<Integer> order = IntStream.range(0, NODES).boxed().collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(order, random);
        long[] startMillis =
                random.longs(NODES, 0, 1000L * JOIN_SECONDS).sorted().toArray();
        CertificateAuthority authority = CertificateAuthority.create("beside", CertificateAuthority.DEFAULT_VALIDITY);
        Path data = Files.createTempDirectory(folder, "nodes");
        long began = System.nanoTime();
        for (int i = 0; i < NODES; i++) {
            TimeUnit.NANOSECONDS.sleep(began + 1_000_000 * startMillis[i] - System.nanoTime());
            Endpoint address = new Endpoint(
                    "127.188." + order.get(i) / 200 + "." + (order.get(i) % 200 + 1), Endpoint.DEFAULT_PORT);
            places.put(address, order.get(i));
            Credentials credentials = Credentials.certified(
                    authority.issue("n" + i, CertificateAuthority.DEFAULT_VALIDITY),
                    authority.certificate(),
                    DenyList.empty());
            nodes.add(Node.start(NodeSettings.of("beside", address, data.resolve("n" + i), credentials, recipe)
                    .withHidden(NodeSettings.Hidden.FALSE)
                    .withLimits(NodeLimits.DEFAULT.withConnections(1024, 256, 256))
                    .withUnderlay(underlay(places))
                    .withBootstraps(
                            i == 0
                                    ? List.of()
                                    : List.of(nodes.get(random.nextInt(i)).endpoint()))));
        }
    }

    private Underlay underlay(Map<Endpoint, Integer> places) {
        return new Underlay() {
            @Override
            public long delayMicros(Endpoint from, Endpoint to) {
                return delayMicros[places.get(from)][places.get(to)];
            }

            @Override
            public boolean passes(Endpoint from, Endpoint to) {
                return true;
            }
        };
    }

    private static void addBytes(List<Node> nodes, double sign, Map<String, Double> sums) {
        nodes.forEach(node ->
                node.traffic().bytesOut().forEach((kind, count) -> sums.merge(kind, sign * count, Double::sum)));
    }

    /** Returns the mean of the shortest paths, which is infinite if one is missing. */
    private double meanPathMillis(List<Node> nodes, Map<Endpoint, Integer> places, PeerRecipe recipe) {
        boolean bothWays = recipe.config().policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        Map<String, Integer> byId = new HashMap<>();
        nodes.forEach(node -> byId.put(node.id().toString(), places.get(node.endpoint())));
        Graph<Integer, DefaultWeightedEdge> graph = new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        Graphs.addAllVertices(graph, byId.values());
        for (Node node : nodes) {
            int from = places.get(node.endpoint());
            for (Link link : node.links()) {
                int to = byId.get(link.peer());
                if (link.out() || bothWays) {
                    Graphs.addEdge(graph, from, to, delayMicros[from][to] / 1000.0);
                }
            }
        }
        FloydWarshallShortestPaths<Integer, DefaultWeightedEdge> paths = new FloydWarshallShortestPaths<>(graph);
        double sum = IntStream.range(0, NODES * NODES)
                .mapToDouble(pair -> paths.getPathWeight(pair / NODES, pair % NODES))
                .sum();
        return sum / NODES / (NODES - 1);
    }
}
