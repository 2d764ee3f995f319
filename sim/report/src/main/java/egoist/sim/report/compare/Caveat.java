package egoist.sim.report.compare;

/**
 * The reasons to doubt the order of a ranking that its columns do not show. Each reason is attached to the row that
 * gives rise to it, and {@link ValueNotes} turns it into a note.
 */
public enum Caveat {
    /**
     * This competitor's mean is at least as good as the leader's, but it has a large shortfall that is not significant.
     */
    AHEAD_BY_SHORTFALL,
    /** This competitor has the best paths, and is behind only through its missing ones. */
    BEST_PATHS,
    /** This competitor is clearly ahead of the leader in the last quarter of the measured time. */
    REVERSED,
    /** With this candidate, which may be the leader, some seeds ended before the overlay had recovered from a fault. */
    STAYS_SPLIT,
    /** This candidate lacked many paths before the fault, and its recovery need not restore those. */
    SPLIT_BEFORE
}
