package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.metric.DelayMetric;
import egoist.protocol.policy.BestResponse;
import egoist.sim.Effort;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the fast path with the plain engine on random protocol settings, churn, loss, jitter and faults. Peers must
 * receive the same inputs in the same order, and have the same state whenever it is inspected.
 *
 * <p>A thousand runs of up to 200 peers: {@code ./mvnw -Pexperiments -pl sim/engine -am verify -Dtest=TwoEnginesTest}. A
 * single run: {@code -Degoist.engines.seed=17}.
 */
class TwoEnginesTest {
    private static final int FEW = Effort.cases(8, 40);
    private static final int CALM_PEERS = Effort.cases(50, 100);

    static LongStream seeds() {
        Long one = Long.getLong("egoist.engines.seed");
        // Seed 158 is always included because it covers the departure of the neighbour with the highest id.
        return one != null
                ? LongStream.of(one)
                : LongStream.concat(LongStream.range(0, Long.getLong("egoist.engines.few", FEW)), LongStream.of(158));
    }

    static LongStream manySeeds() {
        Long one = Long.getLong("egoist.engines.seed");
        return one != null ? LongStream.of(one) : LongStream.range(0, Long.getLong("egoist.engines.seeds", 1000));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theFastPathMatchesThePlainEngine(long seed) {
        TwoEngines run = TwoEngines.of(seed, 50, 60);
        assertNull((seed % 2 == 0 ? run : run.varied()).difference(20 * SECOND));
    }

    /**
     * The fast path predicts the replies to pings ahead of time. Both engines must agree even if a predicted reply
     * would arrive during a fault that has not started yet.
     */
    @Test
    void aFutureFaultIsNotActiveYet() {
        assertNull(TwoEngines.of(5003, 70, 80).difference(80 * SECOND));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theFastPathDoesNotLookBeyondACrash(long seed) {
        Chaos chaos = Chaos.of(seed, 10, 24).withCrashes();
        assertNull(TwoEngines.difference(chaos::simulator, 100 * SECOND, 25 * SECOND), chaos::describe);
    }

    private static TwoEngines calm() {
        return new TwoEngines(
                1,
                CALM_PEERS,
                60,
                Map.of(),
                new BestResponse(),
                new DelayMetric(),
                SimulatorOptions.DEFAULT.withJoinOver(5 * SECOND),
                new TwoEngines.NoisyUnderlay(new Plane(CALM_PEERS, 1), 0, 0));
    }

    @Test
    void countsThatRunAheadAreExactAtTheGivenTime() {
        try (Simulator plain = calm().simulator(false);
                Simulator quick = calm().simulator(true)) {
            quick.countAheadUntil(30 * SECOND);
            plain.run(20 * SECOND);
            quick.run(20 * SECOND);
            assertTrue(quick.messages() > plain.messages());
            for (long second = 30; second < 33; second++) {
                plain.run(second * SECOND);
                quick.run(second * SECOND);
                assertEquals(TwoEngines.state(plain), TwoEngines.state(quick));
            }
        }
    }

    /** In a run without faults, the fast path (the engine that skips events without effect) must skip most events. */
    @Test
    void theFastPathHasFewerEvents() {
        TwoEngines run = calm();
        try (Simulator plain = run.simulator(false);
                Simulator quick = run.simulator(true)) {
            plain.run(60 * SECOND);
            quick.run(60 * SECOND);
            assertEquals(TwoEngines.state(plain), TwoEngines.state(quick));
            assertTrue(3 * quick.events() < plain.events(), quick.events() + " of " + plain.events());
        }
    }

    @Tag("experiment")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("manySeeds")
    void alsoInLargerOverlays(long seed) {
        assertNull(TwoEngines.ofSeries(seed).difference(25 * SECOND));
    }
}
