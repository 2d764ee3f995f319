package egoist.node.stream;

import egoist.node.stream.way.Way;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The order in which one stream tries the ways to its exit. If a way does not answer in time, the next is tried beside it. After
 * all, each is tried again with growing pauses, because on a busy machine a first handshake may fail or take too long. Plain logic
 * without clocks.
 */
final class RouteAttempts {
    /** Shortest time before a way is tried again. */
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Deque<Try> fresh;
    private final Deque<Try> tried = new ArrayDeque<>();
    private long nextNanos;

    /**
     * A way to try.
     *
     * @param patienceNanos time after which the next way is tried as well
     */
    record Try(Way way, long patienceNanos) {}

    /** @param ways the best first */
    RouteAttempts(List<Try> ways, long nowNanos) {
        this.fresh = new ArrayDeque<>(ways);
        this.nextNanos = nowNanos;
    }

    /**
     * The way to try at this time, or null.
     *
     * @param idle whether all former ones have failed, so that a new one need not wait
     */
    @Nullable
    Way next(long nowNanos, boolean idle) {
        boolean due = nowNanos - nextNanos >= 0;
        Try next = due || idle ? fresh.poll() : null;
        next = next == null && due ? tried.poll() : next;
        if (next == null) {
            return null;
        }
        long patience = next.patienceNanos;
        nextNanos = nowNanos + (fresh.isEmpty() ? Math.max(patience, AGAIN_NANOS) : patience);
        exclude(next.way);
        tried.addLast(new Try(next.way, Math.max(2 * patience, AGAIN_NANOS)));
        return next.way;
    }

    /** Tries a way at once, because only a circuit by it broke. */
    void atOnce(Way way) {
        exclude(way);
        fresh.addFirst(new Try(way, AGAIN_NANOS));
    }

    /** That way would fail again. */
    void exclude(Way way) {
        fresh.removeIf(one -> one.way.equals(way));
        tried.removeIf(one -> one.way.equals(way));
    }

    boolean isEmpty() {
        return fresh.isEmpty() && tried.isEmpty();
    }
}
