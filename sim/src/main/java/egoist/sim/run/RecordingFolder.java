package egoist.sim.run;

import egoist.sim.experiment.Cell;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Replication;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.ResultFiles;
import egoist.sim.report.Summary;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.scenario.Sweep;
import egoist.sim.store.CellKeys;
import egoist.sim.store.CellRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the result files of a recorded overlay. It has no store of cells, so no run can take it for a simulation. */
final class RecordingFolder {
    private RecordingFolder() {}

    static List<Summary.Row> write(
            Path directory, RunSpec spec, Sweep sweep, CellRecord record, List<String> notes, boolean complete)
            throws IOException {
        Cell cell = record.figures().cell();
        List<Replication> runs = List.of(record.figures());
        List<Summary.Row> rows = Summary.of(runs, "");
        try (ResultFiles files = new ResultFiles(directory)) {
            files.writePeers(cell.point(), cell.seed(), record.places());
            files.write(cell, record.rows());
            files.writeSummary(rows);
            files.writeMeasures(MeasureSummary.of(runs, ""));
        }
        Manifest manifest = new Manifest(directory, spec, sweep, CellKeys.of(sweep, Grid.of(sweep)));
        manifest.recorded();
        manifest.note(notes);
        manifest.write(
                complete ? "complete" : "interrupted", 1, sweep.base().timing().durationMicros() / 1e6);
        HtmlReport.write(directory);
        return rows;
    }
}
