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
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Studies by 0.18 and 0.19 keep their means: with partial views under churn, and from given links. */
@Tag("slow")
class LastReleaseTest {
    private static final Path SAMPLES = Path.of("src/test/resources/released");

    @TempDir
    private Path folder;

    private static List<String> means(String printed) {
        JsonNode rows = JsonMapper.shared().readTree(printed).at("/answer/values");
        return rows.valueStream()
                .map(row -> row.path("policy") + " " + row.path("mean") + " " + row.path("ci95"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"70cac2f2, plain, 3", "70cac2f2, start, 3", "a242e605, plain, 3", "a242e605, start, 4"})
    void theFolderKeepsItsMeansAndGetsAReport(String commit, String study, int policies) throws IOException {
        String results =
                StoredFilesTest.copy(commit + "/results-" + study, folder).toString();
        List<String> then = means(Files.readString(SAMPLES.resolve(commit + "/" + study + ".json")));
        assertEquals(policies, then.size());
        assertEquals(then, means(egoist("compare", results, "--format=json")));
        egoist("report", results);
        assertTrue(Files.readString(Path.of(results, "report.html")).contains("best-response"));
    }

    @Test
    void theStudyOfChangesIsRepeated() {
        String verified =
                egoist("verify", SAMPLES.resolve("70cac2f2/results-start").toString(), "--quiet");
        assertTrue(verified.lines().anyMatch(line -> line.startsWith("same: ")), verified);
    }
}
