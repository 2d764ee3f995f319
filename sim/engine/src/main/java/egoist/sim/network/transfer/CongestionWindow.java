package egoist.sim.network.transfer;

/**
 * Simulates the congestion window of one TCP connection on a path without loss, as Linux manages it. The window starts
 * at ten segments (RFC 6928), grows by slow start (RFC 5681), and shrinks again while the connection is idle (RFC
 * 2861).
 */
final class CongestionWindow {
    /** The payload of a segment on Ethernet, with TCP timestamps. */
    static final int SEGMENT_BYTES = 1_448;

    static final int INITIAL_BYTES = 10 * SEGMENT_BYTES;

    /** The least amount by which Linux's retransmission timeout exceeds the round-trip time. */
    private static final long TIMEOUT_MARGIN_MICROS = 200_000;

    private long bytes = INITIAL_BYTES;
    private long inFlight;
    /**
     * The largest number of bytes in flight since the connection was last idle. The window grows only as far as it is
     * used.
     */
    private long used;

    private long lastSentMicros;
    private long timeoutMicros = TIMEOUT_MARGIN_MICROS;

    /** Returns the number of bytes that may be sent now. */
    long available(long nowMicros) {
        return size(nowMicros) - inFlight;
    }

    /** Returns whether the connection behaves like a new one. */
    boolean isCold(long nowMicros) {
        return inFlight == 0 && size(nowMicros) == INITIAL_BYTES;
    }

    void sent(long nowMicros, long count, long roundTripMicros) {
        bytes = size(nowMicros);
        used = inFlight == 0 ? count : Math.max(used, inFlight + count);
        inFlight += count;
        lastSentMicros = nowMicros;
        timeoutMicros = roundTripMicros + TIMEOUT_MARGIN_MICROS;
    }

    void acknowledged(long count) {
        inFlight -= count;
        bytes = Math.max(bytes, Math.min(bytes + count, 2 * used));
    }

    /** Returns the window, halved for each timeout that an idle connection has waited. */
    private long size(long nowMicros) {
        if (inFlight > 0) {
            return bytes;
        }
        long halvings = Math.min((nowMicros - lastSentMicros) / timeoutMicros, Long.SIZE - 1);
        return Math.max(INITIAL_BYTES, bytes >> halvings);
    }
}
