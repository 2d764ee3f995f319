package egoist.node.stream.internal;

import org.jspecify.annotations.Nullable;

/** Watches when each direction of a stream last moved, and derives why a stream stands still. */
final class StreamProgress {
    private final StreamEnd stream;

    /** Numbers that grow whenever a direction moves, and the ticks at which they last did. */
    private long inCount;

    private long outCount;
    private long inNanos;
    private long outNanos;

    /** The last tick at which the outgoing direction moved, or had nothing to deliver. */
    private long clearNanos;

    StreamProgress(StreamEnd stream, long now) {
        this.stream = stream;
        this.inNanos = now;
        this.outNanos = now;
        this.clearNanos = now;
    }

    void tick(long now) {
        long in = stream.receiving.position();
        long out = stream.sentBytes() + stream.sending.acknowledged();
        inNanos = in == inCount ? inNanos : now;
        outNanos = out == outCount ? outNanos : now;
        clearNanos = out == outCount && hasUndelivered() ? clearNanos : now;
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
    boolean isInTransit(long now) {
        return stream.isWorking()
                && !stream.receiving.isDelivering()
                && (stream.gauge.isInboundQueued(now) || (hasUndelivered() && !stream.gauge.isPeerReadBlocked()));
    }

    /** Returns why an open stream stands still, or null if it moves or has nothing to carry. */
    @Nullable
    Stall stall(long now) {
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
        return null;
    }
}
