package egoist.sim.run.check;

import egoist.config.InvalidProgramException;
import egoist.program.CheckedPolicy;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BriefProblems;
import egoist.protocol.policy.Chooser;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.KClosest;
import egoist.protocol.policy.LandmarkDistances;
import egoist.protocol.policy.LinkFacts;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observations;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Surroundings;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.Decision;
import egoist.protocol.policy.runtime.PolicyInputs;
import egoist.protocol.policy.runtime.PolicyMessaging;
import egoist.protocol.random.SplitMix64;
import egoist.sim.result.RecordNames;
import egoist.sim.run.Stopwatch;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tests a user's neighbour selection policy for {@code egoist sim check}. It calls the policy on random small overlays,
 * and checks that the chosen links are legal and do not depend on earlier calls. It also measures the policy's speed.
 */
public final class PolicyCheck {
    /** The number of randomly generated link choices that {@link #decide} asks the policy to make. */
    public static final int PROBLEMS = 200;

    private static final int MAX_PEERS = 20;
    private static final int LINKS = 5;
    private static final double SECONDS = 0.5;
    private static final double MAX_SECONDS = 5;
    private static final int MIN_DECISIONS = 500;
    private static final double MIN_SECONDS = 0.001;

    private final Supplier<WiringPolicy> policies;

    /**
     * Creates a test.
     *
     * @param policies supplies new instances of the policy; each is closed after use if it is {@code AutoCloseable}
     */
    public PolicyCheck(Supplier<WiringPolicy> policies) {
        this.policies = policies;
    }

    /**
     * Asks for {@value #PROBLEMS} decisions, and for the same ones from a second policy in the opposite order.
     *
     * @throws InvalidProgramException if a decision is illegal or differs
     */
    public void decide() {
        WiringPolicy first = policies.get();
        WiringPolicy second = policies.get();
        try {
            Wiring[] answers = new Wiring[PROBLEMS];
            for (int i = 0; i < PROBLEMS; i++) {
                answers[i] = secondAnswer(first, problem(first, i));
            }
            for (int i = PROBLEMS - 1; i >= 0; i--) {
                Wiring again = secondAnswer(second, problem(second, i));
                if (!again.equals(answers[i])) {
                    throw new InvalidProgramException("the policy gave " + Arrays.toString(answers[i].toArray())
                            + ", and in another order of the same problems " + Arrays.toString(again.toArray())
                            + ": it must depend only on the problem and its memory, not on earlier"
                            + " decisions");
                }
            }
            checkNames(first);
        } finally {
            close(first);
            close(second);
        }
    }

    /**
     * Returns the links that the policy chooses for a problem. A policy that keeps state between decisions or
     * starts without links is asked a second time, with the state and the links that its first decision produced.
     */
    private static Wiring secondAnswer(WiringPolicy policy, WiringProblem problem) {
        Decision decision = Decision.of(policy, problem);
        Wiring first = decision.links();
        Memory memory = decision.nextMemory(policy, problem);
        screen(policy, problem, first, memory);
        Wiring second = memory.equals(Memory.NONE) && !PolicyInputs.choosesFirstLinks(policy)
                ? first
                : policy.choose(later(problem, 1, first, memory));
        decideBeforeReports(policy, problem);
        decideAfterCrash(policy, problem, first, memory); // last, so that no other failure is blamed on the crash
        return second;
    }

    /** Returns the problem of a later decision, in which all members are candidates of equal weight. */
    private static WiringProblem later(WiringProblem problem, int decisions, Wiring current, Memory memory) {
        return new WiringProblem(
                new Chooser(problem.self(), problem.degree(), problem.algebra()),
                Surroundings.of(problem.overlay(), problem.linkCosts(), problem.members()),
                current,
                problem.seed() + decisions,
                memory);
    }

