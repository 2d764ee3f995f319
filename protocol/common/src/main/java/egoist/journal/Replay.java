package egoist.journal;

import egoist.cli.Version;
import egoist.protocol.BasicEnvironment;
import egoist.protocol.LinkBias;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.PeerStatus;
import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.Arrivals;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.builtin.BuiltInPolicies;
import egoist.protocol.policy.runtime.Decision;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replays a journal, in which a real node has logged all inputs and outputs of its protocol state machine (a
 * {@code Peer}). This class feeds the logged inputs to a new state machine, and checks after each input that the
 * outputs match the journal. It also recomputes each logged choice of links and compares the result. If nothing
 * differs, the running version of Egoist reproduces the node's behaviour.
 *
 * <p>The state machine always behaves as in the running version, so the journal of another version may differ. After
 * the first difference, the remaining inputs are only read and counted.
 */
public final class Replay {
    /** The first line of a new journal. Its header has the key {@code version}. */
    static final String FORMAT = "egoist-journal 2";

    /** The first lines that can be read. Format 1 was written up to version 0.17, and format 2 since commit 91379e446. */
    static final List<String> FORMATS = List.of("egoist-journal 1", FORMAT);

    /** The last version that wrote format 1. It can behave as each earlier version did, so it repeats their journals too. */
    private static final String LAST_OF_FORMAT_1 = "0.17";

    private final Iterator<String> lines;
    private final JournalText text = new JournalText();
    private final ArrayDeque<String> written = new ArrayDeque<>();
    private final Map<Integer, Long> places = new HashMap<>();
    private final Queue<Arrivals> deliveries = new ArrayDeque<>();
    private final Map<Integer, LinkBias> biases = new HashMap<>();
    private int line;
    private int inputLine;
    private long inputs;
    private long decisions;
    private String version = Version.text();
    private @Nullable WiringProblem problem;
    private @Nullable WiringPolicy policy;

    /** The lines that describe the policy of the next input {@code change}, by key. */
    private final Map<String, String> nextPolicy = new TreeMap<>();

    private @Nullable Supplier<PeerRecipe> nextRecipe;

    /**
     * The result of a replay.
     *
     * @param inputs the number of inputs in the journal
     * @param decisions the number of decisions that were repeated
     * @param difference where and how the peer first differed from the log; null if it never did
     * @param end the peer's state after the last input, or at the first difference
     * @param version the version of Egoist that repeats the journal
     */
    public record Outcome(
            long inputs, long decisions, @Nullable String difference, PeerStatus end, String version) {
        public boolean identical() {
            return difference == null;
        }
    }

    /**
     * One logged input.
     *
     * @param adopted the links that the policy chose, if the input is a decision; otherwise null
     */
    private record Input(
            long nowMicros, double load, @Nullable String adopted, Consumer<JournaledPeer> action) {}

    private Replay(Iterator<String> lines) {
        this.lines = lines;
    }

    /**
     * Replays a journal. An incomplete last line is ignored.
     *
     * @param own loads the policy if it is not a built-in one
     * @throws IllegalArgumentException if the text is not a valid journal, or if {@code own} throws it
     */
    public static Outcome of(Iterator<String> lines, OwnPolicy.Opener own) {
        return new Replay(lines).run(own);
    }

    /**
     * Replays a journal without a header, of a peer whose configuration the caller knows.
     *
     * @param carriesBack whether the links that a peer opens carry traffic in both directions
     * @throws IllegalArgumentException if the text is not a valid journal
     */
    public static Outcome of(Iterator<String> lines, int id, long seed, PeerConfig config, IntPredicate carriesBack) {
        Replay replay = new Replay(lines);
        ReplayedEnvironment environment = replay.new ReplayedEnvironment(carriesBack);
        return replay.run(new JournaledPeer(id, seed, config, environment, replay::write), environment, config);
    }

    private String next() {
        line++;
        return lines.next();
    }

    private Outcome run(OwnPolicy.Opener own) {
        Map<String, String> header = header();
        version = header.getOrDefault("version", LAST_OF_FORMAT_1);
        int id = Integer.parseInt(required(header, "id"));
        PeerRecipe recipe = recipe(header, own);
        nextRecipe = () -> recipe(changed(header), own);
        ReplayedEnvironment environment = new ReplayedEnvironment(null);
        JournaledPeer peer = new JournaledPeer(
                id,
                Long.parseLong(required(header, "seed")),
                recipe,
                other -> places.getOrDefault(other, (long) other),
                this::bias,
                environment,
                this::write);
        return run(peer, environment, recipe.config());
    }

    /** Returns the header with the policy that the latest lines describe. */
    private Map<String, String> changed(Map<String, String> header) {
        Map<String, String> changed = new TreeMap<>(header);
        changed.keySet().removeIf(key -> key.startsWith("policy.") || key.startsWith("own."));
        changed.putAll(nextPolicy);
        nextPolicy.clear();
        return changed;
    }

