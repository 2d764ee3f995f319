package egoist.sim.run;

import egoist.protocol.parameter.Durations;
import egoist.sim.checkpoint.CheckpointFile;
import egoist.sim.engine.Simulator;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationWatch;
import egoist.sim.game.GameWatch;
import egoist.sim.store.SimulationKeys;
import egoist.sim.store.SimulationStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the events of running simulations and passes them on to the progress display. It also decides when each
 * simulation saves a checkpoint, and tells the simulation where to write its checkpoint and logs.
 */
final class RunWatch implements SimulationWatch {
    /**
     * The interval between a simulation's reports of progress. It may take 100,000 steps a second, too many to report
     * each.
     */
    private static final double REPORT_SECONDS = 0.1;

    private final Grid grid;
    private final Progress progress;
    private final Speed speed;
    private final SimulationStore store;
    private final SimulationKeys keys;
    private final double everySeconds;
    private final DoubleSupplier clock;

    /** The time of each simulation's next checkpoint, by simulation index. */
    private final Map<Integer, Double> dueSeconds = new ConcurrentHashMap<>();

    /** By simulation index, whether its simulated time is to be reported again. */
    private final Map<Integer, BooleanSupplier> reportsDue = new ConcurrentHashMap<>();

    /**
     * The simulations that are being prepared or saved. Their interval begins after their next step, because a
     * checkpoint that takes longer than the interval would otherwise leave no time to simulate.
     */
    private final Set<Integer> held = ConcurrentHashMap.newKeySet();

    /**
     * Creates the observer of running simulations.
     *
     * @param everySeconds the real time between checkpoints of a simulation; 0 for no checkpoints
     * @param clock gives the real time in seconds
     */
    RunWatch(
            Grid grid,
            Progress progress,
            Speed speed,
            SimulationStore store,
            SimulationKeys keys,
            double everySeconds,
            DoubleSupplier clock) {
        this.grid = grid;
        this.progress = progress;
        this.speed = speed;
        this.store = store;
        this.keys = keys;
        this.everySeconds = everySeconds;
        this.clock = clock;
    }

    @Override
    public void ranElsewhere(Simulation simulation, double seconds) {
        progress.ranElsewhere(simulation, seconds);
    }

    @Override
    public void began(Simulation simulation) {
        progress.began(simulation);
    }

    @Override
    public void ended(Simulation simulation) {
        dueSeconds.remove(simulation.index());
        held.remove(simulation.index());
        reportsDue.remove(simulation.index());
        progress.ended(simulation);
    }

    /** Returns an observer that reports the progress of a simulation's game at a limited rate. */
    @Override
    public GameWatch game(Simulation simulation) {
        BooleanSupplier due = pauses();
        return game -> {
            if (due.getAsBoolean()) {
                progress.played(simulation, game);
            }
        };
    }

    @Override
    public BooleanSupplier pauses() {
        return new BooleanSupplier() {
            private double nextSeconds;

            @Override
            public boolean getAsBoolean() {
                double now = clock.getAsDouble();
                if (now < nextSeconds) {
                    return false;
                }
                nextSeconds = now + REPORT_SECONDS;
                return true;
            }
        };
    }

    @Override
    public void simulated(Simulation simulation, long nowMicros, int before, int runs) {
        long duration = durationMicros(simulation);
        if (reportsDue.computeIfAbsent(simulation.index(), index -> pauses()).getAsBoolean() || nowMicros >= duration) {
            progress.simulated(simulation, nowMicros, before, runs);
        }
    }

    @Override
    public void spread(Simulation simulation, long nowMicros) {
        progress.spread(simulation, nowMicros, durationMicros(simulation));
    }

    private long durationMicros(Simulation simulation) {
        return grid.scenario(simulation).timing().durationMicros();
    }

    /** Returns whether a running simulation would save a checkpoint if it were stopped now. */
    boolean hasSimulationsToSave() {
        return !dueSeconds.isEmpty();
    }

    @Override
    public void advanced(Simulation simulation, Simulator simulator, long durationMicros) {
        speed.advanced(simulation.index(), simulator.messages());
    }

    @Override
    public void measured(Simulation simulation, double cost) {
        progress.measured(simulation, cost / 1000);
    }

    @Override
    public void ranLive(Simulation simulation, long nowMicros, long durationMicros) {
        progress.ranLive(simulation, nowMicros, durationMicros);
    }

    @Override
    public Path journals(Simulation simulation) {
        return store.journals(keys.key(simulation)).folder();
    }

    @Override
    public Path deliveries(Simulation simulation) {
        return store.deliveries(keys.key(simulation));
    }

    @Override
    public Path history(Simulation simulation) {
        return store.history(keys.key(simulation));
    }

    @Override
    public void observed(Simulation simulation) {
        speed.paused(simulation.index());
    }

    @Override
    public @Nullable CheckpointFile checkpoint(Simulation simulation) {
        if (everySeconds == 0) {
            return null;
        }
        dueSeconds.put(simulation.index(), Double.POSITIVE_INFINITY);
        held.add(simulation.index());
        String key = keys.key(simulation);
        return new CheckpointFile(store.checkpoint(key), key);
    }

    @Override
    public boolean due(Simulation simulation) {
        if (held.remove(simulation.index())) {
            dueSeconds.put(simulation.index(), clock.getAsDouble() + everySeconds);
        }
        Double due = dueSeconds.get(simulation.index());
        if (due == null || clock.getAsDouble() < due) {
            return false;
        }
        held.add(simulation.index());
        return true;
    }

    @Override
    public void stopped(Simulation simulation, CheckpointFile file, long nowMicros) {
        progress.say(simulation + " was saved at " + rounded(nowMicros));
    }

    @Override
    public void resumed(Simulation simulation, long nowMicros) {
        progress.resumed(simulation);
        progress.say(simulation + " resumes from a checkpoint at " + rounded(nowMicros));
    }

    /** Formats a time in whole seconds, or in milliseconds during the first ten seconds. */
    private static String rounded(long micros) {
        return Durations.text(micros - micros % (micros < 10_000_000 ? 1000 : 1_000_000));
    }

    @Override
    public void notWritten(Simulation simulation, IOException cause) {
        progress.warn(
                "no checkpoint of " + simulation + ": " + RunFolder.reason(cause) + "; the run continues without one");
    }

    @Override
    public void notUsed(Simulation simulation, IOException cause) {
        progress.warn(cause.getMessage() + "; " + simulation + " starts from the beginning");
    }
}
