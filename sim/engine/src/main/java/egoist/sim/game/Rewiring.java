package egoist.sim.game;

import egoist.protocol.overlay.Wiring;

/**
 * A log entry for one change of a peer's links: the links before and after the change, the reason for it, and the
 * peer's cost before and after. A peer's cost is the mean cost of its best paths to all other peers.
 * {@link RewiringLog} creates these entries, and they are written to the result file {@code rewirings.csv}.
 *
 * @param before the peer's links before the change
 * @param after the peer's links after the change; they differ in the neighbours, or in which links serve only to keep
 *     the overlay connected
 * @param linkCostsBefore the true cost of each link of {@code before}, in thousandths of the metric's unit; -1 if it
 *     has none
 * @param linkCostsAfter the true cost of each link of {@code after}
 * @param costBefore the peer's cost C_i just before, in thousandths of the metric's unit; unreachable targets count
 *     the penalty M
 * @param costAfter C_i just after, with all other peers' links unchanged
 * @param unreachableBefore the number of targets without a path just before; {@link #UNMEASURED} if the costs were not
 *     computed, which are then NaN
 * @param unreachableAfter the number of targets without a path just after
 * @param backCosts the true cost of the reverse direction of each link of {@code after}; empty if links are used one
 *     way
 */
public record Rewiring(
        int peer,
        Cause cause,
        Wiring before,
        Wiring after,
        int[] linkCostsBefore,
        int[] linkCostsAfter,
        double costBefore,
        double costAfter,
        int unreachableBefore,
        int unreachableAfter,
        int[] backCosts) {

    /** Stands for a number of targets that was not computed. */
    public static final int UNMEASURED = -1;

    /** Why the wiring changed. */
    public enum Cause {
        /** The peer received its initial links. */
        START,
        /** The peer's policy chose other links in its turn. */
        CHOICE,
        /**
         * One of the peer's links was given to the ring that keeps the overlay connected, moved within that ring, or
         * returned to the peer's own choice (CoNEXT 2008, section 3.2).
         */
        RING,
        /**
         * The wiring differs between two observations of a simulation, possibly after several decisions, joins and
         * losses. The peer's costs then cover only the targets that it reaches in both observations; see
         * {@link RewiringLog#compare}.
         */
        OBSERVED,
        /** The far end closed one of the peer's links, because it had more links than its limit. */
        LIMIT
    }
}
