package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import egoist.node.transport.HopRefused;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A forwarded TCP connection (a <em>stream</em>), as the client's node sees it. This node chooses the stream's route,
 * and gets a <em>circuit</em> for it: an encrypted connection to the node of the destination service. It looks for a
 * circuit when the stream opens, when the route fails or falls silent, and when the stream must move to another route.
 *
 * <p>The node then sends a request to open or resume the stream. It may send that request over several circuits at
 * once. The stream uses the circuit on which the first reply arrives.
 */
public final class EntryStream extends StreamEnd {
    /** The timeout for opening a stream, which equals the time that Linux tries to establish a TCP connection. */
    private static final long OPEN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(127);
    /** The timeout for moving a stream to a faster route while its current route still works. */
    private static final long OPTIONAL_MOVE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final String NO_ANSWER = "no answer";

    private final EntryStreams table;
    private final RouteSelector selector;
    private final Request request;
    private final long beganNanos;
    private final PositionExchange exchange;
    private final ClientDeparture departure = new ClientDeparture(this);
    private @Nullable RouteSearch search;
    private Purpose purpose = Purpose.OPEN;
    private long generation;
    private @Nullable Route firstRoute;
    private @Nullable Route preferred;
    private long preferredNanos;
    /**
     * The time until which the other node is known to be still connecting to the service. Trying other routes before
     * this time would not speed up the stream.
     */
    private long connectingUntilNanos;

    private volatile boolean endedByExit;
    private @Nullable StreamRefusal refusal;
    private volatile String dialFailure = NO_ANSWER;

    /** Whether {@link #dialFailure} is a relay's refusal at its limit. */
    private volatile boolean atLimit;

    /**
     * An application's request for a stream.
     *
     * @param number a random number that identifies the stream at the service's node
     * @param pinned the only route that the stream may take, {@link Route#SHORTEST}, or null if the node chooses
     */
    public record Request(
            GlobalId exit,
            int service,
            long number,
            @Nullable Route pinned) {
        /** Returns the frame that opens or resumes the stream. */
        Output frame(FrameType type) {
            ByteBuffer body = ByteBuffer.allocate(Short.BYTES + Long.BYTES);
            return Output.of(
                    type, body.putShort((short) service).putLong(number).array());
        }
    }

    private enum Purpose {
        NONE,
        OPEN,
        /** A new route is needed because the current one is lost or silent. */
        RECOVER,
        /** A new route is needed because a relay is leaving, or is excluded. */
        LEAVE,
        /** The current route works, but another may be faster. */
        PREFER,
        /** The route works, but acknowledgements need a second circuit, because they wait behind data. */
        ACKNOWLEDGE
    }

    EntryStream(EntryStreams table, Overlay overlay, StreamMemory memory, Request request, Application client) {
        super(overlay, memory, request.exit(), client);
        this.table = table;
        this.selector = table.selector();
        this.request = request;
        this.beganNanos = overlay.nanos();
        this.connectingUntilNanos = beganNanos;
        this.exchange = new PositionExchange(this, beganNanos);
    }

    // The methods below search for a circuit that can carry the stream.

    /** Starts, advances or stops the search for a circuit, according to the state of the stream. */
    void updateSearch(long now) {
        Purpose needed = neededSearch(now);
        if (needed != purpose) {
            stopSearch();
            purpose = needed;
        }
        if (needed == Purpose.NONE || (!hasOpened() && (refusal != null || now - connectingUntilNanos < 0))) {
            return;
        }
        RouteSearch running = search;
        if (running == null) {
            running =
                    new RouteSearch(this, table.pool(), this::routes, needed == Purpose.RECOVER ? route() : null, now);
            search = running;
        }
        running.advance(now);
        if (!running.isExhausted() && !(atLimit && running.hasAllFailed())) {
            return;
        }
        if (needed == Purpose.ACKNOWLEDGE && atLimit && isStarved() && receiving.isDelivering()) {
            sending.window.stopWaiting(); // the relay runs, so the stream's own circuit probably works
        } else if (attachments.isEmpty() && !hasOpened()) {
            finish(Outcome.UNREACHABLE);
        }
    }