    private Outcome run(JournaledPeer peer, ReplayedEnvironment environment, PeerConfig config) {
        policy = config.policy();
        written.clear();
        String difference = null;
        while (lines.hasNext()) {
            // Lines with positions on the ring and biases can also precede an input. The node logs them whenever it
            // reads them from its peer, for example to list the neighbours that forward published messages.
            String input = readRecordedValues();
            inputLine = line;
            String outputs = readRecordedValues();
            if (input == null || outputs == null) {
                // the journal ends after an input, because the recording process stopped before it logged that input's
                // result
                break;
            }
            Input parsed = parse(input);
            inputs++;
            if (difference == null) {
                difference = feed(peer, environment, parsed, outputs);
            }
        }
        return new Outcome(inputs, decisions, difference, peer.peer().status(), version);
    }

    /**
     * Reads the journal lines that record peers' positions on the ring, the operator's adjustments of link costs,
     * the arrivals of messages and the next policy. Returns the first line after them, or null at the end of the journal.
     */
    private @Nullable String readRecordedValues() {
        while (lines.hasNext()) {
            String entry = next();
            if (!isRecordedValue(entry)) {
                return entry;
            }
            String[] parts = entry.split(" ", 3);
            try {
                if (entry.startsWith(JournaledPeer.DELIVERIES)) {
                    deliveries.add(JournalText.deliveries(parts[1]));
                    continue;
                }
                if (entry.startsWith(JournaledPeer.NEXT)) {
                    nextPolicy.put(parts[1], parts[2]);
                    continue;
                }
                int id = Integer.parseInt(parts[1]);
                if (entry.startsWith(JournaledPeer.PLACE)) {
                    places.put(id, Long.parseLong(parts[2]));
                } else {
                    biases.put(id, JournalText.bias(parts[2]));
                }
            } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
                if (!lines.hasNext()) {
                    return null;
                }
                throw new IllegalArgumentException(
                        "line " + line + ": expected a peer and its place or bias, or arrivals", e);
            }
        }
        return null;
    }

    private static boolean isRecordedValue(String entry) {
        return entry.startsWith(JournaledPeer.PLACE)
                || entry.startsWith(JournaledPeer.BIAS)
                || entry.startsWith(JournaledPeer.NEXT)
                || entry.startsWith(JournaledPeer.DELIVERIES);
    }

    private LinkBias bias(int id) {
        return biases.getOrDefault(id, LinkBias.NONE);
    }

    private void write(String entry) {
        if (!isRecordedValue(entry)) {
            written.add(entry);
        }
    }

    private Map<String, String> header() {
        if (!lines.hasNext() || !FORMATS.contains(next())) {
            throw new IllegalArgumentException("line 1: not a journal; the first line must be '" + FORMAT + "'");
        }
        Map<String, String> header = new TreeMap<>();
        while (lines.hasNext()) {
            String entry = next();
            if (entry.equals("begin")) {
                return header;
            }
            int space = entry.indexOf(' ');
            if (space < 0) {
                throw new IllegalArgumentException("line " + line + ": '" + entry + "' is not a key and a value");
            }
            header.put(entry.substring(0, space), entry.substring(space + 1));
        }
        throw new IllegalArgumentException("line " + line + ": the journal ends within its header");
    }

    private static String required(Map<String, String> header, String key) {
        String value = header.get(key);
        if (value == null) {
            throw new IllegalArgumentException("the journal's header lacks '" + key + "'");
        }
        return value;
    }

    private PeerRecipe recipe(Map<String, String> header, OwnPolicy.Opener own) {
        String policy = required(header, "policy");
        Map<String, String> parameters = under(header, "policy.");
        boolean known = BuiltInPolicies.registry().names().contains(policy);
        WiringPolicy made = known
                ? BuiltInPolicies.registry().get(policy).create(parameters)
                : (WiringPolicy)
                        own.open(OwnPolicy.read(policy, header)).entry().create(parameters);
        return new PeerRecipe(
                Integer.parseInt(required(header, "degree")),
                policy,
                parameters,
                required(header, "metric"),
                under(header, "protocol."),
                made);
    }

    private static Map<String, String> under(Map<String, String> header, String prefix) {
        Map<String, String> found = new TreeMap<>();
        header.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }

    private Input parse(String input) {
        String[] parts = input.split(" ", 4);
        if (parts.length < 3) {
            throw new IllegalArgumentException("line " + inputLine + ": not an input: '" + input + "'");
        }
        String rest = parts.length > 3 ? parts[3] : "";
        try {
            return new Input(
                    Long.parseLong(parts[0]),
                    Double.parseDouble(parts[1]),
                    parts[2].equals("adopt") ? rest : null,
                    action(parts[2], rest));
        } catch (RuntimeException e) {
            throw atInput(e);
        }
    }

    private IllegalArgumentException atInput(RuntimeException cause) {
        return new IllegalArgumentException("line " + inputLine + ": " + cause.getMessage(), cause);
    }

    private @Nullable String feed(JournaledPeer peer, ReplayedEnvironment environment, Input input, String outputs) {
        environment.nowMicros = input.nowMicros;
        environment.load = input.load;
        try {
            Decision again = input.adopted == null ? null : repeatDecision();
            if (again == null) {
                input.action.accept(peer);
            } else if (JournalText.of(again.links()).equals(input.adopted)) {
                peer.decided(again);
            } else {
                return "line " + inputLine + ": the journal adopts '" + input.adopted + "', but the policy chooses '"
                        + JournalText.of(again.links()) + "'";
            }
        } catch (RuntimeException e) {
            throw atInput(e);
        }
        written.poll();
        String did = written.poll();
        written.clear();
        // A killed node may have written only the start of its last line.
        boolean cut = !lines.hasNext() && did != null && (did.startsWith(outputs) || !outputs.startsWith(" "));
        return cut || outputs.equals(did)
                ? null
                : "line " + line + ": the journal has '" + outputs + "', but the replay produced '" + did + "'";
    }

    private @Nullable Decision repeatDecision() {
        WiringProblem asked = problem;
        if (asked == null) {
            // the replayed peer has not asked its policy for new links, so there is no choice to compare with the
            // logged one
            return null;
        }
        problem = null;
        decisions++;
        return Decision.of(Objects.requireNonNull(policy), asked);
    }

    /** Reads an input, and returns what gives it to a peer. */
    private Consumer<JournaledPeer> action(String kind, String rest) {
        int space = rest.indexOf(' ');
        return switch (kind) {
            case "start" -> JournaledPeer::start;
            case "receive" -> {
                int from = Integer.parseInt(rest.substring(0, space));
                Message message = text.message(rest.substring(space + 1));
                yield peer -> peer.receive(from, message);
            }
            case "expire" -> with(Timer.valueOf(rest), JournaledPeer::expire);
            case "adopt" -> with(JournalText.wiring(rest), JournaledPeer::adopt);
            case "failed" -> with(JournalText.wiring(rest), this::fail);
            case "screened" -> {
                int requester = Integer.parseInt(rest.substring(0, space));
                Wiring closed = JournalText.wiring(rest.substring(space + 1));
                yield peer -> peer.screened(requester, closed);
            }
            case "reached" -> with(Integer.parseInt(rest), JournaledPeer::reached);
            case "reused" -> JournaledPeer::idReused;
            case "change" -> this::changePolicy;
            case "leave" -> with(rest.equals("restart"), JournaledPeer::leave);
            default -> throw new IllegalArgumentException("unknown input '" + kind + "'");
        };
    }

    private static <T> Consumer<JournaledPeer> with(T value, BiConsumer<JournaledPeer, T> input) {
        return peer -> input.accept(peer, value);
    }

    /** A failure may depend on the machine, as a timeout does, so the decision is not repeated. */
    private void fail(JournaledPeer peer, Wiring current) {
        problem = null;
        peer.decisionFailed(current);
    }

    private void changePolicy(JournaledPeer peer) {
        PeerRecipe next = Objects.requireNonNull(nextRecipe, "a journal without a header has one policy")
                .get();
        policy = next.own();
        problem = null;
        peer.changePolicy(next);
    }

    /** An environment that supplies the logged time and load and discards the peer's output. */
    private final class ReplayedEnvironment extends BasicEnvironment {
        /** Null if the links of all peers carry traffic as those of this peer do. */
        private final @Nullable IntPredicate carriesBack;

        private long nowMicros;
        private double load;

        private ReplayedEnvironment(@Nullable IntPredicate carriesBack) {
            this.carriesBack = carriesBack;
        }

        @Override
        public boolean carriesBack(int opener, boolean own) {
            return carriesBack == null ? own : carriesBack.test(opener);
        }

        @Override
        public long nowMicros() {
            return nowMicros;
        }

        @Override
        public void send(int to, Message message) {}

        @Override
        public void wake(Timer timer, long delayMicros) {}

        @Override
        public void solve(WiringProblem asked) {
            problem = asked;
        }

        /**
         * The rule's result is among the logged inputs. It depends on how fast the rule was, so the rule is not run
         * again.
         */
        @Override
        public boolean screen(WiringProblem asked, int requester) {
            return true;
        }

        @Override
        public WiringProblem withDeliveryCosts(WiringProblem asked) {
            Arrivals recorded = deliveries.poll();
            return recorded == null ? asked : recorded.addTo(asked);
        }

        @Override
        public double localLoad() {
            return load;
        }
    }
}
