package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.overlay.StrongConnectivity;
import egoist.sim.fault.FaultModels;
import egoist.sim.random.SeedStreams;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the bounds for an overlay with the default timers in which four peers of five are hidden. */
class HiddenPeersTest {
    private static final int PEERS = 25;

    /** Returns the control traffic of the five minutes after the warm-up, in which every pair must have a path. */
    private static long bits(String hidden) {
        PeerConfig config = PeerRecipe.bestResponse(5).config();
        Plane plane = new Plane(PEERS, 1);
        SimulatorOptions options = SimulatorOptions.DEFAULT.withFaults(List.of(FaultModels.registry()
                .get("hidden")
                .create(Map.of("peers", hidden))
                .among(PEERS)));
        int[] all = IntStream.range(0, PEERS).toArray();
        try (Simulator simulator = new Simulator(config, PEERS, plane, plane, new SeedStreams(1), options)) {
            simulator.run(420 * SECOND);
            long before = simulator.traffic().bits();
            simulator.run(
                    720 * SECOND,
                    10 * SECOND,
                    (now, seen) ->
                            assertTrue(new StrongConnectivity().stronglyConnected(seen.overlay(), all), "at " + now),
                    () -> false);
            return simulator.traffic().bits() - before;
        }
    }

    @Test
    void allPairsHaveAPathAndControlTrafficDoesNotRise() {
        long none = bits("0%");
        long hidden = bits("80%");
        assertTrue(hidden <= none, hidden + " bits against " + none);
    }
}
