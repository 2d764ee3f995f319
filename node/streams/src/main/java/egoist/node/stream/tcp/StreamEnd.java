package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the data of a forwarded TCP connection (a <em>stream</em>). This base class holds what the
 * client's node and the service's node have in common. It passes data between the local application and a
 * <em>circuit</em>, an encrypted connection to the other node. {@link SendingHalf} and {@link ReceivingHalf} hold the
 * state of the two directions.
 *
 * <p>A stream can move to another circuit, either because a better route was found or because the old circuit failed.
 * Both cases work alike. Every byte has a <em>position</em>, its offset in the stream. After a move, each node
 * continues to send from the oldest unacknowledged position that it still has in its buffer. The receiver discards
 * duplicates, and waits for any earlier bytes to arrive on the old circuits. If bytes are missing and no old circuit is
 * left, the stream fails.
 *
 * <p>To move a stream, the client's node sends a {@code RESUME} frame on one or more new circuits. That frame
 * identifies the stream. The client's node then chooses the first circuit on which a reply arrives. Until then, data
 * keep flowing on the old circuit if that still works. In the diagram, p and q are the positions from which the two
 * nodes continue to send, and {@code received} is the position up to which a frame's sender has received data:
 *
 * <pre>
 * client's node                         service's node
 * RESUME(service, stream number)  --&gt;
 *                                 &lt;--   ACK(received)
 * START(generation, p, received)  --&gt;
 * DATA from position p ...        &lt;--   START(generation, q, received), DATA from position q ...
 * </pre>
 *
 * <p>The <em>generation</em> is a counter that grows with each move. It shows which {@code START} frame is the newest
 * if such frames arrive out of order.
 */
public abstract class StreamEnd {
    /** Silence after which the route counts as lost. It exceeds the keep-alive interval. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** The time after which a new stream is shown as waiting. */
    static final long OPENING_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_ATTACHMENTS = 8;

    /**
     * The number of discarded bytes after which a stream is cut off. It exceeds any window. Without this limit, a
     * remote application that keeps writing and never reads would never see the reset.
     */
    private static final long MAX_DISCARDED_BYTES = 100L << 20;

    final Overlay overlay;
    final GlobalId peer;
    /**
     * The circuits that this stream uses, oldest first. Those before {@link #current} are former routes, and those
     * after it are candidates for a new route.
     */
    final List<Attachment> attachments = new ArrayList<>();

    final TransferGauge gauge = new TransferGauge();

    final SendingHalf sending;
    final ReceivingHalf receiving = new ReceivingHalf();
    final StreamProgress progress;

    private final Application application;
    /** The circuit on which this end sends; null while the stream has no route. */
    @Nullable
    Attachment current;

    /** The last time at which the node at the other end of the stream was known to be reachable. */
    long heardNanos;

    private Phase phase = Phase.OPENING;

    /** Why this end has reset its application, while the stream goes on to tell the other end. */
    private @Nullable Outcome abort;

    private volatile Route route = Route.DIRECT;

    private enum Phase {
        /** The service is not connected yet. The client's first data may be sent, but nothing is delivered. */
        OPENING,
        OPEN,
        /** The stream was open, and has ended. Its sending half is closed, and its receiving half discards. */
        FINISHED,
        /** The stream has ended in the same way without having been open. */
        FAILED
    }

    StreamEnd(Overlay overlay, StreamMemory memory, GlobalId peer, Application application) {
        this.overlay = overlay;
        this.peer = peer;
        this.application = application;
        this.sending = new SendingHalf(memory);
        this.heardNanos = overlay.nanos();
        this.progress = new StreamProgress(this, heardNanos);
    }

    /** Returns whether the stream has reached its service, even if it has ended since. */
    boolean hasOpened() {
        return phase == Phase.OPEN || phase == Phase.FINISHED;
    }

    boolean isFinished() {
        return phase == Phase.FINISHED || phase == Phase.FAILED;
    }

    /** Handles a frame that opens or moves the stream. Returns false for other frames. */
    abstract boolean negotiate(Attachment from, FrameType type, ByteBuffer body);

    /** Called after a circuit of the unfinished stream has closed and was removed. */
    abstract void detached(Attachment closed, boolean wasCurrent);

    /** Called while acknowledgements in either direction are held up behind data, so that the entry can relieve them. */
    void starved() {}

    /** Returns what a stream that has not reached its service is waiting for, or null if the stream is still new. */
    abstract @Nullable Stall stallOfOpening();

    /** Called after {@link #cut} has closed a circuit on that route, so that the other node does not know of the end. */
    void closedWithoutReset(Route route) {}

    /** Removes the finished stream from the node's set of streams. */
    abstract void forget();

    // The methods below handle data from the application.

    /**
     * Returns whether the application's next data should be read, which is the case once all earlier data have been
     * written to the network and the window has room. A little is read before the stream opens, which also shows whether
     * the client has ended its request.
     */
    public boolean wantsData() {
        boolean written = current != null && sending.isWrittenTo(current);
        return isSending() && (hasOpened() ? written && !sending.window.isFull(isDeaf()) : sending.hasRoomToOpen());
    }

