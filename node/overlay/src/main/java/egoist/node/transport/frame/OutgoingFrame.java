package egoist.node.transport.frame;

/**
 * A length-prefixed message that waits to be sent to another node, with the properties that decide how it is queued and
 * rate-limited.
 *
 * @param frame the length header and the body
 * @param kind the name under which the frame is counted
 * @param floodOrigin the local id of an announcement's origin, whose newer announcement may replace this one in the
 *     queue; -1 for other frames
 * @param paced whether the rate limit on control traffic applies
 * @param ofLink whether the frame belongs to an overlay link, which has priority when connections are scarce
 * @param queuedNanos when the frame entered its current queue, as a {@code WallClock.nanos} value
 * @param written runs when the frame has been written, but not if it is dropped
 */
public record OutgoingFrame(
        byte[] frame, String kind, int floodOrigin, boolean paced, boolean ofLink, long queuedNanos, Runnable written) {
    private OutgoingFrame(byte[] body, String kind, int floodOrigin, boolean paced, boolean ofLink) {
        this(Frames.of(body), kind, floodOrigin, paced, ofLink, 0, OutgoingFrame::nothing);
    }

    private static void nothing() {}

    public static OutgoingFrame of(byte[] body, String kind) {
        return new OutgoingFrame(body, kind, -1, true, false);
    }

    /** Creates the frame of an announcement, which a newer one from the same origin may replace in the queue. */
    public static OutgoingFrame flood(byte[] body, String kind, int origin) {
        return new OutgoingFrame(body, kind, origin, true, false);
    }

    /**
     * Creates a frame that bypasses the rate limit. This is for probes, for closing a connection, and for messages
     * between policies, which have a limit of their own.
     */
    public static OutgoingFrame urgent(byte[] body, String kind) {
        return new OutgoingFrame(body, kind, -1, false, false);
    }

    /**
     * Creates a frame that maintains an overlay link, such as a keep-alive. It bypasses the rate limit and has
     * priority when connections are scarce.
     */
    public static OutgoingFrame ofLink(byte[] body, String kind) {
        return new OutgoingFrame(body, kind, -1, false, true);
    }

    /** Returns a copy stamped with the time at which it enters a queue. */
    public OutgoingFrame queuedAt(long nanos) {
        return new OutgoingFrame(frame, kind, floodOrigin, paced, ofLink, nanos, written);
    }

    /** Returns a copy that keeps its place in the queue, and that no other frame replaces. */
    public OutgoingFrame inOrder() {
        return new OutgoingFrame(frame, kind, -1, paced, ofLink, queuedNanos, written);
    }

    /** Returns a copy that runs {@code action} after it has been written. */
    public OutgoingFrame then(Runnable action) {
        return new OutgoingFrame(frame, kind, floodOrigin, paced, ofLink, queuedNanos, action);
    }
}
