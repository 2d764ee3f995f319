package egoist.node.stream.udp;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Measures the throughput of a TCP connection to another member in one direction, for the command
 * {@code egoist node test}. It sends test messages, and counts the member's replies. About one second's worth of
 * messages is kept in flight. That is enough to saturate the route, yet lets the buffers of a slow route empty before
 * the next measurement.
 */
final class LoadRun {
    /** The maximum number of unanswered messages. */
    static final int MAX_WINDOW = 4096;

    private static final int MIN_WINDOW = 16;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    static final long MAX_DRAIN_NANOS = 3 * SECOND;

    private final boolean upload;
    private final long spanNanos;
    /** The first third of a run is not counted, because TCP is still accelerating. */
    private final long countedNanos;

    private final long endNanos;
    /** The times of the answers in the latest {@link #spanNanos}. */
    private final Deque<Long> answers = new ArrayDeque<>();

    private int unanswered;
    private long counted;

    LoadRun(boolean upload, long durationNanos, long roundTripNanos, long now) {
        this.upload = upload;
        this.spanNanos = SECOND + 2 * Math.max(0, roundTripNanos);
        this.countedNanos = now + durationNanos / 3;
        this.endNanos = now + durationNanos;
    }

    /** Sends the next message, if one is due. */
    void feed(Carrier carrier, long now) {
        while (!answers.isEmpty()
                && (now - answers.element() > spanNanos || answers.size() > MAX_WINDOW - MIN_WINDOW)) {
            answers.remove();
        }
        if (now - endNanos < 0 && unanswered < MIN_WINDOW + answers.size()) {
            unanswered++;
            carrier.send(new Message.Load(upload));
        }
    }

    void answered(Message.Load answer, long now) {
        if (answer.full() != upload && unanswered > 0) {
            unanswered--;
            answers.add(now);
            counted += now - countedNanos >= 0 && now - endNanos < 0 ? 1 : 0;
        }
    }

    boolean isOver(long now) {
        return now - endNanos >= (unanswered == 0 ? 0 : MAX_DRAIN_NANOS);
    }

    long bytesPerSecond() {
        return Math.round((double) counted * Message.MAX_BYTES * SECOND / (endNanos - countedNanos));
    }
}
