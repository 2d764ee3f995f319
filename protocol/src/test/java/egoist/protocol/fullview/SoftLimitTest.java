package egoist.protocol.fullview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.alg.connectivity.ConnectivityInspector;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleGraph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With a node's settings, only a limit that the user has written keeps a member out. */
@Tag("slow")
class SoftLimitTest {
    private static final int TWO_EPOCHS_SECONDS = 120;

    /** A form of best response with two-way links. */
    record Form(String policy, Map<String, String> options) {
        PeerConfig config(int k) {
            return new PeerRecipe(k, policy, options, "delay", PeerConfig.nodeDefaults()).config();
        }
    }

    static List<Form> forms() {
        return List.of(
                new Form("bounded-best-response", Map.of()),
                new Form("balanced-best-response", Map.of()),
                new Form("best-response-both-ways", Map.of()),
                new Form("bounded-best-response", Map.of("redundancy", "0")),
                new Form("epsilon-best-response", Map.of("links", "both-ways")),
                new Form("sampled-best-response", Map.of("links", "both-ways")));
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.cases(12, Integer.getInteger("egoist.history.cases", 240)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allMembersAreConnectedWhileOneIsOpen(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Form form = forms().get(seed % forms().size());
        // Sizes are uniform in their logarithm, because a case takes quadratic time. Few open members are the hard
        // case.
        int members = seed == 0 ? 100 : (int) (2 * Math.pow(50.5, random.nextDouble()));
        int open = 1 + random.nextInt(seed == 0 || random.nextBoolean() ? 2 : members);
        int k = 2 + 2 * random.nextInt(4);
        String given = form + ", k " + k + ", " + open + " of " + members + " open";
        NodeWorld world = joined(members, open, form.config(k), seed);
        assertEquals(1, components(world), given);

        int failed = 1 + random.nextInt(open);
        IntStream.range(0, failed).forEach(random.nextBoolean() ? world::kill : world.peers::crash);
        world.peers.run(TWO_EPOCHS_SECONDS);
        assertEquals(failed < open ? 1 : members - open, components(world), given + ", without " + failed);

        IntStream.range(0, failed).forEach(world::start);
        world.peers.run(TWO_EPOCHS_SECONDS);
        assertEquals(1, components(world), given + ", after the return of " + failed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "balanced-best-response"})
    void aWrittenLimitStaysFirm(String policy) {
        NodeWorld world = joined(16, 1, new Form(policy, Map.of("most-links", "10")).config(6), 1);
        assertEquals(7, world.peers.peer(0).status().inLinks().length);
        assertTrue(components(world) >= 6, "five members have no link");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounded-best-response", "balanced-best-response"})
    void aLostLinkIsReplacedAlthoughAllOpenMembersAreBusy(String policy) {
        NodeWorld world = joined(36, 4, new Form(policy, Map.of()).config(4), 1);
        world.kill(0);
        world.peers.run(TWO_EPOCHS_SECONDS);
        for (int hidden = 4; hidden < 36; hidden++) {
            assertTrue(world.peers.peer(hidden).floodTargets().length >= 2, "member " + hidden);
        }
    }

    private static NodeWorld joined(int members, int open, PeerConfig config, long seed) {
        NodeWorld world = new NodeWorld(members, open, config, seed);
        for (int id = 0; id < members; id++) {
            world.start(id);
            world.peers.run(1);
        }
        world.peers.run(TWO_EPOCHS_SECONDS);
        return world;
    }

    /** Counts the components of the links that both ends hold. */
    private static int components(NodeWorld world) {
        Graph<Integer, DefaultEdge> links = new SimpleGraph<>(DefaultEdge.class);
        Arrays.stream(world.peers.alive()).forEach(links::addVertex);
        for (int to : world.peers.alive()) {
            Arrays.stream(world.peers.peer(to).status().inLinks())
                    .filter(from ->
                            world.runs(from) && world.peers.peer(from).wiring().contains(to))
                    .forEach(from -> links.addEdge(from, to));
        }
        return new ConnectivityInspector<>(links).connectedSets().size();
    }
}
