package egoist.node.monitor;

import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import egoist.node.view.NodeStatus;
import egoist.protocol.message.Leaving;
import egoist.protocol.metric.Metrics;
import egoist.protocol.metric.PathAlgebra;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * An immutable graph of the overlay as one node knows it at one moment: the members, and their links with the cost of
 * each. It computes and caches the best paths between members, for the node's HTTP API and metrics. The node whose
 * knowledge the graph shows is called the <em>observing node</em>.
 */
public final class OverlaySnapshot {
    private static final int NONE = -1;
    private static final int BRIEF = 8;
    /**
     * The maximum number of cached path searches: enough to explain the path to a member and to serve a few other
     * sources.
     */
    private static final int MAX_CACHED = 80;

    private final List<Vertex> vertices = new ArrayList<>();
    private final Map<String, Integer> index = new HashMap<>();
    private final List<List<Arc>> arcs = new ArrayList<>();
    private final PathAlgebra algebra;
    private final Map<Long, Path[]> found = new ConcurrentHashMap<>();
    private final LongAdder searches = new LongAdder();

    /**
     * A node in the snapshot.
     *
     * @param address the node's advertised address, or empty
     * @param self whether this is the observing node
     * @param alive whether the node is a live member
     * @param draining whether the node is about to leave; paths avoid it if possible
     * @param rttMicros the latest round-trip time from the observing node, or -1
     * @param cost the smoothed cost of a link from the observing node, or -1
     */
    public record Vertex(
            String id,
            String name,
            String address,
            boolean self,
            boolean alive,
            boolean draining,
            long rttMicros,
            long cost) {}

    /**
     * A directed link.
     *
     * @param from the index of the link's owner in {@link #vertices()}
     * @param to the index of the neighbour
     * @param cost the announced cost or, for links of the observing node, its latest measurement
     * @param donated whether the link serves to keep the overlay connected; known only for links of the observing node
     */
    public record Arc(int from, int to, long cost, boolean donated) {}

    /**
     * A best path.
     *
     * @param cost the cost of the whole path
     * @param hops the links in order; empty for the path from a node to itself
     */
    public record Path(long cost, List<Arc> hops) {}

    private OverlaySnapshot(PathAlgebra algebra) {
        this.algebra = algebra;
    }

    /** Builds a snapshot from the observing node's members, link-state database and own links. */
    static OverlaySnapshot of(NodeStatus status, List<Member> members, List<Announced> database, List<Link> links) {
        OverlaySnapshot snapshot = new OverlaySnapshot(
                Metrics.widerIsBetter(status.metric()) ? PathAlgebra.BOTTLENECK : PathAlgebra.ADDITIVE);
        snapshot.addVertices(members, database);
        // The observing node announces those of its in-links that also carry its own traffic. Its out-links follow
        // below.
        Set<String> onlyIn = new HashSet<>();
        links.stream().filter(link -> !link.out()).forEach(link -> onlyIn.add(link.peer()));
        links.stream().filter(Link::out).forEach(link -> onlyIn.remove(link.peer()));
        for (Announced announced : database) {
            announced.links().stream()
                    .filter(link -> !announced.origin().equals(status.id()) || onlyIn.contains(link.peer()))
                    .forEach(link -> snapshot.add(announced.origin(), link.peer(), link.counted(), false));
        }
        Map<String, Long> announcedCosts = ownAnnouncedCosts(status.id(), database);
        for (Link link : links) {
            if (link.out()) {
                long cost = link.cost() >= 0 ? link.cost() : announcedCosts.getOrDefault(link.peer(), (long) NONE);
                snapshot.add(status.id(), link.peer(), cost, link.donated());
            }
        }
        return snapshot;
    }

    private static Map<String, Long> ownAnnouncedCosts(String self, List<Announced> database) {
        Map<String, Long> costs = new HashMap<>();
        database.stream()
                .filter(announced -> announced.origin().equals(self))
                .forEach(announced -> announced.links().forEach(link -> costs.put(link.peer(), link.cost())));
        return costs;
    }

    private void addVertices(List<Member> members, List<Announced> database) {
        Set<String> draining = database.stream()
                .filter(announced -> announced.leaving() != Leaving.NO)
                .map(Announced::origin)
                .collect(Collectors.toSet());
        Map<String, Vertex> others = new TreeMap<>();
        for (Member member : members) {
            Vertex vertex = new Vertex(
                    member.id(),
                    member.name(),
                    member.address(),
                    member.self(),
                    member.state() == Member.State.ALIVE,
                    draining.contains(member.id()),
                    member.rttMicros(),
                    member.cost());
            if (member.self()) {
                add(vertex);
            } else {
                others.put(member.id(), vertex);
            }
        }
        for (Announced announced : database) {
            others.putIfAbsent(announced.origin(), unknownVertex(announced.origin()));
            announced.links().forEach(link -> others.putIfAbsent(link.peer(), unknownVertex(link.peer())));
        }
        others.values().stream()
                .filter(vertex -> !index.containsKey(vertex.id()))
                .forEach(this::add);
    }