    /** Returns whether the stream needs a route, and has not heard from the service's node for that long. */
    public boolean isStalled(long nanos) {
        long now = overlay.nanos();
        Purpose needed = neededSearch(now);
        return (needed == Purpose.OPEN || needed == Purpose.RECOVER) && now - heardNanos > nanos;
    }

    @Override
    @Nullable
    Stall stallOfOpening() {
        long now = overlay.nanos();
        if (now - connectingUntilNanos < 0) {
            return now - beganNanos > OPENING_NANOS ? Stall.CONNECTING : null;
        }
        return isStalled(OPENING_NANOS) ? Stall.ROUTE : null;
    }

    /** Records that the kernel has dropped the client's socket. The stream ends once the service has the client's data. */
    public void abandon() {
        departure.abandon();
    }

    @Override
    void closedWithoutReset(Route route) {
        table.notices().add(request, route);
    }

    /** Ends the stream as if its wait for a route had timed out. */
    public void giveUp() {
        finish(hasOpened() ? Outcome.LOST : Outcome.UNREACHABLE);
    }

    private Purpose neededSearch(long now) {
        if (isFinished()) {
            return Purpose.NONE;
        }
        if (!hasOpened()) {
            return Purpose.OPEN;
        }
        if (current == null || (Math.max(exchange.overdueNanos(now), now - heardNanos) > SILENCE_NANOS && !hasGap())) {
            return Purpose.RECOVER;
        }
        if (!selector.isAllowed(peer, route())) {
            return Purpose.LEAVE;
        }
        boolean prefers = preferred != null
                && !preferred.equals(route())
                && now - preferredNanos < OPTIONAL_MOVE_NANOS
                && selector.isAllowed(peer, preferred);
        if (prefers) {
            return Purpose.PREFER;
        }
        return exchange.isDue(now) ? Purpose.ACKNOWLEDGE : Purpose.NONE;
    }

    @Override
    void starved() {
        if (purpose == Purpose.NONE) {
            updateSearch(overlay.nanos());
        }
    }

    private List<RouteAttempts.Try> routes() {
        if (purpose == Purpose.PREFER && preferred != null) {
            return List.of(selector.attempt(peer, preferred));
        }
        if (purpose == Purpose.ACKNOWLEDGE) {
            // Any route can carry the positions, but only the stream's own shows that it still works.
            boolean any = request.pinned() == null && exchange.overdueNanos(overlay.nanos()) <= 0;
            return Stream.concat(
                            Stream.of(selector.attempt(peer, route())),
                            any
                                    ? selector.routes(peer).stream()
                                            .filter(one -> !one.route().equals(route()))
                                    : Stream.empty())
                    .toList();
        }
        Route pinned = request.pinned();
        if (pinned == null) {
            return selector.routes(peer, hasOpened() ? null : firstRoute);
        }
        if (followsLinks()) {
            List<RouteAttempts.Try> paths = paths();
            dialFailure = paths.isEmpty() ? "no path of links has only members that relay" : dialFailure;
            return paths;
        }
        if (!selector.isAllowed(peer, pinned)) {
            dialFailure = "the forward's relay is excluded, or does not relay";
            return List.of();
        }
        return List.of(selector.attempt(peer, pinned));
    }

    private boolean followsLinks() {
        return Route.SHORTEST.equals(request.pinned());
    }

    /** Returns the paths over the links that the current search may try. */
    List<RouteAttempts.Try> paths() {
        return purpose != Purpose.PREFER
                        && purpose != Purpose.ACKNOWLEDGE
                        && (request.pinned() == null || followsLinks())
                ? selector.pathAttempts(peer)
                : List.of();
    }

    private void stopSearch() {
        if (search != null) {
            search.cancel();
            search = null;
        }
        candidates().forEach(this::release);
    }

    /** Returns whether the stream has a circuit over that relay, or has requested one. */
    boolean passes(GlobalId relay) {
        return attachments.stream().anyMatch(one -> one.circuit.route().relays().contains(relay))
                || (search != null && search.passes(relay));
    }

