package egoist.sim.measure;

/**
 * One more figure of a replication, beside those every replication has: what churn there was, what liars gained, what an
 * application would get out of the final wiring.
 *
 * @param name of the measurement, with its unit if it has one: {@code churn-per-s}
 * @param at which of several values: a quantile, a kind of message; else empty
 * @param value NaN where it does not apply
 */
public record Measured(String name, String at, double value) {
    /** Samples that have no cost, as fewer than two peers were present, and are left out of means. */
    public static final String LEFT_OUT = "samples-left-out";

    /** Links of a user's own policy that the ring set: at the end of a game, or the mean over a simulation's measured samples. */
    public static final String RING_LINKS = "ring-links";

    /** A measure with one value. */
    public Measured(String name, double value) {
        this(name, "", value);
    }
}
