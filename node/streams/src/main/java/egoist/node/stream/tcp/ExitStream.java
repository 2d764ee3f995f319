package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A forwarded TCP connection (a <em>stream</em>), as the service's node sees it. The stream travels over a
 * <em>circuit</em>, an encrypted connection between the client's node and the service's node. The client's node can ask
 * to move the stream to another circuit, and this class then replies and switches over. If the stream loses its
 * circuit, this class checks whether the client's node is still running.
 */
public final class ExitStream extends StreamEnd {
    /** The delay between the loss of a direct connection and the check whether the client's node is still running. */
    private static final long PROBE_DIRECT_NANOS = TimeUnit.SECONDS.toNanos(1);
    /**
     * The delay between the loss of a relayed connection and the check whether the client's node is still running. It
     * is longer than for a direct connection, because the relay is the likelier cause and the client's node may be
     * unable to accept connections.
     */
    private static final long PROBE_RELAYED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The tick at which a keep-alive tells the client's node that the service is slow to accept. That node would otherwise
     * request the stream on further circuits.
     */
    private static final int ANNOUNCE_TICKS = 2;

    private final ExitStreams table;
    final long number;
    private long incarnation;
    private long generation;
    private int connectingTicks;

    private boolean probeDue;
    private long probeNanos;

    ExitStream(
            ExitStreams table, Overlay overlay, StreamMemory memory, GlobalId entry, long number, Application service) {
        super(overlay, memory, entry, service);
        this.table = table;
        this.number = number;
    }

    void begin(CircuitEnd circuit) {
        Attachment first = attach(circuit);
        first.receiveFrom(0);
        first.sendFrom(0);
        makeCurrent(first);
        incarnation = overlay.incarnation(peer);
    }

    /** Adds a circuit on which the client's node has requested this stream again. */
    void offer(CircuitEnd circuit) {
        attach(circuit);
        probeDue &= circuit.route().isDirect(); // the request shows that its node runs, whatever refuses a probe
        sending.window.exchanged();
        if (hasOpened()) {
            circuit.sendAck(Output.of(FrameType.ACK, receiving.position()));
        }
        limitAttachments();
    }

    /** Opens the stream, because the service has accepted the connection. */
    public void accept() {
        if (isFinished()) {
            return;
        }
        for (Attachment attachment : List.copyOf(attachments)) {
            attachment.circuit.send(attachment == current ? Output.of(FrameType.OK) : Output.of(FrameType.ACK, 0));
        }
        heardNanos = overlay.nanos();
        markOpen();
    }

    /** Refuses the stream instead of accepting it. */
    public void refuse(StreamRefusal refusal) {
        current = null; // so that all circuits on which the stream was requested get the refusal
        finish(Outcome.REFUSED, Output.of(FrameType.REFUSED, refusal.encode()));
    }

    @Override
    boolean negotiate(Attachment from, FrameType type, ByteBuffer body) {
        if (type == FrameType.RESET && body.hasRemaining() && from.inStart == Attachment.UNUSED) {
            finish(Outcome.LOST); // see ResetNotices
            return true;
        }
        if (type != FrameType.START) {
            return false;
        }
        if (!hasOpened() || from.inStart != Attachment.UNUSED) {
            from.circuit.close();
            return true;
        }
        long offered = body.getLong();
        started(from, body);
        if (offered > generation) { // two route changes in quick succession may arrive in reverse order
            generation = offered;

            probeDue = false;
            incarnation = overlay.incarnation(peer);
            moveTo(from, generation);
        }
        checkFormerRoutes();
        return true;
    }

    /**
     * Handles a reset by the client's node. A client that has sent its request and left also causes such a reset. A
     * service that reads slowly must still get the whole request, which a reset of its socket would discard, so that
     * socket is closed normally. The service's reply then fails, as on plain TCP.
     */
    @Override
    void resetByPeer(Outcome reason) {
        if (reason == Outcome.RESET && receiving.isComplete() && sending.isOpen()) {
            sending.reset();
            application().close();
        }
        finish(reason);
    }

    @Override
    @Nullable
    Stall stallOfOpening() {
        return progress.silentNanos(overlay.nanos()) > OPENING_NANOS ? Stall.CONNECTING : null;
    }

    @Override
    void detached(Attachment closed, boolean wasCurrent) {
        long now = overlay.nanos();
        // Check whether the client's node is running only if it was heard recently. After a silence it may have
        // changed its address, and another machine may refuse connections to the old one. So may a firewall,
        // or a machine with the same private address, if this node cannot connect to the client's node anyway.
        boolean mayAnswer = route().isDirect() || (route().relays().size() == 1 && !overlay.cannotConnect(peer));
        if (wasCurrent && mayAnswer && now - heardNanos < SILENCE_NANOS) {
            probeDue = true;
            probeNanos = now + (route().isDirect() ? PROBE_DIRECT_NANOS : PROBE_RELAYED_NANOS);
        }
    }

    @Override
    void maintain(long now) {
        super.maintain(now);
        if (!hasOpened() && current != null && ++connectingTicks == ANNOUNCE_TICKS) {
            current.circuit.send(Output.of(FrameType.PING));
        }
        if (isFinished() || current != null) {
            return;
        }
        if (overlay.incarnation(peer) != incarnation) {
            entryStopped();
        } else if (probeDue && now - probeNanos >= 0 && !overlay.links().isLinkedToOthers(peer)) {
            probeDue = false;
            table.probe(peer);
        }
    }

    /** Handles the news that the client's node is no longer running: ends the stream if it has no connection left. */
    void entryStopped() {
        if (attachments.isEmpty()) {
            finish(Outcome.LOST);
        }
    }

    @Override
    void forget() {
        table.forget(peer, number);
    }
}
