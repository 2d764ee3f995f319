package egoist.protocol.members;

import egoist.protocol.Environment;
import egoist.protocol.NodePeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerStatus;
import egoist.protocol.Timer;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.DatabaseSync;
import egoist.protocol.message.JoinReply;
import egoist.protocol.message.JoinRequest;
import egoist.protocol.message.Leaving;
import egoist.protocol.message.LinkClose;
import egoist.protocol.message.LinkOpen;
import egoist.protocol.message.ListMessage;
import egoist.protocol.message.Message;
import egoist.protocol.message.Nack;
import egoist.protocol.message.Pong;
import egoist.protocol.message.ViewMessage.SurveyReply;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The peer of a real node with {@code view: partial}. The simulator's own {@code PartialPeer} chooses its links, and a
 * {@link MemberList} tells the node who the members are. This class passes each input to the component that handles it,
 * and answers the node's questions.
 *
 * <p>The driver must send a ping, a pong and whatever {@linkplain egoist.protocol.message.ViewMessage#isDatagram is a
 * datagram} without opening a connection, and must deliver only messages whose senders it has authenticated. It may give
 * a member's id to another once {@link #announcement} returns null for it.
 */
public final class PartialNodePeer implements NodePeer {
    private static final int LOAD_UNIT = 1000;

    private final MemberContext self;
    private final MemberList list;
    private final ListExchange exchange;
    private final FailureDetector detector;
    private final HostedPartialPeer hosted;
    private final Introductions introductions;
    private final LinkMap map;

    /** The latest measured cost of a link to each living member, for those that happen to have been measured. */
    private final Map<Integer, Integer> costs = new HashMap<>();

    private long nextExpiryMicros;
    private long drainedMicros;

    /**
     * Creates a peer that has not started yet.
     *
     * @param config its {@link PeerConfig#ring} must give each member a key that is equal on all nodes
     * @param dialable whether a member, which may be this one, can be dialled and pinged by strangers. One behind a NAT
     *     cannot, and so opens all its links itself
     */
    public PartialNodePeer(
            int id, PeerConfig config, Environment driver, RandomGenerator random, IntPredicate dialable) {
        this.self = new MemberContext(id, config, driver, random, dialable);
        this.list = new MemberList(self);
        this.exchange = new ListExchange(self, list);
        this.detector = new FailureDetector(self, list, exchange, this::meet);
        this.hosted = new HostedPartialPeer(self, list);
        this.introductions = new Introductions(self, list, exchange, hosted);
        this.map = new LinkMap(self, list);
    }

    @Override
    public void start() {
        exchange.announce(Leaving.NO);
        self.driver.wake(Timer.MEMBER_LIST, self.tickMicros);
        hosted.peer().start();
        introductions.tick();
    }

    @Override
    public void receive(int from, Message message) {
        if (gone() || from == self.id) {
            return;
        }
        detector.noticePause();
        if (message instanceof JoinReply reply) {
            introductions.onReply(from, reply);
        } else if (from >= 0) {
            if (message instanceof Pong) {
                detector.answered(from);
            } else if (!(message instanceof LinkClose)) { // the driver reports a broken connection as closed links
                detector.heard(from);
            }
            dispatch(from, message);
        }
    }

    private void dispatch(int from, Message message) {
        if (message instanceof ListMessage about) {
            onListMessage(from, about);
        } else if (message instanceof Announcement entry) {
            exchange.take(from, entry);
            // The last words of a leaving member can arrive after its links have closed, and then end its examination.
            if (entry.origin() == from && entry.leaving() != Leaving.NO && !self.isNeighbour(from)) {
                detector.check(from);
            }
        } else if (message instanceof DatabaseSync sync) {
            exchange.take(from, sync.announcements());
        } else if (message instanceof JoinRequest request) {
            introductions.onRequest(from, request);
        } else if (message instanceof SurveyReply reply && LinkMap.isReply(reply)) {
            measured(from, reply.sentMicros());
            map.onReply(from, reply);
        } else if (message instanceof LinkOpen && leaving()) {
            self.send(from, new Nack(Nack.Reason.NOT_READY, ""));
        } else if (!(message instanceof Nack refusal && refusal.reason() == Nack.Reason.RETRY_AFTER)) {
            if (message instanceof Pong pong) {
                measured(from, pong.sentMicros());
            }
            hosted.receive(from, message);
            followLinks();
        }
    }

