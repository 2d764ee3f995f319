package egoist.sim.released;

import static egoist.sim.released.StoredFilesTest.egoist;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Studies by 0.18 keep their means: one with partial views under churn, and one of {@code best-changes}. */
@Tag("slow")
class LastReleaseTest {
    private static final Path SAMPLE = Path.of("src/test/resources/released/70cac2f2");

    @TempDir
    private Path folder;

    private static List<String> means(String printed) {
        JsonNode rows = JsonMapper.shared().readTree(printed).at("/answer/values");
        return rows.valueStream()
                .map(row -> row.path("policy") + " " + row.path("mean") + " " + row.path("ci95"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "start"})
    void theFolderKeepsItsMeansAndGetsAReport(String study) throws IOException {
        String results =
                StoredFilesTest.copy("70cac2f2/results-" + study, folder).toString();
        List<String> then = means(Files.readString(SAMPLE.resolve(study + ".json")));
        assertEquals(3, then.size());
        assertEquals(then, means(egoist("compare", results, "--format=json")));
        egoist("report", results);
        assertTrue(Files.readString(Path.of(results, "report.html")).contains("best-response"));
    }

    @Test
    void theStudyOfChangesIsRepeated() {
        String verified = egoist("verify", SAMPLE.resolve("results-start").toString(), "--quiet");
        assertTrue(verified.lines().anyMatch(line -> line.startsWith("same: ")), verified);
    }
}
