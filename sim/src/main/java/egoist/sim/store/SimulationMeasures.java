package egoist.sim.store;

import egoist.config.InvalidProgramException;
import egoist.config.Selection;
import egoist.config.UserProgram;
import egoist.io.FullHeap;
import egoist.io.Sha256;
import egoist.program.ProgramContext;
import egoist.protocol.parameter.RefusalException;
import egoist.sim.experiment.Experiment;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.history.Measure;
import egoist.sim.measure.MeasureLabels;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.NumberText;
import egoist.sim.report.csv.SimulationRows;
import egoist.sim.result.OwnOutcome;
import egoist.sim.result.ResultFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the user's analysis programs on the event log of one simulation, and stores their results. A scenario lists
 * these programs under {@code measures}. Each program's results or error go to a file beside the log, named by a hash
 * of the program and its parameters. The programs are run again each time the experiment is run, because they may read
 * data that Egoist does not know of.
 *
 * @param folder the folder of the simulation's event log
 */
public record SimulationMeasures(Grid grid, Simulation simulation, Path folder) {
    private static final int MAX_VALUES = 10_000;
    private static final String RESULTS = "results";
    private static final String ERROR = "error";

    /**
     * The stored results.
     *
     * @param record the simulation's record with the values of the measures that succeeded
     * @param errors a message for each measure that failed
     */
    public record Stored(SimulationRecord record, List<OwnOutcome> outcomes, List<String> errors) {}

    /** Runs the measures. Returns false if it was stopped. */
    public boolean compute(BooleanSupplier stopped) throws IOException {
        Experiment experiment = new Experiment(grid, List.of(simulation));
        for (Selection selection : grid.scenario(simulation).measures()) {
            ObjectNode document = JsonMapper.shared().createObjectNode();
            try {
                Measure measure = (Measure) program(selection).entry().create(selection.values());
                ProgramContext context = ProgramContext.of(measure.getClass());
                List<Measure.Result> results = experiment.measure(
                        simulation, folder, history -> context.get(() -> measure.measure(history)), stopped);
                if (results == null) {
                    return false;
                }
                document.set(RESULTS, encoded(results));
            } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError | OutOfMemoryError e) {
                document.put(
                        ERROR,
                        e instanceof InvalidProgramException ? e.getMessage() : describe(e, fileName(selection)));
            }
            // A file that is cut short is no JSON, and so counts as absent.
            Files.writeString(file(selection), document.toString());
        }
        return true;
    }

    private static String describe(Throwable failure, String file) {
        String line = Stream.of(failure.getStackTrace())
                .filter(frame -> file.equals(frame.getFileName()))
                .map(frame -> " line " + frame.getLineNumber())
                .findFirst()
                .orElse("");
        if (FullHeap.caused(failure)) {
            return file + line + ": " + FullHeap.message();
        }
        return file + line + ": "
                + (failure instanceof IllegalArgumentException && failure.getMessage() != null
                        ? failure.getMessage()
                        : failure);
    }

    private static ArrayNode encoded(List<Measure.Result> results) {
        ArrayNode encoded = JsonMapper.shared().createArrayNode();
        int count = 0;
        for (Measure.Result result : results) {
            SortedMap<Double, Double> series = result.series();
            ObjectNode values = encoded.addObject()
                    .put("name", result.name())
                    .put("unit", result.unit())
                    .put("more", result.moreIsBetter())
                    .put("series", series != null)
                    .putObject("values");
            if (series == null) {
                values.put("", Double.toHexString(result.value()));
            } else {
                series.forEach((time, value) -> values.put(
                        new BigDecimal(NumberText.fixed(time, 6))
                                .stripTrailingZeros()
                                .toPlainString(),
                        exact(value)));
            }
            count += values.size();
        }
        if (count > MAX_VALUES) {
            throw new RefusalException("the results have " + count + " values, and " + MAX_VALUES + " are allowed");
        }
        return encoded;
    }

    private static String exact(@Nullable Double value) {
        return Double.toHexString(value != null && Double.isFinite(value) ? value : Double.NaN);
    }

    /** Adds the stored results to the simulation's record. */
    public Stored addTo(SimulationRecord record) throws IOException {
        List<Measured> values = new ArrayList<>();
        List<OwnOutcome> outcomes = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        Set<String> taken =
                record.figures().measures().stream().map(Measured::name).collect(Collectors.toCollection(HashSet::new));
        boolean hasRecovery = taken.containsAll(RecoveryMeasures.ALL);
        if (hasRecovery) {
            taken.removeAll(RecoveryMeasures.ALL);
        }
        for (Selection selection : grid.scenario(simulation).measures()) {
            JsonNode document = read(selection);
            String file = fileName(selection);
            if (!document.has(RESULTS)) {
                errors.add(document.path(ERROR).asString(file + " has no stored result in " + folder));
            }
            for (JsonNode result : document.path(RESULTS)) {
                String plain = result.path("name").asString("");
                String name = MeasureLabels.labelled(selection.label(), plain);
                if (OwnOutcome.isReserved(plain)) {
                    errors.add(file + ": the name '" + plain + "' belongs to Egoist's own results; choose another");
                } else if (!taken.add(name)) {
                    errors.add(
                            file + ": another measure has the name '" + name + "'; rename it, or label it with 'as'");
                } else {
                    outcomes.add(new OwnOutcome(
                            name,
                            result.path("unit").asString(""),
                            result.path("more").asBoolean(false),
                            result.path("series").asBoolean(false),
                            file));
                    result.path("values")
                            .forEachEntry((at, value) ->
                                    values.add(new Measured(name, at, Double.parseDouble(value.asString("NaN")))));
                }
            }
        }
        boolean replaced = hasRecovery && !Collections.disjoint(taken, RecoveryMeasures.ALL);
        return new Stored((replaced ? withoutRecovery(record) : record).with(values), outcomes, errors);
    }

    private static SimulationRecord withoutRecovery(SimulationRecord record) {
        SimulationResult run = record.figures();
        SimulationResult bare = new SimulationResult(run.simulation(), run.figures(), run.traceHash(), List.of());
        Map<String, List<List<String>>> rows = new LinkedHashMap<>(record.rows().rows());
        rows.remove(ResultFile.MEASURES.fileName());
        return new SimulationRecord(bare, new SimulationRows(rows), record.places(), record.notes())
                .with(run.measures().stream()
                        .filter(each -> !RecoveryMeasures.ALL.contains(each.name()))
                        .toList());
    }

    private JsonNode read(Selection selection) throws IOException {
        try {
            return JsonMapper.shared().readTree(Files.readAllBytes(file(selection)));
        } catch (NoSuchFileException | JacksonException e) {
            return JsonMapper.shared().missingNode();
        }
    }

    /** The name of the file counts, because it names a result that has no name. */
    private Path file(Selection selection) {
        String identity =
                fileName(selection) + " " + program(selection).identity() + " " + new TreeMap<>(selection.values());
        return folder.resolve(Sha256.of(identity).substring(0, 40) + ".json");
    }

    private static UserProgram program(Selection selection) {
        return Objects.requireNonNull(selection.program());
    }

    private static String fileName(Selection selection) {
        return String.valueOf(program(selection).files().get(0).getFileName());
    }
}
