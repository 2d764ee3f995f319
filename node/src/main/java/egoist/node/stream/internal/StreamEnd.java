package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.path.internal.StreamRoute;
import egoist.node.stream.way.Way;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a stream: the data path that the client's node and the service's node have in common.
 *
 * <p>Every byte has a <em>position</em>, its offset in the stream. When the stream moves to another connection
 * (<em>circuit</em>), each end continues sending at the oldest unacknowledged position that it still has buffered. The
 * receiver discards duplicates, and takes any bytes before that position from the older circuits. If no older circuit
 * is left to supply them, the stream is lost. Planned moves and recoveries thus work in the same way.
 */
public abstract class StreamEnd {
    /** Silence after which the route counts as lost. It exceeds the keep-alive interval. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(8);

    /**
     * The delay before the circuit is closed to signal an abort to a peer with protocol version 1, which accepts no
     * reset after the end of the data. The delay lets a last answer arrive.
     */
    private static final long LATE_RESET_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_ATTACHMENTS = 8;

    /** More than any window. An application that goes on writing without reading would never reach the reset. */
    private static final long MAX_DISCARDED_BYTES = 100L << 20;

    final Overlay overlay;
    final GlobalId peer;
    /**
     * The circuits that this stream uses, oldest first. Those before {@link #current} are former routes, and those
     * after it are candidates for a new route.
     */
    final List<Attachment> attachments = new ArrayList<>();

    final TransferGauge gauge = new TransferGauge();

    private final Application application;
    private final ReplayBuffer replay;
    private final SendWindow window;
    private final AckSchedule acks = new AckSchedule();
    /** The circuit on which this end sends; null while the stream has no route. */
    @Nullable
    Attachment current;

    boolean open;
    boolean resumable;
    boolean finished;

    /** The position up to which this end has received everything. */
    long received;

    /** The last time at which the node at the other end of the stream was known to be reachable. */
    long heardNanos;

    private boolean ended;

    private boolean delivering;

    private boolean endReceived;
    private boolean discarding;
    private boolean applicationClosed;
    private @Nullable Outcome aborted;
    private long abortedNanos;
    private volatile long sentBytes;
    private volatile long receivedBytes;
    private volatile StreamRoute route = Way.DIRECT;

    StreamEnd(Overlay overlay, StreamMemory memory, GlobalId peer, Application application) {
        this.overlay = overlay;
        this.peer = peer;
        this.application = application;
        this.replay = new ReplayBuffer(memory);
        this.window = new SendWindow(memory, replay);
        this.heardNanos = overlay.nanos();
    }

    /** Handles a frame that opens or moves the stream. Returns false for other frames. */
    abstract boolean negotiate(Attachment from, FrameType type, ByteBuffer body);

    /** Called after a circuit of the unfinished stream has closed and was removed. */
    abstract void detached(Attachment closed, boolean wasCurrent);

    /** Called while acknowledgements in either direction are held up behind data, so that the entry can relieve them. */
    void starved() {}

    /** Removes the finished stream from the node's set of streams. */
    abstract void forget();

    // The methods below handle data from the application.

    /**
     * Returns whether the application's next data should be read, which is the case once all earlier data have been
     * written to the network and the window has room.
     */
    public boolean wantsData() {
        Attachment out = current;
        boolean written = out != null && out.outPosition == replay.end() && !out.circuit.isWritingData();
        return isSending() && (open ? written && !window.isFull(isDeaf()) : replay.end() == 0);
    }

    /** Returns whether acknowledgements would have to wait behind the data that this end receives. */
    private boolean isDeaf() {
        return delivering || gauge.isInboundQueued(overlay.nanos());
    }

    /** Returns whether this end waits for an acknowledgement that its circuit cannot deliver in time. */
    boolean isStarved() {
        return isSending() && isDeaf() && window.isFull(true);
    }

    /** Returns whether the stream still accepts data from the application, now or later. */
    public boolean isSending() {
        return !ended && !applicationClosed;
    }

    /** Sends data of the application, and takes ownership of the array. */
    public void send(byte[] bytes, int length) {
        if (isSending()) {
            if (open && gauge.beginsTransfer(length)) {
                sendAck();
            }
            replay.append(bytes, length);
            sentBytes = replay.end();
            requestWriters();
            updateWindow();
        }
    }

