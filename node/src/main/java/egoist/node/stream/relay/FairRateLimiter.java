package egoist.node.stream.relay;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A rate that several share: whoever waits is served in turn, one piece each, however many pieces one of them brings. Told the time, so
 * that it needs no clock. Not safe for use by several threads.
 *
 * @param <K> by whom pieces are brought
 */
final class FairRateLimiter<K> {
    private static final double NANOS = 1e9;

    private final Map<K, Deque<Piece>> waiting = new LinkedHashMap<>();
    private double bytesPerSecond;
    private double burst;
    private double tokens;
    private long lastNanos;

    /** A piece that waits, or had its turn. */
    static final class Piece {
        private final int bytes;
        private boolean served;

        private Piece(int bytes) {
            this.bytes = bytes;
        }

        boolean isServed() {
            return served;
        }
    }

    /** @param burst bytes that pass at once after a rest */
    FairRateLimiter(double bytesPerSecond, double burst, long nowNanos) {
        this.lastNanos = nowNanos;
        rate(bytesPerSecond, burst);
        this.tokens = burst;
    }

    /** From now on so fast. */
    void rate(double perSecond, double atOnce) {
        bytesPerSecond = perSecond;
        burst = atOnce;
    }

    Piece bring(K by, int bytes) {
        Piece piece = new Piece(bytes);
        waiting.computeIfAbsent(by, key -> new ArrayDeque<>()).add(piece);
        return piece;
    }

    /** Serves who may be served now; the nanoseconds until the next may, 0 if nobody waits. */
    long serve(long nowNanos) {
        tokens = Math.min(burst, tokens + (nowNanos - lastNanos) / NANOS * bytesPerSecond);
        lastNanos = nowNanos;
        while (tokens > 0 && !waiting.isEmpty()) {
            Iterator<Map.Entry<K, Deque<Piece>>> first = waiting.entrySet().iterator();
            Map.Entry<K, Deque<Piece>> turn = first.next();
            K next = turn.getKey();
            Deque<Piece> pieces = turn.getValue();
            first.remove();
            Piece piece = pieces.remove();
            piece.served = true;
            tokens -= piece.bytes;
            if (!pieces.isEmpty()) {
                waiting.put(next, pieces); // behind all others
            }
        }
        return waiting.isEmpty() ? 0 : (long) Math.ceil((1 - tokens) / bytesPerSecond * NANOS);
    }
}
