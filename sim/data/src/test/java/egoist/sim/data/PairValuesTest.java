package egoist.sim.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PairValuesTest {
    @TempDir
    Path folder;

    private PairValues pairs(Statistic statistic) throws IOException {
        ReadOptions options = new ReadOptions(Quantity.LATENCY, null, null, statistic, null, null);
        return new PairValues(DataFile.of(Files.writeString(folder.resolve("a.csv"), "x")), options);
    }

    private int[][] read(Statistic statistic) throws IOException {
        PairValues pairs = pairs(statistic);
        int a = pairs.node("a");
        int b = pairs.node("b", 48, 11);
        int c = pairs.node("c");
        pairs.add(a, b, 10);
        pairs.add(a, b, 90);
        pairs.add(a, b, 20);
        pairs.add(b, a, 30);
        pairs.add(b, a, 41);
        pairs.add(c, a, -1);
        pairs.add(c, b, 7);
        return pairs.measurements(
                        "list of pairs",
                        "first two columns",
                        ValueScale.of(
                                new ReadOptions(Quantity.LATENCY, null, null, statistic, null, null),
                                Unit.MILLISECONDS,
                                DelayKind.ROUND_TRIP))
                .values();
    }

    @Test
    void theStatisticOfAPairIsItsValue() throws IOException {
        assertArrayEquals(new int[][] {{-1, 20, -1}, {36, -1, 7}, {-1, 7, -1}}, read(Statistic.MEDIAN));
        assertArrayEquals(new int[][] {{-1, 10, -1}, {30, -1, 7}, {-1, 7, -1}}, read(Statistic.MINIMUM));
        assertArrayEquals(new int[][] {{-1, 40, -1}, {36, -1, 7}, {-1, 7, -1}}, read(Statistic.MEAN));
    }

    @Test
    void oneDirectionCountsForBothWhereNoPairHasBoth() throws IOException {
        PairValues pairs = pairs(Statistic.MEDIAN);
        pairs.add(pairs.node("a"), pairs.node("b"), 5_000);
        pairs.add(pairs.node("c"), pairs.node("a"), 6_000);
        Measurements network = pairs.measurements(
                "list of pairs",
                "first two columns",
                ValueScale.of(ReadOptions.LATENCY, Unit.MILLISECONDS, DelayKind.ROUND_TRIP));
        assertArrayEquals(new int[][] {{-1, 5_000, 6_000}, {5_000, -1, -1}, {6_000, -1, -1}}, network.values());
        assertTrue(network.summary().notes().get(0).contains("2 directions without a row"));
        assertEquals(10, network.summary().range().minimum());
        assertEquals(11, network.summary().range().median());
    }

    @Test
    void similarNamesCauseAWarningAndAccentsAreNormalized() throws IOException {
        PairValues pairs = pairs(Statistic.MEDIAN);
        int zurich = pairs.node("Z\u00fcrich");
        assertEquals(zurich, pairs.node("Zu\u0308rich"));
        pairs.add(zurich, pairs.node("Oslo"), 5_000);
        assertEquals(pairs.node("Oslo"), pairs.node("OSLO"));
        pairs.add(zurich, pairs.node("Oslo."), 5_000);
        Measurements network = pairs.measurements(
                "list of pairs",
                "first two columns",
                ValueScale.of(ReadOptions.LATENCY, Unit.MILLISECONDS, DelayKind.ROUND_TRIP));
        assertEquals(
                List.of("'Oslo' and 'Oslo.' count as two nodes; if they are one, spell them alike"),
                network.summary().warnings());
    }
}
