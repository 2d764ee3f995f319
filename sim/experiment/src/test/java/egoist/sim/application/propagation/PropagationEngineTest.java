package egoist.sim.application.propagation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.parameter.Parameters;
import egoist.sim.Effort;
import egoist.sim.application.ApplicationContext;
import egoist.sim.application.Places;
import egoist.sim.engine.Carriage;
import egoist.sim.measure.Measured;
import egoist.sim.network.Place;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the examples, all uplinks have 8 Mbit/s, so a byte takes a microsecond. */
@Tag("slow")
class PropagationEngineTest {
    private static final int CHUNK = ForwardingRule.CHUNK_BYTES;

    private static ForwardingRule rule(String name) {
        return ForwardingRules.registry().get(name).create(name.equals("tree") ? Map.of("uplink-mbps", 8.0) : Map.of());
    }

    private static ApplicationContext on(FixedDelays network, int... silent) {
        BitSet peers = new BitSet();
        IntStream.of(silent).forEach(peers::set);
        return new ApplicationContext(network.links(), network, network, null, 0).withSilent(peers);
    }

    private static PropagationEngine engine(ApplicationContext context, String name, Map<String, Object> keys) {
        Map<String, Object> all = new HashMap<>(keys);
        all.put("relay", name.equals("relay-announce") ? "announce" : "push");
        Propagation relay = Propagation.of(new Parameters(Propagation.PARAMETERS, all));
        return (name.startsWith("relay") ? relay : relay.withRule(rule(name))).engine(context, true);
    }

    private static PropagationEngine run(
            ApplicationContext context, String rule, boolean shared, int validationMillis, int bytes) {
        return engine(context, rule, keys(shared, validationMillis, bytes));
    }

    private static Map<String, Object> keys(boolean shared, int validationMillis, int bytes) {
        Map<String, Object> keys = new HashMap<>(Map.of("uplink-mbps", 8.0, "message-kbytes", bytes / 1000.0));
        keys.putAll(Map.of("sending", shared ? "shared" : "serial", "validation", validationMillis + "ms"));
        return keys;
    }

    private static String text(PropagationResult result) {
        return Arrays.toString(result.arrivalMicros()) + List.of(result.copies(), result.notices(), result.requests());
    }

    static Stream<String> rules() {
        return Stream.concat(Stream.of("relay-push", "relay-announce"), ForwardingRules.registry().names().stream());
    }

    /** The shortcuts are for copies whose arrival is predictable, and for notices on fixed links. */
    @ParameterizedTest
    @MethodSource("rules")
    void neitherAShortcutNorAnAmpleDownlinkChangesANumber(String rule) {
        for (int seed = 0; seed < Effort.cases(48, 1_000); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            // Coarse delays make many arrivals simultaneous.
            FixedDelays network =
                    FixedDelays.random(20, 3, random.nextBoolean() ? 1 : 50_000, random.nextBoolean(), seed);
            ApplicationContext fixed = Places.of(
                            on(network, 3, 17).drawing(seed), peer -> Place.named(peer % 3 == 0 ? "Paris" : "Tokyo"))
                    .withOutbursts(source -> new int[] {5, 6});
            int bytes = new int[] {0, 1 + random.nextInt(40_000), 50_000}[seed % 3];
            Map<String, Object> keys = keys(seed % 2 == 0, 50 * random.nextInt(2), bytes);
            keys.putAll(
                    Map.of("uplinks", random.nextBoolean() ? "" : "Paris 20.7", "slow-start", random.nextInt(4) == 0));
            Map<String, Object> ample = new HashMap<>(keys);
            ample.put("downlink-mbps", 1e6);
            ApplicationContext running = fixed.alive(fixed.present(), network);
            ApplicationContext lossy = fixed.alive(fixed.present(), network.losing(0.2));
            int source = random.nextInt(20);
            for (ApplicationContext each : List.of(fixed, running, lossy)) {
                String expected = text(
                        engine(each.equals(lossy) ? lossy : running, rule, keys).from(source, 0, true));
                assertEquals(expected, text(engine(each, rule, keys).from(source, 0)), "seed " + seed);
                assertEquals(expected, text(engine(each, rule, ample).from(source, 0)), "downlink, seed " + seed);
            }
        }
    }

    /** The request of C arrives when the reply to B has left, so each reply has the whole uplink. */
    @Test
    void onlyRepliesThatOverlapShareAnUplink() {
        PropagationResult result = run(on(FixedDelays.of(3, "AB 10", "AC 20")), "relay-announce", true, 0, 20_000)
                .from(0, 0);
        assertArrayEquals(new long[] {0, 50_000, 80_000}, result.arrivalMicros());
    }

    @ParameterizedTest
    @CsvSource({"relay-push, flood", "relay-announce, announce"})
    void rulesMeetLossAsRelayDoes(String relay, String rule) {
        FixedDelays network = FixedDelays.random(40, 4, 1, true, 1);
        ApplicationContext lossy = on(network).alive(on(network).present(), network.losing(0.2));
        long[] arrivals = run(lossy, rule, false, 5, 0).from(0, 0).arrivalMicros();
        assertArrayEquals(run(lossy, relay, false, 5, 0).from(0, 0).arrivalMicros(), arrivals);
        assertFalse(Arrays.equals(run(on(network), rule, false, 5, 0).from(0, 0).arrivalMicros(), arrivals));
    }

