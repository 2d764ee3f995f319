package egoist.sim.network.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Statistic;
import egoist.sim.data.Table;
import egoist.sim.network.NetworkDataException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid matrix files are read with exactly the right values, in every supported way of writing a matrix. */
class MatrixFormatsTest {
    private static final ReadOptions ONE_WAY =
            new ReadOptions(Quantity.LATENCY, null, DelayKind.ONE_WAY, Statistic.MEDIAN, null, null);

    @TempDir
    Path folder;

    private Path write(String content) throws IOException {
        return Files.writeString(folder.resolve("m.csv"), content, StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,1.5\n20,0\n",
                "0,1.5\n20,0",
                "0,1.5\r\n20,0\r\n",
                "0,1.5\r20,0\r",
                " 0 ,\t1.5 \n20 , 0\n\n\n",
                "\u00ef\u00bb\u00bf0,1.5\n20,0\n",
                "nan,1.5\n20,NaN\n",
                "0,+1.50\n2e1,0\n",
                "0,1500e-3\n20.,0\n",
                "0,1.500000000000000000000000\n0020,0\n",
                "999,1.5\n20,999\n"
            })
    void allSpellingsGiveTheSameMatrix(String content) throws IOException {
        Matrix matrix = Matrix.read(write(content), ReadOptions.LATENCY);
        assertEquals(2, matrix.size());
        assertArrayEquals(new int[] {-1, 750}, matrix.row(0));
        assertArrayEquals(new int[] {10_000, -1}, matrix.row(1));
        assertEquals(0, matrix.missing());
    }

    @Test
    void compressionIsSeenFromTheContentNotFromTheName() throws IOException {
        Path file = folder.resolve("m.csv");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write("0,1.5\n20,0\n".getBytes(StandardCharsets.US_ASCII));
        }
        assertEquals(750, Matrix.read(file, ReadOptions.LATENCY).value(0, 1));
    }

    @Test
    void missingIsNotZeroAndZeroIsOneMicrosecond() throws IOException {
        Matrix matrix = Matrix.read(write("0,nan,0\n0.001,0,5\nnan,3,0\n"), ReadOptions.LATENCY);
        assertArrayEquals(new int[] {-1, -1, 1}, matrix.row(0));
        assertArrayEquals(new int[] {1, -1, 2500}, matrix.row(1));
        assertEquals(2, matrix.missing());
    }

    @Test
    void stacksAreSplitIntoTheirMatrices() throws IOException {
        Path file = write("0,1\n2,0\n0,3\n4,0\n0,5\n6,0\n");
        List<Matrix> stack = Matrix.readStack(file, ONE_WAY);
        assertEquals(3, stack.size());
        assertEquals(6000, stack.get(2).value(1, 0));
        assertThrows(NetworkDataException.class, () -> Matrix.read(file, ONE_WAY));
        assertThrows(NetworkDataException.class, () -> Matrix.readStack(write("0,1\n2,0\n0,3\n"), ONE_WAY));
    }

    @Test
    void numbersAreReadAsTheJdkReadsThem() throws IOException {
        SplittableRandom random = new SplittableRandom(11);
        List<String> texts = new ArrayList<>();
        for (int round = 0; round < 20_000; round++) {
            texts.add(
                    switch (random.nextInt(4)) {
                        case 0 -> Integer.toString(random.nextInt(100_000));
                        case 1 ->
                            String.format(Locale.ROOT, "%." + random.nextInt(1, 12) + "f", random.nextDouble() * 1000);
                        case 2 -> Double.toString(random.nextDouble() * 100);
                        default -> String.format(Locale.ROOT, "%.6e", random.nextDouble() * 10_000);
                    });
        }
        try (Table table = new Table(DataFile.of(write(String.join("\n", texts))))) {
            for (String text : texts) {
                assertEquals(Double.parseDouble(text), table.next().number(0), 0.0, text);
            }
        }
    }
}
