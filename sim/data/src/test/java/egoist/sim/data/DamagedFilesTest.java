package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.PublicData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged file of any format is either read or rejected with a message. These tests damage small files at random. */
@Tag("slow")
class DamagedFilesTest {
    private static final int DAMAGED_COPIES = 150;
    private static final int MAX_SAMPLE_BYTES = 100_000;

    /** A list that does not say whether its delays are round trips. */
    private static final String WITHOUT_HEADINGS = "pairs.txt";

    @Test
    void smallFilesOfEveryFormatAreRead() {
        SmallFiles.all().forEach((name, bytes) -> assertTrue(FuzzedFiles.read(bytes, delays(name)), name));
        assertFalse(FuzzedFiles.read(SmallFiles.all().get(WITHOUT_HEADINGS), ReadOptions.LATENCY));
    }

    /** Returns the settings that a file needs, without which its damaged copies would all be rejected early. */
    private static ReadOptions delays(String name) {
        return name.equals(WITHOUT_HEADINGS)
                ? new ReadOptions(Quantity.LATENCY, null, DelayKind.ROUND_TRIP, Statistic.MEDIAN, null, null)
                : ReadOptions.LATENCY;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void damagedFilesAreReadOrRejected(long seed) {
        damage(SmallFiles.all(), DAMAGED_COPIES, seed, Runnable::run);
    }

    @Test
    @Tag("live")
    void damagedFilesAreReadOrRejectedWithinASecond() {
        damage(SmallFiles.all(), DAMAGED_COPIES, 3, read -> assertTrue(Damage.seconds(read) < Damage.MOST_SECONDS));
    }

    @Test
    @Tag("public-data")
    void damagedPublicFilesAreReadOrRejected() throws IOException {
        Map<String, byte[]> samples = new TreeMap<>();
        try (Stream<Path> files = Files.list(PublicData.path("data-forms"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.size(file) < MAX_SAMPLE_BYTES) {
                    samples.put(file.getFileName().toString(), Files.readAllBytes(file));
                }
            }
        }
        damage(samples, 12, 1, Runnable::run);
    }

    private static void damage(Map<String, byte[]> samples, int copies, long seed, Consumer<Runnable> runner) {
        SplittableRandom random = new SplittableRandom(seed);
        samples.forEach((name, sample) -> {
            for (int copy = 0; copy < copies; copy++) {
                byte[] damaged = Damage.to(sample, random);
                ReadOptions options = copy % 4 == 3 ? ReadOptions.BANDWIDTH : delays(name);
                try {
                    runner.accept(() -> FuzzedFiles.read(damaged, options));
                } catch (RuntimeException | StackOverflowError | OutOfMemoryError | AssertionError e) {
                    String text = new String(damaged, StandardCharsets.ISO_8859_1);
                    throw new AssertionError(name + ", seed " + seed + ", copy " + copy + ": " + text, e);
                }
            }
        });
    }
}
