package egoist.sim.run;

import egoist.cli.Terminal;
import egoist.cli.UserError;
import egoist.io.DurationText;
import egoist.io.Shell;
import egoist.protocol.parameter.Durations;
import egoist.protocol.policy.WiringPolicy;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.estimate.TimeEstimate;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.program.OwnPrograms;
import egoist.sim.report.NumberText;
import egoist.sim.run.live.LivePlan;
import egoist.sim.scenario.FaultNotes;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.ScenarioRegistries;
import egoist.sim.scenario.Sweep;
import egoist.sim.scenario.TimedFaults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Suggests up to two changes of settings that would make a long experiment much faster, such as fewer repetitions or a
 * shorter duration. Each suggestion states the estimated time and what would be lost. The estimate is made by reading
 * the scenario with the change applied, so an invalid change is never suggested.
 */
final class Shortcuts {
    /** A shorter run gets no advice. */
    static final double LONG_SECONDS = 600;

    private static final int FEW_EPOCHS = 10;
    private static final int FEW_SEEDS = 3;
    private static final double LOWER_RATE = 0.1;
    private static final int MAX_SHOWN = 2;
    private static final int TEXT_WIDTH = 79;

    /** The faster variants of best response were compared with it from this size on, and over this many epochs. */
    private static final int MANY_PEERS = 1000;

    private static final int MANY_EPOCHS = 40;

    /** A smaller share of the time is not worth another setting. */
    private static final double MIN_SAVING = 0.25;

    /** Larger data files are not read again for a choice, because a running study may need the memory. */
    private static final long MAX_CHECKED_BYTES = 20_000_000;

    private final RunSpec spec;
    private final Grid grid;
    private final List<Simulation> simulations;
    private final Engine engine;

    private record Shortcut(List<String> settings, String loss) {
        Shortcut(String key, Object value, String loss) {
            this(List.of(key + "=" + value), loss);
        }
    }

    /** A shortcut, and the modelled time of the run with it. */
    private record Choice(Shortcut shortcut, Time time) {
        /** Returns the options on a line of their own, so that they can be copied, and their effect below them. */
        String text(double scale, int width) {
            String options = shortcut.settings.stream()
                    .map(setting -> " --set " + Shell.word(setting))
                    .collect(Collectors.joining());
            String effect = "    takes about " + DurationText.rough(time.seconds(scale)) + ", but " + shortcut.loss;
            return "\n " + options + "\n" + Terminal.fitted(effect, width, 4);
        }
    }

    /** The elapsed seconds of a run's simulated simulations and of its live ones. */
    private record Time(double simulated, double live) {
        /** @param scale how many times longer simulated simulations take than the model says */
        double seconds(double scale) {
            return scale * simulated + live;
        }
    }

    /** @param simulations the simulations that have yet to run */
    Shortcuts(RunSpec spec, Grid grid, List<Simulation> simulations, Engine engine) {
        this.spec = spec;
        this.grid = grid;
        this.simulations = simulations;
        this.engine = engine;
    }

    /** Estimates the elapsed time of the unchanged run, given the seconds that finished simulations took. */
    double seconds(Map<Simulation, Double> took) {
        return time(grid, simulations, took).seconds(1);
    }

    private Time time(Grid of, List<Simulation> selected, Map<Simulation, Double> took) {
        List<Simulation> numbered = Grid.renumbered(selected);
        int[] twins = of.twins(numbered);
        List<Simulation> toRun = numbered.stream()
                .filter(simulation -> twins[simulation.index()] == simulation.index())
                .toList();
        TimeEstimate simulated = TimeEstimate.of(
                of,
                toRun.stream()
                        .filter(simulation -> !LivePlan.isLive(of, simulation))
                        .toList(),
                took);
        LivePlan live = engine.livePlan(of, toRun);
        return new Time(
                simulated.seconds() / Math.min(engine.atOnceInAll(), simulated.cores()),
                live.simulations().isEmpty() ? 0 : live.seconds());
    }

