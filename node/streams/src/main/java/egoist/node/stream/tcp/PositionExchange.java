package egoist.node.stream.tcp;

import egoist.node.runtime.Backoff;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the two nodes that forward an application's TCP connection exchange their acknowledgements over an extra
 * connection. When an application stops reading from its socket, its node must also stop reading the data from the
 * other node. Acknowledgements and keep-alives then get stuck behind the unread data.
 *
 * <p>The extra connection bypasses those data. On it, each node sends its <em>position</em>, the byte offset up to
 * which it has received data. The application's data stay on the original connection.
 *
 * <p>The extra connection may take any route through the overlay that the original connection may take. A sender that
 * has reached its limit of unacknowledged data waits for the receiver's position, and {@link SendWindow} decides for
 * how long.
 */
final class PositionExchange {
    private static final Backoff PAUSE_NANOS = new Backoff(TimeUnit.MILLISECONDS.toNanos(100), StreamEnd.SILENCE_NANOS);

    /** How long a relay goes unchecked while the client does not read, so that no keep-alive can arrive. */
    private static final long UNCHECKED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The time after which a client that accepts no data counts as paused, and the shortest pause between its exchanges. */
    private static final long UNREAD_NANOS = TimeUnit.SECONDS.toNanos(4);

    private final StreamEnd stream;

    /** The position that this end has last sent on a second circuit. */
    private long offeredPosition;

    /** The last offered position that the other end is known to have got. */
    private long confirmedPosition;

    /** When the latest exchange ended, and the pause before the other end's position may be fetched again. */
    private long answeredNanos;

    private long pauseNanos;

    /** When the route was last known to work, or the client last read. */
    private long checkedNanos;

    PositionExchange(StreamEnd stream, long now) {
        this.stream = stream;
        this.answeredNanos = now;
        this.checkedNanos = now;
    }

    /** Returns whether either end needs the other's position, or the route is due for a check. */
    boolean isDue(long now) {
        // While neither application reads, the other end cannot report that it waits for an acknowledgement.
        boolean bothUnread = isStrict()
                && stream.progress.isUnread(UNREAD_NANOS, now)
                && !stream.sending.isAcknowledged()
                && now - answeredNanos > UNREAD_NANOS;
        return ((stream.isStarved() || bothUnread) && now - answeredNanos >= pauseNanos)
                || (stream.gauge.isPeerStarved() && stream.receiving.position() > confirmedPosition)
                || overdueNanos(now) > 0;
    }

    /**
     * Returns for how long a check of the route has been due. If a relay died silently and there were no check, the
     * service's node would give up before the node of a paused client noticed the failure.
     */
    long overdueNanos(long now) {
        long interval = Math.min(UNCHECKED_NANOS, stream.overlay.routeWaitNanos() / 2 + StreamEnd.SILENCE_NANOS);
        return now - checkedNanos - interval;
    }

    private boolean isStrict() {
        return stream.current != null && stream.current.circuit.windowKind() == SendWindow.Kind.STRICT;
    }

    /** The route needs a check only while the client does not read, and only if a relay can die. */
    void tick(long now) {
        if (!stream.gauge.isReadBlocked() || !isStrict()) {
            checked(now);
        }
    }

    /** Records that the route needs no check at this time. */
    void checked(long now) {
        checkedNanos = now;
    }

    /**
     * Sends this end's position on a circuit on which the client's node has just requested the stream with
     * {@link FrameType#RESUME}. No {@link FrameType#START} frame follows, because that would move the stream's data to
     * this circuit.
     */
    void offer(CircuitEnd circuit) {
        offeredPosition = stream.receiving.position();
        circuit.send(Output.of(FrameType.ACK, offeredPosition));
    }

    /** Takes the other end's position. If the service does not read either, the next exchange can wait. */
    void answered(CircuitEnd circuit, long position, long now) {
        confirmedPosition = offeredPosition;
        checkedNanos = circuit.route().equals(stream.route()) ? now : checkedNanos;
        stream.sending.window.exchanged();
        pauseNanos = position > stream.sending.acknowledged() ? 0 : PAUSE_NANOS.after(pauseNanos);
        answeredNanos = now;
        stream.acknowledge(position);
    }
}