    @Test
    void chunksAreForwardedAsTheyArrive() {
        ApplicationContext line = on(FixedDelays.of(3, "AB 10", "BC 20"));
        int bytes = 4 * CHUNK;
        assertArrayEquals(
                new long[] {0, bytes + 10_000, 2 * bytes + 35_000},
                run(line, "flood", false, 5, bytes).from(0, 0).arrivalMicros());
        assertArrayEquals(
                new long[] {0, bytes + 10_000, bytes + CHUNK + 35_000},
                run(line, "tree", false, 5, bytes).from(0, 0).arrivalMicros());
    }

    /** C hears of the message from A after 40 ms, waits 250 ms, and needs 80 ms to fetch it. */
    @Test
    void aPeerFetchesWhatItsParentWithholds() {
        FixedDelays network = FixedDelays.of(4, "AB 10", "BC 10", "AC 40", "CD 10");
        PropagationResult honest = run(on(network), "tree", false, 0, 0).from(0, 0);
        assertArrayEquals(new long[] {0, 10_000, 20_000, 30_000}, honest.arrivalMicros());
        assertEquals(0, honest.requests());
        PropagationResult withheld = run(on(network, 1), "tree", false, 0, 0).from(0, 0);
        assertArrayEquals(new long[] {0, 10_000, 370_000, 380_000}, withheld.arrivalMicros());
        assertEquals(1, withheld.requests());
        assertEquals(3, withheld.copies());
    }

    @Test
    void smallMessagesTakeTheFastestPathsIncludingValidation() {
        ApplicationContext context = on(FixedDelays.random(40, 4, 1_000, true, 1));
        PropagationResult flood = run(context, "flood", false, 50, 0).from(7, 0);
        PropagationResult tree = run(context, "tree", false, 50, 0).from(7, 0);
        for (int peer = 0; peer < 40; peer++) {
            assertEquals((double) flood.arrivalMicros()[peer], (double) tree.arrivalMicros()[peer], 1_000);
        }
        assertEquals(39, tree.copies());
        assertTrue(flood.copies() > 5 * tree.copies());
    }

    @ParameterizedTest
    @ValueSource(strings = {"announce", "gossip", "square-root", "tree"})
    void noticesReachEveryPeerThatAFloodReaches(String name) {
        ApplicationContext context = on(
                FixedDelays.random(60, 3, 1, true, 2), IntStream.range(30, 60).toArray());
        for (int source : new int[] {0, 1, 59}) {
            PropagationResult flood = run(context, "flood", false, 0, 100_000).from(source, 0);
            PropagationResult result =
                    run(context, name, source == 1, 0, 100_000).from(source, 0);
            for (int peer = 0; peer < 60; peer++) {
                assertEquals(
                        flood.arrivalMicros()[peer] == PropagationResult.NEVER,
                        result.arrivalMicros()[peer] == PropagationResult.NEVER);
            }
            assertTrue(result.copies() <= flood.copies());
        }
    }

    @Test
    void aSourceAlsoSendsToItsOutburst() {
        FixedDelays network = FixedDelays.of(3, "AB 10", "BC 20");
        network.micros()[0][2] = 5_000;
        network.micros()[2][0] = 5_000;
        ApplicationContext context = on(network).withOutbursts(source -> new int[] {2});
        assertEquals(5_000, run(context, "tree", false, 0, 0).from(0, 0).arrivalMicros()[2]);
        assertEquals(15_000, run(context, "announce", false, 0, 0).from(0, 0).arrivalMicros()[2]);
    }

    @Test
    void theHighestPeerIdsAreReached() {
        int peers = 1_000_000;
        Overlay links = new Overlay(peers, 1);
        links.add(0, 1 << 16, 10);
        links.add(1 << 16, peers - 1, 20);
        links.add(peers - 1, 1, 40);
        PropagationResult result = new EveryCopy(
                        new FixedLinks(links, FixedDelays.of(1), 0),
                        new Relaying(0, 0, false, false),
                        SendingOrder.BY_ID)
                .from(new int[] {0}, 0)[0];
        assertEquals(70, result.arrivalMicros()[1]);
        double[] weights = new double[peers];
        weights[peers - 1] = 1;
        List<Measured> figures = Propagation.figures(
                new PropagationResult[] {result}, new int[] {0, 1, peers - 1}, weights, new double[0], List.of());
        assertEquals(0.03, PropagationResultTest.figure(figures, "propagation-p50-ms"));
    }

    /** A carriage that was written for version 0.4 may rely on this. */
    @Test
    void everyCopyAsksItsCarriageInOrderOfTime() {
        Carriage links = FixedDelays.random(20, 3, 1000, true, 1);
        List<Long> times = new ArrayList<>();
        Carriage watched = (Carriage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Carriage.class}, (proxy, method, arguments) -> {
                    if (arguments != null) {
                        times.add((Long) arguments[arguments.length - 1]);
                    }
                    return method.invoke(links, arguments);
                });
        Relaying relaying = new Relaying(500, 700, false, false);
        for (PropagationResult result :
                new EveryCopy(watched, relaying, SendingOrder.BY_ID).from(new int[] {0, 7, 13}, 5)) {
            PropagationResult alone =
                    EveryCopy.engine(links, relaying, SendingOrder.BY_ID).from(result.source(), 5);
            assertArrayEquals(alone.arrivalMicros(), result.arrivalMicros());
        }
        assertEquals(times.stream().sorted().toList(), times);
    }
}
