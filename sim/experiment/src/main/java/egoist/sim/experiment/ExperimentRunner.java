package egoist.sim.experiment;

import egoist.config.InvalidProgramException;
import egoist.io.FullHeap;
import egoist.protocol.parameter.RefusalException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the simulations of an experiment on a thread pool. It delivers the results in the order in which the simulations
 * are listed, not in the order in which they finish, so the output does not depend on the number of threads.
 *
 * <p>Some policies, such as a full mesh, ignore the configured number of links per peer. Simulations that differ only
 * in that number are then run once, and share the result.
 */
public final class ExperimentRunner {
    private final int threads;
    private final UnaryOperator<List<Simulation>> order;
    private final AtomicBoolean stopped = new AtomicBoolean();

    public ExperimentRunner(int threads) {
        this(threads, UnaryOperator.identity());
    }

    /** @param order puts simulations into the order in which they start */
    public ExperimentRunner(int threads, UnaryOperator<List<Simulation>> order) {
        this.threads = threads;
        this.order = order;
    }

    /**
     * Receives progress and results, always on the thread that called {@link #run}.
     */
    public interface Listener {
        /**
         * Reports how many simulations are done. A simulation's {@link #result} may follow later, after those of
         * earlier simulations.
         */
        void done(int simulations, int total);

        /**
         * Delivers the result of the next simulation. Results come in the order in which the experiment lists its
         * simulations, not in the order in which they finish.
         */
        void result(SimulationResult result);

        /** Reports a result as soon as its simulation has finished. {@link #result} delivers it again. */
        default void finished(SimulationResult result) {}

        /** Reports a failed simulation, which will have no result. */
        void failed(Simulation simulation, RuntimeException cause);
    }

    private record Outcome(
            int index,
            @Nullable SimulationResult simulationResult,
            @Nullable RuntimeException failure) {}

    /**
     * Asks the running simulations to stop; {@link #run} then returns early with the results it has. May be called from
     * any thread.
     */
    public void stop() {
        stopped.set(true);
    }

    /**
     * Runs all simulations.
     *
     * @param twinOf for each simulation the index of the earlier simulation with the same outcome, or its own index
     * @return whether every simulation was run
     */
    public boolean run(List<Simulation> simulations, int[] twinOf, SimulationRunner simulationRun, Listener listener) {
        return run(simulations, twinOf, simulationRun, listener, simulation -> false, 1);
    }

    /**
     * Runs all simulations, some of them only after all others have ended.
     *
     * @param last selects the simulations that must not share the processors with the others; they start in order of
     *     seed
     * @param lastAtOnce the number of threads for those simulations
     * @return whether every simulation was run
     */
    public boolean run(
            List<Simulation> simulations,
            int[] twinOf,
            SimulationRunner simulationRun,
            Listener listener,
            Predicate<Simulation> last,
            int lastAtOnce) {
        List<Simulation> originals = simulations.stream()
                .filter(simulation -> twinOf[simulation.index()] == simulation.index())
                .toList();
        List<Simulation> first =
                order.apply(originals.stream().filter(last.negate()).toList());
        CountDownLatch firstEnded = new CountDownLatch(first.size());
        BlockingQueue<Future<Outcome>> outcomes = new LinkedBlockingQueue<>();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        ExecutorService lastPool = Executors.newFixedThreadPool(lastAtOnce);
        try {
            CompletionService<Outcome> completion = new ExecutorCompletionService<>(pool, outcomes);
            for (Simulation simulation : first) {
                completion.submit(() -> {
                    try {
                        return attempt(simulation, simulationRun);
                    } finally {
                        firstEnded.countDown();
                    }
                });
            }
            CompletionService<Outcome> lastCompletion = new ExecutorCompletionService<>(lastPool, outcomes);
            for (Simulation simulation : originals.stream()
                    .filter(last)
                    .sorted(Comparator.comparingInt(Simulation::seed))
                    .toList()) {
                lastCompletion.submit(() -> {
                    firstEnded.await();
                    return attempt(simulation, simulationRun);
                });
            }
            return collect(simulations, twinOf, completion, originals.size(), listener);
        } finally {
            stop();
            pool.shutdownNow();
            lastPool.shutdownNow();
        }
    }

    private Outcome attempt(Simulation simulation, SimulationRunner simulationRun) {
        try {
            SimulationResult result = stopped.get() ? null : simulationRun.run(simulation, stopped::get);
            return new Outcome(simulation.index(), result, null);
        } catch (RuntimeException | Error e) {
            // The memory of this simulation is free again, so the others may still fit.
            if (FullHeap.caused(e)) {
                String remedy = threads > 1 ? ", or use fewer threads (-j)" : "";
                return new Outcome(simulation.index(), null, new RefusalException(FullHeap.message() + remedy, e));
            } else if (e instanceof RuntimeException failure) {
                // The signal that stops a run may also have ended the user's program. A real error recurs on resuming.
                boolean ended = failure instanceof InvalidProgramException && stopped.get();
                return new Outcome(simulation.index(), null, ended ? null : failure);
            }
            throw e;
        }
    }

    private boolean collect(
            List<Simulation> simulations,
            int[] twinOf,
            CompletionService<Outcome> completion,
            int started,
            Listener listener) {
        Map<Integer, List<Integer>> twins = new HashMap<>();
        for (int index = 0; index < twinOf.length; index++) {
            twins.computeIfAbsent(twinOf[index], original -> new ArrayList<>()).add(index);
        }
        SimulationResult[] waiting = new SimulationResult[simulations.size()];
        boolean[] settled = new boolean[simulations.size()];
        int next = 0;
        int done = 0;
        for (int i = 0; i < started; i++) {
            Outcome outcome = take(completion);
            for (int index : twins.getOrDefault(outcome.index(), List.of())) {
                settled[index] = outcome.simulationResult() != null || outcome.failure() != null;
                waiting[index] = outcome.simulationResult() == null
                        ? null
                        : outcome.simulationResult().as(simulations.get(index));
                done += settled[index] ? 1 : 0;
                if (waiting[index] != null) {
                    listener.finished(waiting[index]);
                }
            }
            if (outcome.failure() != null) {
                listener.failed(simulations.get(outcome.index()), outcome.failure());
            } else if (outcome.simulationResult() != null) {
                listener.done(done, simulations.size());
            }
            for (; next < simulations.size() && settled[next]; next++) {
                deliver(waiting, next, listener);
            }
        }
        for (; next < simulations.size(); next++) {
            deliver(waiting, next, listener);
        }
        return done == simulations.size();
    }

    private static void deliver(@Nullable SimulationResult[] waiting, int index, Listener listener) {
        SimulationResult result = waiting[index];
        if (result != null) {
            listener.result(result);
            waiting[index] = null;
        }
    }

    /** Waits for the next outcome. An interrupt of this thread stops the running simulations. */
    private Outcome take(CompletionService<Outcome> completion) {
        while (true) {
            try {
                return completion.take().get();
            } catch (InterruptedException e) {
                stop();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a simulation failed unexpectedly: " + e.getCause(), e.getCause());
            }
        }
    }
}
