package egoist.node.stream.udp;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import egoist.node.stream.route.Route;
import egoist.node.stream.route.TrafficClass;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Maintains everything that this node needs in order to forward its clients' UDP datagrams to one other member. It
 * opens a TCP connection for control messages (the <em>carrier</em>), renews the DTLS keys, punches holes through NATs,
 * and pings the possible routes. This node makes all these decisions, and the other member only responds.
 */
final class EntryAssociation extends Association {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final Backoff REOPEN_PAUSE_NANOS = new Backoff(SECOND / 2, 4 * SECOND);
    private static final long OPEN_TIMEOUT_NANOS = 30 * SECOND;
    /** How long a replaced carrier stays open, so that the messages in it can arrive. */
    private static final long RETIRE_NANOS = 2 * SECOND;

    private static final long HANDSHAKE_RETRY_NANOS = 30 * SECOND;
    private static final long ASK_NANOS = 10 * SECOND;
    private static final long LATE_PONG_NANOS = 10 * SECOND;
    private static final Backoff PUNCH_PAUSE_NANOS = new Backoff(5 * SECOND, 60 * SECOND);

    /** The only route that may be used, or null. */
    final @Nullable Route pinned;

    private final long id;
    private final Listener listener;
    private final ProbeBudget budget;
    private final FlowRoutes routes;
    private final Map<Long, SentPing> pings = new HashMap<>();
    private long pingNumber;

    /** The carrier that has answered most recently. */
    private @Nullable Carrier active;
    /** The carrier that is being opened. */
    private @Nullable Carrier opening;

    private @Nullable Carrier retired;
    private FlowRoute carrierRoute;
    /** The route that streams preferred when the latest carrier was opened. */
    private Route preferred = Route.DIRECT;

    private @Nullable FlowFailure lastFailure;
    private boolean answered;
    /** Whether the stream of {@link #opening} has been requested. */
    private boolean requested;

    private boolean punchRequested;
    private long heardNanos;
    private long openedNanos;
    private long retiredNanos;
    private long reopenPauseNanos;
    private long punchPauseNanos = PUNCH_PAUSE_NANOS.first();

    // The times at which something is due next.
    private long reopenNanos;
    private long refreshNanos;
    private long handshakeNanos;
    private long askNanos;
    private long punchNanos;
    private long punchEndNanos;

    /** Receives what concerns the flows of an association. */
    interface Listener {
        void received(EntryAssociation from, Message.Data data);

        void refused(EntryAssociation from, Message.Refused refusal);

        /** Called when a carrier could not be opened, and no route carries datagrams either. */
        void failed(EntryAssociation association, FlowFailure failure);

        /** Called when the datagrams take another route than {@code before}, which is null for the carrier. */
        default void moved(EntryAssociation association, @Nullable FlowRoute before) {}

        /** Receives the exit's answer to the load of a test. */
        default void answered(EntryAssociation from, Message.Load answer) {}

        /** Called when a carrier can take the load of a test. */
        default void drained(EntryAssociation association, Carrier carrier) {}
    }

    /** A ping, with the number of datagrams that had been sent on its route, including itself. */
    private record SentPing(FlowRoute route, long sentNanos, boolean timed, boolean padded, int datagrams) {}

    EntryAssociation(FlowContext context, GlobalId exit, @Nullable Route pinned, Listener listener) {
        super(context, exit, true);
        long now = network.nanos();
        this.pinned = pinned;
        this.id = context.random.nextLong();
        this.listener = listener;
        this.budget = new ProbeBudget(now);
        this.routes = new FlowRoutes(context, exit, pinned, budget);
        this.carrierRoute = new FlowRoute(null, now);
        this.heardNanos = now;
        this.reopenNanos = now;
        this.refreshNanos = now;
        this.handshakeNanos = now;
        this.askNanos = now;
        this.punchNanos = now;
        this.punchEndNanos = now;
    }

