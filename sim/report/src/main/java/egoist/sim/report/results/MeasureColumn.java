package egoist.sim.report.results;

import egoist.sim.report.Treatment;
import egoist.sim.result.ResultFile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads the additional results in {@code measures.csv}, such as the delivery times of messages. It also reads
 * {@code outages.csv}, a time series of the share of peer pairs that have no path between them.
 */
public final class MeasureColumn {
    /** Receives the value of a named quantity in one simulation. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Treatment treatment, int seed, String name, double value);
    }

    private MeasureColumn() {}

    /** Visits every value of {@code measures.csv}, named {@code measure[:at]}. An infinite one counts as missing. */
    public static void forEach(ResultFolder folder, Visitor visitor) {
        forEachWithInfinite(
                folder,
                (treatment, seed, name, value) ->
                        visitor.visit(treatment, seed, name, Double.isFinite(value) ? value : Double.NaN));
    }

    static void forEachWithInfinite(ResultFolder folder, Visitor visitor) {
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
}
