package egoist.sim.report.whatif;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ResultColumn;
import egoist.sim.sweep.Point;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests each clause of the rule on rows with chosen values. */
class AdviceRuleTest {
    private static final AdviceRow TODAY = row("today", 100, 0, 0);

    /** Returns a row whose path costs lie alternately above and below their mean. */
    private static AdviceRow row(String policy, double cost, double spread, double missing) {
        Treatment treatment = new Treatment(policy, 4, 20, "delay", Point.NONE);
        List<ResultRows.Run> runs = IntStream.range(0, 6)
                .mapToObj(seed -> new ResultRows.Run(
                        treatment,
                        seed,
                        Map.of(
                                ResultColumn.PATH_COST,
                                cost + (seed % 2 == 0 ? spread : -spread),
                                ResultColumn.UNREACHABLE_SHARE,
                                missing),
                        ""))
                .toList();
        return new AdviceRow(treatment, runs, policy, policy.equals("unfit") ? "cannot be deployed" : "");
    }

    private static Advice advice(AdviceRow today, Optional<AdviceRow> running, AdviceRow... rivals) {
        return new Advice(
                today,
                running,
                true,
                Stream.of(rivals).sorted(AdviceRow.BEST_FIRST).toList());
    }

    private static String advised(AdviceRow today, AdviceRow... rivals) {
        return advice(today, Optional.empty(), rivals)
                .change()
                .map(AdviceRow::entry)
                .orElse("keep");
    }

    @Test
    void aGainMustBeLargeEnoughAndSignificant() {
        assertEquals("a", advised(TODAY, row("a", 96.9, 0.1, 0)));
        assertEquals("keep", advised(TODAY, row("a", 97.1, 0.1, 0)));
        assertEquals("keep", advised(TODAY, row("a", 90, 30, 0)));
        assertEquals("b", advised(TODAY, row("a", 90, 30, 0), row("b", 95, 0.1, 0)));
    }

    @Test
    void aRecommendedPolicyIsPreferredWithinTheSameThreshold() {
        String recommended = "balanced-best-response";
        assertEquals(recommended, advised(TODAY, row("a", 80, 0.1, 0), row(recommended, 82, 0.1, 0)));
        assertEquals("a", advised(TODAY, row("a", 80, 0.1, 0), row(recommended, 83, 0.1, 0)));
        assertEquals("a", advised(TODAY, row("a", 96, 0.1, 0), row(recommended, 98, 0.1, 0)));
    }

    @Test
    void pathsThatExistCountBeforeTheirLength() {
        assertEquals("keep", advised(TODAY, row("a", 50, 0.1, 0.001)));
        assertEquals("b", advised(row("today", 100, 0, 0.2), row("a", 50, 0.1, 0.1), row("b", 120, 0.1, 0)));
    }

    @Test
    void whatCannotBeDeployedNeitherWinsNorBarsAnother() {
        assertEquals("a", advised(row("today", 100, 0, 0.1), row("unfit", 50, 0.1, 0), row("a", 90, 0.1, 0.1)));
    }

    @Test
    void theBetterOfTodayAndTheRunningPolicyMustBeBeaten() {
        Advice settling = advice(TODAY, Optional.of(row("running", 80, 0.1, 0)), row("a", 79, 0.1, 0));
        assertTrue(settling.change().isEmpty() && settling.isUnsettled());
        Advice lucky = advice(TODAY, Optional.of(row("running", 120, 0.1, 0)), row("a", 99, 0.1, 0));
        assertTrue(lucky.change().isEmpty());
        assertFalse(lucky.isUnsettled());
    }
}
