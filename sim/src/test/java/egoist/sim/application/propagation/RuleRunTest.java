package egoist.sim.application.propagation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import egoist.sim.application.Surroundings;
import egoist.sim.network.internal.SendingSettings;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All uplinks have 8 Mbit/s, so a byte takes a microsecond. */
class RuleRunTest {
    private static final int CHUNK = ForwardingRule.CHUNK_BYTES;

    private static ForwardingRule rule(String name) {
        return ForwardingRules.registry().get(name).create(name.equals("tree") ? Map.of("uplink-mbps", 8.0) : Map.of());
    }

    private static Surroundings on(FixedDelays network, int... silent) {
        BitSet peers = new BitSet();
        IntStream.of(silent).forEach(peers::set);
        return new Surroundings(network.links(), network, network, null, 0).withSilent(peers);
    }

    private static RuleRun run(
            Surroundings surroundings, ForwardingRule rule, boolean shared, long validation, int bytes) {
        double[] uplinks = new double[surroundings.peers()];
        double[] downlinks = new double[surroundings.peers()];
        Arrays.fill(uplinks, 8);
        Arrays.fill(downlinks, Double.POSITIVE_INFINITY);
        return new RuleRun(
                surroundings, rule, new SendingSettings(uplinks, downlinks, shared, false), validation, bytes);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void theFastKernelAgreesToTheMicrosecond(boolean announced, boolean shared) {
        for (int variant = 0; variant < 8; variant++) {
            FixedDelays network = FixedDelays.random(40, 4, 1, (variant & 1) > 0, variant);
            long validation = (variant >> 1 & 1) * 50_000L;
            int bytes = (variant >> 2) * 30_011;
            Surroundings surroundings = on(network, 3, 17);
            SendingOrder order = SendingOrder.random(variant);
            Relaying relaying = new Relaying(validation, bytes, shared, announced).withSilent(surroundings.silent());
            FirstArrivals kernel = new FirstArrivals(network.links(), network, 0, relaying, order);
            RuleRun run = run(surroundings, new RelayRule(announced, order), shared, validation, bytes);
            for (int source = 0; source < 20; source++) {
                Spread expected = kernel.from(source);
                Spread actual = run.from(source);
                assertArrayEquals(expected.arrivalMicros(), actual.arrivalMicros(), variant + " from " + source);
                assertEquals(expected.copies(), actual.copies());
            }
        }
    }

    @Test
    void chunksAreForwardedAsTheyArrive() {
        Surroundings line = on(FixedDelays.of(3, "AB 10", "BC 20"));
        int bytes = 4 * CHUNK;
        assertArrayEquals(
                new long[] {0, bytes + 10_000, 2 * bytes + 35_000},
                run(line, rule("flood"), false, 5_000, bytes).from(0).arrivalMicros());
        assertArrayEquals(
                new long[] {0, bytes + 10_000, bytes + CHUNK + 35_000},
                run(line, rule("tree"), false, 5_000, bytes).from(0).arrivalMicros());
    }

    /** C hears of the message from A after 40 ms, waits 250 ms, and needs 80 ms to fetch it. */
    @Test
    void aPeerFetchesWhatItsParentWithholds() {
        FixedDelays network = FixedDelays.of(4, "AB 10", "BC 10", "AC 40", "CD 10");
        Spread honest = run(on(network), rule("tree"), false, 0, 0).from(0);
        assertArrayEquals(new long[] {0, 10_000, 20_000, 30_000}, honest.arrivalMicros());
        assertEquals(0, honest.requests());
        Spread withheld = run(on(network, 1), rule("tree"), false, 0, 0).from(0);
        assertArrayEquals(new long[] {0, 10_000, 370_000, 380_000}, withheld.arrivalMicros());
        assertEquals(1, withheld.requests());
        assertEquals(3, withheld.copies());
    }

    @Test
    void smallMessagesTakeTheFastestPathsIncludingValidation() {
        Surroundings surroundings = on(FixedDelays.random(40, 4, 1_000, true, 1));
        Spread flood = run(surroundings, rule("flood"), false, 50_000, 0).from(7);
        Spread tree = run(surroundings, rule("tree"), false, 50_000, 0).from(7);
        for (int peer = 0; peer < 40; peer++) {
            assertEquals((double) flood.arrivalMicros()[peer], (double) tree.arrivalMicros()[peer], 1_000);
        }
        assertEquals(39, tree.copies());
        assertTrue(flood.copies() > 5 * tree.copies());
    }

    @ParameterizedTest
    @ValueSource(strings = {"announce", "gossip", "square-root", "tree"})
    void noticesReachEveryPeerThatAFloodReaches(String name) {
        Surroundings surroundings = on(
                FixedDelays.random(60, 3, 1, true, 2), IntStream.range(30, 60).toArray());
        for (int source : new int[] {0, 1, 59}) {
            Spread flood = run(surroundings, rule("flood"), false, 0, 100_000).from(source);
            Spread spread =
                    run(surroundings, rule(name), source == 1, 0, 100_000).from(source);
            for (int peer = 0; peer < 60; peer++) {
                assertEquals(flood.arrivalMicros()[peer] == Spread.NEVER, spread.arrivalMicros()[peer] == Spread.NEVER);
            }
            assertTrue(spread.copies() <= flood.copies());
        }
    }

    @Test
    void aSourceAlsoSendsToItsOutburst() {
        FixedDelays network = FixedDelays.of(3, "AB 10", "BC 20");
        network.micros()[0][2] = 5_000;
        network.micros()[2][0] = 5_000;
        Surroundings surroundings = on(network).withOutbursts(source -> new int[] {2});
        assertEquals(5_000, run(surroundings, rule("tree"), false, 0, 0).from(0).arrivalMicros()[2]);
        assertEquals(
                15_000, run(surroundings, rule("announce"), false, 0, 0).from(0).arrivalMicros()[2]);
    }
}
