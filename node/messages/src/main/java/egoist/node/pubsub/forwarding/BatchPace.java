package egoist.node.pubsub.forwarding;

import static egoist.protocol.forwarding.ForwardingRule.CHUNK_BYTES;

import egoist.protocol.forwarding.dissemination.Batch;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how often this node signs and sends a small batch of published messages. Every receiver must verify one
 * signature per batch, and can afford only a limited number per second. The nodes that publish frequently therefore
 * divide that budget among themselves. While this node stays within its share, it signs at once. Otherwise its messages
 * wait a few milliseconds and go out together in one batch. Not thread-safe.
 */
public final class BatchPace {
    /** The signatures that a node checks in a second, at most. */
    static final long CHECKS_PER_SECOND = 4000;

    /** The mean time between the batches of all busy sources. It leaves a tenth of the checks to the others. */
    private static final long SHARED_MICROS = 1_100_000 / CHECKS_PER_SECOND;

    private static final long MAX_WAIT_MICROS = 5_000;
    private static final long BUSY_GAP_MICROS = 2 * MAX_WAIT_MICROS;
    private static final long BUSY_MICROS = 3_000_000;
    private static final long CONGESTED_MICROS = 1_000_000;
    private static final long BURST_MICROS = 20_000;
    private static final int MAX_CHUNKS = 16;

    /** When each other source was last seen to sign in quick succession, the earliest first. */
    private final Map<Integer, Long> busy = new LinkedHashMap<>();

    private long congestedUntilMicros = Long.MIN_VALUE;
    private long nextMicros = Long.MIN_VALUE;

    /** Returns the size up to which queued messages share a batch. The first of them is delivered with the last. */
    public static int maxBytes(long sourceBitsPerSecond) {
        long bytes = sourceBitsPerSecond / Byte.SIZE / (1_000_000 / MAX_WAIT_MICROS);
        return CHUNK_BYTES * (int) Math.max(1, Math.min(MAX_CHUNKS, bytes / CHUNK_BYTES));
    }

    /** Notes a header that another source has signed. */
    void heard(Batch batch, long nowMicros) {
        if (batch.publishedMicros() - batch.previousMicros() < BUSY_GAP_MICROS) {
            busy.remove(batch.source());
            busy.put(batch.source(), nowMicros);
        }
    }

    /** Notes that the queue to a neighbour was full. Headers of small batches would then only lengthen it. */
    void congested(long nowMicros) {
        congestedUntilMicros = nowMicros + CONGESTED_MICROS;
    }

    /**
     * Notes that this node has signed a batch, and returns the earliest time of the next, which may have passed. Each
     * message counts, so a stream that is too fast to be signed singly gets few signatures instead of the most allowed.
     */
    long signed(int messages, long nowMicros) {
        for (var times = busy.values().iterator(); times.hasNext() && times.next() < nowMicros - BUSY_MICROS; ) {
            times.remove();
        }
        long share = nowMicros < congestedUntilMicros
                ? MAX_WAIT_MICROS
                : Math.min(MAX_WAIT_MICROS, SHARED_MICROS * messages * (1 + busy.size()));
        // Full batches do not wait for their time, and must not leave a debt.
        nextMicros = Math.min(nowMicros, Math.max(nextMicros, nowMicros - BURST_MICROS)) + share;
        return nextMicros;
    }
}
