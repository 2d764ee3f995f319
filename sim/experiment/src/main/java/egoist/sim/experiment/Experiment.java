package egoist.sim.experiment;

import egoist.protocol.metric.Metric;
import egoist.protocol.policy.preference.Preference;
import egoist.sim.application.ApplicationContext;
import egoist.sim.engine.ObservedPeers;
import egoist.sim.engine.Setting;
import egoist.sim.game.EpochSample;
import egoist.sim.game.GameConfig;
import egoist.sim.game.GameWatch;
import egoist.sim.group.Membership;
import egoist.sim.history.HistoryWriter;
import egoist.sim.history.Measure;
import egoist.sim.history.StoredHistory;
import egoist.sim.measure.Measured;
import egoist.sim.network.NetworkInstance;
import egoist.sim.realtime.Journals;
import egoist.sim.realtime.LiveSimulation;
import egoist.sim.result.Note;
import egoist.sim.scenario.Mode;
import egoist.sim.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the individual simulations of an experiment. For each simulation, it gets the network for the random seed,
 * prepares the neighbour selection policy, runs the peers, and collects the measurements in a {@link SimulationResult}.
 *
 * <p>The scenario's mode determines how the peers run. {@link GameRun} lets them choose links in turn without messages.
 * {@link TimedRun} simulates every message, or runs them on real sockets.
 */
public final class Experiment implements SimulationRunner {
    /**
     * A run on a full mesh, in which every peer links to all others, logs its changes of links only if the number of
     * links per peer is below this limit.
     */
    private static final int SMALL_MESH = 10;

    /** Up to this size, a simulation usually polls within a second whether it has been stopped. */
    private static final int SHORT_STEP_PEERS = 2000;

    private final Grid grid;
    private final NetworkCache networks;
    private final SimulationWatch watch;
    private final int threads;
    /** The number of simulations that are in progress or have not started yet. */
    private final AtomicInteger left;

    private final LiveRunner live;

    /**
     * Prepares an experiment that gives each simulation one thread.
     *
     * @param simulations the simulations that will be run, once each
     */
    public Experiment(Grid grid, List<Simulation> simulations) {
        this(grid, simulations, 1, SimulationWatch.NONE);
    }

    /**
     * Prepares an experiment that shares threads between simulations. When fewer simulations than threads are left,
     * each simulation computes its decisions on several. Results are the same for any number of threads.
     *
     * @param simulations the simulations that will be run, once each
     * @param threads at least 1
     * @param watch receives the progress of the simulations
     */
    public Experiment(Grid grid, List<Simulation> simulations, int threads, SimulationWatch watch) {
        this(grid, simulations, threads, watch, LiveRunner.ON_THIS_MACHINE);
    }

    /** Prepares an experiment whose simulations in mode {@code live} are run by {@code live}. */
    public Experiment(Grid grid, List<Simulation> simulations, int threads, SimulationWatch watch, LiveRunner live) {
        this.live = live;
        this.threads = threads;
        this.left = new AtomicInteger(simulations.size());
        this.grid = grid;
        this.networks = new NetworkCache(grid, simulations);
        this.watch = watch;
    }

    @Override
    public @Nullable SimulationResult run(Simulation simulation, BooleanSupplier stopped) {
        return run(simulation, stopped, (result, network) -> result);
    }

    /**
     * Runs a simulation and passes its result and its network to {@code then}. The network is released afterwards.
     *
     * <p>A large simulation without checkpoints is stopped at once, but its current step runs to its end on a daemon
     * thread.
     *
     * @param then called at most once; not called if the run was stopped
     */
    public <R extends @Nullable Object> @Nullable R run(
            Simulation simulation, BooleanSupplier stopped, BiFunction<SimulationResult, NetworkInstance, R> then) {
        watch.began(simulation);
        try {
            Outcome outcome = isAbandonedIfStopped(simulation)
                    ? new BackgroundValue<@Nullable Outcome>("cell", () -> outcome(simulation, stopped))
                            .takeUnless(stopped)
                    : outcome(simulation, stopped);
            return outcome == null ? null : then.apply(outcome.run(), outcome.network());
        } finally {
            left.decrementAndGet();
            // An abandoned simulation may still be generating or reading its network.
            if (!stopped.getAsBoolean()) {
                networks.release(simulation);
            }
            watch.ended(simulation);
        }
    }

