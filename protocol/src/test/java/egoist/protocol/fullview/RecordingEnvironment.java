package egoist.protocol.fullview;

import egoist.protocol.BasicEnvironment;
import egoist.protocol.Bootstrap;
import egoist.protocol.MessageText;
import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.protocol.message.Ping;
import egoist.protocol.message.Pong;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Durations;
import egoist.protocol.policy.WiringProblem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * An environment that records the calls of one peer, and checks that each timer and the wiring request are pending at
 * most once.
 */
public final class RecordingEnvironment extends BasicEnvironment {
    public record Sent(int to, Message message) {}

    private final Map<Timer, Long> wakes = new EnumMap<>(Timer.class);
    private final List<Sent> sent = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    private record Echo(long micros, int from, Message message) {}

    private final PriorityQueue<Echo> echoes = new PriorityQueue<>(Comparator.comparingLong(Echo::micros));
    private IntToLongFunction roundTripMicros = id -> -1;
    private WiringProblem problem;
    private long now;
    private double load = 0.5;
    private Peer peer;

    /** Creates an environment with a peer that has not started yet. */
    public static RecordingEnvironment of(int id, PeerConfig config) {
        RecordingEnvironment environment = new RecordingEnvironment();
        environment.peer = new Peer(id, config, environment, new SplittableRandom(id));
        return environment;
    }

    public Peer peer() {
        return peer;
    }

    @Override
    public long nowMicros() {
        return now;
    }

    @Override
    public void send(int to, Message message) {
        sent.add(new Sent(to, message));
        if (message instanceof Ping ping && roundTripMicros.applyAsLong(to) >= 0) {
            echoes.add(new Echo(now + roundTripMicros.applyAsLong(to), to, new Pong(ping.sentMicros(), 250)));
        }
        lines.add("-> " + (to == Bootstrap.ID ? "roster" : to) + ": " + MessageText.of(message));
    }

    @Override
    public void wake(Timer timer, long delayMicros) {
        if (delayMicros < 0 || wakes.putIfAbsent(timer, now + delayMicros) != null) {
            throw new AssertionError(timer + " asked for in " + delayMicros + " us, pending " + wakes);
        }
        lines.add("wake " + timer + " in " + Durations.text(delayMicros));
    }

    @Override
    public void solve(WiringProblem asked) {
        if (problem != null) {
            throw new AssertionError("a second decision while one is pending");
        }
        problem = asked;
        StringBuilder costs = new StringBuilder();
        for (int member : asked.linkable()) {
            costs.append(' ')
                    .append(member)
                    .append(" (")
                    .append(asked.linkCosts()[member])
                    .append(')');
        }
        lines.add("solve k=" + asked.degree() + " members " + Arrays.toString(asked.members()) + " links" + costs
                + " now " + asked.current());
    }

    @Override
    public double localLoad() {
        return load;
    }

    void load(double sensed) {
        load = sensed;
    }

    /** Returns the problem of the pending decision, or null. */
    WiringProblem problem() {
        return problem;
    }

    /** Completes the pending decision by running the peer's policy. */
    void decide(PeerConfig config) {
        WiringProblem asked = problem;
        problem = null;
        peer.adopt(config.policy().choose(asked));
    }

    /** Completes the pending decision with the given wiring. */
    void adopt(Wiring wiring) {
        problem = null;
        peer.adopt(wiring);
    }

    public void at(long micros) {
        now = micros;
    }

    /** Returns the time at which the timer is due, or -1 if it is not set. */
    public long due(Timer timer) {
        return wakes.getOrDefault(timer, -1L);
    }

    /** Fires the timer now, whether or not it is due. */
    public void fire(Timer timer) {
        wakes.remove(timer);
        peer.expire(timer);
    }

    /** Fires the timer of the roster (the bootstrap server) now. */
    void fireOn(Bootstrap roster) {
        wakes.clear();
        roster.expire(Timer.EXPIRE);
    }

    /** Makes the selected peers answer future pings after {@code micros}. */
    public void answerPings(long micros, IntPredicate responders) {
        answerPings(id -> responders.test(id) ? micros : -1);
    }

    /** Sets the round-trip time of future pings for each peer; negative for no reply. */
    public void answerPings(IntToLongFunction micros) {
        roundTripMicros = micros;
    }

    /** Advances the time to {@code micros}, firing timers and answering pings as they fall due. */
    void runUntil(long micros) {
        while (true) {
            Timer next = null;
            for (Map.Entry<Timer, Long> entry : wakes.entrySet()) {
                if (entry.getValue() <= micros && (next == null || entry.getValue() < wakes.get(next))) {
                    next = entry.getKey();
                }
            }
            Echo echo = echoes.peek();
            if (echo != null && echo.micros <= micros && (next == null || echo.micros <= wakes.get(next))) {
                now = Math.max(now, echoes.remove().micros);
                peer.receive(echo.from, echo.message);
            } else if (next != null) {
                now = Math.max(now, wakes.get(next));
                lines.add("at " + Durations.text(now) + " " + next);
                fire(next);
            } else {
                now = Math.max(now, micros);
                return;
            }
        }
    }

    public void run(double seconds) {
        runUntil(now + (long) (seconds * 1_000_000));
    }

    /** Returns and clears the messages sent since the last call. */
    public List<Sent> takeSent() {
        List<Sent> taken = List.copyOf(sent);
        sent.clear();
        return taken;
    }

    /** Returns the messages of one kind sent since the last {@link #takeSent}. */
    public <M extends Message> List<M> sent(Class<M> kind) {
        return sent.stream()
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Returns the receivers of the messages of one kind sent since the last {@link #takeSent}, in order. */
    List<Integer> receivers(Class<? extends Message> kind) {
        return sent.stream()
                .filter(one -> kind.isInstance(one.message()))
                .map(Sent::to)
                .toList();
    }

    /** Returns and clears the peer's recorded calls, one line each. */
    List<String> takeLines() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }
}
