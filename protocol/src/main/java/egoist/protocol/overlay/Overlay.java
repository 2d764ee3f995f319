package egoist.protocol.overlay;

import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * The directed links of every peer and their costs, in two flat arrays: link {@code e} of peer {@code u} is at index
 * {@code u * stride() + e}, for {@code e < degree(u)}.
 *
 * <p>An overlay is mutable and not thread-safe. To pass it to another thread, pass a {@link #copy()} or stop using it.
 */
public final class Overlay {
    /**
     * Number of link slots added per peer when the arrays grow. A small step suffices, because peers have similar
     * degrees.
     */
    private static final int STRIDE_INCREMENT = 2;

    private final int peers;
    private final int[] degrees;
    private int stride;
    private int[] targets;
    private int[] costs;

    /**
     * Creates an overlay of {@code peers} peers without links and with room for {@code stride} links each. It grows
     * when needed.
     */
    public Overlay(int peers, int stride) {
        if (peers < 0 || stride < 1) {
            throw new IllegalArgumentException("peers " + peers + ", stride " + stride);
        }
        this.peers = peers;
        this.stride = stride;
        this.degrees = new int[peers];
        this.targets = new int[peers * stride];
        this.costs = new int[peers * stride];
    }

    private Overlay(Overlay other) {
        this.peers = other.peers;
        this.stride = other.stride;
        this.degrees = other.degrees.clone();
        this.targets = other.targets.clone();
        this.costs = other.costs.clone();
    }

    /** Returns the number of peer ids, including those of non-members. */
    public int peers() {
        return peers;
    }

    /** Returns the number of slots per peer in {@link #targets()} and {@link #costs()}. */
    public int stride() {
        return stride;
    }

    /** Returns the number of links out of {@code peer}. */
    public int degree(int peer) {
        return degrees[peer];
    }

    /** Returns the internal array of link targets, for inner loops. Callers must not modify it. */
    public int[] targets() {
        return targets;
    }

    /** Returns the internal array of link costs, for inner loops. Callers must not modify it. */
    public int[] costs() {
        return costs;
    }

    /** Returns the internal array of out-degrees, for inner loops. Callers must not modify it. */
    public int[] degrees() {
        return degrees;
    }

    /** Removes all links of {@code peer}. */
    public void clear(int peer) {
        degrees[peer] = 0;
    }

    /** Removes all links. */
    public void clear() {
        Arrays.fill(degrees, 0);
    }

    /**
     * Adds a link from {@code peer} to {@code target}; the caller must not add a link twice.
     *
     * @throws IllegalArgumentException if the cost is outside 0..{@link PathAlgebra#MAX_WIDTH} or the link is a loop
     */
    public void add(int peer, int target, int cost) {
        if (cost < 0 || cost > PathAlgebra.MAX_WIDTH || target == peer || target < 0 || target >= peers) {
            throw new IllegalArgumentException("link " + peer + " -> " + target + " of cost " + cost);
        }
        int slot = degrees[peer];
        if (slot == stride) {
            grow();
        }
        targets[peer * stride + slot] = target;
        costs[peer * stride + slot] = cost;
        degrees[peer] = slot + 1;
    }

    /** Returns the cost of the link from {@code peer} to {@code target}, or {@link PathAlgebra#NO_LINK}. */
    public int cost(int peer, int target) {
        int first = peer * stride;
        for (int link = first; link < first + degrees[peer]; link++) {
            if (targets[link] == target) {
                return costs[link];
            }
        }
        return PathAlgebra.NO_LINK;
    }

    /** Returns an independent copy. */
    public Overlay copy() {
        return new Overlay(this);
    }

    /**
     * Returns a copy with every cost mapped by {@code cost}. Overwrites and returns {@code spare} if it has the same
     * dimensions.
     */
    public Overlay copy(IntUnaryOperator cost, Overlay spare) {
        Overlay copy = spare.peers == peers && spare.stride == stride ? spare : new Overlay(peers, stride);
        System.arraycopy(degrees, 0, copy.degrees, 0, peers);
        for (int peer = 0; peer < peers; peer++) {
            for (int link = peer * stride, end = link + degrees[peer]; link < end; link++) {
                copy.targets[link] = targets[link];
                copy.costs[link] = cost.applyAsInt(costs[link]);
            }
        }
        return copy;
    }

    private void grow() {
        int wider = stride + STRIDE_INCREMENT;
        int[] newTargets = new int[peers * wider];
        int[] newCosts = new int[peers * wider];
        for (int peer = 0; peer < peers; peer++) {
            System.arraycopy(targets, peer * stride, newTargets, peer * wider, degrees[peer]);
            System.arraycopy(costs, peer * stride, newCosts, peer * wider, degrees[peer]);
        }
        stride = wider;
        targets = newTargets;
        costs = newCosts;
    }
}