    /** Returns the advice for a run that is expected to take the given seconds; empty if there is none. */
    Optional<String> advice(double seconds, int columns) {
        int width = columns == Terminal.NONE ? TEXT_WIDTH : Math.min(TEXT_WIDTH, columns);
        Time modelled = time(grid, simulations, Map.of());
        double scale = modelled.simulated > 0 ? Math.max(0, seconds - modelled.live) / modelled.simulated : 1;
        List<Choice> policies = worthwhile(policies().flatMap(this::estimated), seconds, scale);
        Stream<Choice> shorter = Stream.of(epochs(), duration(), rate()).flatMap(this::estimated);
        List<Choice> others = worthwhile(Stream.concat(seeds(), shorter), seconds, scale);
        // If possible, one choice keeps the policies.
        List<Choice> best = Stream.concat(policies.stream().limit(others.isEmpty() ? MAX_SHOWN : 1), others.stream())
                .limit(MAX_SHOWN)
                .toList();
        // The size is often what a study is about, so fewer peers are the last resort. A number would replace a table.
        boolean hasTable = grid.scenarios().values().stream().anyMatch(each -> each.peerTable() != null);
        String lines = (best.isEmpty() && !hasTable ? worthwhile(estimated(peers()), seconds, scale) : best)
                .stream().map(each -> each.text(scale, width)).collect(Collectors.joining());
        return lines.isEmpty() ? Optional.empty() : Optional.of("to shorten this run:" + lines);
    }

    /** Returns the choices that save enough of a run's seconds, the fastest first. */
    private static List<Choice> worthwhile(Stream<Choice> choices, double seconds, double scale) {
        return choices.filter(each -> each.time.seconds(scale) <= (1 - MIN_SAVING) * seconds)
                .sorted(Comparator.comparingDouble(each -> each.time.seconds(scale)))
                .toList();
    }

    /** Estimates a run in which all simulations start anew; empty if the scenario does not allow the shortcut. */
    private Stream<Choice> estimated(Shortcut shortcut) {
        try {
            return changed(shortcut)
                    .map(other -> new Choice(shortcut, time(other, spec.simulations(other, Map.of()), Map.of())))
                    .filter(choice -> choice.time.seconds(1) > 0)
                    .stream();
        } catch (UserError e) {
            // The option --only selects a policy or a size that the shortcut replaces.
            return Stream.empty();
        }
    }

    /** Returns the grid with a shortcut's settings, unless the scenario refuses or varies one of them. */
    private Optional<Grid> changed(Shortcut shortcut) {
        Collection<Scenario> scenarios = grid.scenarios().values();
        if (scenarios.stream()
                .flatMap(each -> each.axes().stream())
                .anyMatch(axis -> shortcut.settings.stream().anyMatch(each -> each.startsWith(axis.key() + "=")))) {
            return Optional.empty();
        }
        long bytes = scenarios.stream()
                .flatMap(each -> each.files().stream())
                .distinct()
                .mapToLong(file -> file.toFile().length())
                .sum();
        List<String> overrides = new ArrayList<>(spec.overrides());
        if (bytes > MAX_CHECKED_BYTES) {
            // A generated network of the same size takes the same time.
            overrides.addAll(List.of("network={}", "peers=" + sizesUpTo(Integer.MAX_VALUE)));
        }
        overrides.addAll(shortcut.settings);
        Sweep sweep = new ScenarioReader(ScenarioRegistries.standard(), OwnPrograms.none())
                .readSweep(
                        spec.file(),
                        spec.text(),
                        overrides,
                        spec.directory(),
                        SimulationFile.relocation(spec.file(), spec.text()))
                .value();
        return Optional.ofNullable(sweep).map(Grid::of);
    }

    /** Offers faster policies in place of exact best response. */
    private Stream<Shortcut> policies() {
        return simulations.stream().filter(this::isLargeAndExact).limit(1).flatMap(exact -> {
            String key = "policies[" + exact.policy() + "]";
            String bounded = PolicyProfile.nameOfOnly(PolicyProfile.Trait.FASTEST_SUBSTITUTE);
            String loss = "peers know less and use their links both ways, so the cost is not that of best-response";
            return Stream.of(
                    new Shortcut(
                            key,
                            "{policy: sampled-best-response, sample: 100, epsilon: 0}",
                            "it needs " + MANY_EPOCHS
                                    + " epochs to come close to the exact cost, and can end lower (by 2 % with 3,000 peers in mode game)"),
                    grid.scenario(exact).simulated()
                            ? new Shortcut(List.of(key + "=" + bounded, "protocol.view=partial"), loss)
                            : new Shortcut(key, bounded, loss));
        });
    }

