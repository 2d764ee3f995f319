package egoist.sim.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.report.Interval;
import egoist.sim.report.Summary;
import egoist.sim.result.ResultColumn;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The constructor and accessors that {@link Summary.Row} had in release 915b121 still work. */
@SuppressWarnings("deprecation")
class SummaryRowTest {
    private static Summary.Row row(int unconverged) {
        return new Summary.Row("p", 2, 10, "delay", Interval.of(7), Interval.NONE, 1, 2, 3, 4, 5, unconverged);
    }

    @Test
    void theAccessorsReturnWhatTheConstructorWasGiven() {
        Summary.Row row = row(6);
        assertEquals(
                List.of(1.0, 2.0, 3.0, 4.0, 5.0),
                List.of(
                        row.rewiredPeersPerEpoch(),
                        row.linksChangedPerEpoch(),
                        row.efficiencyMean(),
                        row.unreachablePairs(),
                        row.controlBitsPerSecond()));
        assertEquals(6, row.unconverged());
        assertEquals(3.0, row.value(ResultColumn.EFFICIENCY));
        assertEquals(Summary.NOT_APPLICABLE, row(Summary.NOT_APPLICABLE).unconverged());
    }
}
