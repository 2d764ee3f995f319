package egoist.sim.run;

import egoist.cli.StatusLine;
import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.realtime.LiveModule;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.NoteKind;
import egoist.sim.run.live.LivePlan;
import egoist.sim.run.verify.LiveVerification;
import egoist.sim.store.SimulationKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

/**
 * Runs all simulations of an experiment, shows their progress, and writes their results to the result folder. Normally
 * they run in a single round. With {@code --until-ci}, further rounds add random seeds until the confidence intervals
 * are narrow enough.
 */
public final class SweepRun {
    private final RunSpec spec;
    private final Grid grid;
    private final SimulationKeys keys;
    private final RunFolder folder;
    private final Engine engine;
    private final PrintWriter err;
    private final boolean quiet;
    private final boolean failFast;
    private final double checkpointSeconds;
    private List<Simulation> simulations = List.of();
    private List<Summary.Row> rows = List.of();
    private boolean complete;
    private final Speed speed = new Speed();
    private Preparation preparation = round -> {};

    /** Stores results of a round's simulations that need not be run. */
    interface Preparation {
        void before(List<Simulation> round) throws IOException;
    }

    /**
     * Prepares the run.
     *
     * @param failFast whether the first failed simulation ends the run
     * @param checkpointSeconds the real time between checkpoints of a simulation; 0 for none
     */
    public SweepRun(
            RunSpec spec,
            Grid grid,
            SimulationKeys keys,
            RunFolder folder,
            Engine engine,
            PrintWriter err,
            boolean quiet,
            boolean failFast,
            double checkpointSeconds) {
        this.spec = spec;
        this.grid = grid;
        this.keys = keys;
        this.folder = folder;
        this.engine = engine;
        this.err = err;
        this.quiet = quiet;
        this.failFast = failFast;
        this.checkpointSeconds = checkpointSeconds;
    }

    /**
     * Takes the results of live simulations from an earlier run, instead of running them.
     *
     * @param cause continues the error for a missing result
     */
    public void takeLiveSimulationsFrom(LiveVerification earlier, String cause) {
        preparation = round -> earlier.supply(round, folder.store(), cause);
    }

    /**
     * Returns the simulations of the most recent round. A run has several rounds only if {@code --until-ci} adds seeds.
     */
    public List<Simulation> simulations() {
        return simulations;
    }

    /** Returns the summary of the results as of the most recent round of seeds. */
    public List<Summary.Row> rows() {
        return rows;
    }

    /** Returns the label of the policy that cost ratios refer to. */
    public String reference() {
        return grid.scenarios().values().iterator().next().reference();
    }

    /** Returns the measured speed of the simulations. */
    public Speed speed() {
        return speed;
    }

    /** Returns whether every simulation of the last round was run, successfully or not. */
    public boolean complete() {
        return complete;
    }

    /**
     * Runs the sweep, including any further seeds that {@code --until-ci} requires. Returns early if the run is
     * interrupted.
     */
    public void run(Interruption interruption) throws IOException {
        SeedsUntil until = new SeedsUntil(spec.untilCi(), spec.mostSeeds());
        Map<Grid.Setting, Integer> seeds = Map.of();
        while (true) {
            simulations = spec.simulations(grid, seeds);
            preparation.before(simulations);
            round(interruption);
            rows = folder.summary(reference());
            folder.declareOutcomes();
            if (spec.untilCi() == 0
                    || interruption.happened()
                    || !folder.failures().isEmpty()
                    || !folder.failedMeasures().isEmpty()
                    || folder.lacksAskedMeasure()) {
                return;
            }
            ResultFolder results = new ResultFolder(folder.directory());
            ComparisonResult result = FolderComparisons.stored(results, note -> {})
                    .orElseGet(() -> FolderComparisons.of(
                            results, FolderComparisons.defaultComparison(results), Ranking.LEVEL, 0));
            Map<Grid.Setting, Integer> more = until.next(grid, result, seeds);
            if (more.equals(seeds)) {
                noteWide(until, result);
                return;
            }
            seeds = more;
        }
    }

    private void round(Interruption interruption) throws IOException {
        int columns = Integer.getInteger("egoist.terminal", 0);
        int[] twins = grid.twins(simulations);
        List<String> outdated =
                folder.store().ranOnOtherNodes(LiveModule::driver, LivePlan.keys(grid, simulations, keys));
        for (String key : outdated) {
            folder.store().forget(key);
        }
        if (!outdated.isEmpty() && !quiet) {
            Terminal.say(
                    err,
                    "note: the node's code has changed, so "
                            + (outdated.size() == 1
                                    ? "1 live simulation runs"
                                    : outdated.size() + " live simulations run")
                            + " again");
            err.flush();
        }
        List<Simulation> toRun = simulations.stream()
                .filter(simulation -> twins[simulation.index()] == simulation.index()
                        && !folder.store().has(keys.key(simulation)))
                .toList();
        if (!engine.isLocal() && toRun.stream().map(grid::scenario).anyMatch(RawFiles::hasDeliveries)) {
            throw new UserError(
                    "'messages.deliveries' writes to the disk of the machine that runs a simulation, so it cannot"
                            + " run on Spark; use --shard and 'egoist sim merge', or turn it off");
        }
        LivePlan live = engine.livePlan(grid, toRun);
        if (!live.simulations().isEmpty()) {
            // In a clone this may start a build, which should fail before any simulation has run, and not disturb one.
            folder.store().runOn(LiveModule.driver(), LivePlan.keys(grid, toRun, keys));
        }
        TimeLeft timeLeft = new TimeLeft(grid, toRun, engine.atOnceInAll(), live);
        Map<Simulation, Double> took = DryRun.took(grid, keys, folder.store());
        timeLeft.ranEarlier(took);
        StatusLine status = new StatusLine(
                err, columns, !System.getenv().getOrDefault("TERM", "dumb").equals("dumb"));
        ProvisionalValues values = new ProvisionalValues(folder.comparison());
        try (AwakeClock clock = new AwakeClock(new Stopwatch()::seconds);
                Progress progress = new Progress(status, simulations.size(), timeLeft, values, quiet, clock::seconds)) {
            RunWatch watch = new RunWatch(
                    grid, progress, speed, folder.store(), keys, checkpointSeconds, new Stopwatch()::seconds);
            interruption.during(progress::close, watch::hasSimulationsToSave);
            Shortcuts shortcuts = new Shortcuts(spec, grid, toRun, engine);
            progress.adviseIfLong(shortcuts.seconds(took), seconds -> shortcuts.advice(seconds, columns));
            clock.everySecond(progress::report);
            Engine.Work work = new Engine.Work(spec, grid, simulations, twins, folder.store(), keys, watch);
            complete = engine.run(
                    work, folder.begin(progress::done, progress::finished, failFast ? engine::stop : () -> {}));
        }
    }

    private void noteWide(SeedsUntil until, ComparisonResult result) {
        long wide = result.entries()
                .filter(entry -> entry.mean().count() > 0 && !until.narrow(entry.mean()))
                .count();
        if (wide > 0) {
            folder.note(NoteKind.FEW_SEEDS.note(
                    wide + " of " + result.entries().count() + " means have a wider interval than requested after "
                            + spec.mostSeeds() + " seeds; raise --max-seeds"));
        }
        long incomplete =
                result.entries().filter(entry -> entry.mean().count() == 0).count();
        if (incomplete > 0) {
            folder.note(NoteKind.FEW_SEEDS.note("--until-ci added no seeds for " + incomplete + " of "
                    + result.entries().count() + " means, because some of their seeds have no finite value"));
        }
    }
}
