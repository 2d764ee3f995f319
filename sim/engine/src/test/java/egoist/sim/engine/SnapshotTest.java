package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.InLinkRule;
import egoist.protocol.policy.Memory;
import egoist.protocol.policy.Observed;
import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.TalkingPolicy;
import egoist.protocol.policy.WiringPolicies;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import egoist.protocol.policy.runtime.DeclaredPolicy;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.churn.OnOffChurn;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.random.SeedStreams;
import example.Counting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulation restored from a snapshot continues exactly like the original. */
@Tag("slow")
class SnapshotTest {
    private static final int PEERS = 20;
    private static final long END = Effort.cases(80, 120) * SECOND;

    private static final Map<String, Object> REPAIRING = Map.of("repair", "immediate");
    /** Settings that are on by default in live nodes but off in scenarios. */
    private static final Map<String, Object> LIVE = Map.of(
            "repair",
            "immediate",
            "path-probe",
            "2s",
            "link-ping",
            "3s",
            "drain",
            "2s",
            "epoch-jitter",
            0.1,
            "retry-links",
            true,
            "decision-pause",
            "200ms");

    /**
     * An object that takes the place of a run's observations in the snapshot. An instance of any final class of Egoist
     * would do.
     */
    private static final TraceHash SEEN = new TraceHash();

    private static SimulatorOptions options(long seed, int threads) {
        List<Fault> faults = List.of(
                fault("loss", Map.of("probability", 0.05)),
                fault("duplicate", Map.of("probability", 0.05, "from", "20s")),
                fault("drift", Map.of("peers", "30%", "ppm", 2_000, "from", "10s", "until", "70s")),
                fault("pause", Map.of("peers", "3-6", "from", "40s", "until", "60s")));
        return SimulatorOptions.DEFAULT
                .withJoinOver(5 * SECOND)
                .withDecision(700_000)
                .withThreads(threads)
                .withFaults(faults)
                .withChurn(new OnOffChurn(
                                OnOffChurn.exponential(40 * SECOND),
                                OnOffChurn.exponential(10 * SECOND),
                                0.5,
                                10 * SECOND)
                        .events(PEERS, END, new SeedStreams(seed)));
    }

    private static Fault fault(String name, Map<String, ?> values) {
        return FaultModels.registry().get(name).create(values);
    }

    private static Setting setting(String policy, long seed, int threads) {
        var entry = WiringPolicies.registry().get(policy);
        // These settings wrap the policy in other policies. The snapshot must still find the class of the state that
        // the wrapped policy keeps between decisions.
        Map<String, Object> wrapping =
                new HashMap<>(Map.of("in-links", 2.5, "validation", "50ms", "links", "both-ways"));
        wrapping.keySet()
                .removeIf(key -> seed != 2
                        || entry.parameters().stream()
                                .noneMatch(each -> each.name().equals(key)));
        return setting(entry.create(wrapping), seed, threads);
    }

    private static Setting setting(WiringPolicy policy, long seed, int threads) {
        PeerConfig config = Simulations.config(policy, seed == 3 ? LIVE : REPAIRING);
        Plane plane = new Plane(PEERS, 7, 0.02);
        return new Setting(config, PEERS, plane, plane, new SeedStreams(seed), options(seed, threads));
    }

    private static Simulator resumed(Setting setting, byte[] bytes) throws IOException {
        return new Snapshot<>(setting, TraceHash.class)
                .read(new ByteArrayInputStream(bytes))
                .simulator();
    }

