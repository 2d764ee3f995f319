package egoist.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Round-trip times that resemble measured ones, for tests that need a realistic matrix but no particular one. Nodes lie on a
 * plane, and each pair has a random detour, so some triangles violate the triangle inequality.
 */
public final class GeneratedDelays {
    private final int[][] micros;

    public GeneratedDelays(int nodes) {
        SplittableRandom random = new SplittableRandom(1);
        double[] x = random.doubles(nodes, 0, 200_000).toArray();
        double[] y = random.doubles(nodes, 0, 80_000).toArray();
        micros = new int[nodes][nodes];
        for (int i = 0; i < nodes; i++) {
            for (int j = 0; j < i; j++) {
                double distance = StrictMath.hypot(x[i] - x[j], y[i] - y[j]);
                micros[i][j] =
                        // An even round-trip time can be halved to a one-way delay without rounding.
                        2 * (int) (1000 + distance * random.nextDouble(0.5, 0.75));
                micros[j][i] = micros[i][j];
            }
        }
    }

    public int micros(int from, int to) {
        return micros[from][to];
    }

    /** Returns one round-trip time in milliseconds, as a CSV field. */
    public String millis(int from, int to) {
        return Double.toString(micros[from][to] / 1000.0);
    }

    /** Writes the plain matrix in milliseconds. */
    public Path write(Path file) throws IOException {
        return write(file, micros.length, this::millis);
    }

    /** Writes a square CSV table with the given field for each row and column. */
    public static Path write(Path file, int size, BiFunction<Integer, Integer, String> field) throws IOException {
        return Files.write(
                file,
                IntStream.range(0, size)
                        .mapToObj(row -> IntStream.range(0, size)
                                .mapToObj(column -> field.apply(row, column))
                                .collect(Collectors.joining(",")))
                        .toList());
    }
}