    private void onListMessage(int from, ListMessage message) {
        if (message instanceof ListMessage.Offer offer) {
            exchange.onOffer(from, offer, detector::check);
        } else if (message instanceof ListMessage.Request request) {
            exchange.onRequest(from, request);
        } else if (message instanceof ListMessage.Comparison comparison) {
            exchange.onComparison(from, comparison, detector::isSuspected);
        } else if (message instanceof ListMessage.Suspicion suspicion) {
            detector.onSuspicion(from, suspicion);
        }
    }

    private void measured(int member, long sentMicros) {
        if (list.isAlive(member)) {
            costs.put(member, self.costSince(sentMicros));
        }
    }

    /** Compares lists with each new neighbour, and checks whether each lost one has failed. */
    private void followLinks() {
        int[] before = self.neighbours;
        self.neighbours = hosted.neighbours();
        if (Arrays.equals(before, self.neighbours)) {
            return;
        }
        Arrays.stream(before).filter(member -> !self.isNeighbour(member)).forEach(detector::check);
        if (self.neighbours.length == 0) {
            detector.lostTouch();
        } else if (before.length == 0) {
            detector.repeatSuspicions();
        }
        for (int member : self.neighbours) {
            if (Arrays.binarySearch(before, member) < 0) {
                hosted.linked(member);
                detector.greet(member);
                if (before.length == 0 || hosted.wiring().contains(member)) {
                    exchange.compareWith(member);
                }
            }
        }
    }

    @Override
    public void expire(Timer timer) {
        if (gone()) {
            return;
        }
        if (timer == Timer.MEMBER_LIST) {
            tick();
        } else {
            hosted.expire(timer);
        }
        followLinks();
    }

    private void tick() {
        self.driver.wake(Timer.MEMBER_LIST, self.tickMicros);
        detector.noticePause();
        detector.tick();
        exchange.tick();
        hosted.tick();
        hosted.answerAsRoster();
        introductions.tick();
        map.tick();
        if (self.now() >= nextExpiryMicros) {
            nextExpiryMicros = self.now() + self.config.announcing().checkMicros();
            list.expire();
            costs.keySet().removeIf(member -> !list.isAlive(member));
        }
        if (leaving() && self.now() >= drainedMicros) {
            end();
        }
    }

    @Override
    public void reached(int member) {
        if (!gone() && member >= 0 && member != self.id) {
            boolean missed = !list.isAlive(member) || self.neighbours.length == 0;
            detector.answered(member);
            if (missed) {
                meet(member);
            }
        }
    }

    /** Joins this peer's part of the overlay with that of a member, in case they are different parts. */
    private void meet(int member) {
        exchange.compareWith(member);
        hosted.introduce(member);
    }

    @Override
    public void adopt(Wiring wiring) {
        hosted.peer().adopt(wiring);
        followLinks();
    }

    @Override
    public void decided(Decision decision) {
        hosted.peer().decided(decision);
        followLinks();
    }

    @Override
    public void decisionFailed(Wiring current) {
        hosted.peer().decisionFailed(current);
        followLinks();
    }

    @Override
    public void screened(int requester, Wiring closed) {
        hosted.peer().screened(requester, closed);
        followLinks();
    }

    @Override
    public void delivered(int from, long messageId) {
        hosted.peer().delivered(from, messageId);
    }

    @Override
    public void idReused() {
        hosted.peer().idReused();
    }

    @Override
    public void changePolicy(WiringPolicy policy, int degree) {
        if (!gone()) {
            hosted.restart(self.config.withPolicy(policy, degree));
            followLinks();
        }
    }

    @Override
    public @Nullable WiringProblem trial(WiringPolicy policy, int degree) {
        return hosted.trial(self.config.withPolicy(policy, degree));
    }

    @Override
    public void leave(boolean restarts) {
        if (gone()) {
            return;
        }
        long drainMicros = self.config.joining().drainMicros();
        boolean again = leaving();
        if (!again) {
            drainedMicros = self.now() + drainMicros;
            exchange.announce(restarts ? Leaving.RESTARTS : Leaving.DRAINS);
        }
        if (again || drainMicros == 0 || self.neighbours.length == 0) {
            end();
        }
    }

    private void end() {
        boolean restarts = exchange.leaving() == Leaving.RESTARTS;
        if (!restarts) {
            exchange.depart();
            introductions.leave();
        }
        hosted.leave(restarts);
        self.neighbours = hosted.neighbours();
    }

    @Override
    public void watchLinks() {
        if (!gone()) {
            map.watch();
        }
    }

    // The methods below let the node read the peer's state.

