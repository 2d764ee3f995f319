package egoist.node.stream.tcp;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether the network or an application limits the speed of a forwarded TCP connection.
 *
 * <p>Each of the connection's two nodes appends a short <em>report</em> to its acknowledgements. The report holds the
 * node's clock in milliseconds (32 bits), and flags (8 bits) that say, for example, whether the node's writes are
 * blocked. Reports travel in order with the data, and their clock values show the receiver how much longer one report
 * took than another. If a report takes much longer than the fastest one on the same route, data were queued on the
 * route or had to be retransmitted. Such delays and blocked writes show that the network is the limit. Another flag
 * says that an application is the limit, because it does not read its data.
 *
 * <p>The reports are needed because Java cannot read TCP's counters. On a route through a relay, those counters would
 * anyway describe only the hop to the relay. Blocked writes alone would not be enough evidence, because a relay's
 * buffers can absorb many megabytes before a write blocks. The network counts as the limit only while the receiving
 * application keeps reading.
 *
 * <p>This class also counts the reports that take over 150 ms longer than the fastest one. If the connection carries
 * little data, the code that selects routes treats each such report as a sign that TCP had to retransmit a lost packet.
 */
final class TransferGauge {
    /** A delay beyond the shortest one that is taken for a retransmission. */
    static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(150);
    /** A stream that carries this much in a tick, or in one piece, is transferring data. */
    static final int TRANSFER_BYTES = FrameType.MAX_BODY;

    private static final int REPORT_BYTES = Integer.BYTES + 1;

    /** The sender is transferring data, and reports at every tick until it stops. */
    private static final int SENDING = 1;
    /** The network does not accept the sender's data. */
    private static final int WRITE_BLOCKED = 2;
    /** The sender's application does not accept the data that it receives. */
    private static final int READ_BLOCKED = 4;
    /** A report has arrived since the sender's previous one, in time or late. */
    private static final int ECHO_IN_TIME = 8;

    private static final int ECHO_LATE = 16;
    /** The data that the sender of the report is waiting for are queued on the route. */
    private static final int INBOUND_QUEUED = 32;

    /** The sender waits for an acknowledgement that is held up behind data, and needs it on another circuit. */
    private static final int STARVED = 64;

    /** The age of the latest report from a sender at which the next one is overdue: two ticks. */
    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The ticks after which unacknowledged data count as queued. A receiver of few data acknowledges only once a second. */
    private static final int QUEUED_TICKS = 9;
    /** The shortest delay is raised by one part in this many, so that the drift of two clocks is no delay. */
    private static final int DRIFT = 1000;

    /** The bytes sent up to each of the latest ticks, newest first. */
    private final long[] sent = new long[QUEUED_TICKS + 1];

    private int flags;
    private int echo;
    private boolean starved;
    private int peerFlags;
    private boolean calibrated;
    private int peerMillis;
    /** When the latest report would have arrived with the shortest delay seen on this route. */
    private long peerNanos;

    private Deliveries deliveries = Deliveries.NONE;

    /** The numbers of reports that arrived in each direction, and of those that were late. */
    record Deliveries(int inbound, int inboundLate, int outbound, int outboundLate) {
        static final Deliveries NONE = new Deliveries(0, 0, 0, 0);
    }

    /** Records this end's state at a tick, and returns whether a report is due. */
    boolean tick(long sentBytes, boolean writeBlocked, boolean readBlocked, boolean receiving, long now) {
        boolean sending = writeBlocked || sentBytes - sent[0] >= TRANSFER_BYTES;
        System.arraycopy(sent, 0, sent, 1, sent.length - 1);
        sent[0] = sentBytes;
        int before = flags;
        flags = (sending ? SENDING : 0) | (writeBlocked ? WRITE_BLOCKED : 0) | (readBlocked ? READ_BLOCKED : 0);
        flags |= receiving && isInboundQueued(now) ? INBOUND_QUEUED : 0;
        return sending || flags != before;
    }

    /** Returns whether these data begin a transfer, so that a report must precede them. */
    boolean beginsTransfer(int length) {
        boolean begins = length >= TRANSFER_BYTES && (flags & SENDING) == 0;
        flags |= begins ? SENDING : 0;
        return begins;
    }

    /**
     * Records whether this end waits for an acknowledgement that is held up behind data, and returns whether that has
     * changed.
     */
    boolean setStarved(boolean now) {
        boolean changed = starved != now;
        starved = now;
        return changed;
    }

    boolean isPeerStarved() {
        return peerIs(STARVED);
    }

    /** Returns an acknowledgement with a report, and with the step in which this end wants its own data acknowledged. */
    Output acknowledgement(long received, int step, long now) {
        ByteBuffer body = ByteBuffer.allocate(Long.BYTES + REPORT_BYTES + Integer.BYTES)
                .putLong(received)
                .putInt((int) TimeUnit.NANOSECONDS.toMillis(now))
                .put((byte) (flags | echo | (starved ? STARVED : 0)))
                .putInt(step);
        echo = 0;
        return Output.of(FrameType.ACK, body.array());
    }

    /** Reads the report of an acknowledgement that arrived on the current circuit. */
    void read(ByteBuffer report, long now) {
        if (report.remaining() < REPORT_BYTES) {
            return;
        }
        int millis = report.getInt();
        long elapsed = TimeUnit.MILLISECONDS.toNanos(millis - peerMillis);
        long expected = peerNanos + elapsed + elapsed / DRIFT;
        peerFlags = report.get();
        peerMillis = millis;
        peerNanos = calibrated && now - expected > 0 ? expected : now;
        if (calibrated) {
            boolean late = now - peerNanos > LATE_NANOS;
            echo = late ? ECHO_LATE : ECHO_IN_TIME;
            deliveries = new Deliveries(
                    deliveries.inbound + 1,
                    deliveries.inboundLate + (late ? 1 : 0),
                    deliveries.outbound + (peerIs(ECHO_IN_TIME | ECHO_LATE) ? 1 : 0),
                    deliveries.outboundLate + (peerIs(ECHO_LATE) ? 1 : 0));
        }
        calibrated = true;
    }

    /** Forgets the delays of the previous route. */
    void routeChanged(long now) {
        calibrated = false;
        peerNanos = now;
        echo = 0;
        deliveries = Deliveries.NONE;
    }

    private boolean peerIs(int flag) {
        return (peerFlags & flag) != 0;
    }

    /** Returns whether the other end has data that the network has not delivered in time. */
    boolean isInboundQueued(long now) {
        return peerIs(SENDING) && (peerIs(WRITE_BLOCKED) || now - peerNanos > OVERDUE_NANOS);
    }

    /** Returns whether this end has data that the network has not delivered in time. */
    boolean isOutboundQueued(long acknowledged) {
        return (flags & WRITE_BLOCKED) != 0
                || (peerIs(INBOUND_QUEUED) && sent[0] > acknowledged)
                || sent[QUEUED_TICKS] - acknowledged >= TRANSFER_BYTES;
    }

    boolean isReadBlocked() {
        return (flags & READ_BLOCKED) != 0;
    }

    boolean isPeerReadBlocked() {
        return peerIs(READ_BLOCKED);
    }

    /** Returns the reports counted since the previous call. */
    Deliveries takeDeliveries() {
        Deliveries counted = deliveries;
        deliveries = Deliveries.NONE;
        return counted;
    }
}
