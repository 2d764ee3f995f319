package egoist.node.stream.tcp;

import org.jspecify.annotations.Nullable;

/**
 * Records when each direction of a forwarded TCP connection last made progress. The connection joins a client to a
 * server through the overlay. From the recorded times, this class works out why the connection is stalled.
 */
public final class StreamProgress {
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
        boolean awaited = stream.receiving.isOpen() && stream.gauge.isInboundQueued(now);
        arrivedNanos = in == inCount && awaited ? arrivedNanos : now;
        inCount = in;
        outCount = out;
    }

    /** Returns whether data of this end are still on their way to the other application. */
    boolean hasUndelivered() {
        Attachment out = stream.current;
        boolean inWrite = out != null && out.circuit.isWritingData();
        return inWrite || stream.gauge.isPeerReadBlocked() || !stream.sending.isAcknowledged();
    }

    /** Returns for how long neither direction has moved. */
    long silentNanos(long now) {
        return Math.min(now - inNanos, now - outNanos);
    }

    /** Returns whether the local application has accepted none of the waiting data for that long. */
    boolean isUnread(long nanos, long now) {
        return stream.receiving.isDelivering() && now - inNanos > nanos;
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
