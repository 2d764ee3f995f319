package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.sim.Effort;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.report.text.PolicyNotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The outcome of a scenario with one small simulation.
 *
 * @param numbers its figures and measures by name; empty if it was refused
 * @param said its notes, or its errors
 */
record SmallRun(Map<String, Double> numbers, List<String> said) {
    private static final String TIMES = "mode: protocol\nduration: 50s\nwarmup: 30s\nsample: 10s\n";

    /** The simulated kinds of run, each of which has its own code. */
    enum Kind {
        GAME("game: {epochs: 3}"),
        LARGE_GAME("game: {epochs: 3, exact-up-to: 2}"),
        PROTOCOL(TIMES + "protocol: {epoch: 10s}"),
        PARTIAL(TIMES + "protocol: {epoch: 10s, view: partial}");

        private final String text;

        Kind(String text) {
            this.text =
                    "peers: 10\nk: 4\nseeds: 1\npolicies: [k-random]\nnetwork: {latency: euclidean, load: constant}\n"
                            + text;
        }

        boolean isGame() {
            return this == GAME || this == LARGE_GAME;
        }
    }

    static SmallRun of(ScenarioReader reader, Kind kind, List<String> context, String... more) {
        List<String> overrides =
                Stream.concat(context.stream(), Stream.of(more)).toList();
        Checked<Sweep> read = reader.readSweep(Path.of("s.yaml"), kind.text, overrides, Path.of(""));
        if (!read.ok()) {
            return new SmallRun(
                    Map.of(),
                    read.problems().stream().map(problem -> problem.text()).toList());
        }
        Sweep sweep = read.orThrow();
        Grid grid = Grid.of(sweep);
        SimulationResult run = Objects.requireNonNull(
                new Experiment(grid, grid.simulations()).run(grid.simulations().get(0), () -> false));
        Map<String, Double> numbers = new TreeMap<>();
        run.figures().forEach((column, value) -> numbers.put(column.toString(), value));
        run.measures().forEach(each -> numbers.put(each.name() + ":" + each.at(), each.value()));
        return new SmallRun(
                numbers,
                Stream.concat(
                                Unused.notes(sweep).stream(),
                                PolicyNotes.of(sweep.scenarios().values()).stream())
                        .toList());
    }

    /** Returns all cases in the profile {@code thorough}, and otherwise a fixed random sample. */
    static <T> List<T> sample(List<T> cases, int size) {
        List<T> shuffled = new ArrayList<>(cases);
        Collections.shuffle(shuffled, new Random(1));
        return Effort.THOROUGH ? cases : shuffled.subList(0, size);
    }

    /** Returns whether the mode refused a setting. Any other error is a mistake in the test. */
    boolean refused() {
        assertTrue(!numbers.isEmpty() || said.toString().contains(" cannot run in "), said.toString());
        return numbers.isEmpty();
    }

    /** Describes the numbers whose names start with a prefix and which another run does not repeat. */
    List<String> changedIn(SmallRun other, String prefix) {
        List<String> names = numbers.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
        assertFalse(names.isEmpty(), "no measure " + prefix + ": " + said);
        return names.stream()
                .filter(name -> !numbers.get(name).equals(other.numbers.get(name)))
                .map(name -> name + " " + numbers.get(name) + " -> " + other.numbers.get(name))
                .toList();
    }
}
