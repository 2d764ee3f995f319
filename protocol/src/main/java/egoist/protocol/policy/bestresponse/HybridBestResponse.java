package egoist.protocol.policy.bestresponse;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.policy.PolicyHints;
import egoist.protocol.policy.SeeksAllPaths;
import egoist.protocol.policy.SwapOrder;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.search.SearchRule;
import egoist.protocol.policy.search.SwapSearch;
import java.util.List;
import java.util.function.Supplier;

/**
 * A neighbour selection policy that reserves some of a peer's links to keep the overlay connected while peers join and
 * leave (HybridBR in EGOIST, CoNEXT 2008, section 3.3). The reserved links, called <em>donated</em> links, connect all
 * peers in one or more bidirectional rings, in the order of their ids. The peer chooses its remaining links to minimise
 * its own path costs, as in {@link BestResponse}.
 */
public final class HybridBestResponse implements WiringPolicy, PolicyHints, SeeksAllPaths {
    private final int donated;
    private final int[] offsets;
    private final SearchRule rule;
    private final ThreadLocal<SwapSearch> search;

    /**
     * @param donated number of donated links (k2), even and at least 2; a peer with fewer links donates all of them
     * @param offsets for each of the {@code donated / 2} rings, the distance to the neighbour in the order of members,
     *     at least 1; if empty, the offsets are spread evenly, starting at 1
     * @param threshold as in {@link BestResponse}, for the links that are not donated
     * @param searches creates the search for each thread
     * @throws IllegalArgumentException if the arguments conflict
     */
    public HybridBestResponse(int donated, List<Integer> offsets, double threshold, Supplier<SwapSearch> searches) {
        if (donated < 2 || donated % 2 != 0) {
            throw new RefusalException("donated links come in pairs, 2, 4, 6 and so on, not " + donated);
        }
        if (!offsets.isEmpty() && offsets.size() != donated / 2) {
            throw new RefusalException(donated + " donated links are " + donated / 2 + " rings, so as many offsets"
                    + " are needed (or none), not " + offsets);
        }
        if (offsets.stream().anyMatch(offset -> offset < 1)) {
            throw new RefusalException("ring offsets start at 1, not " + offsets);
        }
        this.donated = donated;
        this.offsets = offsets.stream().mapToInt(Integer::intValue).toArray();
        this.rule = new SearchRule(threshold, 1, SwapOrder.STEEPEST);
        this.search = ThreadLocal.withInitial(searches);
    }

    @Override
    public Wiring choose(WiringProblem problem) {
        return search.get().improve(problem, donatedBy(problem), rule);
    }

    /** Returns the deciding peer's two neighbours on each ring, starting with the first ring. */
    private int[] donatedBy(WiringProblem problem) {
        int[] members = problem.ring();
        int position = problem.ringPlace();
        int[] neighbours = new int[donated];
        for (int ring = 0; ring < donated / 2; ring++) {
            int offset = (offsets.length > 0 ? offsets[ring] : 1 + ring * members.length / donated) % members.length;
            neighbours[2 * ring] = members[(position + offset) % members.length];
            neighbours[2 * ring + 1] = members[(position + members.length - offset) % members.length];
        }
        return neighbours;
    }

    @Override
    public boolean drawsLots() {
        return false;
    }

    @Override
    public Connectivity connectivity() {
        return Connectivity.SELFISH;
    }
}
