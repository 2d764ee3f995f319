package egoist.sim.data;

/**
 * The values of the setting {@code mirror} for a file of network measurements. If the file has a value from node A to
 * node B but none from B to A, this setting decides whether the one value is used for both directions.
 */
public enum Mirror {
    /**
     * In a list of round trips, copies a value to each direction that has no row. In other files, copies values only if
     * no pair is given in both directions.
     */
    AUTO,
    ALWAYS,
    NEVER
}
