package egoist.sim.experiment;

import egoist.config.InvalidProgramException;
import egoist.sim.history.HistoryWriter;
import egoist.sim.history.RecordListener;
import egoist.sim.measure.Measured;
import egoist.sim.result.RecordNames;
import egoist.sim.scenario.Scenario;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Receives the custom measurements that a user's policy records during one simulation. It adds each value to the
 * summary statistics ({@link RecordStatistics}), and also writes the value to the simulation's event log if one is
 * kept. At a checkpoint it saves the statistics and the length of the log, so that a resumed simulation can continue
 * both.
 */
final class SimulationRecorder implements RecordListener {
    private final @Nullable HistoryWriter history;
    private RecordStatistics statistics;

    /** @param history null if none is kept */
    SimulationRecorder(Scenario scenario, Simulation simulation, @Nullable HistoryWriter history) {
        this.history = history;
        this.statistics = new RecordStatistics(
                simulation.peers(),
                SimulationHistory.timing(scenario),
                RecordStatistics.addedMicros(scenario, simulation));
    }

    @Nullable
    HistoryWriter history() {
        return history;
    }

    @Override
    public void recorded(int peer, long atMicros, String name, double value) {
        if (!statistics.has(name) && RecordNames.isReserved(name)) {
            throw new InvalidProgramException(RecordNames.clash(name));
        }
        statistics.add(peer, atMicros, name, value);
        if (history != null) {
            history.recorded(peer, atMicros, name, value);
        }
    }

    @Override
    public void left(int peer, long atMicros) {
        statistics.left(peer, atMicros);
    }

    /** Adds the present state to that of a checkpoint. */
    void saveIn(ObservationState checkpoint) {
        checkpoint.records = statistics;
        if (history != null) {
            checkpoint.historyBytes = history.sync();
        }
    }

    /** Continues from a checkpoint, or changes nothing if its history is damaged. */
    void resume(ObservationState checkpoint) throws IOException {
        if (history != null) {
            history.resume(checkpoint.historyBytes);
        }
        statistics = Objects.requireNonNull(checkpoint.records);
    }

    /** Completes the history, and returns the result with the measures of the records. */
    SimulationResult finish(SimulationResult run) {
        for (Measured measured : run.measures()) {
            if (statistics.has(measured.name())) {
                throw new InvalidProgramException(RecordNames.clash(measured.name()));
            }
        }
        if (history != null) {
            history.sync();
        }
        return run.with(statistics.finish());
    }
}
