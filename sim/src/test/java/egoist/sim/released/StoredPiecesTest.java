package egoist.sim.released;

import static egoist.sim.released.StoredFilesTest.copy;
import static egoist.sim.released.StoredFilesTest.egoist;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of version 0.5 (1feff4f7), with pieces, classes of messages and a stored comparison, remain usable. */
@Tag("slow")
class StoredPiecesTest {
    private static final String TITLE = "Time until 90 % have a message";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"results-pieces, turbine, 199 +-40", "results-classes, vote, 138 +-88"})
    void resultsAnswerTheirQuestion(String name, String winner, String mean) throws IOException {
        Path results = copy("1feff4f7/" + name, folder);
        String out = egoist("compare", results.toString());
        assertTrue(
                out.startsWith(TITLE)
                        && out.lines().anyMatch(row -> row.matches(winner + " +\\Q" + mean + "\\E .* best .*")),
                out);
        egoist("report", results.toString());
        String report = Files.readString(results.resolve("report.html"));
        assertTrue(report.contains(TITLE) && report.contains(winner + " is best"));
        if (Effort.THOROUGH) {
            assertTrue(egoist("plot", results.toString(), "--format=svg").contains("plots/answer."));
        }
    }

    @Test
    void resultsAreReproduced() throws IOException {
        Programs.assumeInstalled("python3");
        egoist("verify", copy("1feff4f7/results-pieces", folder).toString(), "--allow-programs", "--quiet");
        StoredFilesTest.assertReproducedButForCounts(
                copy("1feff4f7/results-classes", Files.createDirectory(folder.resolve("classes"))), "--allow-programs");
    }
}