    @Override
    @Nullable
    Carrier carrier() {
        return active == null || (opening != null && carrierRoute.isDead()) ? opening : active;
    }

    @Override
    @Nullable
    Hop selected() {
        FlowRoute current = routes.current();
        return current == null ? null : current.hop;
    }

    /** Returns when the exit was last heard, or when the association began. */
    long heardNanos() {
        return heardNanos;
    }

    /** Returns why the exit is not heard. */
    FlowFailure whySilent() {
        return lastFailure != null
                ? lastFailure
                : new FlowFailure("unreachable", network.label(peer) + " does not answer on any route");
    }

    long roundTripNanos() {
        FlowRoute current = routes.current();
        return (current == null ? carrierRoute : current).roundTripNanos();
    }

    long directNanos() {
        return routes.directNanos();
    }

    void sendData(Message.Data data, long now) {
        budget.carried(true, data.payload().remaining());
        connect(now);
        FlowRoute current = routes.current();
        if (current != null && current.isDoubtful()) {
            context.drop("no-route"); // if these data are what fills the route, the pings now get through
        } else {
            send(data);
        }
    }

    /** Opens a carrier, unless there is one. */
    void connect(long now) {
        if (active == null && opening == null) {
            prepareCarrier();
            openIfDue(now);
        }
    }

    /** Returns whether a carrier has reached the exit. */
    boolean isConnected() {
        return active != null;
    }

    FlowRoutes routes() {
        return routes;
    }

    @Override
    public void drained(Carrier carrier) {
        if (carrier == active) {
            listener.drained(this, carrier);
        }
    }

    // Carriers.

    /** Creates the next carrier. It queues messages even while the pause after a failure delays its opening. */
    private void prepareCarrier() {
        Carrier carrier = new Carrier(context, peer, true, this);
        opening = carrier;
        requested = false;
        carrier.send(new Message.Hello(id));
        carrier.send(new Message.Ping(++pingNumber, token(), Route.DIRECT, false));
    }

    private void openIfDue(long now) {
        if (opening != null && !requested && now - reopenNanos >= 0) {
            requested = true;
            openedNanos = now;
            preferred = network.streamRoute(peer);
            network.open(opening, pinned);
        }
    }

    /** Switches to a new carrier that has answered. The exit may have restarted, so the keys are renewed too. */
    private void activate(Carrier carrier, long now) {
        if (retired != null) {
            retired.close();
        }
        retired = active;
        retiredNanos = now;
        active = carrier;
        opening = null;
        answered = true;
        lastFailure = null;
        reopenPauseNanos = 0;
        carrierRoute = new FlowRoute(null, now);
        requestKeys(carrier, now);
        askNanos = now;
    }

    private void requestKeys(Carrier carrier, long now) {
        handshakeNanos = now + HANDSHAKE_RETRY_NANOS;
        carrier.requestKeys();
    }

    @Override
    public void closed(Carrier carrier, @Nullable FlowFailure failure) {
        if (carrier == retired) {
            retired = null;
            return;
        }
        active = carrier == active ? null : active;
        opening = carrier == opening ? null : opening;
        reopenPauseNanos = REOPEN_PAUSE_NANOS.after(reopenPauseNanos);
        reopenNanos = network.nanos() + reopenPauseNanos;
        lastFailure = failure;
        answered &= failure == null || !failure.reason().equals(FlowFailure.NOT_EXPOSED);
        if (failure != null && routes.current() == null && (active == null || carrierRoute.isDead())) {
            listener.failed(this, failure);
        }
    }

