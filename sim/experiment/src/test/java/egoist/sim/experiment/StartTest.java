package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.TalkingPolicy;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringPolicy.Connectivity;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.sim.game.Rewiring;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.scenario.Scenarios;
import egoist.sim.scenario.Sweep;
import egoist.sim.sweep.Condition;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code start} gives every policy the links of a file, in each kind of simulation. */
@Tag("slow")
class StartTest {
    private static final int PEERS = 14;
    private static final int K = 4;
    private static final String GAME = "game: {epochs: 2}\n";
    private static final String LARGE = "game: {epochs: 2, exact-up-to: 10, sources: 4}\n";
    private static final String TIMES = "mode: protocol\nduration: 40s\nwarmup: 10s\nsample: 20s\n";
    private static final String FULL = TIMES + "protocol.view: full\n";
    private static final String PARTIAL = TIMES + "protocol.view: partial\n";

    /** No peer reaches its first epoch. */
    private static final String NO_CHOICE = "protocol.epoch: 1d\n";

    private static final String SOON = "protocol.epoch: 10s\n";

    @TempDir
    private Path folder;

    private record Arc(int from, int to) {}

    /** The links of {@code uneven.csv}. Peer 0 links to all, all but the last link to peer 1, and the last has only in-links. */
    private final Set<Arc> uneven = new HashSet<>();

    /** The links of {@code regular.csv}, k for each peer. They include the reverse of each link. */
    private final Set<Arc> regular = new HashSet<>();

    @BeforeEach
    void writeFiles() throws IOException {
        Random random = new Random(1);
        for (int peer = 0; peer < PEERS; peer++) {
            for (int step : new int[] {1, 5, PEERS - 5, PEERS - 1}) {
                regular.add(new Arc(peer, (peer + step) % PEERS));
            }
            uneven.add(new Arc(0, peer));
            if (peer < PEERS - 1) {
                uneven.addAll(List.of(new Arc(peer, 1), new Arc(peer, random.nextInt(PEERS))));
            }
        }
        uneven.removeIf(arc -> arc.from == arc.to);
        write("uneven.csv", uneven);
        write("regular.csv", regular);
    }

    private void write(String name, Set<Arc> arcs) throws IOException {
        Files.writeString(
                folder.resolve(name),
                arcs.stream()
                        .map(arc -> arc.from + "," + arc.to + "\n")
                        .sorted()
                        .collect(Collectors.joining("", "from,to\n", "")));
    }

    private Checked<Sweep> read(String text) {
        String common = (text.lines().anyMatch(line -> line.startsWith("peers: ")) ? "" : "peers: " + PEERS + "\n")
                + "k: " + K + "\nseeds: 1\n";
        return new ScenarioReader().readSweep(folder.resolve("s.yaml"), common + text, List.of(), folder);
    }

    private Scenario scenario(String text) {
        Checked<Sweep> read = read(text);
        assertNotNull(read.value(), read.problems().toString());
        return read.value().base();
    }

    private static SimulationResult run(Scenario scenario, int policy, int threads) {
        Grid grid = new Grid(Map.of(Point.NONE, scenario), Condition.ALL);
        Simulation simulation = grid.simulations().get(policy);
        return Objects.requireNonNull(
                new Experiment(grid, List.of(simulation), threads, SimulationWatch.NONE).run(simulation, () -> false));
    }

    private SimulationResult run(String text) {
        return run(scenario(text), 0, 1);
    }

    private static Set<Arc> arcs(SimulationResult run) {
        int peers = run.wirings().length;
        return IntStream.range(0, peers * peers)
                .mapToObj(pair -> new Arc(pair / peers, pair % peers))
                .filter(arc -> run.overlay().cost(arc.from, arc.to) >= 0)
                .collect(Collectors.toSet());
    }

    private static Set<Arc> withReverses(Set<Arc> arcs) {
        return arcs.stream()
                .flatMap(arc -> Stream.of(arc, new Arc(arc.to, arc.from)))
                .collect(Collectors.toSet());
    }

    /** Returns the links with which the log of rewirings, and so the report's map, begins. */
    private static Set<Arc> firstArcs(SimulationResult run) {
        Set<Arc> arcs = new HashSet<>();
        for (Rewiring change : run.samples().get(0).rewirings()) {
            for (int other :
                    change.cause() == Rewiring.Cause.START ? change.after().toArray() : new int[0]) {
                arcs.add(new Arc(change.peer(), other));
                if (change.backCosts().length > 0) {
                    arcs.add(new Arc(other, change.peer()));
                }
            }
        }
        return arcs;
    }

    private static double firstCost(SimulationResult run) {
        return run.samples().get(0).costs().mean();
    }

