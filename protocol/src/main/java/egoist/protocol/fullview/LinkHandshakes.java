package egoist.protocol.fullview;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.fullview.Links.Link;
import egoist.protocol.fullview.Links.Own;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Nack;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.InLinkLimit;
import egoist.protocol.policy.runtime.RingDonation;
import java.util.random.RandomGenerator;

/**
 * Runs the handshakes that open and close a link between this peer and a neighbour. A link opens only if the other peer
 * accepts the request. Both ends then send keep-alives to detect when the link fails.
 *
 * <p>Keep-alives are more frequent on <em>donated</em> links, which a peer opens to {@linkplain RingDonation keep the
 * overlay connected} and not for its own benefit (EGOIST, CoNEXT 2008, section 3.3).
 */
final class LinkHandshakes {
    private static final int MAX_ASKED = 2;

    /** One keep-alive may have left while the link was still opening. */
    private static final int MAX_DENIED = 2;

    private final int self;
    private final PeerConfig.Partnership config;
    private final Environment environment;
    private final RandomGenerator random;
    private final Counters counters;
    private final LinkStateDatabase database;
    private final Links links;
    private final Membership membership;
    private final LinkProber prober;
    private final FarEndReports reports;
    private final LinkState linkState;
    private final OwnLinks own;
    private final PeerNews news;
    /**
     * The policy's limit on in-links. The peer that opens a link cannot observe it alone: a newcomer knows no links
     * yet, and several peers may choose the same free place at once.
     */
    private int policyInLinks;

    /** Whether in-links end when their opener denies them. Only a {@link DeclaredPolicy} needs that. */
    private boolean checksInLinks;

    private long ticks;

    LinkHandshakes(
            PeerContext context,
            LinkStateDatabase database,
            Links links,
            Membership membership,
            LinkProber prober,
            FarEndReports reports,
            LinkState linkState,
            OwnLinks own,
            PeerNews news) {
        this.self = context.id();
        this.config = context.config().partnership();
        this.environment = context.environment();
        this.random = context.random();
        this.counters = context.counters();
        this.database = database;
        this.links = links;
        this.membership = membership;
        this.prober = prober;
        this.reports = reports;
        this.linkState = linkState;
        this.own = own;
        this.news = news;
        readPolicy(context.ownPolicy(), context.degree());
    }

    /** Must be called when the policy changes. In-links beyond a lower limit stay until their openers close them. */
    void readPolicy(WiringPolicy policy, int degree) {
        checksInLinks = DeclaredPolicy.declaration(policy, degree).isDeclared();
        policyInLinks = InLinkLimit.withFullView(policy, degree);
    }

    void start() {
        if (config.keepAliveMicros() > 0) {
            environment.wake(Timer.KEEP_ALIVE, random.nextLong(config.keepAliveMicros()));
        }
    }

    private long digest() {
        return database.digest();
    }

    /**
     * Asks a peer to accept a link from this one. If the link is already open, informs that peer of any change in
     * whether the link is donated (kept for the overlay's connectivity).
     *
     * @param drawn whether the neighbour was drawn at random, and not chosen by the policy
     */
    void open(int neighbour, boolean donated, boolean drawn) {
        Link link = links.findOrAdd(neighbour);
        link.kept = 0;
        if (link.own == Own.NONE) {
            link.own = Own.OPENING;
            link.drawn = drawn;
            link.asked = 0;
        } else if (link.ownDonated == donated) {
            return;
        }
        link.ownDonated = donated;
        ask(link);
    }

    private void ask(Link link) {
        link.asked++;
        link.askedMicros = environment.nowMicros();
        environment.send(link.neighbour, new LinkOpen(link.ownDonated, digest()));
    }

    /** Keeps an open link as an ordinary one. The neighbour must know, or it would miss the frequent keep-alives. */
    void endDonation(Link link) {
        boolean was = link.ownDonated;
        link.ownDonated = false;
        if (was) {
            ask(link);
        }
    }

    /** Closes this peer's link to a neighbour. */
    void close(Link link, Cause cause) {
        if (link.own == Own.OPEN) {
            environment
                    .listener()
                    .linkChanged(OverlayEvent.Kind.CLOSE, link.neighbour, link.ownDonated ? Cause.RING : cause);
        }
        link.own = Own.NONE;
        link.ownDonated = false;
        link.kept = 0;
        environment.send(link.neighbour, new LinkClose(true));
    }

