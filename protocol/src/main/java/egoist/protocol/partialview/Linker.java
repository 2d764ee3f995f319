package egoist.protocol.partialview;

import static egoist.protocol.partialview.NeighbourLinks.BACK;
import static egoist.protocol.partialview.NeighbourLinks.DONATED;
import static egoist.protocol.partialview.NeighbourLinks.INCOMING;
import static egoist.protocol.partialview.NeighbourLinks.OPEN;
import static egoist.protocol.partialview.NeighbourLinks.OPENING;
import static egoist.protocol.partialview.NeighbourLinks.OWN;
import static egoist.protocol.partialview.NeighbourLinks.REPLACED;

import egoist.protocol.Timer;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Nack;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.runtime.InLinkLimit;

/**
 * Opens and closes the links of a peer that knows only a sample of the overlay ({@link PartialPeer}). A link opens only
 * if the other end accepts it, and new links are opened before the old ones are closed. This class also measures each
 * link's delay, and drops a link whose keep-alives stop.
 *
 * <p>A neighbour selection policy that exchanges its own messages, such as a gossip protocol, may choose new links
 * while earlier link requests are still pending. For such a policy, each request has its own timeout. One unwanted old
 * link is kept for each pending request, and is closed when that request ends, even if the request has failed.
 */
final class Linker {
    private final PartialPeerContext self;
    private final NeighbourLinks table;
    private final MemberSample view;
    private final NearestPeers nearest;
    private final int policyInLinks;
    /** When the pending requests for links were sent. */
    private long askedMicros;

    private boolean timerPending;

    /** Whether the pending request is for a link of the ring, to which the replaced link gives way. */
    private boolean donating;

    Linker(PartialPeerContext self, NeighbourLinks table, MemberSample view, NearestPeers nearest) {
        this.self = self;
        this.table = table;
        this.view = view;
        this.nearest = nearest;
        this.policyInLinks = InLinkLimit.withPartialView(self.policy(), self.config.degree());
    }

    /** Returns whether this peer would accept another link. */
    boolean hasRoom(boolean donated) {
        return room(donated) > 0;
    }

    /** Returns the number of further links that this peer would accept. */
    int room(boolean donated) {
        int limit = self.config.partnership().maxInLinks();
        return self.listed ? (donated ? limit : Math.min(limit, policyInLinks)) - table.count(INCOMING) : 0;
    }

    /** Closes a peer's in-link, or refuses its request if it has none. */
    void evict(int peer) {
        boolean open = table.has(table.find(peer), INCOMING);
        self.environment.listener().inLinkJudged(peer, true);
        self.send(peer, open ? new LinkClose(false) : new Nack(Nack.Reason.FULL, ""));
        onLinkClose(peer, new LinkClose(true));
    }

    boolean isOpening() {
        return table.count(OPENING) > 0;
    }

    /** Replaces the links that the policy chose with those in {@code next}. Donated links stay. */
    void rewire(Wiring next, long height) {
        donating = false;
        int dropped = 0;
        for (int row = 0; row < table.size(); row++) {
            boolean controlled = table.has(row, self.talks ? OWN : OPEN) && !table.has(row, DONATED);
            if (controlled && !next.contains(table.peer(row))) {
                table.set(row, REPLACED);
                dropped++;
            } else if (controlled && self.talks) {
                table.clear(row, REPLACED);
            }
        }
        int added = 0;
        for (int i = 0; i < next.size(); i++) {
            if (!table.has(table.find(next.neighbour(i)), OWN)) {
                open(next.neighbour(i), false, height);
                added++;
            }
        }
        if (added + dropped > 0) {
            settle();
        }
    }

    /**
     * Opens a donated link. It replaces an earlier one, or else the most expensive link if all are in use.
     *
     * @param additional whether it takes a slot that the policy leaves unused, and so replaces nothing
     */
    void donate(int peer, long height, boolean additional) {
        int worst = -1;
        for (int row = 0; row < table.size(); row++) {
            if (table.has(row, OPEN) && !table.has(worst, DONATED)) {
                worst = worst < 0 || table.has(row, DONATED) || table.cost(row) > table.cost(worst) ? row : worst;
            }
        }
        if ((table.has(worst, DONATED) && !additional) || table.count(OPEN) >= self.config.degree()) {
            table.set(worst, REPLACED);
        }
        donating = true;
        open(peer, true, height);
    }

