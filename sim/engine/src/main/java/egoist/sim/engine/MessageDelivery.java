package egoist.sim.engine;

import egoist.protocol.Bootstrap;
import egoist.protocol.ForeseenPings;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.sim.harness.Traffic;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries protocol messages between simulated peers when each peer knows all others and floods link-state
 * announcements. It counts a message as traffic when the message is sent, and queues its arrival. The message is
 * delivered if the receiver is online when it arrives, even if the receiver has restarted in between.
 *
 * <p>The simulator can save time by skipping messages whose effect is known in advance, such as a duplicate that the
 * receiver would ignore. If this optimization (the <em>fast path</em>) is enabled, {@link FastPathFlooding} decides
 * which announcements to skip, and {@link FastPathPings} decides which pings to skip.
 */
final class MessageDelivery implements Delivery {
    /** The id that stands for the bootstrap server in events, where ids are unsigned 16-bit numbers. */
    static final int ROSTER = Simulator.MAX_PEERS;

    private static final int PING = Message.Kind.PING.ordinal();
    private static final int PONG = Message.Kind.PONG.ordinal();
    private static final int LETTER = Message.Kind.LETTER.ordinal();

    private final EventQueue queue;
    private final TraceHash trace;
    private final Population population;
    private final SimulatedNetwork network;
    private final InFlight inFlight;
    private final Traffic traffic = new Traffic();
    private final Bootstrap bootstrap;
    /** The shortcuts that avoid events for announcements; null if the fast path is off. */
    private final @Nullable FastPathFlooding floods;
    /** The shortcuts that avoid events for pings; null if the fast path is off. */
    private final @Nullable FastPathPings pings;

    private final @Nullable ChurnSchedule schedule;

    private final Fanouts fanouts;
    /**
     * Processes arrivals of announcements in batches; null if the fast path is off, or if the network has loss or
     * varying delays.
     */
    private final @Nullable FloodBatch batch;
    /** The message counts are not read before this time, so earlier arrivals may be counted in advance. */
    private long nextReadMicros;

    private long messages;
    private long repeats;
    private long strays;

    MessageDelivery(
            Setting setting,
            EventQueue queue,
            TraceHash trace,
            Population population,
            SimulatedNetwork network,
            @Nullable DeferredAnnouncements deferred) {
        this.queue = queue;
        this.trace = trace;
        this.population = population;
        this.network = network;
        this.fanouts =
                new Fanouts(population, network, setting.config().announcing().flooding() == PeerConfig.Flooding.OUT);
        this.inFlight = new InFlight(population.size(), deferred != null);
        if (deferred == null) {
            this.schedule = null;
            this.floods = null;
            this.pings = null;
            this.batch = null;
        } else {
            this.schedule = new ChurnSchedule(setting.peers(), setting.options().churn());
            RegularPairs regularPairs = new RegularPairs(setting.peers());
            this.floods = new FastPathFlooding(setting, network, population, deferred, schedule, regularPairs);
            this.pings = new FastPathPings(this, queue, population, network, schedule, regularPairs);
            this.batch = network.steady()
                    ? new FloodBatch(queue, trace, population, inFlight, floods, fanouts, schedule, traffic)
                    : null;
        }
        this.bootstrap =
                new Bootstrap(population.rosterEnvironment, setting.seeds().random("bootstrap"));
    }

    @Override
    public void start() {
        bootstrap.start();
    }

    @Override
    public void expire(Timer timer) {
        bootstrap.expire(timer);
    }

    @Override
    public long pendingMessages() {
        return inFlight.copies();
    }

    @Override
    public int liveMessages() {
        return inFlight.size();
    }

    @Override
    public Traffic traffic() {
        if (pings != null) {
            pings.count(traffic);
        }
        return traffic;
    }

    @Override
    public @Nullable ChurnSchedule stays() {
        return schedule;
    }

    @Override
    public void countAheadUntil(long micros) {
        nextReadMicros = Math.max(nextReadMicros, micros - SkippedMessages.MICROS_PER_BUCKET);
    }

    @Override
    public boolean next(long untilMicros) {
        while (batch != null && queue.size() > 0) {
            long safeUntil = Math.min(nextReadMicros, network.faultFreeUntilMicros(queue.nowMicros()));
            long until = Math.min(untilMicros, safeUntil);
            if (queue.nowMicros() >= until) {
                break;
            }
            if (batch.take(until, safeUntil)) {
                return true;
            }
        }
        return queue.pop(untilMicros);
    }

    @Override
    public long batchedEvents() {
        return batch == null ? 0 : batch.events();
    }

    @Override
    public long messages() {
        long now = queue.nowMicros();
        long skipped = floods == null ? 0 : floods.repeats(now) + floods.strays(now);
        return messages + skipped + (pings == null ? 0 : pings.arrived()) + (batch == null ? 0 : batch.messages());
    }

    @Override
    public long repeats() {
        return repeats
                + (floods == null ? 0 : floods.repeats(queue.nowMicros()))
                + (batch == null ? 0 : batch.repeats());
    }

    @Override
    public long strays() {
        return strays + (floods == null ? 0 : floods.strays(queue.nowMicros())) + (batch == null ? 0 : batch.strays());
    }

