package egoist.journal;

import egoist.cli.Version;
import egoist.protocol.DriverFacts;
import egoist.protocol.Environment;
import egoist.protocol.ForwardingEnvironment;
import egoist.protocol.LinkBias;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.PingShortcuts;
import egoist.protocol.RingOrder;
import egoist.protocol.StateMachine;
import egoist.protocol.Timer;
import egoist.protocol.fullview.Peer;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Wraps a peer's protocol state machine and writes a log, called a journal, from which the peer's behaviour can be
 * replayed exactly. For each input, such as a message or a timer, it logs the input and a hash of the peer's reactions.
 * The journal also records what the peer reads from its environment, such as the time and the CPU load. The peer sees
 * these values as constant while it handles one input.
 */
public final class JournaledPeer implements StateMachine {
    /** Prefix of a journal line that records a peer's position on the ring, the circular order of all peers. */
    static final String PLACE = "place ";

    /** Prefix of a journal line that records the operator's adjustment (bias) of the cost of links to a peer. */
    static final String BIAS = "bias ";

    /** Prefix of a journal line that records the arrivals of real messages on which a decision rests; since version 0.4. */
    static final String DELIVERIES = "deliveries ";

    /** Prefix of a header line that describes the policy for the input {@code change}; since version 0.14. */
    static final String NEXT = "next ";

    /** The number of kinds of timer when the format was defined. It is part of the hashes, and so must not change. */
    private static final int HASHED_TIMERS = 7;

    private final Peer peer;
    private final Environment environment;
    private final Consumer<String> lines;
    private final JournalText text = new JournalText();
    private long nowMicros;
    private double load;
    /**
     * The link biases (the operator's adjustments of link costs) that the peer has read while handling the current
     * input.
     */
    private final Map<Integer, LinkBias> held = new HashMap<>();

    private int outputs;
    private long hash;

    /**
     * @param ring the order of peers on the ring
     * @param bias the operator's biases
     * @param environment the environment that the peer acts on
     * @param lines receives the lines of the log, without line ends
     */
    public JournaledPeer(
            int id,
            long seed,
            PeerRecipe recipe,
            RingOrder ring,
            LinkBias.Source bias,
            Environment environment,
            Consumer<String> lines) {
        this(id, seed, recipe.config().withRing(ring).withBias(bias), environment, lines);
        header(id, seed, recipe, lines);
    }

    /**
     * Creates a peer whose configuration no recipe describes. Its journal has a header only if the caller writes one.
     * To replay it, the caller must supply the same arguments.
     */
    public JournaledPeer(int id, long seed, PeerConfig given, Environment environment, Consumer<String> lines) {
        this.environment = environment;
        this.lines = lines;
        RingOrder ring = given.ring();
        LinkBias.Source bias = given.bias();
        PeerConfig config = given.withRing(ring == RingOrder.BY_ID ? ring : new Places(ring))
                .withBias(bias == LinkBias.Source.NOBODY ? bias : new Biases(bias));
        this.peer = new Peer(id, config, new Recorder(), new SplitMix64(seed));
    }

    private void header(int id, long seed, PeerRecipe recipe, Consumer<String> lines) {
        lines.accept(Replay.FORMAT);
        lines.accept("version " + Version.text());
        lines.accept("id " + id);
        lines.accept("seed " + seed);
        describePolicy(recipe, lines);
        lines.accept("metric " + recipe.metric());
        recipe.protocol().forEach((key, value) -> lines.accept("protocol." + key + " " + value));
        lines.accept("begin");
    }

    private static void describePolicy(PeerRecipe recipe, Consumer<String> lines) {
        lines.accept("degree " + recipe.degree());
        lines.accept("policy " + recipe.policy());
        recipe.policyParameters().forEach((key, value) -> lines.accept("policy." + key + " " + value));
        OwnPolicy.write(recipe.own(), lines);
    }

    /** Gives the peer the policy and k of a recipe; see {@link Peer#changePolicy}. The journal must have a header. */
    public void changePolicy(PeerRecipe recipe) {
        PeerConfig next = recipe.config();
        describePolicy(recipe, line -> lines.accept(NEXT + line));
        input("change", () -> peer.changePolicy(next.policy(), next.degree()));
    }

    /** Returns the wrapped peer. Callers may read its state but must not give it inputs. */
    public Peer peer() {
        return peer;
    }

    @Override
    public void start() {
        input("start", peer::start);
    }

    @Override
    public void receive(int from, Message message) {
        input("receive " + from + " " + text.of(message), () -> peer.receive(from, message));
    }

    @Override
    public void expire(Timer timer) {
        input("expire " + timer, () -> peer.expire(timer));
    }

