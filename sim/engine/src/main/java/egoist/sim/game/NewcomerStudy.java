package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.sim.measure.Measured;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures how well a neighbour selection policy serves a new peer that joins an existing overlay, which another policy
 * may have built. The experiment is from section V.D of the EGOIST paper (ToN 2011).
 *
 * <p>Several new peers are tested, each on its own. A new peer opens the configured number of links, and no peer links
 * to it. The new peer's <em>cost</em> is the mean cost of its paths to all existing peers. If the metric is bandwidth,
 * the cost of a path is its bottleneck bandwidth.
 *
 * <p>The result is a ratio: the new peer's cost with the tested policy, divided by its cost with {@link BestResponse},
 * the policy that optimizes a peer's own cost.
 */
public final class NewcomerStudy {
    private static final double[] QUARTILES = {0.25, 0.5, 0.75};
    private static final String[] NAMES = {"newcomer-cost-ratio-p25", "newcomer-cost-ratio", "newcomer-cost-ratio-p75"};

    private final LinkCosts network;
    private final PathAlgebra algebra;
    private final Overlay overlay;
    private final int[] present;
    private final int degree;
    private final long penalty;
    private final SeedStreams seeds;
    private final PrimitiveDijkstra dijkstra = new PrimitiveDijkstra();

    /**
     * Prepares the study.
     *
     * @param members the overlay of the members, with ids 0 to n-1
     * @param network the link costs between all peers; ids from n up are the newcomers
     * @param degree k
     * @param penalty M, the cost of an unreachable target
     */
    public NewcomerStudy(
            Overlay members, LinkCosts network, PathAlgebra algebra, int degree, long penalty, SeedStreams seeds) {
        int n = members.peers();
        this.network = network;
        this.algebra = algebra;
        this.overlay = new Overlay(n + 1, members.withStride().stride());
        this.present = IntStream.rangeClosed(0, n).toArray();
        this.degree = degree;
        this.penalty = penalty;
        this.seeds = seeds;
        for (int from = 0; from < n; from++) {
            int first = members.first(from);
            for (int link = first; link < first + members.degree(from); link++) {
                overlay.add(from, members.targets()[link], members.costs()[link]);
            }
        }
    }

    /**
     * Returns, for each policy, the quartiles of the cost ratio over all newcomers; empty if there are none. The
     * median's name has no suffix.
     *
     * @param policies the newcomers' policies, by label
     * @param atMicros the time at which the newcomers join
     */
    public List<Measured> measure(Map<String, WiringPolicy> policies, long atMicros) {
        int n = overlay.peers() - 1;
        int newcomers = network.peers() - n;
        if (newcomers < 1) {
            return List.of();
        }
        BestResponse reference = new BestResponse();
        double[] best = new double[newcomers];
        double[][] ratios = new double[policies.size()][newcomers];
        int[] row = new int[network.peers()];
        for (int i = 0; i < newcomers; i++) {
            network.row(n + i, atMicros, row);
            int[] linkCosts = Arrays.copyOf(row, n + 1);
            linkCosts[n] = PathAlgebra.NO_LINK;
            long seed = seeds.seed("newcomer", i);
            best[i] = cost(reference, i, linkCosts, seed);
            int column = 0;
            for (WiringPolicy policy : policies.values()) {
                ratios[column++][i] = cost(policy, i, linkCosts, seed) / best[i];
            }
        }
        List<Measured> measured = new ArrayList<>();
        int column = 0;
        for (String label : policies.keySet()) {
            double[] sorted = ratios[column++];
            Arrays.sort(sorted);
            for (int quartile = 0; quartile < QUARTILES.length; quartile++) {
                int rank = (int) StrictMath.ceil(QUARTILES[quartile] * newcomers) - 1;
                measured.add(new Measured(NAMES[quartile], label, sorted[rank]));
            }
        }
        return measured;
    }

    private double cost(WiringPolicy policy, int number, int[] linkCosts, long seed) {
        int newcomer = present.length - 1;
        int links = policy.degree(degree, present.length, number);
        WiringProblem problem = new WiringProblem(
                new Chooser(newcomer, links, algebra),
                Surroundings.of(overlay, linkCosts, present),
                Wiring.EMPTY,
                seed,
                Memory.NONE);
        long[] paths = new long[present.length];
        dijkstra.fromRewired(overlay, algebra, newcomer, policy.choose(problem), linkCosts, paths);
        double sum = 0;
        for (int member = 0; member < newcomer; member++) {
            boolean reached = paths[member] != algebra.unreachable();
            long missing = algebra == PathAlgebra.ADDITIVE ? penalty : 0;
            sum += reached ? paths[member] : missing;
        }
        return sum / newcomer;
    }
}