    /**
     * Many steps of a large simulation take seconds or minutes, from generating its network to the applications. If it
     * has nothing to save, it runs on its own thread, so that it need not be waited for until it next polls.
     */
    private boolean isAbandonedIfStopped(Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        boolean savesNothing = !scenario.simulated()
                || (scenario.mode() == Mode.PROTOCOL && !SimulationPublishing.allowsCheckpoints(scenario));
        return scenario.largeGame(simulation.peers()) || (savesNothing && simulation.peers() > SHORT_STEP_PEERS);
    }

    private record Outcome(SimulationResult run, NetworkInstance network) {}

    /** Returns null if the simulation was stopped. */
    private @Nullable Outcome outcome(Simulation simulation, BooleanSupplier stopped) {
        try (SimulationPrograms programs = new SimulationPrograms()) {
            Scenario scenario = prepared(simulation, programs);
            if (scenario.floods()) {
                FloodRun floods = new FloodRun(scenario, simulation);
                SimulationResult run = floods.run(watch, stopped);
                return run == null ? null : new Outcome(run.with(ProtocolResults.overhead(run)), floods.network());
            }
            Path folder = scenario.keepsHistory() ? watch.history(simulation) : null;
            try (SimulationPublishing messages =
                            new SimulationPublishing(scenario, simulation, networks.of(simulation), watch);
                    HistoryWriter history = folder == null ? null : new HistoryWriter(folder)) {
                SimulationRecorder recorder = new SimulationRecorder(scenario, simulation, history);
                SimulationResult run = scenario.simulated()
                        ? timed(scenario, simulation, messages, stopped).run(recorder)
                        : play(scenario, simulation, messages, recorder, stopped);
                return run == null ? null : new Outcome(recorder.finish(run), networks.of(simulation).network);
            }
        }
    }

    /** Returns the simulation's scenario with policies that are ready for its network and its groups. */
    private Scenario prepared(Simulation simulation, SimulationPrograms programs) {
        Scenario own = programs.in(grid.scenario(simulation));
        Scenario placed = PlacedWirings.in(own, simulation, () -> networks.of(simulation));
        Scenario grouped = own.groups().isEmpty()
                ? placed.with(placed.policies().stream()
                        .map(each -> RingLinks.byDefault(own, each, simulation.degree(), simulation.peers()))
                        .toList())
                : SimulationGroups.in(placed, simulation, networks.of(simulation), programs);
        return SimulationBaselines.in(
                SimulationStart.withOwnDegrees(grouped, simulation, () -> networks.of(simulation)),
                simulation,
                () -> networks.of(simulation));
    }

    /** Work on the peers of a simulation in mode {@code live}, such as replaying their journals. */
    public interface LiveWork<R> {
        R on(LiveSimulation peers) throws IOException;
    }

    /**
     * Prepares a simulation in mode {@code live} for work that measures nothing, and returns that work's result.
     *
     * @param honest whether peers that the scenario makes cheat behave instead
     */
    public <R> R withLivePeers(Simulation simulation, boolean honest, @Nullable Journals journals, LiveWork<R> work)
            throws IOException {
        try (SimulationPrograms programs = new SimulationPrograms()) {
            Scenario scenario = prepared(simulation, programs);
            SimulationSettings settings = SimulationSettings.of(scenario, simulation, networks.of(simulation), 1);
            boolean cheats = !settings.actual().options().claims().honest();
            Setting setting = honest && cheats ? settings.honest() : settings.actual();
            return work.on(new LiveSimulation(scenario, setting, setting.conditions(), journals, false));
        } finally {
            networks.release(simulation);
        }
    }

    /**
     * Measures the samples of a real overlay like those of a simulation, and passes the result and the network to
     * {@code then}.
     *
     * @param ownLinks whether the peers' wirings have only the links that they chose
     */
    public <R> R measure(
            Simulation simulation,
            List<ObservedPeers> samples,
            boolean ownLinks,
            BiFunction<SimulationResult, NetworkInstance, R> then) {
        Scenario scenario = grid.scenario(simulation);
        NetworkCache.Shared shared = networks.of(simulation);
        Observations seen = Observations.of(scenario, simulation, shared, keepsRewirings(simulation));
        return then.apply(
                new RecordedSimulation(scenario, simulation, shared, seen).measure(samples, ownLinks), shared.network);
    }

