package egoist.sim.measure;

import java.util.Set;

/**
 * The names of the results that describe how an overlay recovers from an injected fault, such as a partition. They
 * include the worst share of pairs of peers without a path, and the time until recovery.
 */
public final class RecoveryMeasures {
    public static final String WORST = "worst-unreachable-share";
    public static final String RECOVERY = "recovery-s";

    /** It is 1 if the run ended before it had recovered, so that {@link #RECOVERY} is a lower bound, and otherwise 0. */
    public static final String UNRECOVERED = "unrecovered-share";

    public static final String BEFORE = "pre-fault-unreachable-share";

    /**
     * The four names above. Users' programs could use them before Egoist did. If a program does, the simulation reports
     * none of Egoist's own four results.
     */
    public static final Set<String> ALL = Set.of(WORST, RECOVERY, UNRECOVERED, BEFORE);

    /**
     * The name of the time series of the share of pairs without a path. Each value holds from the second in its {@code
     * at} field on. It is written to {@code outages.csv} instead of {@code measures.csv}. No user's measure can have
     * this name.
     */
    public static final String SERIES = "outages:";

    private RecoveryMeasures() {}
}
