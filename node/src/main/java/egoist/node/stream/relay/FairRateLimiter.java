package egoist.node.stream.relay;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A token bucket that several clients share equally, and the circuits of each client likewise. The caller supplies the time. Not
 * thread-safe.
 *
 * <p>This is start-time fair queueing (Goyal, Vin and Cheng, SIGCOMM 1996). Each piece gets a start on a virtual clock, where the
 * previous piece of its {@link Flow} ends, and pieces are granted in the order of their starts. A flow that has been quiet starts
 * before the present, so a keystroke waits only for the piece that is being paid off, however many downloads there are.
 *
 * @param <K> identifies a client
 */
final class FairRateLimiter<K> {
    private static final double NANOS = 1e9;

    /** A piece should take this long at the full rate. Shorter pieces would cost more CPU time than they save delay. */
    private static final double PIECE_SECONDS = 0.01;

    private static final int MIN_PIECE_BYTES = 512;

    private final Queue<Piece<K>> waiting = new PriorityQueue<>(Comparator.comparingLong(piece -> piece.start));

    /** The waiting pieces of each client that has any. */
    private final Map<K, Backlog> backlogs = new HashMap<>();

    /** The virtual clock: the latest start of a granted piece. */
    private long clock;

    private volatile int pieceBytes;
    private double bytesPerSecond;
    private double burst;
    private double tokens;
    /** The tokens of datagrams while pieces wait or the bucket is empty. They accrue at half the rate. */
    private double reserve;

    private long lastNanos;

    /** The number of a client's waiting pieces, and where the latest ends on the virtual clock. */
    private record Backlog(int pieces, long end) {}

    /** One direction of a circuit. */
    static final class Flow<K> {
        private final K client;
        private final boolean inLine;
        private final Runnable wake;

        /** Where the flow's latest piece ends on the virtual clock. */
        private long end = Long.MIN_VALUE;

        /**
         * Creates a flow that has sent nothing.
         *
         * @param inLine whether the flow's pieces may be large, and wait behind all earlier pieces of its client
         * @param wake is run when a piece of the flow is granted; must not block
         */
        Flow(K client, boolean inLine, Runnable wake) {
            this.inLine = inLine;
            this.client = client;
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
    int pieceBytes(Flow<K> flow) {
        return flow.inLine ? Integer.MAX_VALUE : pieceBytes;
    }

    /**
     * Grants a datagram at once or not at all, because a datagram cannot wait. Datagrams may use whatever the waiting
     * pieces leave, and at least half of the rate.
     */
    boolean takeNow(int bytes, long nowNanos) {
        refill(nowNanos);
        if (tokens <= 0 || !waiting.isEmpty()) {
            if (reserve <= 0) {
                return false;
            }
            reserve -= bytes;
        }
        tokens -= bytes;
        return true;
    }

    private void refill(long nowNanos) {
        double accrued = (nowNanos - lastNanos) / NANOS * bytesPerSecond;
        tokens = Math.min(burst, tokens + accrued);
        reserve = Math.min(burst / 2, reserve + accrued / 2);
        lastNanos = nowNanos;
    }

    Piece<K> enqueue(Flow<K> flow, int bytes) {
        Backlog before = backlogs.getOrDefault(flow.client, new Backlog(0, Long.MIN_VALUE));
        // A byte costs a flow as many ticks as its client has busy flows, so a client gains nothing by opening more.
        long ticksPerByte = flow.inLine ? 1 : before.pieces + 1;
        long earliest = flow.inLine ? Math.max(flow.end, before.end) : flow.end;
        Piece<K> piece = new Piece<>(flow, bytes, Math.max(earliest, clock - ticksPerByte * MIN_PIECE_BYTES));
        flow.end = piece.start + ticksPerByte * bytes;
        backlogs.put(flow.client, new Backlog(before.pieces + 1, flow.end));
        waiting.add(piece);
        return piece;
    }

    /** Returns the piece that is granted next, or null if none is waiting. */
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
        while (tokens > 0 && !waiting.isEmpty()) {
            Piece<K> piece = waiting.remove();
            backlogs.computeIfPresent(
                    piece.flow.client, (client, own) -> own.pieces == 1 ? null : new Backlog(own.pieces - 1, own.end));
            clock = Math.max(clock, piece.start);
            tokens -= piece.bytes;
            piece.served = true;
            piece.wake();
        }
        return waiting.isEmpty() ? 0 : (long) Math.ceil((1 - tokens) / bytesPerSecond * NANOS);
    }
}