    private void maintainCarriers(long now) {
        if (retired != null && now - retiredNanos >= RETIRE_NANOS) {
            retired.close();
        }
        if (opening != null && requested && now - openedNanos >= OPEN_TIMEOUT_NANOS) {
            opening.close();
        }
        carrierRoute.checkTimeout(now);
        if (opening == null && needsCarrier()) {
            prepareCarrier();
        }
        openIfDue(now);
        if (active == null) {
            return;
        }
        DtlsSession session = newestSession();
        if ((session == null || session.needsRenewal(now)) && now - handshakeNanos >= 0) {
            requestKeys(active, now);
        }
        // A carrier that has missed pings is replaced rather than waited for: its stream would notice only after 8 s.
        FlowRoute current = routes.current();
        if (carrierRoute.isDue(
                now, current == null || current.hasMisses() ? FlowRoutes.IN_USE_NANOS : FlowRoutes.STANDBY_NANOS)) {
            ping(carrierRoute, now);
        }
        if (now - askNanos >= 0 && !routes.nearestRelays().isEmpty()) {
            askNanos = now + ASK_NANOS;
            sendInCarrier(new Message.Relays(routes.nearestRelays()));
        }
    }

    private boolean needsCarrier() {
        if (active == null) {
            return answered; // otherwise only the next datagram causes another attempt
        }
        if (carrierRoute.isDead()) {
            return true;
        }
        Route best = pinned != null ? preferred : network.streamRoute(peer);
        return !best.equals(preferred) && !best.equals(active.route());
    }

    // Input.

    @Override
    public void received(Carrier carrier, Message message) {
        long now = network.nanos();
        if (carrier == opening) {
            activate(carrier, now);
        }
        if (carrier == active) {
            carrierRoute.heard();
        }
        if (message instanceof Message.Relays relays) {
            routes.reported(relays.micros());
        } else if (message instanceof Message.Punch punch && punchRequested) {
            punchRequested = false;
            if (punch.address() != null
                    && ExitAssociation.isUnicast(punch.address().getAddress())) {
                routes.learn(punch.address(), now);
            }
            punchEndNanos = now + ExitAssociation.PUNCH_NANOS;
        } else if (message instanceof Message.Load answer) {
            listener.answered(this, answer);
        } else if (message instanceof Message.Pong pong) {
            ponged(pong, null, now);
        }
        handle(message, now);
    }

    @Override
    void received(InetSocketAddress from, Message message) {
        long now = network.nanos();
        FlowRoute current = routes.current();
        if (message instanceof Message.Punch) {
            routes.learn(from, now);
        } else if (message instanceof Message.Pong pong) {
            ponged(pong, from, now);
        } else if (message instanceof Message.Data && current != null && current.leadsTo(from)) {
            current.carried();
        }
        handle(message, now);
    }

    private void handle(Message message, long now) {
        heardNanos = now;
        if (message instanceof Message.Data data) {
            budget.carried(false, data.payload().remaining());
            listener.received(this, data);
        } else if (message instanceof Message.Refused refusal) {
            listener.refused(this, refusal);
        }
    }

    @Override
    public void established(DtlsSession session) {
        super.established(session);
        long now = network.nanos();
        // The direct route gets a second to answer before holes are punched for it.
        punchNanos = Math.max(punchNanos - now, SECOND) + now;
        routes.refresh(now);
        routes.direct().forEach(route -> route.hurry(now));
        maintainRoutes(now);
    }

    // Routes.

    private long token() {
        FlowRoute current = routes.current();
        return current == null ? 0 : current.token;
    }

    private void ping(FlowRoute route, long now) {
        // A full-size ping shows that a route carries the longest datagrams. Once it has, the counts of datagrams show
        // whether it still does.
        ping(route, !route.isAlive() || (route.hasMisses() && route.padded), now);
    }

    void ping(FlowRoute route, boolean padded, long now) {
        // Of pings that are sent together, the slowest would be the latest measurements. Only the first one counts.
        boolean timed = route.pinged(now);
        route.padded = padded;
        Hop hop = route.hop;
        pings.put(
                ++pingNumber, new SentPing(route, now, timed, padded, hop == null ? 0 : tally(hop.address()).sent + 1));
        if (hop == null) {
            sendInCarrier(new Message.Ping(pingNumber, token(), Route.DIRECT, false));
        } else {
            sendDatagram(hop, new Message.Ping(pingNumber, token(), hop.route(), padded));
        }
    }

