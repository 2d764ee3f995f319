package egoist.sim.report;

import de.siegmar.fastcsv.writer.CsvWriter;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.experiment.Replication;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the measurements other than costs, in long format. {@code measures.csv} has one row per replication, measure
 * and qualifier (the column {@code at}: a quantile, a kind of message, or empty). {@code measures-summary.csv} has
 * their means over the seeds.
 */
final class MeasureFiles {
    private MeasureFiles() {}

    static List<List<String>> rows(Replication replication) {
        return replication.measures().stream()
                .map(measured -> List.of(measured.name(), measured.at(), Numbers.text(measured.value())))
                .toList();
    }

    /**
     * Writes {@code measures-summary.csv}, with its header.
     *
     * @param axes names of the swept settings, which become the last columns
     */
    static void writeSummary(CsvWriter out, List<String> axes, List<MeasureSummary.Row> rows) {
        List<String> header = new ArrayList<>(List.of(
                "policy", "k", "n", "metric", "measure", "at", "seeds", "mean", "ci95", "ratio_to_br", "ratio_ci95"));
        header.addAll(axes);
        out.writeRecord(SpreadsheetText.of(header));
        for (MeasureSummary.Row row : rows) {
            List<String> fields = new ArrayList<>(List.of(
                    row.policy(),
                    Integer.toString(row.degree()),
                    Integer.toString(row.peers()),
                    row.metric(),
                    row.measure(),
                    row.at(),
                    Integer.toString(row.value().count()),
                    Numbers.text(row.value().mean()),
                    Numbers.text(row.value().halfWidth()),
                    Numbers.text(row.ratio().mean()),
                    Numbers.text(row.ratio().halfWidth())));
            axes.forEach(axis -> fields.add(row.point().values().getOrDefault(axis, "")));
            out.writeRecord(SpreadsheetText.of(fields));
        }
    }
}
