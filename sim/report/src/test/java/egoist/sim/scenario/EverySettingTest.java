package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Key;
import egoist.config.Shape;
import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.sim.Effort;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Changes every key of the scenario format in small runs. The change must alter the results, be refused, or be named in a note.
 * Keys that need a special value or circumstance have a line in {@code every-setting.txt}.
 */
@Tag("slow")
class EverySettingTest {
    @TempDir
    private static Path folder;

    private static final List<Hint> HINTS = readHints();
    private static final ScenarioReader READER = new ScenarioReader();

    private final Map<List<String>, Optional<Sweep>> scenarios = new HashMap<>();
    private final Map<List<String>, String> results = new HashMap<>();

    enum Mode {
        GAME("mode: game\npeers: 8\nk: 2\npolicies: [best-response]\ngame: {epochs: 4}"),
        PROTOCOL("peers: 5\nk: 2\npolicies: [best-response]\nmode: protocol\nduration: 80s\nwarmup: 20s\nsample: 20s"),
        UNREPAIRED(
                "peers: 12\nk: 4\npolicies: [best-response]\ngame: {epochs: 1}\nmessages: {repair: false}\nduration: 80s\nwarmup: 20s"),
        PARTIAL(
                "peers: 12\nk: 4\npolicies: [close-random]\nmode: protocol\nprotocol: {view: partial}\nmessages: {forwarding: flood}\n"
                        + "duration: 80s\nwarmup: 20s\nsample: 20s"),
        FLOOD(
                "peers: 5\nk: 2\npolicies: [k-random]\nmode: protocol\nworkload: flood\nduration: 80s\nwarmup: 20s\nsample: 20s");

        private final String text;

        Mode(String text) {
            // These network models are the fastest to simulate.
            this.text = text + "\nseeds: 1\nnetwork: {latency: euclidean, load: constant}\n";
        }
    }

    /**
     * One key to change.
     *
     * @param selection the override that chooses the model or policy to which the key belongs
     */
    record Leaf(String path, String id, List<String> selection, Parameter parameter) {}

    /** A line of {@code every-setting.txt}. */
    private record Hint(String keys, List<String> values, List<String> context, boolean needed) {}

