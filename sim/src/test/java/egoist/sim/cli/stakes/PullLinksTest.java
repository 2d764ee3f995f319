package egoist.sim.cli.stakes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.Programs;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with {@code links: pull}, on delays whose two directions are unrelated. */
@Tag("slow")
class PullLinksTest {
    private static final int PEERS = 24;

    /** Computes the results from the input files and the chosen links alone. */
    private static final String NETWORKX = """
        import csv, math, sys
        import networkx
        folder = sys.argv[1]
        delay = [[float(cell) for cell in row[1:]] for row in list(csv.reader(open(folder + "/delays.csv")))[1:]]
        stake = [int(row["stake"]) for row in csv.DictReader(open(folder + "/stakes.csv"))]
        peers = range(len(stake))
        flows = networkx.DiGraph()
        flows.add_nodes_from(peers)
        for row in csv.DictReader(open(folder + "/out/wirings.csv")):
            chooser, chosen = int(row["peer"]), int(row["neighbour"])
            assert row["data_flow"] == "to-peer" and float(row["link_cost"]) == delay[chosen][chooser], row
            flows.add_edge(chosen, chooser, weight=delay[chosen][chooser])
        time = dict(networkx.all_pairs_dijkstra_path_length(flows))
        paths = [(stake[a] / (sum(stake) - stake[b]), time[a][b]) for a in peers for b in time[a] if a != b]
        print(sum(weight * cost for weight, cost in paths) / sum(weight for weight, _ in paths))
        print(len(stake) * (len(stake) - 1) - len(paths))
        print(sum(stake[a] * stake[b] for a in peers for b in time[a]) / sum(stake) ** 2)
        def half(source):
            arrived = lambda limit: sum(stake[b] for b in time[source] if time[source][b] <= limit)
            return min((limit for limit in time[source].values() if 2 * arrived(limit) >= sum(stake)), default=math.nan)
        print(str(sum(stake[a] * half(a) for a in peers) / sum(stake)).replace("nan", "NaN"))
        """;

