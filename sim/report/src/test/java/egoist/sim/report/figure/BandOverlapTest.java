package egoist.sim.report.figure;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.Treatment;
import egoist.sim.sweep.Point;
import java.util.List;
import org.junit.jupiter.api.Test;

class BandOverlapTest {
    private static boolean hasErrorBars(double... other) {
        double[] x = {1, 2, 3, 4};
        double[] half = {5, 5, 5, 5};
        List<Figure.Series> series = List.of(
                new Figure.Series("a", x, new double[] {50, 50, 50, 50}, half), new Figure.Series("b", x, other, half));
        Treatment.Setting setting = new Treatment.Setting("delay", 10, 0, Point.NONE);
        return new Figure("cost-k", Figure.Kind.LINES, new Figure.Words("", "", "", ""), setting, List.of(), series)
                .hasErrorBars();
    }

    @Test
    void onlyOverlappingBandsBecomeErrorBars() {
        assertFalse(hasErrorBars(80, 80, 80, 80));
        assertFalse(hasErrorBars(110, 80, 50, 20), "curves that cross");
        assertTrue(hasErrorBars(54, 53, 52, 80));
    }
}
