package egoist.protocol.overlay;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.PathAlgebra;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The overlay network as a directed graph: the links of all peers, each with its cost. Peers are identified by integers
 * from 0.
 *
 * <p>For speed, the links' targets and costs are stored in two flat arrays. Peer {@code u} has {@code degree(u)} links,
 * and its link number {@code e} is at index {@code first(u) + e}. Normally every peer has the same amount of space, so
 * {@code first(u)} is {@code u * stride()}. That does not hold if the overlay was created by {@link #compact} and some
 * peer has far more links than the others.
 *
 * <p>An overlay is mutable and not thread-safe. To give it to another thread, pass a {@link #copy()} or stop using the
 * original.
 */
public final class Overlay {
    /**
     * Number of link slots added per peer when the arrays grow. A small step suffices, because peers have similar
     * degrees.
     */
    private static final int STRIDE_INCREMENT = 2;

    /** The stride up to which a compact overlay keeps equal room for all peers, which is faster to read. */
    private static final int SMALL_STRIDE = 16;

    private final int peers;
    private final int[] degrees;
    private int stride;
    private int[] targets;
    private int[] costs;

    // The remaining fields are transient because checkpoints contain only overlays that do not use them.
    /** Whether each peer's links are in ascending order of target. */
    private transient boolean sorted;
    /** The largest stride, beyond which each peer gets its own amount of room; 0 for no limit. */
    private transient int strideLimit;
    /** Where each peer's links are; null while all peers have room for {@link #stride} links. */
    private transient @Nullable LinkRanges ranges;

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
        this.sorted = other.sorted;
        this.strideLimit = other.strideLimit;
        this.ranges = other.ranges == null ? null : other.ranges.copy();
    }

    /**
     * Creates an overlay that keeps each peer's links in ascending order of target, so that {@link #cost} takes
     * logarithmic time.
     */
    public static Overlay sorted(int peers, int stride) {
        Overlay overlay = new Overlay(peers, stride);
        overlay.sorted = true;
        return overlay;
    }

    /**
     * Creates a {@linkplain #sorted sorted} overlay whose memory is linear in the numbers of peers and links, however
     * unequal the degrees are. Code that reads it must use {@link #first} instead of {@link #stride}.
     */
    public static Overlay compact(int peers, int stride) {
        Overlay overlay = sorted(peers, stride);
        overlay.strideLimit = Math.max(SMALL_STRIDE, 2 * stride);
        return overlay;
    }

    /** Returns an overlay of {@code count} peers without links, which stores links in the same way as this one. */
    public Overlay withoutLinks(int count) {
        Overlay empty = new Overlay(count, stride);
        empty.sorted = sorted;
        empty.strideLimit = strideLimit;
        return empty;
    }

    /** Returns this overlay if it has a {@link #stride}, and otherwise a copy that has one. */
    public Overlay withStride() {
        if (ranges == null) {
            return this;
        }
        Overlay wide = sorted(peers, Math.max(1, Arrays.stream(degrees).max().orElse(1)));
        for (int peer = 0; peer < peers; peer++) {
            System.arraycopy(targets, first(peer), wide.targets, wide.first(peer), degrees[peer]);
            System.arraycopy(costs, first(peer), wide.costs, wide.first(peer), degrees[peer]);
            wide.degrees[peer] = degrees[peer];
        }
        return wide;
    }

    /** Returns the number of peer ids, including those of non-members. */
    public int peers() {
        return peers;
    }

    /**
     * Returns the number of slots per peer in {@link #targets()} and {@link #costs()}.
     *
     * @throws IllegalStateException if this is a {@link #compact} overlay whose peers have different numbers of slots
     */
    public int stride() {
        if (ranges != null) {
            throw new IllegalStateException("this overlay has no common stride; use first(peer) or withStride()");
        }
        return stride;
    }

    /** Returns the largest number of slots that any peer has, which no degree exceeds. */
    public int maxRoom() {
        return ranges == null ? stride : ranges.maxRoom();
    }

    /** Returns the index of a peer's first link in {@link #targets()} and {@link #costs()}. */
    public int first(int peer) {
        return ranges == null ? peer * stride : ranges.first(peer);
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
        if (slot == (ranges == null ? stride : ranges.room(peer))) {
            makeRoom(peer);
        }
        int end = first(peer) + slot;
        int link = end;
        if (sorted && slot > 0 && targets[end - 1] > target) {
            link = -1 - find(peer, target);
            System.arraycopy(targets, link, targets, link + 1, end - link);
            System.arraycopy(costs, link, costs, link + 1, end - link);
        }
        targets[link] = target;
        costs[link] = cost;
        degrees[peer] = slot + 1;
    }

    /** Removes the link from {@code peer} to {@code target}, if there is one. The other links keep their order. */
    public void remove(int peer, int target) {
        int link = find(peer, target);
        if (link >= 0) {
            degrees[peer]--;
            int after = first(peer) + degrees[peer] - link;
            System.arraycopy(targets, link + 1, targets, link, after);
            System.arraycopy(costs, link + 1, costs, link, after);
        }
    }

    /** Returns the cost of the link from {@code peer} to {@code target}, or {@link PathAlgebra#NO_LINK}. */
    public int cost(int peer, int target) {
        int link = find(peer, target);
        return link < 0 ? PathAlgebra.NO_LINK : costs[link];
    }

    /** Returns the index of a link, or a negative number as {@link Arrays#binarySearch} does. */
    private int find(int peer, int target) {
        int first = first(peer);
        if (sorted) {
            return Arrays.binarySearch(targets, first, first + degrees[peer], target);
        }
        for (int link = first; link < first + degrees[peer]; link++) {
            if (targets[link] == target) {
                return link;
            }
        }
        return -1;
    }

    /**
     * Returns a {@link #compact} overlay in which every link has the opposite direction.
     *
     * @hidden
     */
    @Internal
    public Overlay reversed() {
        int[] inDegrees = new int[peers];
        for (int peer = 0; peer < peers; peer++) {
            for (int link = first(peer), end = link + degrees[peer]; link < end; link++) {
                inDegrees[targets[link]]++;
            }
        }
        LinkRanges packed = new LinkRanges(inDegrees);
        Overlay reversed = compact(peers, 1);
        reversed.ranges = packed;
        reversed.targets = new int[packed.slots()];
        reversed.costs = new int[packed.slots()];
        for (int peer = 0; peer < peers; peer++) {
            for (int link = first(peer), end = link + degrees[peer]; link < end; link++) {
                int slot = packed.first(targets[link]) + reversed.degrees[targets[link]]++;
                reversed.targets[slot] = peer;
                reversed.costs[slot] = costs[link];
            }
        }
        return reversed;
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
        boolean fits = spare.peers == peers
                && spare.stride == stride
                && spare.sorted == sorted
                && spare.ranges == null
                && ranges == null;
        Overlay copy = fits ? spare : copy();
        System.arraycopy(degrees, 0, copy.degrees, 0, peers);
        for (int peer = 0; peer < peers; peer++) {
            for (int link = first(peer), end = link + degrees[peer]; link < end; link++) {
                copy.targets[link] = targets[link];
                copy.costs[link] = cost.applyAsInt(costs[link]);
            }
        }
        return copy;
    }

    private void makeRoom(int peer) {
        if (ranges == null && (strideLimit == 0 || stride < strideLimit)) {
            grow();
            return;
        }
        int before = first(peer);
        if (ranges != null && ranges.enlarge(peer)) {
            System.arraycopy(targets, before, targets, first(peer), degrees[peer]);
            System.arraycopy(costs, before, costs, first(peer), degrees[peer]);
            return;
        }
        LinkRanges packed = new LinkRanges(degrees);
        int[] newTargets = new int[packed.slots()];
        int[] newCosts = new int[packed.slots()];
        for (int each = 0; each < peers; each++) {
            System.arraycopy(targets, first(each), newTargets, packed.first(each), degrees[each]);
            System.arraycopy(costs, first(each), newCosts, packed.first(each), degrees[each]);
        }
        ranges = packed;
        targets = newTargets;
        costs = newCosts;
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
