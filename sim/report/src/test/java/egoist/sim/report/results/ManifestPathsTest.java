package egoist.sim.report.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestPathsTest {
    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource({
        "home/ann/study/results/a, home/ann/study/rtt.csv, ../../rtt.csv",
        "home/ann/study, home/ann/study, .",
        "scratch/a, scratch/rtt.csv, ../rtt.csv",
        "scratch/a, home/ann/study/rtt.csv, ~/study/rtt.csv",
        "scratch/a, home/ann, ~"
    })
    void aRecordedPathLacksTheUsersNameAndResolvesToTheOriginal(String results, String file, String recorded)
            throws IOException {
        Path root = temporary.toRealPath();
        ManifestPaths paths = new ManifestPaths(root.resolve(results), root.resolve("home/ann"));
        assertEquals(recorded, paths.record(root.resolve(file)));
        assertEquals(root.resolve(file), paths.resolve(recorded));
    }

    @Test
    void aLinkToTheFolderGivesTheSamePaths() throws IOException {
        Path root = temporary.toRealPath();
        Path results = Files.createDirectories(root.resolve("study/results"));
        Path link = Files.createSymbolicLink(root.resolve("latest"), results);
        assertEquals(root.resolve("study/rtt.csv"), new ManifestPaths(link).resolve("../rtt.csv"));
    }
}
