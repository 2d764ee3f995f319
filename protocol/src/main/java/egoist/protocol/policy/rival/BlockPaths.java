package egoist.protocol.policy.rival;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import java.util.Arrays;

/**
 * The best paths from the sources of blocks to the deciding peer, over given last hops. They are sought backwards, from that peer.
 *
 * <p>Where every hop takes time, no link is much shorter than the others. Then the search needs no queue: all peers within one
 * shortest link of each other are final together. It ends two such steps before the farthest source, whose own links tell the rest.
 */
final class BlockPaths {
    /** Steps pay while the mean link is at most so many times as long as the shortest. */
    private static final int MOST_SPREAD = 6;

    private static final int MOST_STEPS = 64;

    private static final int FAR = 1 << 30;

    private final WiringProblem problem;
    private final int[] sources;
    private final Overlay backwards;
    /** The cost of the shortest link, or 0 if the search needs a queue. */
    private final int step;

    private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();

    BlockPaths(WiringProblem problem, int[] sources) {
        this.problem = problem;
        this.sources = sources;
        Overlay overlay = problem.overlay();
        this.backwards = new Overlay(overlay.peers(), overlay.stride());
        int shortest = Integer.MAX_VALUE;
        long sum = 0;
        long links = 0;
        for (int from = 0; from < overlay.peers(); from++) {
            int first = from * overlay.stride();
            for (int link = first, end = first + overlay.degree(from); link < end; link++) {
                int cost = overlay.costs()[link];
                backwards.add(overlay.targets()[link], from, cost);
                shortest = Math.min(shortest, cost);
                sum += cost;
            }
            links += overlay.degree(from);
        }
        backwards.clear(problem.self());
        boolean alike = links > 0 && sum / links / MOST_SPREAD <= shortest;
        this.step = problem.algebra() == PathAlgebra.ADDITIVE && alike ? shortest : 0;
    }

    /**
     * For each block the cost of its best path over any of these partners.
     *
     * @param lastHops the cost of the link from each partner, by id
     */
    long[] over(int[] partners, int[] lastHops) {
        long[] paths = new long[sources.length];
        if (step == 0 || !inSteps(partners, lastHops, paths)) {
            long[] all = new long[backwards.peers()];
            dijkstra.fromRewired(backwards, problem.algebra(), problem.self(), Wiring.of(partners), lastHops, all);
            Arrays.setAll(paths, block -> all[sources[block]]);
        }
        return paths;
    }

    /** Fills in the paths, or returns false if a source is many steps away or has no path. */
    private boolean inSteps(int[] partners, int[] lastHops, long[] paths) {
        int[] lengths = new int[backwards.peers()];
        int[] due = new int[lengths.length];
        Arrays.fill(lengths, FAR);
        int done = FAR;
        for (int partner : partners) {
            lengths[partner] = lastHops[partner];
            done = Math.min(done, lastHops[partner]);
        }
        int block = 0;
        for (int steps = 0; steps < MOST_STEPS && done < FAR / 2; steps++) {
            follow(lengths, done, due);
            done += step;
            lengths[problem.self()] = FAR;
            // A path that is not known yet has two links beyond the peers that are done.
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

    /** Follows the links of all peers whose lengths are within one step from {@code least}. */
    private void follow(int[] lengths, int least, int[] due) {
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
            int link = due[i] * backwards.stride();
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
