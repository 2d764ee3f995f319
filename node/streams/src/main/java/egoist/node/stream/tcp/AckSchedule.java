package egoist.node.stream.tcp;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a node acknowledges the data that it receives for a forwarded TCP connection. The sending node keeps all
 * data until they are acknowledged, and says after how many bytes it wants each acknowledgement. A timer acknowledges
 * smaller amounts after about a second.
 */
final class AckSchedule {
    private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private int step = SendWindow.MAX_STEP;
    private long position;
    private long sentNanos;

    /**
     * Reads the step: the number of bytes after which the sender wants an acknowledgement. The answer to a
     * {@link FrameType#RESUME} has none.
     */
    void readStep(ByteBuffer rest) {
        if (rest.remaining() >= Integer.BYTES) {
            step = Math.max(1, Math.min(SendWindow.MAX_STEP, rest.getInt()));
        }
    }

    boolean isDue(long received) {
        return received - position >= step;
    }

    /** Returns whether a tick should acknowledge less than a step. */
    boolean isDueAtTick(long received, long now) {
        return received - position >= TransferGauge.TRANSFER_BYTES
                || (received > position && now - sentNanos >= DELAY_NANOS);
    }

    void sent(long received, long now) {
        position = received;
        sentNanos = now;
    }
}
