package egoist.sim.engine;

import egoist.protocol.Bootstrap;
import egoist.protocol.ForeseenPings;
import egoist.protocol.Peer;
import egoist.protocol.PeerConfig;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Chirp;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Carries messages: counts them as traffic when sent, queues their arrival, and delivers them to the peer present at that time. */
final class Post {
    /** The roster's id as it travels, in 16 bits. */
    static final int ROSTER = Simulator.MAX_PEERS;

    private static final int PING = Message.Kind.PING.ordinal();
    private static final int PONG = Message.Kind.PONG.ordinal();

    private final EventQueue queue;
    private final TraceHash trace;
    private final Population population;
    private final Network network;
    private final InFlight inFlight;
    private final Traffic traffic = new Traffic();
    private final Bootstrap bootstrap;
    /** Short cuts for announcements, or null if every copy is queued and handed over. */
    private final @Nullable Floods floods;
    /** A short cut for pings, or null in the plain engine. */
    private final @Nullable QuietPings pings;

    private final @Nullable Stays stays;

    private final Fanouts fanouts;
    /** A short cut for most events, or null in the plain engine and where delays vary. */
    private final @Nullable FloodBatch batch;
    /** Messages that arrive before this moment may be counted at once. */
    private long unreadMicros;

    private long messages;
    private long repeats;
    private long strays;

    Post(
            Simulator simulator,
            Setting setting,
            EventQueue queue,
            TraceHash trace,
            Population population,
            Network network,
            @Nullable Withheld withheld) {
        this.queue = queue;
        this.trace = trace;
        this.population = population;
        this.network = network;
        this.fanouts =
                new Fanouts(population, network, setting.config().announcing().flooding() == PeerConfig.Flooding.OUT);
        this.inFlight = new InFlight(population.size(), withheld != null);
        if (withheld == null) {
            this.stays = null;
            this.floods = null;
            this.pings = null;
            this.batch = null;
        } else {
            this.stays = new Stays(setting.peers(), setting.options().churn());
            Regularity regularity = new Regularity(setting.peers());
            this.floods = new Floods(setting, network, population, withheld, stays, regularity);
            this.pings = new QuietPings(this, queue, population, network, stays, regularity);
            this.batch = network.steady()
                    ? new FloodBatch(queue, trace, population, inFlight, floods, fanouts, stays, traffic)
                    : null;
        }
        this.bootstrap = new Bootstrap(
                new SimEnvironment(simulator, ROSTER, null, null),
                setting.seeds().random("bootstrap"));
    }

    Bootstrap bootstrap() {
        return bootstrap;
    }

    InFlight inFlight() {
        return inFlight;
    }

    Traffic traffic() {
        if (pings != null) {
            pings.count(traffic);
        }
        return traffic;
    }

    /** What the quick engine knows of comings and goings beforehand; null in the plain one. */
    @Nullable
    Stays stays() {
        return stays;
    }

    /** Counts of messages may run ahead until that moment. */
    void countAheadUntil(long micros) {
        unreadMicros = Math.max(unreadMicros, micros - SparedCopies.MICROS_PER_BUCKET);
    }

    /** As {@link EventQueue#pop}, but arrivals that need no peer may happen on the way. */
    boolean next(long untilMicros) {
        while (batch != null && queue.size() > 0) {
            long calm = Math.min(unreadMicros, network.calmUntilMicros(queue.nowMicros()));
            long until = Math.min(untilMicros, calm);
            if (queue.nowMicros() >= until) {
                break;
            }
            if (batch.take(until, calm)) {
                return true;
            }
        }
        return queue.pop(untilMicros);
    }

    /** Events that happened on the way to the {@link #next} ones. */
    long batchedEvents() {
        return batch == null ? 0 : batch.events();
    }

    long messages() {
        long now = queue.nowMicros();
        long spared = floods == null ? 0 : floods.repeats(now) + floods.strays(now);
        return messages + spared + (pings == null ? 0 : pings.arrived()) + (batch == null ? 0 : batch.messages());
    }

    long repeats() {
        return repeats
                + (floods == null ? 0 : floods.repeats(queue.nowMicros()))
                + (batch == null ? 0 : batch.repeats());
    }

    long strays() {
        return strays + (floods == null ? 0 : floods.strays(queue.nowMicros())) + (batch == null ? 0 : batch.strays());
    }

    /** Sends a message from a peer or the roster, as {@code from} travels, to a peer or {@link Bootstrap#ID}. */
    void send(int from, int to, Message message) {
        int slot = inFlight.slot(message, queue.nowMicros());
        Flood flood = inFlight.flood(slot);
        if (floods != null && flood != null && inFlight.isNew()) {
            floods.begin(flood);
        }
        send(slot, from, to);
    }

