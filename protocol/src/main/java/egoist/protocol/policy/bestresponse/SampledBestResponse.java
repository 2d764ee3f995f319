package egoist.protocol.policy.bestresponse;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.ConflictException;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.CompactReader;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.SeeksAllPaths;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A variant of {@link BestResponse}, the policy that minimises a peer's own path costs, that considers only a sample of
 * m peers as new neighbours (EGOIST, BUCS-TR-2007-013, section 5). A new sample is drawn each time the peer chooses its
 * links. The cost still counts the paths to all peers.
 *
 * <p>The sample is either uniformly random or <em>topology-biased</em> (BRtp in the paper). The biased variant draws a
 * larger number of peers, m', and keeps the m that give short paths to many others. To rank a drawn peer j, it takes
 * the set of peers within r hops of j, including j. The rank is the size of that set, divided by the sum of the path
 * costs through j to the peers in the set.
 *
 * <p>This class adds two kinds of peer to the sample, which the paper does not specify. It adds the current neighbours,
 * so that a good link is not lost merely because it was not drawn. It also adds up to m peers that are currently
 * unreachable, because otherwise no peer might ever link to them.
 *
 * <p>Sampling does not make the time of a choice independent of the overlay's size, because each sampled peer still
 * needs a shortest-path search of the whole overlay. In a large simulation, these searches take nine tenths of the time
 * of a choice.
 */
public final class SampledBestResponse implements WiringPolicy, PolicyHints, CompactReader, SeeksAllPaths {
    public static final int MAX_DRAWN = 100_000;

    /** The ratio of the defaults. A fitted default keeps it, because equal values would remove the bias. */
    private static final long DRAWN_PER_CANDIDATE = 5;

    private final int sample;
    private final int drawn;
    private final int radius;
    private final BestResponse search;

    /**
     * @param sample m, number of candidates, at least 1
     * @param drawn m', number of random peers they are chosen from, at least m; m for no bias
     * @param radius r, radius around a candidate in hops, 0 or more
     * @param search chooses among the sample
     * @throws IllegalArgumentException if the values contradict each other
     */
    public SampledBestResponse(int sample, int drawn, int radius, BestResponse search) {
        if (drawn < sample) {
            throw new ConflictException(
                    "'drawn' must be at least 'sample', of which it is chosen: " + drawn + " < " + sample,
                    Map.of(
                            "drawn",
                            Math.min(MAX_DRAWN, DRAWN_PER_CANDIDATE * sample),
                            "sample",
                            Math.max(1, drawn / DRAWN_PER_CANDIDATE)));
        }
        this.sample = sample;
        this.drawn = drawn;
        this.radius = radius;
        this.search = search;
    }

