package egoist.sim.report.compare;

import egoist.sim.report.NumberText;

/**
 * The extra columns that a ranking table shows beside the compared result, because that result alone could mislead. For
 * example, the delivery time of messages is shown with the share of messages that were delivered, and with the traffic
 * that they caused.
 */
public enum ExtraColumns {
    DELIVERED("delivered %", "delivered_percent", 2, "receivers that get a message, or pairs that have a path"),
    SKIPPED("skipped %", "skipped_percent", 2, "messages that were due but not published; they count as not delivered"),
    NO_PATH("no path %", "no_path_percent", 2, "pairs without a path"),
    COPIES(
            "copies",
            "copies",
            2,
            "bytes that peers and relays receive, in multiples of the message for each subscriber"),
    KBYTES("kB", "received_kbytes", 1, "received by a peer for each message"),
    KBYTES_PER_SECOND("kB/s", "sent_kbytes_per_s", 1, "sent by a peer for messages"),
    CONTROL("kbit/s", "control_kbits_per_s", 2, "control traffic of a peer"),
    MAX_LINKS(
            "max links",
            "max_in_degree",
            0,
            "the most links that lead to one peer at the end, as a mean over the seeds"),
    REPLACED("replaced %", "replaced_percent", 1, "the links of 'start' that are gone at the end of a run"),
    WORST(
            "peak no path %",
            "worst_no_path_percent", 2, "the mean of the seeds' greatest shares of pairs without a path after a fault"),
    RECOVERY(
            "recovery (s)",
            "recovery_s",
            1,
            "the time from the last start or end of a fault until no more paths are missing than before it"),
    UNRECOVERED(
            "unrecovered %", "unrecovered_percent", 0, "seeds that ended first, which make that time a lower bound"),
    BEFORE("no path before %", "no_path_before_percent", 2, "pairs without a path just before the first fault"),
    SOURCE_DOWN("source down %", "source_down_percent", 2, "the skipped messages for which no source was running"),
    LOST(
            "lost %",
            "lost_percent", 2, "messages that missed their deadline; the mean leaves them out, unless it is cut off");

    final String heading;

    /** The name in CSV and JSON. */
    final String field;

    private final int decimals;
    final String meaning;

    ExtraColumns(String heading, String field, int decimals, String meaning) {
        this.heading = heading;
        this.field = field;
        this.decimals = decimals;
        this.meaning = meaning;
    }

    boolean appliesTo(double mean) {
        return mean > 0 || (mean == 0 && (this == DELIVERED || this == WORST || this == RECOVERY));
    }

    /** Returns whether only a study with faults, churn or losses has this column. */
    boolean isOfFault() {
        return compareTo(WORST) >= 0;
    }

    /**
     * Returns whether only a study with faults, churn or given initial links (the key {@code start}) has this column.
     */
    boolean isOccasional() {
        return this == REPLACED || isOfFault();
    }

    String text(double mean) {
        return NumberText.fixed(mean, decimals);
    }
}
