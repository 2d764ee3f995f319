package egoist.protocol.members;

import egoist.protocol.Bootstrap;
import egoist.protocol.DriverFacts;
import egoist.protocol.Environment;
import egoist.protocol.ForwardingEnvironment;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerListener;
import egoist.protocol.Timer;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.KeepAlive;
import egoist.protocol.message.LinkAccept;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.Message;
import egoist.protocol.message.Nack;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.message.ViewMessage;
import egoist.protocol.message.ViewMessage.BriefReply;
import egoist.protocol.message.ViewMessage.Shuffle;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.partialview.PartialPeer;
import egoist.protocol.partialview.PartialViews;
import egoist.protocol.partialview.Workspace;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyDecorator;
import egoist.protocol.policy.runtime.SoftLimit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link PartialPeer} on a node, and supplies what a simulation supplies: a roster, link costs without
 * handshakes, and only members that can be dialled. The {@link MemberList} serves as the roster.
 *
 * <p>A {@code PartialPeer} has one policy for life. For another policy, a new one joins in its place and takes over the
 * in-links. This class keeps the <em>old links</em> open until the new peer has opened its own.
 */
final class HostedPartialPeer {
    /** A new link is pinged so often, and gets the least result as its cost. Its ends are still busy with handshakes. */
    private static final int FIRST_PINGS = 4;

    /** A peer without any link looks for a member with room for this long, before it insists on one without. */
    private static final int TICKS_SHUT_OUT = 2;

    /** The old links stay for at most this many periods of keep-alives, which is as long as a handshake may take. */
    private static final int OLD_LINK_PERIODS = 6;

    /** A keep-alive that names no roots, because it is not the peer's. */
    private static final KeepAlive ON_OLD_LINK = new KeepAlive(true, -1);

    private static final int NOBODY = -1;

    private final MemberContext self;
    private final MemberList list;
    private final Set<Timer> pendingTimers = EnumSet.noneOf(Timer.class);

    /** The number of pings that each new neighbour has yet to get. */
    private final Map<Integer, Integer> measuring = new LinkedHashMap<>();

    /** The cost of each old link. */
    private final SortedMap<Integer, Integer> oldLinks = new TreeMap<>();

    private long oldLinksUntilMicros;

    private final long startMicros;
    private PeerConfig config;
    private LinkDialler dialler;
    private PartialPeer peer;

    /** The links that have opened in a rewiring that is not over. */
    private int newLinks;

    /** The number of entries that the peer has requested from its roster, and not yet got. */
    private int owed;

    /** The last member that had no room while this peer had no link, and the ticks since the first such member. */
    private int full = NOBODY;

    private int shutOutTicks;

    /** Whether the peer's timer for link requests has fired while the dialler was still waiting. */
    private boolean expiryDue;

    HostedPartialPeer(MemberContext self, MemberList list) {
        this.self = self;
        this.list = list;
        this.config = self.config;
        this.startMicros = self.now();
        this.dialler = new LinkDialler(self, config.degree());
        this.peer = newPeer(config, new Outputs());
    }

    private PartialPeer newPeer(PeerConfig settings, Environment outputs) {
        return (PartialPeer) PartialViews.newPeer(self.id, settings, outputs, self.random, new Workspace());
    }

    PartialPeer peer() {
        return peer;
    }

    /** Returns the peers at the other end of any open link, ascending. */
    int[] neighbours() {
        return oldLinks.isEmpty() ? SortedIds.union(peer.allNeighbours()) : withOldLinks(peer.allNeighbours());
    }

    Wiring wiring() {
        return oldLinks.isEmpty()
                ? peer.wiring()
                : Wiring.of(withOldLinks(peer.wiring().toArray()));
    }

    Wiring carrying() {
        return oldLinks.isEmpty()
                ? peer.carrying()
                : Wiring.of(withOldLinks(peer.carrying().toArray()));
    }

    private int[] withOldLinks(int[] peers) {
        return SortedIds.union(
                peers, oldLinks.keySet().stream().mapToInt(Integer::intValue).toArray());
    }

    /** Returns the cost of a link, which may be an old one, or -1. */
    int linkCost(int to) {
        int cost = peer.linkCost(to);
        return cost >= 0 ? cost : oldLinks.getOrDefault(to, -1);
    }

    /** Answers the peer's open request to its roster, once the list has any members for it. */
    void answerAsRoster() {
        if (owed > 0) {
            introduce(list.draw(owed, this::takesLinks));
        }
    }

    /** Returns whether a listed member is a candidate for a link. */
    boolean takesLinks(int member) {
        Announcement entry = list.entry(member);
        return entry != null && list.isAlive(member) && !entry.draining() && self.dialable.test(member);
    }

