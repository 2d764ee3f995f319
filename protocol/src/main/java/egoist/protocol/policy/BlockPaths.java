package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Estimates when flooded messages, such as the blocks of a blockchain, would reach one peer through given neighbours.
 * {@link Deliveries} needs these estimates for policies that rank neighbours by delivery time. Each message is assumed
 * to take the shortest path from its publisher. One search backwards from the receiving peer finds these paths for all
 * publishers.
 *
 * <p>The search normally uses Dijkstra's algorithm. If no link is much shorter than the average, as when every hop adds
 * a processing time, {@link #inSteps} finds the same paths faster, without a priority queue.
 */
final class BlockPaths {
    /**
     * The search without a priority queue is used only if the mean link length is at most this multiple of the
     * shortest link length. Otherwise it would not save time.
     */
    private static final int MOST_SPREAD = 6;

    private static final int MOST_STEPS = 64;

    private static final int FAR = 1 << 30;

    /** A decision would otherwise allocate several times the overlay's size. No result depends on earlier decisions. */
    private static final ThreadLocal<Workspace> WORKSPACE = ThreadLocal.withInitial(Workspace::new);

    private final WiringProblem problem;
    private final int[] sources;
    /**
     * The distance by which the search advances in each step, which is the cost of the shortest link; 0 if the search
     * must use a priority queue instead.
     */
    private final int step;

    /** Identifies this object to a workspace, which must not keep the problem from being garbage collected. */
    private final Object key = new Object();

    /** The memory that the searches of one thread share. */
    private static final class Workspace {
        private final ReversedOverlay reversed = new ReversedOverlay();
        private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();
        private @Nullable Object user;
        private Overlay backwards = new Overlay(0, 1);
        private long[] costs = {};
        private int[] lengths = {};
        private int[] due = {};

        /** Prepares for searches in an overlay, unless the last search had the same key. */
        void open(Object key, Overlay overlay) {
            if (key.equals(user)) {
                return;
            }
            backwards = reversed.of(overlay);
            if (costs.length != overlay.peers()) {
                costs = new long[overlay.peers()];
                lengths = new int[overlay.peers()];
                due = new int[overlay.peers()];
            }
            user = key;
        }
    }

    BlockPaths(WiringProblem problem, int[] sources) {
        this.problem = problem;
        this.sources = sources;
        Overlay overlay = problem.overlay();
        int shortest = Integer.MAX_VALUE;
        long sum = 0;
        long links = 0;
        for (int from = 0; from < overlay.peers(); from++) {
            int first = from * overlay.stride();
            for (int link = first, end = first + overlay.degree(from); link < end; link++) {
                int cost = overlay.costs()[link];
                shortest = Math.min(shortest, cost);
                sum += cost;
            }
            links += overlay.degree(from);
        }
        boolean alike = links > 0 && sum / links / MOST_SPREAD <= shortest;
        this.step = problem.algebra() == PathAlgebra.ADDITIVE && alike ? shortest : 0;
    }

    /**
     * Returns, for each flooded block, the cost of the best path from its source to the deciding peer through any of
     * the given linked peers.
     *
     * @param lastHops the cost of the link from each of those peers to the deciding peer, by id
     */
    long[] over(int[] partners, int[] lastHops) {
        long[] paths = new long[sources.length];
        Workspace work = WORKSPACE.get();
        work.open(key, problem.overlay());
        if (step == 0 || !inSteps(work, partners, lastHops, paths)) {
            work.dijkstra.fromRewired(
                    work.backwards, problem.algebra(), problem.self(), Wiring.of(partners), lastHops, work.costs);
            Arrays.setAll(paths, block -> work.costs[sources[block]]);
        }
        return paths;
    }

    /**
     * Fills {@code paths} with the path cost of each block, without using a priority queue. Returns false if a block's
     * source is too far away for this method or has no path.
     *
     * <p>Each step extends the searched distance by the length of the shortest link. The peers that one step adds
     * cannot shorten each other's paths, so their distances all become final together.
     */
    private boolean inSteps(Workspace work, int[] partners, int[] lastHops, long[] paths) {
        int[] lengths = work.lengths;
        Arrays.fill(lengths, FAR);
        int done = FAR;
        for (int partner : partners) {
            lengths[partner] = lastHops[partner];
            done = Math.min(done, lastHops[partner]);
        }
        int block = 0;
        for (int steps = 0; steps < MOST_STEPS && done < FAR / 2; steps++) {
            follow(work.backwards, lengths, done, work.due);
            done += step;
            lengths[problem.self()] = FAR;
            // Any path not found yet has at least two links beyond the peers whose distances are final, so a path
            // within two steps of those peers is the best.
            for (; block < sources.length; block++) {
                paths[block] = shortestFrom(sources[block], lengths);
                if (paths[block] > done + 2L * step) {
                    break;
                }
            }
            if (block == sources.length) {
                return true;
            }
        }
        return false;
    }

    /**
     * Relaxes the links of all peers whose distance is at least {@code least} and exceeds it by less than the length
     * of the shortest link.
     */
    private void follow(Overlay backwards, int[] lengths, int least, int[] due) {
        int count = 0;
        for (int peer = 0; peer < lengths.length; peer++) {
            int beyond = lengths[peer] - least;
            due[count] = peer;
            count += (~beyond & (beyond - step)) >>> 31;
        }
        int[] targets = backwards.targets();
        int[] costs = backwards.costs();
        for (int i = 0; i < count; i++) {
            int here = lengths[due[i]];
            int link = backwards.first(due[i]);
            for (int end = link + backwards.degree(due[i]); link < end; link++) {
                int target = targets[link];
                lengths[target] = Math.min(lengths[target], here + costs[link]);
            }
        }
    }

    private int shortestFrom(int source, int[] lengths) {
        Overlay overlay = problem.overlay();
        int shortest = lengths[source];
        int link = source * overlay.stride();
        for (int end = link + overlay.degree(source); link < end; link++) {
            shortest = Math.min(shortest, lengths[overlay.targets()[link]] + overlay.costs()[link]);
        }
        return shortest;
    }
}