    private static double replaced(SimulationResult run) {
        return run.measures().stream()
                .filter(each -> each.name().equals(Measured.REPLACED_SHARE))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static double missingShare(Set<Arc> wanted, Set<Arc> found) {
        return wanted.stream().filter(arc -> !found.contains(arc)).count() / (double) wanted.size();
    }

    /** A link that k removes is one direction of the file's link, or both. */
    private void assertLossesAddUp(SimulationResult run) {
        Set<Arc> all = withReverses(uneven);
        double cut = run.measures().stream()
                .filter(each -> each.name().equals(Measured.REMOVED_BY_K))
                .mapToDouble(Measured::value)
                .sum();
        long others = Math.round((missingShare(all, arcs(run)) - replaced(run)) * all.size());
        assertTrue(others >= cut && others <= 2 * cut, others + " for " + cut);
    }

    private static void assertWithinDegree(Scenario scenario, SimulationResult run) {
        WiringPolicy policy = scenario.policies().get(0).made();
        for (int peer = 0; peer < PEERS; peer++) {
            assertTrue(run.wirings()[peer].size() <= policy.degree(K, PEERS, peer), "peer " + peer);
        }
    }

    static Stream<String> policies() {
        return ScenarioRegistries.standard().policies().names().stream()
                .filter(name -> !Set.of("wirings", "optimal", "best-changes").contains(name));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void everyPolicyBeginsAGameWithTheFilesLinks(String policy) {
        String text = "start: {file: uneven.csv, links: both-ways}\npolicies: " + policy + "\n";
        Scenario small = scenario(text + GAME);
        SimulationResult run = run(small, 0, 1);
        if (Scenarios.grid(small).links(run.simulation()) < PEERS - 1) { // a mesh logs no rewirings
            assertEquals(withReverses(uneven), firstArcs(run));
        }
        assertLossesAddUp(run);
        assertWithinDegree(small, run);
        assertEquals(run.traceHash(), run(small, 0, 3).traceHash());
        Scenario large = scenario(text + LARGE);
        assertWithinDegree(large, run(large, 0, 1));
    }

    static Stream<String> simulations() {
        return policies().flatMap(name -> {
            WiringPolicy policy =
                    ScenarioRegistries.standard().policies().get(name).create(Map.of());
            String messages = PolicyInputs.observesDeliveries(policy)
                    ? "messages: {rate: 1, sources: 3, forwarding: flood}\n"
                    : "";
            return Stream.of(FULL, PARTIAL)
                    .filter(view ->
                            view.equals(FULL) || PartialViews.refusal(policy).isEmpty())
                    .map(view -> "policies: " + name + "\n" + view + messages);
        });
    }

    @ParameterizedTest
    @MethodSource("simulations")
    void aSimulatedPeerKeepsTheFilesLinksUntilItsFirstEpoch(String settings) {
        String text = "start: {file: uneven.csv, links: both-ways}\n" + settings;
        SimulationResult waiting = run(text + NO_CHOICE);
        assertEquals(withReverses(uneven), arcs(waiting));
        assertEquals(0, replaced(waiting));
        Scenario choosing = scenario(text + SOON);
        SimulationResult run = run(choosing, 0, 1);
        assertLossesAddUp(run);
        // Some links may be open beside those that they replace.
        assertTrue(
                run.wirings()[0].size() <= 2 * choosing.policies().get(0).made().degree(K, PEERS));
    }

    @ParameterizedTest
    @CsvSource({"k-random, one-way", "k-random, both-ways", "bitcoin, both-ways"})
    void theFirstCostIsThatOfThePolicyWirings(String policy, String links) {
        String file = "file: uneven.csv, links: " + links;
        double truth = firstCost(run("policies: {policy: wirings, any-degree: true, " + file + "}\n" + GAME));
        String text = "start: {" + file + "}\npolicies: " + policy + "\n";
        for (String mode : List.of(GAME, FULL + SOON, PARTIAL + SOON)) {
            SimulationResult baseline = run(scenario(text + mode), 1, 1);
            assertEquals("start", baseline.simulation().label());
            assertEquals(truth, firstCost(baseline));
            assertEquals(0, replaced(baseline));
        }
        assertEquals(truth, firstCost(run(text + FULL + NO_CHOICE)));
        assertEquals(truth, firstCost(run(text + PARTIAL + NO_CHOICE)));
        assertEquals(arcs(run(scenario(text + GAME), 1, 1)), firstArcs(run(text + FULL + SOON)));
    }

    @Test
    void oneEpochOfOneSwapKeepsAllButOneLinkOfEachPeer() {
        SimulationResult run = run("start: regular.csv\npolicies: best-response-one-swap\ngame: {epochs: 1}\n");
        for (int peer = 0; peer < PEERS; peer++) {
            int self = peer;
            long kept = IntStream.of(run.wirings()[peer].toArray())
                    .filter(other -> regular.contains(new Arc(self, other)))
                    .count();
            assertTrue(kept >= K - 1, "peer " + peer);
        }
        assertTrue(replaced(run) > 0.1 && replaced(run) <= 1.0 / K, "" + replaced(run));
    }

    @Test
    void aPeerKeepsItsSurplusWhileEarlierPeersChoose() {
        List<Rewiring> log = run("start: {file: uneven.csv, links: both-ways}\npolicies: best-response\n" + GAME)
                .samples()
                .get(0)
                .rewirings();
        int[] turns = log.stream()
                .filter(change -> change.cause() == Rewiring.Cause.CHOICE)
                .mapToInt(Rewiring::peer)
                .toArray();
        assertArrayEquals(IntStream.of(turns).sorted().toArray(), turns);
        assertEquals(2, IntStream.of(turns).filter(peer -> peer == 1).count());
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, FULL + SOON, PARTIAL + SOON})
    void linksListedAtBothEndsAreSharedEvenlySoThatNoneIsSurplus(String mode) {
        SimulationResult run = run("start: regular.csv\npolicies: bitcoin\n" + mode);
        assertEquals(regular, arcs(run));
        assertTrue(Stream.of(run.wirings()).allMatch(links -> links.size() == K / 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, FULL + SOON, PARTIAL + SOON})
    void peersThatTheFileLacksJoinAsUsual(String mode) {
        for (String assign : List.of("by-name", "random")) {
            SimulationResult run =
                    run("peers: 20\nstart: {file: regular.csv, assign: " + assign + "}\npolicies: bitcoin\n" + mode);
            assertEquals(0, replaced(run));
            assertTrue(Stream.of(run.wirings()).allMatch(links -> links.size() == K / 2));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FULL, PARTIAL})
    void aPeerThatJoinsLaterOrAgainStartsAfreshButTheBaselineRestoresItsLinks(String mode) throws IOException {
        Files.writeString(folder.resolve("log.csv"), "time,node,event\n3,2,add\n2,7,remove\n4,7,add\n");
        String text = "start: regular.csv\npolicies: k-random\n"
                + "churn: {model: trace, file: log.csv, assign: by-name, crashes: 0}\n" + mode;
        SimulationResult run = run(text + NO_CHOICE);
        for (int peer : new int[] {2, 7}) {
            assertEquals(K, run.wirings()[peer].size());
            assertTrue(
                    IntStream.of(run.wirings()[peer].toArray()).anyMatch(to -> !regular.contains(new Arc(peer, to))));
        }
        assertTrue(firstArcs(run).stream().noneMatch(arc -> arc.from == 2 || arc.to == 2));
        assertEquals(regular, arcs(run(scenario(text + SOON), 1, 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {FULL, PARTIAL})
    void theBaselineWaitsForAPeerWithAnIdThatNobodyKnowsYet(String mode) throws IOException {
        Files.writeString(folder.resolve("log.csv"), "time,node,event\n18," + (PEERS - 1) + ",add\n");
        String text = "start: regular.csv\npolicies: k-random\nchurn: {model: trace, file: log.csv, assign: by-name}\n";
        assertEquals(regular, arcs(run(scenario(text + mode + "protocol.epoch: 5s\n"), 1, 1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FULL + "protocol.repair: immediate\nnetwork.loss: 0.1\n",
                FULL + "faults: [{fault: crash, peers: 30%, from: 0s}, {fault: partition, peers: 30%, from: 0s}]\n",
                FULL
                        + "misbehaviour: {share: 0.2, cost-factor: 0.1}\nchurn: {model: exponential, session: 15s, absence: 3s}\n",
                PARTIAL + "network.loss: 0.1\nchurn: {model: exponential, session: 15s, absence: 3s}\n",
                PARTIAL + "groups: {few: {share: 30%, k: 2, policy: k-random}}\n"
            })
    void aStartSurvivesATroubledFirstEpoch(String trouble) {
        for (int seed = 0; seed < 4; seed++) {
            Scenario scenario = scenario("start: {file: uneven.csv, links: both-ways}\nseed: " + seed
                    + "\npolicies: [bounded-best-response, close-random, k-closest, cardano]\n"
                    + "messages: {rate: 1, sources: 3, forwarding: flood}\n" + trouble + SOON);
            for (int policy = 0; policy < scenario.policies().size(); policy++) {
                double share = replaced(run(scenario, policy, 1));
                assertTrue(share >= 0 && share <= 1, "seed " + seed + ", policy " + policy);
            }
        }
    }

    @Test
    void theFastPathChangesNothing() {
        String text = "start: uneven.csv\npolicies: best-response\nnetwork: {loss: 0.02}\n" + FULL + SOON;
        assertArrayEquals(run(text + "engine: plain\n").wirings(), run(text).wirings());
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, FULL + NO_CHOICE, PARTIAL + NO_CHOICE})
    void nobodyOpensALinkToAPeerThatAcceptsNone(String mode) {
        SimulationResult run = run("start: regular.csv\npolicies: bitcoin\n"
                + "groups: {hidden: {names: [3], accepts-links: false}}\n" + mode);
        assertEquals(regular, firstArcs(run));
        assertTrue(Stream.of(run.wirings()).noneMatch(links -> links.contains(3)));
    }

    /** Sends letters and keeps its links. Like most users' policies, it cannot handle more than k. */
    private record Chatty() implements TalkingPolicy {
        @Override
        public Reads reads(int degree) {
            return Reads.of();
        }

        @Override
        public Connectivity connectivity() {
            return Connectivity.SELFISH;
        }

        @Override
        public Choice decide(WiringProblem problem) {
            IntStream.of(problem.current().toArray()).forEach(other -> problem.tell(other, "hello"));
            return receive(problem, 0, null, new int[0]);
        }

        @Override
        public Choice receive(WiringProblem problem, int sender, @Nullable Object value, int[] peers) {
            assertTrue(problem.current().size() <= problem.degree(), "peer " + problem.self());
            return new Choice(Wiring.of(problem.current().toArray()), Memory.NONE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, FULL + SOON, PARTIAL + SOON, PARTIAL + SOON + "protocol.upkeep: none\n"})
    void aPolicyWithLettersNeverSeesMoreThanKLinks(String mode) throws IOException {
        Set<Arc> all = withReverses(uneven);
        write("both.csv", all);
        // The condition keeps the placeholder from being checked against the mode.
        Scenario read = scenario("start: both.csv\npolicies: k-random\nwhere: policy = start\n" + mode);
        List<Scenario.Chosen<WiringPolicy>> policies = new ArrayList<>(read.policies());
        policies.set(0, new Scenario.Chosen<>(policies.get(0).selection(), DeclaredPolicy.of(new Chatty())));
        Scenario own = read.with(policies);
        SimulationResult run = run(own, 0, 1);
        assertEquals(K, run.wirings()[0].size());
        assertTrue(all.containsAll(arcs(run)));
        assertEquals(all, arcs(run(own, 1, 1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            mode: live                           | a start from a file cannot run in mode live
            mode: protocol/workload: flood       | a start from a file cannot run in the flood workload
            game: {start: joins}                 | 'start' and 'game.start' both give the first links
            mode: protocol/join-over: 5m         | remove 'join-over'
            peers: 10                            | lacks 4 of its 14 names
            start.any-degree: false              | has more than k = 4 links
            """)
    void whatCannotWorkIsRefused(String settings, String message) {
        Checked<Sweep> read = read("start.file: uneven.csv\npolicies: k-random\n" + settings.replace('/', '\n'));
        assertTrue(read.problems().stream().anyMatch(problem -> problem.text().contains(message)), read.toString());
    }

    @ParameterizedTest
    @CsvSource({"m, auto, m1", "m, by-name, stranger", "10, auto, 100", "10, by-name, 999"})
    void aTraceFollowsTheMachinesOfACrawlToTheirRandomPeers(String prefix, String assign, String other)
            throws IOException {
        Files.writeString(
                folder.resolve("star.csv"),
                IntStream.range(1, PEERS)
                        .mapToObj(leaf -> prefix + "0," + prefix + leaf + "\n")
                        .collect(Collectors.joining("", "from,to\n", "")));
        Files.writeString(
                folder.resolve("log.csv"), "time,node,event\n0," + other + ",add\n15," + prefix + "0,remove\n");
        for (int seed = 1; seed <= 3; seed++) {
            Scenario scenario = scenario("start: {file: star.csv, assign: random}\npolicies: k-random\nseed: " + seed
                    + "\nchurn: {model: trace, file: log.csv, assign: " + assign + "}\n" + FULL);
            SimulationResult untouched = run(scenario, 1, 1);
            assertEquals(PEERS - 1, firstArcs(untouched).size());
            assertEquals(Set.of(), arcs(untouched), "all links leave with the hub");
        }
    }

    @Test
    void noPolicyMayTakeTheLabelOfTheBaseline() {
        Checked<Sweep> read = read("start: uneven.csv\npolicies: {policy: k-random, as: start}\n");
        assertTrue(read.problems().get(0).text().contains("give the policy with that label another one"));
    }
}