    private static Vertex unknownVertex(String id) {
        return new Vertex(id, "", "", false, false, false, NONE, NONE);
    }

    private void add(Vertex vertex) {
        index.put(vertex.id(), vertices.size());
        vertices.add(vertex);
        arcs.add(new ArrayList<>());
    }

    private void add(String origin, String neighbour, long cost, boolean donated) {
        Integer from = index.get(origin);
        Integer to = index.get(neighbour);
        if (from != null && to != null && !from.equals(to)) {
            arcs.get(from).add(new Arc(from, to, cost, donated));
        }
    }

    /** Returns all nodes: the observing node first, then the others by id. */
    public List<Vertex> vertices() {
        return Collections.unmodifiableList(vertices);
    }

    /** Returns the outgoing links of the vertex with that index. */
    public List<Arc> links(int from) {
        return Collections.unmodifiableList(arcs.get(from));
    }

    /** Returns the index of the node with that global id, or -1. */
    public int position(String id) {
        return index.getOrDefault(id, NONE);
    }

    /** Returns the name of the node with that index or, if it has none, the first digits of its id. */
    public String label(int position) {
        Vertex vertex = vertices.get(position);
        return vertex.name().isEmpty() ? brief(vertex.id()) : vertex.name();
    }

    /** Returns the first eight digits of an id, for display. */
    public static String brief(String id) {
        return id.length() <= BRIEF ? id : id.substring(0, BRIEF);
    }

    /**
     * Returns the best paths from one vertex, indexed by destination. Use {@link #unreachable} to test whether a path
     * exists.
     */
    public Path[] paths(int from) {
        return pathsWithout(from, NONE);
    }

    /**
     * Returns the best paths from one vertex that do not pass through the vertex {@code avoided}. The array is cached
     * and shared, so callers must not modify it.
     */
    Path[] pathsWithout(int from, int avoided) {
        long key = (long) from * (vertices.size() + 1) + avoided + 1;
        Path[] before = found.get(key);
        if (before != null) {
            return before;
        }
        Path[] paths = find(from, avoided);
        searches.increment();
        if (found.size() < MAX_CACHED) {
            found.put(key, paths);
        }
        return paths;
    }

    /** Returns how many path searches have run, not counting cache hits. */
    long searches() {
        return searches.sum();
    }

    private Path[] find(int from, int avoided) {
        int count = vertices.size();
        long[] costs = new long[count];
        Arc[] last = new Arc[count];
        boolean[] done = new boolean[count];
        if (avoided >= 0) {
            done[avoided] = true;
        }
        Arrays.fill(costs, algebra.unreachable());
        costs[from] = algebra.empty();
        for (int round = 0; round < count; round++) {
            int next = round == 0 ? from : nearest(costs, done);
            if (next == NONE) {
                break;
            }
            done[next] = true;
            for (Arc arc : arcs.get(next)) {
                if (arc.cost() < 0) {
                    continue;
                }
                long cost = algebra.extend(costs[next], (int) arc.cost());
                if (!done[arc.to()] && algebra.better(cost, costs[arc.to()])) {
                    costs[arc.to()] = cost;
                    last[arc.to()] = arc;
                }
            }
        }
        Path[] paths = new Path[count];
        for (int to = 0; to < count; to++) {
            paths[to] = new Path(costs[to], hops(last, from, to));
        }
        return paths;
    }

    /**
     * Returns the next vertex that Dijkstra's algorithm settles. Nodes that are about to leave come last, so that
     * paths avoid them.
     */
    private int nearest(long[] costs, boolean[] done) {
        int nearest = NONE;
        for (int vertex = 0; vertex < costs.length; vertex++) {
            boolean open = !done[vertex] && costs[vertex] != algebra.unreachable();
            if (open && (nearest == NONE || goesBefore(vertex, nearest, costs))) {
                nearest = vertex;
            }
        }
        return nearest;
    }

    private boolean goesBefore(int one, int other, long[] costs) {
        boolean drains = vertices.get(one).draining();
        return drains == vertices.get(other).draining() ? algebra.better(costs[one], costs[other]) : !drains;
    }

    private static List<Arc> hops(Arc[] last, int from, int to) {
        List<Arc> hops = new ArrayList<>();
        for (int at = to; at != from && last[at] != null; at = last[at].from()) {
            hops.add(0, last[at]);
        }
        return hops;
    }

    /** Returns the cost of a path after appending a link. */
    long extended(long pathCost, long linkCost) {
        return algebra.extend(pathCost, (int) linkCost);
    }

    /** Compares two path costs, ordering the better one first. */
    int compare(long one, long other) {
        return algebra.better(one, other) ? -1 : algebra.better(other, one) ? 1 : 0;
    }

    /** Returns whether a path cost means that no path exists. */
    public boolean unreachable(long cost) {
        return cost == algebra.unreachable();
    }
}