    /** Decides whether the stream may take a place at a relay. One that has reached its service always may. */
    boolean mayPass(GlobalId relay) {
        return hasOpened() || !table.hasShareAt(relay, this);
    }

    /** Returns the circuits on which the stream was requested and no answer has arrived. */
    List<Attachment> candidates() {
        return attachments.stream().filter(one -> !one.chosen).toList();
    }

    /**
     * Asks the service's node to open or resume the stream on that circuit. The first data follow the request at once,
     * which saves a round trip.
     */
    void ask(CircuitEnd circuit) {
        Attachment candidate = attach(circuit);
        if (!hasOpened()) {
            candidate.receiveFrom(0);
            candidate.sendFrom(0);
        }
        circuit.send(request.frame(hasOpened() ? FrameType.RESUME : FrameType.OPEN));
        if (purpose == Purpose.ACKNOWLEDGE) {
            exchange.offer(circuit);
        }
        limitAttachments();
    }

    void dialFailed(Route route, Overlay.DialFailure failure) {
        // A limit explains more than the failures of other routes, and so does a relay's failure if both nodes are
        // behind a NAT or firewall.
        boolean limit = failure.reason() == HopRefused.Reason.BUSY;
        if (limit || (!atLimit && (!route.isDirect() || !overlay.needsRelay(peer)))) {
            dialFailure = failure.text();
            atLimit = limit;
        }
        // A firewall may refuse in the exit's place. If the exit has really stopped, its links end within seconds.
        boolean exitStopped = route.isDirect()
                && failure.kind() == Overlay.DialFailure.Kind.NOT_LISTENING
                && selector.wasReachedDirectly(peer)
                && !overlay.links().isLinkedToOthers(peer);
        if (hasOpened() && attachments.isEmpty() && exitStopped) {
            finish(Outcome.LOST);
        } else {
            updateSearch(overlay.nanos());
        }
    }

    public Request request() {
        return request;
    }

    /** Returns whether data that no replay buffer holds are still on their way over an earlier route. */
    boolean isDraining() {
        return hasGap() || (current != null && current.outStart > sending.acknowledged());
    }

    /** Makes a route the first that the new stream tries. */
    void openOn(Route route) {
        firstRoute = route;
    }

    /**
     * Moves the stream to that route, provided that the other node answers on it soon. Until then the stream keeps its
     * route. Repeated calls repeat a failed attempt after a pause. A stream that is still draining an earlier route stays,
     * because the exit keeps only a few of a stream's circuits.
     */
    void steer(Route route, long now) {
        if (request.pinned() == null && selector.offered(route()).isPresent()) {
            prefer(route, now);
        }
    }

    /**
     * Moves a stream that follows the overlay's links. If its forward demands such a path, the stream moves to the best
     * one. Otherwise it leaves its detour as soon as the direct route or a single relay works.
     */
    private void followLinks(long now) {
        if (hasOpened() && (followsLinks() || selector.offered(route()).isEmpty())) {
            selector.markCarrying(peer, route(), followsLinks(), now);
            Route next = selector.successor(peer, followsLinks());
            if (next != null) {
                prefer(next, now);
            }
        }
    }

    private void prefer(Route route, long now) {
        boolean changed = !route.equals(preferred);
        boolean again = !route.equals(route()) && now - preferredNanos > 2 * OPTIONAL_MOVE_NANOS;
        if (!(changed || again) || isDraining()) {
            return;
        }
        if (purpose == Purpose.PREFER) {
            stopSearch();
        }
        preferred = route;
        preferredNanos = now;
        updateSearch(now);
    }

    // The methods below handle answers from the service's node.