    /** Returns the donated link to the policy's control. */
    void releaseDonated() {
        for (int row = 0; row < table.size(); row++) {
            table.clear(row, DONATED);
        }
    }

    /**
     * Sends a request for a link. The request and its reply have a field for the digest of the sender's link-state
     * database, because peers that know all members use the same messages. This peer has no such database, so the field
     * carries the sender's height instead.
     *
     * @param height this peer's distance to one elected peer, the first landmark of its {@link DistanceVector}
     */
    private void open(int peer, boolean donated, long height) {
        int row = table.findOrAdd(peer);
        table.set(row, donated ? OPENING | DONATED : OPENING);
        askedMicros = self.now();
        if (self.talks) {
            table.setAskedMicros(row, askedMicros);
        }
        self.send(peer, new LinkOpen(donated, height));
        if (!timerPending) {
            timerPending = true;
            self.environment.wake(Timer.EXPIRE, self.config.probing().timeoutMicros());
        }
    }

    /** Gives up the requests that have not been answered in time. Called by the EXPIRE timer. */
    void expire() {
        long soonest = Long.MAX_VALUE;
        for (int peer : table.peers(OPENING)) {
            long left = askedMicros(table.find(peer)) + self.config.probing().timeoutMicros() - self.now();
            if (left > 0) {
                soonest = Math.min(soonest, left);
            } else {
                self.send(peer, new LinkClose(true));
                lose(table.find(peer));
            }
        }
        timerPending = soonest < Long.MAX_VALUE;
        if (timerPending) {
            self.environment.wake(Timer.EXPIRE, soonest);
        }
    }

    private long askedMicros(int row) {
        return self.talks ? table.askedMicros(row) : askedMicros;
    }

    /** Closes the replaced links once no request is pending. One stays for each new link that failed. */
    private void settle() {
        int opening = table.count(OPENING);
        if (opening == 0 || self.talks) {
            int surplus = table.count(REPLACED) - opening;
            for (int row = table.size() - 1; row >= 0 && surplus > 0; row--) {
                if (table.has(row, REPLACED) && !table.has(row, OPENING)) {
                    surplus--;
                    report(OverlayEvent.Kind.CLOSE, row, donating ? Cause.RING : Cause.CHOICE);
                    self.send(table.peer(row), new LinkClose(true));
                    table.clear(row, OWN | DONATED | REPLACED);
                }
            }
            self.gap.settled(table.count(OPEN) >= self.config.degree());
        }
        refresh();
    }

    private void report(OverlayEvent.Kind kind, int row, Cause cause) {
        self.environment.listener().linkChanged(kind, table.peer(row), cause);
    }

    private void refresh() {
        if (table.refresh()) {
            self.environment.listener().floodTargetsChanged();
            self.environment.listener().carryingChanged();
        }
    }

    /** Removes an own link that failed or was refused. Its peer is no candidate until this peer hears of it again. */
    private void lose(int row) {
        view.remove(table.peer(row));
        nearest.remove(table.peer(row));
        if (table.has(row, OPEN)) {
            report(OverlayEvent.Kind.CLOSE, row, Cause.TIMEOUT);
        }
        boolean needed = !self.talks && !table.has(row, REPLACED);
        table.clear(row, OWN | DONATED | REPLACED);
        int cheapest = -1;
        for (int other = 0; needed && other < table.size(); other++) {
            if (table.has(other, REPLACED) && (cheapest < 0 || table.cost(other) < table.cost(cheapest))) {
                cheapest = other;
            }
        }
        if (cheapest >= 0) {
            table.clear(cheapest, REPLACED);
        }
        settle();
    }

    /** Returns whether the link is new. */
    boolean onLinkOpen(int from, LinkOpen request, long height) {
        self.environment.listener().inLinkJudged(from, false);
        boolean known = table.has(table.find(from), INCOMING);
        if (!known && !hasRoom(request.donated()) && !self.environment.facts().isFirstLink(from)) {
            self.send(from, new Nack(Nack.Reason.FULL, ""));
            return false;
        }
        accept(from, request.digest(), height);
        return !known;
    }

    /** Accepts a peer's link, whatever the limits. */
    void accept(int from, long itsHeight, long height) {
        int row = table.findOrAdd(from);
        table.set(row, self.environment.facts().carriesBack(from, self.bothWays) ? INCOMING | BACK : INCOMING);
        table.heard(row);
        table.setHeight(row, itsHeight);
        // The ping goes first, so that the cost is known when the neighbour's first distances arrive.
        if (table.cost(row) < 0) {
            self.send(from, new Ping(self.now()));
        }
        self.send(from, new LinkAccept(height));
        refresh();
    }

