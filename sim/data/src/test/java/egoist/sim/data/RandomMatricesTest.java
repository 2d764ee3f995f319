package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.data.format.FileFormats;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random matrices written in random dialects are read back unchanged. */
@Tag("slow")
class RandomMatricesTest {
    private static final String[] MISSING = {"", "nan", "NaN", "NA", "n/a", "-", "*", "null", "-1"};
    private static final String[] NAMES = {
        "Z\u00fcrich", "S\u00e3o Paulo", "us-east-1", "New York, NY", "a;b", "Berlin", "10.0.0.1", "\"x\""
    };

    @TempDir
    Path folder;

    /**
     * The layout of a written matrix: whether it has node names above the columns, before the rows and in the corner,
     * and which text stands for a missing value.
     */
    private record Frame(boolean above, boolean before, boolean corner, String missing) {
        static Frame of(Spelling spelling, SplittableRandom random) {
            boolean blanks = spelling.separator() == ' ';
            return new Frame(
                    random.nextBoolean(),
                    random.nextBoolean(),
                    blanks || random.nextBoolean(),
                    MISSING[random.nextInt(blanks ? 1 : 0, MISSING.length)]);
        }

        List<List<String>> rows(int[][] hundredths, List<String> names) {
            List<List<String>> rows = new ArrayList<>();
            if (above) {
                List<String> header = new ArrayList<>(names);
                if (before && corner) {
                    header.add(0, "from");
                }
                rows.add(header);
            }
            for (int row = 0; row < hundredths.length; row++) {
                List<String> cells = new ArrayList<>(before ? List.of(names.get(row)) : List.of());
                for (int column = 0; column < hundredths.length; column++) {
                    int value = row == column ? 0 : hundredths[row][column];
                    cells.add(value < 0 ? missing : String.format(Locale.ROOT, "%.2f", value / 100.0));
                }
                rows.add(cells);
            }
            return rows;
        }
    }

    @Test
    void areReadBackEqual() throws IOException {
        for (int seed = 0; seed < 600; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int size = random.nextInt(3, 9);
            int[][] hundredths = new int[size][size];
            int[][] expected = new int[size][size];
            for (int row = 0; row < size; row++) {
                for (int column = 0; column < size; column++) {
                    boolean gap = random.nextInt(12) == 0 && row > 1 && column > 1;
                    hundredths[row][column] = gap ? -1 : random.nextInt(500, 30_000);
                    expected[row][column] = row == column || gap ? -1 : hundredths[row][column] * 5;
                }
            }
            List<String> names = List.of(NAMES).subList(0, size);
            Spelling spelling = Spelling.of(random);
            Frame frame = Frame.of(spelling, random);
            Path file = Files.write(folder.resolve("m.csv"), spelling.write(frame.rows(hundredths, names), random));
            String which = "seed " + seed + ", " + spelling + ", " + frame;
            Measurements read;
            try {
                read = FileFormats.read(DataFile.of(file), ReadOptions.LATENCY);
            } catch (DataException e) {
                throw new AssertionError(which, e);
            }
            assertArrayEquals(expected, read.values(), which);
            List<String> found = read.nodes().stream().map(Node::name).toList();
            assertEquals(frame.above() || frame.before(), found.equals(names), which);
        }
    }
}
