package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Best response: the wiring with the least cost for the peer itself, given the links of all others (EGOIST, CoNEXT 2008, section
 * 2.1). It is found by local search from the present wiring. With a threshold it is BR(epsilon) of section 4.3, which rewires
 * only for a sufficient gain.
 *
 * <p>The search swaps one link at a time. Among equally good swaps it takes the one with the smallest id of the entering peer,
 * then of the leaving one, so the wiring depends only on the problem. An unreachable target weighs more than the costs of all
 * reachable ones.
 */
public final class BestResponse implements WiringPolicy {
    private static final int[] NONE = {};

    private final SearchRule rule;
    private final ThreadLocal<? extends SwapSearch> search;
    private final LinkUse use;

    /** A best response that takes every gain. */
    public BestResponse() {
        this(0);
    }

    /**
     * Best response by steepest descent from the present wiring.
     *
     * @param threshold share of its present cost that a peer must save by all swaps of a decision together, 0 to 1
     * @throws IllegalArgumentException if the threshold is outside that range
     */
    public BestResponse(double threshold) {
        this(threshold, 1, SwapOrder.STEEPEST);
    }

    /**
     * Best response with a given search.
     *
     * @param threshold as in {@link #BestResponse(double)}
     * @param starts number of searches, 1 to 1000: the first from the present wiring, the others from random ones. Six nearly
     *     always find the optimum
     * @param order order in which swaps are tried
     * @throws IllegalArgumentException if a number is outside its range
     */
    public BestResponse(double threshold, int starts, SwapOrder order) {
        this(threshold, starts, order, 0);
    }

    /**
     * Best response that ends hopeless searches early.
     *
     * @param threshold as in {@link #BestResponse(double)}
     * @param starts as in {@link #BestResponse(double, int, SwapOrder)}; 1 if searches end early
     * @param order order in which swaps are tried; steepest if searches end early
     * @param earlyStop a search ends if that many more swaps, as good as its last one, would not exceed the threshold; 0 for never
     * @throws IllegalArgumentException if a number is outside its range, or they contradict each other
     */
    public BestResponse(double threshold, int starts, SwapOrder order, int earlyStop) {
        this(
                new SearchRule(threshold, starts, order, earlyStop),
                ThreadLocal.withInitial(SwapEngine::new),
                LinkUse.ONE_WAY);
    }

    private BestResponse(SearchRule rule, ThreadLocal<? extends SwapSearch> search, LinkUse use) {
        this.rule = rule;
        this.search = search;
        this.use = use;
    }

    /**
     * The same where links carry traffic both ways. The links of others to the peer are there whatever it chooses, so it looks for
     * those that serve it best beside them.
     */
    public BestResponse bothWays() {
        return new BestResponse(rule, search, LinkUse.BOTH_WAYS);
    }

    /**
     * The same wirings by the plain definition of the search. It is hundreds of times slower, and tests compare the faster
     * searches with it.
     *
     * @param paths creates the path search of each thread
     */
    public static BestResponse byDefinition(Supplier<ShortestPaths> paths) {
        return new BestResponse(
                SearchRule.PLAIN, ThreadLocal.withInitial(() -> new PlainSwapSearch(paths.get())), LinkUse.ONE_WAY);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return use == LinkUse.ONE_WAY ? search.get().improve(problem, NONE, rule) : besideTheirs(problem);
    }

    private Wiring besideTheirs(WiringProblem problem) {
        boolean[] linksHere = TwoWayLinks.linksHere(problem);
        int[] theirs = Arrays.stream(problem.members())
                .filter(peer -> linksHere[peer] && problem.linkCosts()[peer] != PathAlgebra.NO_LINK)
                .toArray();
        WiringProblem together = problem.withDegree(problem.degree() + theirs.length);
        int[] own = Arrays.stream(search.get().improve(together, theirs, rule).toArray())
                .filter(peer -> !linksHere[peer])
                .toArray();
        // Only a peer that everybody is linked to has links left. It doubles theirs, which may close.
        int[] doubled = Arrays.stream(problem.linkable())
                .filter(peer -> linksHere[peer])
                .limit(problem.degree() - own.length)
                .toArray();
        return Wiring.of(
                IntStream.concat(Arrays.stream(own), Arrays.stream(doubled)).toArray());
    }

    @Override
    public Wiring chooseFirst(WiringProblem problem, PathSums others) {
        return search.get().improveFirst(problem, rule, others);
    }

    @Override
    public boolean drawsLots() {
        return rule.starts() > 1;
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
        return use;
    }
}
