package egoist.sim.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.KRandom;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.LimitedLinks;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.group.GroupRuns.Run;
import egoist.sim.measure.Measured;
import egoist.sim.result.Note;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jgrapht.alg.flow.DinicMFImpl;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleDirectedWeightedGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With groups, no peer has more links than its limit, or the scenario is refused. */
class LinkLimitsTest {
    private static final String GAME = "peers: 40\nk: 4\nseeds: 1\ngame: {epochs: 5}\n";
    private static final String LARGE = "peers: 210\nk: 4\nseeds: 1\ngame: {epochs: 5, exact-up-to: 2}\n";
    private static final String PROTOCOL =
            "peers: 20\nk: 4\nseeds: 1\nmode: protocol\nduration: 130s\nwarmup: 70s\nsample: 60s\n";
    private static final String HOME = "groups.home={share: 80%, accepts-links: false}";

    private static int mostNeighbours(Run run, String group) {
        Wiring[] wirings = run.result().wirings();
        return run.groups().peers(group).stream()
                .map(peer -> (int) IntStream.range(0, wirings.length)
                        .filter(other -> wirings[peer].contains(other) || wirings[other].contains(peer))
                        .count())
                .max()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void limitsWithoutRoomForTheLinksAreRefused(String mode) {
        String problems = GroupRuns.problems(
                mode,
                HOME,
                "peers=40",
                "policies=[{policy: bitcoin, most-links: 6}, gossipsub-unscored, {policy: bounded-best-response, most-links: 7}, k-random]");
        assertTrue(
                problems.contains(
                        "48 of the 80 links have no room within the peers' link limits (bitcoin, n = 40, k = 4)"),
                problems);
        assertTrue(problems.contains("(gossipsub-unscored,") && problems.contains("40 of the 80 links"), problems);
        assertEquals(-1, problems.indexOf("(k-random"));
    }

    @Test
    void onlyRunsThatWhereSelectsNeedRoom() {
        String sweep = GAME + """
            policies: [gossipsub-unscored, bitcoin]
            groups: {home: {share: 80%, accepts-links: false}}
            sweep: {home: {key: groups.home.share, values: [0.8, 0.2]}}
            """;
        assertTrue(GroupRuns.problems(sweep).contains("(gossipsub-unscored, n = 40, k = 4, home = 0.8)"));
        assertEquals("", GroupRuns.problems(sweep + "where: home < 0.5 or policy = bitcoin\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE})
    void linksMoveOnceTheLimitLeavesRoom(String mode) {
        List<Run> runs = GroupRuns.all(
                mode,
                HOME,
                "policies=[{policy: bitcoin, most-links: 14}, {policy: best-response, links: both-ways, most-links: 14},"
                        + " {policy: bounded-best-response, most-links: 14}]");
        for (Run run : runs) {
            assertTrue(mostNeighbours(run, "others") <= 14);
        }
        double random = runs.get(0).result().value(ResultColumn.COST);
        assertTrue(runs.get(1).result().value(ResultColumn.COST) < 0.9 * random);
        assertTrue(runs.get(2).result().value(ResultColumn.COST) < 0.9 * random);
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, LARGE, PROTOCOL})
    void aFullPeerRefusesLinksOfAnyPolicy(String mode) {
        String limited = "groups.limited={count: 8, policy: {policy: close-random, most-links: 3}}";
        for (Run run : GroupRuns.all(mode, limited, "policies=[k-closest, hybrid-best-response, chord, bitcoin]")) {
            assertEquals(
                    3, mostNeighbours(run, "limited"), run.result().simulation().label());
        }
    }

    @Test
    void withAnOddKEachPeerKeepsItsOwnLimit() {
        Run run = GroupRuns.one(GAME, "k=3", "policies={policy: best-response, links: both-ways, in-links: 1.5}");
        for (int peer = 0; peer < 40; peer++) {
            assertTrue(run.result().overlay().degree(peer) <= (peer % 2 == 0 ? 2 : 5), "peer " + peer);
        }
    }

    @Test
    void equalPeersThatExceedTheirLimitAreReported() {
        for (int limit : new int[] {3, 40}) {
            Grid grid = Grid.of(GroupRuns.read(GAME, "policies={policy: bitcoin, most-links: " + limit + "}"));
            Experiment experiment = new Experiment(grid, grid.simulations());
            List<String> notes = experiment.run(
                    grid.simulations().get(0), () -> false, (run, network) -> Note.texts(experiment.typedNotes(run)));
            assertEquals(limit == 3, String.valueOf(notes).contains("more links than their limit"));
        }
    }

    @Test
    void linksThatFindNoRoomAreCounted() {
        // Each of the 10 limited peers accepts 3 links, and 30 peers want a link to all of them.
        Run run = GroupRuns.one(
                GAME, "policies=full-mesh", "groups.limited={count: 10, policy: {policy: bitcoin, most-links: 5}}");
        assertEquals(5, mostNeighbours(run, "limited"));
        int opened = run.groups().peers("others").stream()
                .map(peer -> run.result().wirings()[peer].size())
                .sum();
        assertTrue(run.result().measures().contains(new Measured(Measured.WITHOUT_ROOM, 30 * 39 - opened)));
    }

    @Test
    void theShortageIsThatOfAMaximumFlow() {
        SplitMix64 random = new SplitMix64(1);
        for (int trial = 0; trial < Effort.cases(100, 5_000); trial++) {
            int peers = 4 + random.nextInt(8);
            List<Group> groups = new ArrayList<>();
            List<WiringPolicy> policies = new ArrayList<>();
            for (int peer = 0; peer < peers; peer++) {
                int k = 1 + random.nextInt(peers - 1);
                groups.add(new Group(
                        "g",
                        Group.others().members(),
                        null,
                        k,
                        random.nextInt(3) > 0,
                        Double.NaN,
                        Double.NaN,
                        Double.NaN,
                        true,
                        Group.MODELLED_ACCESS,
                        0,
                        1,
                        null,
                        null));
                policies.add(new LimitedLinks(new KRandom(), k + random.nextInt(4), 0));
            }
            MixedPolicy policy = new MixedPolicy(
                    new Membership(groups, IntStream.range(0, peers).toArray()), policies, 1);
            LinkRoom room = LinkRoom.of(policy, peers);
            assertEquals(maximumFlow(policy, peers), room.opened() - room.withoutRoom(), "trial " + trial);
        }
    }

    private static long maximumFlow(MixedPolicy policy, int peers) {
        SimpleDirectedWeightedGraph<Integer, DefaultWeightedEdge> graph =
                new SimpleDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        IntStream.range(-2, 2 * peers).forEach(graph::addVertex);
        for (int peer = 0; peer < peers; peer++) {
            int opener = peer;
            int[] targets = IntStream.range(0, peers)
                    .filter(other -> other != opener && PolicyHooks.acceptsLinks(policy, other))
                    .toArray();
            int opens = Math.min(targets.length, policy.degree(0, peers, peer));
            int limit = PolicyHooks.forPeer(policy, peer).mostLinks(opens);
            graph.setEdgeWeight(graph.addEdge(-1, peer), opens);
            graph.setEdgeWeight(graph.addEdge(peers + peer, -2), limit >= peers - 1 ? peers : limit - opens);
            IntStream.of(targets).forEach(other -> graph.addEdge(opener, peers + other));
        }
        return Math.round(new DinicMFImpl<>(graph).getMaximumFlowValue(-1, -2));
    }
}