    /** Enters members into the peer's view. */
    void introduce(int... members) {
        int[] usable = Arrays.stream(members)
                .filter(member -> member >= 0 && member != self.id && self.dialable.test(member))
                .limit(config.viewing().size())
                .toArray();
        if (usable.length > 0) {
            owed = 0;
            peer.introduce(usable);
        }
    }

    void receive(int from, Message message) {
        if (self.neighbours.length == 0 && hasNoRoom(message) && self.dialable.test(from)) {
            full = from;
        }
        if (message instanceof ViewMessage view) {
            peer.receive(from, withoutHidden(from, view));
        } else if (message instanceof Pong pong) {
            onPong(from, pong);
        } else if (message instanceof LinkAccept) {
            int pinged = peer.linkCost(from);
            dialler.answered(from);
            peer.receive(from, message);
            peer.correctLinkCost(from, pinged);
        } else if (message instanceof Nack || (message instanceof LinkClose close && !close.sendersLink())) {
            dialler.answered(from);
            oldLinks.remove(from);
            peer.receive(from, message);
        } else if (!(message instanceof KeepAlive alive && !alive.linked() && oldLinks.containsKey(from))) {
            peer.receive(from, message);
        }
    }

    private static boolean hasNoRoom(Message message) {
        return (message instanceof Nack refusal && refusal.reason() == Nack.Reason.FULL)
                || (message instanceof SurveyReply reply && !reply.room())
                || (message instanceof BriefReply brief && !brief.room());
    }

    /** Nobody can donate a link to a member behind a NAT, so a peer that a soft limit keeps out must donate one itself. */
    private void insistIfShutOut() {
        if (self.neighbours.length > 0) {
            full = NOBODY;
        }
        shutOutTicks = full == NOBODY ? 0 : shutOutTicks + 1;
        if (shutOutTicks >= TICKS_SHUT_OUT && dialler.isIdle()) {
            if (PolicyDecorator.unwrap(config.policy()) instanceof SoftLimit limit && limit.isSoft()) {
                peer.insistOn(full);
            }
            full = NOBODY;
        }
    }

    /** Keeps the members that cannot be dialled out of the view and the searches. They open their links themselves. */
    private ViewMessage withoutHidden(int from, ViewMessage message) {
        ViewMessage named = message.naming(member -> member == self.id || self.dialable.test(member));
        return self.dialable.test(from) ? named : named.withoutRoom();
    }

    private void onPong(int from, Pong pong) {
        int before = peer.linkCost(from);
        int sample = self.costSince(pong.sentMicros());
        peer.receive(from, pong);
        if (before < 0 || pong.anew()) {
            peer.correctLinkCost(from, sample);
        } else if (measuring.containsKey(from)) {
            peer.correctLinkCost(from, Math.min(before, sample));
        }
        dialler.onPong(from);
    }

    /** Starts to measure the link to a new neighbour. */
    void linked(int neighbour) {
        measuring.put(neighbour, FIRST_PINGS);
    }

    void expire(Timer timer) {
        pendingTimers.remove(timer);
        if (timer == Timer.EXPIRE && !dialler.isIdle()) {
            expiryDue = true;
        } else {
            peer.expire(timer);
        }
    }

    void tick() {
        dialler.tick().forEach(peer::requestFailed);
        if (expiryDue && dialler.isIdle()) {
            expiryDue = false;
            peer.expire(Timer.EXPIRE);
        }
        if (newLinks > 0 && dialler.isIdle()) {
            self.counters.rewirings++;
            self.counters.linksChanged += newLinks;
            newLinks = 0;
        }
        measuring.replaceAll((member, left) -> self.isNeighbour(member) ? left - 1 : -1);
        measuring.values().removeIf(left -> left < 0);
        measuring.keySet().forEach(self::ping);
        if (self.now() >= oldLinksUntilMicros
                || (dialler.isIdle() && peer.wiring().size() > 0)) {
            closeOldLinks();
        }
        oldLinks.keySet().forEach(member -> self.send(member, ON_OLD_LINK));
        insistIfShutOut();
    }

    private void closeOldLinks() {
        for (int member : oldLinks.keySet()) {
            if (!peer.chosen().contains(member)) {
                self.driver.listener().linkChanged(OverlayEvent.Kind.CLOSE, member, OverlayEvent.Cause.CHOICE);
                self.send(member, new LinkClose(true));
            }
        }
        oldLinks.clear();
    }