    /** Returns whether the link is new. */
    boolean onLinkAccept(int from, LinkAccept accept) {
        int row = table.find(from);
        if (!table.has(row, OWN)) {
            self.send(from, new LinkClose(true));
        }
        if (!table.has(row, OPENING)) {
            return false;
        }
        table.set(row, OPEN);
        table.clear(row, OPENING);
        table.heard(row);
        table.setHeight(row, accept.digest());
        measured(row, self.costSince(askedMicros(row)));

        report(OverlayEvent.Kind.OPEN, row, table.has(row, DONATED) ? Cause.RING : Cause.CHOICE);
        settle();
        return true;
    }

    void onNack(int from) {
        int row = table.find(from);
        if (table.has(row, OPENING)) {
            report(OverlayEvent.Kind.REFUSE, row, Cause.LIMIT);
            lose(row);
        }
    }

    void onLinkClose(int from, LinkClose close) {
        int row = table.find(from);
        if (close.sendersLink() && table.has(row, INCOMING)) {
            table.clear(row, INCOMING | BACK);
            refresh();
        } else if (!close.sendersLink()) {
            loseLinkTo(from);
        }
    }

    /** Gives up this peer's link to another, whether it is open or only requested. */
    void loseLinkTo(int peer) {
        int row = table.find(peer);
        if (table.has(row, OWN)) {
            lose(row);
        }
    }

    void onPong(int from, Pong pong) {
        int row = table.find(from);
        if (row >= 0) {
            measured(row, self.costSince(pong.sentMicros()));
        }
    }

    /** Records a sample of the cost of a link, which also shows that the neighbour is alive. */
    void measured(int row, int sample) {
        table.heard(row);
        table.setCost(row, self.smoothed(table.cost(row), sample));
    }

    /** Corrects any disagreement about the links with the sender; returns its row, or -1 if no link remains. */
    int onKeepAlive(int from, KeepAlive alive) {
        int row = table.find(from);
        if (alive.linked() && !table.has(row, INCOMING)) {
            self.send(from, new LinkClose(false));
        } else if (!alive.linked() && !table.has(row, OWN)) {
            self.send(from, new LinkClose(true));
        }
        if (!alive.linked() && table.has(row, INCOMING)) {
            onLinkClose(from, new LinkClose(true));
            row = table.find(from);
        }
        if (row >= 0) {
            table.heard(row);
        }
        return row;
    }

    /**
     * Sends keep-alives. A neighbour whose own are missing is pinged, and dropped a period later.
     *
     * @param roots the value that neighbours' {@link Roots} need to detect partitions. It travels in the keep-alive's
     *     field for the digest of a link-state database, which this peer does not have
     */
    void tick(long roots) {
        int allowed = self.config.partnership().misses();
        KeepAlive linked = new KeepAlive(true, roots);
        KeepAlive accepting = new KeepAlive(false, roots);
        for (int row = 0; row < table.size(); row++) {
            if (!table.has(row, OPEN | INCOMING)) {
                continue;
            }
            int misses = table.miss(row);
            self.send(table.peer(row), table.has(row, OWN) ? linked : accepting);
            if (misses > allowed + 1) {
                table.set(row, NeighbourLinks.SILENT);
            } else if (misses > allowed || table.cost(row) < 0) {
                self.send(table.peer(row), new Ping(self.now()));
            }
        }
        if (table.count(NeighbourLinks.SILENT) > 0) {
            for (int peer : table.peers(NeighbourLinks.SILENT)) {
                drop(peer);
            }
        }
    }

    private void drop(int peer) {
        onLinkClose(peer, new LinkClose(true));
        onLinkClose(peer, new LinkClose(false));
    }

    /** Closes all links. */
    void leave() {
        for (int row = table.size() - 1; row >= 0; row--) {
            if (table.has(row, OWN)) {
                self.send(table.peer(row), new LinkClose(true));
            }
            if (table.has(row, INCOMING)) {
                self.send(table.peer(row), new LinkClose(false));
            }
            table.clear(row, OWN | INCOMING);
        }
        refresh();
    }

    /** See {@link PartialPeer#prefetch}. */
    long prefetch() {
        return askedMicros;
    }
}