    @Override
    public boolean linksFetched() {
        return gone() || map.isFetched();
    }

    @Override
    public boolean gone() {
        return hosted.peer().gone();
    }

    @Override
    public boolean leaving() {
        return exchange.leaving() != Leaving.NO;
    }

    @Override
    public Wiring wiring() {
        return hosted.wiring();
    }

    @Override
    public Wiring carrying() {
        return hosted.carrying();
    }

    @Override
    public Optional<FullView> fullView() {
        return Optional.empty();
    }

    @Override
    public int id() {
        return self.id;
    }

    @Override
    public int ids() {
        return Math.max(self.id + 1, list.ids());
    }

    @Override
    public int[] floodTargets() {
        return self.neighbours;
    }

    @Override
    public int linkCost(int to) {
        int cost = hosted.linkCost(to);
        return cost >= 0 ? cost : costs.getOrDefault(to, -1);
    }

    @Override
    public PeerStatus status() {
        Wiring wiring = wiring();
        int[] alive = IntStream.concat(list.alive(), IntStream.of(self.id))
                .sorted()
                .distinct()
                .toArray();
        return new PeerStatus(
                self.id,
                phase(),
                wiring,
                hosted.peer().chosen(),
                Arrays.stream(wiring.toArray()).map(this::linkCost).toArray(),
                inLinks().toArray(),
                alive,
                (int) Arrays.stream(alive)
                        .filter(member -> linkCost(member) >= 0)
                        .count(),
                list.size(),
                list.digest(),
                (int) Math.round(LOAD_UNIT * self.driver.localLoad()),
                1,
                0,
                self.counters.snapshot(0));
    }

    private PeerStatus.Phase phase() {
        if (leaving()) {
            return gone() ? PeerStatus.Phase.GONE : PeerStatus.Phase.LEAVING;
        }
        return carrying().size() > 0 ? PeerStatus.Phase.MEMBER : PeerStatus.Phase.JOINING;
    }

    private IntStream inLinks() {
        return Arrays.stream(hosted.peer().inLinks()).sorted();
    }

    @Override
    public NeighbourSet neighbourSet(IntPredicate forwards) {
        return NeighbourSet.of(
                self.id,
                carrying(),
                inLinks().toArray(),
                forwards,
                self.config.ring()::place,
                id -> Topology.additiveCost(self.config.metric().algebra(), linkCost(id)));
    }

    /** Returns a member's entry in the list, with the links that are known of it. */
    @Override
    public @Nullable Announcement announcement(int origin) {
        Announcement entry = list.entry(origin);
        SortedMap<Integer, Integer> links = linksOf(origin);
        if (entry == null || links.isEmpty()) {
            return entry;
        }
        Wiring own = origin == self.id ? wiring() : Wiring.EMPTY;
        int[] ends = links.keySet().stream().mapToInt(Integer::intValue).toArray();
        boolean[] donated = new boolean[ends.length];
        IntStream.range(0, own.size())
                .filter(i -> own.donated(i) && links.containsKey(own.neighbour(i)))
                .forEach(i -> donated[Arrays.binarySearch(ends, own.neighbour(i))] = true);
        int[] linkCosts = links.values().stream().mapToInt(Integer::intValue).toArray();
        return new Announcement(origin, entry.epoch(), entry.sequence(), false, ends, linkCosts, donated)
                .with(entry.leaving());
    }

    /** Returns the cost of each measured link from one living member to another. */
    private SortedMap<Integer, Integer> linksOf(int member) {
        SortedMap<Integer, Integer> links = new TreeMap<>(map.linksOf(member));
        if (member == self.id) {
            Arrays.stream(carrying().toArray()).forEach(to -> links.put(to, linkCost(to)));
        }
        links.entrySet()
                .removeIf(link -> link.getValue() < 0
                        || link.getKey() == member
                        || !list.isAlive(link.getKey())
                        || !list.isAlive(member));
        return links;
    }

    @Override
    public Overlay countedLinks(int[] members) {
        BitSet included = new BitSet();
        Arrays.stream(members).forEach(included::set);
        int most = Arrays.stream(members)
                .map(member -> linksOf(member).size())
                .max()
                .orElse(0);
        Overlay links = new Overlay(Math.max(ids(), included.length()), Math.max(1, most));
        for (int member : members) {
            linksOf(member).forEach((to, cost) -> {
                if (included.get(to)) {
                    links.add(member, to, cost);
                }
            });
        }
        return links;
    }

    @Override
    public long linkStateDigest() {
        return list.digest();
    }
}
