package egoist.sim.experiment;

import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.engine.Setting;
import egoist.sim.history.HistoryWriter;
import egoist.sim.realtime.Journals;
import egoist.sim.realtime.LiveDriver;
import egoist.sim.realtime.LiveSimulation;
import egoist.sim.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulation in mode {@code live}, in which the peers use real sockets and real time. A {@link LiveRunner}
 * runs them. While they run, this record receives callbacks. It
 * passes events and snapshots of the peers' state to the measuring code ({@link Observations}), and reports the
 * simulation's progress to a {@link SimulationWatch}.
 */
record LiveRun(
        Simulation simulation,
        Stage stage,
        Observations observations,
        SimulationWatch watch,
        SimulationRecorder recorder,
        BooleanSupplier stopped,
        long durationMicros)
        implements LiveDriver.Watcher {

    /**
     * The position of a run within its simulation. If some peers cheat, a simulation first runs with honest peers for
     * comparison.
     */
    enum Stage {
        ONLY,
        BASELINE,
        AFTER_BASELINE
    }

    /** Returns the peers at the end, or null if the run was stopped. Only a finished run of nodes leaves journals. */
    @Nullable
    ObservedPeers run(Scenario scenario, Setting setting, LiveRunner runner) {
        try {
            Path kept = stage == Stage.BASELINE ? null : watch.journals(simulation);
            Journals journals = new Journals(kept == null ? Files.createTempDirectory("egoist-live") : kept);
            journals.delete();
            Files.createDirectories(journals.folder());
            ObservedPeers end = null;
            try {
                LiveSimulation live = new LiveSimulation(
                        scenario, setting, setting.conditions(), journals, observations.readsViews());
                end = runner.run(simulation, live, this);
                return end;
            } finally {
                if (end == null || kept == null || scenario.partialViews()) {
                    journals.delete();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean advanced(long nowMicros) {
        long beforeMicros = stage == Stage.AFTER_BASELINE ? durationMicros : 0;
        watch.ranLive(simulation, beforeMicros + nowMicros, stage == Stage.ONLY ? durationMicros : 2 * durationMicros);
        return !stopped.getAsBoolean();
    }

    @Override
    public void happened(OverlayEvent event) {
        observations.happened(event);
        HistoryWriter history = recorder.history();
        if (history != null) {
            history.accept(event);
        }
        if (event.kind() == OverlayEvent.Kind.LEAVE) {
            recorder.left(event.peer(), event.timeMicros());
        }
    }

    @Override
    public void recorded(int peer, long atMicros, String name, double value) {
        recorder.recorded(peer, atMicros, name, value);
    }

    @Override
    public void happenedBack(OverlayEvent event) {
        HistoryWriter history = recorder.history();
        if (history != null) {
            history.back().accept(event);
        }
    }

    @Override
    public void sample(long atMicros, ObservedPeers peers) {
        observations.sample(atMicros, peers);
    }

    @Override
    public void check(long atMicros, ObservedPeers peers) {
        observations.check(atMicros, peers);
    }
}
