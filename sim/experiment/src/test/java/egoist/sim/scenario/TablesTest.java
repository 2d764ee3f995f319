package egoist.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.data.Damage;
import egoist.sim.data.Spelling;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tables of loads, labels, preferences and sessions give the same values in every CSV dialect, encoding and
 * compression, and damaged tables are rejected.
 */
class TablesTest {
    @TempDir
    private Path folder;

    private static String plain(FuzzedTables.Use use) {
        return switch (use) {
            case LOADS -> "node,load\na,12.5\nb,40\nc,99.25\n";
            case LOADS_OF_PAIRS -> "0,10.5,20.5\n30.5,0,40.5\n50.5,60.5,0\n";
            case TRACE_OF_LOADS -> "a,12.5,30\nb,40.5,50\nc,99.25,1\n";
            case LABELS -> "index,name,lat,lon\n0,Oslo,59.9,10.8\n1,\u00c5rhus,56.2,10.2\n2,Lima,-12.1,-77.1\n";
            case PREFERENCES -> "0,1.5,2.5\n3.5,0,4.5\n5.5,6.5,0\n";
            case SESSIONS -> "node,up_s,down_s\na,0,10.5\na,20.5,90\nb,0,50.5\nc,5.5,90\nc,95.5,100\n";
        };
    }

    private static List<List<String>> rows(String text) {
        return text.lines().map(line -> List.of(line.split(","))).toList();
    }

    @ParameterizedTest
    @EnumSource
    void everySpellingMeansTheSame(FuzzedTables.Use use) {
        String expected = FuzzedTables.meaning(use, folder, plain(use).getBytes(StandardCharsets.UTF_8));
        for (int seed = 0; seed < Effort.cases(40, 150); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Spelling spelling = Spelling.of(random);
            byte[] table = spelling.write(rows(plain(use)), random);
            String which = "seed " + seed + ", " + spelling;
            try {
                assertEquals(expected, FuzzedTables.meaning(use, folder, table), which);
            } catch (IllegalArgumentException e) {
                throw new AssertionError(which, e);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void damagedTablesAreReadOrRefused(FuzzedTables.Use use) {
        readDamaged(use, Effort.cases(100, 300), Double.POSITIVE_INFINITY);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("live")
    void damagedTablesAreReadOrRefusedWithinASecond(FuzzedTables.Use use) {
        readDamaged(use, 300, Damage.MOST_SECONDS);
    }

    private void readDamaged(FuzzedTables.Use use, int tables, double maxSeconds) {
        SplittableRandom random = new SplittableRandom(7);
        boolean[] read = new boolean[tables];
        for (int damage = 0; damage < read.length; damage++) {
            byte[] damaged = Damage.to(plain(use).getBytes(StandardCharsets.UTF_8), random);
            String which = "damage " + damage + ": " + new String(damaged, StandardCharsets.ISO_8859_1);
            int number = damage;
            double seconds;
            try {
                seconds = Damage.seconds(() -> read[number] = FuzzedTables.isRead(use, folder, damaged));
            } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
                throw new AssertionError(which, e);
            }
            assertTrue(seconds < maxSeconds, which + " took " + seconds + " s");
        }
        assertTrue(
                Arrays.toString(read).contains("true") && Arrays.toString(read).contains("false"));
    }
}