    private void send(int slot, int from, int to) {
        traffic.add(inFlight.kind(slot), inFlight.forwards(slot, from), inFlight.wireBits(slot));
        long now = queue.nowMicros();
        long delay = network.delayMicros(from == ROSTER ? Bootstrap.ID : from, to, now);
        if (delay == Network.LOST) {
            traffic.addLost(inFlight.kind(slot));
            inFlight.freeIfIdle(slot);
            return;
        }
        if (floods != null && to != Bootstrap.ID && spares(floods, slot, to, now, now + delay)) {
            inFlight.freeIfIdle(slot);
            return;
        }
        long event = Events.arrival(slot, from, to == Bootstrap.ID ? ROSTER : to);
        queue(slot, event, now + delay);
        long repeat = network.repeatMicros();
        if (repeat != Network.LOST) {
            traffic.addRepeated(inFlight.kind(slot));
            queue(slot, event, now + repeat);
        }
    }

    /** Whether a copy need not be queued. */
    private boolean spares(Floods quick, int slot, int to, long nowMicros, long atMicros) {
        Flood flood = inFlight.flood(slot);
        if (flood == null) {
            return quick.strays(to, nowMicros, atMicros);
        }
        boolean spares = quick.spares(flood, to, nowMicros, atMicros);
        if (spares) {
            inFlight.outlast(slot, atMicros);
        }
        return spares;
    }

    /** A message that was counted when it was sent is to arrive then. */
    void carry(Message message, int from, int to, long atMicros) {
        int slot = inFlight.slot(message, queue.nowMicros());
        queue(slot, Events.arrival(slot, from, to), atMicros);
    }

    /** Foresees those pings of a peer that need no messages. */
    int foresee(int id, ForeseenPings wanted) {
        return pings == null ? 0 : pings.foresee(id, wanted, traffic, unreadMicros);
    }

    /** Signs of life of a member change nothing for a peer from now on, or they do. */
    void regard(int id, int member, boolean regular) {
        if (pings != null && regular) {
            pings.regular(id, member);
        } else if (pings != null) {
            pings.irregular(id, member);
        }
    }

    void floodTargetsChanged(int id) {
        fanouts.forget(id);
    }

    /** A peer is gone, or begins a new life. */
    void forget(int id) {
        fanouts.forget(id);
        inFlight.forgetSeen(id);
        if (floods != null && pings != null) {
            floods.forget(id);
            pings.forget(id);
        }
    }

    /** Of what arrives in one microsecond, signs of life come first, so that it does not matter when they were queued. */
    private void queue(int slot, long event, long atMicros) {
        inFlight.addCopy(slot, atMicros);
        if (isPing(slot)) {
            queue.pushUrgent(atMicros, event);
        } else {
            queue.push(atMicros, event);
        }
    }

    private boolean isPing(int slot) {
        int kind = inFlight.kind(slot);
        return kind == PING || kind == PONG;
    }

    /** A copy of the message in a slot arrives. */
    void arrive(int slot, int from, int to) {
        messages++;
        if (to == ROSTER) {
            note(slot, from, to);
            bootstrap.receive(from, inFlight.message(slot));
        } else if (inFlight.seen(slot, to)) {
            repeats++;
        } else if (!population.present(to)) {
            strays++;
        } else {
            inFlight.markSeen(slot, to);
            Flood flood = inFlight.flood(slot);
            if (floods != null && flood != null && floods.notedLater(flood, to)) {
                note(slot, from, to);
                sendOn(slot, from, to);
            } else if (pings != null && inFlight.kind(slot) == PING && from != ROSTER && pings.onlyAnswers(to, from)) {
                send(to, from, new Pong(((Ping) inFlight.message(slot)).sentMicros(), 0));
            } else {
                hand(slot, from, to);
            }
        }
        inFlight.removeCopy(slot);
    }

    /** Sends an announcement on as the peer would that has it from another. */
    private void sendOn(int slot, int from, int to) {
        long[] fanout = fanouts.of(to);
        int except = fanouts.except(from);
        for (int at = Fanouts.FIRST; at < fanout.length; at++) {
            int target = Fanouts.target(fanout[at]);
            if (target != except) {
                send(slot, to, target);
            }
        }
    }

    private void hand(int slot, int from, int to) {
        Peer peer = Objects.requireNonNull(population.peer(to));
        if (inFlight.message(slot) instanceof Announcement announcement) {
            boolean known = peer.announcement(announcement.origin()) == announcement;
            peer.receive(from, announcement);
            if (!known && peer.announcement(announcement.origin()) == announcement) {
                note(slot, from, to);
            }
        } else {
            if (!isPing(slot)) {
                note(slot, from, to);
            }
            peer.receive(from == ROSTER ? Bootstrap.ID : from, content(slot, from, to));
        }
    }

    /** An input enters the fingerprint. Pings, pongs and announcements that are no news do not. */
    private void note(int slot, int from, int to) {
        trace.add(queue.nowMicros(), Events.arrival(inFlight.kind(slot), from, to));
    }

    /** The message in a slot as it arrives: a chirp carries what its receiver's driver saw of the bandwidth. */
    private Message content(int slot, int from, int to) {
        Message message = inFlight.message(slot);
        return message instanceof Chirp chirp
                ? chirp.withEstimate(Math.max(0, network.bandwidthKbps(from, to, queue.nowMicros())))
                : message;
    }
}
