package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.Timer;
import egoist.protocol.overlay.StrongConnectivity;
import egoist.protocol.policy.WiringPolicies;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Peers with partial views may have ids that do not fit into 16 bits. */
class WideIdsTest {
    private static final int PEERS = 66_000;

    private static Simulator simulator(String view, SimulatorOptions options) {
        PeerConfig config = Simulations.config(
                WiringPolicies.registry().get("close-random").create(Map.of()), Map.of("view", view));
        Plane plane = new Plane(PEERS, 1);
        return new Simulator(config, PEERS, plane, plane, new SeedStreams(1), options);
    }

    @Test
    void aTimerKeepsTheHighestIdAndTheLowBitsOfItsIncarnation() {
        long event = IdWidth.WIDE.wakeUp(Timer.REWIRE, 999_999, 4096 + 7);
        assertEquals(Timer.REWIRE.ordinal(), Events.slot(event));
        assertEquals(999_999, IdWidth.WIDE.peer(event));
        assertEquals(7, IdWidth.WIDE.incarnation(event));
    }

    @Test
    void peersOnBothSidesOfTheOldLimitFormOneOverlay() {
        // Among them is the id that stands for the roster of full views, and pairs of ids with the same low 16 bits.
        int[] online = IntStream.concat(IntStream.range(0, 10), IntStream.range(65_530, 65_546))
                .toArray();
        List<ChurnEvent> joins = new ArrayList<>();
        IntStream.of(online).forEach(peer -> joins.add(new ChurnEvent(peer, peer, ChurnEvent.Kind.JOIN)));
        IntStream.concat(IntStream.range(10, 65_530), IntStream.range(65_546, PEERS))
                .forEach(peer -> joins.add(new ChurnEvent(1000 * SECOND, peer, ChurnEvent.Kind.JOIN)));
        try (Simulator simulator = simulator("partial", SimulatorOptions.DEFAULT.withChurn(joins))) {
            simulator.run(65 * SECOND);
            assertEquals(online.length, simulator.presentPeers());
            assertEquals(0, simulator.delivery.strays());
            assertTrue(new StrongConnectivity().stronglyConnected(simulator.overlay(), online));
        }
        assertThrows(IllegalArgumentException.class, () -> simulator("full", SimulatorOptions.DEFAULT));
    }
}
