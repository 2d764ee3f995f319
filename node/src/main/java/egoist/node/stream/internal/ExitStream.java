package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Refusal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The exit's end of a stream. It answers the entry's requests to resume, and follows the entry to a new circuit. */
public final class ExitStream extends StreamEnd {
    /** Time after the end of a direct circuit at which the exit checks whether the entry still runs. */
    private static final long PROBE_DIRECT_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Longer, because the relay is the likelier cause and the entry may be unable to accept connections. */
    private static final long PROBE_RELAYED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ExitStreams table;
    private final long number;
    private long incarnation;
    private long generation;
    private boolean moveRequested;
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

    /** Adds a circuit on which the entry asks for this stream again. */
    void offer(CircuitEnd circuit) {
        attach(circuit);
        if (open) {
            circuit.sendAck(received());
        }
        limitAttachments();
    }

    /** The service has accepted the connection. */
    public void accept() {
        if (finished) {
            return;
        }
        for (Attachment attachment : List.copyOf(attachments)) {
            attachment.circuit.send(attachment == current ? Output.of(FrameType.OK) : Output.of(FrameType.ACK, 0));
        }
        heardNanos = overlay.nanos();
        markOpen();
    }

    /** Refuses the stream instead of accepting it. */
    public void refuse(Refusal refusal) {
        current = null; // the candidates get the same answer
        finish(Outcome.REFUSED, Output.of(FrameType.REFUSED, refusal.encode()));
    }

    @Override
    boolean negotiate(Attachment from, FrameType type, ByteBuffer body) {
        if (type != FrameType.START) {
            return false;
        }
        if (!open || from.inStart != Attachment.UNUSED) {
            from.circuit.close();
            return true;
        }
        long offered = body.getLong();
        started(from, body);
        if (offered > generation) { // two quick moves may arrive in reverse order
            generation = offered;
            moveRequested = false;
            probeDue = false;
            incarnation = overlay.incarnation(peer);
            moveTo(from, generation);
        }
        checkFormerRoutes();
        return true;
    }

    @Override
    void detached(Attachment closed, boolean wasCurrent) {
        long now = overlay.nanos();
        // After a silence the entry may have moved, and another machine may refuse connections to its old address.
        if (wasCurrent && now - heardNanos < SILENCE_NANOS) {
            probeDue = true;
            probeNanos = now + (route().isDirect() ? PROBE_DIRECT_NANOS : PROBE_RELAYED_NANOS);
        }
    }

    @Override
    void maintain(long now) {
        super.maintain(now);
        if (finished) {
            return;
        }
        if (current != null) {
            GlobalId relay = route().relay();
            if (resumable && open && !moveRequested && relay != null && overlay.excludes(relay)) {
                moveRequested = true;
                current.circuit.send(Output.of(FrameType.MOVE));
            }
        } else if (overlay.incarnation(peer) != incarnation) {
            entryStopped();
        } else if (probeDue && now - probeNanos >= 0) {
            probeDue = false;
            table.probe(peer);
        }
    }

    /** Ends the stream if it is waiting for an entry that no longer runs. */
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