    /** Asks for the first links of a run, when no landmark is known and no other member has reported its uptime. */
    private static void decideBeforeReports(WiringPolicy policy, WiringProblem problem) {
        if (!policy.reads(problem.degree()).hasAny(Reads.Input.LANDMARKS, Reads.Input.UPTIME)) {
            return;
        }
        LinkFacts.Member[] members = Arrays.stream(problem.members())
                .mapToObj(
                        peer -> new LinkFacts.Member(peer, peer, 0, peer == problem.self() ? 0 : LinkFacts.UNREPORTED))
                .toArray(LinkFacts.Member[]::new);
        Observations observed = Observations.NONE
                .withFacts(new LinkFacts(0, 0, new LinkFacts.Partner[0], members))
                .withLandmarks(LandmarkDistances.NONE);
        try {
            Overlay noLinks = new Overlay(problem.overlay().peers(), 1);
            policy.choose(later(problem.withCosts(noLinks, problem.linkCosts()), 3, Wiring.EMPTY, Memory.NONE)
                    .with(observed));
        } catch (InvalidProgramException e) {
            throw new InvalidProgramException("before any landmark or uptime is known, " + e.getMessage());
        }
    }

    /** Asks for a decision after a neighbour has stopped answering. It is still a member with links, but no candidate. */
    private static void decideAfterCrash(WiringPolicy policy, WiringProblem problem, Wiring current, Memory memory) {
        if (current.size() == 0) {
            return;
        }
        int crashed = current.neighbour(Math.floorMod(problem.seed(), current.size()));
        int[] costs = problem.linkCosts().clone();
        costs[crashed] = PathAlgebra.NO_LINK;
        try {
            policy.choose(later(problem.withCosts(problem.overlay(), costs), 2, current, memory));
        } catch (InvalidProgramException e) {
            throw new InvalidProgramException("after the crash of neighbour " + crashed + ", " + e.getMessage());
        }
    }

    /** Lets a policy's rule for in-links answer a request, with every second member as an in-link and room for none or one. */
    private static void screen(WiringPolicy policy, WiringProblem problem, Wiring current, Memory memory) {
        InLinkRule rule = policy.inLinkRule();
        int[] others = problem.linkable();
        if (rule != null && others.length > 0) {
            LinkFacts.Partner[] partners = IntStream.range(0, others.length)
                    .filter(at -> at == 0 || at % 2 == 1 || current.contains(others[at]))
                    .mapToObj(at -> new LinkFacts.Partner(others[at], at % 2 == 1, problem.linkCosts()[others[at]], 0))
                    .toArray(LinkFacts.Partner[]::new);
            LinkFacts facts = new LinkFacts(0, (int) (problem.seed() & 1), partners, null);
            WiringProblem request = BriefProblems.request(
                    problem.self(), problem.degree(), problem.algebra(), facts, current, problem.seed(), memory);
            rule.close(request, others[0]);
            if (policy.reads(problem.degree()).has(Reads.Input.REVIEW)) {
                rule.close(request, InLinkRule.NO_REQUEST);
            }
        }
    }

    /**
     * Lets the policy exchange its own messages (letters) between peers, and returns their number; empty if it uses
     * none.
     *
     * @throws InvalidProgramException if a call fails, or a letter's value holds an id
     */
    public OptionalInt converse() {
        WiringPolicy policy = policies.get();
        try {
            OptionalInt letters =
                    PolicyMessaging.isUsedBy(policy) ? OptionalInt.of(LetterCheck.run(policy)) : OptionalInt.empty();
            checkNames(policy);
            return letters;
        } finally {
            close(policy);
        }
    }

    /** Measures the decisions per CPU second, with 5 links per peer, in an overlay that the policy wires itself. */
    public double rate(int peers) {
        WiringPolicy policy = policies.get();
        try {
            SplitMix64 random = new SplitMix64(peers);
            int[][] costs = new int[peers][peers];
            Overlay overlay = new Overlay(peers, Math.max(LINKS, policy.degree(LINKS, peers)));
            Wiring[] wirings = new Wiring[peers];
            for (int peer = 0; peer < peers; peer++) {
                for (int other = 0; other < peers; other++) {
                    costs[peer][other] = peer == other ? PathAlgebra.NO_LINK : 1000 + random.nextInt(100_000);
                }
                wirings[peer] = new KClosest().choose(problem(peer, LINKS, overlay, costs[peer], Wiring.EMPTY, 0));
                link(overlay, peer, wirings[peer], costs[peer]);
            }
            int degree = policy.degree(LINKS, peers);
            int turn = 0;
            double used = 0;
            // The first round warms up the JVM and the script, and sends the whole overlay to the script.
            for (int round = 0; round < 2; round++) {
                Map<Long, Double> before = scriptCpuSeconds();
                double here = Stopwatch.threadCpuSeconds();
                int first = turn;
                Stopwatch watch = new Stopwatch();
                do {
                    int peer = turn % peers;
                    wirings[peer] = policy.choose(problem(peer, degree, overlay, costs[peer], wirings[peer], turn));
                    link(overlay, peer, wirings[peer], costs[peer]);
                    turn++;
                } while (watch.seconds() < SECONDS || (turn - first < MIN_DECISIONS && watch.seconds() < MAX_SECONDS));
                double both = Stopwatch.threadCpuSeconds() - here + cpuSecondsBetween(before, scriptCpuSeconds());
                used = Math.max(MIN_SECONDS, both) / (turn - first);
            }
            checkNames(policy);
            return 1 / used;
        } finally {
            close(policy);
        }
    }

