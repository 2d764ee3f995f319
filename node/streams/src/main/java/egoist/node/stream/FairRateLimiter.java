package egoist.node.stream;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A token bucket that divides a relay's bandwidth limit equally among the relay's clients, and each client's share
 * equally among that client's connections. The caller supplies the time. The class is not thread-safe.
 *
 * <p>The algorithm is start-time fair queueing (Goyal, Vin and Cheng, SIGCOMM 1996). A connection asks to send its data
 * in small <em>pieces</em>. Each piece gets a virtual start time, which is the virtual end time of the connection's
 * previous piece. Pieces are sent in the order of their start times. After an idle period, a connection's next piece is
 * instead placed near the front of the queue. A keystroke therefore overtakes the waiting pieces of downloads, however
 * many downloads are running.
 *
 * <p>UDP datagrams are never queued. A datagram is sent at once, and its size is recorded as a debt of its sender. The
 * debt then waits in the queue as if it were data, and is paid with tokens when its turn comes. While the debt is too
 * large, the sender's further datagrams are dropped. A client that sends both TCP and UDP traffic gets half of its
 * share for each.
 *
 * @param <K> identifies a client
 */
final class FairRateLimiter<K> {
    private static final double NANOS = 1e9;

    /** A piece should take this long at the full rate. Shorter pieces would cost more CPU time than they save delay. */
    private static final double PIECE_SECONDS = 0.01;

    private static final int MIN_PIECE_BYTES = 512;

    /** A flow of datagrams may owe one part in this many of the bucket. */
    private static final int DEBT_SHARE = 4;

    private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Queue<Piece<K>> waiting = new PriorityQueue<>(Comparator.comparingLong(piece -> piece.start));

    /** The pieces that pay for datagrams. No thread waits for them. */
    private final Queue<Piece<K>> debts = new PriorityQueue<>(Comparator.comparingLong(piece -> piece.start));

    /** The number of queued pieces of each group that has any. */
    private final Map<Group<K>, Integer> backlogs = new HashMap<>();

    private final Map<Object, Flow<K>> datagramFlows = new HashMap<>();

    /** The virtual clock: the latest start of a granted piece. */
    private long clock;

    private volatile int pieceBytes;
    private double bytesPerSecond;
    private double burst;
    private double tokens;

    private long lastNanos;
    private long forgotNanos;

    /** A client's circuits, or its flows of datagrams. */
    private record Group<K>(K client, boolean datagrams) {}

    /** One direction of a circuit, or of the datagrams between two members. */
    static final class Flow<K> {
        private final Group<K> group;
        private final Runnable wake;

        /** Where the flow's latest piece ends on the virtual clock. */
        private long end = Long.MIN_VALUE;

        /** The bytes of datagrams that have been sent and not paid for. */
        private int debt;

        /**
         * Creates the flow of a circuit that has sent nothing.
         *
         * @param wake is run when a piece of the flow is granted; must not block
         */
        Flow(K client, Runnable wake) {
            this(new Group<>(client, false), wake);
        }

        private Flow(Group<K> group, Runnable wake) {
            this.group = group;
            this.wake = wake;
        }
    }

    /** A flow's request to send a number of bytes, which either waits for tokens or has been granted. */
    static final class Piece<K> {
        private final Flow<K> flow;
        private final int bytes;
        private final long start;
        private boolean served;

        private Piece(Flow<K> flow, int bytes, long start) {
            this.flow = flow;
            this.bytes = bytes;
            this.start = start;
        }

        void wake() {
            flow.wake.run();
        }

        boolean isServed() {
            return served;
        }
    }

    /**
     * Creates a limiter with a full bucket.
     *
     * @param burst the size of the bucket in bytes
     */
    FairRateLimiter(double bytesPerSecond, double burst, long nowNanos) {
        this.lastNanos = nowNanos;
        this.forgotNanos = nowNanos;
        rate(bytesPerSecond, burst);
        this.tokens = burst;
    }

    /** Sets the sustained rate and the number of bytes that may be sent in one burst. */
    void rate(double perSecond, double atOnce) {
        bytesPerSecond = perSecond;
        burst = atOnce;
        pieceBytes = (int) Math.max(MIN_PIECE_BYTES, Math.min(atOnce, PIECE_SECONDS * perSecond));
    }

    /** Returns the most bytes that a flow should request at once. Needs no lock. */
    int pieceBytes() {
        return pieceBytes;
    }

    /**
     * Grants a datagram at once or not at all.
     *
     * @param key identifies the datagram's flow among those of all clients
     */
    boolean takeNow(K client, Object key, int bytes, long nowNanos) {
        serve(nowNanos);
        if (nowNanos - forgotNanos > FORGET_NANOS) {
            forgotNanos = nowNanos;
            datagramFlows.values().removeIf(flow -> flow.debt == 0);
        }
        Flow<K> flow = datagramFlows.computeIfAbsent(key, unused -> new Flow<>(new Group<>(client, true), () -> {}));
        if (flow.debt >= burst / DEBT_SHARE) {
            return false;
        }
        if (flow.debt == 0) {
            enqueue(flow, Math.min(bytes, pieceBytes));
        }
        flow.debt += bytes;
        serve(nowNanos);
        return true;
    }

    private void refill(long nowNanos) {
        double accrued = (nowNanos - lastNanos) / NANOS * bytesPerSecond;
        tokens = Math.min(burst, tokens + accrued);
        lastNanos = nowNanos;
    }

    Piece<K> enqueue(Flow<K> flow, int bytes) {
        // A byte costs a flow as many ticks as its client has busy flows, so a client gains nothing by opening more.
        int kinds = backlogs.containsKey(new Group<>(flow.group.client, !flow.group.datagrams)) ? 2 : 1;
        long ticksPerByte = (long) kinds * backlogs.merge(flow.group, 1, Integer::sum);
        Piece<K> piece = new Piece<>(flow, bytes, Math.max(flow.end, clock - ticksPerByte * MIN_PIECE_BYTES));
        flow.end = piece.start + ticksPerByte * bytes;
        (flow.group.datagrams ? debts : waiting).add(piece);
        return piece;
    }

    /** Returns the piece of a circuit that is granted next, or null if none is waiting. */
    @Nullable
    Piece<K> next() {
        return waiting.peek();
    }

    /**
     * Grants the waiting requests for which there are tokens. Returns the nanoseconds until the next request can be
     * granted, or 0 if none is waiting.
     */
    long serve(long nowNanos) {
        refill(nowNanos);
        while (tokens > 0 && !(waiting.isEmpty() && debts.isEmpty())) {
            boolean debtFirst =
                    waiting.isEmpty() || (!debts.isEmpty() && debts.element().start < waiting.element().start);
            Piece<K> piece = (debtFirst ? debts : waiting).remove();
            Flow<K> flow = piece.flow;
            backlogs.computeIfPresent(flow.group, (group, pieces) -> pieces == 1 ? null : pieces - 1);
            clock = Math.max(clock, piece.start);
            tokens -= piece.bytes;
            piece.served = true;
            piece.wake();
            flow.debt -= debtFirst ? piece.bytes : 0;
            if (flow.debt > 0) {
                enqueue(flow, Math.min(flow.debt, pieceBytes));
            }
        }
        return waiting.isEmpty() ? 0 : (long) Math.ceil((1 - tokens) / bytesPerSecond * NANOS);
    }
}