    @Override
    boolean negotiate(Attachment from, FrameType type, ByteBuffer body) {
        endedByExit = type == FrameType.RESET || type == FrameType.DONE;
        if (!from.chosen) {
            answered(from, type, body);
            return true;
        }
        switch (type) {
            case OK -> {} // ignored, because the answer on another circuit arrived first
            case START -> {
                body.getLong(); // skip the sequence number of the route change, which this end chose itself
                started(from, body);
                checkFormerRoutes();
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void answered(Attachment from, FrameType type, ByteBuffer body) {
        if (type == FrameType.OK && !hasOpened()) {
            choose(from);
            makeCurrent(from);
            endSearch(from);
        } else if (type == FrameType.ACK && purpose == Purpose.ACKNOWLEDGE) {
            exchange.answered(from.circuit, body.getLong(), overlay.nanos());
            atLimit = false;
            stopSearch();
            updateSearch(overlay.nanos());
        } else if (type == FrameType.ACK) {
            acknowledge(body.getLong());
            if (!hasOpened()) {
                // the service's node has begun to send on one of the other circuits
                attachments.forEach(asked -> asked.chosen = true);
            }
            choose(from);
            from.receiveFrom(Attachment.UNUSED);
            moveTo(from, ++generation);
            endSearch(from);
        } else if (type == FrameType.REFUSED && !hasOpened()) {
            byte[] reason = new byte[body.remaining()];
            body.get(reason);
            refusal = StreamRefusal.decode(reason);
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
        selector.answered(peer, winner.circuit.route(), request.pinned() != null);
        exchange.checked(overlay.nanos());
        atLimit = false;
        dialFailure = NO_ANSWER;
        stopSearch();
        purpose = Purpose.NONE;
        markOpen();
    }

    /**
     * Handles the answer that the service's node does not know this stream, because it has finished the stream or was
     * restarted. The stream's last frames may still arrive on an older circuit.
     */
    private void unknownToExit() {
        if (!hasOpened()) {
            finish(Outcome.UNREACHABLE);
        } else if (current == null || purpose == Purpose.RECOVER) {
            finish(sending.isDone() ? Outcome.CLOSED : Outcome.LOST);
        }
    }

    /**
     * Ends the stream if the service's node refused it. A refusal of a request as a duplicate is ignored while the
     * original request may still be answered.
     */
    private void finishIfRefused() {
        if (refusal != null && (refusal.reason() != StreamRefusal.Reason.REPEATED || attachments.isEmpty())) {
            finish(Outcome.REFUSED);
        } else if (refusal != null && search != null) {
            search.cancel();
        }
    }

    @Override
    void keepAlive(Attachment from, boolean explicit) {
        super.keepAlive(from, explicit);
        if (explicit && !hasOpened()) {
            connectingUntilNanos = overlay.nanos() + SILENCE_NANOS;
        }
    }

    @Override
    void detached(Attachment closed, boolean wasCurrent) {
        long now = overlay.nanos();
        connectingUntilNanos = now;
        if (wasCurrent && !departure.hasDroppedBacklog() && selector.isAllowed(peer, route())) {
            selector.broke(peer, closed.circuit.route());
        } else if (!closed.chosen && search != null) {
            dialFailure = atLimit ? dialFailure : "the connection broke";
            search.circuitBroke(closed.circuit.route());
        }
        if (!hasOpened()) {
            finishIfRefused();
        }
        updateSearch(now);
    }

    @Override
    void maintain(long now) {
        super.maintain(now);
        exchange.tick(now);
        departure.maintain(now);
        followLinks(now);
        if (!hasOpened() && now - beganNanos > OPEN_TIMEOUT_NANOS) {
            finish(refusal == null ? Outcome.UNREACHABLE : Outcome.REFUSED);
        }
        updateSearch(now);
    }

    @Override
    void forget() {
        if (search != null) {
            search.cancel();
        }
        table.forget(this);
    }

    /** Returns the refusal that the service's node sent, if the stream's outcome is {@link Outcome#REFUSED}. */
    public @Nullable StreamRefusal refusal() {
        return refusal;
    }

    /** Returns whether the exit's latest frame has ended the stream, in which case the route is not at fault. */
    public boolean isEndedByExit() {
        return endedByExit;
    }

    /** Returns whether a relay has refused the stream because it relays as many circuits as it may. */
    public boolean isRefusedAtLimit() {
        return atLimit;
    }

    /** Returns why the last attempt to reach the service's node failed. */
    public String dialFailure() {
        return dialFailure;
    }
}
