package egoist.sim.game;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Registry;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.WiringProblemBuilder;
import egoist.sim.group.Claims;
import egoist.sim.measure.CostTable;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.graph.AsUndirectedGraph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.SimpleDirectedGraph;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each built-in policy chooses the same links from a {@link WiringProblemBuilder} as from the same overlay in a game. */
class LibraryDecisionsTest {
    private static final int PEERS = 16;
    private static final int K = 5;

    private final CostTable network = PlaneWorld.of(PEERS, 1);

    static List<Arguments> policies() {
        List<Map<String, Object>> variants = List.of(
                Map.of(),
                Map.of("busy-at", 5),
                Map.of("links", "both-ways"),
                Map.of("links", "both-ways", "sample", 4),
                Map.of("links", "both-ways", "most-links", 5),
                Map.of("links", "both-ways", "validation", "20ms"));
        List<Arguments> policies = new ArrayList<>();
        for (Registry.Entry<WiringPolicy> entry : WiringPolicies.registry().entries()) {
            List<String> keys =
                    entry.parameters().stream().map(key -> key.name()).toList();
            variants.stream()
                    .filter(options -> keys.containsAll(options.keySet()))
                    .forEach(options -> policies.add(Arguments.of(entry.name(), options)));
        }
        return policies;
    }

    @ParameterizedTest
    @MethodSource("policies")
    void theLibraryChoosesWhatAGameChooses(String name, Map<String, Object> options) {
        WiringPolicy policy = WiringPolicies.registry().get(name).create(options);
        int[] degrees = IntStream.range(0, PEERS)
                .map(peer -> policy.degree(K, PEERS, peer))
                .toArray();
        GameLinks links = new GameLinks(network, network, K, policy, Claims.HONEST, GameLinks.Layout.SMALL);
        GameProblems game = new GameProblems(policy, degrees, null, links, network, null, 0, null, new SeedStreams(1));
        Graph<Integer, DefaultEdge> opened = new SimpleDirectedGraph<>(DefaultEdge.class);
        Random random = new Random(1);
        for (int peer : game.members()) {
            int[] targets = random.ints(0, PEERS)
                    .filter(other -> other != peer)
                    .distinct()
                    .limit(degrees[peer])
                    .toArray();
            links.install(peer, Wiring.of(targets), 0);
            Arrays.stream(targets).forEach(target -> Graphs.addEdgeWithVertices(opened, peer, target));
        }
        List<WiringProblemBuilder> builders = new ArrayList<>(List.of(builder(opened)));
        if (policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS) {
            builders.add(builder(opened).bothWays());
            builders.add(builder(new AsUndirectedGraph<>(opened)));
        }
        for (int i = 0; i < builders.size(); i++) {
            WiringProblemBuilder builder = builders.get(i);
            for (int peer : game.members()) {
                WiringProblem built = builder.self(peer).degree(degrees[peer]).build();
                WiringProblem posed = game.problem(peer, game.members(), links.wirings()[peer], built.seed(), 0);
                assertEquals(twoChoices(policy, posed), twoChoices(policy, built), "peer " + peer + ", builder " + i);
            }
        }
    }

    /** The second choice shows what the policy has remembered. */
    private static List<Wiring> twoChoices(WiringPolicy policy, WiringProblem problem) {
        Wiring first = policy.choose(problem);
        Memory memory = policy.remember(problem, first);
        return List.of(first, policy.choose(problem.after(problem.current(), memory)));
    }

    private WiringProblemBuilder builder(Graph<Integer, DefaultEdge> links) {
        double[][] millis = new double[PEERS][];
        Arrays.setAll(
                millis,
                from -> IntStream.range(0, PEERS)
                        .mapToDouble(to -> network.cost(from, to, 0) / 1000.0)
                        .toArray());
        return new WiringProblemBuilder(millis).links(links);
    }
}
