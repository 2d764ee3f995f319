package egoist.sim.experiment;

import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.engine.Simulator;
import egoist.sim.game.GameWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks through which a running simulation communicates with the command that started it. The simulation
 * reports its progress, asks whether a checkpoint is due, and asks where to write its checkpoints and logs. By default
 * the methods ignore the progress and keep no files.
 *
 * <p>The methods are called on the threads of the simulations, several of which may run at once. An implementation must
 * not change anything that affects the results.
 */
public interface SimulationWatch {
    /** A watch that ignores progress and keeps no checkpoints. */
    SimulationWatch NONE = new SimulationWatch() {};

    /** Called when a simulation starts. It is not called for a simulation whose stored results are reused. */
    default void began(Simulation simulation) {}

    /** Called when a simulation has finished, stopped or failed. */
    default void ended(Simulation simulation) {}

    /** Reports the run time of a simulation that ran on another machine. */
    default void ranElsewhere(Simulation simulation, double seconds) {}

    /** Returns the listener that receives the progress of a simulation in mode {@code game}. */
    default GameWatch game(Simulation simulation) {
        return GameWatch.NONE;
    }

    /** Called when a simulation has advanced. {@code durationMicros} is its total virtual length. */
    default void advanced(Simulation simulation, Simulator simulator, long durationMicros) {}

    /**
     * Returns the condition on which a simulation pauses within a simulated second, to report its progress, save a
     * checkpoint or stop. Among thousands of peers, such a second can take minutes.
     */
    default BooleanSupplier pauses() {
        return () -> false;
    }

    /**
     * Reports the time that a simulation has reached, after each simulated second and at each pause.
     *
     * @param before the number of this simulation's runs that have finished
     * @param runs the number of all its runs; misbehaving peers are compared with a run of honest ones
     */
    default void simulated(Simulation simulation, long nowMicros, int before, int runs) {}

    /** Reports the time up to which messages have spread over the final links of a game. */
    default void spread(Simulation simulation, long nowMicros) {}

    /**
     * Called after the simulation's overlay has been measured for a sample. The time since the last call of
     * {@link #advanced} was spent on that measurement, not on simulating.
     */
    default void observed(Simulation simulation) {}

    /** Reports the mean cost in a simulation's latest epoch or sample, in thousandths of the metric's unit. */
    default void measured(Simulation simulation, double cost) {}

    /** Called several times a second while a simulation runs on real nodes. */
    default void ranLive(Simulation simulation, long nowMicros, long durationMicros) {}

    /** Returns the folder for the journals of a simulation that runs on real nodes, or null to keep none. */
    default @Nullable Path journals(Simulation simulation) {
        return null;
    }

    /** Returns the folder for the raw data of a simulation's messages, or null to keep none. */
    default @Nullable Path deliveries(Simulation simulation) {
        return null;
    }

    /** Returns the folder for the history of a simulation, or null to keep none. */
    default @Nullable Path history(Simulation simulation) {
        return null;
    }

    /** Returns the checkpoint file of a simulation, or null to keep no checkpoints. */
    default @Nullable CheckpointFile checkpoint(Simulation simulation) {
        return null;
    }

    /** Called when a checkpoint was written because the run is stopping. */
    default void stopped(Simulation simulation, CheckpointFile file, long nowMicros) {}

    /** Returns whether the next checkpoint of a simulation is due. Polled repeatedly. */
    default boolean due(Simulation simulation) {
        return false;
    }

    /** Called when a simulation resumes from a checkpoint at the given virtual time. */
    default void resumed(Simulation simulation, long nowMicros) {}

    /** Called when a checkpoint could not be written. The simulation continues. */
    default void notWritten(Simulation simulation, IOException cause) {}

    /** Called when a checkpoint could not be read. The simulation starts from the beginning. */
    default void notUsed(Simulation simulation, IOException cause) {}
}