    /** Records that the application has sent all its data, and passes the end on to the other node. */
    public void sendEnd() {
        if (isSending()) {
            ended = true;
            requestWriters();
            settle();
        }
    }

    /**
     * Resets the local application's connection at once. The remote application's connection is reset after it has
     * received the data sent so far.
     */
    public void abort(Outcome reason) {
        if (applicationClosed) {
            return;
        }
        if (!open) {
            finish(reason);
            return;
        }
        aborted = reason;
        abortedNanos = overlay.nanos();
        discarding = true;
        closeApplication(false);
        requestWriters();
        unblockReaders();
    }

    private void requestWriters() {
        attachments.forEach(Attachment::requestWriter);
    }

    private void updateWindow() {
        if (!open || current == null) {
            return;
        }
        if (!resumable) {
            replay.dropBefore(current.outPosition);
            return;
        }
        window.trim(current.outPosition, isDeaf());
        boolean starved = isStarved();
        if (gauge.setStarved(starved) || window.isStepOutdated()) {
            sendAck();
        }
        if (starved) {
            starved();
        } else if (wantsData()) {
            application.wake();
        }
    }

    @Nullable
    Output nextOutput(Attachment to) {
        if (to.outPosition == Attachment.UNUSED) {
            return null;
        }
        if (to.outPosition < replay.end()) {
            return to.write(replay.at(to.outPosition));
        }
        if (!open) {
            return null;
        }
        if (ended && to.outPosition == replay.end()) {
            return to.writeEnd();
        }
        if (applicationClosed) {
            return aborted == null ? Output.of(FrameType.DONE) : Output.RESET;
        }
        application.wake();
        return null;
    }

    /**
     * Called when the stream's last frame has been written. With protocol version 1, which has no acknowledgements,
     * this finishes the stream.
     */
    void sentLast(FrameType type) {
        if (!resumable && applicationClosed && (type == FrameType.RESET || endReceived)) {
            finish(Outcome.CLOSED);
        }
    }

    // The methods below handle data for the application.

    Input receive(Attachment from, FrameType type, ByteBuffer body) {
        keepAlive(from, false);
        if (negotiate(from, type, body)) {
            return Input.CONSUMED;
        }
        if (type == FrameType.ACK) {
            acknowledge(body.getLong());
            if (from == current) {
                gauge.read(body, overlay.nanos());
                acks.readStep(body);
                acknowledgeStep();
            }
            return Input.CONSUMED;
        }
        if (from.inPosition == Attachment.UNUSED) {
            if (type.isLast(resumable) && from == current) {
                // the service's node finished the stream before it could switch to this circuit
                finish(isComplete() ? Outcome.CLOSED : Outcome.LOST);
            } else if (type.isLast(resumable)) {
                release(from);
            }
            return Input.CONSUMED;
        }
        if (!discarding && (!open || delivering || from.inPosition > received)) {
            return Input.BLOCKED;
        }
        switch (type) {
            case DATA, END -> {
                return deliver(from, type == FrameType.END, body.remaining());
            }
            case DONE -> finish(applicationClosed ? Outcome.CLOSED : Outcome.LOST);
            case RESET -> finish(body.hasRemaining() ? Outcome.LOST : Outcome.RESET);
            default -> from.circuit.close();
        }
        return Input.CONSUMED;
    }

    private void acknowledgeStep() {
        if (acks.isDue(received)) {
            sendAck();
        }
        if (gauge.isPeerStarved()) {
            starved();
        }
    }

    private Input deliver(Attachment from, boolean end, int length) {
        long duplicate = received - from.inPosition;
        from.inPosition += end ? 1 : length;
        if (endReceived || from.inPosition <= received) {
            return Input.CONSUMED;
        }
        received = from.inPosition;
        acknowledgeStep(); // also of discarded data, or their sender would wait for ever
        if (discarding) {
            return Input.CONSUMED;
        }
        receivedBytes = end ? receivedBytes : received;
        endReceived = end;
        gauge.received(length);
        delivering = true;
        return new Input(false, this, (int) duplicate);
    }

    /**
     * Completes a write to the application. If the write failed, further data for the application are discarded. The
     * application's remaining output is still sent, because it may be the response that explains the failure.
     */
    public void delivered(boolean written) {
        delivering = false;
        discarding |= !written;
        heardNanos = current == null ? heardNanos : overlay.nanos();
        unblockReaders();
        settle();
    }

