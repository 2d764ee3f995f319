package egoist.protocol.policy.rival;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.policy.TwoWayLinks;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The times at which flooded blocks would reach a peer through each of its partners. The rules of block-chain overlays learn only
 * from these times. A block of source s arrives through partner u after the best path from s to u that avoids the peer itself,
 * and the link from u. Sources are uniformly random. Processing takes no time.
 */
final class Deliveries {
    /** The block never arrives through this partner. */
    static final long NEVER = Long.MAX_VALUE / 4;

    /** The peer's own neighbours, ascending, then the peers that only link to it, ascending. */
    final int[] partners;
    /** Number of partners that are its own neighbours. */
    final int own;
    /** Number of blocks. */
    final int blocks;

    private final PathAlgebra algebra;
    private final BlockPaths paths;
    /** The cost of the link from each partner, by id. */
    private final int[] lastHops;
    /**
     * For each partner, and at last for all together, the arrival time of each block, or {@link #NEVER}. A row is computed when it is
     * asked for, since rules judge only some partners.
     */
    private final long[] @Nullable [] arrival;

    private Deliveries(WiringProblem problem, int[] partners, int own, int[] sources) {
        this.partners = partners;
        this.own = own;
        this.blocks = sources.length;
        this.algebra = problem.algebra();
        this.paths = new BlockPaths(problem, sources);
        this.lastHops = new int[problem.overlay().peers()];
        this.arrival = new long[partners.length + 1][];
        for (int partner : partners) {
            lastHops[partner] = lastHop(problem, partner);
        }
    }

    /** The deliveries of that number of blocks at the time of a decision. */
    static Deliveries of(WiringProblem problem, int blocks) {
        int[] own = Neighbours.present(problem);
        boolean[] linksHere = TwoWayLinks.linksHere(problem);
        int[] others =
                Arrays.stream(problem.members()).filter(peer -> linksHere[peer]).toArray();
        int[] partners = Arrays.copyOf(own, own.length + others.length);
        System.arraycopy(others, 0, partners, own.length, others.length);
        return new Deliveries(problem, partners, own.length, sources(problem, blocks));
    }

    private static int[] sources(WiringProblem problem, int blocks) {
        int[] others = Arrays.stream(problem.members())
                .filter(peer -> peer != problem.self())
                .toArray();
        SplitMix64 random = new SplitMix64(problem.seed() ^ 0x5DEECE66DL);
        int[] sources = new int[others.length == 0 ? 0 : blocks];
        for (int i = 0; i < sources.length; i++) {
            sources[i] = others[random.nextInt(others.length)];
        }
        return sources;
    }

    /** Announced cost of the link from a partner, or the cost of the link to it if none is announced. */
    private static int lastHop(WiringProblem problem, int partner) {
        int announced = problem.overlay().cost(partner, problem.self());
        return announced == PathAlgebra.NO_LINK ? problem.linkCosts()[partner] : announced;
    }

    private long[] row(int partner) {
        long[] row = arrival[partner];
        if (row == null) {
            long[] costs = paths.over(partner == partners.length ? partners : new int[] {partners[partner]}, lastHops);
            row = new long[blocks];
            Arrays.setAll(row, block -> time(costs[block]));
            arrival[partner] = row;
        }
        return row;
    }

    private long time(long path) {
        if (path == algebra.unreachable()) {
            return NEVER;
        }
        return algebra == PathAlgebra.ADDITIVE ? path : PathAlgebra.MAX_WIDTH - path;
    }

    /** Arrival time of a block through a partner. */
    long arrival(int partner, int block) {
        return row(partner)[block];
    }

    /** Delay of a block through a partner compared with the fastest partner, or {@link #NEVER}. */
    long lateness(int partner, int block) {
        long time = arrival(partner, block);
        return time == NEVER ? NEVER : time - arrival(partners.length, block);
    }

    /** The lateness of all blocks through a partner. */
    long[] lateness(int partner) {
        long[] late = new long[blocks];
        for (int block = 0; block < blocks; block++) {
            late[block] = lateness(partner, block);
        }
        return late;
    }

    /** The number of blocks that a partner delivers first. Among equally fast ones the first partner counts. */
    int firsts(int partner) {
        int firsts = 0;
        for (int block = 0; block < blocks; block++) {
            boolean first = lateness(partner, block) == 0;
            for (int other = 0; first && other < partner; other++) {
                first = lateness(other, block) > 0;
            }
            firsts += first ? 1 : 0;
        }
        return firsts;
    }

    /** The smallest value that at least that share of the values does not exceed; 0 if there are none. */
    static long quantile(long[] values, double share) {
        if (values.length == 0) {
            return 0;
        }
        int rank = Math.max(1, (int) StrictMath.ceil(share * values.length));
        // The greatest values, ascending. Rules ask for high shares, so these are few.
        long[] greatest = Arrays.copyOfRange(values, rank - 1, values.length);
        Arrays.sort(greatest);
        for (int i = 0; i < rank - 1; i++) {
            if (values[i] > greatest[0]) {
                int found = Arrays.binarySearch(greatest, values[i]);
                int at = found < 0 ? -found - 2 : found;
                System.arraycopy(greatest, 1, greatest, 0, at);
                greatest[at] = values[i];
            }
        }
        return greatest[0];
    }
}