    /**
     * Sends a message. The bootstrap server has the id {@link #ROSTER} as a sender and {@link Bootstrap#ID} as a
     * receiver.
     */
    @Override
    public void send(int from, int to, Message message) {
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
        long delay = inFlight.kind(slot) == LETTER
                ? network.letterDelayMicros(from, to, now, population.size(), population::present)
                : network.delayMicros(from == ROSTER ? Bootstrap.ID : from, to, now);
        if (delay == SimulatedNetwork.LOST) {
            traffic.addLost(inFlight.kind(slot));
            inFlight.freeIfIdle(slot);
            return;
        }
        if (floods != null && to != Bootstrap.ID && trySkip(floods, slot, to, now, now + delay)) {
            inFlight.freeIfIdle(slot);
            return;
        }
        long event = Events.arrival(slot, from, to == Bootstrap.ID ? ROSTER : to);
        queue(slot, event, now + delay);
        long repeat = network.repeatMicros();
        if (repeat != SimulatedNetwork.LOST) {
            traffic.addRepeated(inFlight.kind(slot));
            queue(slot, event, now + repeat);
        }
    }

    /**
     * Returns whether this copy of a message need not be queued, because its arrival would have no effect and it has
     * already been counted.
     */
    private boolean trySkip(FastPathFlooding quick, int slot, int to, long nowMicros, long atMicros) {
        Flood flood = inFlight.flood(slot);
        if (flood == null) {
            // A letter to an absent peer counts as lost at its arrival.
            return inFlight.kind(slot) != LETTER && quick.strays(to, nowMicros, atMicros);
        }
        boolean skipped = quick.trySkip(flood, to, nowMicros, atMicros);
        if (skipped) {
            inFlight.keepUntil(slot, atMicros);
        }
        return skipped;
    }

    /** Queues the arrival of a message that has already been counted as traffic. */
    void queueCounted(Message message, int from, int to, long atMicros) {
        int slot = inFlight.slot(message, queue.nowMicros());
        queue(slot, Events.arrival(slot, from, to), atMicros);
    }

    @Override
    public int foresee(int id, ForeseenPings wanted) {
        return pings == null ? 0 : pings.foresee(id, wanted, traffic, nextReadMicros);
    }

    @Override
    public void setRegular(int id, int member, boolean regular) {
        if (pings != null && regular) {
            pings.regular(id, member);
        } else if (pings != null) {
            pings.irregular(id, member);
        }
    }

    @Override
    public void floodTargetsChanged(int id) {
        fanouts.forget(id);
    }

    @Override
    public void forget(int id) {
        fanouts.forget(id);
        inFlight.forgetSeen(id);
        if (floods != null && pings != null) {
            floods.forget(id);
            pings.forget(id);
        }
    }

    /**
     * Queues the arrival of a message. Pings and pongs precede other events of the same microsecond, so that the order
     * of events stays the same when the fast path first skips such a message and queues it later.
     */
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

    @Override
    public int receiver(long event) {
        return Events.lower(event);
    }

    @Override
    public void arrive(long event) {
        int slot = Events.slot(event);
        int from = Events.upper(event);
        int to = Events.lower(event);
        messages++;
        if (to == ROSTER) {
            addToTrace(slot, from, to);
            bootstrap.receive(from, inFlight.message(slot));
        } else if (inFlight.seen(slot, to)) {
            repeats++;
        } else if (!population.present(to)) {
            strays++;
            if (inFlight.kind(slot) == LETTER) {
                traffic.addLost(LETTER);
            }
        } else {
            inFlight.markSeen(slot, to);
            Flood flood = inFlight.flood(slot);
            if (floods != null && flood != null && floods.tryDefer(flood, to)) {
                addToTrace(slot, from, to);
                forward(slot, from, to);
            } else if (pings != null && inFlight.kind(slot) == PING && from != ROSTER && pings.onlyReplies(to, from)) {
                send(to, from, new Pong(((Ping) inFlight.message(slot)).sentMicros(), 0));
            } else {
                deliver(slot, from, to);
            }
        }
        inFlight.removeCopy(slot);
    }

    /** Forwards an announcement on behalf of peer {@code to}, which received it from {@code from}. */
    private void forward(int slot, int from, int to) {
        long[] fanout = fanouts.of(to);
        int except = fanouts.except(from);
        for (int at = Fanouts.FIRST; at < fanout.length; at++) {
            int target = Fanouts.target(fanout[at]);
            if (target != except) {
                send(slot, to, target);
            }
        }
    }

    private void deliver(int slot, int from, int to) {
        Peer peer = Objects.requireNonNull(population.peer(to));
        if (inFlight.message(slot) instanceof Announcement announcement) {
            boolean known = peer.announcement(announcement.origin()) == announcement;
            peer.receive(from, announcement);
            if (!known && peer.announcement(announcement.origin()) == announcement) {
                addToTrace(slot, from, to);
            }
        } else {
            if (!isPing(slot)) {
                addToTrace(slot, from, to);
            }
            peer.receive(
                    from == ROSTER ? Bootstrap.ID : from,
                    network.onArrival(inFlight.message(slot), from, to, queue.nowMicros()));
        }
    }

    /**
     * Adds an arrival to the trace hash, the fingerprint of the run. Not called for pings and pongs between peers, or
     * for announcements that are not new to the peer.
     */
    private void addToTrace(int slot, int from, int to) {
        trace.add(queue.nowMicros(), Events.arrival(inFlight.kind(slot), from, to));
    }
}
