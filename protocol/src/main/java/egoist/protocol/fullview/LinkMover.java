package egoist.protocol.fullview;

import static egoist.protocol.metric.PathAlgebra.NO_LINK;

import egoist.protocol.Counters;
import egoist.protocol.Environment;
import egoist.protocol.fullview.Links.Link;
import egoist.protocol.fullview.Links.Own;
import egoist.protocol.overlay.LinkStateDatabase;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Memory;

/**
 * Opens and closes links after the neighbour selection policy has chosen a new set of neighbours for this peer. New
 * links are opened first, and old links are closed only when every new link has opened or failed, so that the peer is
 * not short of links during the change. {@link LinkHandshakes} exchanges the messages for each single link.
 */
final class LinkMover {
    /** Number of epochs after which this peer closes a link that it kept only because the neighbour was about to leave. */
    private static final int EPOCHS_KEPT = 2;

    private final PeerContext context;
    private final Environment environment;
    private final Counters counters;
    private final LinkStateDatabase database;
    private final Links links;
    private final LinkProber prober;
    private final OwnLinks own;
    private final LinkHandshakes handshakes;
    private final View view;
    private final OwnFacts facts;
    private final ConnectingLinks connecting;
    private final Refusals refusals;
    private boolean talks;

    private Wiring chosen = Wiring.EMPTY;

    /** The policy's latest choice, before a link gave way to the ring. */
    private Wiring wanted = Wiring.EMPTY;

    private boolean unsettled;

    /** Number of new links that failed to open since the last change. An equal number of old links stay open in their place. */
    private int failed;

    LinkMover(
            PeerContext context,
            LinkStateDatabase database,
            Links links,
            LinkProber prober,
            OwnLinks own,
            LinkHandshakes handshakes,
            View view,
            OwnFacts facts,
            ConnectingLinks connecting,
            Refusals refusals) {
        this.context = context;
        this.environment = context.environment();
        this.counters = context.counters();
        this.database = database;
        this.links = links;
        this.prober = prober;
        this.own = own;
        this.handshakes = handshakes;
        this.view = view;
        this.facts = facts;
        this.connecting = connecting;
        this.refusals = refusals;
        this.talks = context.talks();
    }

    /** Begins a change of the policy. In-links that have carried this peer's traffic go on until its new links are open. */
    void beginPolicyChange() {
        talks = context.talks();
        handshakes.readPolicy(context.ownPolicy(), context.degree());
        connecting.readPolicy();
        useBothWays(links.usedBothWays() || connecting.bothWays());
    }

    void endPolicyChange() {
        useBothWays(connecting.bothWays());
    }

    private void useBothWays(boolean bothWays) {
        if (bothWays != links.usedBothWays()) {
            links.useBothWays(bothWays);
            own.changed();
        }
    }

    /** Returns the most recently chosen wiring. Some of its links may not be open yet. */
    Wiring chosen() {
        return chosen;
    }

    /** Returns whether the latest change is complete. */
    boolean isSettled() {
        return !unsettled;
    }

    /** Notes the policy's choice, which shows whether a link closes by its choice or for the ring. */
    void want(Wiring answer) {
        wanted = answer;
    }

    /** Returns the wiring with those of the open links that are the last path to some member. */
    Wiring keepingPaths(Wiring next) {
        if (!connecting.keepsPaths() || links.wiring().linksNotIn(next) == 0) {
            return next;
        }
        // The overlay may have changed while the policy was running, so its problem cannot be used.
        return connecting
                .rescues(view.freeze(refusals.peers, chosen, Memory.NONE, 0))
                .keepingPaths(links.wiring(), next);
    }

    void moveTo(Wiring next, boolean drawn) {
        if (talks && unsettled) {
            closeReplaced(next);
        }
        chosen = next;
        unsettled = true;
        failed = 0;
        for (Link link : links.copy()) {
            if (link.own == Own.OPENING && !next.contains(link.neighbour)) {
                handshakes.close(link, Cause.CHOICE);
            }
        }
        for (int i = 0; i < next.size(); i++) {
            handshakes.open(next.neighbour(i), next.donated(i), drawn);
            if (prober.cost(next.neighbour(i)) == NO_LINK) {
                prober.pingSoon(next.neighbour(i));
            }
        }
        settle();
    }

    /**
     * Completes a rewiring once no link is still opening: closes the links that were not chosen and announces the
     * change.
     */
    void settle() {
        if (!unsettled || links.count(Own.OPENING) > 0) {
            return;
        }
        unsettled = false;
        if (failed > 0 && connecting.keepsPaths()) {
            // The choice may have relied on a link that did not open.
            chosen = keepingPaths(chosen);
            for (int i = 0; i < chosen.size(); i++) {
                handshakes.open(chosen.neighbour(i), chosen.donated(i), false);
            }
        }
        // The links of a talking policy mirror its memory, so it must not be left with one that it has dropped.
        if (!talks) {
            keepInPlaceOfTheFailed();
        }
        closeReplaced(chosen);
    }

    /** Closes the open links that are neither chosen nor about to be. Letters can change the links again before they have settled. */
    private void closeReplaced(Wiring next) {
        for (Link link : links.copy()) {
            if (link.own == Own.OPEN && !chosen.contains(link.neighbour) && !next.contains(link.neighbour)) {
                drop(link);
            }
        }
        facts.settled();
        links.changed();
        own.changed();
    }

    /**
     * Closes a link that the policy no longer chooses. A link to a neighbour that is about to leave is kept, because
     * it may be the last path to that neighbour. The neighbour closes that link when it leaves.
     */
    private void drop(Link link) {
        if (!database.draining(link.neighbour)) {
            handshakes.close(link, wanted.contains(link.neighbour) && chosen.hasDonated() ? Cause.RING : Cause.CHOICE);
        } else if (link.kept == 0) {
            link.kept = 1;
            handshakes.endDonation(link);
        }
    }

    private void keepInPlaceOfTheFailed() {
        for (; failed > 0 && chosen.size() < context.degree(); failed--) {
            Link best = null;
            for (Link link : links.all()) {
                int cost = prober.cost(link.neighbour);
                boolean old = link.own == Own.OPEN && !chosen.contains(link.neighbour) && cost != NO_LINK;
                old &= !database.draining(link.neighbour);
                if (old
                        && (best == null
                                || context.config().metric().algebra().better(cost, prober.cost(best.neighbour)))) {
                    best = link;
                }
            }
            if (best == null) {
                return;
            }
            handshakes.endDonation(best);
            chosen = chosen.with(best.neighbour);
        }
    }

    /**
     * Closes links that were kept only for departing neighbours, if those neighbours should have closed them by now.
     */
    void closeKept() {
        boolean closed = false;
        for (Link link : links.copy()) {
            if (link.kept > 0 && ++link.kept > EPOCHS_KEPT) {
                handshakes.close(link, Cause.DEPARTURE);
                closed = true;
            }
        }
        if (closed) {
            links.changed();
            own.changed();
        }
    }

    /** Removes an out-link that was lost or refused. */
    void lost(Link link, boolean refusal) {
        boolean wasOpen = link.own == Own.OPEN;
        failed += wasOpen ? 0 : 1;
        link.own = Own.NONE;
        link.ownDonated = false;
        link.kept = 0;
        links.changed();
        chosen = chosen.without(link.neighbour);
        if (wasOpen) {
            counters.linksLost++;
            environment
                    .listener()
                    .linkChanged(OverlayEvent.Kind.CLOSE, link.neighbour, refusal ? Cause.LIMIT : Cause.TIMEOUT);
            own.changed();
        }
        settle();
    }
}
