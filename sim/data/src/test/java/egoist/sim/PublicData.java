package egoist.sim;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates third-party data for tests tagged {@code public-data}. A missing file fails the test instead of skipping it. */
public final class PublicData {
    private PublicData() {}

    /** Returns a file or folder below the folder that the system property {@code egoist.public-data} names. */
    public static Path path(String relative) {
        String folder = System.getProperty("egoist.public-data");
        assertNotNull(folder, "this test needs -Ppublic-data -Degoist.public-data=FOLDER");
        Path path = Path.of(folder, relative).toAbsolutePath().normalize();
        assertTrue(Files.exists(path), path + " is missing");
        return path;
    }

    /** Returns the path of a measured data set in the subfolder {@code data}, as a scenario names it. */
    public static String file(String name) {
        return path("data/" + name).toString();
    }
}