    /** Parameters of the policy would be lost by replacing it. */
    private boolean isLargeAndExact(Simulation simulation) {
        Scenario scenario = grid.scenario(simulation);
        Scenario.Chosen<WiringPolicy> policy = scenario.policies().get(simulation.policy());
        return !PolicyProfile.orOwn(policy.name()).fasterVariant().isEmpty()
                && policy.selection().values().isEmpty()
                && !scenario.publishes()
                && (scenario.simulated() || scenario.game().fewestEpochs() >= MANY_EPOCHS)
                && simulation.metric().equals("delay")
                && simulation.peers() >= MANY_PEERS;
    }

    private static Shortcut epochs() {
        return new Shortcut(
                "game.epochs",
                FEW_EPOCHS,
                "costs may not have settled, which can change the order of the policies (best response among 2,000 peers then costs 4 % more than after 40 epochs)");
    }

    /** Unlike the other choices, this one keeps the finished simulations. */
    private Stream<Choice> seeds() {
        Shortcut fewer = new Shortcut("seeds", FEW_SEEDS, "intervals widen, so small leads become unclear");
        List<Simulation> left = simulations.stream()
                .filter(simulation -> simulation.seed() < FEW_SEEDS)
                .toList();
        return estimated(fewer).map(anew -> new Choice(fewer, time(grid, left, Map.of())));
    }

    /**
     * Keeps the warm-up and the faults, and a quarter of the time after them. In mode game, the duration applies only
     * to messages.
     */
    private Shortcut duration() {
        long micros = simulations.stream()
                .map(grid::scenario)
                .filter(scenario -> scenario.simulated() || scenario.publishes())
                .mapToLong(scenario -> asWritten(scenario, quarter(scenario)))
                .max()
                .orElse(0);
        boolean faults = simulations.stream()
                .anyMatch(
                        simulation -> !TimedFaults.of(grid.scenario(simulation)).isEmpty());
        return new Shortcut(
                "duration",
                Durations.text(micros),
                "it measures a quarter of the time" + (faults ? " after the last fault" : "")
                        + ", and so misses rare and late events");
    }

    private static long quarter(Scenario scenario) {
        Scenario.Timing timing = scenario.timing();
        long kept = scenario.faults().stream()
                .mapToLong(fault ->
                        fault.untilMicros() < timing.durationMicros() ? fault.untilMicros() : fault.fromMicros())
                .reduce(FaultNotes.massFailures(scenario).stream().reduce(timing.warmupMicros(), Math::max), Math::max);
        long samples = (timing.durationMicros() - kept) / timing.sampleMicros();
        return kept + Math.max(1, samples / 4) * timing.sampleMicros();
    }

    private static long asWritten(Scenario scenario, long micros) {
        return Math.round(micros * scenario.speedUp().factor());
    }

    /** Classes of messages have their own rates, which this key does not change. */
    private Shortcut rate() {
        double rate = simulations.stream()
                .map(grid::scenario)
                .mapToDouble(scenario ->
                        scenario.messages().rate() / scenario.speedUp().factor())
                .max()
                .orElse(0);
        return new Shortcut(
                "messages.rate",
                NumberText.text(LOWER_RATE * rate),
                "links carry a tenth of the load, so queues are shorter");
    }

    private Shortcut peers() {
        int peers = simulations.stream().mapToInt(Simulation::peers).max().orElse(0) / 2;
        return new Shortcut("peers", sizesUpTo(peers), "the order of the policies can change with the size");
    }

    private String sizesUpTo(int peers) {
        return simulations.stream()
                .map(simulation -> Integer.toString(Math.min(simulation.peers(), peers)))
                .distinct()
                .collect(Collectors.joining(","));
    }
}