    /**
     * Returns a variant of this policy for links that carry traffic in both directions, as in
     * {@link BestResponse#bothWays}.
     */
    public SampledBestResponse bothWays() {
        return new SampledBestResponse(sample, drawn, radius, search.bothWays());
    }

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        return search.choose(problem.withCandidates(candidates(problem)));
    }

    /** Returns the sample, the current neighbours and some unreachable peers, in ascending order. */
    int[] candidates(WiringProblem problem) {
        int[] pool = problem.linkable();
        int wanted = Math.max(sample, problem.degree());
        int[] drawnPeers = draw(pool, Math.max(wanted, drawn), problem.seed());
        int[] best = drawnPeers.length > wanted ? mostCentral(problem, drawnPeers, wanted) : drawnPeers;
        int[] present = Arrays.stream(problem.current().toArray())
                .filter(peer -> Arrays.binarySearch(pool, peer) >= 0)
                .toArray();
        return Stream.of(best, present, unreachablePeers(problem, pool, present))
                .flatMapToInt(Arrays::stream)
                .sorted()
                .distinct()
                .toArray();
    }

    private int[] unreachablePeers(WiringProblem problem, int[] pool, int[] present) {
        if (present.length == 0) {
            // Unreachable peers are normally added to the candidates. A joining peer reaches no peer yet, but must
            // still compare only as many candidates as the sample size allows.
            return present;
        }
        byte[] reached = reached(problem, present);
        int[] lost = Arrays.stream(pool).filter(peer -> reached[peer] == 0).toArray();
        return draw(lost, sample, problem.seed() + 1);
    }

    /**
     * Returns, for each peer, 1 if it is reachable through these neighbours and 0 otherwise. Links of bandwidth 0 do
     * not count.
     */
    private static byte[] reached(WiringProblem problem, int[] neighbours) {
        Overlay overlay = problem.overlay();
        boolean additive = problem.algebra() == PathAlgebra.ADDITIVE;
        byte[] reached = new byte[overlay.peers()];
        int[] queue = new int[overlay.peers()];
        int tail = 0;
        reached[problem.self()] = 1;
        for (int neighbour : neighbours) {
            if (additive || problem.linkCosts()[neighbour] > 0) {
                reached[neighbour] = 1;
                queue[tail++] = neighbour;
            }
        }
        for (int head = 0; head < tail; head++) {
            int link = overlay.first(queue[head]);
            for (int end = link + overlay.degree(queue[head]); link < end; link++) {
                if (additive || overlay.costs()[link] > 0) {
                    int target = overlay.targets()[link];
                    queue[tail] = target;
                    tail += 1 - reached[target];
                    reached[target] = 1;
                }
            }
        }
        return reached;
    }

    private static int[] draw(int[] pool, int count, long seed) {
        int[] drawnPeers = pool.clone();
        int drawn = Math.min(count, drawnPeers.length);
        RandomSample.draw(drawnPeers, 0, drawn, drawnPeers.length, new SplitMix64(seed));
        return Arrays.copyOf(drawnPeers, drawn);
    }

    private int[] mostCentral(WiringProblem problem, int[] drawnPeers, int count) {
        Vicinity vicinity = new Vicinity(problem);
        double[] centrality = new double[drawnPeers.length];
        for (int i = 0; i < drawnPeers.length; i++) {
            centrality[i] = vicinity.centrality(drawnPeers[i]);
        }
        return IntStream.range(0, drawnPeers.length)
                .boxed()
                .sorted((a, b) -> centrality[a] != centrality[b]
                        ? Double.compare(centrality[b], centrality[a])
                        : Long.compare(problem.tieOrder(drawnPeers[a]), problem.tieOrder(drawnPeers[b])))
                .limit(count)
                .mapToInt(i -> drawnPeers[i])
                .toArray();
    }

    /** Finds the peers within the configured radius, in hops, of each candidate. */
    private final class Vicinity {
        private final WiringProblem problem;
        private final Overlay overlay;
        private final boolean additive;
        private final long[] length;
        private final int[] reached;

        Vicinity(WiringProblem problem) {
            this.problem = problem;
            this.overlay = problem.overlay();
            this.additive = problem.algebra() == PathAlgebra.ADDITIVE;
            this.length = new long[overlay.peers()];
            this.reached = new int[overlay.peers()];
            Arrays.fill(length, -1);
        }

        private long length(int linkCost) {
            return additive ? linkCost : PathAlgebra.MAX_WIDTH - linkCost;
        }

        /**
         * Returns the candidate's ranking value (b_ij in the paper): the number of peers within the radius around the
         * candidate, divided by the sum of the path costs to them.
         */
        double centrality(int candidate) {
            length[candidate] = length(problem.linkCosts()[candidate]);
            length[problem.self()] = 0;
            reached[0] = candidate;
            int count = 1;
            int from = 0;
            for (int hop = 0; hop < radius; hop++) {
                int until = count;
                for (; from < until; from++) {
                    count = expand(reached[from], count);
                }
            }
            double sum = 0;
            for (int i = 0; i < count; i++) {
                sum += length[reached[i]];
                length[reached[i]] = -1;
            }
            return count / Math.max(1, sum);
        }

        /** Relaxes the links of one peer in the breadth-first search, and returns the new number of peers reached. */
        private int expand(int peer, int before) {
            int count = before;
            int first = overlay.first(peer);
            for (int link = first; link < first + overlay.degree(peer); link++) {
                int target = overlay.targets()[link];
                long step = length(overlay.costs()[link]);
                long pathLength = additive ? length[peer] + step : Math.max(length[peer], step);
                if (length[target] < 0) {
                    reached[count++] = target;
                    length[target] = pathLength;
                } else {
                    length[target] = Math.min(length[target], pathLength);
                }
            }
            return count;
        }
    }

    @Override
    public boolean remembers() {
        return false;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }

    @Override
    public LinkUse linkUse() {
        return search.linkUse();
    }
}
