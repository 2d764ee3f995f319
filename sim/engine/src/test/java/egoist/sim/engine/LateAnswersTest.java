package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertNull;

import egoist.protocol.PeerConfig;
import egoist.protocol.metric.DelayMetric;
import egoist.protocol.policy.BestResponse;
import egoist.protocol.random.SplitMix64;
import egoist.sim.Effort;
import egoist.sim.harness.Underlay;
import egoist.sim.random.SeedStreams;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the fast path, which predicts replies to pings instead of sending them, in a network where nearly half of all
 * replies are late. A peer adjusts its timeouts after late and punctual replies, so the predicted replies must count
 * too.
 */
class LateAnswersTest {
    private static final int PEERS = Effort.cases(25, 60);

    /** A network in which two of every five pairs of peers are so far apart that replies arrive after the timeout. */
    private record FarAndNear(boolean steady) implements Underlay {
        @Override
        public int oneWayMicros(int from, int to, long atMicros) {
            SplitMix64 pair = new SplitMix64((long) Math.min(from, to) * PEERS + Math.max(from, to));
            return pair.nextInt(45_000) + (pair.nextInt(5) < 2 ? 160_000 : 1_000);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 2s", "true, 6s", "false, 2s", "false, 6s"})
    void bothEnginesRaiseTimeoutsEqually(boolean steady, String period) {
        PeerConfig config = Simulations.config(
                new BestResponse(), new DelayMetric(), Map.of("ping", period, "ping-timeout", "300ms"));
        SimulatorOptions options = SimulatorOptions.DEFAULT.withJoinOver(2 * SECOND);
        assertNull(TwoEngines.difference(
                quick -> new Simulator(
                        config,
                        PEERS,
                        new FarAndNear(steady),
                        new Plane(PEERS, 1),
                        new SeedStreams(1),
                        options.withQuick(quick)),
                30 * SECOND,
                3 * SECOND));
    }
}
