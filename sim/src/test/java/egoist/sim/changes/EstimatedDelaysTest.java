package egoist.sim.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of the four links of a ring has no measured delay. */
@Tag("slow")
class EstimatedDelaysTest {
    @TempDir
    private Path folder;

    @Test
    void everyOutputOfARankingHasTheirShare() throws IOException {
        Files.writeString(folder.resolve("mine.csv"), "0,10,90,nan\n10,0,10,90\n90,10,0,10\nnan,90,10,0\n");
        Files.writeString(folder.resolve("mine.links.csv"), "from,to\n0,1\n1,2\n2,3\n3,0\n");
        String out = folder.resolve("out").toString();
        List<String> outputs = new ArrayList<>(List.of(Run.egoist(
                        "run",
                        "../scenarios/what-if.yaml",
                        "--set=seeds=2",
                        "--set=policies=k-closest,best-changes",
                        "--set=today-links=one-way",
                        "--set=network.latency.file=" + folder.resolve("mine.csv"),
                        "--out=" + out)
                .expect(0)
                .out()));
        for (String format : List.of("table", "markdown", "json")) {
            outputs.add(
                    Run.egoist("compare", out, "--format=" + format).expect(0).out());
        }
        outputs.add(Run.egoist("plot", out, "--format=svg").expect(0).err());
        for (String file : List.of("report.html", "plots/summary.tex")) {
            outputs.add(Files.readString(Path.of(out, file)));
        }
        for (String output : outputs) {
            assertTrue(output.replaceAll("[\\s\\\\~]+", " ").contains("25 % of the present links"), output);
        }
        for (String file : List.of("ranking.csv", "runs.csv", "summary.csv", "changes.csv")) {
            List<String> rows = Files.readAllLines(Path.of(out, file));
            int column = List.of(rows.get(0).split(",", -1)).indexOf("estimated_percent");
            assertEquals("25", rows.get(1).split(",", -1)[column], file + rows);
        }
        List<Figure> charts = Figures.ofAllPoints(ResultFolder.open(Path.of(out)), RankedSeries.NONE);
        assertFalse(charts.isEmpty());
        for (Figure chart : charts) {
            assertTrue(chart.footnotes().toString().contains("25 % of the present links"), chart.id());
        }
        Run.egoist("verify", out).expect(0);
    }
}
