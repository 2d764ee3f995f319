package egoist.sim.engine;

import static egoist.sim.engine.Simulations.DEGREE;
import static egoist.sim.engine.Simulations.SECOND;
import static egoist.sim.engine.Simulations.simulator;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.Timer;
import egoist.protocol.message.Message;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.StrongConnectivity;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.BestResponse;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.churn.OnOffChurn;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatorTest {
    private static final int PEERS = 20;
    /** Number of samples, taken once a second. */
    private static final int SAMPLES = 60;

    private static final SimulatorOptions OPTIONS = SimulatorOptions.DEFAULT.withJoinOver(5 * SECOND);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyoneJoinsWiresAndAgrees(long seed) {
        Plane plane = new Plane(PEERS, seed);
        try (Simulator simulator = simulator(plane, seed, OPTIONS)) {
            simulator.run(90 * SECOND);
            assertEquals(PEERS, simulator.presentPeers());
            Overlay overlay = simulator.overlay();
            for (int peer = 0; peer < PEERS; peer++) {
                assertEquals(DEGREE, simulator.wiring(peer).size(), "seed " + seed + ", peer " + peer);
                assertEquals(DEGREE, overlay.degree(peer));
                int neighbour = simulator.wiring(peer).neighbour(0);
                assertEquals(plane.cost(peer, neighbour, 0), overlay.cost(peer, neighbour));
                assertEquals(
                        PEERS,
                        simulator.population.peer(peer).status().members().length,
                        "seed " + seed + ", peer " + peer);
                assertEquals(
                        PEERS, simulator.population.peer(peer).status().announced(), "seed " + seed + ", peer " + peer);
            }
            assertTrue(simulator.bits(Message.Kind.ANNOUNCEMENT) > 0);
            assertTrue(simulator.traffic().forwardedBits(Message.Kind.ANNOUNCEMENT)
                    > simulator.traffic().originatedBits(Message.Kind.ANNOUNCEMENT));
            assertEquals(0, simulator.traffic().forwardedBits(Message.Kind.PING));
            assertTrue(simulator.delivery.repeats() > 0 && simulator.delivery.repeats() < simulator.messages());
            assertTrue(simulator.events() < simulator.messages());
        }
    }

    /**
     * A peer has measured only a few members when it opens its first links. The peer must open its remaining links
     * without waiting for its next periodic choice of links, which in this test is an hour away.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyoneHasItsLinksBeforeTheFirstEpoch(long seed) {
        Map<String, Object> changes = Map.of("epoch", "1h", "boot-delay", "15ms");
        try (Simulator simulator = simulator(new Plane(PEERS, seed), seed, OPTIONS.withJoinOver(0), changes)) {
            simulator.run(10 * SECOND);
            for (int peer = 0; peer < PEERS; peer++) {
                assertEquals(DEGREE, simulator.wiring(peer).size(), "seed " + seed + ", peer " + peer);
            }
        }
    }

    /** The same seed gives the same events, with any number of threads and with or without an observer. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void sameSeedSameTrace(long seed) {
        long plain = trace(seed, 1, false);
        assertEquals(plain, trace(seed, 1, false), "seed " + seed);
        assertEquals(plain, trace(seed, 2, false), "seed " + seed);
        assertEquals(plain, trace(seed, 3, true), "seed " + seed);
        assertNotEquals(plain, trace(seed + 10, 1, false), "seed " + seed);
    }

    private static long trace(long seed, int threads, boolean observed) {
        SimulatorOptions options =
                OPTIONS.withThreads(threads).withDecision(200_000).withChurn(churn(seed, 60 * SECOND));
        try (Simulator simulator = simulator(new Plane(PEERS, 7, 0.02), seed, options)) {
            if (observed) {
                simulator.run(60 * SECOND, 700_000, (now, seen) -> seen.overlay(), () -> false);
            } else {
                simulator.run(60 * SECOND);
            }
            return simulator.traceHash();
        }
    }

    @Test
    void observersSeeEveryPeriodAndWhatChangedInIt() {
        try (Simulator simulator = simulator(new Plane(PEERS, 1), 1, OPTIONS)) {
            List<Long> times = new ArrayList<>();
            List<Integer> rewired = new ArrayList<>();
            List<Long> links = new ArrayList<>();
            simulator.run(
                    65 * SECOND,
                    20 * SECOND,
                    (now, seen) -> {
                        assertEquals(now, seen.nowMicros());
                        times.add(now);
                        rewired.add(seen.rewiredPeers());
                        links.add(seen.linksChanged());
                    },
                    () -> false);
            assertEquals(List.of(20 * SECOND, 40 * SECOND, 60 * SECOND), times);
            assertEquals(65 * SECOND, simulator.nowMicros());
            assertTrue(rewired.get(0) > rewired.get(2), rewired.toString());
            assertTrue(links.get(0) >= rewired.get(0) && rewired.get(0) > 0 && rewired.get(0) <= PEERS);
        }
    }

    @Test
    void aCrashedPeerIsOfflineAndRejoinsUnderItsId() {
        List<ChurnEvent> churn = List.of(
                new ChurnEvent(40 * SECOND, 4, ChurnEvent.Kind.CRASH),
                new ChurnEvent(40 * SECOND, 5, ChurnEvent.Kind.LEAVE),
                new ChurnEvent(41 * SECOND, 5, ChurnEvent.Kind.LEAVE),
                new ChurnEvent(42 * SECOND, 6, ChurnEvent.Kind.JOIN),
                new ChurnEvent(80 * SECOND, 4, ChurnEvent.Kind.JOIN),
                new ChurnEvent(80 * SECOND, 5, ChurnEvent.Kind.JOIN));
        try (Simulator simulator = simulator(new Plane(PEERS, 1), 1, OPTIONS.withChurn(churn))) {
            simulator.run(41 * SECOND);
            assertFalse(simulator.present(6), "its first event is a join");
            assertEquals(PEERS - 3, simulator.presentPeers());
            assertNull(simulator.population.peer(4));
            assertEquals(Wiring.EMPTY, simulator.wiring(5));
            simulator.run(79 * SECOND);
            assertEquals(PEERS - 2, simulator.presentPeers());
            for (int peer = 0; peer < PEERS; peer++) {
                assertFalse(simulator.wiring(peer).contains(4), "peer " + peer);
                assertFalse(simulator.wiring(peer).contains(5), "peer " + peer);
            }
            assertTrue(simulator.delivery.strays() > 0);
            simulator.run(140 * SECOND);
            assertEquals(PEERS, simulator.presentPeers());
            for (int peer = 0; peer < PEERS; peer++) {
                assertEquals(PEERS, simulator.population.peer(peer).status().announced(), "peer " + peer);
            }
        }
    }

    /**
     * A timer that a peer set before it restarted must not fire afterwards. Such a timer would keep rescheduling
     * itself alongside the restarted peer's own timer, so the number of pending timers would grow with every restart.
     */
    @Test
    void timersOfEarlierIncarnationsAreNotDelivered() {
        List<ChurnEvent> churn = new ArrayList<>();
        for (int incarnation = 0; incarnation < 60; incarnation++) {
            long at = 20 * SECOND + incarnation * SECOND / 2;
            churn.add(new ChurnEvent(at, 3, incarnation % 2 == 0 ? ChurnEvent.Kind.CRASH : ChurnEvent.Kind.LEAVE));
            churn.add(new ChurnEvent(at + 1_000, 3, ChurnEvent.Kind.JOIN));
        }
        Plane plane = new Plane(PEERS, 1);
        try (Simulator simulator = simulator(plane, 1, OPTIONS.withChurn(churn).withDecision(3 * SECOND))) {
            simulator.run(180 * SECOND);
            assertEquals(PEERS, simulator.presentPeers());
            long wakeUps = simulator.queue.size() - simulator.delivery.pendingMessages();
            assertTrue(wakeUps <= (Timer.values().length + 1) * (PEERS + 1), wakeUps + " wake-ups and decisions");
        }
    }

    /**
     * With 10% message loss, links are constantly dropped and reopened. Still, every peer has all its links at some
     * moment within an epoch, at most 2% of the links are missing on average, and the overlay is connected at every
     * moment.
     */
    @ParameterizedTest
    @MethodSource("egoist.sim.Effort#seeds")
    void lossIsSurvived(long seed) {
        try (Simulator simulator = simulator(new Plane(PEERS, seed, 0.1), seed, OPTIONS)) {
            simulator.run(120 * SECOND);
            BitSet complete = new BitSet();
            int[] members = IntStream.range(0, PEERS).toArray();
            int links = 0;
            int connected = 0;
            for (int look = 0; look < SAMPLES; look++) {
                simulator.run(simulator.nowMicros() + SECOND);
                for (int peer = 0; peer < PEERS; peer++) {
                    int held = simulator.wiring(peer).size();
                    complete.set(peer, complete.get(peer) || held == DEGREE);
                    links += held;
                }
                connected += new StrongConnectivity().stronglyConnected(simulator.overlay(), members) ? 1 : 0;
            }
            assertEquals(PEERS, complete.cardinality(), "seed " + seed + ": " + complete);
            double share = links / (double) (SAMPLES * PEERS * DEGREE);
            assertTrue(share > 0.98, "seed " + seed + ": " + share + " of the links on the mean");
            assertTrue(
                    connected == SAMPLES, "seed " + seed + ": connected at " + connected + " of " + SAMPLES + " looks");
        }
    }

    @Test
    void rejectsInvalidArguments() {
        Plane plane = new Plane(PEERS, 1);
        List<ChurnEvent> stranger = List.of(new ChurnEvent(1, PEERS, ChurnEvent.Kind.JOIN));
        assertThrows(IllegalArgumentException.class, () -> simulator(plane, 1, OPTIONS.withChurn(stranger)));
        assertThrows(IllegalArgumentException.class, () -> OPTIONS.withThreads(0));
        assertThrows(IllegalArgumentException.class, () -> OPTIONS.withDecision(-1));
        assertThrows(
                IllegalArgumentException.class,
                () -> new Simulator(
                        Simulations.config(new BestResponse(), Map.of()),
                        Simulator.MAX_PEERS + 1,
                        plane,
                        plane,
                        new SeedStreams(1),
                        OPTIONS));
        try (Simulator simulator = simulator(plane, 1, OPTIONS)) {
            assertThrows(
                    IllegalArgumentException.class, () -> simulator.run(SECOND, 0, (now, seen) -> {}, () -> false));
        }
    }

    private static List<ChurnEvent> churn(long seed, long until) {
        return new OnOffChurn(
                        OnOffChurn.exponential(40 * SECOND), OnOffChurn.exponential(10 * SECOND), 0.5, 10 * SECOND)
                .events(PEERS, until, new SeedStreams(seed));
    }
}
