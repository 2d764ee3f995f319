package egoist.sim.experiment;

import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.engine.Observer;
import egoist.sim.engine.Setting;
import egoist.sim.engine.Simulator;
import egoist.sim.engine.Snapshot;
import egoist.sim.experiment.LiveRun.Stage;
import egoist.sim.history.HistoryLog;
import egoist.sim.history.HistoryWriter;
import egoist.sim.history.RecordListener;
import egoist.sim.messages.UnrepairedMessages;
import egoist.sim.scenario.Scenario;
import java.io.IOException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one simulation in mode {@code protocol}, in which the discrete-event {@link Simulator} delivers every message.
 * It resumes from the last checkpoint if there is one, and then advances in steps of one simulated second, taking
 * measurements as they fall due. After each step it reports its progress to a {@link SimulationWatch}, and writes a
 * checkpoint if one is due or the user has stopped the run.
 */
final class ProtocolRun {
    /** The virtual time between two progress reports to the {@link SimulationWatch}. */
    private static final long STEP_MICROS = 1_000_000;

    private final Simulation simulation;
    private final Observations observations;
    private final Stage stage;

    /** Receives only the simulated time, in every stage. */
    private final SimulationWatch progress;

    /** Receives all else, except from a baseline, which has no checkpoints. */
    private final SimulationWatch watch;

    private @Nullable CheckpointFile file;
    private @Nullable SimulationPublishing messages;
    private @Nullable SimulationRecorder recorder;
    private final Snapshot<ObservationState> snapshot;
    private final Supplier<Simulator> newSimulator;

    ProtocolRun(Simulation simulation, Stage stage, Setting setting, Observations observations, SimulationWatch watch) {
        this(simulation, stage, setting, () -> new Simulator(setting), observations, watch);
    }

    /**
     * Prepares a run.
     *
     * @param newSimulator creates the simulator in its initial state
     */
    ProtocolRun(
            Simulation simulation,
            Stage stage,
            Setting setting,
            Supplier<Simulator> newSimulator,
            Observations observations,
            SimulationWatch watch) {
        this.simulation = simulation;
        this.newSimulator = newSimulator;
        this.observations = observations;
        this.stage = stage;
        this.progress = watch;
        this.watch = stage == Stage.BASELINE ? SimulationWatch.NONE : watch;
        this.snapshot = new Snapshot<>(setting, ObservationState.class);
        if (setting.options().threads() > 1) {
            observations.computeInBackground();
        }
    }

    /** Makes the run carry a simulation's messages. */
    ProtocolRun with(SimulationPublishing own) {
        messages = own;
        return this;
    }

    /** Makes the run report its history and its policies' records. */
    ProtocolRun recording(SimulationRecorder own) {
        recorder = own;
        return this;
    }

    /** Returns the simulator at its end, which the caller must close, or null if the run was stopped. */
    @Nullable
    Simulator run(Scenario.Timing timing, BooleanSupplier stopped) {
        Simulator simulator = simulator();
        boolean finished = false;
        try {
            finished = runToEnd(simulator, timing, stopped);
            return finished ? simulator : null;
        } finally {
            if (!finished) {
                simulator.close();
            }
        }
    }

    /** Restores the simulator from the checkpoint, or creates a new one. */
    Simulator simulator() {
        file = messages == null || messages.allowsCheckpoints() ? watch.checkpoint(simulation) : null;
        if (file != null && file.exists()) {
            try {
                Snapshot.Resumed<ObservationState> resumed = file.read(snapshot::read);
                if (recorder != null) {
                    recorder.resume(resumed.seen());
                }
                observations.resume(resumed.seen());
                watch.resumed(simulation, resumed.simulator().nowMicros());
                return resumed.simulator();
            } catch (IOException e) {
                watch.notUsed(simulation, putAside(file, e));
            }
        }
        return newSimulator.get();
    }

    /** Renames an unusable checkpoint, and returns an exception with the cause and the new name. */
    private static IOException putAside(CheckpointFile file, IOException cause) {
        try {
            return new IOException(cause.getMessage() + "; the file is kept as " + file.putAside(), cause);
        } catch (IOException e) {
            return cause;
        }
    }

