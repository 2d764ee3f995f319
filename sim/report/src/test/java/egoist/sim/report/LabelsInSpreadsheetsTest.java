package egoist.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.policy.KRandom;
import egoist.sim.report.csv.SampleRun;
import egoist.sim.report.results.ResultFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabelsInSpreadsheetsTest {
    private static final String LABEL = "=HYPERLINK(\"http://192.0.2.1\")";

    @TempDir
    private Path directory;

    @Test
    void noCellIsAFormulaAndLabelsReadBackUnchanged() throws Exception {
        Path run = new SampleRun()
                .with(LABEL, new KRandom())
                .sizes(6)
                .degrees(2)
                .seeds(2)
                .epochs(2)
                .write(directory.resolve("run"));
        int tables = 0;
        try (var files = Files.list(run)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".csv")).toList()) {
                List<String> rows = Files.readAllLines(file);
                tables += rows.stream().anyMatch(row -> row.contains("'=HYPER")) ? 1 : 0;
                assertTrue(rows.stream().noneMatch(row -> row.matches("(.*,)?\"?=.*")), file.toString());
            }
        }
        assertTrue(tables >= 5, "the label is in " + tables + " tables");
        ResultFolder folder = ResultFolder.open(run);
        assertEquals(
                1,
                folder.summary().stream()
                        .filter(row -> row.policy().equals(LABEL))
                        .count());
        assertEquals(
                2,
                folder.runs().stream()
                        .filter(row -> row.treatment().policy().equals(LABEL))
                        .count());
    }
}
