package egoist.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.node.view.Link;
import egoist.protocol.PeerRecipe;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.GraphTests;
import org.jgrapht.Graphs;
import org.jgrapht.graph.DefaultDirectedGraph;
import org.jgrapht.graph.DefaultEdge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each policy that a node's settings accept on five real nodes. */
@Tag("live")
class EveryPolicyTest {
    static Stream<String> policies() {
        return WiringPolicies.registry().names().stream();
    }

    @ParameterizedTest
    @MethodSource("policies")
    void thePolicyConnectsAllMembersAndReplacesACrashedOne(String policy, @TempDir Path directory) throws Exception {
        boolean forWidth = policy.endsWith("-broadcast") || policy.startsWith("widest-");
        Map<String, String> timers = LocalOverlay.fast(2).with("epoch", "1s").protocol();
        PeerRecipe recipe = new PeerRecipe(2, policy, Map.of(), forWidth ? "bandwidth" : "delay", timers);
        if (recipe.config().degree() < 2) { // links that are used both ways count twice
            recipe = new PeerRecipe(4, policy, Map.of(), recipe.metric(), timers);
        }
        try (LocalOverlay overlay = new LocalOverlay(directory, recipe)) {
            overlay.bootstrap();
            for (int number = 1; number <= 5; number++) {
                overlay.member(number);
            }
            overlay.await("joining", Await.DEADLINE, () -> isConnected(overlay));
            // The first links are random, so they show nothing about the policy.
            overlay.decisions.clear();
            overlay.await(
                    "deciding",
                    Await.DEADLINE,
                    () -> overlay.members().stream()
                            .allMatch(node ->
                                    overlay.decisions.getOrDefault(node.status().name(), 0) >= 2));
            overlay.crash(Collections.max(
                    overlay.members(),
                    Comparator.comparingInt(node -> node.status().peer().inLinks().length)));
            // A node stays ready with one link, and the others often stay connected without a repair.
            overlay.await(
                    "healing",
                    Await.DEADLINE,
                    () -> isConnected(overlay)
                            && overlay.members().stream()
                                    .allMatch(node ->
                                            node.status().peer().wiring().size() >= 2));
            for (Node node : overlay.members()) {
                assertEquals(policy, node.status().policy());
                assertEquals("", node.policyWarning());
                assertEquals(0, node.traffic().rejected().getOrDefault("peer-failed", 0L), overlay.log::toString);
            }
        }
    }

    /** Returns whether all members are ready, and each has a path to all others in the policy's directions. */
    private static boolean isConnected(LocalOverlay overlay) {
        boolean bothWays = overlay.recipe.config().policy().linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        Graph<String, DefaultEdge> graph = new DefaultDirectedGraph<>(DefaultEdge.class);
        for (Node node : overlay.members()) {
            graph.addVertex(node.id().toString());
            for (Link link : node.links()) {
                if (link.out() || bothWays) {
                    Graphs.addEdgeWithVertices(graph, node.id().toString(), link.peer());
                }
            }
        }
        return GraphTests.isStronglyConnected(graph)
                && overlay.members().stream().allMatch(node -> node.status().ready());
    }
}
