package egoist.sim.report.results;

import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrendTest {
    /** Returns in how many of 200 runs with 2 % of noise the epochs 20 to 40 have a trend. */
    private static long trends(int seeds, IntToDoubleFunction cost) {
        SplitMix64 random = new SplitMix64(seeds);
        return Stream.generate(() -> window(seeds, cost, random))
                .limit(200)
                .filter(end -> Trend.change(end, 40, true) != 0)
                .count();
    }

    private static Series window(int seeds, IntToDoubleFunction cost, SplitMix64 random) {
        Map<Integer, double[]> samples = new TreeMap<>();
        for (int seed = 0; seed < seeds; seed++) {
            samples.put(
                    seed,
                    IntStream.rangeClosed(20, 40)
                            .mapToDouble(epoch -> cost.applyAsDouble(epoch) + 2 * random.nextDouble())
                            .toArray());
        }
        return new Series(samples);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10})
    void onlyASteadyChangeIsATrend(int seeds) {
        assertTrue(trends(seeds, epoch -> 100) <= 4);
        assertTrue(trends(seeds, epoch -> 100 + 10 * (epoch % 3)) <= 4);
        assertTrue(trends(seeds, epoch -> 120 - 0.5 * epoch) >= 190);
        assertTrue(trends(seeds, epoch -> 80 + 0.5 * epoch) >= 190);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 5, 10, 30})
    void settledSeedsDoNotHideThoseThatMove(int seeds) {
        SplitMix64 random = new SplitMix64(seeds);
        for (int trial = 0; trial < 40; trial++) {
            int sign = trial % 2 == 0 ? 1 : -1;
            Map<Integer, double[]> samples =
                    window(seeds, epoch -> sign * 100, random).bySeed();
            samples.putAll(
                    window((seeds + 2) / 3, epoch -> sign * 5 * epoch, random).bySeed());
            Series series = new Series(samples);

            assertTrue(series.isShifted(), "trial " + trial);
            assertTrue(sign * Trend.change(series, 40, trial < 20) > 50, "trial " + trial);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10})
    void aNegativeFigureSettlesLikeAPositiveOne(int seeds) {
        assertTrue(trends(seeds, epoch -> -100) <= 4);
        assertTrue(trends(seeds, epoch -> -100_000 - epoch) <= 4);
        assertTrue(trends(seeds, epoch -> -80 - 0.5 * epoch) >= 190);
    }
}
