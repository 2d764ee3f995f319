package egoist.protocol.policy.search;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.SwapOrder;
import egoist.protocol.policy.WiringCost;
import egoist.protocol.policy.WiringProblem;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The fast implementation of the local search that looks for the links with the lowest path costs for one peer. It
 * repeatedly makes the best <em>swap</em>, which replaces one link with a link to another peer, a <em>candidate</em>.
 * It returns the same links as the simple {@link PlainSwapSearch}, hundreds of times faster.
 * The package's comment has a worked example. The algorithm has these steps:
 *
 * <ol>
 *   <li>{@link LinkLabels} finds two paths to every destination: the shortest one, and the shortest one that avoids the
 *       first link of that path. One search of the overlay finds both.
 *   <li>{@link FirstHops} discards the candidates to which an indirect path is shorter than the direct link.
 *   <li>{@link TargetLengths} computes, for each link, how much the cost would rise without that link.
 *   <li>{@link CandidateScan} finds the best swap. It skips nearly all candidates by means of upper bounds on their
 *       savings, and evaluates the rest exactly with {@link CandidateSearch}.
 *   <li>The engine makes the best swap, updates the paths, and returns to step 3, until no swap lowers the cost.
 *       {@link SwapBounds} and {@link PastWalks} keep earlier results, so that few candidates are evaluated again.
 * </ol>
 *
 * <p>Memory is linear in the number of peers and links, plus up to 32 MB for cached paths. No results are kept from one
 * call to the next. The caller may ask for the search to be repeated from random sets of links, to find a better local
 * optimum. These repetitions need many swaps on the same graph, so for up to 2,000 peers they use a matrix of all path
 * lengths ({@link RowSearch}). If a path length overflows the engine's 32-bit arithmetic, the search is repeated with
 * {@link PlainSwapSearch}. This class is not thread-safe.
 *
 * <p>Let n be the number of peers, m the number of links in the overlay, k the number of links of the peer that is
 * choosing, and P the time of one shortest-path search. The shortest-path algorithm is label-correcting, so P is close
 * to O(m) in practice, but its worst case is that of Bellman-Ford.
 *
 * <ul>
 *   <li>The setup takes about 3 P, compared with n P for {@link PlainSwapSearch}.
 *   <li>Finding one swap takes O(m + k n), plus the time to update the paths, plus P for each candidate that step 4
 *       cannot skip (n P at worst). {@link PlainSwapSearch} takes O(k n²).
 *   <li>The memory is O(m + k n) without the caches, compared with O(n²) for {@link PlainSwapSearch}.
 * </ul>
 */
final class SwapEngine implements SwapSearch {
    /**
     * Maximum number of peers for which searches from random wirings use a matrix of all path lengths. At this size
     * the matrix takes 16 MB.
     */
    private static final int MAX_MATRIX_PEERS = 2000;

    /**
     * Minimum number of path searches from candidates for which a {@link PathForest}, {@link HubBounds} and a
     * {@link WalkBatch} save more time than their preparation costs.
     */
    private static final int MANY_WALKS = 100;

    private static final int[] NONE = {};

    private final ResidualGraph graph = new ResidualGraph();
    private final LinkSlots links = new LinkSlots();
    private final LinkLabels labels = new LinkLabels();
    private final FirstHops firstHops = new FirstHops();
    private final TargetLengths lengths = new TargetLengths();
    private final CandidateSearch search = new CandidateSearch();
    private final LinkGrowth growth = new LinkGrowth();
    private final BestSwap best = new BestSwap();
    private final HopRows rows = new HopRows();
    private final RowSearch rowSearch = new RowSearch(rows);
    private final CandidateScan scan;
    private final int maxMatrixPeers;
    private final int manyWalks;
    private int[] candidates = {};
    private int candidateCount;
    /** Precomputed path sums for choosing a newcomer's first link; null outside {@link #improveFirst}. */
    private @Nullable PathSums others;

    SwapEngine() {
        this(MAX_MATRIX_PEERS, MANY_WALKS);
    }

    /**
     * @param maxMatrixPeers maximum number of peers for which restarts use a matrix of path lengths
     * @param manyWalks replaces {@link #MANY_WALKS}
     */
    SwapEngine(int maxMatrixPeers, int manyWalks) {
        this.maxMatrixPeers = maxMatrixPeers;
        this.manyWalks = manyWalks;
        this.scan = new CandidateScan(graph, links, lengths, search, best, manyWalks);
    }

