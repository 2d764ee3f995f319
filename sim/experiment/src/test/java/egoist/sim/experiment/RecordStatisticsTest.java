package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.history.StoredHistory;
import egoist.sim.measure.Measured;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordStatisticsTest {
    @Test
    void aLongRunKeepsFewerSamplesAndItsEnd() {
        RecordStatistics statistics =
                new RecordStatistics(1, new StoredHistory.Timing(0, 1_001_000_000, 1_000_000, false));
        for (int second = 0; second <= 1001; second++) {
            statistics.add(0, second * 1_000_000L, "x", second);
        }

        List<Measured> means = statistics.finish().stream()
                .filter(row -> row.name().equals("x"))
                .toList();
        assertEquals(
                List.of(new Measured("x", 500.5), new Measured("x", "0", 0), new Measured("x", "3", 3)),
                means.subList(0, 3));
        assertEquals(
                List.of(new Measured("x", "999", 999), new Measured("x", "1001", 1001)),
                means.subList(334, means.size()));
    }

    @Test
    void anAddedSampleLeavesTheRegularOnesInPlace() {
        RecordStatistics statistics = new RecordStatistics(
                1, new StoredHistory.Timing(0, 1_001_000_000, 1_000_000, false), 4_000_000, 5_000_000);
        statistics.add(0, 0, "x", 1);

        assertEquals(
                List.of("", "0", "3", "4", "5", "6", "9"),
                statistics.finish().stream()
                        .filter(row -> row.name().equals("x"))
                        .map(Measured::at)
                        .limit(7)
                        .toList());
    }
}
