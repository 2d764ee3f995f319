package egoist.node;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.LinkGraph;
import egoist.protocol.PeerRecipe;
import egoist.protocol.metric.Metrics;
import egoist.protocol.metric.PathAlgebra;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the graph of the overlay's current links ({@link LinkGraph}), in which a node searches for a path to another
 * member. The graph is built from the latest snapshot of the node's state ({@link NodeSnapshot}). It is built only when
 * a caller asks for it, and is then cached until there is a newer snapshot. This class is thread-safe.
 */
final class LatestLinks implements Supplier<LinkGraph> {
    private final Supplier<? extends @Nullable NodeSnapshot> snapshot;
    private final PathAlgebra algebra;
    private final boolean hasAllLinks;
    private @Nullable NodeSnapshot source;
    private LinkGraph graph = LinkGraph.EMPTY;

    /**
     * @param snapshot supplies the node's latest snapshot, or null before the first one
     */
    LatestLinks(Supplier<? extends @Nullable NodeSnapshot> snapshot, PeerRecipe recipe) {
        this.hasAllLinks = recipe.view().floodsLinks();
        this.snapshot = snapshot;
        this.algebra = Metrics.widerIsBetter(recipe.metric()) ? PathAlgebra.BOTTLENECK : PathAlgebra.ADDITIVE;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // comparing the contents would cost as much as building the graph
    public synchronized LinkGraph get() {
        NodeSnapshot now = snapshot.get();
        if (now != null && now != source) {
            source = now;
            // Routes must not depend on whether somebody watches the map.
            graph = hasAllLinks
                    ? LinkGraph.of(algebra, now.members(), now.database(), now.links())
                    : LinkGraph.withoutLinks(now.members());
        }
        return graph;
    }

    /**
     * Returns the relays on the best path to a member, considering only paths whose members are all {@code usable}. The
     * list is empty if there is no such path, or if the path is a single link.
     */
    List<GlobalId> relaysTo(GlobalId member, Predicate<GlobalId> usable) {
        return get().relaysTo(member, (from, to, relays) -> usable.test(to) ? 0 : LinkGraph.FORBIDDEN)
                .orElse(List.of());
    }
}
