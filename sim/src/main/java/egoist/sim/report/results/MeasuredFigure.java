package egoist.sim.report.results;

import egoist.protocol.annotation.Internal;
import egoist.sim.report.results.ResultRows.Run;
import egoist.sim.report.results.internal.FolderNames;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.internal.Outcomes;
import egoist.sim.result.internal.Question;
import egoist.sim.result.internal.ResultFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Exposes a measure from {@code measures.csv} like a column of {@code runs.csv}, so that runs can be compared by it.
 *
 * @hidden
 */
@Internal
public final class MeasuredFigure {
    private record Replication(Treatment treatment, int seed) {}

    /**
     * Receives the value of a named quantity in one replication.
     *
     * @hidden
     */
    @Internal
    @FunctionalInterface
    public interface Visitor {
        void visit(Treatment treatment, int seed, String name, double value);
    }

    private MeasuredFigure() {}

    /** Visits every value of {@code measures.csv}, named as for {@link #open}. */
    public static void forEach(ResultFolder folder, Visitor visitor) {
        CsvTable.forEach(folder.axes(), folder.directory().resolve("measures.csv"), row -> {
            String at = row.text("at");
            visitor.visit(
                    row.treatment(),
                    row.integer("seed"),
                    row.text("measure") + (at.isEmpty() ? "" : ":" + at),
                    row.number("value"));
        });
    }

    /** Returns the rows of {@code outages.csv}: for each treatment and seed, the share without a path from each second on. */
    public static Map<Treatment, Map<Integer, NavigableMap<Double, Double>>> outages(ResultFolder folder) {
        Map<Treatment, Map<Integer, NavigableMap<Double, Double>>> outages = new LinkedHashMap<>();
        CsvTable.forEach(
                folder.axes(),
                folder.directory().resolve(ResultFile.OUTAGES.fileName()),
                row -> outages.computeIfAbsent(row.treatment(), treatment -> new TreeMap<>())
                        .computeIfAbsent(row.integer("seed"), seed -> new TreeMap<>())
                        .put(row.number("time_s"), row.number("unreachable_share")));
        return outages;
    }

    /**
     * Returns a view of the results in which each replication also has the given measure.
     *
     * @param figure a column named {@code measure}, or {@code measure:at} for a measure with an {@code at} field
     * @throws InvalidResultsException if the run has no such measure; the message suggests the nearest name
     */
    public static ResultFolder open(ResultFolder folder, ResultColumn figure) {
        TreeSet<String> names = new TreeSet<>();
        forEach(folder, (treatment, seed, name, value) -> names.add(name));
        if (!names.contains(figure.name())) {
            throw new InvalidResultsException(
                    "in " + FolderNames.shown(folder) + ", " + Question.unknown("measure", figure.name(), names));
        }
        List<ResultColumn> figures = new ArrayList<>(folder.figures());
        figures.add(figure);
        return new ResultFolder(folder.directory(), figures);
    }

    /** Returns a result column that stands for the named measure. */
    public static ResultColumn named(String name, boolean moreIsBetter) {
        return Outcomes.column(name, moreIsBetter);
    }

    /**
     * Returns the replications with the values of the requested measures added. Those values are read from
     * {@code measures.csv}, because {@code runs.csv} does not contain them.
     */
    static List<Run> addTo(List<Run> runs, ResultFolder folder) {
        List<ResultColumn> measures = folder.figures().stream()
                .filter(figure -> !ResultColumn.ALL.contains(figure))
                .toList();
        if (measures.isEmpty()) {
            return runs;
        }
        Map<Replication, Map<String, Double>> found = new HashMap<>();
        forEach(
                folder,
                (treatment, seed, name, value) -> found.computeIfAbsent(
                                new Replication(treatment, seed), key -> new HashMap<>())
                        .put(name, value));
        return runs.stream()
                .map(run -> {
                    Map<String, Double> own =
                            found.getOrDefault(new Replication(run.treatment(), run.seed()), Map.of());
                    Map<ResultColumn, Double> figures = new LinkedHashMap<>(run.figures());
                    measures.stream()
                            .filter(each -> own.containsKey(each.name()))
                            .forEach(each -> figures.put(each, own.getOrDefault(each.name(), Double.NaN)));
                    return new Run(run.treatment(), run.seed(), figures, run.traceHash());
                })
                .toList();
    }
}
