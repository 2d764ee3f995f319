package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a <em>circuit</em>: an encrypted connection between two nodes that carries one forwarded TCP connection (a
 * <em>stream</em>) at a time. This class dispatches received frames, queues the frames to send, and sends keep-alives.
 *
 * <p>A circuit is idle, attached to a stream, or closing. It is closing from the moment when its stream releases it
 * until both nodes have sent their last frame for that stream. Then it is idle again, and another stream can use it.
 *
 * <p>A stream's last frame is {@code RESET}, {@code REFUSED} or {@code DONE}. A closing circuit discards the frames
 * that arrive, so that none reaches the next stream. Nodes that relay a circuit cannot read its frames.
 *
 * <p>A stream considers its circuit lost if nothing arrives for several seconds. On a congested link, one frame can
 * take longer than that, so any received bytes count as a sign of life.
 */
public final class CircuitEnd {
    /** The interval between keep-alives while the circuit carries a stream. */
    static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Silence after which a circuit without a stream is closed. */
    private static final long IDLE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    /**
     * The maximum number of queued control frames. Only a peer that sends requests without reading the answers can
     * reach it.
     */
    private static final int MAX_QUEUED = 64;

    private final Overlay overlay;
    private final GlobalId peer;
    private final Route route;
    private final Io io;
    private final Owner owner;
    private final Deque<Output> queued = new ArrayDeque<>();
    private @Nullable Attachment attachment;
    private ReplayBuffer.@Nullable Chunk chunkInWrite;
    private boolean inUse;
    private boolean lastSent;
    private boolean lastHeard;
    private boolean writing;
    private boolean inWrite;
    private boolean blocked;
    private boolean closed;
    private long heardNanos;
    private long sentNanos;
    private long usedNanos;

    /** The network connection that carries a circuit. No method may block. */
    public interface Io {
        /**
         * Requests a thread to write the pending frames. That thread must call {@link #nextOutput} until it returns
         * null. Only one thread writes at a time.
         */
        void outputReady();

        /**
         * Tells the reading thread that it may pass the frame that could not be accepted earlier to {@link #receive}
         * again.
         */
        void inputReady();

        /** Returns whether any bytes have arrived since the previous call, even if they complete no frame. */
        boolean pollArrival();

        /** Closes the connection, which ends blocked reads and writes. */
        void close();
    }

    /**
     * Manages circuits: the {@link CircuitPool} at the node that opened them, or {@link ExitStreams} at the node that
     * accepted them.
     */
    interface Owner {
        /**
         * Called when the other node opens or resumes a stream. The owner must attach the circuit to a stream, release
         * it or close it.
         */
        default void requested(CircuitEnd circuit, FrameType type, int service, long number) {
            circuit.close();
        }

        default void idle(CircuitEnd circuit) {}

        default void measured(CircuitEnd circuit, long roundTripNanos) {}

        void closed(CircuitEnd circuit);
    }

    CircuitEnd(Overlay overlay, GlobalId peer, Route route, Io io, Owner owner) {
        this.overlay = overlay;
        this.peer = peer;
        this.route = route;
        this.io = io;
        this.owner = owner;
        heardNanos = overlay.nanos();
        sentNanos = heardNanos;
        usedNanos = heardNanos;
    }

    // The methods below handle received frames.

    /** Processes a frame. A malformed one closes the circuit. */
    public Input receive(FrameType type, byte[] bytes, int length) {
        if (closed) {
            return Input.CONSUMED;
        }
        heardNanos = overlay.nanos();
        ByteBuffer body = ByteBuffer.wrap(bytes, 0, length);
        try {
            switch (type) {
                case OPEN, RESUME -> requested(type, body.getShort() & 0xFFFF, body.getLong());
                case PING -> pinged(Arrays.copyOf(bytes, length));
                case PONG -> {
                    if (length == Long.BYTES) {
                        owner.measured(this, heardNanos - body.getLong());
                    }
                }
                default -> {
                    return receiveForStream(type, body);
                }
            }
        } catch (BufferUnderflowException e) {
            close();
        }
        return Input.CONSUMED;
    }

    private void requested(FrameType type, int service, long number) {
        if (inUse) {
            close();
        } else {
            beginUse();
            owner.requested(this, type, service, number);
        }
    }

    private void pinged(byte[] body) {
        if (attachment != null) {
            attachment.stream.keepAlive(attachment, body.length == 0);
        } else if (!inUse && body.length <= Long.BYTES) {
            send(Output.of(FrameType.PONG, body));
        }
    }

    private Input receiveForStream(FrameType type, ByteBuffer body) {
        Input input = attachment == null ? Input.CONSUMED : attachment.stream.receive(attachment, type, body);
        blocked = input.blocked();
        if (!blocked && inUse && type.isLast()) {
            lastHeard = true;
            idleIfDone();
        }
        return input;
    }

    /** Lets the reading thread retry the frame that the stream could not accept earlier. */
    void unblock() {
        if (blocked) {
            blocked = false;
            io.inputReady();
        }
    }

