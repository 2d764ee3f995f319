package egoist.node.stream.route;

import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.PathRequest;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.protocol.metric.PathAlgebra;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the overlay's links between live members. A node searches this graph for a chain of relays
 * that can carry a forwarded TCP connection to another member.
 *
 * <p>The search uses the Bellman-Ford algorithm. Its round i finds the best paths of i links, so stopping early limits
 * the number of relays. It takes O(r m) time for r relays and m links.
 *
 * <p>The caller can give a penalty to each link that it wants to avoid. The best path has the lowest total penalty, and
 * the link costs decide among paths with equal penalties. The best path has no loop, because an extra link never makes
 * a path better.
 *
 * <p>A path may also use a link against the direction in which the link was announced. This adds a small penalty, which
 * is less than any penalty that the caller gives.
 */
public final class LinkGraph {
    public static final LinkGraph EMPTY = new LinkGraph(new GlobalId(0, 0), PathAlgebra.ADDITIVE);

    /** The penalty of a link that no path may use. */
    public static final long FORBIDDEN = -1;

    /**
     * The penalty for using a one-way link against its direction. Such a link can carry a stream either way, but the
     * policy chose it for one direction only.
     */
    private static final long BACKWARDS = 1;

    private final GlobalId self;
    private final PathAlgebra algebra;
    private final Map<GlobalId, Map<GlobalId, Arc>> arcs = new HashMap<>();

    /** The living members whose links are not known. */
    private final Set<GlobalId> withUnknownLinks = new HashSet<>();

    private record Arc(int cost, long penalty) {}

    private record Label(GlobalId member, @Nullable Label previous, long penalty, long cost) {}

    /** Assigns penalties to the links of a path. */
    public interface Penalties {
        /**
         * Returns the penalty of a link, or {@link #FORBIDDEN}. It must be 0 or large, to outweigh a link's direction.
         *
         * @param relays the number of relays before {@code to}, which includes {@code from} unless it is 0
         */
        long of(GlobalId from, GlobalId to, int relays);
    }

    private LinkGraph(GlobalId self, PathAlgebra algebra) {
        this.self = self;
        this.algebra = algebra;
    }

    /**
     * Builds the graph. The costs are the announced ones, which do not change with every ping.
     *
     * @param members the known members, this node first
     * @param own this node's open links, which are more recent than its announcement
     */
    public static LinkGraph of(PathAlgebra algebra, List<Member> members, List<Announced> database, List<Link> own) {
        String self = members.get(0).id();
        LinkGraph graph = new LinkGraph(GlobalId.parse(self), algebra);
        Set<String> alive = members.stream()
                .filter(member -> member.state() == Member.State.ALIVE)
                .map(Member::id)
                .collect(Collectors.toSet());
        Set<String> neighbours = own.stream().map(Link::peer).collect(Collectors.toSet());
        for (Announced announced : database) {
            String from = announced.origin();
            for (Announced.Target link : announced.links()) {
                boolean closed = (from.equals(self) && !neighbours.contains(link.peer()))
                        || (link.peer().equals(self) && !neighbours.contains(from));
                if (!closed && link.counted() >= 0 && alive.contains(from) && alive.contains(link.peer())) {
                    graph.add(GlobalId.parse(from), GlobalId.parse(link.peer()), (int) link.counted());
                }
            }
        }
        return graph;
    }

    /** Returns the graph of a node with a partial view, which knows who is alive, but no links of others. */
    public static LinkGraph withoutLinks(List<Member> members) {
        LinkGraph graph = new LinkGraph(GlobalId.parse(members.get(0).id()), PathAlgebra.ADDITIVE);
        members.stream()
                .filter(member -> member.state() == Member.State.ALIVE && !member.self())
                .forEach(member -> graph.withUnknownLinks.add(GlobalId.parse(member.id())));
        return graph;
    }

    private void add(GlobalId from, GlobalId to, int cost) {
        arcs.computeIfAbsent(from, key -> new TreeMap<>()).put(to, new Arc(cost, 0));
        arcs.computeIfAbsent(to, key -> new TreeMap<>()).putIfAbsent(from, new Arc(cost, BACKWARDS));
    }

    public GlobalId self() {
        return self;
    }

    /** Returns the members that have a link with that member, in either direction. */
    public Set<GlobalId> neighbours(GlobalId member) {
        return arcs.getOrDefault(member, Map.of()).keySet();
    }

    /** Returns whether two members have a link, or may have one that this node does not know. */
    public boolean mayBeLinked(GlobalId one, @Nullable GlobalId other) {
        return withUnknownLinks.contains(one) || neighbours(one).contains(other);
    }

    /**
     * Returns whether a third member has a link with that member, which shows that it is running. If its links are not
     * known, the list of members must vouch for it.
     */
    public boolean isLinkedToOthers(GlobalId member) {
        return (withUnknownLinks.contains(member) && withUnknownLinks.size() > 1)
                || neighbours(member).stream().anyMatch(neighbour -> !neighbour.equals(self));
    }

    /** Returns the relays of the best path from this node to a member, or empty if there is no path. */
    public Optional<List<GlobalId>> relaysTo(GlobalId exit, Penalties penalties) {
        return Optional.ofNullable(search(exit, penalties).get(exit)).map(LinkGraph::relays);
    }

    /** Returns the first relay of the best path to each member whose path has any. One search serves all members. */
    public Map<GlobalId, GlobalId> firstRelays() {
        Map<GlobalId, GlobalId> first = new HashMap<>();
        search(self, (from, to, relays) -> 0)
                .forEach((member, last) ->
                        relays(last).stream().findFirst().ifPresent(relay -> first.put(member, relay)));
        return first;
    }

    /** Returns the last step of the best path to each member. No path leads through {@code exit}. */
    private Map<GlobalId, Label> search(GlobalId exit, Penalties penalties) {
        Map<GlobalId, Label> best = new HashMap<>(Map.of(self, new Label(self, null, 0, algebra.empty())));
        List<Label> improved = List.copyOf(best.values());
        for (int relays = 0; relays <= PathRequest.MAX_RELAYS && !improved.isEmpty(); relays++) {
            Map<GlobalId, Label> next = new TreeMap<>();
            for (Label from : improved) {
                for (GlobalId to : neighbours(from.member)) {
                    Label label = extend(from, to, penalties.of(from.member, to, relays));
                    if (label != null && isBetter(label, best.get(to))) {
                        best.put(to, label);
                        next.put(to, label);
                    }
                }
            }
            next.remove(exit);
            improved = List.copyOf(next.values());
        }
        return best;
    }

    private @Nullable Label extend(Label from, GlobalId to, long penalty) {
        Arc arc = arcs.getOrDefault(from.member, Map.of()).get(to);
        return arc == null || penalty == FORBIDDEN
                ? null
                : new Label(to, from, from.penalty + penalty + arc.penalty, algebra.extend(from.cost, arc.cost));
    }

    private boolean isBetter(Label label, @Nullable Label than) {
        return than == null
                || label.penalty < than.penalty
                || (label.penalty == than.penalty && algebra.better(label.cost, than.cost));
    }

    private static List<GlobalId> relays(Label last) {
        List<GlobalId> relays = new ArrayList<>();
        for (Label label = last.previous; label != null && label.previous != null; label = label.previous) {
            relays.add(0, label.member);
        }
        return relays;
    }
}
