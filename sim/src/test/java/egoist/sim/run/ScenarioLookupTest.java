package egoist.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioLookupTest {
    @TempDir
    private Path home;

    private Path quickstart = Path.of("");

    @BeforeEach
    void install() throws IOException {
        quickstart = Files.createDirectory(home.resolve("scenarios")).resolve("quickstart.yaml");
        Files.writeString(quickstart, "name: quickstart\n");
    }

    @Test
    void aShippedScenarioIsFoundByNameAndByPathFromAnywhere() {
        ShippedScenarios shipped = new ShippedScenarios(home);
        assertEquals(quickstart, shipped.find(Path.of("quickstart")));
        assertEquals(quickstart, shipped.find(Path.of("quickstart.yaml")));
        assertEquals(quickstart, shipped.find(Path.of("scenarios/quickstart.yaml")));
    }

    @Test
    void aNameNeedsNoFolderButAPathMustBeRight() throws IOException {
        Path faults = Files.createDirectory(home.resolve("scenarios/faults")).resolve("faults.yaml");
        Files.writeString(faults, "name: faults\n");
        Files.writeString(
                Files.createDirectory(home.resolve("scenarios/examples")).resolve("gain.yaml"), "");
        ShippedScenarios shipped = new ShippedScenarios(home);
        for (String given : List.of("faults", "faults.yaml", "scenarios/faults/faults.yaml")) {
            assertEquals(faults, shipped.find(Path.of(given)), given);
        }
        assertEquals(home.resolve("scenarios/faults.yaml"), shipped.find(home.resolve("scenarios/faults.yaml")));
        assertEquals(home.resolve("mine/faults.yaml"), shipped.find(home.resolve("mine/faults.yaml")));
        assertEquals(List.of("faults", "quickstart"), shipped.names());
    }

    @Test
    void aFileOfTheUserComesFirst() {
        // Tests run in the module's folder, so pom.xml serves as an existing file of the user.
        assertEquals(Path.of("pom.xml"), new ShippedScenarios(home).find(Path.of("pom.xml")));
        assertEquals(home.resolve("mine.yaml"), new ShippedScenarios(home).find(home.resolve("mine.yaml")));
    }

    @Test
    void aMistypedNameGetsTheNearest() {
        UserError error = assertThrows(UserError.class, () -> new ShippedScenarios(home).find(Path.of("quikstart")));
        assertTrue(String.valueOf(error.getMessage()).endsWith("did you mean 'quickstart'?"), error.getMessage());
        assertEquals(Path.of("mine.yaml"), new ShippedScenarios(home).find(Path.of("mine.yaml")));
    }
}
