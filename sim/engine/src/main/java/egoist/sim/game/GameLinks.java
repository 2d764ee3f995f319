package egoist.sim.game;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.LinkAudit;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.sim.group.Claims;
import egoist.sim.measure.CostTable;
import egoist.sim.measure.DeliveryCosts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current links of all peers in mode {@code game} ({@link WiringGame}), in which peers choose their links in
 * turn. It stores the neighbours that each peer has chosen ({@link Wiring}), and keeps the resulting directed graph
 * with the true link costs ({@link Overlay}) up to date. If some peers lie about their costs, it also keeps the graph
 * that the announcements describe.
 *
 * <p>A link that carries traffic in both directions appears in the graph as two edges, each with its own cost.
 *
 * <p>Unless the layout is {@link Layout#SMALL} or the costs change, the graph is updated only when {@link #overlay} is called, because many
 * policies never read it. Callers must therefore not keep the graph across a change of links.
 */
final class GameLinks {
    /** How the overlay is stored and updated. */
    enum Layout {
        /** A change rebuilds the links of every peer that it affects: first its own links, then its in-links. */
        SMALL,
        /** A change adds and removes single links, which are in order of target. Only for honest peers. */
        SORTED,
        /** Like {@link #SORTED}, with memory linear in the number of links; see {@link Overlay#compact}. */
        COMPACT
    }

    private final CostTable network;
    private final CostTable predicted;
    /** Whether the links of any peer are used both ways. */
    private final boolean bothWays;

    private final Layout layout;

    private final WiringPolicy policy;
    private final Wiring[] wirings;
    private final Overlay overlay;
    private final Claims claims;
    private final Overlay announced;
    private @Nullable LinkLimits limits;
    /** For each peer, the peers whose two-way links lead to it. Kept only in the layout {@link Layout#SMALL}. */
    private final List<TreeSet<Integer>> incoming = new ArrayList<>();

    /** For each peer, the wiring that the graph has in place of its current one; null if the graph is up to date. */
    private final @Nullable Wiring[] outdated;

    /** The peers with an outdated wiring, in its first {@link #behindCount} elements. If it is full, the graph is built anew. */
    private final int[] behind;

    /** Volatile, because several threads may compute decisions while the links do not change. */
    private volatile int behindCount;

    /**
     * Creates an overlay without links.
     *
     * @param predicted the link costs that network coordinates predict, against which announced costs may be checked
     * @param degree the number of links per peer for which to reserve memory
     */
    GameLinks(CostTable network, CostTable predicted, int degree, WiringPolicy policy, Claims claims, Layout layout) {
        this.layout = layout;
        this.network = network;
        this.predicted = predicted;
        this.policy = policy;
        this.bothWays = policy.linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
        this.wirings = new Wiring[network.peers()];
        Arrays.fill(wirings, Wiring.EMPTY);
        int stride = Math.max(1, bothWays ? 2 * degree : degree);
        this.overlay = switch (layout) {
            case SMALL -> new Overlay(network.peers(), stride);
            case SORTED -> Overlay.sorted(network.peers(), stride);
            case COMPACT -> Overlay.compact(network.peers(), stride);
        };
        this.claims = claims;
        this.behind = new int[layout == Layout.SMALL || network.changes() ? 0 : 1 + wirings.length / 2];
        this.outdated = new Wiring[behind.length == 0 ? 0 : wirings.length];
        this.announced = claims.honest() ? overlay : overlay.copy();
        for (int peer = 0; bothWays && layout == Layout.SMALL && peer < wirings.length; peer++) {
            incoming.add(new TreeSet<>());
        }
    }

    /** Returns the mean number of links that peers open, rounded up. A few hubs hardly change it. */
    static int usual(int[] degrees) {
        return (int) Math.ceil(Arrays.stream(degrees).average().orElse(1));
    }

    /** Makes the links keep track of the peers' limits. Must be called before any link is installed. */
    void enforceLimits(int[] degrees) {
        limits = LinkLimits.of(policy, degrees, wirings);
    }

    /** Returns the limits that the game enforces; null if it leaves them to the policy. */
    @Nullable
    LinkLimits limits() {
        return limits;
    }

    /** Returns the overlay that really carries traffic. */
    Overlay overlay() {
        if (behindCount > 0) {
            catchUp();
        }
        return overlay;
    }

    private synchronized void catchUp() {
        boolean anew = behindCount == behind.length;
        if (anew) {
            refresh(0);
        }
        for (int at = 0; at < behindCount; at++) {
            Wiring before = Objects.requireNonNull(outdated[behind[at]]);
            outdated[behind[at]] = null;
            if (!anew) {
                close(behind[at], before);
                open(behind[at], before, 0);
            }
        }
        behindCount = 0;
    }

    /** Returns a source of the overlay on which a peer decides now. */
    Supplier<Overlay> seenBy(int peer, long nowMicros) {
        if (claims.honest() && claims.audit() == PeerConfig.Audit.NONE) {
            return this::overlay;
        }
        Overlay seen =
                PolicyInputs.observesDeliveries(PolicyHooks.forPeer(policy, peer)) ? delivering() : believed(nowMicros);
        return () -> seen;
    }

    /**
     * Returns the overlay as peers believe it to be: the announced links and costs, after any audit of the
     * announcements. It equals the true overlay unless a peer lies.
     */
    Overlay believed(long nowMicros) {
        Overlay told = claims.honest() ? overlay() : announced;
        return switch (claims.audit()) {
            case NONE -> told;
            case FAR_END ->
                LinkAudit.believed(
                        told, (from, to, claimed) -> claims.dispute(to, claimed, network.cost(to, from, nowMicros)));
            case COORDINATES ->
                LinkAudit.plausible(told, (from, to) -> predicted.cost(from, to, nowMicros), claims.tolerance());
        };
    }

    /** Returns the overlay with the costs at which its links deliver flooded messages. */
    Overlay delivering() {
        return claims.honest()
                ? overlay()
                : DeliveryCosts.of(overlay, network.algebra(), overlay::cost, claims::relays, network.pulls());
    }

    /** Returns the true link costs. */
    CostTable costs() {
        return network;
    }

    /** Returns whether the network has a direct path from one peer to another. */
    boolean isPossible(int from, int to, long nowMicros) {
        return network.isPossible(from, to, nowMicros);
    }

    /** Returns true if the network is known to have a direct path between any two peers. */
    boolean allArePossible() {
        return network.isComplete();
    }

    /** Returns the current wiring of each peer. */
    Wiring[] wirings() {
        return wirings;
    }

    /** Replaces a peer's wiring. */
    void install(int peer, Wiring wiring, long nowMicros) {
        Wiring before = wirings[peer];
        wirings[peer] = wiring;
        if (limits != null) {
            limits.rewired(peer, before);
        }
        if (behind.length > 0) {
            fallBehind(peer, before);
            return;
        }
        if (layout != Layout.SMALL) {
            close(peer, before);
            open(peer, before, nowMicros);
            return;
        }
        refresh(peer, nowMicros);
        if (opensBothWays(peer)) {
            for (int partner : before.toArray()) {
                if (!wiring.contains(partner)) {
                    incoming.get(partner).remove(peer);
                    refresh(partner, nowMicros);
                }
            }
            for (int partner : wiring.toArray()) {
                if (incoming.get(partner).add(peer)) {
                    refresh(partner, nowMicros);
                }
            }
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread changes links, and no other runs meanwhile.
    private void fallBehind(int peer, Wiring before) {
        if (behindCount < behind.length && outdated[peer] == null) {
            outdated[peer] = before;
            behind[behindCount++] = peer;
        }
    }

    /** Returns whether the links that a peer opens also carry traffic back to it. */
    boolean opensBothWays(int peer) {
        return bothWays && PolicyHooks.forPeer(policy, peer).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    /** Removes the links of a peer's earlier wiring that nobody keeps open any more. */
    private void close(int peer, Wiring before) {
        for (int partner : before.neighboursNotIn(wirings[peer])) {
            boolean linksBack = bothWays && wirings[partner].contains(peer);
            if (!(linksBack && opensBothWays(partner))) {
                overlay.remove(peer, partner);
            }
            if (!linksBack && opensBothWays(peer)) {
                overlay.remove(partner, peer);
            }
        }
    }

    /** Adds the links of a peer's wiring that its earlier wiring lacks. */
    private void open(int peer, Wiring before, long nowMicros) {
        for (int partner : wirings[peer].neighboursNotIn(before)) {
            addIfAbsent(peer, partner, nowMicros);
            if (opensBothWays(peer)) {
                addIfAbsent(partner, peer, nowMicros);
            }
        }
    }

    private void addIfAbsent(int from, int to, long nowMicros) {
        if (overlay.cost(from, to) == PathAlgebra.NO_LINK) {
            add(from, to, nowMicros);
        }
    }

    /** Updates the costs of all links to the given time. */
    void refresh(long nowMicros) {
        overlay.clear();
        for (int peer = 0; peer < wirings.length; peer++) {
            if (layout == Layout.SMALL || !bothWays) {
                refresh(peer, nowMicros);
            } else {
                open(peer, Wiring.EMPTY, nowMicros);
            }
        }
    }

    private void refresh(int peer, long nowMicros) {
        overlay.clear(peer);
        announced.clear(peer);
        Wiring wiring = wirings[peer];
        for (int i = 0; i < wiring.size(); i++) {
            add(peer, wiring.neighbour(i), nowMicros);
        }
        if (bothWays) {
            for (int partner : incoming.get(peer)) {
                if (!wiring.contains(partner)) {
                    add(peer, partner, nowMicros);
                }
            }
        }
    }

    private void add(int from, int to, long nowMicros) {
        int cost = network.cost(from, to, nowMicros);
        if (cost != PathAlgebra.NO_LINK) {
            overlay.add(from, to, cost);
            int claimed = claims.honest() ? PathAlgebra.NO_LINK : claims.announced(from, to, cost);
            if (claimed != PathAlgebra.NO_LINK) {
                announced.add(from, to, claimed);
            }
        }
    }

    /** Returns the overlay that the given wirings would form, with all costs 0. */
    Overlay shape(Wiring[] others) {
        Overlay free = overlay.withoutLinks(others.length);
        for (int peer = 0; peer < others.length; peer++) {
            for (int neighbour : others[peer].toArray()) {
                addOnce(free, peer, neighbour);
                if (opensBothWays(peer)) {
                    addOnce(free, neighbour, peer);
                }
            }
        }
        return free;
    }

    private static void addOnce(Overlay free, int from, int to) {
        if (free.cost(from, to) == PathAlgebra.NO_LINK) {
            free.add(from, to, 0);
        }
    }
}