    // The methods below queue and supply the frames to send.

    /** Returns the next frame to write, or null if the writer is done. The previous one must have been written. */
    public @Nullable Output nextOutput() {
        if (chunkInWrite != null) {
            chunkInWrite.endWrite();
            chunkInWrite = null;
        }
        Output next = queued.poll();
        Attachment sender = attachment;
        if (next == null && sender != null && !lastSent) {
            next = sender.stream.nextOutput(sender);
            if (next != null && next.type().isLast()) {
                lastSent = true;
            }
        }
        writing = next != null;
        inWrite = writing;
        sentNanos = writing ? overlay.nanos() : sentNanos;
        return next;
    }

    /** Queues a control frame, which is sent before the stream's unsent data. */
    void send(Output frame) {
        if (queued.size() >= MAX_QUEUED) {
            close();
        } else if (!closed) {
            queued.add(frame);
            requestWriter();
        }
    }

    /** Queues an acknowledgement in place of an unsent older one, so that they do not pile up behind a blocked writer. */
    void sendAck(Output acknowledgement) {
        queued.removeIf(frame -> frame.type() == FrameType.ACK);
        send(acknowledgement);
    }

    void requestWriter() {
        if (!writing && !closed) {
            writing = true;
            io.outputReady();
        }
    }

    Output write(ReplayBuffer.Chunk chunk, long position) {
        chunkInWrite = chunk;
        return chunk.beginWrite(position);
    }

    /** Returns whether the writer has taken a frame that the network has not accepted yet. */
    boolean isInWrite() {
        return inWrite;
    }

    boolean isWritingData() {
        return chunkInWrite != null;
    }

    /** Measures the round trip of an idle circuit. */
    void ping() {
        send(Output.of(FrameType.PING, overlay.nanos()));
    }

    // The methods below attach streams to this circuit and detach them.

    private void beginUse() {
        inUse = true;
        lastSent = false;
        lastHeard = false;
    }

    Attachment attach(StreamEnd stream) {
        beginUse();
        Attachment attached = new Attachment(stream, this);
        attachment = attached;
        return attached;
    }

    /**
     * Detaches the stream from this circuit. Sends {@code last} as the stream's final frame, unless a final frame was
     * already sent.
     */
    void release(Output last) {
        attachment = null;
        markUsed();
        heardNanos = usedNanos;
        unblock();
        if (!lastSent) {
            lastSent = true;
            send(last);
        }
        idleIfDone();
    }

    /** Sends a request for a stream on this idle circuit, followed at once by the stream's last frame. */
    void requestAndRelease(Output request, Output last) {
        beginUse();
        send(request);
        release(last);
    }

    private void idleIfDone() {
        if (inUse && attachment == null && lastSent && lastHeard && !closed) {
            inUse = false;
            owner.idle(this);
        }
    }

    /** Closes the circuit. The reader and the writer also call this when the connection fails. */
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        queued.clear();
        io.close();
        unblock();
        owner.closed(this);
        Attachment lost = attachment;
        attachment = null;
        if (lost != null) {
            lost.stream.circuitClosed(lost);
        }
    }

    /**
     * Sends keep-alives. Closes the circuit if one of its relays is excluded or on the deny list or, when the circuit carries no stream,
     * if the other node is on the deny list or silent.
     */
    void maintain(long now) {
        // One frame can take longer than the timeout for silence if many circuits share a narrow line.
        if (io.pollArrival() && attachment != null) {
            heardNanos = now;
            attachment.stream.keepAlive(attachment, false);
        }
        // If the other node is on the deny list, a circuit with a stream is not closed here. The stream aborts itself
        // and needs the circuit to tell that node.
        boolean denied = (attachment == null && overlay.denies(peer))
                || route.relays().stream().anyMatch(relay -> overlay.denies(relay) || overlay.excludes(relay));
        if (denied || (attachment == null && now - heardNanos > IDLE_TIMEOUT_NANOS)) {
            close();
        } else if (inUse && !writing && now - sentNanos >= KEEP_ALIVE_NANOS) {
            send(Output.of(FrameType.PING));
        }
    }

    /** Returns whether the circuit is attached to a stream other than the given one. */
    public boolean carriesOtherThan(StreamEnd stream) {
        return attachment != null && attachment.stream != stream;
    }

    GlobalId peer() {
        return peer;
    }

    Route route() {
        return route;
    }

    SendWindow.Kind windowKind() {
        return route.isDirect() ? SendWindow.Kind.DIRECT : SendWindow.Kind.STRICT;
    }

    boolean isAttached() {
        return attachment != null;
    }

    boolean isInUse() {
        return inUse;
    }

    boolean hasSentLast() {
        return lastSent;
    }

    long heardNanos() {
        return heardNanos;
    }

    long sentNanos() {
        return sentNanos;
    }

    /** Returns when the circuit was last used, which determines how long it is kept open. */
    long usedNanos() {
        return usedNanos;
    }

    void markUsed() {
        usedNanos = overlay.nanos();
    }
}
