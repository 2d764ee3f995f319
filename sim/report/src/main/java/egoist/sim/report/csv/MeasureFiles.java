package egoist.sim.report.csv;

import egoist.sim.measure.Measured;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import java.util.List;

/**
 * Formats the two files that hold a simulation's additional results, such as the delivery times of messages.
 * {@code measures.csv} has one value per row, identified by the simulation, the result's name and an optional
 * qualifier, such as a percentile. {@code measures-summary.csv} has the means over the random seeds.
 */
final class MeasureFiles {
    private MeasureFiles() {}

    static List<List<String>> rows(List<Measured> measures) {
        return measures.stream()
                .map(measured -> List.of(measured.name(), measured.at(), NumberText.text(measured.value())))
                .toList();
    }

    /** Returns {@code measures-summary.csv}, whose last columns are the given axes. */
    static String summary(List<String> axes, List<MeasureSummary.Row> rows) {
        OutputTable<MeasureSummary.Row> table = new OutputTable<>(rows);
        table.addTreatment(MeasureSummary::treatment);
        table.add("measure", MeasureSummary.Row::measure);
        table.add("at", MeasureSummary.Row::at);
        table.add("seeds", row -> row.value().count());
        table.addInterval("mean", "ci95", MeasureSummary.Row::value);
        table.addInterval("ratio_to_br", "ratio_ci95", MeasureSummary.Row::ratio);
        table.addAxes(axes, MeasureSummary.Row::point);
        return table.csv();
    }
}
