package egoist.sim.report.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Terminal;
import egoist.sim.report.Interval;
import egoist.sim.report.MeasureSummary;
import egoist.sim.sweep.Point;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeasureTableTest {
    private static MeasureSummary.Row row(String measure, double mean, double halfWidth) {
        Interval value = new Interval(10, mean, halfWidth);
        return new MeasureSummary.Row(
                "perigee", 8, 100, "delay", measure, "", value, Interval.NONE, Point.NONE, value.count());
    }

    @Test
    void aMeasureHasOneRowWithEqualDecimals() {
        MeasureSummary.Row other = new MeasureSummary.Row(
                "mine", 8, 100, "delay", "late", "", new Interval(9, 7, 1.3e-15), Interval.NONE, Point.NONE, 10);
        assertEquals(
                """
            measure      perigee                       mine
            late     483.4 +-1.8  7.0 +-0.0 (9 of 10 seeds)
            reached        1.000
            """,
                MeasureTable.of(
                        List.of(row("late", 483.366498, 1.82307049), row("reached", 1, Double.NaN), other),
                        Terminal.NONE));
    }

    @Test
    void aTinyMeasureIsNotShownAsZero() {
        String table = MeasureTable.of(
                List.of(row("error", 3.5e-12, 2e-13), row("drift", -4e-7, Double.NaN), row("lost", 2e-6, 0)),
                Terminal.NONE);
        for (String shown : List.of(" 3.500e-12 +-2.000e-13", " -4.000e-07", " 0.000002 ")) {
            assertTrue(table.contains(shown), table);
        }
    }

    @Test
    void variantsAreShownOnlyIfASettingWouldOtherwisePrintNothing() {
        Interval value = new Interval(10, 2, 1);
        for (String measure : List.of("large/broadcast-finish-s", "newcomer-cost-ratio", "stretch")) {
            String table = MeasureTable.of(
                    List.of(new MeasureSummary.Row(
                            "perigee", 8, 100, "delay", measure, "x", value, Interval.NONE, Point.NONE, value.count())),
                    Terminal.NONE);
            assertEquals(!measure.equals("stretch"), table.contains(measure + ":x"), table);
        }
    }
}