    /**
     * Lets a user's measuring program read the event log that a simulation has left in a folder. The program cannot be
     * stopped, so it is abandoned instead.
     *
     * @return null if it was stopped
     */
    public @Nullable List<Measure.Result> measure(
            Simulation simulation, Path folder, Measure measure, BooleanSupplier stopped) {
        Supplier<List<Measure.Result>> work = () -> {
            try (SimulationPrograms programs = new SimulationPrograms();
                    StoredHistory history = SimulationHistory.open(
                            prepared(simulation, programs), simulation, networks.of(simulation), folder)) {
                return List.copyOf(measure.measure(history));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return new BackgroundValue<>("measure", work).takeUnless(stopped);
    }

    private int threadsEach() {
        return Math.max(1, threads / Math.max(1, left.get()));
    }

    /**
     * Returns, for each peer, the mean weight that the other peers give it as a destination in their preferences;
     * empty if all weights are equal.
     */
    public double[] popularity(Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        Preference preference = PlacedWirings.preference(scenario, () -> networks.of(simulation));
        int[][] weights = NetworkCache.weights(
                scenario.with(scenario.policies(), groups(simulation).weighted(preference)), simulation.peers());
        return weights == null ? new double[0] : Popularity.of(weights);
    }

    /** Returns the group of each peer of a simulation that is running. */
    public Membership groups(Simulation simulation) {
        return grid.scenario(simulation).groups().isEmpty() ? Membership.NONE : networks.of(simulation).groups;
    }

    /** Returns the notes for the user on a finished simulation. */
    public List<Note> typedNotes(SimulationResult run) {
        Scenario scenario = grid.scenario(run.simulation());
        List<Note> notes = new ArrayList<>(ExceededLimits.notes(scenario, groups(run.simulation()), run));
        ExceededBudget.note(scenario, run).ifPresent(notes::add);
        SimulationStart.note(run).ifPresent(notes::add);
        notes.addAll(LinkNotes.of(scenario, run, () -> networks.of(run.simulation())));
        return notes;
    }

    private TimedRun timed(
            Scenario scenario, Simulation simulation, SimulationPublishing messages, BooleanSupplier stopped) {
        NetworkCache.Shared shared = networks.of(simulation);
        SimulationSettings settings = SimulationSettings.of(scenario, simulation, shared, threadsEach());
        return new TimedRun(
                scenario, simulation, shared, settings, messages, keepsRewirings(simulation), watch, live, stopped);
    }

    private @Nullable SimulationResult play(
            Scenario scenario,
            Simulation simulation,
            SimulationPublishing messages,
            SimulationRecorder recorder,
            BooleanSupplier stopped) {
        NetworkCache.Shared shared = networks.of(simulation);
        GameRun game = new GameRun(scenario, simulation, shared, keepsRewirings(simulation), this::threadsEach);
        GameWatch listener = watch.game(simulation);
        SimulationResult run = game.play(
                progress -> {
                    if (!stopped.getAsBoolean()) {
                        listener.turned(progress);
                    }
                },
                cost -> watch.measured(simulation, cost),
                recorder,
                stopped);
        if (run == null) {
            return null;
        }
        // A sample bears the time at which its epoch ends, but has the network of the epoch's start.
        long endMicros = last(run.samples()).timeMicros() - scenario.game().epochMicros();
        ApplicationContext end = FinalMeasures.context(scenario, shared, run, endMicros, game.views());
        List<Measured> published = messages.onFinalLinks(end, micros -> watch.spread(simulation, micros), stopped);
        if (published == null) {
            return null;
        }
        List<Measured> ring = RingLinks.measured(
                scenario,
                simulation,
                RingLinks.count(simulation.peers(), peer -> run.wirings()[peer], true),
                RingLinks.count(simulation.peers(), peer -> run.wirings()[peer], false));
        List<Measured> start = RandomStart.measured(RandomStart.isKept(scenario, simulation));
        return FinalMeasures.addTo(
                run.with(ring).with(start).with(published), scenario, shared, end, game::finalPaths, null);
    }

    /**
     * Returns whether a run logs every change of links. Only the first replication (seed number 0) does, and not if
     * its overlay is a large full mesh.
     */
    private boolean keepsRewirings(Simulation simulation) {
        return simulation.seed() == 0 && grid.links(simulation) < Math.max(simulation.peers() - 1, SMALL_MESH);
    }

    static EpochSample last(List<EpochSample> samples) {
        return samples.get(samples.size() - 1);
    }

    static long penalty(Scenario scenario, NetworkCache.Shared shared, Metric metric) {
        return scenario.penalty() != 0 ? scenario.penalty() : usualPenalty(scenario, shared, metric);
    }

    static long usualPenalty(Scenario scenario, NetworkCache.Shared shared, Metric metric) {
        // Not by game.exact-up-to, because the same links must have the same penalty however their paths are measured.
        boolean mayBeLarge = !scenario.simulated() || scenario.partialViews();
        return shared.penalty(metric, mayBeLarge && shared.network.peers() > GameConfig.EXACT_UP_TO);
    }
}