    /** Replaces the peer with a newcomer that has other settings, and no memory. */
    void restart(PeerConfig next) {
        LinkDialler nextDialler = new LinkDialler(self, next.degree());
        PartialPeer successor = newPeer(next, new Outputs());
        PartialPeer earlier = peer;
        IntStream.of(earlier.wiring().toArray()).forEach(member -> oldLinks.put(member, earlier.linkCost(member)));
        oldLinksUntilMicros =
                self.now() + OLD_LINK_PERIODS * config.partnership().keepAliveMicros();
        config = next;
        dialler = nextDialler;
        peer = successor;
        peer.start();
        answerAsRoster();
        peer.takeOverInLinks(earlier);
    }

    /** Returns the problem of a newcomer with other settings that has found this peer's neighbours, or null. */
    @Nullable
    WiringProblem trial(PeerConfig next) {
        int[] candidates = Arrays.stream(self.neighbours)
                .filter(member -> peer.linkCost(member) >= 0)
                .toArray();
        List<WiringProblem> posed = new ArrayList<>();
        Environment outputs = new Outputs() {
            @Override
            public void solve(WiringProblem problem) {
                posed.add(problem);
            }
        };
        if (candidates.length > 0) {
            newPeer(next, outputs).poseTrial(candidates, peer::linkCost);
        }
        return posed.isEmpty() ? null : posed.get(0);
    }

    void leave(boolean restarts) {
        peer.leave(restarts);
        closeOldLinks();
    }

    /** Receives the peer's outputs. */
    private class Outputs extends ForwardingEnvironment implements PeerListener, DriverFacts {
        Outputs() {
            super(self.driver);
        }

        @Override
        public PeerListener listener() {
            return this;
        }

        @Override
        public DriverFacts facts() {
            return this;
        }

        @Override
        public long uptimeMicros(int member) {
            return member == self.id ? self.now() - startMicros : DriverFacts.super.uptimeMicros(member);
        }

        @Override
        public void send(int to, Message message) {
            if (to == Bootstrap.ID) {
                owed = message instanceof Shuffle request ? request.wanted() : 0;
            } else if (message instanceof LinkOpen request) {
                dialler.request(to, request);
            } else if (message instanceof SurveyReply reply && LinkMap.isReply(reply)) {
                self.send(to, LinkMap.reply(reply, carrying().toArray(), HostedPartialPeer.this::linkCost));
            } else if (message instanceof ViewMessage view && !self.dialable.test(self.id)) {
                self.send(to, view.withoutRoom());
            } else if (message instanceof KeepAlive alive && oldLinks.containsKey(to)) {
                self.send(to, new KeepAlive(true, alive.digest()));
            } else if (message instanceof LinkClose close && close.sendersLink()) {
                closeOwnLink(to, close);
            } else {
                self.counters.pingsSent += message instanceof Ping ? 1 : 0;
                self.send(to, message);
            }
        }

        /** The peer does not know the old links, and would close one as soon as its far end confirms it. */
        private void closeOwnLink(int to, LinkClose close) {
            boolean neverSent = dialler.withdraw(to);
            if (!neverSent && !oldLinks.containsKey(to)) {
                self.send(to, close);
            }
        }

        /** After a change of policy, the pending timers of the earlier peer serve its successor. */
        @Override
        public void wake(Timer timer, long delayMicros) {
            if (pendingTimers.add(timer) || timer == Timer.POLICY) {
                self.driver.wake(timer, delayMicros);
            }
        }

        @Override
        public void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause) {
            self.counters.linksOpened += kind == OverlayEvent.Kind.OPEN ? 1 : 0;
            self.counters.refusals += kind == OverlayEvent.Kind.REFUSE ? 1 : 0;
            self.counters.linksLost += cause == OverlayEvent.Cause.TIMEOUT ? 1 : 0;
            boolean wasOpen = kind == OverlayEvent.Kind.OPEN && oldLinks.remove(other) != null;
            if (!wasOpen) {
                newLinks += kind == OverlayEvent.Kind.OPEN ? 1 : 0;
                self.driver.listener().linkChanged(kind, other, cause);
            }
        }

        @Override
        public boolean runsEveryPolicy() {
            return true;
        }

        @Override
        public boolean countsFromStart() {
            return false;
        }

        @Override
        public void inLinkJudged(int opener, boolean rejected) {
            self.driver.listener().inLinkJudged(opener, rejected);
        }

        @Override
        public void floodTargetsChanged() {
            self.driver.listener().floodTargetsChanged();
        }

        @Override
        public void letterDropped() {
            self.driver.listener().letterDropped();
        }

        @Override
        public void recorded(String name, double value) {
            self.driver.listener().recorded(name, value);
        }

        @Override
        public void carryingChanged() {
            self.driver.listener().carryingChanged();
        }
    }
}
