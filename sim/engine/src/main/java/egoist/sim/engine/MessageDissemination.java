package egoist.sim.engine;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.dissemination.DisseminationLimits;
import egoist.protocol.forwarding.dissemination.Packet;
import egoist.protocol.forwarding.dissemination.Profiles;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.random.SplitMix64;
import egoist.sim.messages.DeliveryLog;
import egoist.sim.messages.MessagePlan;
import egoist.sim.messages.MessageSchedule;
import egoist.sim.network.transfer.SendingModel;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how peers publish application messages and forward them through the overlay. A scenario can define several
 * classes of messages, which may differ in their size, their rate, and the way in which peers forward them. One
 * instance handles one class. Different classes affect each other only by competing for bandwidth in the shared
 * {@link MessageTransport}.
 *
 * <p>Each online peer's forwarding is done by a {@link DisseminatingPeer}, which is created when it is first needed.
 */
final class MessageDissemination {
    /** Event type code: the next message is due. */
    static final int PUBLISH = 35;
    /** Event type code: the model of sending has a step due. */
    static final int TRANSMIT = 36;
    /** Event type code: the timer of the peer in the event's value may be due. */
    static final int EXPIRE = 37;
    /** Event type code: the peer in the event's value has other neighbours, or has ended a validation or a pause. */
    static final int RESUME = 38;

    private static final long OFFLINE = -1;

    /** The index of the class among those that are published. */
    final int index;

    final EventQueue queue;
    final Population population;
    final DeliveryLog log;
    final ForwardingRule rule;
    final DisseminationLimits limits;
    final long validationMicros;
    /** The peers that forward no messages of others, not even on request. */
    final BitSet silent;

    final Profiles profiles;
    final TopologyCache topologies = new TopologyCache();

    private final SimulatedNetwork network;
    private final MessageSchedule schedule;
    private final SendingModel<Envelope> model;
    /** The peers whose policies score real deliveries. */
    private final BitSet scoring = new BitSet();

    /** The peers that get no imaginary messages before the first is published. */
    private final BitSet hearsSilence = new BitSet();

    private final long fromMicros;
    private final int bytes;
    private final long seed;
    private final long[] joinedMicros;
    private final int[] incarnations;
    private final @Nullable DisseminatingPeer[] peers;

    /** A packet on its way. */
    record Envelope(int messageClass, int from, int incarnation, int to, Packet packet) {}

    MessageDissemination(
            int index,
            MessagePlan plan,
            Setting setting,
            EventQueue queue,
            Population population,
            SimulatedNetwork network,
            SendingModel<Envelope> model) {
        this.index = index;
        this.queue = queue;
        this.population = population;
        this.network = network;
        this.silent = plan.silent(setting.options().claims());
        this.fromMicros = plan.load().fromMicros();
        WiringPolicy policy = setting.config().policy();
        for (int id = 0; index == 0 && PolicyInputs.observesDeliveries(policy) && id < setting.peers(); id++) {
            scoring.set(id, Arrivals.areScoredBy(policy, id, setting.config().degree()));
            hearsSilence.set(
                    id,
                    PolicyHooks.forPeer(policy, id)
                            .reads(setting.config().degree())
                            .has(Reads.Input.SILENCE));
        }
        this.rule = plan.load().rule();
        this.limits = plan.load().limits();
        this.validationMicros = plan.load().validationMicros();
        this.bytes = plan.load().bytes();
        this.schedule = plan.schedule();
        this.log = plan.log();
        this.model = model;
        this.profiles = plan.profiles();
        this.seed = plan.seeds().seed("forwarding", 0);
        this.peers = new @Nullable DisseminatingPeer[population.size()];
        this.incarnations = new int[population.size()];
        this.joinedMicros = new long[population.size()];
        Arrays.fill(joinedMicros, OFFLINE);
        scheduleNext();
    }

    /** Returns whether an event type code is one of this class. */
    static boolean handles(int code) {
        return code >= PUBLISH && code <= RESUME;
    }

    void joined(int id) {
        joinedMicros[id] = queue.nowMicros();
        incarnations[id]++;
        log.joined(id, queue.nowMicros());
    }

