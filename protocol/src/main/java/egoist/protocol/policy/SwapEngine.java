package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.PathSums;
import egoist.protocol.overlay.PrimitiveDijkstra;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Best response by local search without a matrix of path lengths. It gives the same wiring as {@link PlainSwapSearch}, some
 * hundred times as fast, with a workspace of O(n + links) and up to 8 MB for past walks.
 * The workspace is rebuilt for each decision, so it cannot be outdated.
 * Only restarts use a matrix (a {@link RowSearch}), up to 2,000 peers, because they begin far from the optimum and share one
 * residual graph.
 *
 * <p>A decision has these steps, one class each:
 *
 * <ol>
 * <li>{@link LinkLabels}: the two best links of self for every target, by one search of the residual graph.
 * <li>{@link FirstHops}: the candidates that no other first hop dominates.
 * <li>{@link TargetLengths}: the cost of losing each link.
 * <li>{@link CandidateSearch}: the gain of each candidate for each leaving link, by a walk from the candidate as long as it beats
 * the second-best link. For most candidates an upper bound shows that no swap can win, and the rest is skipped.
 * <li>The best swap is made, the labels are updated, and step 3 follows again, until no swap helps. {@link SwapBounds} and
 * {@link PastWalks} spare nearly all candidates another walk.
 * </ol>
 *
 * For lengths beyond its 32-bit labels it uses {@link PlainSwapSearch}. One instance serves one thread at a time.
 */
final class SwapEngine implements SwapSearch {
    /** Greater than any lead. */
    private static final long UNKNOWN = Long.MAX_VALUE / 2;

    /** Greatest number of peers for a matrix, which then takes 16 MB. */
    private static final int MOST_ROWS = 2000;

    /** From so many walks on, a {@link PathForest} spares more time than it takes. */
    private static final int MANY_WALKS = 100;

    private static final int[] NONE = {};

    private final ResidualGraph graph = new ResidualGraph();
    private final LinkSlots links = new LinkSlots();
    private final LinkLabels labels = new LinkLabels();
    private final FirstHops firstHops = new FirstHops();
    private final TargetLengths lengths = new TargetLengths();
    private final CandidateSearch search = new CandidateSearch();
    private final LinkGrowth growth = new LinkGrowth();
    private final SwapBounds bounds = new SwapBounds();
    private final PastWalks past = new PastWalks();
    private final BestSwap best = new BestSwap();
    private final HopRows rows = new HopRows();
    private final RowSearch rowSearch = new RowSearch(rows);
    private final int mostRows;
    private final int manyWalks;
    private int[] candidates = {};
    private int candidateCount;
    /** Lead of each candidate at its last walk, minus the growth of second-best lengths until then. */
    private long[] leads = {};
    /** Known path sums for the first link of a newcomer. */
    private @Nullable PathSums others;

    SwapEngine() {
        this(MOST_ROWS, MANY_WALKS);
    }

    /**
     * @param mostRows greatest number of peers for which restarts keep a matrix of path lengths
     * @param manyWalks least number of walks that get a {@link PathForest}
     */
    SwapEngine(int mostRows, int manyWalks) {
        this.mostRows = mostRows;
        this.manyWalks = manyWalks;
    }

