package egoist.sim.engine;

import static egoist.sim.engine.Simulations.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.Timer;
import egoist.sim.harness.Underlay;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that processing flooded announcements in batches gives the same results as simulating every event, with link
 * delays that the random runs of {@link TwoEnginesTest} do not cover.
 */
class FloodBatchTest {
    /** A network in which every link has one of four equally spaced delays. */
    private record Delays(FloodWorkload workload, int leastMicros, int stepMicros) implements Underlay {
        @Override
        public int oneWayMicros(int from, int to, long atMicros) {
            return leastMicros + stepMicros * ((from + 3 * to) % 4);
        }

        @Override
        public boolean steady() {
            return true;
        }

        @Override
        public long wakeMicros(int peer, Timer timer, long dueMicros) {
            return workload.wakeMicros(peer, timer, dueMicros);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "copies that take no time, 100, 5, 0, 1, 30",
        "copies within one step of a flood, 100, 5, 10, 15, 30",
        "more arrivals at one moment than a batch holds, 500, 40, 20000, 0, 1",
        "floods that last longer than arrivals are kept, 100, 3, 600000, 200000, 30"
    })
    void batchesMatchThePlainEngine(String what, int peers, int degree, int leastMicros, int stepMicros, int seconds) {
        FloodWorkload workload = new FloodWorkload(peers, degree, 1, 5 * SECOND, false);
        Delays delays = new Delays(workload, leastMicros, stepMicros);
        try (Simulator plain = simulator(delays, false);
                Simulator quick = simulator(delays, true)) {
            plain.run(workload.startMicros + seconds * SECOND);
            quick.run(workload.startMicros + seconds * SECOND);
            assertEquals(plain.traceHash(), quick.traceHash(), what);
            assertEquals(plain.delivery.repeats(), quick.delivery.repeats(), what);
            assertEquals(TwoEngines.state(plain), TwoEngines.state(quick), what);
            assertTrue(4 * quick.state().delivery().batchedEvents() > quick.events(), "batches took part");
        }
    }

    private static Simulator simulator(Delays delays, boolean quick) {
        FloodWorkload workload = delays.workload();
        Setting usual = workload.withQuick(quick).setting();
        Simulator simulator =
                new Simulator(usual.config(), usual.peers(), delays, workload, usual.seeds(), usual.options());
        simulator.run(1);
        for (int peer = 0; peer < usual.peers(); peer++) {
            simulator.impose(peer, workload.wiring(peer));
        }
        return simulator;
    }
}
