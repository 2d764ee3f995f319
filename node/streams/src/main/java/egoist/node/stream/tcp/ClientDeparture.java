package egoist.node.stream.tcp;

import java.util.concurrent.TimeUnit;

/**
 * Ends a forwarded TCP connection after the local client has reset or closed its socket. The data that the client has
 * already sent are still delivered to the service, unless the service reads nothing for six minutes.
 *
 * <p>When a client has sent a FIN, it may have closed its socket, or may still be waiting for a response. The node
 * therefore checks every 2 s whether the kernel has dropped the client's connection. If the kernel has, this class
 * resets the forwarded connection as soon as the node at the service's end has acknowledged all data.
 */
final class ClientDeparture {
    /**
     * How long the data of a client that has left wait for a service that does not read. Linux keeps the unsent data of a closed
     * socket for about as long.
     */
    private static final long UNREAD_NANOS = TimeUnit.MINUTES.toNanos(6);

    private final EntryStream stream;

    /** Whether the kernel has dropped the client's socket, although the client may have sent all its data. */
    private boolean abandoned;

    private boolean droppedBacklog;

    ClientDeparture(EntryStream stream) {
        this.stream = stream;
    }

    void abandon() {
        abandoned = true;
    }

    /** Returns whether this end has closed the stream's circuit on purpose, so that the route is not at fault. */
    boolean hasDroppedBacklog() {
        return droppedBacklog;
    }

    void maintain(long now) {
        if (stream.isWorking()) {
            endIfGone(now);
        }
        dropBacklog(now);
    }

    private void endIfGone(long now) {
        boolean delivered = stream.sending.hasEnded() && !stream.progress.hasUndelivered();
        if (abandoned && delivered) {
            stream.abort(Outcome.RESET);
        } else if ((abandoned || stream.isAborted()) && stream.progress.silentNanos(now) > UNREAD_NANOS) {
            stream.cut(delivered ? Outcome.RESET : Outcome.ABANDONED);
        }
    }

    /**
     * Closes the circuit of a cancelled download. The route's buffers may hold megabytes that nobody will read. They
     * would take bandwidth from the next transfer for seconds, and make its route look slow. If the reset is lost with
     * the circuit, the stream recovers as usual and sends it again.
     */
    private void dropBacklog(long now) {
        Attachment used = stream.current;
        if (used == null || droppedBacklog) {
            return;
        }
        boolean cancelled = stream.isAborted() && used.circuit.hasSentLast();
        if (cancelled && stream.sending.acknowledged() >= stream.sentBytes() && stream.gauge.isInboundQueued(now)) {
            droppedBacklog = true;
            used.circuit.close();
        }
    }
}