    @Override
    public Wiring improve(WiringProblem problem, int[] donated, SearchRule rule) {
        return decide(
                problem, () -> swapToOptimum(problem, donated, rule), plain -> plain.improve(problem, donated, rule));
    }

    private void swapToOptimum(WiringProblem problem, int[] donated, SearchRule rule) {
        readLinks(problem, donated);
        filterCandidates(rule.order() == SwapOrder.STEEPEST && rule.starts() == 1);
        resize();
        WiringCost before = lengths.cost(graph);
        links.save();
        if (rule.order() == SwapOrder.BLOCK) {
            dropDominated();
        }
        scan.open(candidates, candidateCount, firstHops.least());
        descend(rule, before);
        WiringCost found = lengths.cost(graph);
        if (found.betterThan(before, problem.algebra(), rule.threshold())) {
            links.save();
        }
        if (rule.starts() > 1) {
            restart(problem, rule, before, found);
        }
        links.restore();
    }

    @Override
    public Wiring improveFirst(WiringProblem problem, SearchRule rule, PathSums sums) {
        boolean known = problem.algebra() == PathAlgebra.ADDITIVE
                && problem.weights() == null
                && problem.current().size() == 0
                && sums.longest() < ResidualGraph.LONGEST_ADDITIVE - PathAlgebra.MAX_LINK_COST;
        others = known ? sums : null;
        try {
            return improve(problem, NONE, rule);
        } finally {
            others = null;
        }
    }

    @Override
    public Wiring improveOne(WiringProblem problem, int[] donated, long random) {
        return decide(
                problem, () -> swapOne(problem, donated, random), plain -> plain.improveOne(problem, donated, random));
    }

    private void swapOne(WiringProblem problem, int[] donated, long random) {
        readLinks(problem, donated);
        if (links.excess() != 0) {
            filterCandidates(true);
            resize();
        }
        int free = links.free();
        if (free > 0 && !overflowed()) {
            int going = links.slotAt((int) Long.remainderUnsigned(random, free));
            links.allowOnly(going);
            lengths.keepAllLinksBut(going, graph);
            filterCandidates(true);
            scan.open(candidates, candidateCount, firstHops.least());
            scan.start();
            scan.findBest(0, graph.peers);
            if (best.entering != LinkSlots.EMPTY) {
                exchange(best.slot, best.entering);
            }
        }
    }

    /** Returns the links that {@code steps} leave, or the reference's result if a length does not fit 32 bits. */
    private Wiring decide(WiringProblem problem, Runnable steps, Function<SwapSearch, Wiring> byReference) {
        graph.read(problem);
        if (!graph.tooWide) {
            steps.run();
            if (!overflowed()) {
                return links.wiring();
            }
        }
        return byReference.apply(new PlainSwapSearch(new PrimitiveDijkstra()));
    }

    /**
     * Returns whether a link or path length was too large for this engine's 32-bit arithmetic, in which case all
     * results of the current decision are invalid.
     *
     * <p>Every step of the engine must report such a length. The decision is then repeated with the reference, which
     * uses 64 bits.
     */
    private boolean overflowed() {
        return labels.overflowed() || firstHops.overflowed() || search.overflowed() || rows.overflowed();
    }

    /** Starts a decision: finds the two best paths to each target, and computes the loss from removing each link. */
    private void readLinks(WiringProblem problem, int[] donated) {
        links.read(problem, donated, graph);
        labels.start(graph, links.count, links.fixed);
        labels.addAll(links.peers, links.count);
        lengths.read(graph, labels, links.count);
        lengths.resetGrowth();
        search.open(graph);
        rows.open(graph);
    }

    /**
     * Lists the candidates that may win a swap.
     *
     * @param steepest whether all candidates compete for every swap. A candidate that is reached better through
     *     another first hop then cannot win, so a cheaper, incomplete filter suffices
     */
    private void filterCandidates(boolean steepest) {
        if (steepest) {
            firstHops.searchBelow(graph, lengths.second);
        } else {
            firstHops.search(graph);
        }
        if (candidates.length < graph.peers) {
            candidates = new int[graph.peers];
        }
        candidateCount = 0;
        for (int i = 0; i < links.enterableCount; i++) {
            if (firstHops.mayWin(links.enterable[i])) {
                candidates[candidateCount++] = links.enterable[i];
            }
        }
    }

