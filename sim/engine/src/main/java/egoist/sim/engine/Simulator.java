package egoist.sim.engine;

import egoist.protocol.ForeseenPings;
import egoist.protocol.OverlayPeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.PolicyHooks;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.sim.group.MixedPolicy;
import egoist.sim.harness.PeerView;
import egoist.sim.harness.RunningLinks;
import egoist.sim.harness.Traffic;
import egoist.sim.harness.Underlay;
import egoist.sim.history.HistoryLog;
import egoist.sim.history.RecordListener;
import egoist.sim.history.RewiringCounter;
import egoist.sim.measure.DeliveryCosts;
import egoist.sim.measure.Measured;
import egoist.sim.messages.UnrepairedMessages;
import egoist.sim.network.LinkCosts;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic discrete-event simulator that runs the real protocol code of many peers on a virtual clock. It takes
 * the next event from its queue, passes the event to the peer concerned, and queues the events that the peer causes. An
 * event is the arrival of a message, the expiry of a timer, a join or a departure. A peer takes simulated time to
 * choose its neighbours, so the end of that computation is an event too.
 *
 * <p>Each join creates a new instance of the peer with fresh state, which the code calls an <em>incarnation</em>. A
 * timer or the result of a computation reaches only the incarnation that started it. A message reaches the incarnation
 * that is online when the message arrives, as in a real network.
 *
 * <p>By default the simulator uses its <em>fast path</em>: shortcuts that avoid simulating pings and link-state
 * announcements whose effect is predictable. The shortcuts do not change the results, and
 * the package's comment explains them.
 *
 * <p>Two simulations with the same inputs are identical event by event, which {@link Simulator#traceHash} can verify.
 * This class is not thread-safe.
 */
public final class Simulator implements ObservedPeers, AutoCloseable {
    /**
     * Maximum number of peers with full views. Their events store ids in 16 bits, and one id is reserved for the
     * bootstrap server.
     */
    public static final int MAX_PEERS = 65_535;

    /** A run asks whether to pause after this many events, and after each decision, which may take far longer. */
    private static final int EVENTS_PER_POLL = 128;

    private static final Timer[] TIMERS = Timer.values();

    private final IdWidth width;
    private final SimulatedNetwork network;
    private final LinkCosts truth;
    private final SimulatorOptions options;
    private final WiringPolicy policy;
    private final GroupConfigs groupConfigs;

    final EventQueue queue;
    private final TraceHash trace;
    final Population population;
    final Delivery delivery;
    private final @Nullable MessageTransport spreading;
    private final ChurnDriver churnDriver;
    private final DecisionTickets tickets;
    private final DecisionExecutor decisions;
    private final RewiringCounter rewirings;
    private final List<Invariant> invariants = new ArrayList<>();
    private final LinkReports links;
    private RecordListener records = RecordListener.NONE;
    private long events;

    /** Creates a simulation of {@code peers} peers on the given underlay. */
    public Simulator(
            PeerConfig config,
            int peers,
            Underlay underlay,
            LinkCosts truth,
            SeedStreams seeds,
            SimulatorOptions options) {
        this(new Setting(config, peers, underlay, truth, seeds, options));
    }

    /**
     * Creates a simulation at time 0.
     *
     * @throws IllegalArgumentException if there are too many peers, or a churn event names one that does not exist
     */
    public Simulator(Setting setting) {
        this(setting, (network, groups) -> SimulatorState.fresh(setting, network));
        delivery.start();
        churnDriver.scheduleCrash();
        InitialJoins.schedule(queue, setting.peers(), options, setting.seeds());
        churnDriver.schedule(0);
    }

    /** Creates a simulation with the state that {@code from} supplies, either fresh or restored from a checkpoint. */
    Simulator(Setting setting, BiFunction<SimulatedNetwork, GroupConfigs, SimulatorState> from) {
        this.width = setting.idWidth();
        if (setting.peers() < 1 || setting.peers() > width.roster()) {
            throw new RefusalException(setting.peers() + " peers; a simulation takes 1 to " + width.roster());
        }
        this.options = setting.options();
        this.truth = setting.truth();
        this.policy = setting.config().policy();
        this.groupConfigs = new GroupConfigs(setting);
        this.network = new SimulatedNetwork(
                setting.underlay(), options, setting.seeds().seed("network", 0));
        SimulatorState state = from.apply(network, groupConfigs);
        this.queue = state.queue();
        this.trace = state.trace();
        this.population = state.population();
        this.delivery = state.delivery();
        this.spreading = state.spreading();
        this.churnDriver = new ChurnDriver(setting, state);
        this.tickets = state.tickets();
        this.decisions = new DecisionExecutor(
                policy,
                MixedPolicy.hasScript(policy) || PolicyMessaging.isUsedBy(policy) ? 1 : options.threads(),
                tickets);
        this.rewirings = state.rewirings();
        this.events = state.events();
        this.links = new LinkReports(setting, state, this::opensBothWays);
        population.attachTo(this);
    }

    /** Returns all mutable state, for a checkpoint. */
    SimulatorState state() {
        return new SimulatorState(
                queue, trace, population, delivery, tickets, rewirings, spreading, churnDriver.crashes.state(), events);
    }

    /** Returns the network model, which is derived from the setting and not saved in checkpoints. */
    SimulatedNetwork network() {
        return network;
    }

    GroupConfigs groupConfigs() {
        return groupConfigs;
    }

    /** Makes a peer use the given set of links without consulting its policy. Does nothing if the peer is offline. */
    void impose(int id, Wiring wiring) {
        OverlayPeer peer = population.machine(id);
        if (peer != null) {
            peer.adopt(wiring);
        }
    }

    /**
     * Returns the log of the overlay's events, which the caller must drain. The first call starts it, and so must precede the
     * first event.
     */
    public HistoryLog history() {
        if (population.history == null) {
            population.history = new HistoryLog();
        }
        return population.history;
    }

    /** Sets the receiver of what the policies record. A checkpoint does not include it. */
    public void reportRecordsTo(RecordListener listener) {
        records = listener;
    }

    /** Sets the receiver of what the peers report about their own links. A checkpoint does not include it. */
    public void reportLinksTo(Consumer<OverlayEvent> listener) {
        links.listener = listener;
    }

    RecordListener records() {
        return records;
    }

    /** Checks {@code invariant} after every subsequent event, which slows the run. */
    public void check(Invariant invariant) {
        invariants.add(invariant);
    }

    /**
     * Processes all events before {@code untilMicros}, and calls {@code observer} at every multiple of
     * {@code sampleEveryMicros} up to and including {@code untilMicros}. It returns between two events if {@code pause}
     * is true. The simulation can then be saved or continued, with the same result as without the pause.
     *
     * @return false if it has paused
     */
    public boolean run(long untilMicros, long sampleEveryMicros, Observer observer, BooleanSupplier pause) {
        if (sampleEveryMicros < 1) {
            throw new RefusalException("the sample interval must be positive, not " + sampleEveryMicros + " us");
        }
        for (long index = nowMicros() / sampleEveryMicros + 1; index <= untilMicros / sampleEveryMicros; index++) {
            if (!runUnlessPaused(index * sampleEveryMicros, pause)) {
                return false;
            }
            observer.sample(index * sampleEveryMicros, this);
            rewirings.beginPeriod();
        }
        return runUnlessPaused(untilMicros, pause);
    }

    /** Processes all events before {@code untilMicros}. */
    public void run(long untilMicros) {
        runUnlessPaused(untilMicros, () -> false);
    }

    /** Returns false if it has paused. A run that checks invariants never does. */
    private boolean runUnlessPaused(long untilMicros, BooleanSupplier pause) {
        if (invariants.isEmpty()) {
            countAheadUntil(untilMicros);
            while (delivery.next(untilMicros)) {
                long event = queue.payload();
                handle(event);
                if ((events % EVENTS_PER_POLL == 0 || Events.slot(event) == Events.DECIDED) && pause.getAsBoolean()) {
                    return false;
                }
            }
            return true;
        }
        while (queue.pop(untilMicros)) {
            long event = queue.payload();
            int peer = targetOf(event);
            handle(event);
            IntStream affected = Events.slot(event) == Events.CRASH ? IntStream.range(0, peers()) : IntStream.of(peer);
            affected.forEach(id -> invariants.forEach(invariant -> invariant.check(this, id)));
        }
        return true;
    }

    /**
     * Declares that {@link #messages} and {@link #traffic} will not be read before the given time, so that they may
     * count messages in advance. Both are exact again at that time. This speeds up a series of short calls of
     * {@link #run(long)} that ends there.
     */
    public void countAheadUntil(long micros) {
        delivery.countAheadUntil(micros);
    }

    private void handle(long event) {
        if (network.faultActive(queue.nowMicros()) && postpone(event)) {
            return;
        }
        events++;
        int slot = Events.slot(event);
        if (slot >= InFlight.FIRST_SLOT) {
            delivery.arrive(event);
        } else {
            trace.add(queue.nowMicros(), event);
            handleControl(slot, event);
        }
    }

    /** Requeues an event of a paused peer for the end of the pause, and returns whether it did so. */
    private boolean postpone(long event) {
        int slot = Events.slot(event);
        int peer = targetOf(event);
        if (slot == Events.FIRST_JOIN || slot == Events.CHURN || peer == width.roster()) {
            return false;
        }
        long until = network.pausedUntilMicros(peer, queue.nowMicros());
        if (until <= queue.nowMicros()) {
            return false;
        }
        queue.push(until, event);
        return true;
    }

    /** Returns the peer that an event is for, or {@link IdWidth#roster} if the event is for the bootstrap server. */
    private int targetOf(long event) {
        int slot = Events.slot(event);
        int value = Events.value(event);
        if (slot >= InFlight.FIRST_SLOT) {
            return delivery.receiver(event);
        }
        return switch (slot) {
            case Events.DECIDED -> decisions.peer(value);
            case Events.FIRST_JOIN -> value;
            case Events.CHURN -> churnDriver.peer(value);
            case Events.CRASH -> width.roster();
            // The spreading of messages handles pauses itself.
            default -> MessageDissemination.handles(slot) ? width.roster() : width.peer(event);
        };
    }

    private void handleControl(int slot, long event) {
        int value = Events.value(event);
        if (spreading != null && MessageDissemination.handles(slot)) {
            spreading.handle(slot, value);
            return;
        }
        switch (slot) {
            case Events.DECIDED -> decided(value);
            case Events.FIRST_JOIN -> churnDriver.firstJoin(value);
            case Events.CRASH -> churnDriver.crash();
            case Events.CHURN -> churnDriver.happen(value);
            default -> wakeUp(TIMERS[slot], width.peer(event), width.incarnation(event));
        }
    }

    private void wakeUp(Timer timer, int id, int incarnation) {
        if (id == width.roster()) {
            delivery.expire(timer);
            return;
        }
        OverlayPeer peer = population.machine(id, incarnation);
        if (peer != null && (timer != Timer.POLICY || population.takePolicyTimer(id))) {
            peer.expire(timer);
            if (peer.gone()) {
                churnDriver.depart(id, false);
            }
        }
    }

    private void decided(int ticket) {
        int id = decisions.peer(ticket);
        OverlayPeer peer = population.machine(id, decisions.life(ticket));
        if (peer == null) {
            decisions.drop(ticket);
            return;
        }
        peer.decided(decisions.take(ticket));
    }

    // Requests from peers, passed on by SimEnvironment.

    void send(int from, int to, Message message) {
        delivery.send(from, to, message);
    }

    void wake(int id, int incarnation, Timer timer, long delayMicros) {
        long asked = queue.nowMicros() + delayMicros;
        long due = id == width.roster() ? asked : network.wakeMicros(id, timer, asked);
        if (due != Long.MAX_VALUE) {
            queue.push(due, width.wakeUp(timer, id, incarnation));
        }
    }

    void solve(int id, int incarnation, WiringProblem problem) {
        int ticket = decisions.begin(problem, id, width.truncated(incarnation));
        long duration = PolicyMessaging.letterOf(problem) == null ? options.decisionMicros() : 0;
        queue.push(queue.nowMicros() + duration, Events.of(Events.DECIDED, ticket));
    }

    WiringProblem withDeliveryCosts(WiringProblem problem) {
        long now = queue.nowMicros();
        WiringProblem timed =
                DeliveryCosts.in(problem, (from, to) -> truth.cost(from, to, now), options.claims()::relays);
        return spreading == null ? timed : spreading.withDeliveries(timed);
    }

    @Nullable
    Wiring firstLinks(int id) {
        return options.start().get(id);
    }

    boolean opensBothWays(int id) {
        return PolicyHooks.forPeer(policy, id).linkUse() == WiringPolicy.LinkUse.BOTH_WAYS;
    }

    int foresee(int id, ForeseenPings pings) {
        return delivery.foresee(id, pings);
    }

    void setRegular(int id, int member, boolean regular) {
        delivery.setRegular(id, member, regular);
    }

    void floodTargetsChanged(int id) {
        delivery.floodTargetsChanged(id);
        if (spreading != null) {
            spreading.linksChanged(id);
        }
    }

    LinkReports links() {
        return links;
    }

    /** Returns the time since an online peer has last joined. */
    public long uptimeMicros(int id) {
        return nowMicros() - population.joinedMicros(id);
    }

    double load(int id) {
        return network.loadThousandths(id, queue.nowMicros()) / 1000.0;
    }

    // Accessors for observers.

    /** Returns the virtual time. */
    @Override
    public long nowMicros() {
        return queue.nowMicros();
    }

    /** Returns the number of peer ids, online or not. */
    @Override
    public int peers() {
        return population.size();
    }

    /** Returns the number of peers that are online. */
    public int presentPeers() {
        return population.present();
    }

    /** Returns whether the peer is online. */
    @Override
    public boolean present(int id) {
        return population.present(id);
    }

    /**
     * Returns the running instance of an online peer with a full view. The caller must not modify it.
     *
     * @throws IllegalStateException if the peer is offline or has a partial view
     */
    public Peer life(int id) {
        Peer peer = population.peer(id);
        if (peer == null) {
            throw new IllegalStateException("peer " + id + (present(id) ? " has a partial view" : " is offline"));
        }
        return peer;
    }

    /** Returns the peer's open links, or {@link Wiring#EMPTY} if it is offline. */
    @Override
    public Wiring wiring(int id) {
        return population.wiring(id);
    }

    /** Returns the links over which the peer can send; none if it is offline. */
    Wiring carrying(int id) {
        return population.carrying(id);
    }

    /**
     * Returns the current links between online peers, at their true costs. Links that have no true cost are omitted.
     */
    @Override
    public Overlay overlay() {
        return population.overlay(truth, nowMicros());
    }

    @Override
    public @Nullable Overlay linksIfChanged() {
        return links.carrying.ifChanged(nowMicros());
    }

    @Override
    public Overlay view(int id) {
        return PeerView.of(life(id), peers());
    }

    @Override
    public OptionalLong viewDigest(int id) {
        return life(id).viewDigest();
    }

    @Override
    public Carriage carriage() {
        return new LiveOverlay(this);
    }

    /**
     * Creates messages that run beside this simulation, which must not have started, and reports to them who joins and
     * leaves. A checkpoint does not include them.
     */
    public UnrepairedMessages carry(Function<RunningLinks, UnrepairedMessages> create) {
        SimulatedLinks running = new SimulatedLinks(queue, population, network);
        churnDriver.links = running;
        running.messages = create.apply(running);
        return running.messages;
    }

    /** Returns the measures of the published messages. It must be called once, at the end of the run. */
    @Override
    public List<Measured> measures() {
        return spreading == null ? List.of() : spreading.finish();
    }

    /** Returns the number of peers that opened a link since the last sample. */
    @Override
    public int rewiredPeers() {
        return rewirings.peers();
    }

    /** Returns the number of links that opened since the last sample. */
    @Override
    public long linksChanged() {
        return rewirings.links();
    }

    /** Returns the bits and messages sent so far, by message kind. */
    @Override
    public Traffic traffic() {
        return delivery.traffic();
    }

    /** Returns the bits sent in messages of one kind, both originated and forwarded. */
    public long bits(Message.Kind kind) {
        return traffic().originatedBits(kind) + traffic().forwardedBits(kind);
    }

    /**
     * Returns the number of events processed. The same run takes fewer events with the fast path, which skips events
     * that have no effect.
     */
    public long events() {
        return events + delivery.batchedEvents();
    }

    /** Returns the number of messages that arrived, including duplicates and messages to offline peers. */
    @Override
    public long messages() {
        return delivery.messages();
    }

    /** Returns a fingerprint of the run so far; see {@link TraceHash}. */
    @Override
    public long traceHash() {
        return trace.value();
    }

    /** Stops the threads that compute decisions. */
    @Override
    public void close() {
        decisions.close();
    }
}
