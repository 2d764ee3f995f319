package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.Proximity;
import egoist.sim.network.ReversedCosts;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the true cost, such as the delay, of a direct link between any two peers of a simulated network. The costs
 * are cached if they are constant and the network has at most {@value #REMEMBERED_PEERS} peers. All simulations of the
 * same network share one table, even across threads.
 */
public final class CostTable {
    /**
     * The maximum number of peers for which link costs are cached. With more peers, the memory (4 bytes per pair) is
     * not worth the time saved.
     */
    public static final int REMEMBERED_PEERS = 4_096;

    private static final int SAMPLED_ROWS = 16;

    private final LinkCosts network;
    private final PathAlgebra algebra;
    private final boolean complete;
    private final boolean bySender;
    private final AtomicReferenceArray<int[]> rows;
    private @Nullable Remoteness remoteness;
    private @Nullable Proximity proximity;

    public CostTable(LinkCosts network, PathAlgebra algebra) {
        this(network, algebra, false);
    }

    /** @param bySender whether all links of a peer cost the same, as with the metric {@code load} */
    public CostTable(LinkCosts network, PathAlgebra algebra, boolean bySender) {
        this.bySender = bySender;
        this.network = network;
        this.algebra = algebra;
        this.complete = network.isComplete();
        this.rows = new AtomicReferenceArray<>(
                network.changes() || network.peers() > REMEMBERED_PEERS ? 0 : network.peers());
    }

    public int peers() {
        return network.peers();
    }

    public PathAlgebra algebra() {
        return algebra;
    }

    /** Returns whether these are the costs of {@linkplain ReversedCosts pull links}. */
    public boolean pulls() {
        return network instanceof ReversedCosts;
    }

    /** Returns whether costs change over time. */
    public boolean changes() {
        return network.changes();
    }

    /** Returns true if every peer is known to have a direct path to every other at all times. */
    public boolean isComplete() {
        return complete;
    }

    /** Returns whether each {@link #row} is computed only once. */
    public boolean cachesRows() {
        return rows.length() > 0;
    }

    /** Returns the costs of the links from a peer to every other. The array is read-only. */
    public int[] row(int from, long atMicros) {
        return row(from, atMicros, new int[cachesRows() ? 0 : peers()]);
    }

    /**
     * Returns the costs of the links from a peer to every other. The array is read-only, and valid until the next call
     * with the same buffer.
     *
     * @param buffer filled and returned if rows are not cached; at least {@link #peers()} long
     */
    public int[] row(int from, long atMicros, int[] buffer) {
        if (rows.length() == 0) {
            network.row(from, atMicros, buffer);
            return buffer;
        }
        int[] row = rows.get(from);
        if (row == null) {
            row = new int[peers()];
            network.row(from, atMicros, row);
            rows.set(from, row);
        }
        return row;
    }

    /** Returns the cost of one link, or {@link PathAlgebra#NO_LINK}. */
    public int cost(int from, int to, long atMicros) {
        int[] row = rows.length() == 0 ? null : rows.get(from);
        return row == null ? network.cost(from, to, atMicros) : row[to];
    }

    /** Returns whether the network has a direct path from one peer to another. */
    public boolean isPossible(int from, int to, long atMicros) {
        return complete ? from != to : cost(from, to, atMicros) != PathAlgebra.NO_LINK;
    }

    /** See {@link LinkCosts#prefetch}. */
    public int prefetch(int from, int[] others, int count) {
        return network.prefetch(from, others, count);
    }

    /** Returns the largest cost of any link at the given time, at least 1. */
    public int largest(long atMicros) {
        return largest(IntStream.range(0, peers()).toArray(), atMicros);
    }

    /**
     * Returns the largest cost at time 0 of a link from a few peers, among them the most remote one; at least 1. Unlike
     * {@link #largest(long)}, it takes linear time.
     */
    public int largestOfSample() {
        int[] sample = sources(SAMPLED_ROWS).ids();
        return Math.max(largest(sample, 0), largest(new int[] {remoteness().mostRemote()}, 0));
    }

    private int largest(int[] senders, long atMicros) {
        int largest = 1;
        int[] buffer = new int[peers()];
        for (int from : senders) {
            for (int cost : row(from, atMicros, buffer)) {
                largest = Math.max(largest, cost);
            }
        }
        return largest;
    }

    /**
     * Returns a sample of {@code count} peers, or all peers if there are no more. It depends only on the costs, so all
     * policies that run on this network are measured from the same peers.
     */
    public Sources sources(int count) {
        return remoteness().sample(count);
    }

    /** Like {@link #sources(int)}, but draws only among the given peers, whose ids are ascending. */
    public Sources sources(int count, int[] present) {
        return remoteness().among(present).sample(count);
    }

    /**
     * Returns what must be added to the mean cost of the paths from some sources, because their first links cost less than
     * those of all peers. That is known only if a link's cost depends on its sender alone, and is 0 otherwise. Loads have so
     * heavy a tail that no sample represents them.
     */
    public double shortfall(int[] sources, long atMicros) {
        if (!bySender) {
            return 0;
        }
        IntUnaryOperator own = peer -> cost(peer, (peer + 1) % peers(), atMicros);
        return IntStream.range(0, peers()).map(own).average().orElse(0)
                - Arrays.stream(sources).map(own).average().orElse(0);
    }

    private synchronized Remoteness remoteness() {
        if (remoteness == null) {
            remoteness = new Remoteness(network);
        }
        return remoteness;
    }

    /** Returns the index for finding each peer's cheapest links, or null if these costs have none. */
    public synchronized @Nullable Proximity proximity() {
        if (proximity == null) {
            proximity = network.proximity();
        }
        return proximity;
    }
}
