package egoist.protocol.policy.search.internal;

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
 * The fast implementation of best response by single-swap local search. It returns the same wiring as
 * {@link PlainSwapSearch}, hundreds of times faster, without a matrix of path lengths.
 * {@code protocol/docs/design/swap-search.md} explains the algorithm and its bounds.
 *
 * <p>A decision has these steps:
 *
 * <ol>
 *   <li>{@link LinkLabels} finds the two best first links for every target in one search of the residual graph (the
 *       overlay without the deciding peer's links).
 *   <li>{@link FirstHops} discards candidates that another first hop dominates.
 *   <li>{@link TargetLengths} computes the loss from removing each link.
 *   <li>{@link CandidateScan} finds the best swap. Upper bounds rule out nearly all candidates, and
 *       {@link CandidateSearch} computes the exact gains of the others.
 *   <li>The best swap is made and the labels are updated. The search continues at step 3 until no swap improves the
 *       cost. {@link SwapBounds} and {@link PastWalks} avoid re-evaluating nearly all candidates.
 * </ol>
 *
 * <p>The workspace takes O(n + links) memory plus up to 32 MB for cached paths, and keeps no results between decisions.
 * Random restarts on up to 2,000 peers use a matrix ({@link RowSearch}), because they start far from an optimum and
 * share one residual graph. If a length does not fit the 32-bit labels, the decision is repeated with
 * {@link PlainSwapSearch}. This class is not thread-safe.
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
        open(problem, donated, rule.order() == SwapOrder.STEEPEST && rule.starts() == 1);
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
        open(problem, donated, true);
        resize();
        int free = links.free();
        if (free > 0 && !overflowed()) {
            links.allowOnly(links.slotAt((int) Long.remainderUnsigned(random, free)));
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
     */
    private boolean overflowed() {
        return labels.overflowed() || firstHops.overflowed() || search.overflowed() || rows.overflowed();
    }

    /**
     * Starts a decision: finds the two best paths to each target, filters the candidates, and computes the loss from
     * removing each link.
     *
     * @param steepest whether all candidates compete for every swap. A candidate that is reached better through
     *     another first hop then cannot win, so a cheaper, incomplete filter suffices
     */
    private void open(WiringProblem problem, int[] donated, boolean steepest) {
        links.read(problem, donated, graph);
        labels.start(graph, links.count, links.fixed);
        labels.addAll(links.peers, links.count);
        lengths.read(graph, labels, links.count);
        lengths.resetGrowth();
        search.open(graph);
        rows.open(graph);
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
