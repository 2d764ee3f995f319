package egoist.sim.result;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The kinds of caveat that the simulator shows with its results, such as missing simulations or too few random seeds.
 * Caveats are shown in the order of these constants, and {@code RankingNotes} decides which are important enough for
 * the short output. Result files store the names of the constants, so a constant must not be renamed.
 */
public enum NoteKind {
    // The run and the comparison
    MISSING_RESULTS,
    IGNORED_QUESTION,
    /** A setting has no effect. This comes early, so that other notes do not displace it from the short output. */
    NO_EFFECT,
    DIFFERENT_RUNS,
    LATE_JOINS,
    /** No node of a data file is both a sender and a receiver. */
    NO_COMMON_NODE,
    /** The nodes of a data file were given to random peers, or some are not used. */
    MATCHED_NAMES,
    /** Some delays were not measured. The number in the statement is their share in per cent. */
    ESTIMATED_DELAYS,
    /** A bare number stands for a share, but may have meant per cent. */
    BARE_SHARE,
    /** A fault may hit other peers than were meant. */
    FAULT_PEERS,
    /** A run has no results on its recovery from a fault. */
    NO_BASELINE,
    /** The machine or the network has distorted a live simulation. */
    DISTORTED,

    // The compared values
    /** A shortfall in delivery fails a comparison although it is not significant. */
    FAILING_SHORTFALL,
    /** The order of the means may mislead, in a way that no column shows. */
    DOUBTFUL_ORDER,
    NO_PATH,
    UNSETTLED,
    SMALL_PENALTY,
    UNRANKED,
    /** A value is ranked although it delivers less than another. */
    EXCUSED,
    SKIPPED_MESSAGES,
    SOURCE_DOWN,
    CUT_OFF,
    FEW_SEEDS,

    // The terms on which policies compete
    TWO_WAY_LINKS,
    /** With k = 1, a policy with two-way links has twice its share. */
    UNHALVED_LINK,
    FIRST_LINKS,
    /** A k that the scenario sets has removed links of its start. */
    START_CUT,
    /** What a policy or a forwarding rule knows by design. */
    KNOWLEDGE,
    LOST_LINKS,
    FEWER_LINKS,
    RING,
    SMALL_RING,

    // Policies that do not work as intended
    SMALL_DEGREE,
    FULL_PEERS,
    NO_ROOM,
    JOIN_ORDER,
    SLOW_DECISION,
    /** A speed-up makes the network look slower to a policy. */
    FAST_CLOCK,
    RELAY_LIMIT,
    EXCEEDED_LIMIT,
    /** A policy lacks an input, or gets one that it has not asked for. */
    POLICY_INPUT,

    // The scenario and the measurements
    UNSEEN_FAULT,
    /** A timeout, or the wait before the first links, ends before some replies can arrive. */
    SHORT_TIMEOUT,
    /** A forwarding rule knows of departures earlier than a real peer could. */
    FORESIGHT,
    OVERLOAD,
    SAMPLED_SOURCES,
    ESTIMATE,
    UNMEASURED,
    UNLISTED_MESH,
    /** Text from a network model, from a user's program or from another version. Its effect is unknown. */
    OTHER,
    NO_QUESTION,

    /** What a timed fault did. A ranking states this separately from its notes. */
    FAULT_EFFECT,

    // Not shown with a ranking
    /** An explanation of the result files. */
    BACKGROUND,
    /** The warning that live simulations had too little processor time. */
    BUSY_MACHINE,
    /** Any other warning on live simulations. */
    LIVE_WARNING;

    /** The kinds whose remedy may propose values for scenario keys. A test applies the proposal of each kind. */
    public static final Set<NoteKind> WITH_SETTINGS = Set.of(
            DIFFERENT_RUNS,
            LATE_JOINS,
            NO_PATH,
            UNSETTLED,
            SMALL_PENALTY,
            SKIPPED_MESSAGES,
            CUT_OFF,
            FEW_SEEDS,
            RING,
            SMALL_DEGREE,
            FULL_PEERS,
            JOIN_ORDER,
            SLOW_DECISION,
            RELAY_LIMIT,
            UNSEEN_FAULT,
            SHORT_TIMEOUT,
            OVERLOAD,
            UNLISTED_MESH,
            NO_QUESTION);

    /**
     * Returns a note of this kind on all simulations and results. Its statement starts in lower case, and has no final
     * full stop.
     */
    public Note note(String statement) {
        return note(new Note.Statement(statement, List.of(), ""));
    }

    /** Returns a note whose statement has a number, so that notes which differ only in that number can be merged. */
    public Note note(String before, int number, String after) {
        return note(new Note.Statement(before, List.of(number), after));
    }

    Note note(Note.Statement statement) {
        return new Note(this, statement, Remedy.NONE, "", Note.Scope.ALL);
    }

    /** Returns the name in JSON, such as {@code no-path}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether a run prints such a note as a warning, even with {@code --quiet}. */
    public boolean isWarning() {
        return this == BUSY_MACHINE || this == LIVE_WARNING;
    }

    /**
     * Returns whether the stored note covers the whole run, so that a ranking must compute its own note for the
     * simulations that it shows.
     */
    public boolean isRecomputed() {
        return this == RING || this == SMALL_RING || this == FEWER_LINKS;
    }
}
