package egoist.node.stream.internal;

import egoist.node.identity.GlobalId;
import egoist.node.stream.circuit.Refusal;
import egoist.node.stream.way.Way;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The entry's end of a stream. It searches for a circuit when the stream opens, when its route is lost or silent, and when it must
 * leave its route. Several circuits may be asked at once, and the first to answer carries the stream.
 */
public final class EntryStream extends StreamEnd {
    /** As long as Linux tries to establish a TCP connection. */
    private static final long OPEN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(127);
    /** Time after which a move that is only for speed is abandoned. */
    private static final long OPTIONAL_MOVE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final EntryStreams table;
    private final RouteSelector selector;
    private final Request request;
    private final long beganNanos;
    private @Nullable RouteSearch search;
    private Purpose purpose = Purpose.OPEN;
    private long generation;
    private @Nullable Way preferred;
    private long preferredNanos;
    /** Until this time the exit is known to be connecting to the service, so that other circuits would not help. */
    private long connectingUntilNanos;

    private @Nullable Refusal refusal;
    private String dialFailure = "no answer";

    /**
     * What an application asks for.
     *
     * @param number identifies the stream at the exit; chosen at random
     * @param directOnly whether relays are forbidden
     */
    public record Request(GlobalId exit, int service, long number, boolean directOnly) {}

    private enum Purpose {
        NONE,
        OPEN,
        /** The route is lost or silent. */
        RECOVER,
        /** The relay is leaving or excluded. */
        LEAVE,
        /** Another route may be faster. */
        PREFER
    }

    EntryStream(EntryStreams table, Overlay overlay, StreamMemory memory, Request request, Application client) {
        super(overlay, memory, request.exit(), client);
        this.table = table;
        this.selector = table.selector();
        this.request = request;
        this.beganNanos = overlay.nanos();
        this.connectingUntilNanos = beganNanos;
    }

    // The search for a circuit.

    /** Starts, advances or stops the search, according to the state of the stream. */
    void updateSearch(long now) {
        Purpose needed = neededSearch(now);
        if (needed != purpose) {
            stopSearch();
            purpose = needed;
        }
        if (needed == Purpose.NONE || (!open && (refusal != null || now - connectingUntilNanos < 0))) {
            return;
        }
        RouteSearch running = search;
        if (running == null) {
            running =
                    new RouteSearch(this, table.pool(), this::routes, needed == Purpose.RECOVER ? route() : null, now);
            search = running;
        }
        running.advance(now);
        if (!open && running.isExhausted() && attachments.isEmpty()) {
            finish(Outcome.UNREACHABLE);
        }
    }

    private Purpose neededSearch(long now) {
        if (finished || (open && !resumable)) {
            return Purpose.NONE;
        }
        if (!open) {
            return Purpose.OPEN;
        }
        if (current == null || (now - heardNanos > SILENCE_NANOS && !hasGap())) {
            return Purpose.RECOVER;
        }
        if (!selector.isAllowed(peer, route())) {
            return Purpose.LEAVE;
        }
        boolean prefers = preferred != null && !preferred.equals(route()) && now - preferredNanos < OPTIONAL_MOVE_NANOS;
        return prefers ? Purpose.PREFER : Purpose.NONE;
    }

    private List<RouteAttempts.Try> routes() {
        if (purpose == Purpose.PREFER && preferred != null) {
            return List.of(selector.attempt(peer, preferred));
        }
        return request.directOnly() ? List.of(selector.attempt(peer, Way.DIRECT)) : selector.routes(peer);
    }

    private void stopSearch() {
        if (search != null) {
            search.cancel();
            search = null;
        }
        candidates().forEach(this::release);
    }

    /** Returns the circuits that were asked and have not answered. */
    List<Attachment> candidates() {
        return attachments.stream().filter(one -> !one.chosen).toList();
    }

    /** Asks the exit for the stream on that circuit. The first data follow the request at once, which saves a round trip. */
    void ask(CircuitEnd circuit) {
        Attachment candidate = attach(circuit);
        if (open && !circuit.isResumable()) {
            circuit.close(); // the exit was restarted with an older version
            finish(Outcome.LOST);
            return;
        }
        if (!open) {
            candidate.receiveFrom(0);
            candidate.sendFrom(0);
        }
        ByteBuffer body = ByteBuffer.allocate(Short.BYTES + Long.BYTES);
        body.putShort((short) request.service()).putLong(request.number());
        circuit.send(Output.of(open ? FrameType.RESUME : FrameType.OPEN, body.array()));
        limitAttachments();
    }

