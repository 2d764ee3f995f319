package egoist.node.stream.internal;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Watches when each direction of a stream last moved, and derives why a stream stands still. */
public final class StreamProgress {
    /** The silence after which a half-closed stream may have to give way at a limit. */
    private static final long HALF_CLOSED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The same for an upload that its service does not read. The end of its client's data would be stuck behind them. */
    private static final long UNREAD_UPLOAD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final StreamEnd stream;

    /** Numbers that grow whenever a direction moves, and the ticks at which they last did. */
    private long inCount;

    private long outCount;
    private long inNanos;
    private long outNanos;

    /** The last tick at which the outgoing direction moved, or had nothing to deliver. */
    private long clearNanos;

    /** The last tick at which data arrived, or none were on their way. */
    private long arrivedNanos;

    StreamProgress(StreamEnd stream, long now) {
        this.stream = stream;
        this.inNanos = now;
        this.outNanos = now;
        this.clearNanos = now;
        this.arrivedNanos = now;
    }

    void tick(long now) {
        long in = stream.receiving.position();
        long out = stream.sentBytes() + stream.sending.acknowledged();
        inNanos = in == inCount ? inNanos : now;
        outNanos = out == outCount ? outNanos : now;
        clearNanos = out == outCount && hasUndelivered() ? clearNanos : now;
        boolean awaited = stream.resumable && stream.receiving.isOpen() && stream.gauge.isInboundQueued(now);
        arrivedNanos = in == inCount && awaited ? arrivedNanos : now;
        inCount = in;
        outCount = out;
    }

    /** Returns whether data of this end are still on their way to the other application. Version 1 acknowledges nothing. */
    boolean hasUndelivered() {
        Attachment out = stream.current;
        boolean inWrite = out != null && out.circuit.isWritingData();
        return inWrite
                || stream.gauge.isPeerReadBlocked()
                || ((stream.resumable || !stream.hasOpened()) && !stream.sending.isAcknowledged());
    }

    /** Returns for how long neither direction has moved. */
    long silentNanos(long now) {
        return Math.min(now - inNanos, now - outNanos);
    }

    /** Returns whether the local application has accepted none of the waiting data for that long. */
    boolean isUnread(long nanos, long now) {
        return stream.receiving.isDelivering() && now - inNanos > nanos;
    }

    /** Returns whether data are queued in a route that works, so that a silence is not the applications' doing. */
    private boolean isInTransit(long now) {
        return stream.isWorking()
                && !stream.receiving.isDelivering()
                && (stream.gauge.isInboundQueued(now) || (hasUndelivered() && !stream.gauge.isPeerReadBlocked()));
    }

    /**
     * Returns for how long the stream has been silent, if a stream to another service may take its place at a limit.
     * Otherwise returns 0.
     */
    public long displaceableNanos() {
        long now = stream.overlay.nanos();
        long silent = silentNanos(now);
        boolean hung = stream.isHalfClosed()
                ? silent >= HALF_CLOSED_NANOS
                : silent >= UNREAD_UPLOAD_NANOS && stream.waitsForService();
        return hung && !stream.isFinished() && !isInTransit(now) ? silent : 0;
    }

    /** Returns why the stream cannot go on, or null if it moves or has nothing to carry. */
    public @Nullable Stall stall() {
        if (stream.isFinished()) {
            return null;
        }
        return stream.hasOpened() ? stallOfOpen(stream.overlay.nanos()) : stream.stallOfOpening();
    }

    private @Nullable Stall stallOfOpen(long now) {
        if (!stream.isWorking()) {
            return stream.hasGap() ? Stall.PREVIOUS_ROUTE : Stall.ROUTE;
        }
        if (stream.isStarved() && stream.sending.window.lacksSecondCircuit()) {
            return Stall.SECOND_CIRCUIT;
        }
        if (isUnread(StreamEnd.SILENCE_NANOS, now)) {
            return Stall.LOCAL_READER;
        }
        if (now - clearNanos > StreamEnd.SILENCE_NANOS) {
            return stream.gauge.isPeerReadBlocked()
                    ? Stall.REMOTE_READER
                    : stream.receiving.isDelivering() ? Stall.LOCAL_READER : Stall.DELIVERY;
        }
        return now - arrivedNanos > StreamEnd.SILENCE_NANOS ? Stall.DELIVERY : null;
    }
}