    void onLinkOpen(int from, LinkOpen open) {
        membership.heardUnasked(from);
        news.contacted();
        environment.listener().inLinkJudged(from, false);
        Link link = links.find(from);
        int limit = open.donated() ? config.maxInLinks() : Math.min(config.maxInLinks(), policyInLinks);
        if ((link == null || !link.incoming)
                && links.incoming() >= limit
                && !environment.facts().isFirstLink(from)) {
            environment.send(from, new Nack(Nack.Reason.FULL, "no room for more in-links"));
            return;
        }
        link = links.findOrAdd(from);
        link.opening(environment.nowMicros());
        link.incoming = true;
        link.incomingDonated = open.donated();
        link.denied = 0;
        heardOn(link);
        if (open.donated() && config.donatedMicros() > 0) {
            // The opener changes to the shorter period only when its pending timer fires, up to a long period from now.
            link.misses -= (int) Math.min(Integer.MAX_VALUE, config.keepAliveMicros() / config.donatedMicros());
        }
        links.changed();
        environment.send(from, new LinkAccept(digest()));
        own.neighbourGained();
        if (open.digest() != 0) {
            linkState.compare(from, open.digest() != digest(), 2);
        }
    }

    /** Returns the number of further in-links that this peer accepts, apart from those of the ring. */
    int room() {
        return Math.min(config.maxInLinks(), policyInLinks) - links.incoming();
    }

    boolean linksHere(int peer) {
        Link link = links.find(peer);
        return link != null && link.incoming;
    }

    /** Returns whether a peer has a link to this one that its policy has chosen, and that is not one of the ring. */
    boolean hasChosenThis(int peer) {
        Link link = links.find(peer);
        return link != null && link.incoming && !link.incomingDonated;
    }

    /** Refuses a link that the policy does not want. */
    void refuse(int from) {
        membership.heardUnasked(from);
        news.contacted();
        environment.listener().inLinkJudged(from, true);
        environment.send(from, new Nack(Nack.Reason.FULL, "the policy refuses this link"));
    }

    /** Closes an in-link, if it exists. Its opener gets a refusal, so that it does not ask again at once. */
    void evict(int peer) {
        Link link = links.find(peer);
        if (link != null && link.incoming) {
            environment.listener().inLinkJudged(peer, true);
            environment.send(peer, new Nack(Nack.Reason.FULL, "the policy closed this link"));
            dropIncoming(link);
        }
    }

    void onLinkAccept(int from, LinkAccept accept) {
        Link link = links.find(from);
        if (link == null || link.own == Own.NONE) {
            environment.send(from, new LinkClose(true));
            return;
        }
        Announcement known = database.live(from);
        link.neighbourEpoch = known == null ? 0 : known.epoch();
        heardOn(link);
        if (link.own == Own.OPENING) {
            link.opening(environment.nowMicros());
            link.own = Own.OPEN;
            counters.linksOpened++;
            environment
                    .listener()
                    .linkChanged(
                            OverlayEvent.Kind.OPEN,
                            from,
                            link.ownDonated ? Cause.RING : link.drawn ? Cause.START : Cause.CHOICE);
            links.changed();
            news.linkOpened();
        }
        linkState.compare(from, accept.digest() != digest(), 2);
    }

    void onLinkClose(int from, LinkClose close) {
        Link link = links.find(from);
        if (link == null) {
            return;
        }
        if (close.sendersLink()) {
            link.incoming = false;
            link.incomingDonated = false;
            links.changed();
        } else if (link.own != Own.NONE) {
            news.linkLost(link, false);
        }
    }

    void onNack(int from, Nack nack) {
        Link link = links.find(from);
        if (link != null && link.own != Own.NONE && nack.reason() != Nack.Reason.TOO_MUCH) {
            counters.refusals++;
            if (link.own == Own.OPENING) {
                environment.listener().linkChanged(OverlayEvent.Kind.REFUSE, from, Cause.LIMIT);
            }
            news.linkLost(link, true);
        }
    }

    /** Repeats an unanswered link request once, then gives up. Called when the PROBE timer fires. */
    void tick() {
        if (links.count(Own.OPENING) == 0) {
            return;
        }
        long overdue = environment.nowMicros() - prober.currentTimeoutMicros();
        for (Link link : links.copy()) {
            if (link.own == Own.OPENING && link.askedMicros <= overdue) {
                if (link.asked < MAX_ASKED) {
                    ask(link);
                } else {
                    prober.verify(link.neighbour);
                    news.linkLost(link, true);
                }
            }
        }
    }