    private static byte[] bytes(Simulator simulator, Setting setting) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new Snapshot<>(setting, TraceHash.class).write(simulator, SEEN, out);
        return out.toByteArray();
    }

    @Test
    void resumesPeersThatStillHaveTheLinksOfAStart() throws IOException {
        Map<Integer, Wiring> links = new HashMap<>();
        for (int peer = 0; peer < PEERS; peer++) {
            int self = peer;
            links.put(
                    peer,
                    Wiring.of(IntStream.range(0, PEERS)
                            .filter(other -> other != self)
                            .toArray()));
        }
        Setting usual = setting(new Counting(), 1, 1);
        SimulatorOptions options = SimulatorOptions.DEFAULT.withStart(links);
        Setting setting = new Setting(usual.config(), PEERS, usual.underlay(), usual.truth(), usual.seeds(), options);
        try (Simulator simulator = new Simulator(setting)) {
            simulator.run(400_000);
            assertTrue(simulator.wiring(0).size() > 2 * usual.config().degree());
            try (Simulator copy = resumed(setting, bytes(simulator, setting))) {
                copy.run(END);
                simulator.run(END);
                assertEquals(simulator.traceHash(), copy.traceHash());
            }
        }
    }

    @Test
    void keepsTheMemoryOfAUsersPolicy() throws IOException {
        Setting setting = setting(new Counting(), 1, 1);
        try (Simulator simulator = new Simulator(setting)) {
            simulator.run(END / 2);
            try (Simulator copy = resumed(setting, bytes(simulator, setting))) {
                copy.run(END);
                simulator.run(END);
                assertSame(simulator, copy, "a user's policy");
            }
        }
    }

    /** Sends letters on walks, also from timers, and links to the last few peers that they have passed. */
    private record Walking(Connectivity connectivity) implements TalkingPolicy {
        record Seen(int letters) implements Memory {}

        @Override
        public Reads reads(int degree) {
            return Reads.of(Reads.Input.KEYS);
        }

        @Override
        public Choice decide(WiringProblem problem) {
            problem.tellSelf(Math.floorMod(problem.seed(), 5_000_000), 3L);
            return receive(problem, problem.linkable()[0], 100L, new int[0]);
        }

        @Override
        public Choice receive(WiringProblem problem, int sender, @Nullable Object value, int[] peers) {
            int letters = problem.memory() instanceof Seen seen ? seen.letters + 1 : problem.self();
            int[] candidates = problem.linkable();
            if (value instanceof Long hops && hops > 0 && candidates.length > 0) {
                problem.tell(candidates[letters % candidates.length], hops - 1, sender);
            }
            return new Choice(
                    Wiring.of(IntStream.concat(IntStream.of(sender), IntStream.of(candidates))
                            .filter(peer -> peer != problem.self())
                            .distinct()
                            .limit(problem.degree())
                            .toArray()),
                    new Seen(letters));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial", "alone"})
    void keepsLettersThatAreUnderwayOrWaiting(String view) throws IOException {
        boolean alone = view.equals("alone");
        PeerConfig config = Simulations.config(
                DeclaredPolicy.of(
                        new Walking(alone ? WiringPolicy.Connectivity.SELFISH : WiringPolicy.Connectivity.RING)),
                Map.of("view", alone ? "partial" : view, "upkeep", alone ? "none" : "all", "epoch", "2s"));
        Plane plane = new Plane(PEERS, 7, 0.02);
        Setting setting = new Setting(config, PEERS, plane, plane, new SeedStreams(1), options(1, 1));
        try (Simulator simulator = new Simulator(setting)) {
            simulator.run(15 * SECOND);
            try (Simulator copy = resumed(setting, bytes(simulator, setting))) {
                copy.run(30 * SECOND);
                simulator.run(30 * SECOND);
                assertTrue(copy.traffic().originatedMessages(Message.Kind.LETTER) > 500);
                assertEquals(simulator.traffic().bits(), copy.traffic().bits());
                assertEquals(simulator.traceHash(), copy.traceHash());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "partial"})
    void keepsDistancesToLandmarksAndUptimes(String view) throws IOException {
        PeerConfig config = Simulations.config(DeclaredPolicy.of(new Surveying()), Map.of("view", view, "epoch", "2s"));
        Plane plane = new Plane(PEERS, 7, 0.02);
        Setting setting = new Setting(config, PEERS, plane, plane, new SeedStreams(1), options(1, 1));
        try (Simulator simulator = new Simulator(setting)) {
            simulator.run(100 * SECOND);
            try (Simulator copy = resumed(setting, bytes(simulator, setting))) {
                copy.run(110 * SECOND);
                simulator.run(110 * SECOND);
                assertEquals(simulator.traffic().bits(), copy.traffic().bits());
                assertEquals(simulator.traceHash(), copy.traceHash());
            }
        }
    }

    /** Replaces its links by ones that depend on all distances and uptimes that it reads. */
    private record Surveying() implements WiringPolicy {
        @Override
        public Reads reads(int degree) {
            return Reads.of(Input.LANDMARKS, Input.UPTIME).with(Input.SAMPLE, 40);
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            Observed observed = problem.observed();
            long seed = observed.landmarks().entrySet().stream()
                    .mapToLong(each -> Arrays.hashCode(each.getValue()) + observed.uptimeMicros(each.getKey()))
                    .sum();
            int[] pool = problem.linkable();
            int count = Math.min(pool.length, problem.degree());
            RandomSample.draw(pool, 0, count, pool.length, new SplitMix64(seed));
            return Wiring.of(Arrays.copyOf(pool, count));
        }
    }

    @Test
    void keepsTheObservationsOfAPendingDecision() throws IOException {
        Setting setting = setting(DeclaredPolicy.of(new Ageing()), 1, 1);
        try (Simulator simulator = new Simulator(setting)) {
            // Decisions take 0.7 s, so one of these snapshots has one pending.
            for (long at = END / 2; at < END / 2 + 4 * SECOND; at += 2 * SECOND) {
                simulator.run(at);
                try (Simulator copy = resumed(setting, bytes(simulator, setting));
                        Simulator whole = new Simulator(setting)) {
                    copy.run(END);
                    whole.run(END);
                    assertSame(whole, copy, "observations");
                }
            }
        }
    }

    /** Links to peers that depend on the time and on the ages of its links, and closes its oldest in-link for a third one. */
    private record Ageing() implements WiringPolicy {
        @Override
        public Reads reads(int degree) {
            return Reads.of(Input.TIME, Input.LINK_AGES, Input.KNOWN_FOR, Input.IN_LINKS);
        }

        @Override
        public Wiring choose(WiringProblem problem) {
            Observed observed = problem.observed();
            long seed = observed.nowMicros()
                    + Arrays.stream(observed.partners())
                            .mapToLong(observed::linkAgeMicros)
                            .sum();
            int[] pool = problem.linkable();
            int count = Math.min(pool.length, problem.degree());
            RandomSample.draw(pool, 0, count, pool.length, new SplitMix64(seed));
            return Wiring.of(Arrays.copyOf(pool, count));
        }

        @Override
        public InLinkRule inLinkRule() {
            return (problem, requester) ->
                    Arrays.stream(problem.observed().inLinks()).skip(5).toArray();
        }
    }

    /** A policy that keeps state between decisions in a class that another policy declares. */
    private record Borrowing(WiringPolicy lender) implements WiringPolicy {
        @Override
        public Wiring choose(WiringProblem problem) {
            return lender.choose(problem);
        }

        @Override
        public Memory remember(WiringProblem problem, Wiring chosen) {
            return lender.remember(problem, chosen);
        }
    }

    /**
     * The error must name the class that cannot be saved. A run continues after a failed checkpoint, so the message is
     * the user's only clue.
     */
    @Test
    void aMemoryThatCannotBeSavedIsNamed() {
        Setting setting = setting(new Borrowing(new Counting()), 1, 1);
        try (Simulator simulator = new Simulator(setting)) {
            simulator.run(END / 2);
            String message = assertThrows(IOException.class, () -> bytes(simulator, setting))
                    .getMessage();
            assertTrue(
                    message.startsWith("example.Counting$Turns cannot be saved. A policy's memory must be"), message);
        }
    }

    static Stream<String> policies() {
        return WiringPolicies.registry().names().stream().filter(name -> !name.equals("optimal"));
    }

    /** For every policy, writes a snapshot at several moments, restores it, and runs it to the end. */
    @ParameterizedTest
    @MethodSource("policies")
    void aRestoredRunContinuesIdentically(String name) throws IOException {
        // Each seed selects different protocol settings. By default, the policy best response is tested with all three
        // seeds, and every other policy with one seed.
        boolean all = Effort.THOROUGH || name.equals("best-response");
        for (long seed : all ? new long[] {1, 2, 3} : new long[] {1 + Math.floorMod(name.hashCode(), 3)}) {
            Setting setting = setting(name, seed, 2);
            SplittableRandom random = new SplittableRandom(seed);
            try (Simulator simulator = new Simulator(setting)) {
                simulator.run(random.nextLong(END));
                byte[] bytes = bytes(simulator, setting);
                String where = name + ", seed " + seed + ", at " + simulator.nowMicros();
                try (Simulator copy = resumed(setting(name, seed, 1), bytes)) {
                    assertEquals(simulator.traceHash(), copy.traceHash(), where);
                    copy.run(END);
                    simulator.run(END);
                    assertSame(simulator, copy, where);
                }
            }
        }
    }

    private static void assertSame(Simulator expected, Simulator copy, String where) {
        assertEquals(expected.nowMicros(), copy.nowMicros(), where);
        assertEquals(expected.traceHash(), copy.traceHash(), where);
        assertEquals(expected.events(), copy.events(), where);
        assertEquals(expected.messages(), copy.messages(), where);
        assertEquals(expected.delivery.repeats(), copy.delivery.repeats(), where);
        assertEquals(expected.delivery.strays(), copy.delivery.strays(), where);
        assertEquals(expected.queue.size(), copy.queue.size(), where);
        assertEquals(expected.delivery.pendingMessages(), copy.delivery.pendingMessages(), where);
        assertEquals(expected.delivery.liveMessages(), copy.delivery.liveMessages(), where);
        assertEquals(expected.traffic().bits(), copy.traffic().bits(), where);
        assertEquals(expected.linksChanged(), copy.linksChanged(), where);
        for (int peer = 0; peer < PEERS; peer++) {
            assertEquals(expected.wiring(peer), copy.wiring(peer), where);
            assertEquals(expected.present(peer), copy.present(peer), where);
            if (expected.present(peer)) {
                assertEquals(
                        expected.population.peer(peer).status().counts(),
                        copy.population.peer(peer).status().counts(),
                        where);
            }
        }
    }

    @Test
    void aRestoredRunCanBeSavedAgain() throws IOException {
        Setting setting = setting("best-response", 5, 1);
        try (Simulator simulator = new Simulator(setting)) {
            Simulator copy = resumed(setting, bytes(simulator, setting));
            for (long at = 0; at <= END; at += 7 * SECOND) {
                copy.run(at);
                Simulator next = resumed(setting, bytes(copy, setting));
                copy.close();
                copy = next;
            }
            copy.run(END);
            simulator.run(END);
            assertSame(simulator, copy, "copies of copies");
            copy.close();
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.5, 0.999})
    void aTruncatedSnapshotIsRejected(double share) throws IOException {
        Setting setting = setting("best-response", 5, 1);
        try (Simulator simulator = new Simulator(setting)) {
            simulator.run(30 * SECOND);
            byte[] bytes = bytes(simulator, setting);
            byte[] part = Arrays.copyOf(bytes, (int) (bytes.length * share));
            assertThrows(IOException.class, () -> resumed(setting, part));
        }
    }

    @Test
    void theStructureListsThePeersFields() {
        String structure = new Snapshot<>(setting("best-response", 1, 1), TraceHash.class)
                .types()
                .structure();
        assertTrue(structure.contains("egoist.protocol.fullview.Rewirer\n"), structure);
        assertTrue(structure.contains("  kept egoist.protocol.message.Announcement[]\n"), structure);
    }
}