    @Override
    public Wiring improve(WiringProblem problem, int[] donated, SearchRule rule) {
        graph.read(problem);
        if (graph.tooWide) {
            return new PlainSwapSearch(new PrimitiveDijkstra()).improve(problem, donated, rule);
        }
        open(problem, donated, rule.order() == SwapOrder.STEEPEST && rule.starts() == 1);
        resize();
        WiringCost before = lengths.cost(graph);
        links.save();
        if (rule.order() == SwapOrder.BLOCK) {
            dropDominated();
        }
        descend(rule, before);
        WiringCost found = lengths.cost(graph);
        if (found.betterThan(before, problem.algebra(), rule.threshold())) {
            links.save();
        }
        if (rule.starts() > 1) {
            restart(problem, rule, before, found);
        }
        links.restore();
        return overflowed()
                ? new PlainSwapSearch(new PrimitiveDijkstra()).improve(problem, donated, rule)
                : links.wiring();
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
    public Wiring improveOne(WiringProblem problem, int[] donated, long lot) {
        graph.read(problem);
        if (graph.tooWide) {
            return new PlainSwapSearch(new PrimitiveDijkstra()).improveOne(problem, donated, lot);
        }
        open(problem, donated, true);
        resize();
        int free = links.free();
        if (free > 0) {
            links.allowOnly(links.slotAt((int) Long.remainderUnsigned(lot, free)));
            startBounds();
            startSearch();
            findBest(0, graph.peers);
            if (best.entering != LinkSlots.EMPTY) {
                exchange(best.slot, best.entering);
            }
        }
        return overflowed()
                ? new PlainSwapSearch(new PrimitiveDijkstra()).improveOne(problem, donated, lot)
                : links.wiring();
    }

    /** Whether a length was too large. Then all results of this decision are invalid. */
    private boolean overflowed() {
        return labels.overflowed() || firstHops.overflowed() || search.overflowed() || rows.overflowed();
    }

    /** @param steepest whether all candidates compete in each search, so that dominated ones may remain among them */
    private void open(WiringProblem problem, int[] donated, boolean steepest) {
        links.read(problem, donated, graph);
        labels.start(graph, links.count);
        labels.addAll(links.peers, links.count);
        lengths.read(graph, labels, links.count);
        lengths.risen = 0;
        search.open(graph);
        rows.open(graph);
        if (steepest) {
            firstHops.searchBelow(graph, lengths.second);
        } else {
            firstHops.search(graph);
        }
        if (candidates.length < graph.peers) {
            candidates = new int[graph.peers];
            leads = new long[graph.peers];
        }
        candidateCount = 0;
        for (int i = 0; i < links.enterableCount; i++) {
            if (firstHops.mayWin(links.enterable[i])) {
                leads[candidateCount] = UNKNOWN;
                candidates[candidateCount++] = links.enterable[i];
            }
        }
    }

    /** Removes dominated candidates. Without this they could win within a block. */
    private void dropDominated() {
        int kept = 0;
        for (int i = 0; i < candidateCount; i++) {
            if (firstHops.undominated(candidates[i])) {
                candidates[kept++] = candidates[i];
            }
        }
        candidateCount = kept;
    }

    /** Removes or adds links up to the allowed number. */
    private void resize() {
        for (; links.excess > 0 && !overflowed(); links.excess--) {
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
        for (; links.excess < 0 && !overflowed(); links.excess++) {
            int empty = links.firstEmpty();
            if (others != null && links.free() == 0) {
                growth.findFirst(graph, others, best, empty);
            } else {
                search.startAdding(lengths, links.count);
                prepareWalks(growth.walksAll() ? candidateCount : 0);
                growth.findBest(graph, links, lengths, search, best, empty);
            }
            int entering = best.entering == LinkSlots.EMPTY ? links.smallestToEnter() : best.entering;
            links.put(empty, entering);
            labels.add(empty, entering);
            lengths.read(graph, labels, links.count);
        }
    }

    /** Swaps to a local optimum, or until the rule gives up. */
    private void descend(SearchRule rule, WiringCost before) {
        long gain = 0;
        boolean reachesMore = false;
        int blocks = rule.blocks();
        links.allowAll();
        startBounds();
        startSearch();
        int clean = 0;
        for (int block = 0; clean < blocks && !overflowed(); block = block + 1 == blocks ? 0 : block + 1) {
            findBest(rule.blockStart(block, graph.peers), rule.blockStart(block + 1, graph.peers));
            clean++;
            if (best.entering != LinkSlots.EMPTY) {
                gain += best.sum;
                reachesMore |= best.reach > 0;
                if (!reachesMore && rule.givesUp(before, gain, best.sum)) {
                    return;
                }
                bounds.keepLengths();
                past.endRound();
                exchange(best.slot, best.entering);
                bounds.grow(best);
                startSearch();
                clean = 0;
            }
        }
    }

    /** Searches from random wirings, and stores the best result if its gain exceeds the threshold. */
    private void restart(WiringProblem problem, SearchRule rule, WiringCost before, WiringCost found) {
        WiringCost bestCost = found;
        int[] lots = new int[links.enterableCount];
        rowSearch.open(graph, links, lengths, candidates, candidateCount);
        for (int start = 1; start < rule.starts() && !overflowed(); start++) {
            System.arraycopy(links.enterable, 0, lots, 0, lots.length);
            SearchRule.draw(lots, lots.length, links.free(), problem.seed(), start);
            links.putAll(lots);
            if (graph.peers <= mostRows) {
                rowSearch.descend(rule);
            } else {
                labels.start(graph, links.count);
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

    private void startBounds() {
        bounds.start(graph, links, lengths, candidateCount);
        past.start(graph, lengths, links.count, candidateCount);
    }

    private void startSearch() {
        search.start(lengths, links.count);
        int walks = 0;
        for (int i = 0; i < candidateCount && walks < manyWalks; i++) {
            int peer = candidates[i];
            int bar = lengths.second[peer];
            walks += !past.has(i) && graph.direct[peer] < bar && bar != graph.far ? 1 : 0;
        }
        prepareWalks(walks);
    }

    private void prepareWalks(int walks) {
        if (walks >= manyWalks && !overflowed()) {
            search.plantForest(firstHops.least());
        }
    }

    private void findBest(int from, int to) {
        best.none();
        long leastLoss = lengths.leastLoss(links);
        int first = Arrays.binarySearch(candidates, 0, candidateCount, from);
        for (int i = first < 0 ? ~first : first; i < candidateCount && candidates[i] < to && !overflowed(); i++) {
            int peer = candidates[i];
            if (links.linked[peer]
                    || graph.direct[peer] >= lengths.second[peer]
                    || dismissed(leads[i] + lengths.risen, leastLoss, peer)
                    || bounds.dismisses(i, peer, best)
                    || dismissedByPastWalk(i, peer)) {
                continue;
            }
            long lead = search.find(peer, graph.direct[peer]);
            leads[i] = lead - lengths.risen;
            past.keep(i, search.found);
            if (dismissed(lead, leastLoss, peer)) {
                bounds.rate(i, lead);
            } else {
                search.split();
                bounds.rate(i, search.gains);
                search.gains.offer(peer, links, best);
            }
        }
    }

    private boolean dismissedByPastWalk(int candidate, int peer) {
        if (!past.has(candidate)) {
            return false;
        }
        bounds.rate(candidate, past.mostGains(candidate));
        return bounds.dismisses(candidate, peer, best);
    }

    private boolean dismissed(long lead, long leastLoss, int peer) {
        return lengths.dismisses(graph, lead, lead - leastLoss, best, peer);
    }
}
