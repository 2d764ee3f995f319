package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentRunnerTest {
    private static List<Simulation> simulations(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Simulation(i, Point.NONE, 10, "delay", 2, 0, "p" + i, 0))
                .toList();
    }

    private static int[] noTwins(int count) {
        return IntStream.range(0, count).toArray();
    }

    private static SimulationResult simulationResult(Simulation simulation) {
        return new SimulationResult(
                simulation, Map.of(ResultColumn.COST, (double) simulation.index()), simulation.index(), List.of());
    }

    private static final class Recorder implements ExperimentRunner.Listener {
        final List<Integer> results = new ArrayList<>();
        final List<String> failures = new ArrayList<>();
        int lastDone;

        @Override
        public void done(int simulations, int total) {
            lastDone = simulations;
        }

        @Override
        public void result(SimulationResult result) {
            results.add(result.simulation().index());
        }

        @Override
        public void failed(Simulation simulation, RuntimeException cause) {
            failures.add(simulation + ": " + cause.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void deliversResultsInOrderOnAnyNumberOfThreads(int threads) {
        Recorder recorder = new Recorder();
        CountDownLatch last = new CountDownLatch(threads > 1 ? 1 : 0);
        boolean all = new ExperimentRunner(threads)
                .run(
                        simulations(20),
                        noTwins(20),
                        (simulation, stopped) -> {
                            if (simulation.index() == 0) {
                                await(last);
                            }
                            last.countDown();
                            return simulationResult(simulation);
                        },
                        recorder);
        assertTrue(all);
        assertEquals(IntStream.range(0, 20).boxed().toList(), recorder.results);
        assertEquals(20, recorder.lastDone);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void oneFailureDoesNotStopTheOthers() {
        Recorder recorder = new Recorder();
        boolean all = new ExperimentRunner(2)
                .run(
                        simulations(5),
                        noTwins(5),
                        (simulation, stopped) -> {
                            if (simulation.index() == 2) {
                                throw new IllegalArgumentException("no such luck");
                            }
                            return simulationResult(simulation);
                        },
                        recorder);
        assertEquals(List.of(0, 1, 3, 4), recorder.results);
        assertEquals(1, recorder.failures.size());
        assertTrue(recorder.failures.get(0).contains("no such luck"), recorder.failures.get(0));
        assertTrue(all, "a failed cell was run all the same");
    }

    @Test
    void twinsAreRunOnceAndReportedEach() {
        AtomicInteger runs = new AtomicInteger();
        Recorder recorder = new Recorder();
        new ExperimentRunner(2)
                .run(
                        simulations(4),
                        new int[] {0, 1, 0, 1},
                        (simulation, stopped) -> {
                            runs.incrementAndGet();
                            return simulationResult(simulation);
                        },
                        recorder);
        assertEquals(2, runs.get());
        assertEquals(List.of(0, 1, 2, 3), recorder.results);
    }

    @Test
    void stoppingKeepsWhatIsFinished() {
        ExperimentRunner runner = new ExperimentRunner(1);
        Recorder recorder = new Recorder();
        boolean all = runner.run(
                simulations(10),
                noTwins(10),
                (simulation, stopped) -> {
                    if (simulation.index() == 3) {
                        runner.stop();
                    }
                    return stopped.getAsBoolean() ? null : simulationResult(simulation);
                },
                recorder);
        assertFalse(all);
        assertEquals(List.of(0, 1, 2), recorder.results);
    }
}
