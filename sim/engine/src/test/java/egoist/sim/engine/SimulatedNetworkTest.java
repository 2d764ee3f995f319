package egoist.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.Bootstrap;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.harness.Underlay;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SimulatedNetworkTest {
    private static final long SECOND = 1_000_000;

    @Test
    void theFaultCalledNoneLeavesDelaysConstant() {
        for (String name : List.of("none", "loss")) {
            Fault fault = FaultModels.registry().get(name).create(Map.of());
            SimulatedNetwork network =
                    new SimulatedNetwork(new Plane(2, 1), SimulatorOptions.DEFAULT.withFaults(List.of(fault)), 1);
            assertEquals(name.equals("none"), network.constant(), name);
        }
    }

    /** Messages travel independently: a thousand sent at once on one link all take exactly its latency. */
    @Test
    void messagesOnOneLinkDoNotWaitForEachOther() {
        SimulatedNetwork network = network(lossy(0), List.of());
        for (int i = 0; i < 1_000; i++) {
            assertEquals(2_003, network.delayMicros(2, 3, 7));
        }
    }

    @Test
    void lossMatchesTheUnderlayAndIgnoresEarlierMessages() {
        SimulatedNetwork one = network(lossy(0.1), List.of());
        SimulatedNetwork other = network(lossy(0.1), List.of());
        other.delayMicros(5, 6, 0);
        int lost = 0;
        for (int i = 0; i < 50_000; i++) {
            long delay = one.delayMicros(i % 100, i % 77, i);
            assertEquals(delay, other.delayMicros(i % 100, i % 77, i));
            lost += delay == SimulatedNetwork.LOST ? 1 : 0;
        }
        assertEquals(5_000, lost, 300);
    }

    @Test
    void faultsBeginAndEndOnTime() {
        Fault slow = fault("slow", Map.of("from", "10s", "until", "20s", "by", "1s", "peers", "2"));
        Fault pause = fault("pause", Map.of("from", "15s", "until", "25s", "peers", "3"));
        SimulatedNetwork network = network(lossy(0), List.of(slow, pause));
        assertFalse(network.faultActive(10 * SECOND - 1));
        assertEquals(2_003, network.delayMicros(2, 3, 10 * SECOND - 1));
        assertEquals(SECOND + 2_003, network.delayMicros(2, 3, 10 * SECOND));
        assertEquals(0, network.pausedUntilMicros(3, 14 * SECOND));
        assertEquals(25 * SECOND, network.pausedUntilMicros(3, 15 * SECOND));
        assertEquals(0, network.pausedUntilMicros(4, 15 * SECOND));
        assertEquals(2_003, network.delayMicros(2, 3, 20 * SECOND));
        assertTrue(network.faultActive(24 * SECOND));
        assertFalse(network.faultActive(25 * SECOND));
        assertEquals(2_003, network.delayMicros(2, 3, 26 * SECOND));
    }

    @Test
    void aRepeatedMessageHasASecondDelayAndTheNextHasNot() {
        Fault twice = fault("duplicate", Map.of("until", "5s", "probability", 1, "by", "0s"));
        SimulatedNetwork network = network(lossy(0), List.of(twice));
        assertEquals(2_003, network.delayMicros(2, 3, 0));
        assertEquals(2_003, network.repeatMicros());
        assertEquals(2_003, network.delayMicros(2, 3, 6 * SECOND));
        assertEquals(SimulatedNetwork.LOST, network.repeatMicros());
    }

    @Test
    void lookingAheadDoesNotActivateAFault() {
        Fault first = fault("slow", Map.of("from", "3s", "until", "5s", "by", "1ms"));
        Fault second = fault("slow", Map.of("from", "4s", "until", "6s", "by", "10ms"));
        SimulatedNetwork network = network(lossy(0), List.of(first, second));
        for (long at : new long[] {7, 2, 4, 3, 5, 3, 6, 0}) {
            int expected = 2_003 + (at >= 3 && at < 5 ? 1_000 : 0) + (at >= 4 && at < 6 ? 10_000 : 0);
            assertEquals(expected, network.delayMicros(2, 3, at * SECOND), at + " s");
        }
    }

    @Test
    void faultsAlsoAffectTheRoster() {
        SimulatedNetwork network =
                network(lossy(0), List.of(fault("partition", Map.of("until", "5s", "peers", "0-9"))));
        assertEquals(SimulatedNetwork.LOST, network.delayMicros(4, Bootstrap.ID, 0));
        assertEquals(SimulatedNetwork.LOST, network.delayMicros(Bootstrap.ID, 4, 0));
        assertEquals(20_000, network.delayMicros(14, Bootstrap.ID, 0));
        assertEquals(20_000, network.delayMicros(Bootstrap.ID, 4, 6 * SECOND));
    }

    @Test
    void aClockIsExactBeforeADriftAndStaysAheadAfterIt() {
        Fault fast = fault("drift", Map.of("from", "10s", "until", "20s", "ppm", 1000, "peers", "2"));
        Fault slow = fault("drift", Map.of("from", "15s", "until", "30s", "ppm", -500, "peers", "1-2"));
        SimulatedNetwork network = network(lossy(0), List.of(fast, slow));
        assertFalse(network.drifts(3));
        assertEquals(0, network.aheadMicros(2, 10 * SECOND));
        assertEquals(5_000, network.aheadMicros(2, 15 * SECOND));
        assertEquals(10_000 - 2_500, network.aheadMicros(2, 20 * SECOND));
        assertEquals(10_000 - 7_500, network.aheadMicros(2, 40 * SECOND));
        assertEquals(500, network.driftPpm(2, 16 * SECOND));
        assertEquals(0, network.driftPpm(2, 30 * SECOND));
    }

    @Test
    void clocksThatWouldStandStillAreRefused() {
        Fault slow = fault("drift", Map.of("ppm", -200_000));
        SimulatedNetwork network = network(lossy(0), List.of(slow, slow, slow, slow, slow));
        assertThrows(IllegalArgumentException.class, () -> network.drifts(3));
    }

    private static SimulatedNetwork network(Underlay underlay, List<Fault> faults) {
        return new SimulatedNetwork(underlay, SimulatorOptions.DEFAULT.withFaults(faults), 99);
    }

    private static Fault fault(String name, Map<String, ?> values) {
        return FaultModels.registry().get(name).create(values);
    }

    private static Underlay lossy(double probability) {
        return new Underlay() {
            @Override
            public int oneWayMicros(int from, int to, long atMicros) {
                return 1_000 * from + to;
            }

            @Override
            public double lossProbability() {
                return probability;
            }
        };
    }
}