    /** Returns whether acknowledgements would have to wait behind the data that this end receives. */
    private boolean isDeaf() {
        return receiving.isDelivering() || gauge.isInboundQueued(overlay.nanos());
    }

    /** Returns whether this end waits for an acknowledgement that its circuit cannot deliver in time. */
    boolean isStarved() {
        return isSending() && isDeaf() && sending.window.isFull(true);
    }

    /** Returns whether the stream still accepts data from the application, now or later. */
    public boolean isSending() {
        return sending.isOpen();
    }

    /** Sends data of the application, and takes ownership of the array. */
    public void send(byte[] bytes, int length) {
        if (isSending()) {
            if (hasOpened() && gauge.beginsTransfer(length)) {
                sendAck();
            }
            sending.append(bytes, length);
            requestWriters();
            updateWindow();
        }
    }

    /** Records that the application has sent all its data, and passes the end on to the other node. */
    public void sendEnd() {
        if (isSending()) {
            sending.end();
            requestWriters();
            settle();
        }
    }

    /**
     * Resets the local application's connection at once. The remote application's connection is reset after it has
     * received the data sent so far.
     */
    public void abort(Outcome reason) {
        if (sending.isClosed()) {
            return;
        }
        if (!hasOpened()) {
            finish(reason);
            return;
        }
        abort = reason;
        resetApplication();
        requestWriters();
        unblockReaders();
    }

    private void requestWriters() {
        attachments.forEach(Attachment::requestWriter);
    }

