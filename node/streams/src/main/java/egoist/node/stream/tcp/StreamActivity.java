package egoist.node.stream.tcp;

import egoist.node.stream.route.TrafficClass;
import java.util.concurrent.TimeUnit;

/**
 * Classifies one forwarded TCP connection as interactive, a download, an upload or a two-way transfer, so that the node
 * can choose a suitable route for it. Several times a second, this class samples how many bytes each direction has
 * carried, and whether the network was the bottleneck.
 */
final class StreamActivity {
    /** A stream that carries this much within about a second is a bulk stream, even if nothing limits it. */
    static final long BULK_BYTES = 128 * 1024;

    /** The weight of the previous ticks in the count of recent bytes. */
    private static final double DECAY = 0.75;
    /** A tick with fewer bytes than this is no part of a transfer. */
    private static final long SMALL_BYTES = 4096;
    /** A stream is interactive once it has carried data, but no bulk data, in this many ticks. */
    private static final int QUIET_TICKS = 4;

    /** How long a direction counts as bulk after it last carried bulk data. */
    private static final long BULK_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** The ticks after which an application that does not read has paused its transfer, instead of slowing it. */
    private static final int PAUSED_TICKS = 8;

    private final EntryStream stream;
    private final Half down;
    private final Half up;
    private final long beganNanos;
    private TrafficClass traffic;
    private int quietTicks;

    /** One direction of the stream. */
    private static final class Half {
        private long total;
        private long bytes;
        private double recent;
        private boolean limited;
        private int blockedTicks;
        private long bulkNanos;

        private Half(long now) {
            bulkNanos = now - BULK_NANOS;
        }

        private void sample(long position, boolean queued, boolean readerBlocked, long now) {
            bytes = position - total;
            total = position;
            recent = DECAY * recent + (double) bytes;
            limited = queued && !readerBlocked && total >= TransferGauge.TRANSFER_BYTES;
            blockedTicks = !readerBlocked ? 0 : bytes > 0 ? 1 : Math.min(PAUSED_TICKS, blockedTicks + 1);
            bulkNanos = limited || recent >= BULK_BYTES ? now : bulkNanos;
        }

        private boolean isBulk(long now) {
            return now - bulkNanos < BULK_NANOS;
        }

        private boolean isTransferring() {
            return limited || bytes >= SMALL_BYTES || (blockedTicks > 0 && blockedTicks < PAUSED_TICKS);
        }
    }

    /**
     * Starts to observe a new stream.
     *
     * @param expected the class that the stream has until its own traffic shows another
     */
    StreamActivity(EntryStream stream, TrafficClass expected, long now) {
        this.stream = stream;
        this.traffic = expected;
        this.down = new Half(now);
        this.up = new Half(now);
        this.beganNanos = now;
    }

    void sample(long now) {
        TransferGauge gauge = stream.gauge;
        down.sample(
                stream.receivedBytes(),
                stream.receiving.isOpen() && gauge.isInboundQueued(now),
                gauge.isReadBlocked(),
                now);
        long acknowledged = stream.sending.acknowledged();
        up.sample(
                acknowledged,
                !stream.isFinished() && gauge.isOutboundQueued(acknowledged),
                gauge.isPeerReadBlocked(),
                now);
        if (down.isBulk(now) || up.isBulk(now)) {
            traffic = !up.isBulk(now)
                    ? TrafficClass.DOWNLOAD
                    : down.isBulk(now) ? TrafficClass.DUPLEX : TrafficClass.UPLOAD;
            quietTicks = 0;
        } else if (down.bytes + up.bytes > 0) {
            quietTicks = Math.min(QUIET_TICKS, quietTicks + 1);
            traffic = isInteracting(now) ? TrafficClass.INTERACTIVE : traffic;
        }
    }

    TrafficClass traffic() {
        return traffic;
    }

    /** Returns whether the stream has carried little for a while, and has done so again in the latest tick. */
    boolean isInteracting(long now) {
        return quietTicks == QUIET_TICKS && now - beganNanos >= BULK_NANOS && down.bytes + up.bytes > 0;
    }

    /** Returns whether so little is in flight that the stream's packets do not wait for each other. */
    boolean isThin() {
        return down.recent + up.recent < TransferGauge.TRANSFER_BYTES && !down.limited && !up.limited;
    }

    // The methods below describe the latest tick, in the directions of the stream's class.

    long bytes() {
        return (traffic == TrafficClass.UPLOAD ? 0 : down.bytes) + (traffic == TrafficClass.DOWNLOAD ? 0 : up.bytes);
    }

    boolean isLimited() {
        return (traffic != TrafficClass.UPLOAD && down.limited) || (traffic != TrafficClass.DOWNLOAD && up.limited);
    }

    boolean isTransferring() {
        return (traffic != TrafficClass.UPLOAD && down.isTransferring())
                || (traffic != TrafficClass.DOWNLOAD && up.isTransferring());
    }
}