    /** Runs the simulation to its end. If it is stopped first, writes a checkpoint (if enabled) and returns false. */
    boolean runToEnd(Simulator simulator, Scenario.Timing timing, BooleanSupplier stopped) {
        UnrepairedMessages beside = messages == null ? null : messages.beside(simulator);
        simulator.reportRecordsTo(recorder == null ? RecordListener.NONE : afterSamples(recorder, timing));
        simulator.reportLinksTo(observations::happened);
        HistoryWriter history = recorder == null ? null : recorder.history();
        HistoryLog log = history == null ? null : simulator.history();
        Observer observer = (atMicros, seen) -> {
            watch.advanced(simulation, seen, timing.durationMicros());
            observations.sample(atMicros, seen);
            watch.observed(simulation);
        };
        BooleanSupplier pauses = progress.pauses();
        // The messages need the links of an exact time, and such a simulation has no checkpoint to pause for.
        LongConsumer advanceLinks = untilMicros -> {
            while (!advance(simulator, untilMicros, timing, observer, pauses)) {
                report(simulator.nowMicros());
            }
        };
        for (long now = simulator.nowMicros(); now < timing.durationMicros(); ) {
            if (stopped.getAsBoolean()) {
                if (file != null && save(simulator)) {
                    watch.stopped(simulation, file, now);
                }
                return false;
            }
            long sampleAt = (now / timing.sampleMicros() + 1) * timing.sampleMicros();
            long periodEnd = now < timing.warmupMicros() ? timing.warmupMicros() : timing.durationMicros();
            simulator.countAheadUntil(Math.min(sampleAt, periodEnd));
            long stepEnd = Math.min((now / STEP_MICROS + 1) * STEP_MICROS, timing.durationMicros());
            if (beside == null) {
                now = advance(simulator, stepEnd, timing, observer, pauses) ? stepEnd : simulator.nowMicros();
            } else if (beside.runUntil(stepEnd, advanceLinks, stopped)) {
                advanceLinks.accept(stepEnd);
                now = stepEnd;
            } else {
                return false;
            }
            if (log != null) {
                HistoryWriter writer = Objects.requireNonNull(history);
                log.drain(event -> writer.accept(afterSample(event, timing)));
                log.drainBack(event -> writer.back().accept(afterSample(event, timing)));
            }
            if (now == stepEnd) {
                watch.advanced(simulation, simulator, timing.durationMicros());
            }
            report(now);
            if (watch.due(simulation)) {
                save(simulator);
            }
        }
        // An application may let more time pass.
        simulator.reportRecordsTo(RecordListener.NONE);
        return true;
    }

    /** Runs the simulation up to a time, with the samples and checks that are due. Returns false if it has paused. */
    private boolean advance(
            Simulator simulator, long untilMicros, Scenario.Timing timing, Observer observer, BooleanSupplier pauses) {
        for (long at = observations.nextCheckMicros(simulator.nowMicros());
                at <= untilMicros;
                at = observations.nextCheckMicros(at)) {
            if (!simulator.run(at, timing.sampleMicros(), observer, pauses)) {
                return false;
            }
            observations.check(at, simulator);
        }
        return simulator.run(untilMicros, timing.sampleMicros(), observer, pauses);
    }

    private void report(long nowMicros) {
        progress.simulated(simulation, nowMicros, stage == Stage.AFTER_BASELINE ? 1 : 0, stage == Stage.ONLY ? 1 : 2);
    }

    /**
     * Moves an event at the time of a sample to the next microsecond. The simulator takes the sample first, whereas the state of a
     * history includes the events of its time.
     */
    private static long afterSample(long micros, Scenario.Timing timing) {
        return micros > 0 && micros % timing.sampleMicros() == 0 ? micros + 1 : micros;
    }

    private static OverlayEvent afterSample(OverlayEvent event, Scenario.Timing timing) {
        return new OverlayEvent(
                afterSample(event.timeMicros(), timing), event.kind(), event.peer(), event.other(), event.cause());
    }

    private static RecordListener afterSamples(RecordListener listener, Scenario.Timing timing) {
        return new RecordListener() {
            @Override
            public void recorded(int peer, long atMicros, String name, double value) {
                listener.recorded(peer, afterSample(atMicros, timing), name, value);
            }

            @Override
            public void left(int peer, long atMicros) {
                listener.left(peer, afterSample(atMicros, timing));
            }
        };
    }

    /** Writes a checkpoint, if enabled, and returns whether that succeeded. */
    private boolean save(Simulator simulator) {
        if (file == null) {
            return false;
        }
        if (recorder != null) {
            recorder.saveIn(observations.seen());
        }
        try {
            file.write(out -> {
                snapshot.write(simulator, observations.seen(), out);
                return simulator;
            });
            return true;
        } catch (IOException e) {
            watch.notWritten(simulation, e);
            return false;
        }
    }
}
