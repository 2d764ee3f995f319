package egoist.protocol.policy;

import egoist.protocol.annotation.Internal;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.ShortestPaths;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.search.SearchRule;
import egoist.protocol.policy.search.SwapSearch;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Egoist's own neighbour selection policy: a peer selfishly picks the links that minimise the sum of its path costs to
 * all other peers. The peer assumes that the other peers keep their current links. Game theory calls this a <em>best
 * response</em> (EGOIST, CoNEXT 2008, section 2.1).
 *
 * <p>The exact problem is NP-hard, so the policy uses local search: starting from the current links, it replaces one
 * link at a time while that lowers the cost. Reaching one more peer outweighs any reduction in path costs. Among
 * equally good replacements, the policy takes the one whose new neighbour has the smallest id. If several remain, it
 * drops the neighbour with the smallest id. The result is therefore deterministic.
 *
 * <p>The policy can be given a threshold, such as 10 %. The peer then changes its links only if that lowers its cost by
 * more than the threshold (section 4.3 of the same paper).
 *
 * <p>{@link #choose} is the whole policy. The interfaces besides {@link WiringPolicy} are internal: they tell the
 * simulator and the node which work they may skip, and that the policy wants a path to every peer.
 */
public final class BestResponse implements WiringPolicy, PolicyHooks, PolicyHints, CompactReader, SeeksAllPaths {
    private static final int[] NONE = {};

    private final SearchRule rule;
    private final ThreadLocal<SwapSearch> search;
    private final LinkUse use;

    /** Creates a best response that rewires for any reduction of its cost, however small. */
    public BestResponse() {
        this(0);
    }

    /**
     * Creates a best response that uses steepest descent from the current wiring.
     *
     * @param threshold fraction of its cost, from 0 to 1, that a decision's swaps must together save for the peer to
     *     adopt them
     * @throws IllegalArgumentException if the threshold is outside that range
     */
    public BestResponse(double threshold) {
        this(threshold, 1, SwapOrder.STEEPEST);
    }

    /**
     * Creates a best response with restarts or another swap order.
     *
     * @param threshold as in {@link #BestResponse(double)}
     * @param starts number of searches, 1 to 1000: the first from the current wiring, the others from random ones. Six
     *     nearly always find the optimum
     * @param order order in which swaps are tried
     * @throws IllegalArgumentException if a number is outside its range
     */
    public BestResponse(double threshold, int starts, SwapOrder order) {
        this(threshold, starts, order, 0);
    }

    /**
     * Creates a best response that abandons searches that are unlikely to exceed the threshold.
     *
     * @param threshold as in {@link #BestResponse(double)}
     * @param starts as in {@link #BestResponse(double, int, SwapOrder)}; must be 1 with an early stop
     * @param order order in which swaps are tried; must be steepest with an early stop
     * @param earlyStop a search stops if this many further swaps, each as good as the last, would not exceed the
     *     threshold; 0 never stops early
     * @throws IllegalArgumentException if a number is outside its range, or the arguments conflict
     */
    public BestResponse(double threshold, int starts, SwapOrder order, int earlyStop) {
        this(
                new SearchRule(threshold, starts, order, earlyStop),
                ThreadLocal.withInitial(SwapSearch::fast),
                LinkUse.ONE_WAY);
    }

    private BestResponse(SearchRule rule, ThreadLocal<SwapSearch> search, LinkUse use) {
        this.rule = rule;
        this.search = search;
        this.use = use;
    }

    /**
     * Returns a variant of this policy for links that carry traffic in both directions. The peer treats its in-links
     * as fixed links, and chooses the links that best complement them.
     */
    public BestResponse bothWays() {
        return new BestResponse(rule, search, LinkUse.BOTH_WAYS);
    }

    /**
     * Returns a best response that uses the reference implementation of the search. It chooses the same wirings but is
     * hundreds of times slower. Tests compare the fast search with it.
     *
     * @param paths creates the shortest-path search for each thread
     */
    public static BestResponse byDefinition(Supplier<ShortestPaths> paths) {
        return new BestResponse().using(() -> SwapSearch.plain(paths.get()));
    }

    /**
     * Returns this policy with another implementation of the search, of which each thread gets an instance.
     *
     * @hidden
     */
    @Internal
    public BestResponse using(Supplier<SwapSearch> searches) {
        return new BestResponse(rule, ThreadLocal.withInitial(searches), use);
    }

    @Override
    public Wiring choose(WiringProblem given) {
        WiringProblem problem = given.forLinks(linkUse());
        try {
            return use == LinkUse.ONE_WAY ? search.get().improve(problem, NONE, rule) : chooseWithInLinks(problem);
        } catch (ArrayIndexOutOfBoundsException e) {
            throw problem.explain(e);
        }
    }

    private Wiring chooseWithInLinks(WiringProblem problem) {
        boolean[] linksHere = TwoWayLinks.linksHere(problem);
        int[] inLinks = Arrays.stream(problem.members())
                .filter(peer -> linksHere[peer] && problem.linkCosts()[peer] != PathAlgebra.NO_LINK)
                .toArray();
        WiringProblem together = problem.withDegree(problem.degree() + inLinks.length);
        int[] own = Arrays.stream(search.get().improve(together, inLinks, rule).toArray())
                .filter(peer -> !linksHere[peer])
                .toArray();
        // Links are left over only if the peer is already connected to all other peers. Use the spare links for peers
        // that already link to this one, because those peers may close their links.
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