    /** Handles a pong that came from an address, or in a carrier. */
    private void ponged(Message.Pong pong, @Nullable InetSocketAddress from, long now) {
        SentPing sent = pings.remove(pong.number());
        if (sent == null || (from == null) != (sent.route.hop == null)) {
            return;
        }
        FlowRoute route = sent.route;
        long before = token();
        route.token = pong.token();
        long roundTripNanos = sent.timed || !route.isAlive() ? now - sent.sentNanos : -1;
        route.answered(roundTripNanos, now);
        boolean lost = false;
        Message.Receipt receipt = pong.receipt();
        if (from != null && receipt != null) {
            int received = tally(from).received;
            lost = route.loss.add(
                    new LossMeter.Reading(pong.number(), from, pong.token(), sent.datagrams, received, receipt), now);
            routes.answered(route, roundTripNanos, now);
        }
        if (!choose(now) && token() != before) {
            ping(route, now); // a NAT has given this node another address, which the exit must send to
        }
        boolean longData = sendsLongData(now) || (receipt != null && receipt.longData());
        if (lost && longData && !sent.padded && route == routes.current()) {
            ping(route, true, now); // the route's MTU may have shrunk
        }
    }

    /** Chooses the route, and informs the exit at once if it has changed. Returns whether it has. */
    private boolean choose(long now) {
        FlowRoute before = routes.current();
        if (!routes.choose(now)) {
            return false;
        }
        FlowRoute current = routes.current();
        ping(current == null ? carrierRoute : current, now);
        listener.moved(this, before);
        return true;
    }

    private void maintainRoutes(long now) {
        if (newestSession() != null && routes.permits(Route.DIRECT)) {
            punch(now);
        }
        routes.due(now).stream()
                .filter(route -> newestSession() != null || route.isAlive())
                .forEach(route -> {
                    for (int i = route == routes.current() ? route.copies() : 1; i > 0; i--) {
                        ping(route, now);
                    }
                });
        FlowRoute current = routes.current();
        if (current != null && current.isDoubtful()) {
            ping(current, now); // a full queue drops all pings that are sent together
        }
        routes.probesDue(now).forEach(route -> ping(route, false, now));
        choose(now);
    }

    /** Asks the exit to send datagrams while this node does too, so that each end's NAT admits the other's. */
    private void punch(long now) {
        if (routes.directNanos() >= 0) {
            punchPauseNanos = PUNCH_PAUSE_NANOS.first();
        } else if (now - punchEndNanos < 0) {
            routes.direct().forEach(route -> route.hurry(now));
        } else if (now - punchNanos >= 0 && active != null) {
            sendInCarrier(new Message.Punch(network.observedAddress()));
            punchRequested = true;
            punchNanos = now + punchPauseNanos;
            punchPauseNanos = PUNCH_PAUSE_NANOS.after(punchPauseNanos);
        }
    }

    void maintain(long now) {
        if (now - refreshNanos >= 0) {
            refreshNanos = now + SECOND;
            routes.refresh(now);
            measureTraffic(now);
            expireSessions(now);
            pings.values().removeIf(ping -> now - ping.sentNanos > LATE_PONG_NANOS);
        }
        maintainRoutes(now);
        maintainCarriers(now);
    }

    private void measureTraffic(long now) {
        budget.measure(now);
        FlowRoute current = routes.current();
        if (current != null && budget.payloadPerSecond() > 0) {
            context.ranking.recordThroughput(
                    peer, current.route(), TrafficClass.DATAGRAMS, budget.payloadPerSecond(), now);
        }
    }

    void close() {
        for (Carrier carrier : new Carrier[] {retired, opening, active}) {
            if (carrier != null) {
                carrier.close();
            }
        }
    }
}
