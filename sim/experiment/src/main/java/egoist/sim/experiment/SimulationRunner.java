package egoist.sim.experiment;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A function that runs one simulation to its end and returns the result. {@link ExperimentRunner} calls it on a thread
 * pool for each simulation of an experiment, and so does not need to know how a simulation works. {@link Experiment} is
 * the main implementation.
 */
@FunctionalInterface
public interface SimulationRunner {
    /**
     * Runs the simulation to its end.
     *
     * @param stopped polled regularly; once it is true, the run ends and returns null
     * @throws RuntimeException if the simulation cannot be run; the message is shown to the user
     */
    @Nullable
    SimulationResult run(Simulation simulation, BooleanSupplier stopped);
}