    private final int[][] delays = new int[PEERS][PEERS];

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        Random random = new Random(3);
        IntStream.range(0, PEERS * PEERS).forEach(at -> delays[at / PEERS][at % PEERS] = random.nextInt(5, 150));
        writeDelays("delays.csv", (from, to) -> delays[from][to]);
        write(
                "stakes.csv",
                "name,stake\n"
                        + IntStream.range(0, PEERS)
                                .mapToObj(peer -> "p" + peer + "," + random.nextInt(100, 1000) + "\n")
                                .collect(Collectors.joining()));
        write("s.yaml", """
            links: pull
            network: {latency: {file: delays.csv, kind: one-way, unit: ms, choose: first}}
            preferences: {model: stake, file: stakes.csv}
            k: 4
            policies: best-response
            seeds: 1
            game: {epochs: 6}
            applications: {application: propagation, validation: 0s}
            """);
    }

    private void writeDelays(String name, IntBinaryOperator delay) throws IOException {
        StringBuilder text = new StringBuilder();
        IntStream.range(0, PEERS).forEach(to -> text.append(",p").append(to));
        for (int from = 0; from < PEERS; from++) {
            text.append("\np").append(from);
            for (int to = 0; to < PEERS; to++) {
                text.append(',').append(from == to ? 0 : delay.applyAsInt(from, to));
            }
        }
        write(name, text + "\n");
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private Run run(String... settings) {
        return Run.egoist(Stream.concat(
                        Stream.of(
                                "run",
                                folder.resolve("s.yaml").toString(),
                                "--allow-programs",
                                "--out=" + folder.resolve("out")),
                        Stream.of(settings).map(setting -> "--set=" + setting))
                .toArray(String[]::new));
    }

    private List<Map<String, String>> rows(String file) throws IOException {
        try (CsvReader<NamedCsvRecord> rows =
                CsvReader.builder().ofNamedCsvRecord(folder.resolve("out").resolve(file))) {
            return rows.stream().map(NamedCsvRecord::getFieldsAsMap).toList();
        }
    }

    private double result(String column) throws IOException {
        return Double.parseDouble(rows("runs.csv").get(0).get(column));
    }

    private double measure(String name) throws IOException {
        return rows("measures.csv").stream()
                .filter(row -> (row.get("measure") + ":" + row.get("at")).matches(name + ":?"))
                .mapToDouble(row -> row.get("value").isEmpty() ? Double.NaN : Double.parseDouble(row.get("value")))
                .findFirst()
                .orElse(Double.NaN);
    }

    private List<String> links() throws IOException {
        return rows("wirings.csv").stream()
                .map(row -> row.get("peer") + ">" + row.get("neighbour"))
                .toList();
    }

    private Process python(String program) throws IOException {
        return new ProcessBuilder("python3", "-c", program, folder.toString())
                .redirectErrorStream(true)
                .start();
    }

    @ParameterizedTest
    @CsvSource({"cardano, 4", "cardano, 2", "k-random, 4", "k-random, 1", "k-closest, 2", "best-response, 3"})
    void pathsAndPropagationEqualThoseOfNetworkX(String policy, int k) throws Exception {
        Programs.assumeInstalled("python3");
        assumeTrue(python("import networkx").waitFor() == 0, "needs NetworkX");
        run("policies=" + policy, "k=" + k).expect(0);
        Process python = python(NETWORKX);
        String printed = new String(python.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, python.waitFor(), printed);
        double[] expected = printed.lines().mapToDouble(Double::parseDouble).toArray();
        assertEquals(PEERS * k, links().size());
        assertEquals(expected[0], result("path_cost_mean"), 0.05);
        assertEquals(expected[1], result("unreachable_pairs"));
        assertEquals(expected[2], measure("propagation-reached"), 1e-6);
        assertEquals(expected[3], measure("propagation-p50-ms"), 1e-3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"k-closest", "k-random", "best-response", "sampled-best-response"})
    void aPolicyChoosesAsItWouldOnTheReversedNetwork(String policy) throws IOException {
        run("policies=" + policy).expect(0);
        List<String> pulled = links();
        double cost = result("cost_mean");
        writeDelays("reversed.csv", (from, to) -> delays[to][from]);
        run(
                        "links=push",
                        "policies={policy: " + policy + ", ring: false}",
                        "network.latency.file=" + folder.resolve("reversed.csv"))
                .expect(0);
        assertEquals(pulled, links());
        assertEquals(cost, result("cost_mean"));
        assertFalse(rows("wirings.csv").get(0).containsKey("data_flow"));
    }

    @Test
    void aLargeGameFindsThePeersThatAreNearestTowardsTheChooser() throws IOException {
        run(
                        "peers=300",
                        "network.latency.choose=virtual",
                        "network.latency.access=1us",
                        "preferences=uniform",
                        "policies=k-closest",
                        "k=20")
                .expect(0);
        int[] sites = rows("peers.csv").stream()
                .mapToInt(row -> Integer.parseInt(row.get("row")))
                .toArray();
        for (Map<String, String> link : rows("wirings.csv")) {
            int home = sites[Integer.parseInt(link.get("peer"))];
            IntUnaryOperator delayFrom = site -> site == home ? 0 : delays[site][home];
            // The chooser itself comes first. The access delays can swap only sites that are equally far.
            int farthest = IntStream.of(sites).map(delayFrom).sorted().toArray()[20];
            assertTrue(
                    delayFrom.applyAsInt(sites[Integer.parseInt(link.get("neighbour"))]) <= farthest, link.toString());
        }
    }

    @Test
    void aUsersPolicyLearnsWhichChosenNeighbourDeliversFirst() throws IOException {
        Programs.assumeInstalled("python3");
        Path policy = write("keep.py", """
            import random
            reads = {"firsts": 100}
            def choose(problem):
                kept = sorted(problem.current, key=lambda peer: -problem.firsts[peer])[: problem.k - 1]
                others = [peer for peer in problem.candidates if peer not in problem.current]
                return kept + random.sample(others, problem.k - len(kept))
            """);
        run("policies=[k-random, cardano, " + policy + "]", "game.epochs=30").expect(0);
        double[] costs = rows("runs.csv").stream()
                .mapToDouble(row -> Double.parseDouble(row.get("path_cost_mean")))
                .toArray();
        assertTrue(costs[1] < 0.75 * costs[0] && costs[2] < 0.75 * costs[0], Arrays.toString(costs));
    }

    @Test
    void aPeerThatNobodyChoseCountsAsMissingPaths() throws IOException {
        // Every peer is far from p0 in the direction in which data would come from it.
        writeDelays("delays.csv", (from, to) -> from == 0 ? 190 : delays[from][to]);
        run("policies=k-closest", "k=8").expect(0);
        assertTrue(links().stream().noneMatch(link -> link.endsWith(">0")));
        assertEquals(PEERS - 1, result("unreachable_pairs"));
        assertEquals(Double.NaN, measure("propagation-p50-ms"));
        run("policies={policy: k-closest, ring: true}", "k=8").expect(0);
        assertEquals(0, result("unreachable_pairs"));
    }

    @Test
    void usersMeasuresSeeWhoChoseALinkAndWhereDataFlows() throws IOException {
        Programs.assumeInstalled("python3");
        Path python = write("python.py", """
            def measure(history):
                sent = [(a, b) for a, others in history.neighbours(history.end).items() for b in others]
                assert history.pulls and sorted((b, a) for a, b in sent) == history.links(history.end)
                return sum(history.cost(a, b, history.end) for a, b in sent)
            """);
        Path java = write("Sent.java", """
            import egoist.sim.history.*;
            import java.util.List;

            public record Sent() implements Measure {
                public List<Result> measure(History history) {
                    double[] sum = {0};
                    history.neighbours(history.end())
                            .forEach((a, others) -> others.forEach(b -> sum[0] += history.cost(a, b, history.end())));
                    return List.of(Result.of("java", sum[0]));
                }
            }
            """);
        run("measures=[" + python + ", " + java + "]").expect(0);
        double expected = rows("wirings.csv").stream()
                .mapToInt(row -> delays[Integer.parseInt(row.get("neighbour"))][Integer.parseInt(row.get("peer"))])
                .sum();
        assertEquals(expected, measure("python"));
        assertEquals(expected, measure("java"));
    }

    @Test
    void aSweepSaysForEachLinkWhichWayDataFlowsAndItsLinksCanBeReadAgain() throws IOException {
        run("sweep.links=pull,push").expect(0);
        for (String file : List.of("wirings.csv", "rewirings.csv")) {
            assertEquals(
                    List.of("pull to-peer", "push from-peer"),
                    rows(file).stream()
                            .map(row -> row.get("links") + " " + row.get("data_flow"))
                            .distinct()
                            .toList());
        }
        double cost = result("cost_mean");
        Path kept = Files.copy(folder.resolve("out/wirings.csv"), folder.resolve("kept.csv"));
        run("policies={policy: wirings, file: " + kept + ", where: links=pull}").expect(0);
        assertEquals(cost, result("cost_mean"));
    }

    @Test
    void anEclipseCountsTheLinksThatHonestPeersChose() throws IOException {
        run("groups={attackers: {names: [p0, p1, p2]}}", "applications=eclipse").expect(0);
        List<String> honest =
                links().stream().filter(link -> !link.matches("[012]>.*")).toList();
        double toAttackers =
                honest.stream().filter(link -> link.matches(".*>[012]")).count();
        assertEquals(toAttackers / honest.size(), measure("links-into-group:opened"), 1e-6);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "mode=protocol; no links that carry data only to their opener",
                "churn=exponential; no links that carry data only to their opener",
                "policies=perigee-subset; it needs two-way links",
                "policies={policy: best-response, links: both-ways}; it needs two-way links",
                "groups={some: {share: 50%, policy: bitcoin}}; it needs two-way links"
            })
    void otherModesAndTwoWayPoliciesAreRefused(String setting, String reason) {
        String error = run(setting).expect(2).err().replaceAll("\\s+", " ");
        assertTrue(error.contains(reason), error);
    }
}
