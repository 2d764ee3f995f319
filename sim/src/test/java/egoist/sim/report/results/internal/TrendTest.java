package egoist.sim.report.results.internal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import egoist.sim.report.results.ResultRows;
import egoist.sim.report.results.Treatment;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrendTest {
    /** Returns in how many of 200 runs with 2 % of noise the epochs 20 to 40 have a trend. */
    private static long trends(int seeds, IntToDoubleFunction cost) {
        SplitMix64 random = new SplitMix64(seeds);
        return Stream.generate(() ->
                        Stream.generate(() -> window(cost, random)).limit(seeds).toList())
                .limit(200)
                .filter(windows -> Trend.of(windows, true).change() != 0)
                .count();
    }

    private static List<ResultRows.Sample> window(IntToDoubleFunction cost, SplitMix64 random) {
        Treatment treatment = new Treatment("p", 2, 9, "delay");
        return IntStream.rangeClosed(20, 40)
                .mapToObj(epoch -> new ResultRows.Sample(
                        treatment,
                        0,
                        epoch,
                        60.0 * epoch,
                        cost.applyAsDouble(epoch) + 2 * random.nextDouble(),
                        1,
                        1,
                        0,
                        0))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10})
    void onlyASteadyChangeIsATrend(int seeds) {
        assertTrue(trends(seeds, epoch -> 100) <= 4);
        assertTrue(trends(seeds, epoch -> 100 + 10 * (epoch % 3)) <= 4);
        assertTrue(trends(seeds, epoch -> 120 - 0.5 * epoch) >= 190);
        assertTrue(trends(seeds, epoch -> 80 + 0.5 * epoch) >= 190);
    }
}