    private void unblockReaders() {
        attachments.forEach(attachment -> attachment.circuit.unblock());
    }

    /** Closes the application's connection once both directions have ended. */
    private void settle() {
        if (ended && discarding) {
            abort(Outcome.RESET);
        } else if (ended && endReceived && !delivering && !applicationClosed) {
            closeApplication(true);
            if (!resumable && current != null && current.circuit.hasSentLast()) {
                finish(Outcome.CLOSED);
            } else {
                requestWriters();
            }
        }
    }

    /** Returns whether both directions have ended normally at this end. */
    boolean isComplete() {
        return applicationClosed && aborted == null;
    }

    boolean isAborted() {
        return aborted != null;
    }

    private void closeApplication(boolean normally) {
        if (!applicationClosed) {
            applicationClosed = true;
            if (normally) {
                application.close();
            } else {
                application.abort();
            }
            application.wake();
        }
    }

    private void sendAck() {
        if (resumable && current != null && !current.circuit.hasSentLast()) {
            long now = overlay.nanos();
            acks.sent(received, now);
            current.circuit.sendAck(gauge.acknowledgement(received, window.announceStep(), now));
        }
    }

    void acknowledge(long position) {
        window.acknowledge(Math.min(position, replay.end() + (ended ? 1 : 0)));
        updateWindow();
    }

    /** Returns the position up to which the other end has acknowledged this end's data. */
    long acknowledged() {
        return window.acknowledged();
    }

    /** Returns whether the application still expects data. */
    boolean isReceiving() {
        return !endReceived && !discarding;
    }

    // The methods below manage the connections (circuits) that the stream uses.

    /**
     * Records that a frame arrived from the other node, which restarts the stream's silence timer. The frame counts
     * only if it arrived on the connection that the stream currently uses and no earlier data are missing.
     *
     * @param explicit whether the frame was a keep-alive, which the other node sends only while it knows the stream
     */
    void keepAlive(Attachment from, boolean explicit) {
        if (from == current && !hasGap()) {
            heardNanos = from.circuit.heardNanos();
        }
    }

    /**
     * Returns whether bytes that precede the first byte on the current circuit have yet to arrive on an older circuit.
     */
    boolean hasGap() {
        return current != null && current.inStart > received && !discarding;
    }

    Attachment attach(CircuitEnd circuit) {
        Attachment attachment = circuit.attach(this);
        attachments.add(attachment);
        return attachment;
    }

    /** Closes the oldest circuit other than the current one if the stream uses too many circuits. */
    void limitAttachments() {
        if (attachments.size() > MAX_ATTACHMENTS) {
            attachments.get(attachments.get(0) == current ? 1 : 0).circuit.close();
        }
    }

    /** Detaches a circuit that was a candidate for this stream, so that other streams can use it. */
    void release(Attachment candidate) {
        attachments.remove(candidate);
        candidate.circuit.release(Output.RESET);
    }

    /** Makes that circuit the only one on which this end sends. */
    void makeCurrent(Attachment next) {
        attachments.stream().filter(other -> other != next).forEach(Attachment::stopSending);
        current = next;
        route = next.circuit.route();
        resumable = next.circuit.isResumable();
        window.setStrict(next.circuit.isWindowed());
        heardNanos = overlay.nanos();
        gauge.routeChanged(heardNanos);
    }

    /** Continues sending on another circuit. */
    void moveTo(Attachment next, long generation) {
        next.sendFrom(Math.max(acknowledged(), replay.start()));
        makeCurrent(next);
        next.circuit.send(Output.of(FrameType.START, generation, next.outStart, received));
    }

    /**
     * Reads from a {@link FrameType#START} frame the stream offset at which the peer's data continue, and the peer's
     * acknowledgement.
     */
    void started(Attachment from, ByteBuffer body) {
        long start = body.getLong();
        acknowledge(body.getLong());
        from.receiveFrom(Math.max(0, start));
    }

    void markOpen() {
        if (!open) {
            open = true;
            application.opened();
            if (ended) {
                requestWriters();
            }
            unblockReaders();
        }
    }

