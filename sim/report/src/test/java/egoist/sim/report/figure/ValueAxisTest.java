package egoist.sim.report.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.Treatment;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValueAxisTest {
    private static final int WARMUP = 4;

    private static ValueAxis axis(String id, String xLabel, double[] y, double[] half) {
        double[] x = IntStream.rangeClosed(1, y.length).asDoubleStream().toArray();
        return new Figure(
                        id,
                        Figure.Kind.LINES,
                        new Figure.Words("", "", xLabel, ""),
                        new Treatment.Setting("delay", 10, 2, new Point(Map.of())),
                        List.of(),
                        List.of(new Figure.Series("a", x, y, half)),
                        WARMUP)
                .valueAxis();
    }

    @Test
    void noSampleOfTheWarmupFlattensTheMeasuredOnes() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            double[] y = random.doubles(10, 90, 100).toArray();
            double[] half = new double[y.length];
            y[random.nextInt(WARMUP)] *= 1 + 30 * random.nextDouble();
            half[random.nextInt(WARMUP)] = 1000 * random.nextDouble();
            ValueAxis axis = axis("cost-time", "time (min)", y, half);
            assertTrue(axis.to() <= 200, seed + ": " + axis);
            for (int i = WARMUP; i < y.length; i++) {
                assertTrue(axis.from() <= y[i] && y[i] <= axis.to(), seed + ": " + axis);
            }
        }
    }

    @Test
    void aGameShowsHowItsRewiringsDieDown() {
        assertEquals(
                50,
                axis("rewired-time", "epoch", new double[] {50, 30, 10, 5, 1, 1}, new double[6])
                        .to());
    }
}