    /**
     * Removes the remaining candidates that are reached better through another first hop than by a direct link. If
     * swaps are sought in one block of ids at a time, such a candidate could otherwise win in a block that lacks the
     * better hop.
     */
    private void dropDominated() {
        int kept = 0;
        for (int i = 0; i < candidateCount; i++) {
            if (firstHops.undominated(candidates[i])) {
                candidates[kept++] = candidates[i];
            }
        }
        candidateCount = kept;
    }

    /** Removes or adds links until the peer has the allowed number of links. */
    private void resize() {
        while (links.excess() > 0 && !overflowed()) {
            int least = LinkSlots.EMPTY;
            for (int slot = links.fixed; slot < links.count; slot++) {
                if (links.peers[slot] != LinkSlots.EMPTY
                        && (least == LinkSlots.EMPTY || lengths.losesLess(slot, least))) {
                    least = slot;
                }
            }
            exchange(least, LinkSlots.EMPTY);
        }
        growth.start(candidates, candidateCount);
        while (links.excess() < 0 && !overflowed()) {
            int empty = links.firstEmpty();
            if (others != null && links.free() == 0) {
                growth.findFirst(graph, others, best, empty);
            } else if (graph.additive && links.fixed + links.free() == 0 && candidateCount >= manyWalks) {
                growth.searchFirst(graph, best, empty);
            } else {
                search.startAdding(lengths, links.count);
                // The gains of a first link consist of reaching targets at all, and so bound nothing for the second.
                boolean walksAll = growth.walksAll() || links.fixed + links.free() == 1;
                if ((walksAll ? candidateCount : 0) >= manyWalks) {
                    search.buildForest(firstHops.least());
                }
                growth.findBest(graph, links, lengths, search, best, empty);
            }
            int entering = best.entering == LinkSlots.EMPTY ? links.smallestToEnter() : best.entering;
            links.put(empty, entering);
            labels.add(empty, entering);
            lengths.read(graph, labels, links.count);
        }
    }

    /**
     * Swaps links until no swap improves the cost, or until the early-stop setting of the {@link SearchRule} ends the
     * search.
     */
    private void descend(SearchRule rule, WiringCost before) {
        if (overflowed()) {
            return;
        }
        long gain = 0;
        boolean reachesMore = false;
        int blocks = rule.blocks();
        links.allowAll();
        scan.start();
        int clean = 0;
        for (int block = 0; clean < blocks && !overflowed(); block = block + 1 == blocks ? 0 : block + 1) {
            scan.findBest(rule.blockStart(block, graph.peers), rule.blockStart(block + 1, graph.peers));
            clean++;
            if (best.entering != LinkSlots.EMPTY) {
                gain += best.sum;
                reachesMore |= best.reach > 0;
                if (!reachesMore && rule.stopsEarly(before, gain, best.sum)) {
                    return;
                }
                scan.beforeSwap();
                exchange(best.slot, best.entering);
                if (overflowed()) {
                    return;
                }
                scan.afterSwap();
                clean = 0;
            }
        }
    }

    /**
     * Repeats the local search from random sets of links. Saves the best set found if it lowers the peer's cost by
     * more than the threshold for rewiring.
     */
    private void restart(WiringProblem problem, SearchRule rule, WiringCost before, WiringCost found) {
        WiringCost bestCost = found;
        int[] shuffled = new int[links.enterableCount];
        rowSearch.open(graph, links, lengths, candidates, candidateCount);
        for (int start = 1; start < rule.starts() && !overflowed(); start++) {
            System.arraycopy(links.enterable, 0, shuffled, 0, shuffled.length);
            SearchRule.draw(shuffled, shuffled.length, links.free(), problem.seed(), start);
            links.putAll(shuffled);
            if (graph.peers <= maxMatrixPeers) {
                rowSearch.descend(rule);
            } else {
                labels.start(graph, links.count, links.fixed);
                labels.addAll(links.peers, links.count);
                lengths.read(graph, labels, links.count);
                descend(rule, before);
            }
            WiringCost cost = lengths.cost(graph);
            if (cost.betterThan(bestCost, problem.algebra())) {
                bestCost = cost;
                if (cost.betterThan(before, problem.algebra(), rule.threshold())) {
                    links.save();
                }
            }
        }
    }

    private void exchange(int slot, int entering) {
        links.put(slot, entering);
        labels.replace(slot, links.peers, links.count);
        lengths.read(graph, labels, links.count);
    }
}
