package egoist.sim.engine;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Environment;
import egoist.protocol.ForeseenPings;
import egoist.protocol.OverlayPeer;
import egoist.protocol.PeerConfig;
import egoist.protocol.PingShortcuts;
import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.OverlayEvent;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringProblem;
import org.jspecify.annotations.Nullable;

/**
 * Connects one peer to the {@link Simulator}. The protocol code reads the clock, sends messages and sets timers only
 * through the interface {@link Environment}, and this implementation turns those calls into simulated events. It also
 * applies the peer's clock drift, and falsifies the peer's messages if the scenario makes the peer cheat.
 *
 * <p>There is one instance for each peer id. The instance is kept when the peer leaves and joins again.
 */
final class SimEnvironment extends BasicEnvironment implements PingShortcuts {
    private static final int MILLION = 1_000_000;

    /** By this time, the requests for the links of a start have arrived, also those that had to be repeated. */
    private static final long START_MICROS = 10_000_000;

    /** Set by {@link #attachTo}, because a simulator is built from its peers' environments. A checkpoint omits it. */
    @SuppressWarnings("NullAway.Init")
    private transient Simulator simulator;

    private final int id;
    /** The source of this peer's clock drift; null if its clock never drifts. */
    private final @Nullable SimulatedNetwork clock;
    /** Falsifies the peer's messages; null if the peer is honest. */
    private final @Nullable MisbehaviourFilter filter;
    /** The running instance of the peer, which is created anew at each join; null while the peer is offline. */
    private @Nullable OverlayPeer peer;
    /** The number of times that the peer has joined, which is also its current incarnation number. */
    private int incarnations;

    /** The true time of the latest join. */
    private long joinedMicros;

    /** The true time of the latest request for {@link Timer#POLICY}, until that fires. */
    private long policyDueMicros;

    SimEnvironment(int id, @Nullable SimulatedNetwork clock, @Nullable MisbehaviourFilter filter) {
        this.id = id;
        this.clock = clock;
        this.filter = filter;
    }

    void attachTo(Simulator owner) {
        simulator = owner;
    }

    @Nullable
    OverlayPeer peer() {
        return peer;
    }

    int incarnations() {
        return incarnations;
    }

    void begin(OverlayPeer incarnation) {
        peer = incarnation;
        incarnations++;
        joinedMicros = simulator.nowMicros();
        simulator.links().presenceChanged(id);
    }

    long joinedMicros() {
        return joinedMicros;
    }

    void end() {
        for (int left = peer == null ? 0 : peer.unhandledLetters(); left > 0; left--) {
            letterDropped();
        }
        peer = null;
        simulator.links().presenceChanged(id);
        simulator.records().left(id, simulator.nowMicros());
    }

    @Override
    public long nowMicros() {
        long now = simulator.nowMicros();
        return clock == null ? now : now + clock.aheadMicros(id, now);
    }

    @Override
    public void send(int to, Message message) {
        Message outgoing = filter == null ? message : filter.apply(message, peer);
        if (outgoing != null) {
            simulator.send(id, to, outgoing);
        }
    }

    @Override
    public void wake(Timer timer, long delayMicros) {
        long delay = clock == null ? delayMicros : trueMicros(clock, delayMicros);
        if (timer == Timer.POLICY) {
            policyDueMicros = simulator.nowMicros() + delay;
        }
        simulator.wake(id, incarnations, timer, delay);
    }

    /** Returns whether an event for {@link Timer#POLICY} is to fire now. The queue still holds those that were replaced. */
    boolean takePolicyTimer() {
        boolean due = simulator.nowMicros() >= policyDueMicros;
        policyDueMicros = due ? Long.MAX_VALUE : policyDueMicros;
        return due;
    }

    /** Converts a duration on this peer's clock to true time, at the clock's current rate. */
    private long trueMicros(SimulatedNetwork drift, long micros) {
        int rate = MILLION + drift.driftPpm(id, simulator.nowMicros());
        return (micros * MILLION + rate - 1) / rate;
    }

    @Override
    public void solve(WiringProblem problem) {
        simulator.solve(id, incarnations, problem);
    }

    @Override
    public PingShortcuts pings() {
        return this;
    }

    /**
     * Lets the simulator predict the outcome of pings instead of sending them. No pings are predicted for a peer with
     * a drifting clock, because its measurements differ from the true delays.
     */
    @Override
    public int foresee(ForeseenPings pings) {
        return clock == null ? simulator.foresee(id, pings) : 0;
    }

    @Override
    public void regular(int member) {
        simulator.setRegular(id, member, true);
    }

    @Override
    public void irregular(int member) {
        simulator.setRegular(id, member, false);
    }

    @Override
    public void floodTargetsChanged() {
        simulator.floodTargetsChanged(id);
    }

    @Override
    public void carryingChanged() {
        if (peer != null) {
            simulator.links().carryingChanged(id, peer);
        }
    }

    @Override
    public long uptimeMicros(int member) {
        return simulator.uptimeMicros(member);
    }

    @Override
    public boolean carriesBack(int opener, boolean own) {
        return simulator.opensBothWays(opener);
    }

    @Override
    public void linkChanged(OverlayEvent.Kind kind, int other, OverlayEvent.Cause cause) {
        simulator.links().linkChanged(kind, id, other, cause);
    }

    @Override
    public void inLinkJudged(int opener, boolean rejected) {
        simulator.links().inLinkJudged(opener, id, rejected);
    }

    /** Returns this peer's configuration, which is {@code common} unless its group has another. */
    PeerConfig config(PeerConfig common) {
        return simulator.groupConfigs().of(id, common);
    }

    @Override
    public void letterDropped() {
        simulator.traffic().lost(Message.Kind.LETTER);
    }

    @Override
    public void recorded(String name, double value) {
        simulator.records().recorded(id, simulator.nowMicros(), name, value);
    }

    @Override
    public @Nullable Wiring firstLinks() {
        return incarnations == 1 && joinedMicros == 0 ? simulator.firstLinks(id) : null;
    }

    @Override
    public boolean isFirstLink(int opener) {
        Wiring links = simulator.nowMicros() < START_MICROS ? simulator.firstLinks(opener) : null;
        return links != null && links.contains(id);
    }

    @Override
    public double localLoad() {
        return simulator.load(id);
    }

    @Override
    public WiringProblem withDeliveryCosts(WiringProblem problem) {
        return simulator.withDeliveryCosts(problem);
    }
}
