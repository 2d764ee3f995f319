package egoist.sim.report.compare.internal;

/** A column that stands beside the outcome of an answer, because the outcome alone would mislead. */
public enum Beside {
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
    CONTROL("kbit/s", "control_kbits_per_s", 2, "control traffic of a peer");

    final String heading;

    /** The name in CSV and JSON. */
    final String field;

    final int decimals;
    final String meaning;

    Beside(String heading, String field, int decimals, String meaning) {
        this.heading = heading;
        this.field = field;
        this.decimals = decimals;
        this.meaning = meaning;
    }
}