    private static WiringProblem problem(int peer, int degree, Overlay overlay, int[] costs, Wiring current, int seed) {
        int[] members = IntStream.range(0, costs.length).toArray();
        return new WiringProblem(
                new Chooser(peer, degree, PathAlgebra.ADDITIVE),
                Surroundings.of(overlay, costs, members),
                current,
                seed,
                Memory.NONE);
    }

    private static void link(Overlay overlay, int peer, Wiring wiring, int[] costs) {
        overlay.clear(peer);
        for (int i = 0; i < wiring.size(); i++) {
            overlay.add(peer, wiring.neighbour(i), costs[wiring.neighbour(i)]);
        }
    }

    /** Returns the CPU seconds used by each descendant process, by process id. */
    private static Map<Long, Double> scriptCpuSeconds() {
        return ProcessHandle.current()
                .descendants()
                .collect(Collectors.toMap(
                        ProcessHandle::pid,
                        process -> process.info()
                                        .totalCpuDuration()
                                        .orElse(Duration.ZERO)
                                        .toNanos()
                                / 1e9));
    }

    /** Returns the CPU seconds used between two readings. A process that has ended counts as idle. */
    private static double cpuSecondsBetween(Map<Long, Double> before, Map<Long, Double> now) {
        return now.entrySet().stream()
                .mapToDouble(each -> each.getValue() - before.getOrDefault(each.getKey(), 0.0))
                .sum();
    }

    /** Rejects a policy that reports a number under a reserved name, as every run would. */
    private static void checkNames(WiringPolicy policy) {
        CheckedPolicy checked = CheckedPolicy.of(policy);
        for (String name : checked == null ? List.<String>of() : checked.recordedNames()) {
            if (RecordNames.isReserved(name)) {
                throw new InvalidProgramException(RecordNames.clash(name));
            }
        }
    }

    private static void close(WiringPolicy policy) {
        CheckedPolicy checked = CheckedPolicy.of(policy);
        if (checked != null) {
            checked.close();
        }
    }

    /**
     * Generates a random problem, which may have absent peers, unknown link costs, or a degree larger than the
     * overlay.
     */
    private static WiringProblem problem(WiringPolicy policy, int number) {
        SplitMix64 random = new SplitMix64(number);
        int peers = 2 + random.nextInt(MAX_PEERS);
        int self = random.nextInt(peers);
        int most = random.nextBoolean() ? 4 : 100_000;
        int[] members = IntStream.range(0, peers)
                .filter(peer -> peer == self || random.nextInt(8) > 0)
                .toArray();
        int[] costs = new int[peers];
        Arrays.fill(costs, PathAlgebra.NO_LINK);
        Overlay overlay = new Overlay(peers, 3);
        for (int peer : members) {
            if (peer != self && random.nextInt(10) > 0) {
                costs[peer] = random.nextInt(most);
            }
            for (int link = random.nextInt(4); link > 0; link--) {
                int target = members[random.nextInt(members.length)];
                if (target != peer && overlay.cost(peer, target) == PathAlgebra.NO_LINK) {
                    overlay.add(peer, target, random.nextInt(most));
                }
            }
        }
        PathAlgebra algebra = random.nextBoolean() ? PathAlgebra.ADDITIVE : PathAlgebra.BOTTLENECK;
        int degree = policy.degree(1 + random.nextInt(6), members.length);
        return new WiringProblem(
                new Chooser(self, degree, algebra),
                Surroundings.of(overlay, costs, members),
                Wiring.EMPTY,
                random.nextLong(),
                Memory.NONE);
    }
}
