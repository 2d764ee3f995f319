package egoist.sim.data;

/** Says whether the delays in a data file are one-way delays or round-trip times. */
public enum DelayKind {
    /** The time to a node and back. Half of it is the delay of one message. */
    ROUND_TRIP,
    /** The time from one node to another. */
    ONE_WAY
}