    private static List<Hint> readHints() {
        try (InputStream in = EverySettingTest.class.getResourceAsStream("/every-setting.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" :: ", -1))
                    .map(parts -> new Hint(
                            parts[0].strip(), list(parts[1]), list(parts.length > 2 ? parts[2] : ""), parts.length > 3))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeAll
    static void writeFiles() throws IOException {
        writeFilesTo(folder);
    }

    /** Writes the data files that the values of {@code every-setting.txt} name. */
    static void writeFilesTo(Path folder) throws IOException {
        for (int file = 1; file <= 3; file++) {
            Files.writeString(folder.resolve("table" + file + ".csv"), table(file, 10, ""));
        }
        Files.writeString(folder.resolve("star.csv"), "from,to\n" + lines(7, i -> "0," + (i + 1)));
        Files.writeString(
                folder.resolve("named-loads.csv"), "node,load\n" + lines(10, i -> "n" + i + "," + (5 + i * 4)));
        Files.writeString(
                folder.resolve("named-table.csv"),
                lines(10, i -> "n" + i).strip().replace('\n', ',') + "\n" + table(1, 10, ""));
        Files.writeString(folder.resolve("gaps.csv"), table(1, 10, "nan"));
        for (int file = 1; file <= 2; file++) {
            int step = file;
            Files.writeString(
                    folder.resolve("points" + file + ".csv"),
                    "x_ms,y_ms,z_ms\n" + lines(10, i -> i * step + "," + i * i % 7 + "," + i % 3));
            Files.writeString(folder.resolve("stakes" + file + ".csv"), lines(10, i -> i + "," + (1 + i * i * step)));
            Files.writeString(folder.resolve("loads" + file + ".csv"), lines(10, i -> "" + (5 + i * 4 * step)));
            Files.writeString(
                    folder.resolve("sessions" + file + ".csv"),
                    "node,up_s,down_s\n"
                            + lines(10, i -> "n" + i + ",0," + (i < 3 ? 900 : 20 + 5 * i + step))
                            + lines(7, i -> "n" + (i + 3) + ",75,900"));
            Files.writeString(
                    folder.resolve("links" + file + ".csv"), "from,to\n" + lines(8, i -> i + "," + (i + step) % 8));
        }
    }

    private static List<String> list(String text) {
        return Stream.of(text.split(";"))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private static String lines(int count, Function<Integer, String> line) {
        return IntStream.range(0, count).boxed().map(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String table(int seed, int size, String gap) {
        return lines(
                size,
                row -> IntStream.range(0, size)
                        .mapToObj(column -> row == column
                                ? "0"
                                : !gap.isEmpty() && row == 2 && column > 6
                                        ? gap
                                        : "" + (20 + (row * 37 + column * 53 + row * column * seed * 11) % 70))
                        .collect(Collectors.joining(",")));
    }

    static List<Leaf> leaves() {
        List<Leaf> leaves = new ArrayList<>();
        for (Key key : ScenarioFormat.of(ScenarioRegistries.standard()).root().keys()) {
            collect(key.name(), key.name(), key.shape(), leaves);
        }
        return leaves;
    }

    /**
     * Collects the scalar keys below a key.
     *
     * @param path the key, or its first item if it holds a list
     */
    private static void collect(String key, String path, Shape shape, List<Leaf> leaves) {
        if (shape instanceof Shape.Scalar scalar) {
            leaves.add(new Leaf(path, path, List.of(), scalar.parameter()));
        } else if (shape instanceof Shape.Sweep sweep) {
            leaves.add(new Leaf(path, path, List.of(), sweep.parameter()));
        } else if (shape instanceof Shape.Block block) {
            block.keys()
                    .forEach(child ->
                            collect(path + "." + child.name(), path + "." + child.name(), child.shape(), leaves));
        } else if (shape instanceof Shape.Named named) {
            // Policies and churn models are tested where the scenario itself selects them.
            named.item().keys().stream()
                    .filter(child -> !(child.shape() instanceof Shape.Selected))
                    .forEach(child -> collect(
                            key, path + ".g." + child.name(), child.shape().single(), leaves));
        } else if (shape instanceof Shape.Several several) {
            collect(key, path + "[0]", several.item(), leaves);
        } else if (shape instanceof Shape.Selected selected) {
            selected.registry().entries().forEach(entry -> {
                String item = "{" + selected.discriminator() + ": " + entry.name() + "}";
                List<String> selection = List.of(key + "=" + (key.equals(path) ? item : "[" + item + "]"));
                for (Parameter parameter : entry.parameters()) {
                    String id = key + "/" + entry.name() + "." + parameter.name();
                    leaves.add(new Leaf(path + "." + parameter.name(), id, selection, parameter));
                }
            });
        } else {
            assertTrue(shape instanceof Shape.Sweeps, "a new kind of key: " + path);
        }
    }

    private static List<Hint> hints(Leaf leaf) {
        return HINTS.stream().filter(hint -> leaf.id.matches(hint.keys)).toList();
    }

    /**
     * Returns the values to try for a key instead of its default: those of the first matching line of
     * {@code every-setting.txt} that lists values, or else values near the default.
     */
    static List<String> values(Leaf leaf) {
        Parameter parameter = leaf.parameter;
        String usual = String.valueOf(parameter.defaultValue());
        Optional<List<String>> hinted = hints(leaf).stream()
                .map(Hint::values)
                .filter(values -> !values.isEmpty())
                .findFirst();
        return hinted.orElseGet(() -> switch (parameter.kind()) {
            case FLAG -> List.of(Boolean.toString(usual.equals("false")));
            case CHOICE ->
                parameter.allowed().stream().filter(word -> !word.equals(usual)).toList();
            case INTEGER ->
                near(Double.parseDouble(usual), 2, parameter)
                        .map(value -> "" + Math.round(value))
                        .toList();
            case NUMBER ->
                near(Double.parseDouble(usual), 0.5, parameter)
                        .map(String::valueOf)
                        .toList();
            case DURATION ->
                near((double) Durations.micros(usual), 10e6, parameter)
                        .map(value -> Math.round(value) + "us")
                        .toList();
            case TEXT, FILE -> List.of();
        });
    }

    private static Stream<Double> near(double usual, double forZero, Parameter parameter) {
        return (usual <= 0 ? Stream.of(forZero) : Stream.of(usual / 4, usual * 4, 0.0))
                .map(value -> Math.max(parameter.min(), Math.min(parameter.max(), value)))
                .filter(value -> value != usual);
    }

    /** Returns the overrides that a key needs to have an effect. */
    static List<String> context(Leaf leaf) {
        return with(
                leaf.selection,
                hints(leaf).stream().flatMap(hint -> hint.context.stream()).toList());
    }

    static List<String> with(List<String> overrides, List<String> more) {
        return Stream.concat(overrides.stream(), more.stream()).toList();
    }

    private static Optional<Sweep> read(Mode mode, List<String> overrides) {
        return Optional.ofNullable(READER.readSweep(folder.resolve("s.yaml"), mode.text, overrides, folder)
                .value());
    }

    private static List<SimulationResult> run(Sweep sweep) {
        List<Simulation> simulations = Grid.of(sweep).simulations();
        Experiment experiment = new Experiment(Grid.of(sweep), simulations);
        return simulations.stream()
                .map(simulation -> Objects.requireNonNull(experiment.run(simulation, () -> false)))
                .toList();
    }

    /**
     * Returns all results of a run except the control traffic, which a game only calculates by formula from the
     * protocol's timers.
     */
    private static String fingerprint(Sweep sweep) {
        return run(sweep).stream()
                .map(run -> run.traceHash() + " " + run.figures().values() + run.traffic()
                        + run.samples().stream()
                                .map(sample -> sample.timeMicros() + ":"
                                        + sample.costs().mean())
                                .toList()
                        + run.measures().stream()
                                .filter(each -> !each.name().startsWith("paper-"))
                                .toList())
                .collect(Collectors.joining("\n"));
    }

    private static boolean isNoted(Sweep sweep, String path) {
        return Unused.notes(sweep).stream().anyMatch(note -> note.contains(" " + path + " ("));
    }

    /**
     * Changes a key in a small scenario and describes what is wrong with the outcome, such as a change that has no
     * effect and causes no note. The result is empty if nothing is wrong.
     */
    private Optional<String> fault(Mode mode, Leaf leaf, List<String> context) {
        Optional<Sweep> before = scenarios.computeIfAbsent(context, key -> read(mode, key));
        if (before.isEmpty()) {
            return Optional.of("refused");
        }
        String fault = values(leaf).isEmpty() ? "no value to try" : "refused";
        for (String value : values(leaf)) {
            Optional<Sweep> after = read(mode, with(context, List.of(leaf.path + "=" + value)));
            if (after.isPresent()) {
                boolean noted = isNoted(after.get(), leaf.path);
                if (noted && mode == Mode.FLOOD) {
                    return Optional.empty();
                }
                String usual = results.computeIfAbsent(context, key -> fingerprint(before.get()));
                if (!usual.equals(fingerprint(after.get()))) {
                    // With partial views, preferences still weight the costs, and the note is only about the choice of
                    // links.
                    return noted && !(mode == Mode.PARTIAL && leaf.id.startsWith("preferences"))
                            ? Optional.of("changes the results, but a note says that it does not")
                            : Optional.empty();
                }
                if (noted) {
                    return Optional.empty();
                }
                fault = "ignored silently";
            }
        }
        return Optional.of(fault);
    }

    /**
     * Returns whether a key needs testing in only one mode, because all modes use the same policies and network
     * models. The Maven profile {@code thorough} still tests the network models in every mode.
     */
    private static boolean isSameInEveryMode(Leaf leaf) {
        return leaf.id.startsWith("policies/")
                || (!Effort.THOROUGH && leaf.id.matches("network.(latency|load|bandwidth)/.*"));
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    @Tag("long")
    void everyKeyTakesEffectOrIsReported(Mode mode) {
        List<String> faults = new ArrayList<>();
        List<Leaf> leaves = leaves();
        for (Leaf leaf : mode == Mode.PARTIAL ? SmallRun.sample(leaves, 10) : leaves) {
            if (values(leaf).equals(List.of("exempt")) || (mode != Mode.GAME && isSameInEveryMode(leaf))) {
                continue;
            }
            if (mode == Mode.UNREPAIRED && !leaf.id.matches("messages.*|duration|warmup|groups.g.*(mbps|messages)")) {
                continue;
            }
            List<String> context = context(leaf);
            Optional<String> fault = fault(mode, leaf, context);
            // A run may reject the changed key only in a mode that does not support the key, or does not support the
            // settings that the key requires.
            boolean mayRefuse = mode == Mode.FLOOD
                    || mode == Mode.PARTIAL
                    || (mode == Mode.PROTOCOL && leaf.id.equals("links"))
                    || (mode == Mode.GAME && leaf.id.matches("(churn|faults|protocol|(groups.g.)?misbehaviour.d).*"));
            fault.filter(text -> !(mayRefuse && text.equals("refused")))
                    .ifPresent(text -> faults.add(leaf.id + ": " + text + " with " + context));
        }
        assertTrue(leaves.size() > 200, "the walk found only " + leaves.size() + " keys");
        assertEquals("", String.join("\n", faults), "see UnusedRules and every-setting.txt");
    }

    @Test
    void keysThatNeedAnotherKeyAreReportedWithoutIt() {
        List<String> faults = new ArrayList<>();
        for (Leaf leaf : leaves()) {
            if (hints(leaf).stream().anyMatch(hint -> hint.needed)) {
                String override = leaf.path + "=" + values(leaf).get(0);
                Optional<Sweep> alone = read(Mode.PROTOCOL, with(leaf.selection, List.of(override)));
                if (alone.isPresent() && !isNoted(alone.get(), leaf.path)) {
                    faults.add(leaf.id);
                }
            }
        }
        assertEquals(List.of(), faults);
    }

    @Test
    void aSweptKeyIsReportedOnlyIfNoPointUsesIt() {
        List<String> liars = List.of("misbehaviour.cost-factor=2", "sweep={misbehaviour.share: [0, 0.5]}");
        assertFalse(isNoted(read(Mode.GAME, liars).orElseThrow(), "misbehaviour.cost-factor"));
        List<String> hidden = List.of("sweep={misbehaviour.hide: [0, 0.5]}");
        assertTrue(isNoted(read(Mode.GAME, hidden).orElseThrow(), "misbehaviour.hide"));
    }
}
