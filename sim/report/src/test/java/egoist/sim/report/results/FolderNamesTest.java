package egoist.sim.report.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderNamesTest {
    @TempDir
    private Path results;

    /** Writes a scenario's manifest into its default folder, as a run does, and returns the folder. */
    private Path run(String scenario) throws IOException {
        Path folder = Files.createDirectories(FolderNames.defaultFolder(results, scenario));
        Files.writeString(folder.resolve("manifest.json"), "{\"name\": \"" + scenario + "\"}");
        return folder;
    }

    @ParameterizedTest
    @CsvSource({"quickstart, quickstart", "my study, my-study", "Zürich, Z-rich", "α, -", ".hidden, scenario"})
    void aScenarioKeepsTheFolderOfReleasedVersions(String scenario, String folder) throws IOException {
        assertEquals(results.resolve(folder), run(scenario));
        assertEquals(results.resolve(folder), run(scenario));
    }

    @ParameterizedTest
    @CsvSource({"α, β", "最短, 最长", "test α, test β", "a b, a-b", ".a, .b"})
    void scenariosWithOneShortNameGetSeparateFolders(String first, String second) throws IOException {
        Path one = run(first);
        Path other = run(second);
        assertNotEquals(one, other);
        assertEquals(one, run(first));
        assertEquals(other, run(second));
        Files.delete(one.resolve("manifest.json"));
        assertEquals(other, run(second));
    }

    @ParameterizedTest
    @CsvSource({"'{\"name\": \"written with --out\"}'", "{damaged"})
    void anUnrelatedManifestDoesNotMoveAScenario(String manifest) throws IOException {
        Path folder = Files.createDirectories(results.resolve("study"));
        Files.writeString(folder.resolve("manifest.json"), manifest);
        assertEquals(folder, run("study"));
    }

    @Test
    void fileNamesDifferAndDoNotLookLikeOptions() {
        assertEquals("my-study", FolderNames.fileName("my study"));
        assertNotEquals(FolderNames.fileName("α"), FolderNames.fileName("β"));
        assertTrue(FolderNames.fileName("α").matches("scenario_[0-9a-f]{8}"), FolderNames.fileName("α"));
    }
}
