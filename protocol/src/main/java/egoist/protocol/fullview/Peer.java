package egoist.protocol.fullview;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.NodePeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerStatus;
import egoist.protocol.Timer;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.Message;
import egoist.protocol.message.Nack;
import egoist.protocol.overlay.AnnouncementArray;
import egoist.protocol.overlay.AnnouncementStore;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One participant in the overlay network: it joins, measures the other peers, chooses its neighbours and detects
 * failures. It is a single-threaded state machine without I/O, so the simulator and real nodes run the same code. They
 * call {@link #start}, {@link #receive}, {@link #expire}, {@link #adopt} and {@link #leave}, and the peer responds by
 * calling its {@link Environment}. The clock and the random generator are injected, so the same inputs always give the
 * same outputs.
 *
 * <p>The work is divided among components. {@link Joining} finds the other peers, {@link Membership} detects failures,
 * {@link LinkProber} measures links, {@link LinkState} floods link-state announcements, {@link Rewirer} chooses links,
 * {@link LinkHandshakes} opens and closes links, and {@link PathProber} tests paths. The components form layers: each calls
 * only lower layers, and reports events to this class through {@link PeerNews}. The event handlers in this class define
 * how the protocol reacts.
 */
public final class Peer extends PeerNews implements NodePeer, NodePeer.FullView {
    private static final int INITIAL_IDS = 64;
    private static final int[] NO_PEERS = {};

    private final int id;
    private final Environment environment;
    private final Counters counters = new Counters();

    // The tables that the components share.
    private final LinkStateDatabase database;
    private final Links links;
    private final Restarts restarts;
    final SuspectLinks suspects;

    // Which members are alive, and what links to them cost.
    private final Membership membership;
    private final LinkProber prober;
    final OwnCoordinate coordinate;

    // Announcements, and this peer's links.
    private final LinkState linkState;
    private final OwnLinks own;
    private final LinkHandshakes handshakes;

    // The overlay as this peer sees it, and the checks of that view.
    private final Orphans orphans;
    private final View view;
    private final DistantWatch distantWatch;
    private final PathProber pathProber;

    // Choosing links.
    private final LinkMover mover;
    private final Rewirer rewirer;
    private final SplitWatch splitWatch;
    private final LinkRequests requests;

    // Joining, leaving, and dispatching messages.
    private final Joining joining;
    private final Departure departure;
    private final Inbox inbox;

    /**
     * Whether this peer has left the overlay. The flag is kept here instead of in {@link Departure}, because it is
     * read for every message.
     */
    private boolean gone;

    /**
     * Creates a peer that has not started yet.
     *
     * @param id 0 or greater; the same for every incarnation of this peer
     * @param random a random generator that only this peer uses
     */
    public Peer(int id, PeerConfig config, Environment environment, RandomGenerator random) {
        this(id, config, environment, random, new AnnouncementArray(INITIAL_IDS));
    }

    /**
     * Creates a peer with an external announcement store, for drivers that run many peers.
     *
     * @param store an empty store for this peer's announcements
     */
    public Peer(int id, PeerConfig config, Environment environment, RandomGenerator random, AnnouncementStore store) {
        if (id < 0) {
            throw new IllegalArgumentException("peer id " + id);
        }
        if (config.viewing().partial()) {
            throw new RefusalException("this peer keeps a full view; 'view: partial' needs another peer");
        }
        this.id = id;
        this.environment = environment;
        this.database = new LinkStateDatabase(store);
        PeerContext context = new PeerContext(id, config, environment, random, counters);
        this.links = new Links(config, environment);
        this.restarts = new Restarts(environment);
        this.membership = new Membership(context, links, this);
        this.prober = new LinkProber(context, links, restarts, membership, this);
        this.coordinate = new OwnCoordinate(context, database);
        FarEndReports reports = new FarEndReports(context, links, database, prober);
        this.linkState = new LinkState(context, database, links, restarts, membership, reports, this);
        this.own = new OwnLinks(context, links, prober, coordinate, reports, linkState);
        this.handshakes =
                new LinkHandshakes(context, database, links, membership, prober, reports, linkState, own, this);
        this.orphans = new Orphans(context, database, membership, prober);
        this.suspects = new SuspectLinks(config.trying().memoryMicros());
        this.view = new View(context, database, membership, prober, coordinate, orphans, suspects);
        this.distantWatch = new DistantWatch(context, database, links, restarts, membership, prober, view);
        this.pathProber = new PathProber(context, database, links, membership, prober, view, suspects);
        OwnFacts facts = new OwnFacts(context, database, links, membership, prober, handshakes);
        ConnectingLinks connecting = new ConnectingLinks(context, links, view);
        Refusals refusals = new Refusals(context, view);
        Supplier<PolicyCalls> calls = () -> context.talks()
                ? new TalkingCalls(context, membership, view, facts, connecting, refusals)
                : new PlainCalls(context, database, membership, prober, connecting);
        this.mover =
                new LinkMover(context, database, links, prober, own, handshakes, view, facts, connecting, refusals);
        this.rewirer = new Rewirer(context, links, membership, own, orphans, view, facts, refusals, calls, mover);
        this.splitWatch = new SplitWatch(context, database, links, membership, prober, view, connecting, rewirer);
        this.requests = new LinkRequests(context, handshakes, facts, rewirer);
        this.joining = new Joining(context, links, membership, prober, linkState, view, rewirer);
        this.departure = new Departure(context, links, linkState, own, handshakes, this);
        this.inbox = new Inbox(
                environment,
                membership,
                prober,
                linkState,
                handshakes,
                requests,
                pathProber,
                joining,
                splitWatch,
                rewirer);
    }

    /** Starts joining the overlay. Must be called first, and at most once. */
    @Override
    public void start() {
        joining.start();
        prober.start();
        handshakes.start();
        own.start();
        linkState.start();
        rewirer.start();
        pathProber.start();
    }

    /**
     * Handles a message. Any message may arrive at any time, from any peer, and more than once. A duplicate
     * announcement only increments a counter.
     */
    @Override
    public void receive(int from, Message message) {
        if (gone()) {
            return;
        }
        // Nearly all messages of an overlay are announcements; they skip the visitor's two virtual calls.
        if (message instanceof Announcement announcement) {
            linkState.receive(from, announcement);
        } else if ((from >= 0 && from != id) || message instanceof JoinReply || message instanceof Nack) {
            // Only these two kinds may come from a bootstrap node, which has no peer id.
            message.deliver(from, inbox);
        }
    }

    /**
     * Reports an announcement that the driver has already put into this peer's store and forwarded to the
     * {@link #floodTargets}. For the simulator's fast path.
     *
     * <p>The driver may do this only if the peer would not react: neither the announcement nor the one it replaces may
     * involve a departure, a restart or a link to this peer, and it must not orphan a peer for which this one is responsible. The
     * call may come at any time before the peer's next input, and may be omitted if the origin is
     * {@link egoist.protocol.PingShortcuts#regular}.
     *
     * @param first whether the store had no announcement from this origin; the call is then mandatory
     */
    public void note(int origin, boolean first) {
        linkState.note(origin, first);
    }

    /**
     * Reports that a ping to {@code member}, whose result the simulator had predicted, is now delivered as a real
     * message. Only the simulator calls this method.
     */
    public void expectAnswer(int member) {
        prober.expectAnswer(member);
    }

    /** Handles a timer set by {@link Environment#wake}. */
    @Override
    public void expire(Timer timer) {
        if (gone()) {
            return;
        }
        switch (timer) {
            case JOIN -> joining.tick();
            case PROBE -> {
                membership.askAgainAboutDistant();
                prober.tick();
                membership.tick(prober.currentTimeoutMicros(), distantWatch::vouchesFor);
                distantWatch.tick();
                handshakes.tick();
                pathProber.tick();
                splitWatch.tick();
                rewirer.decideIfDue();
                departure.tick();
            }
            case KEEP_ALIVE -> handshakes.keepAlive();
            case ANNOUNCE -> own.tick();
            case FLOOD -> linkState.sendHeldBack();
            case REWIRE -> {
                splitWatch.nextEpoch();
                rewirer.tick();
            }
            case POLICY -> rewirer.wake();
            case EXPIRE -> {
                linkState.expire();
                membership.expire();
                prober.expire();
                handshakes.audit();
            }
            case MEMBER_LIST -> {}
        }
    }

    /**
     * Changes this peer's links to the given ones, which the policy chose after a call of {@link Environment#solve}.
     * The simulator or node may also call this method without such a request, to impose links.
     */
    @Override
    public void adopt(Wiring wiring) {
        decided(new Decision(wiring));
    }

    /**
     * Applies the result of a call of the policy, and sends its letters.
     */
    @Override
    public void decided(Decision decision) {
        if (!gone() && rewirer.adopt(decision)) {
            requests.review();
        }
    }

    @Override
    public void decisionFailed(Wiring current) {
        rewirer.decisionFailed();
    }

    @Override
    public void screened(int requester, Wiring closed) {
        if (!gone()) {
            requests.screened(requester, closed);
        }
    }

    @Override
    public void reached(int member) {
        if (!gone()) {
            joining.reached(member);
        }
    }

    @Override
    public void idReused() {
        rewirer.idReused();
    }

    /**
     * Replaces the policy and the number of links that the peer opens. The new policy decides at once, and its links
     * open before the old ones close. The driver must drop the result of an earlier call of {@link Environment#solve}.
     */
    @Override
    public void changePolicy(WiringPolicy policy, int degree) {
        rewirer.changePolicy(policy, degree);
    }

    /**
     * Returns the problem that {@link #changePolicy} would pose now, or null if there is no member to link to.
     */
    @Override
    public @Nullable WiringProblem trial(WiringPolicy policy, int degree) {
        return rewirer.trial(policy, degree);
    }

    @Override
    public void leave(boolean restarts) {
        if (!gone()) {
            departure.begin(restarts);
        }
    }

    // The protocol's reactions to the events that components report. PeerNews documents each event.

    @Override
    void pingNeeded(int member) {
        prober.pingSoon(member);
    }

    @Override
    void suspected(int member) {
        // The member's keep-alives are missing as well as its pongs, so the link to it is useless even if the member
        // is alive.
        if (handshakes.silent(member)) {
            closeLinks(member);
        }
        if (!membership.distant(member)) {
            prober.pingSoon(member);
        }
    }

    @Override
    void wronglySuspected(int member) {
        prober.wasWrong(member);
    }

    @Override
    void becameDistant(int member) {
        prober.excuse(member);
    }

    @Override
    void died(int member) {
        distantWatch.died(member);
        prober.forget(member);
        closeLinks(member);
        Announcement last = database.live(member);
        if (last != null) {
            // The dead peer may have had the only link to some other member, which now needs a new in-link.
            linksChanged(last, null);
        }
    }

    @Override
    void returned(int member) {
        // This peer and the returning member may have missed announcements while they had no contact, so they compare
        // their link-state databases.
        prober.pingSoon(member);
        linkState.wantSummary();
        environment.send(member, new KeepAlive(false, database.digest()));
    }

    @Override
    void restarted(int member) {
        membership.becameKnown(member);
        Links.Link link = links.find(member);
        if (link != null) {
            link.sinceMicros = environment.nowMicros();
        }
    }

    @Override
    void departed(int member) {
        restarts.forget(member);
        prober.forget(member);
        closeLinks(member);
    }

    private void closeLinks(int member) {
        rewirer.forget(member);
        handshakes.gone(member);
    }

    @Override
    void measured(int member, int cost, boolean first) {
        if (first && rewirer.isShort()) {
            rewirer.decide();
        } else if (first) {
            linkedBy(member);
        }
        coordinate.measured(member, cost);
    }

    @Override
    void overtaken(Announcement announcement) {
        own.overtaken(announcement);
    }

    @Override
    void linkedBy(int member) {
        // The member may have no in-links and be waiting for this peer to link to it.
        if (orphans.waits(member, mover.chosen())) {
            rewirer.decideSoon();
        }
    }

    @Override
    void linksChanged(Announcement before, @Nullable Announcement after) {
        if (orphans.leavesOrphanWaiting(before, after, mover.chosen())) {
            rewirer.decideSoon();
        }
    }

    @Override
    void drains(int member) {
        // Replace the link to the departing neighbour before that neighbour leaves.
        if (mover.chosen().contains(member)) {
            rewirer.decideSoon();
        }
    }

    @Override
    void contacted() {
        joining.contacted();
    }

    @Override
    void linkOpened() {
        mover.settle();
    }

    @Override
    void linkLost(Links.Link link, boolean refused) {
        rewirer.lost(link, refused);
    }

    @Override
    void linkSilent(Links.Link link) {
        rewirer.avoid(link.neighbour);
        handshakes.gone(link.neighbour);
    }

    @Override
    void left() {
        gone = true;
    }

    // The methods below let observers, such as the simulator and status commands, read the peer's state.

    @Override
    public boolean gone() {
        return gone;
    }

    /** Returns whether the peer is leaving or has left. */
    @Override
    public boolean leaving() {
        return own.draining();
    }

    /**
     * Returns the number of letters that wait for the policy.
     */
    @Override
    public int unhandledLetters() {
        return rewirer.unhandledLetters();
    }

    @Override
    public int id() {
        return id;
    }

    /** Returns the open out-links. Links that are donated to keep the overlay connected are marked as such. */
    @Override
    public Wiring wiring() {
        return gone() ? Wiring.EMPTY : links.wiring();
    }

    /**
     * Returns the links that carry this peer's traffic: its open out-links and, under a two-way policy, its in-links.
     */
    @Override
    public Wiring carrying() {
        return gone() ? Wiring.EMPTY : links.carrying();
    }

    /** Returns the most recently chosen wiring. Some of its links may not be open yet. */
    public Wiring chosen() {
        return gone() ? Wiring.EMPTY : mover.chosen();
    }

    /**
     * Returns the peers that announcements are forwarded to, in sending order. The same array is returned until the
     * targets change. The caller must not modify it.
     */
    @Override
    public int[] floodTargets() {
        return gone() ? NO_PEERS : links.floodTargets();
    }

    /** Returns the smoothed cost of a direct link to {@code to}, or -1 if it is unknown. */
    @Override
    public int linkCost(int to) {
        return prober.cost(to);
    }

    /**
     * Returns whether the member is distant: it does not answer this peer's pings, but neighbours or links reach it. A
     * distant member is alive and a target of paths, but has no link cost and is no candidate for a link.
     */
    @Override
    public boolean distant(int member) {
        return member >= 0 && membership.distant(member);
    }

    /** Returns the delay to {@code to} as predicted by network coordinates, or -1 if coordinates are unavailable. */
    public int foretoldCost(int to) {
        return coordinate.predicted(to);
    }

    /**
     * Returns the newest known announcement of the given peer, which may be the announcement of its departure, or
     * null.
     */
    @Override
    public @Nullable Announcement announcement(int origin) {
        return database.newest(origin);
    }

    /**
     * Returns the announced links between members, with their costs corrected by this peer's checks of other peers'
     * claims. Links that those checks reject are omitted.
     */
    public Overlay countedLinks() {
        return view.countedLinks();
    }

    /**
     * Returns the {@link #countedLinks()} between the given members.
     */
    @Override
    public Overlay countedLinks(int[] members) {
        return view.countedLinks(members);
    }

    /**
     * Returns a digest that changes whenever {@link #countedLinks} or a {@link #linkCost} does under the same settings, if
     * there is a cheap one.
     */
    public OptionalLong viewDigest() {
        return view.digest();
    }

    /**
     * Returns the neighbours over whose links messages spread.
     *
     * @param forwards whether a peer forwards messages; the others are left out
     */
    @Override
    public NeighbourSet neighbourSet(IntPredicate forwards) {
        return gone() ? NeighbourSet.NONE : view.neighbourSet(links, forwards);
    }

    /**
     * Returns the announced links between the peers that forward messages. Unlike {@link #countedLinks}, they are equal
     * on all peers with the same {@link #linkStateDigest}, so these peers compute the same trees.
     *
     * @param ids the size of the topology, which must exceed every member's id
     */
    @Override
    public Topology topology(int ids, IntPredicate forwards) {
        return view.topology(ids, forwards);
    }

    @Override
    public Optional<FullView> fullView() {
        return Optional.of(this);
    }

    /** Returns a digest of the link-state database, which changes with every announcement that the peer accepts. */
    @Override
    public long linkStateDigest() {
        return database.digest();
    }

    /** Returns one more than the greatest id that may be in use, for observers that iterate over ids. */
    @Override
    public int ids() {
        return Math.max(database.ids(), membership.ids());
    }

    /**
     * Returns the input from which the policy would choose this peer's links now, with a random seed of 0. Observers
     * use it to evaluate the peer's links.
     */
    public WiringProblem problem() {
        return rewirer.freeze(0);
    }

    /** Returns the event counts since the peer started. */
    public PeerStatus.Counts counts() {
        return counters.snapshot(database.renewals());
    }

    /** Returns a snapshot of the peer's state. */
    @Override
    public PeerStatus status() {
        return status(view.members());
    }

    /**
     * Returns a snapshot whose members include the silent ones to which links still lead. The policy plans without those
     * until they prove to be alive, but nothing else may act on their failure yet. It leaves out the failed members that
     * have sent something since, but answered nobody.
     */
    @Override
    public PeerStatus statusWithDisputed() {
        return status(distantWatch.membersWithDisputed());
    }

    private PeerStatus status(int[] members) {
        return new StatusSources(id, links, prober, database, suspects)
                .status(departure.phase(gone()), wiring(), chosen(), members, counts());
    }
}
