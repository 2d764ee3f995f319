package egoist.sim.report.compare;

/**
 * How the seeds of two alternatives can be compared.
 *
 * @param recorded whether one side is the single observation of a real overlay
 */
record Pairing(boolean paired, boolean sameNetwork, boolean recorded) {
    /** Within one run, a seed gives every treatment the same network. */
    static final Pairing BY_SEED = new Pairing(true, true, false);
}
