package egoist.protocol;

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
import egoist.protocol.policy.WiringProblem;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One peer of the overlay: a single-threaded state machine. Its inputs are {@link #start}, {@link #receive}, {@link #expire},
 * {@link #adopt} and {@link #leave}; its outputs are the calls it makes on its {@link Environment}. The same inputs give the same
 * outputs, because the peer takes the time and all random numbers from outside.
 *
 * <p>The parts do the work: {@link Joining} finds members, {@link Membership} knows which are alive, {@link LinkProber} measures
 * links, {@link LinkState} floods announcements, {@link Rewirer} chooses links, {@link Partners} opens and closes them, and
 * {@link PathProber} tests paths. Each part sees only those below it. What a part learns it reports as {@link PeerNews}, and the
 * methods that handle news here are the protocol, event by event.
 */
@SuppressWarnings("deprecation") // Released programs hold it as a Machine.
public final class Peer extends PeerNews implements Machine {
    private static final int INITIAL_IDS = 64;
    private static final int[] NOBODY = {};

    private final int id;
    private final Environment environment;
    private final Counters counters = new Counters();
    private final LinkStateDatabase database;
    private final Links links;
    private final Restarts restarts;
    private final Membership membership;
    private final LinkProber prober;
    final OwnCoordinate coordinate;
    private final LinkState linkState;
    private final OwnLinks own;
    private final Partners partners;
    private final Orphans orphans;
    final SuspectLinks suspects;
    private final View view;
    private final PathProber pathProber;
    private final Rewirer rewirer;
    private final Joining joining;
    private final Departure departure;
    private final Inbox inbox;
    /** Here and not in {@link Departure}, because every message looks at it. */
    private boolean gone;

    /**
     * A peer that has not started.
     *
     * @param id 0 or greater, the same in every life of this peer
     * @param random its own random stream, which nothing else uses
     */
    public Peer(int id, PeerConfig config, Environment environment, RandomGenerator random) {
        this(id, config, environment, random, new AnnouncementArray(INITIAL_IDS));
    }

    /**
     * The same for drivers of many peers.
     *
     * @param store where it keeps announcements; empty
     */
    public Peer(int id, PeerConfig config, Environment environment, RandomGenerator random, AnnouncementStore store) {
        if (id < 0) {
            throw new IllegalArgumentException("peer id " + id);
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
        this.partners = new Partners(context, database, links, membership, prober, reports, linkState, own, this);
        this.orphans = new Orphans(context, database, membership, prober);
        this.suspects = new SuspectLinks(config.trying().memoryMicros());
        this.view = new View(context, database, membership, prober, coordinate, orphans, suspects);
        this.pathProber = new PathProber(context, database, links, prober, view, suspects);
        this.rewirer = new Rewirer(context, database, links, membership, prober, own, partners, orphans, view);
        this.joining = new Joining(context, links, membership, prober, view, rewirer);
        this.departure = new Departure(context, links, linkState, own, partners, this);
        this.inbox = new Inbox(environment, membership, prober, linkState, partners, pathProber, joining);
    }

    /** Begins to join the overlay. Called at most once, first. */
    @Override
    public void start() {
        joining.start();
        prober.start();
        partners.start();
        own.start();
        linkState.start();
        rewirer.start();
        pathProber.start();
    }

    /**
     * A message arrived. Any message may arrive at any time, from any peer, and repeatedly. A repeated announcement only
     * increases a counter.
     */
    @Override
    public void receive(int from, Message message) {
        if (gone()) {
            return;
        }
        // Nearly all messages of an overlay are announcements; they skip the visitor's two virtual calls.
        if (message instanceof Announcement announcement) {
            linkState.receive(from, announcement);
        } else if ((from >= 0 && from != id) || isFromRoster(message)) {
            message.deliver(from, inbox);
        }
    }

    /**
     * For drivers of many peers: an announcement arrived, and the driver has put it into this peer's store and sent it on to
     * {@link #floodTargets}. It must replace one that neither of the two begins or ends anything with (a departure, a link with this
     * peer, the last link to an orphan this peer cares for). Then it may be noted at any time before the next input; if the origin is
     * {@link Environment#regular}, it need not be.
     *
     * @param first whether it replaces none; then it must be noted
     */
    public void note(int origin, boolean first) {
        linkState.note(origin, first);
    }

    /** For drivers of many peers: a foreseen ping to that member is a message after all. */
    public void expectAnswer(int member) {
        prober.expectAnswer(member);
    }

    private static boolean isFromRoster(Message message) {
        return message instanceof JoinReply || message instanceof Nack;
    }

    /** A wake-up asked for by {@link Environment#wake} is due. */
    @Override
    public void expire(Timer timer) {
        if (gone()) {
            return;
        }
        switch (timer) {
            case JOIN -> joining.tick();
            case PROBE -> {
                prober.tick();
                membership.tick(prober.patienceMicros());
                partners.tick();
                pathProber.tick();
                rewirer.decideIfDue();
                departure.tick();
            }
            case KEEP_ALIVE -> partners.keepAlive();
            case ANNOUNCE -> own.tick();
            case FLOOD -> linkState.sendHeldBack();
            case REWIRE -> rewirer.tick();
            case EXPIRE -> {
                linkState.expire();
                membership.expire();
                prober.expire();
                partners.audit();
            }
        }
    }

    /** The answer to {@link Environment#solve}; a driver may also call it unasked, to impose a wiring. */
    @Override
    public void adopt(Wiring wiring) {
        if (!gone()) {
            rewirer.adopt(wiring);
        }
    }

    @Override
    public void leave(boolean restarts) {
        if (!gone()) {
            departure.begin(restarts);
        }
    }

    // The protocol, event by event: the consequences of what the parts report. PeerNews describes each event.

    @Override
    void worthAPing(int member) {
        prober.pingSoon(member);
    }

    @Override
    void suspected(int member) {
        // Keep-alives are missing too, so the link is useless even if the member is alive.
        if (partners.silent(member)) {
            closeLinks(member);
        }
        prober.pingSoon(member);
    }

    @Override
    void wronglySuspected(int member) {
        prober.wasWrong(member);
    }

    @Override
    void died(int member) {
        prober.forget(member);
        closeLinks(member);
        Announcement last = database.live(member);
        if (last != null) {
            // A link of the dead peer may have been the only one to another member.
            linksChanged(last, null);
        }
    }

    @Override
    void returned(int member) {
        // Both may have missed announcements meanwhile, so they compare databases.
        prober.pingSoon(member);
        linkState.wantSummary();
        environment.send(member, new KeepAlive(false, database.digest()));
    }

    @Override
    void departed(int member) {
        restarts.forget(member);
        prober.forget(member);
        closeLinks(member);
    }

    private void closeLinks(int member) {
        rewirer.forget(member);
        partners.gone(member);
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
        // The member may be an orphan that waits for a link from this peer.
        if (orphans.waits(member, rewirer.chosen())) {
            rewirer.decideSoon();
        }
    }

    @Override
    void linksChanged(Announcement before, @Nullable Announcement after) {
        if (orphans.leftWaiting(before, after, rewirer.chosen())) {
            rewirer.decideSoon();
        }
    }

    @Override
    void drains(int member) {
        // This peer replaces its link before the other one leaves.
        if (rewirer.chosen().contains(member)) {
            rewirer.decideSoon();
        }
    }

    @Override
    void contacted() {
        joining.contacted();
    }

    @Override
    void linkOpened() {
        rewirer.settle();
    }

    @Override
    void linkLost(Links.Link link, boolean refused) {
        rewirer.lost(link, refused);
    }

    @Override
    void left() {
        gone = true;
    }

    // State for observers.

    @Override
    public boolean gone() {
        return gone;
    }

    /** Whether it is leaving, or has left. */
    public boolean leaving() {
        return own.draining();
    }

    public int id() {
        return id;
    }

    /** Its open links, donated ones marked. */
    public Wiring wiring() {
        return gone() ? Wiring.EMPTY : links.wiring();
    }

    /**
     * The links that carry its traffic: its open ones, and under a policy that uses links both ways also those of others to it.
     */
    public Wiring carrying() {
        return gone() ? Wiring.EMPTY : links.carrying();
    }

    /** The wiring chosen last. Some of its links may not be open yet. */
    public Wiring chosen() {
        return gone() ? Wiring.EMPTY : rewirer.chosen();
    }

    /** The peers it sends news on to, in that order. The array is the same one until they change, and must not be changed. */
    public int[] floodTargets() {
        return gone() ? NOBODY : links.floodTargets();
    }

    /** Its smoothed cost of a link to that peer, or -1. */
    public int linkCost(int to) {
        return prober.cost(to);
    }

    /** The predicted delay of a link to that peer by network coordinates, or -1 without them. */
    public int foretoldCost(int to) {
        return coordinate.foretold(to);
    }

    /** The newest known announcement of an origin, which may be its departure, or null. */
    public @Nullable Announcement announcement(int origin) {
        return database.newest(origin);
    }

    /**
     * The announced links between members at the costs that count for this peer. Links it does not believe are left out.
     */
    public Overlay countedLinks() {
        return view.countedLinks();
    }

    /** One more than the greatest id that may be in use, for observers that iterate over ids. */
    public int ids() {
        return Math.max(database.ids(), membership.ids());
    }

    /** The problem its policy would get now, with a seed of 0, so that observers can rate its wiring. */
    public WiringProblem problem() {
        return rewirer.freeze(0);
    }

    /** Counts of events since its start. */
    public PeerStatus.Counts counts() {
        return counters.snapshot(database.renewals());
    }

    /** A snapshot of its state. */
    public PeerStatus status() {
        Wiring wiring = wiring();
        int[] costs = new int[wiring.size()];
        for (int i = 0; i < costs.length; i++) {
            costs[i] = prober.cost(wiring.neighbour(i));
        }
        int[] members = view.members();
        int measured = 0;
        for (int member : members) {
            measured += member != id && prober.cost(member) >= 0 ? 1 : 0;
        }
        return new PeerStatus(
                id,
                phase(),
                wiring,
                chosen(),
                costs,
                links.incomingIds(),
                members,
                measured,
                database.size(),
                database.digest(),
                prober.loadThousandths(),
                prober.health().patience(),
                suspects.count(),
                counts());
    }

    private PeerStatus.Phase phase() {
        if (leaving()) {
            return gone() ? PeerStatus.Phase.GONE : PeerStatus.Phase.LEAVING;
        }
        return links.count(Links.Own.OPEN) > 0 ? PeerStatus.Phase.MEMBER : PeerStatus.Phase.JOINING;
    }
}