    void circuitClosed(Attachment closed) {
        attachments.remove(closed);
        boolean wasCurrent = closed == current;
        current = wasCurrent ? null : current;
        if (finished) {
            return;
        }
        if (wasCurrent && !resumable) {
            finish(Outcome.LOST);
        } else {
            detached(closed, wasCurrent);
            checkFormerRoutes();
        }
    }

    /**
     * Closes the stream's former circuits once neither end needs them. Ends the stream as lost if missing data could
     * only have come from a circuit that has closed.
     */
    void checkFormerRoutes() {
        Attachment now = current;
        if (now == null || now.inStart == Attachment.UNUSED || finished) {
            return;
        }
        List<Attachment> former = List.copyOf(attachments.subList(0, attachments.indexOf(now)));
        if (hasGap()) {
            if (former.stream().noneMatch(older -> older.inPosition <= received)) {
                finish(Outcome.LOST);
            }
        } else if (acknowledged() >= now.outStart) {
            former.forEach(older -> older.circuit.close());
        }
    }

    /**
     * Runs the stream's timers. An open stream times out only if it has had no working route for longer than the
     * configured wait.
     */
    void maintain(long now) {
        if (application.isClosed()) {
            abort(Outcome.RESET);
        }
        if (overlay.denies(peer)) {
            finish(Outcome.DENIED);
        }
        if (finished || !open) {
            return;
        }
        if (delivering && current != null) {
            // The reading thread is blocked on the application and cannot receive frames, so this time is not silence
            // of the other node.
            heardNanos = now;
        }
        window.tick();
        boolean writeBlocked = current != null
                && (current.circuit.isInWrite() || (window.isFull(isDeaf()) && !gauge.isPeerReadBlocked()));
        boolean reportDue = gauge.tick(replay.end(), writeBlocked, delivering, isReceiving(), now);
        if (reportDue || acks.isDueAtTick(received, now)) {
            sendAck();
        }
        updateWindow();
        checkFormerRoutes();
        if (now - heardNanos - SILENCE_NANOS > overlay.routeWaitNanos()) {
            finish(Outcome.LOST);
        } else if (!resumable && aborted != null && current != null && now - abortedNanos > LATE_RESET_NANOS) {
            current.circuit.close();
        } else if (received - receivedBytes > MAX_DISCARDED_BYTES && current != null) {
            CircuitEnd blocked = current.circuit;
            finish(Outcome.RESET);
            blocked.close();
        }
    }

    /** Ends the stream without waiting for the peer. */
    void finish(Outcome reason) {
        finish(reason, reason == Outcome.CLOSED && aborted != null ? Output.RESET : Output.last(reason));
    }

    /**
     * Ends the stream without waiting for the peer.
     *
     * @param last the frame that tells the peer how the stream ended
     */
    void finish(Outcome reason, Output last) {
        if (finished) {
            return;
        }
        finished = true;
        discarding = true;
        closeApplication(false);
        forget();
        int firstInUse = attachments.indexOf(current);
        List<Attachment> all = List.copyOf(attachments);
        attachments.clear();
        current = null;
        for (int i = 0; i < all.size(); i++) {
            CircuitEnd circuit = all.get(i).circuit;
            // Close the circuits that cannot be reused. A former circuit may be blocked forever, and protocol version
            // 1 cannot reset a stream after the end of its data.
            boolean unusable =
                    i < firstInUse || (!resumable && ended && open && !endReceived && reason != Outcome.RESET);
            if (unusable) {
                circuit.close();
            } else {
                circuit.release(last);
            }
        }
        replay.dropBefore(Long.MAX_VALUE);
        application.finished(aborted != null ? aborted : reason);
    }

    /** Returns whether the stream is open, and has heard from its other end lately. */
    public boolean isWorking() {
        return open && current != null && overlay.nanos() - heardNanos <= SILENCE_NANOS;
    }

    /** Returns whether the stream has no working route. */
    public boolean isWaiting() {
        return !finished && open && (current == null || (!isWorking() && !hasGap()));
    }

    public Application application() {
        return application;
    }

    /** Returns the bytes that the local application has sent. Needs no lock. */
    public long sentBytes() {
        return sentBytes;
    }

    /** Returns the bytes passed to the local application. Needs no lock. */
    public long receivedBytes() {
        return receivedBytes;
    }

    /** Returns the latest route. Needs no lock. */
    public StreamRoute route() {
        return route;
    }
}