    private void updateWindow() {
        if (!hasOpened() || current == null) {
            return;
        }
        sending.window.trim(current.outPosition, isDeaf());
        boolean starved = isStarved();
        if (gauge.setStarved(starved) || sending.window.isStepOutdated()) {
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
        Output next = sending.nextData(to);
        if (next == null && hasOpened()) {
            next = sending.nextClosingFrame(to);
            if (next == null) {
                application.wake();
            }
        }
        return next;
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
                receiving.acks.readStep(body);
                acknowledgeStep();
            }
            return Input.CONSUMED;
        }
        if (from.inPosition == Attachment.UNUSED) {
            if (type.isLast() && from == current) {
                // the service's node finished the stream before it could switch to this circuit
                finish(sending.isDone() ? Outcome.CLOSED : Outcome.LOST);
            } else if (type.isLast()) {
                release(from);
            }
            return Input.CONSUMED;
        }
        if (!receiving.isDiscarding()
                && (!hasOpened() || receiving.isDelivering() || from.inPosition > receiving.position())) {
            return Input.BLOCKED;
        }
        switch (type) {
            case DATA, END -> {
                return deliver(from, type == FrameType.END, body.remaining());
            }
            case DONE -> finish(sending.isClosed() ? Outcome.CLOSED : Outcome.LOST);
            case RESET -> resetByPeer(body.hasRemaining() ? Outcome.LOST : Outcome.RESET);
            default -> from.circuit.close();
        }
        return Input.CONSUMED;
    }

    void resetByPeer(Outcome reason) {
        finish(reason);
    }

    private void acknowledgeStep() {
        if (receiving.acks.isDue(receiving.position())) {
            sendAck();
        }
        if (gauge.isPeerStarved()) {
            starved();
        }
    }

    private Input deliver(Attachment from, boolean end, int length) {
        long duplicate = receiving.position() - from.inPosition;
        from.inPosition += end ? 1 : length;
        if (!receiving.advanceTo(from.inPosition)) {
            return Input.CONSUMED;
        }
        acknowledgeStep();
        if (!receiving.beginDelivery(end)) {
            return Input.CONSUMED;
        }
        return new Input(false, this, (int) duplicate);
    }

    /**
     * Completes a write to the application. If the write failed, further data for the application are discarded. The
     * application's remaining output is still sent, because it may be the response that explains the failure.
     */
    public void delivered(boolean written) {
        receiving.endDelivery();
        if (!written) {
            receiving.discard();
        }
        heardNanos = current == null ? heardNanos : overlay.nanos();
        unblockReaders();
        settle();
    }

    private void unblockReaders() {
        attachments.forEach(attachment -> attachment.circuit.unblock());
    }

    /** Closes the application's connection once both directions have ended. */
    private void settle() {
        if (sending.hasEnded() && receiving.isDiscarding()) {
            abort(Outcome.RESET);
        } else if (receiving.isComplete() && !sending.isOpen() && !sending.isClosed()) {
            sending.complete();
            application.close();
            application.wake();
            requestWriters();
        }
    }

    boolean isAborted() {
        return abort != null;
    }

    /** Resets the application's connection, unless it is closed already. */
    private void resetApplication() {
        receiving.discard();
        if (!sending.isClosed()) {
            sending.reset();
            application.abort();
            application.wake();
        }
    }

    private void sendAck() {
        if (current != null && !current.circuit.hasSentLast()) {
            long now = overlay.nanos();
            receiving.acks.sent(receiving.position(), now);
            current.circuit.sendAck(gauge.acknowledgement(receiving.position(), sending.window.announceStep(), now));
        }
    }

    void acknowledge(long position) {
        sending.acknowledge(position);
        updateWindow();
    }

    // The methods below manage the circuits that the stream uses.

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
        return current != null && current.inStart > receiving.position() && !receiving.isDiscarding();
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
        sending.window.setKind(next.circuit.windowKind());
        heardNanos = overlay.nanos();
        gauge.routeChanged(heardNanos);
    }

    /** Continues sending on another circuit. */
    void moveTo(Attachment next, long generation) {
        next.sendFrom(sending.resumePosition());
        makeCurrent(next);
        next.circuit.send(Output.of(FrameType.START, generation, next.outStart, receiving.position()));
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
        if (phase == Phase.OPENING) {
            phase = Phase.OPEN;
            application.opened();
            if (sending.hasEnded()) {
                requestWriters();
            }
            unblockReaders();
        }
    }

    void circuitClosed(Attachment closed) {
        attachments.remove(closed);
        boolean wasCurrent = closed == current;
        current = wasCurrent ? null : current;
        if (!isFinished()) {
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
        if (now == null || now.inStart == Attachment.UNUSED || isFinished()) {
            return;
        }
        List<Attachment> former = List.copyOf(attachments.subList(0, attachments.indexOf(now)));
        if (hasGap()) {
            if (former.stream().noneMatch(older -> older.inPosition <= receiving.position())) {
                finish(Outcome.LOST);
            }
        } else if (sending.acknowledged() >= now.outStart) {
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
        progress.tick(now);
        if (phase != Phase.OPEN) {
            return;
        }
        if (receiving.isDelivering() && current != null) {
            // The reading thread is blocked on the application and cannot receive frames, so this time is not silence
            // of the other node.
            heardNanos = now;
        }
        sending.window.tick(receiving.isDelivering());
        boolean writeBlocked = current != null
                && (current.circuit.isInWrite() || (sending.window.isFull(isDeaf()) && !gauge.isPeerReadBlocked()));
        boolean reportDue = gauge.tick(sentBytes(), writeBlocked, receiving.isDelivering(), receiving.isOpen(), now);
        if (reportDue || receiving.acks.isDueAtTick(receiving.position(), now)) {
            sendAck();
        }
        updateWindow();
        checkFormerRoutes();
        if (now - heardNanos - SILENCE_NANOS > overlay.routeWaitNanos()) {
            finish(Outcome.LOST);
        } else if (receiving.discardedBytes() > MAX_DISCARDED_BYTES && current != null) {
            cut(Outcome.RESET);
        }
    }

    /** Ends the stream and frees its circuits. They are closed if the reset would wait behind data that nobody reads. */
    void cut(Outcome reason) {
        List<Attachment> blocked = progress.hasUndelivered() ? List.copyOf(attachments) : List.of();
        finish(reason);
        blocked.forEach(attachment -> attachment.circuit.close());
        blocked.stream().findAny().ifPresent(attachment -> closedWithoutReset(attachment.circuit.route()));
    }

    /** Ends the stream without waiting for the peer. */
    void finish(Outcome reason) {
        finish(reason, reason == Outcome.CLOSED && isAborted() ? Output.RESET : Output.last(reason));
    }

    /**
     * Ends the stream without waiting for the peer.
     *
     * @param last the frame that tells the peer how the stream ended
     */
    void finish(Outcome reason, Output last) {
        if (isFinished()) {
            return;
        }
        phase = hasOpened() ? Phase.FINISHED : Phase.FAILED;
        resetApplication();
        forget();
        int firstInUse = attachments.indexOf(current);
        List<Attachment> all = List.copyOf(attachments);
        attachments.clear();
        current = null;
        for (int i = 0; i < all.size(); i++) {
            CircuitEnd circuit = all.get(i).circuit;
            if (i < firstInUse) { // a former circuit may be blocked for ever
                circuit.close();
            } else {
                circuit.release(last);
            }
        }
        sending.dropBefore(Long.MAX_VALUE);
        application.finished(abort != null ? abort : reason);
    }

    /** Returns whether the stream is open, and has heard from its other end lately. */
    public boolean isWorking() {
        return hasOpened() && current != null && overlay.nanos() - heardNanos <= SILENCE_NANOS;
    }

    public StreamProgress progress() {
        return progress;
    }

    public Application application() {
        return application;
    }

    /** Returns the bytes that the local application has sent. Needs no lock. */
    public long sentBytes() {
        return sending.sentBytes();
    }

    /** Returns the bytes passed to the local application. Needs no lock. */
    public long receivedBytes() {
        return receiving.deliveredBytes();
    }

    /** Returns the latest route. Needs no lock. */
    public Route route() {
        return route;
    }
}
