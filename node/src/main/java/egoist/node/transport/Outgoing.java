package egoist.node.transport;

/**
 * One frame to send.
 *
 * @param frame length and body
 * @param kind name for the counters
 * @param floodOrigin origin of an announcement, which a newer one may replace in the queue; -1 for other frames
 * @param paced whether the rate of control traffic applies
 * @param ofLink whether it belongs to an overlay link, which has priority when connections are scarce
 * @param queuedNanos when it entered its present queue, on the scale of {@link WallClock#nanos}
 * @param written runs when the frame was written, but not if it was dropped
 */
record Outgoing(
        byte[] frame, String kind, int floodOrigin, boolean paced, boolean ofLink, long queuedNanos, Runnable written) {
    private Outgoing(byte[] body, String kind, int floodOrigin, boolean paced, boolean ofLink) {
        this(Frames.of(body), kind, floodOrigin, paced, ofLink, 0, Outgoing::nothing);
    }

    private static void nothing() {}

    static Outgoing of(byte[] body, String kind) {
        return new Outgoing(body, kind, -1, true, false);
    }

    /** An announcement that a newer one of its origin may replace. */
    static Outgoing flood(byte[] body, String kind, int origin) {
        return new Outgoing(body, kind, origin, true, false);
    }

    /** Probes and good-byes, which do not wait for the rate limit. */
    static Outgoing urgent(byte[] body, String kind) {
        return new Outgoing(body, kind, -1, false, false);
    }

    /** Keep-alives and handshakes. They do not wait either, and have priority when connections are scarce. */
    static Outgoing ofLink(byte[] body, String kind) {
        return new Outgoing(body, kind, -1, false, true);
    }

    /** The same frame as it enters a queue. */
    Outgoing queuedAt(long nanos) {
        return new Outgoing(frame, kind, floodOrigin, paced, ofLink, nanos, written);
    }

    /** The same with an action after writing. */
    Outgoing then(Runnable action) {
        return new Outgoing(frame, kind, floodOrigin, paced, ofLink, queuedNanos, action);
    }
}
