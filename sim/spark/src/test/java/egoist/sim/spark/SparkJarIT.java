package egoist.sim.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Checks the packaged jars, which come after Spark's own on the class path. */
class SparkJarIT {
    private static final String SPARK = "target/egoist-spark.jar";
    private static final String SIM = "../target/egoist-sim.jar";

    private static Map<String, Long> checksums(String jar, String prefix) throws IOException {
        try (ZipFile zip = new ZipFile(jar)) {
            return zip.stream()
                    .filter(entry -> entry.getName().startsWith(prefix)
                            && entry.getName().endsWith(".class"))
                    .collect(Collectors.toMap(ZipEntry::getName, ZipEntry::getCrc));
        }
    }

    @Test
    void anOlderJacksonCannotReplaceOurs() throws IOException {
        for (String jar : List.of(SPARK, SIM)) {
            assertEquals(Map.of(), checksums(jar, "com/fasterxml/jackson/"), jar);
            assertFalse(checksums(jar, "egoist/shaded/jackson/").isEmpty(), jar);
        }
    }

    /**
     * The simulator's classes must be identical in both jars. Otherwise a run on Spark would count as another build of
     * Egoist, and could not reuse the stored results of a local run.
     */
    @Test
    void relocationLeavesTheSimulatorsClassesUnchanged() throws IOException {
        Map<String, Long> onSpark = checksums(SPARK, "egoist/sim/");
        checksums(SIM, "egoist/sim/").forEach((name, checksum) -> assertEquals(checksum, onSpark.get(name), name));
    }
}
