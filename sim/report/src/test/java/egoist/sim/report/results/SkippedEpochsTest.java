package egoist.sim.report.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.Run;
import egoist.sim.report.results.ResultRows.Sample;
import egoist.sim.sweep.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** A large game of 100 epochs measures every fourth epoch of its second half, from four times as many sources. */
class SkippedEpochsTest {
    private static final int EPOCHS = 100;
    private static final int STEP = 4;
    private static final int TRIALS = 200;

    /** The error of an estimate from eight sources, for Cyclon among 10,000 peers, if the cost is 100. */
    private static final double NOISE = 1.5;

    private static final Treatment TREATMENT = new Treatment("a", 4, 10_000, "delay", Point.NONE);

    /** Returns the change that is reported for a cost that falls by {@code fall} in the whole game. */
    private static double change(int seeds, int step, double fall, double noise, Random random) {
        List<Run> runs = new ArrayList<>();
        List<Sample> samples = new ArrayList<>();
        for (int seed = 0; seed < seeds; seed++) {
            runs.add(new Run(TREATMENT, seed, Map.of(), ""));
            for (int epoch = 1; epoch <= EPOCHS; epoch++) {
                double cost = epoch % step == 0
                        ? 100 - fall * epoch / EPOCHS + noise * random.nextGaussian() / Math.sqrt(step)
                        : Double.NaN;
                samples.add(new Sample(TREATMENT, seed, epoch, 60.0 * epoch, cost, 1, 1, 0, 0, Double.NaN, 0));
            }
        }
        return new Trends(JsonMapper.shared().createObjectNode(), runs, samples)
                .of(TREATMENT, "cost")
                .change();
    }

    private static long warnings(int seeds, int step, double fall) {
        Random random = new Random(seeds);
        return Stream.generate(() -> change(seeds, step, fall, NOISE, random))
                .limit(TRIALS)
                .filter(change -> change != 0)
                .count();
    }

    @Test
    void theSizeOfAChangeIsTheSame() {
        assertEquals(-10, change(1, 1, 10, 0, new Random(1)), 1e-6);
        assertEquals(-10, change(1, STEP, 10, 0, new Random(1)), 1e-6);
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "1, 20", "3, 5", "3, 10", "10, 2", "10, 5"})
    @Tag("slow")
    void aFallingCostIsFoundAsOften(int seeds, double fall) {
        long ofAll = warnings(seeds, 1, fall);
        long ofSome = warnings(seeds, STEP, fall);
        assertTrue(ofSome >= ofAll - TRIALS / 10, ofSome + " instead of " + ofAll);
    }

    @ParameterizedTest
    @CsvSource({"1", "3", "10"})
    void aLevelCostRarelyGetsAWarning(int seeds) {
        assertTrue(warnings(seeds, STEP, 0) <= TRIALS / 40);
    }
}