    void dialFailed(Way route, Overlay.DialFailure failure) {
        dialFailure = failure.text();
        boolean exitStopped = route.isDirect()
                && failure.kind() == Overlay.DialFailure.Kind.NOT_LISTENING
                && selector.wasReachedDirectly(peer);
        if (open && attachments.isEmpty() && exitStopped) {
            finish(Outcome.LOST);
        } else {
            updateSearch(overlay.nanos());
        }
    }

    /** Moves the stream to that route if it answers soon. */
    void prefer(Way route, long now) {
        preferred = route;
        preferredNanos = now;
        updateSearch(now);
    }

    // Answers of the exit.

    @Override
    boolean negotiate(Attachment from, FrameType type, ByteBuffer body) {
        if (!from.chosen) {
            answered(from, type, body);
            return true;
        }
        switch (type) {
            case OK -> {} // overtaken by the answer on another circuit
            case START -> {
                body.getLong(); // the generation, which this end chose
                started(from, body);
                checkFormerRoutes();
            }
            case MOVE -> selector.avoid(peer, from.circuit.route());
            default -> {
                return false;
            }
        }
        return true;
    }

    private void answered(Attachment from, FrameType type, ByteBuffer body) {
        if (type == FrameType.OK && !open) {
            choose(from);
            makeCurrent(from);
            endSearch(from);
        } else if (type == FrameType.ACK && from.circuit.isResumable()) {
            acknowledge(body.getLong());
            if (!open) {
                attachments.forEach(asked -> asked.chosen = true); // the exit has begun to send on one of them
            }
            choose(from);
            from.receiveFrom(Attachment.UNUSED);
            moveTo(from, ++generation);
            endSearch(from);
        } else if (type == FrameType.REFUSED && !open) {
            byte[] reason = new byte[body.remaining()];
            body.get(reason);
            refusal = Refusal.decode(reason);
            release(from);
            finishIfRefused();
        } else if (type == FrameType.RESET || type == FrameType.DONE) {
            release(from);
            unknownToExit();
        } else {
            from.circuit.close();
        }
    }

    private void choose(Attachment winner) {
        winner.chosen = true;
        attachments.remove(winner);
        attachments.add(winner);
    }

    private void endSearch(Attachment winner) {
        if (search != null) {
            search.succeeded(winner.circuit.route(), selector);
        }
        stopSearch();
        purpose = Purpose.NONE;
        markOpen();
    }

    /** The exit has finished the stream or was restarted. Its last frames may still arrive on an older circuit. */
    private void unknownToExit() {
        if (!open) {
            finish(Outcome.UNREACHABLE);
        } else if (current == null || purpose == Purpose.RECOVER) {
            finish(isComplete() ? Outcome.CLOSED : Outcome.LOST);
        }
    }

    /** A repeated request is no refusal while the original one may still be answered. */
    private void finishIfRefused() {
        if (refusal != null && (refusal.reason() != Refusal.Reason.REPEATED || attachments.isEmpty())) {
            finish(Outcome.REFUSED);
        } else if (refusal != null && search != null) {
            search.cancel();
        }
    }

    @Override
    void keepAlive(Attachment from, boolean explicit) {
        super.keepAlive(from, explicit);
        if (explicit && !open) {
            connectingUntilNanos = overlay.nanos() + SILENCE_NANOS;
        }
    }

    @Override
    void detached(Attachment closed, boolean wasCurrent) {
        long now = overlay.nanos();
        connectingUntilNanos = now;
        if (wasCurrent) {
            selector.broke(peer, closed.circuit.route());
        } else if (!closed.chosen && search != null) {
            dialFailure = "the connection broke";
            search.circuitBroke(closed.circuit.route());
        }
        if (!open) {
            finishIfRefused();
        }
        updateSearch(now);
    }

    @Override
    void maintain(long now) {
        super.maintain(now);
        if (!open && now - beganNanos > OPEN_TIMEOUT_NANOS) {
            finish(refusal == null ? Outcome.UNREACHABLE : Outcome.REFUSED);
        }
        updateSearch(now);
    }

    @Override
    void forget() {
        if (search != null) {
            search.cancel();
        }
        if (open && !resumable && current == null && !isAborted()) {
            selector.broke(peer, route());
        }
        table.forget(this);
    }

    /** Returns the exit's refusal if the outcome is {@link Outcome#REFUSED}. */
    public @Nullable Refusal refusal() {
        return refusal;
    }

    /** Returns why the last attempt to reach the exit failed. */
    public String dialFailure() {
        return dialFailure;
    }
}
