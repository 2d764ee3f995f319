package egoist.sim.live;

import egoist.journal.JournaledPeer;
import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.driver.Harness;
import egoist.node.driver.PacketObserver;
import egoist.node.identity.GlobalId;
import egoist.protocol.DriverFacts;
import egoist.protocol.Environment;
import egoist.protocol.ForwardingEnvironment;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerListener;
import egoist.protocol.StateMachine;
import egoist.protocol.Timer;
import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Announcement;
import egoist.protocol.message.Letter;
import egoist.protocol.message.Message;
import egoist.protocol.message.Pong;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.OverlayEvent.Cause;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.sim.harness.LocalIds;
import egoist.sim.harness.PeerView;
import egoist.sim.harness.RunConditions;
import egoist.sim.live.timing.Moment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one peer (an instance of the overlay protocol) in an experiment on real sockets, from the time it joins the
 * overlay until it leaves or crashes. A real node hosts the peer and provides its networking. This class logs the
 * peer's inputs and outputs to a file, counts its messages, and pauses or stops it when the scenario says so.
 *
 * <p>The node is started in advance, so that its startup time does not delay the join. The peer starts only when
 * {@link #begin} is called.
 */
final class HostedPeer implements Harness, StateMachine {
    /** Nobody watches these nodes, and updating their status every second would take over half of their peers' time. */
    static final int STATUS_SLOWDOWN = 20;

    private final SimulationContext context;
    private final int id;
    private final int incarnation;
    private final LocalIds ids;
    private final PeerConfig config;
    private final List<GlobalId> everyone;
    private final NodeUnderlay underlay;
    private final SimulationMessages.@Nullable Member messages;
    /** The time on the simulation's clock at which each timer is due. */
    private final long[] dueMicros = new long[Timer.values().length];
    /** The inputs that wait for the end of a pause. */
    private final ArrayDeque<Runnable> postponed = new ArrayDeque<>();
    /** Completes when the peer has ended. */
    private final CompletableFuture<Moment.PeerState> ended = new CompletableFuture<>();

    private @Nullable JournaledPeer machine;
    private @Nullable Environment network;
    private @Nullable Writer journal;
    private volatile Executor peerThread = action -> {};

    /** Whether the history shows this incarnation as online. */
    private boolean joined;

    /** Creates an incarnation, numbered from 0, given the global id of each peer of the simulation. */
    HostedPeer(SimulationContext context, int id, int incarnation, List<GlobalId> everyone) {
        this.context = context;
        this.id = id;
        this.incarnation = incarnation;
        this.ids = new LocalIds(id);
        this.config = context.simulation().config(id);
        this.everyone = everyone;
        this.underlay = new NodeUnderlay(context, id);
        this.messages = context.messages() == null ? null : context.messages().member(id, incarnation);
    }

    PeerConfig config() {
        return config;
    }

    NodeUnderlay underlay() {
        return underlay;
    }

    private JournaledPeer machine() {
        return Objects.requireNonNull(machine);
    }

    // The harness of the node.

    @Override
    public List<GlobalId> members() {
        return IntStream.range(1, everyone.size())
                .mapToObj(local -> everyone.get(ids.toScenario(local)))
                .toList();
    }

    @Override
    public int statusSlowdown() {
        return STATUS_SLOWDOWN;
    }

    @Override
    public Environment wrap(Environment driver) {
        return new Outputs(driver);
    }

    @Override
    public Hosted host(Environment outputs) {
        network = outputs;
        machine = new JournaledPeer(0, context.conditions().seed(id, incarnation), config, outputs, this::log);
        return new Hosted(this, machine().peer());
    }

    @Override
    public List<PacketObserver> packetObservers() {
        return messages == null ? List.of() : List.of(messages);
    }

    @Override
    public void attach(Endpoint endpoint, Executor executor) {
        underlay.listensAt(endpoint);
        peerThread = executor;
    }

    // The commands of the simulation.

    /** Connects the node to the network, and starts the peer. */
    void begin(Node node) {
        if (messages != null) {
            messages.joined(node, context::fail);
        }
        underlay.setOnline(true);
        peerThread.execute(() -> handle(() -> {
            try {
                journal = context.simulation().journals().create(id, incarnation);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            joined = true;
            context.history().report((log, now) -> log.joined(now, id, Cause.START));
            machine().start();
        }));
    }

    /** Stops the peer from publishing, before its node leaves. */
    void prepareToLeave() {
        if (messages != null) {
            messages.leaves();
        }
    }

    /** Cuts the node off from the network, as a loss of power would, and stops the peer between two inputs. */
    synchronized void end() {
        underlay.setOnline(false);
        if (messages != null) {
            messages.left();
        }
        recordLeaving(Cause.CRASH);
        ended.complete(Moment.PeerState.OFFLINE);
    }

    private synchronized void recordLeaving(Cause cause) {
        if (joined) {
            joined = false;
            for (int left = machine().peer().unhandledLetters(); left > 0; left--) {
                context.counters().lost(id, Message.Kind.LETTER);
            }
            context.history().report((log, now) -> log.left(now, id, cause));
        }
    }

    /** Completes the journal of a peer that has ended. */
    synchronized void closeJournal() throws IOException {
        if (journal != null) {
            journal.close();
        }
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /** Reads the peer's links on its thread, and its view of the overlay if that is asked for. */
    CompletableFuture<Moment.PeerState> state(boolean withView) {
        CompletableFuture<Moment.PeerState> state = new CompletableFuture<>();
        peerThread.execute(() -> {
            Peer peer = machine().peer();
            int peers = everyone.size();
            state.complete(
                    journal == null || gone()
                            ? Moment.PeerState.OFFLINE
                            : new Moment.PeerState(
                                    true,
                                    ids.toScenario(peer.wiring()),
                                    ids.toScenario(peer.carrying()),
                                    withView ? ids.toScenario(PeerView.of(peer, peers), peers) : null));
        });
        return hasEnded() ? ended : state.applyToEither(ended, first -> first);
    }

    // The inputs from the node, on the peer's thread.

    @Override
    public void start() {
        // The peer starts at its time of joining.
    }

    @Override
    public void receive(int from, Message message) {
        context.counters().arrived();
        if (message instanceof Pong pong && network != null) {
            context.distortion().measured(id, ids.toScenario(from), network.nowMicros() - pong.sentMicros());
        }
        input(() -> {
            if (message instanceof Letter letter && !machine().gone()) {
                context.counters().letters.arrived(ids.toScenario(from), id, letter);
            }
            machine().receive(from, message);
        });
    }

    @Override
    public void expire(Timer timer) {
        context.distortion().timerFired(context.clock().nowMicros() - dueMicros[timer.ordinal()]);
        input(() -> machine().expire(timer));
    }

    @Override
    public void screened(int requester, Wiring closed) {
        input(() -> machine().screened(requester, closed));
    }

    @Override
    public void reached(int member) {
        input(() -> machine().reached(member));
    }

    @Override
    public void adopt(Wiring wiring) {
        input(() -> machine().adopt(wiring));
    }

    @Override
    public void decided(Decision decision) {
        input(() -> machine().decided(decision));
    }

    @Override
    public void leave(boolean restarts) {
        handle(() -> machine().leave(restarts));
    }

    @Override
    public boolean gone() {
        return hasEnded() || machine().gone();
    }

    private void input(Runnable input) {
        if (journal != null) {
            postponed.add(input);
            if (postponed.size() == 1) {
                resume();
            }
        }
    }

    /** Handles the waiting inputs, or arranges for that at the end of the peer's pause. */
    private void resume() {
        long until = context.conditions().pausedUntilMicros(id, context.clock().nowMicros());
        if (until > 0) {
            context.clock().at(until, () -> peerThread.execute(this::resume));
            return;
        }
        while (!postponed.isEmpty()) {
            handle(postponed.remove());
        }
    }

    /** A node would survive an exception from its peer, but the result would then not be that of the scenario. */
    private synchronized void handle(Runnable input) {
        try {
            if (!hasEnded()) {
                input.run();
                if (machine().gone()) {
                    recordLeaving(Cause.DEPARTURE);
                }
            }
        } catch (RuntimeException e) {
            context.fail(e);
            end();
        }
    }

    private void log(String line) {
        try {
            Objects.requireNonNull(journal).append(line).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes the peer's outputs to the node, and adds what the scenario knows about the peer. */
    private final class Outputs extends ForwardingEnvironment implements PeerListener, DriverFacts {
        private final Environment driver;
        private final RunConditions.Filter filter = context.conditions().filter(id);

        Outputs(Environment driver) {
            super(driver);
            this.driver = driver;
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
        public void send(int to, Message honest) {
            Message message = filter.apply(honest, machine().peer());
            if (message != null) {
                context.sent(
                        id, ids.toScenario(to), message, message instanceof Announcement flood && flood.origin() != 0);
                driver.send(to, message);
            }
        }

        @Override
        public void wake(Timer timer, long delayMicros) {
            dueMicros[timer.ordinal()] = context.clock().nowMicros() + delayMicros;
            driver.wake(timer, delayMicros);
        }

        /** The scenario's time for a decision determines how often peers decide at once, so it applies here too. */
        @Override
        public void solve(WiringProblem problem) {
            if (PolicyMessaging.letterOf(problem) != null) {
                driver.solve(problem);
                return;
            }
            long due = context.clock().nowMicros()
                    + context.simulation().scenario().timing().decisionMicros();
            context.clock().at(due, () -> peerThread.execute(() -> driver.solve(problem)));
        }

        @Override
        public WiringProblem withDeliveryCosts(WiringProblem problem) {
            return driver.facts().withDeliveryCosts(problem);
        }

        @Override
        public boolean carriesBack(int opener, boolean own) {
            return context.simulation().carriesBack(id).test(opener);
        }

        @Override
        public void linkChanged(OverlayEvent.Kind kind, int other, Cause cause) {
            context.counters().linkChanged(kind, id);
            context.history().report((log, now) -> log.linkChanged(now, kind, id, ids.toScenario(other), cause));
        }

        @Override
        public void inLinkJudged(int opener, boolean rejected) {
            context.history().report((log, now) -> log.linkJudged(now, ids.toScenario(opener), id, rejected));
        }

        @Override
        public void letterDropped() {
            context.counters().lost(id, Message.Kind.LETTER);
        }

        @Override
        public void recorded(String name, double value) {
            context.history().recorded(id, name, value);
        }

        @Override
        public void carryingChanged() {
            driver.listener().carryingChanged();
        }

        @Override
        public void floodTargetsChanged() {
            driver.listener().floodTargetsChanged();
        }

        @Override
        public double localLoad() {
            return context.conditions().load(id, context.clock().nowMicros());
        }
    }
}
