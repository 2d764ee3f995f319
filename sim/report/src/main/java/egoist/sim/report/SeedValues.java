package egoist.sim.report;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The values of one result in simulations that differ only in their random seed. Some seeds may lack a value, for
 * example because the simulation failed or a message never arrived. Those seeds are usually the hard cases, so the mean
 * of the remaining seeds would look too good. A summary may show that {@linkplain #mean mean} together with the number
 * of seeds, but the {@linkplain #result mean for rankings} exists only if every seed has a value.
 *
 * @param bySeed NaN for a seed that should have a value but has none
 */
public record SeedValues(Map<Integer, Double> bySeed) {
    public static final SeedValues NONE = new SeedValues(Map.of());

    /** Returns the values of some runs, in their order. */
    public static <T> SeedValues of(Collection<T> runs, ToIntFunction<T> seed, ToDoubleFunction<T> value) {
        Map<Integer, Double> bySeed = new LinkedHashMap<>();
        runs.forEach(run -> bySeed.put(seed.applyAsInt(run), value.applyAsDouble(run)));
        return new SeedValues(bySeed);
    }

    public double at(int seed) {
        return bySeed.getOrDefault(seed, Double.NaN);
    }

    /** Returns the seeds that have a value. */
    public List<Integer> seeds() {
        return bySeed.keySet().stream().filter(seed -> !Double.isNaN(at(seed))).toList();
    }

    /** Returns the seeds that have a value on both sides. */
    public List<Integer> common(SeedValues other) {
        return seeds().stream().filter(seed -> !Double.isNaN(other.at(seed))).toList();
    }

    public double[] values(List<Integer> seeds) {
        return seeds.stream().mapToDouble(this::at).toArray();
    }

    /** Returns the mean of the seeds that have a value, without the cost of an interval. */
    public double average() {
        return Arrays.stream(values(seeds())).average().orElse(Double.NaN);
    }

    /** Returns the mean of the seeds that have a value. */
    public Interval mean() {
        return Interval.of(values(seeds()));
    }

    public boolean isComplete() {
        return !bySeed.isEmpty() && !bySeed.containsValue(Double.NaN);
    }

    /** Returns the number of seeds whose value is infinite, such as the time of an event that never happened. */
    public int infinite() {
        return (int)
                bySeed.values().stream().filter(value -> value.isInfinite()).count();
    }

    /** Returns the mean if every seed has a finite value. */
    public Interval result() {
        return isComplete() && infinite() == 0 ? mean() : Interval.NONE;
    }

    /** Returns the mean ratio, paired by seed. There is none if any reference is 0, because omitting those would bias it. */
    public Interval ratioTo(SeedValues reference) {
        double[] ratios = common(reference).stream()
                .mapToDouble(seed -> at(seed) / reference.at(seed))
                .toArray();
        return Arrays.stream(ratios).allMatch(Double::isFinite) && reference.infinite() == 0
                ? Interval.of(ratios)
                : Interval.NONE;
    }

    /** Returns a copy in which the given seeds should have a value too. */
    public SeedValues requiring(Stream<Integer> seeds) {
        return of(Stream.concat(bySeed.keySet().stream(), seeds).toList(), Integer::intValue, this::at);
    }

    /** Combines the values of each seed. */
    public SeedValues with(SeedValues other, DoubleBinaryOperator operator) {
        return of(bySeed.keySet(), Integer::intValue, seed -> operator.applyAsDouble(at(seed), other.at(seed)));
    }

    public SeedValues map(DoubleUnaryOperator operator) {
        return of(bySeed.keySet(), Integer::intValue, seed -> operator.applyAsDouble(at(seed)));
    }
}