    void left(int id) {
        if (joinedMicros[id] != OFFLINE) {
            joinedMicros[id] = OFFLINE;
            peers[id] = null;
            model.disconnect(queue.nowMicros(), id);
            log.left(id, queue.nowMicros());
        }
    }

    /** Reports that a peer's links have changed. They are read after the peer has finished its current input. */
    void linksChanged(int id) {
        DisseminatingPeer peer = peers[id];
        if (peer != null && peer.markStale()) {
            push(queue.nowMicros(), RESUME, id);
        }
    }

    /** Returns the problem with real deliveries, if its peer's policy scores them and publishing has started. */
    WiringProblem withDeliveries(WiringProblem problem) {
        boolean real =
                scoring.get(problem.self()) && (queue.nowMicros() >= fromMicros || hearsSilence.get(problem.self()));
        return real ? online(problem.self()).withDeliveries(problem) : problem;
    }

    /** Queues an event for a peer. Its value also identifies this class. */
    void push(long atMicros, int code, int id) {
        queue.push(atMicros, Events.of(code, index * peers.length + id));
    }

    void handle(int code, int id) {
        DisseminatingPeer peer = peers[id];
        if (code == PUBLISH) {
            publish();
        } else if (peer != null && !postponed(peer)) {
            peer.catchUp();
        }
    }

    /** Returns whether a peer is paused, and makes sure that it catches up afterwards. */
    private boolean postponed(DisseminatingPeer peer) {
        long until = network.pausedUntilMicros(peer.id, queue.nowMicros());
        if (until > queue.nowMicros() && until != peer.resumeMicros && until != Long.MAX_VALUE) {
            peer.resumeMicros = until;
            push(until, RESUME, peer.id);
        }
        return until > queue.nowMicros();
    }

    private DisseminatingPeer online(int id) {
        DisseminatingPeer peer = peers[id];
        if (peer == null) {
            long own = SplitMix64.mix(seed + id);
            peer = new DisseminatingPeer(this, id, incarnations[id], joinedMicros[id], own, scoring.get(id));
            peers[id] = peer;
        }
        return peer;
    }

    private void publish() {
        long now = queue.nowMicros();
        int source = schedule.take(
                id -> population.present(id) && !population.leaves(id) && network.pausedUntilMicros(id, now) <= now);
        if (source == MessageSchedule.NO_SOURCE) {
            log.sourceDown(now);
        } else {
            online(source).publish(bytes);
        }
        scheduleNext();
    }

    private void scheduleNext() {
        if (schedule.nextMicros() != MessageSchedule.END) {
            push(schedule.nextMicros(), PUBLISH, 0);
        }
    }

    void arrive(Envelope envelope) {
        DisseminatingPeer sender = peers[envelope.from()];
        if (sender != null && sender.incarnation == envelope.incarnation() && sender.acknowledged(envelope)) {
            push(queue.nowMicros(), RESUME, sender.id);
        }
        if (population.present(envelope.to())) {
            DisseminatingPeer receiver = online(envelope.to());
            if (postponed(receiver)) {
                receiver.hold(envelope);
            } else {
                receiver.receive(envelope);
            }
        }
    }

    /** Sends a packet over TCP, and returns whether it will arrive. One that is sent again delays those behind it. */
    boolean send(Envelope envelope) {
        long now = queue.nowMicros();
        int from = envelope.from();
        int to = envelope.to();
        Packet packet = envelope.packet();
        log.sent(
                from,
                packet instanceof Packet.Piece ? DeliveryLog.Sent.PAYLOAD : DeliveryLog.Sent.NOTICES,
                packet.wireBytes(),
                now);
        // Loss depends on the time, so the chunks of one message must not all use the same.
        long first = now + (packet instanceof Packet.Piece piece ? piece.index() : 0);
        long delay = network.resentDelayMicros(from, to, first);
        if (delay != SimulatedNetwork.LOST) {
            long back = Math.max(0, network.faultFreeDelayMicros(to, from));
            model.send(now, from, to, packet.wireBytes(), delay, back, envelope);
        }
        return delay != SimulatedNetwork.LOST;
    }
}
