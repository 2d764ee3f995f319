package egoist.sim.run.check;

import egoist.config.InvalidProgramException;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Call;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.Envelope;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Renumbering;
import egoist.protocol.policy.RunFacts;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.policy.runtime.Mailbox;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.random.SplitMix64;
import egoist.sim.game.GameTimers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests a user's neighbour selection policy that sends its own messages, called <em>letters</em>, to other peers. The
 * test fails if the policy puts a peer id into a letter's payload. Such an id works in a simulation, but is meaningless
 * to a real receiver, because each real node numbers its peers differently.
 *
 * <p>The test runs the policy on a few peers and, as on real nodes, gives each of them its own numbering. One peer
 * leaves halfway through, so that the policy also has to handle a departure.
 */
final class LetterCheck {
    private static final int PEERS = 12;
    private static final int ROUNDS = 8;
    private static final int LINKS = 4;
    private static final long ROUND_MICROS = 10_000_000;

    /** The first id of each of two runs. A number that looks like an id in both is no coincidence. */
    private static final int[] FIRST_IDS = {1_301, 2_701};

    private static final Pattern NUMBER = Pattern.compile("(?<![\\d.])\\d{4}(?!\\d)");
    private static final String ADVICE =
            "; ids differ between real nodes, so name peers only in the last argument of tell";

    private final WiringPolicy policy;
    private final int firstId;
    private final SplitMix64 random = new SplitMix64(1);
    private final Memory[] memories = new Memory[PEERS];

    /** The links of each peer. Like the letters, they hold the peers' numbers from 0, and not their ids. */
    private final Wiring[] wirings = new Wiring[PEERS];

    private final Queue<Sent> underway = new ArrayDeque<>();
    private final GameTimers timers = new GameTimers();

    /** The positions of the letters whose values hold an id of their sender, and those values. */
    private final Map<Integer, String> suspects = new TreeMap<>();

    private int present = PEERS;
    private int letters;
    private int allowance;
    private long nowMicros;

    private record Sent(int from, Envelope envelope) {}

    private LetterCheck(WiringPolicy policy, int firstId) {
        this.policy =
                DeclaredPolicy.withRun(policy, run -> new RunFacts(run.groups(), peer -> SplitMix64.mix(peer + 1), 1));
        this.firstId = firstId;
        Arrays.fill(memories, Memory.NONE);
        Arrays.fill(wirings, Wiring.EMPTY);
    }

    /**
     * Runs the test, and returns the number of letters in one run.
     *
     * @throws InvalidProgramException if a call fails, or a letter holds an id
     */
    static int run(WiringPolicy policy) {
        LetterCheck first = new LetterCheck(policy, FIRST_IDS[0]).play();
        LetterCheck second = new LetterCheck(policy, FIRST_IDS[1]).play();
        first.suspects.forEach((position, value) -> {
            if (!second.suspects.getOrDefault(position, value).equals(value)) {
                throw new InvalidProgramException(
                        "the policy sent the value " + value + ", which holds the id of a peer" + ADVICE);
            }
        });
        return first.letters;
    }

    private LetterCheck play() {
        for (int round = 0; round < ROUNDS; round++) {
            deliverTimers(round * ROUND_MICROS);
            nowMicros = round * ROUND_MICROS;
            present = round < ROUNDS / 2 ? PEERS : PEERS - 1;
            Arrays.setAll(wirings, peer -> wirings[peer].without(present));
            for (int peer = 0; peer < present; peer++) {
                converse(peer, null);
            }
        }
        return this;
    }

    private void deliverTimers(long untilMicros) {
        for (GameTimers.Due timer = timers.poll(untilMicros); timer != null; timer = timers.poll(untilMicros)) {
            nowMicros = timer.micros();
            if (timer.envelope().peer() < present) {
                converse(timer.envelope().peer(), timer.envelope());
            }
        }
    }

    /** Makes a call, and delivers all letters that follow from it. */
    private void converse(int peer, @Nullable Envelope timer) {
        allowance = PolicyMessaging.allowanceOfTurn(PEERS);
        call(peer, timer);
        for (Sent sent = underway.poll(); sent != null; sent = underway.poll()) {
            if (sent.envelope.peer() < present) {
                call(sent.envelope.peer(), new Envelope(sent.from, sent.envelope.letter()));
            }
        }
    }

    private void call(int peer, @Nullable Envelope envelope) {
        int offset = firstId + peer * PEERS;
        WiringProblem problem =
                new Renumbering(number -> number + offset, firstId + PEERS * PEERS).problem(problem(peer, envelope));
        Decision decision = Decision.of(policy, problem).renumbered(id -> {
            if (id < offset || id >= offset + PEERS) {
                throw new InvalidProgramException("the policy used " + id
                        + " as a peer, but has not heard of it, unless in a letter's value" + ADVICE);
            }
            return id - offset;
        });
        memories[peer] = decision.nextMemory(policy, problem);
        wirings[peer] = decision.links().without(present);
        timers.set(peer, decision.timers(), nowMicros);
        for (Envelope sent : decision.letters()) {
            String value = String.valueOf(sent.letter().value());
            if (NUMBER.matcher(value)
                    .results()
                    .mapToInt(match -> Integer.parseInt(match.group()))
                    .anyMatch(id -> id >= offset && id < offset + PEERS)) {
                suspects.put(letters, value);
            }
            underway.add(new Sent(peer, sent));
            letters++;
            allowance--;
        }
    }

    private WiringProblem problem(int peer, @Nullable Envelope envelope) {
        int degree = policy.degree(LINKS, PEERS);
        Wiring current = wirings[peer];
        Observations observed = Observations.NONE
                .withFacts(facts(peer))
                .withCall(new Call(PEERS, allowance, timers.room(peer, nowMicros), envelope));
        if (envelope != null) {
            return BriefProblems.talking(
                    new Chooser(peer, degree, PathAlgebra.ADDITIVE),
                    Mailbox.candidates(current, envelope),
                    current,
                    random.nextLong(),
                    memories[peer],
                    observed);
        }
        Overlay overlay = new Overlay(present, degree);
        int[] costs = new int[present];
        for (int other = 0; other < present; other++) {
            costs[other] = other == peer ? PathAlgebra.NO_LINK : cost(peer, other);
            for (int to : wirings[other].toArray()) {
                overlay.add(other, to, cost(other, to));
            }
        }
        int[] members = IntStream.range(0, present).toArray();
        return new WiringProblem(
                        new Chooser(peer, degree, PathAlgebra.ADDITIVE),
                        Surroundings.of(overlay, costs, members),
                        current,
                        random.nextLong(),
                        memories[peer])
                .with(observed);
    }

    private LinkFacts facts(int peer) {
        LinkFacts.Partner[] partners = IntStream.range(0, present)
                .filter(other -> wirings[peer].contains(other) || wirings[other].contains(peer))
                .mapToObj(other -> new LinkFacts.Partner(other, wirings[other].contains(peer), cost(peer, other), 0))
                .toArray(LinkFacts.Partner[]::new);
        LinkFacts.Member[] members = IntStream.range(0, PEERS)
                .mapToObj(other -> new LinkFacts.Member(other, other, 0, nowMicros))
                .toArray(LinkFacts.Member[]::new);
        return new LinkFacts(nowMicros, PEERS, partners, members);
    }

    private static int cost(int from, int to) {
        return 10_000 * Math.abs(from - to);
    }
}