    @Override
    public void adopt(Wiring wiring) {
        decided(new Decision(wiring));
    }

    @Override
    public void decided(Decision decision) {
        input("adopt " + JournalText.of(decision.links()), () -> peer.decided(decision));
    }

    @Override
    public void decisionFailed(Wiring current) {
        input("failed " + JournalText.of(current), () -> peer.decisionFailed(current));
    }

    @Override
    public void screened(int requester, Wiring closed) {
        input("screened " + requester + " " + JournalText.of(closed), () -> peer.screened(requester, closed));
    }

    @Override
    public void reached(int member) {
        input("reached " + member, () -> peer.reached(member));
    }

    @Override
    public void idReused() {
        input("reused", peer::idReused);
    }

    @Override
    public void leave(boolean restarts) {
        input(restarts ? "leave restart" : "leave", () -> peer.leave(restarts));
    }

    @Override
    public boolean gone() {
        return peer.gone();
    }

    private void input(String what, Runnable run) {
        nowMicros = environment.nowMicros();
        load = environment.localLoad();
        held.clear();
        outputs = 0;
        hash = 0;
        lines.accept(nowMicros + " " + load + " " + what);
        run.run();
        lines.accept("  " + outputs + " " + Long.toHexString(hash));
    }

    private void output(long what) {
        outputs++;
        hash = (hash ^ what) * 0x9E3779B97F4A7C15L;
        hash ^= hash >>> 29;
    }

    /**
     * Logs a peer's position on the ring (the circular order of all peers) when the wrapped peer first reads that
     * position and when it changes, so that a replay can supply the same value.
     */
    private final class Places implements RingOrder {
        private final RingOrder order;
        private final Map<Integer, Long> written = new HashMap<>();

        private Places(RingOrder order) {
            this.order = order;
        }

        @Override
        public long place(int id) {
            long place = order.place(id);
            Long before = written.put(id, place);
            if (before == null || before != place) {
                lines.accept(PLACE + id + " " + place);
            }
            return place;
        }
    }

    /**
     * Logs the operator's adjustment (bias) of a link's cost whenever it changes. Most links have no adjustment, so
     * nothing is logged for them.
     */
    private final class Biases implements LinkBias.Source {
        private final LinkBias.Source source;
        private final Map<Integer, LinkBias> written = new HashMap<>();

        private Biases(LinkBias.Source source) {
            this.source = source;
        }

        @Override
        public LinkBias to(int id) {
            LinkBias bias = held.computeIfAbsent(id, source::to);
            LinkBias before = written.getOrDefault(id, LinkBias.NONE);
            if (!bias.equals(before)) {
                written.put(id, bias);
                lines.accept(BIAS + id + " " + JournalText.of(bias));
            }
            return bias;
        }
    }

    /**
     * An environment that forwards the peer's calls to the real environment, and hashes those calls for the journal.
     * Reports only describe the other outputs, so they are not hashed.
     */
    private final class Recorder extends ForwardingEnvironment implements DriverFacts {
        Recorder() {
            super(environment);
        }

        /** Answers only what a replay can answer too. */
        @Override
        public DriverFacts facts() {
            return this;
        }

        /** A predicted ping would be missing from the journal. */
        @Override
        public PingShortcuts pings() {
            return PingShortcuts.NONE;
        }

        @Override
        public long nowMicros() {
            return nowMicros;
        }

        @Override
        public void send(int to, Message message) {
            output(31L * to + text.of(message).hashCode());
            environment.send(to, message);
        }

        @Override
        public void wake(Timer timer, long delayMicros) {
            output(delayMicros * HASHED_TIMERS + timer.ordinal());
            environment.wake(timer, delayMicros);
        }

        @Override
        public void solve(WiringProblem problem) {
            output(31L * Arrays.hashCode(problem.linkCosts()) + Arrays.hashCode(problem.members()) + problem.seed());
            environment.solve(problem);
        }

        @Override
        public boolean screen(WiringProblem problem, int requester) {
            output(31L * requester + problem.seed());
            return environment.screen(problem, requester);
        }

        /** Passes on only what the journal can record. */
        @Override
        public WiringProblem withDeliveryCosts(WiringProblem problem) {
            Arrivals observed = environment
                    .facts()
                    .withDeliveryCosts(problem)
                    .observations()
                    .arrivals();
            if (observed != null) {
                lines.accept(DELIVERIES + JournalText.of(observed));
                return observed.addTo(problem);
            }
            return problem;
        }

        @Override
        public boolean carriesBack(int opener, boolean own) {
            return environment.facts().carriesBack(opener, own);
        }

        @Override
        public double localLoad() {
            return load;
        }
    }
}
