package egoist.protocol.policy;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.SortedLinks;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The times at which recent broadcast messages reached a peer through each of its neighbours. Some neighbour selection
 * policies, such as {@code perigee-vanilla}, use these times to keep the fastest neighbours. The array
 * {@link #partners} lists the peers at the other end of all outgoing and incoming links, and methods identify such a
 * peer by its index in that array. Not thread-safe.
 *
 * <p>If no application publishes messages, the times are those of imaginary messages, called <em>blocks</em>, that
 * random peers publish and flood. Only the delays of links count. A block reaches peer P through neighbour N one link
 * after it has reached N. That also holds if N had it from P, or if their link is newer than the block: without a time,
 * a good neighbour would look like one that never delivers.
 *
 * <p>The simulator's mode {@code game} floods the blocks once for all peers. Elsewhere each peer has to estimate the
 * times from the links that it knows, and takes the shortest path from the publisher to N that avoids P.
 */
public final class Deliveries {
    /** The arrival time that stands for a block that never arrives through a given linked peer. */
    public static final long NEVER = Long.MAX_VALUE / 4;

    /**
     * The peers linked with the deciding peer: first its out-neighbours in ascending order, then the peers that only
     * link to it, also in ascending order.
     */
    private final int[] partners;
    /** Number of entries at the start of {@link #partners} that are the deciding peer's out-neighbours. */
    private final int own;
    /** Number of flooded blocks whose arrival times are computed. */
    private final int blocks;

    /** Computes a row of {@link #arrival}. */
    private final IntFunction<long[]> rows;

    /**
     * The arrival time of each block, or {@link #NEVER}: one row for each linked peer, and a final row for the
     * earliest arrival through any of them. A row is computed on first use, because policies score only some of the
     * linked peers.
     */
    private final long[] @Nullable [] arrival;

    /** The result of {@link #firsts} for each linked peer; null until it is first read. */
    private int @Nullable [] firsts;

    private Deliveries(int[] partners, int own, int blocks, IntFunction<long[]> rows) {
        this.partners = partners;
        this.own = own;
        this.blocks = blocks;
        this.rows = rows;
        this.arrival = new long[partners.length + 1][];
    }

    /** @param times gives the arrival times through the peer with an id */
    private static Deliveries known(int[] partners, int own, int blocks, IntFunction<long[]> times) {
        long[][] rows = Arrays.stream(partners).mapToObj(times).toArray(long[][]::new);
        return new Deliveries(partners, own, blocks, row -> row < rows.length ? rows[row] : earliest(rows, blocks));
    }

    private static long[] earliest(long[][] rows, int blocks) {
        long[] earliest = new long[blocks];
        Arrays.fill(earliest, NEVER);
        for (long[] row : rows) {
            for (int block = 0; block < blocks; block++) {
                earliest[block] = Math.min(earliest[block], row[block]);
            }
        }
        return earliest;
    }

    /** Returns the times at which flooded blocks arrive, given the costs of their paths to the sender of the last link. */
    private static long[] forwarded(PathAlgebra algebra, int[] costs, int[] blocks, int lastHop) {
        long[] times = new long[blocks.length];
        for (int i = 0; i < times.length; i++) {
            int cost = costs[blocks[i]];
            boolean arrives = cost != PathAlgebra.NO_LINK && lastHop != PathAlgebra.NO_LINK;
            times[i] = arrives ? time(algebra, algebra.extend(cost, lastHop)) : NEVER;
        }
        return times;
    }

    private static Deliveries estimated(WiringProblem problem, int[] partners, int own, int[] sources, boolean oneWay) {
        BlockPaths paths = new BlockPaths(problem, sources);
        int[] lastHops = new int[problem.overlay().peers()];
        for (int partner : partners) {
            lastHops[partner] = lastHop(problem, partner, oneWay);
        }
        return new Deliveries(partners, own, sources.length, row -> {
            IntStream senders = row == partners.length ? Arrays.stream(partners) : IntStream.of(partners[row]);
            long[] costs = paths.over(
                    senders.filter(peer -> lastHops[peer] != PathAlgebra.NO_LINK)
                            .toArray(),
                    lastHops);
            Arrays.setAll(costs, block -> time(problem.algebra(), costs[block]));
            return costs;
        });
    }

    /**
     * Returns the arrival times of the given number of blocks, from random sources, in the overlay of a wiring
     * problem.
     *
     * @param weighted whether sources are drawn by their weights in the problem instead of uniformly
     */
    public static Deliveries of(WiringProblem given, int blocks, boolean weighted) {
        return create(given, blocks, weighted, true);
    }

    /**
     * Like {@link #of}, but saves a copy of the overlay. The result is valid only until the overlay changes.
     *
     * @hidden
     */
    @Internal
    public static Deliveries duringDecision(WiringProblem given, int blocks, boolean weighted) {
        return create(given, blocks, weighted, false);
    }

    private static Deliveries create(WiringProblem given, int blocks, boolean weighted, boolean copied) {
        Observations all = given.observations();
        if (!all.allows(Input.FIRSTS)) {
            all.require(Input.DELIVERIES);
        }
        Arrivals observed = all.arrivals();
        // An estimate can use only the in-links that are announced with a cost.
        WiringProblem problem = given.with(all.withAccess(null).withFacts(observed == null ? null : all.facts()));
        int[] own = problem.linkableNeighbours();
        int[] others = Arrays.stream(problem.observed().inLinks())
                .filter(peer -> !problem.current().contains(peer))
                .toArray();
        int[] partners = Arrays.copyOf(own, own.length + others.length);
        System.arraycopy(others, 0, partners, own.length, others.length);
        if (observed != null) {
            return known(partners, own.length, observed.lateness().length, peer -> observed.times(peer, NEVER));
        }
        boolean oneWay = all.access() != null && all.access().oneWay();
        FloodedBlocks floods = all.floods();
        if (floods != null) {
            int[] scored = floods.scoredBy(problem.self(), blocks);
            IntUnaryOperator lastHops = peer ->
                    floods.pulled() ? problem.overlay().cost(problem.self(), peer) : lastHop(problem, peer, oneWay);
            IntFunction<long[]> times =
                    peer -> forwarded(problem.algebra(), floods.costs()[peer], scored, lastHops.applyAsInt(peer));
            return known(partners, own.length, scored.length, times);
        }
        WiringProblem lasting = copied ? problem.withCosts(problem.overlay().copy(), problem.linkCosts()) : problem;
        return estimated(lasting, partners, own.length, sources(problem, blocks, weighted), oneWay);
    }

    private static int[] sources(WiringProblem problem, int blocks, boolean weighted) {
        int[] others = SortedLinks.without(problem.members(), problem.self());
        return draw(others, weighted ? problem.weights() : null, blocks, problem.seed());
    }

    /**
     * Draws the sources of blocks from the given peers, by their weights if there are any.
     *
     * @hidden
     */
    @Internal
    public static int[] draw(int[] others, int @Nullable [] weights, int blocks, long seed) {
        SplitMix64 random = new SplitMix64(seed ^ 0x5DEECE66DL);
        int[] sources = new int[others.length == 0 ? 0 : blocks];
        int[] holders = weights == null
                ? new int[0]
                : Arrays.stream(others).filter(peer -> weights[peer] > 0).toArray();
        if (weights == null || holders.length == 0) {
            Arrays.setAll(sources, block -> others[random.nextInt(others.length)]);
            return sources;
        }
        long[] cumulative = new long[holders.length];
        for (int i = 0; i < holders.length; i++) {
            cumulative[i] = (i == 0 ? 0 : cumulative[i - 1]) + weights[holders[i]];
        }
        for (int block = 0; block < sources.length; block++) {
            int found = Arrays.binarySearch(cumulative, 1 + random.nextLong(cumulative[holders.length - 1]));
            sources[block] = holders[found >= 0 ? found : -found - 1];
        }
        return sources;
    }

    /**
     * Returns the announced cost of the link from {@code partner} to the deciding peer, or the cost of the opposite
     * link if none is announced and that one also carries traffic back.
     */
    private static int lastHop(WiringProblem problem, int partner, boolean oneWay) {
        int announced = problem.overlay().cost(partner, problem.self());
        return announced == PathAlgebra.NO_LINK && !oneWay ? problem.linkCost(partner) : announced;
    }

    /** Returns the neighbours, ascending, followed by the other partners, ascending. The caller must not modify the array. */
    public int[] partners() {
        return partners;
    }

    /** Returns the number of neighbours at the start of {@link #partners}. */
    public int neighbours() {
        return own;
    }

    /** Returns the number of messages, which is 0 if none has arrived since the last decision. */
    public int messages() {
        return blocks;
    }

    /** Counts the messages that each neighbour delivers before the other neighbours. Other partners do not compete. */
    public int[] firstsAmongNeighbours() {
        return firstsAmong(own);
    }

    /** Counts the blocks that each of the first {@code count} partners delivers before the others of them. */
    private int[] firstsAmong(int count) {
        long[] earliest = new long[blocks];
        Arrays.fill(earliest, NEVER);
        int[] winners = new int[blocks];
        for (int partner = 0; partner < count; partner++) {
            long[] times = row(partner);
            for (int block = 0; block < blocks; block++) {
                if (times[block] < earliest[block]) {
                    earliest[block] = times[block];
                    winners[block] = partner;
                }
            }
        }
        int[] counts = new int[count];
        for (int block = 0; block < blocks; block++) {
            if (earliest[block] != NEVER) {
                counts[winners[block]]++;
            }
        }
        return counts;
    }

    private long[] row(int partner) {
        long[] row = arrival[partner];
        if (row == null) {
            row = rows.apply(partner);
            arrival[partner] = row;
        }
        return row;
    }

    private static long time(PathAlgebra algebra, long path) {
        if (path == algebra.unreachable()) {
            return NEVER;
        }
        return algebra == PathAlgebra.ADDITIVE ? path : PathAlgebra.MAX_WIDTH - path;
    }

    /** Returns the time at which a block arrives through the given linked peer. */
    public long arrival(int partner, int block) {
        return row(partner)[block];
    }

    /**
     * Returns how much later a block arrives through the given linked peer than through the fastest one, or
     * {@link #NEVER}.
     */
    public long lateness(int partner, int block) {
        long time = arrival(partner, block);
        return time == NEVER ? NEVER : time - arrival(partners.length, block);
    }

    /**
     * Returns, for each block, how much later it arrives through the given linked peer than through the fastest one.
     */
    public long[] lateness(int partner) {
        long[] times = row(partner);
        long[] earliest = row(partners.length);
        long[] late = new long[blocks];
        for (int block = 0; block < blocks; block++) {
            late[block] = times[block] == NEVER ? NEVER : times[block] - earliest[block];
        }
        return late;
    }

    /**
     * Returns the number of blocks that the given linked peer delivers first. On a tie, the block counts for the peer
     * that comes first in {@link #partners}.
     */
    public int firsts(int partner) {
        if (firsts == null) {
            firsts = firstsAmong(partners.length);
        }
        return firsts[partner];
    }

    /**
     * Returns a quantile: the smallest value such that at least the fraction {@code share} of all values are less than
     * or equal to it. Returns 0 if there are no values.
     */
    public static long quantile(long[] values, double share) {
        if (values.length == 0) {
            return 0;
        }
        int rank = rank(values.length, share);
        // Keep only the greatest values, in a heap whose root is the least of them. Policies ask for high quantiles, so
        // few values need to be kept.
        long[] greatest = Arrays.copyOfRange(values, rank - 1, values.length);
        Arrays.sort(greatest);
        for (int i = 0; i < rank - 1; i++) {
            if (values[i] > greatest[0]) {
                replaceLeast(greatest, values[i]);
            }
        }
        return greatest[0];
    }

    private static void replaceLeast(long[] heap, long value) {
        int at = 0;
        for (int child = 1; child < heap.length; child = 2 * at + 1) {
            child += child + 1 < heap.length && heap[child + 1] < heap[child] ? 1 : 0;
            if (heap[child] >= value) {
                break;
            }
            heap[at] = heap[child];
            at = child;
        }
        heap[at] = value;
    }

    /**
     * Returns the place of a {@link #quantile} among so many values in ascending order, counted from 1.
     *
     * @hidden
     */
    @Internal
    public static int rank(int count, double share) {
        return Math.max(1, (int) StrictMath.ceil(share * count));
    }
}
