package egoist.sim.measure;

/**
 * One named numeric result of a simulation, such as the churn rate or the time that a broadcast takes. Results of this
 * kind supplement the main results, and are written to {@code measures.csv}.
 *
 * @param name the name, with its unit if it has one: {@code churn-per-s}
 * @param at distinguishes several values of one measure, such as quantiles or message types; otherwise empty
 * @param value NaN if the measure does not apply
 */
public record Measured(String name, String at, double value) {
    /** Name of the measure that counts the samples left out of means because fewer than two peers were present. */
    public static final String LEFT_OUT = "samples-left-out";

    /**
     * Name of the measure that counts the links that peers running a user's policy gave up to the ring that keeps the
     * overlay connected. The count is taken at the end in mode {@code game}, and is otherwise averaged over the
     * measured samples.
     */
    public static final String RING_LINKS = "ring-links";

    /** Marks a run in which a user's policy never replaced one of the random links that it started with. */
    public static final String KEPT_RANDOM_START = "kept-random-start";

    /** Name of the measure that gives the share of the links of the key {@code start} that the policy has replaced. */
    public static final String REPLACED_SHARE = "replaced-share";

    /** Name of the measure that counts the links of the key {@code start} that peers closed because k had no room for them. */
    public static final String REMOVED_BY_K = "links-removed-by-k";

    /** Name of the measure that counts the links that stayed unopened in mode {@code game}, because peers were full. */
    public static final String WITHOUT_ROOM = "links-without-room";

    /** Name of the measure that counts the peers from which a large simulation in mode {@code game} was measured. */
    public static final String SAMPLED_SOURCES = "sampled-sources";

    /**
     * Name of the measure that gives the standard error of a cost that was estimated from a sample of the peers, in the
     * unit of the cost.
     */
    public static final String SAMPLING_ERROR = "cost-sampling-error";

    /** Creates a measure that has a single value. */
    public Measured(String name, double value) {
        this(name, "", value);
    }
}