    /** Sends the keep-alives that are due and checks for missing ones. Called when the KEEP_ALIVE timer fires. */
    void keepAlive() {
        boolean watched = false;
        for (Link link : links.all()) {
            watched |= link.donated();
        }
        boolean close = watched && config.donatedMicros() > 0 && config.donatedMicros() < config.keepAliveMicros();
        long tick = close ? config.donatedMicros() : config.keepAliveMicros();
        long lazy = close ? Math.max(1, config.keepAliveMicros() / tick) : 1;
        for (Link link : links.copy()) {
            if (link.donated() || ticks % lazy == 0) {
                keepAlive(link);
            }
        }
        ticks++;
        environment.wake(Timer.KEEP_ALIVE, tick);
    }

    private void keepAlive(Link link) {
        environment.send(link.neighbour, new KeepAlive(link.own == Own.OPEN, digest()));
        link.misses++;
        if (!silent(link)) {
            return;
        }
        if (link.own == Own.NONE) {
            dropIncoming(link);
        } else if (link.own == Own.OPEN && environment.nowMicros() - link.heardMicros > maxSilenceMicros()) {
            // The neighbour answers pings, but those may take another transport than the link.
            news.linkSilent(link);
        } else {
            prober.verify(link.neighbour);
        }
    }

    private void heardOn(Link link) {
        link.misses = 0;
        link.heardMicros = environment.nowMicros();
    }

    /** Returns the time in which the keep-alives of a failed neighbour are missed, and pings confirm its failure. */
    private long maxSilenceMicros() {
        return (config.misses() + 1) * config.keepAliveMicros() + 3 * prober.currentTimeoutMicros();
    }

    /** Returns whether too many keep-alives are missing on the link with that peer. */
    boolean silent(int id) {
        Link link = links.find(id);
        return link != null && silent(link);
    }

    private boolean silent(Link link) {
        return link.misses > config.misses() * prober.health().patience();
    }

    private void dropIncoming(Link link) {
        link.incoming = false;
        link.incomingDonated = false;
        links.changed();
        reports.gaveUp(link.neighbour);
        environment.send(link.neighbour, new LinkClose(false));
    }

    void onKeepAlive(int from, KeepAlive sign) {
        membership.heardUnasked(from);
        boolean differs = sign.digest() != digest();
        Link link = links.find(from);
        if (sign.linked() && (link == null || !link.incoming)) {
            environment.send(from, new LinkClose(false));
        }
        if (link == null) {
            linkState.compare(from, differs, 2);
            return;
        }
        if (link.own != Own.NONE || sign.linked()) {
            heardOn(link);
        }
        // A neighbour that has crashed and restarted answers on this peer's own link, so its earlier link never falls
        // silent.
        link.denied = (byte) (checksInLinks && link.incoming && !sign.linked() ? link.denied + 1 : 0);
        if (link.denied >= MAX_DENIED) {
            onLinkClose(from, new LinkClose(true));
        }
        link.differing = differs ? link.differing + 1 : 0;
        linkState.compare(from, differs, link.differing);
    }

    /**
     * Reopens links to neighbours that restarted. If keep-alives are off, also drops in-links that their owners no
     * longer announce, and sends this peer's database digest to one neighbour. Called when the EXPIRE timer fires.
     */
    void audit() {
        for (Link link : links.copy()) {
            Announcement known = database.live(link.neighbour);
            if (known != null && link.own == Own.OPEN) {
                if (link.neighbourEpoch != 0 && known.epoch() > link.neighbourEpoch) {
                    ask(link);
                }
                link.neighbourEpoch = known.epoch();
            }
            if (known != null && link.own == Own.NONE && config.keepAliveMicros() == 0) {
                link.misses = known.linksTo(self) ? 0 : link.misses + 1;
                if (link.misses > config.misses()) {
                    dropIncoming(link);
                }
            }
        }
        int neighbours = links.all().size();
        if (config.keepAliveMicros() == 0 && neighbours > 0) {
            Link link = links.all().get(random.nextInt(neighbours));
            environment.send(link.neighbour, new KeepAlive(link.own == Own.OPEN, digest()));
        }
    }

    /** Removes the links in both directions with a neighbour that died or left. */
    void gone(int id) {
        Link link = links.find(id);
        if (link == null) {
            return;
        }
        if (link.incoming) {
            reports.gaveUp(id);
        }
        link.incoming = false;
        link.incomingDonated = false;
        if (link.own == Own.NONE) {
            links.changed();
        } else {
            news.linkLost(link, false);
        }
    }

    /** Closes all links. */
    void leave() {
        for (Link link : links.all()) {
            if (link.own != Own.NONE) {
                environment.send(link.neighbour, new LinkClose(true));
            }
            if (link.incoming) {
                environment.send(link.neighbour, new LinkClose(false));
            }
        }
    }
}
