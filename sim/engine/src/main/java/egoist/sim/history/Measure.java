package egoist.sim.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The interface that users implement to compute their own results from a simulation's log of joins, departures and
 * changes of links. The simulator creates a new instance for each simulation. An implementation must return the same
 * results whenever it is given the same log.
 */
@FunctionalInterface
public interface Measure {
    /** Returns the results for one simulation. */
    List<Result> measure(History history);

    /** A named number, or a named series over time. NaN counts as missing, as does infinity in a series. Immutable. */
    final class Result {
        private static final Pattern NAME =
                Pattern.compile("[\\p{L}\\p{N}]([\\p{L}\\p{M}\\p{N} _.%+-]{0,78}[\\p{L}\\p{M}\\p{N}_%])?");
        private static final Pattern UNIT = Pattern.compile("\\P{Cc}{0,40}");

        private final String name;
        private final String unit;
        private final boolean moreIsBetter;
        private final double value;
        private final @Nullable SortedMap<Double, Double> series;

        private Result(
                String name,
                String unit,
                boolean moreIsBetter,
                double value,
                @Nullable SortedMap<Double, Double> series) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "'" + name
                                + "' cannot be the name of a result; use up to 80 letters and digits, with spaces or - _ . % + between them");
            }
            if (!UNIT.matcher(unit).matches()) {
                throw new IllegalArgumentException(
                        "the unit of '" + name + "' must be one line of up to 40 characters");
            }
            this.name = name;
            this.unit = unit;
            this.moreIsBetter = moreIsBetter;
            this.value = value;
            this.series = series;
        }

        /** Returns a number without a unit, of which less is better. */
        public static Result of(String name, double value) {
            return new Result(name, "", false, value, null);
        }

        /** Returns a series without a unit, of which less is better, given its values by their times in seconds. */
        public static Result of(String name, Map<Double, Double> series) {
            if (!series.keySet().stream().allMatch(Double::isFinite)) {
                throw new IllegalArgumentException("a time of the series '" + name + "' is not finite");
            }
            return new Result(name, "", false, Double.NaN, Collections.unmodifiableSortedMap(new TreeMap<>(series)));
        }

        /** Returns a copy with a unit, such as {@code s}. */
        public Result in(String other) {
            return new Result(name, other, moreIsBetter, value, series);
        }

        /** Returns a copy of which more is better, or less. */
        public Result withMoreIsBetter(boolean more) {
            return new Result(name, unit, more, value, series);
        }

        public String name() {
            return name;
        }

        public String unit() {
            return unit;
        }

        public boolean moreIsBetter() {
            return moreIsBetter;
        }

        /** Returns the number; NaN for a series. */
        public double value() {
            return value;
        }

        /** Returns the values by their times; null for a number. */
        public @Nullable SortedMap<Double, Double> series() {
            return series;
        }
    }
}
