package egoist.protocol.policy;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * All that a peer knows when it chooses its out-neighbours. Policies must not change it, and its creator must not change the
 * arrays before the answer.
 *
 * @param self the deciding peer
 * @param degree k, the number of links it may have; at least 1
 * @param algebra how link costs combine along a path
 * @param overlay the links of all peers as self knows them; it may hold links out of self, which a policy must skip: what is left
 *     is the residual graph
 * @param linkCosts for each peer id, the cost of a direct link from self to it, 0 to {@link PathAlgebra#MAX_LINK_COST}, or
 *     {@link PathAlgebra#NO_LINK} if no link is possible (self, and peers that are absent or not measured)
 * @param members ids of the members, self included, ascending; they are the targets of the cost
 * @param ring the same ids in the order of the ring, which is the same for all peers
 * @param weights for each peer id its weight as a target (the p_ij of the paper, as integers that sum to at most 2^30); null for
 *     a weight of 1 each
 * @param candidates ids self may link to, ascending; null for every member with a link cost
 * @param current the wiring self has now
 * @param seed for policies that need random numbers, so that the same problem has the same answer
 * @param memory what the policy remembered of earlier decisions
 * @param ties a number of self, the same for all its decisions, which determines {@link #tieOrder}
 */
public record WiringProblem(
        int self,
        int degree,
        PathAlgebra algebra,
        Overlay overlay,
        int[] linkCosts,
        int[] members,
        int[] ring,
        int @Nullable [] weights,
        int @Nullable [] candidates,
        Wiring current,
        long seed,
        Memory memory,
        long ties) {

    /** Used instead of a peer's own number: ties go to the smaller id, as in journals of the first version. */
    public static final long TIES_BY_ID = Long.MIN_VALUE;

    /** A problem in which ties are broken by the id of self. */
    public WiringProblem(
            int self,
            int degree,
            PathAlgebra algebra,
            Overlay overlay,
            int[] linkCosts,
            int[] members,
            int[] ring,
            int @Nullable [] weights,
            int @Nullable [] candidates,
            Wiring current,
            long seed,
            Memory memory) {
        this(
                self,
                degree,
                algebra,
                overlay,
                linkCosts,
                members,
                ring,
                weights,
                candidates,
                current,
                seed,
                memory,
                self);
    }

    /** A problem whose ring is that of the ids. */
    public WiringProblem(
            int self,
            int degree,
            PathAlgebra algebra,
            Overlay overlay,
            int[] linkCosts,
            int[] members,
            int @Nullable [] weights,
            int @Nullable [] candidates,
            Wiring current,
            long seed,
            Memory memory) {
        this(self, degree, algebra, overlay, linkCosts, members, members, weights, candidates, current, seed, memory);
    }

    /** The same without a memory. */
    public WiringProblem(
            int self,
            int degree,
            PathAlgebra algebra,
            Overlay overlay,
            int[] linkCosts,
            int[] members,
            int @Nullable [] weights,
            int @Nullable [] candidates,
            Wiring current,
            long seed) {
        this(self, degree, algebra, overlay, linkCosts, members, weights, candidates, current, seed, Memory.NONE);
    }

    /** The same problem with other candidates. */
    public WiringProblem withCandidates(int @Nullable [] sample) {
        return new WiringProblem(
                self, degree, algebra, overlay, linkCosts, members, ring, weights, sample, current, seed, memory, ties);
    }

    /** The same problem at other costs. */
    public WiringProblem withCosts(Overlay known, int[] costs) {
        return new WiringProblem(
                self, degree, algebra, known, costs, members, ring, weights, candidates, current, seed, memory, ties);
    }

    /** The same problem for another number of links. */
    public WiringProblem withDegree(int links) {
        return new WiringProblem(
                self,
                links,
                algebra,
                overlay,
                linkCosts,
                members,
                ring,
                weights,
                candidates,
                current,
                seed,
                memory,
                ties);
    }

    /** The same problem with other present links and another memory. */
    public WiringProblem after(Wiring wiring, Memory past) {
        return new WiringProblem(
                self,
                degree,
                algebra,
                overlay,
                linkCosts,
                members,
                ring,
                weights,
                candidates,
                wiring,
                seed,
                past,
                ties);
    }

    /** The same problem with peers in another order on the ring. */
    public WiringProblem onRing(int[] order) {
        return new WiringProblem(
                self,
                degree,
                algebra,
                overlay,
                linkCosts,
                members,
                order,
                weights,
                candidates,
                current,
                seed,
                memory,
                ties);
    }

    /** The same problem where ties are broken by another number. */
    public WiringProblem withTies(long own) {
        return new WiringProblem(
                self,
                degree,
                algebra,
                overlay,
                linkCosts,
                members,
                ring,
                weights,
                candidates,
                current,
                seed,
                memory,
                own);
    }

    /**
     * Rank of a peer among equally good ones, different for each; the lower half of the number is its id. The order is always the
     * same for self, but differs from peer to peer. If many links cost the same, as in a table of regions, a common order would
     * lead all peers to the same few neighbours.
     */
    public long tieOrder(int peer) {
        return TieOrder.place(ties, peer);
    }

    /** Position of self on the ring. */
    public int ringPlace() {
        int place = 0;
        while (ring[place] != self) {
            place++;
        }
        return place;
    }

    /** For each peer id, whether self may link to it. */
    public boolean[] mayLink() {
        boolean[] may = new boolean[linkCosts.length];
        for (int peer : linkable()) {
            may[peer] = true;
        }
        return may;
    }

    /**
     * Ids that self may link to: members other than self with a link cost, limited to the candidates if those are given.
     */
    public int[] linkable() {
        int[] from = candidates == null ? members : candidates;
        int[] found = new int[from.length];
        int count = 0;
        for (int peer : from) {
            if (peer != self && linkCosts[peer] != PathAlgebra.NO_LINK) {
                found[count++] = peer;
            }
        }
        return Arrays.copyOf(found, count);
    }
}
