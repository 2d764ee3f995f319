package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.sim.input.DataException;
import egoist.sim.input.ValueRange;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Stores the individual measurements between pairs of network nodes, and combines repeated measurements of a pair into
 * one value, such as their median. Files often record a lost probe as 0 or as a placeholder such as 99999. These values
 * are removed first, so that they do not distort the result.
 */
final class PairSamples {
    /** The maximum number of measurements in a file. They take 320 MB of memory. */
    private static final int MAX_SAMPLES = 40_000_000;

    private static final int NODE_BITS = 13;
    private static final int VALUE_BITS = 31;

    /**
     * A zero counts as a rounded delay, rather than a lost probe, if the pair's smallest positive delay is at most
     * this many times the resolution of the file's values.
     */
    private static final int ROUNDING_STEPS = 3;

    private final DataFile file;

    /** Sender, receiver and value packed into one number, which sorts by pair and then by value. */
    private long[] samples = new long[1024];

    private int count;

    PairSamples(DataFile file) {
        this.file = file;
    }

    void add(int from, int to, int value) {
        if (count == MAX_SAMPLES) {
            throw DataException.in(file.path(), "holds more than " + MAX_SAMPLES + " measurements");
        }
        if (count == samples.length) {
            int capacity = Math.min(count * 2, MAX_SAMPLES);
            HeapLimit.require(file.path(), (long) Long.BYTES * (count + capacity));
            samples = Arrays.copyOf(samples, capacity);
        }
        samples[count++] = pack(from, to, value);
    }

    private static long pack(int from, int to, int value) {
        return ((long) from << NODE_BITS | to) << VALUE_BITS | value;
    }

    private int from(int index) {
        return (int) (samples[index] >>> (VALUE_BITS + NODE_BITS));
    }

    private int to(int index) {
        return (int) (samples[index] >>> VALUE_BITS) & ((1 << NODE_BITS) - 1);
    }

    private int value(int index) {
        return (int) (samples[index] & Integer.MAX_VALUE);
    }

    /**
     * Adds each measurement to a topology as a link, and also as its reverse if {@code carriesBack} accepts its sender
     * and receiver.
     */
    void addTo(Topology topology, BiPredicate<Integer, Integer> carriesBack) {
        for (int i = 0; i < count; i++) {
            topology.link(from(i), to(i), value(i));
            if (carriesBack.test(from(i), to(i))) {
                topology.link(to(i), from(i), value(i));
            }
        }
    }

    /** Returns the median of all stored values; NaN if there are none. */
    double median() {
        return ValueRange.of(IntStream.range(0, count).mapToDouble(this::value).toArray(), "")
                .median();
    }

    /** Replaces each node id {@code i} by {@code newIds[i]}. */
    void renumber(int[] newIds) {
        for (int i = 0; i < count; i++) {
            samples[i] = pack(newIds[from(i)], newIds[to(i)], value(i));
        }
    }

    /**
     * Returns a matrix in which each pair's measurements are combined into one value by the chosen statistic. Also
     * reports which measurements were combined or removed.
     */
    int[][] reduce(int size, ValueScale scale, List<String> notes, List<String> warnings) {
        Arrays.sort(samples, 0, count);
        if (IntStream.range(1, count)
                .anyMatch(i -> from(i) != to(i) && samples[i] >>> VALUE_BITS == samples[i - 1] >>> VALUE_BITS)) {
            notes.add(
                    0,
                    "the " + scale.options().statistic().name().toLowerCase(Locale.ROOT)
                            + " of each pair's measurements");
            removeLostProbes(scale, notes, warnings);
        }
        int[][] values = new int[size][size];
        for (int[] row : values) {
            Arrays.fill(row, ValueScale.MISSING);
        }
        for (int start = 0; start < count; ) {
            int end = endOfPair(start);
            values[from(start)][to(start)] = statistic(scale.options().statistic(), start, end);
            start = end;
        }
        return values;
    }

    private int endOfPair(int start) {
        int end = start + 1;
        while (end < count && samples[end] >>> VALUE_BITS == samples[start] >>> VALUE_BITS) {
            end++;
        }
        return end;
    }

    private void removeLostProbes(ValueScale scale, List<String> notes, List<String> warnings) {
        Double missing = scale.options().missing();
        if (missing != null) {
            long removed = missing.isNaN() ? 0 : remove(scale.value(missing));
            if (removed > 0) {
                notes.add(ErrorWording.count(removed, "lost probe") + " left out, as the setting 'missing' specifies");
            }
        } else if (scale.options().quantity() != Quantity.LOAD) {
            int largest = values().max().orElse(0);
            int second = values().filter(value -> value < largest).max().orElse(0);
            long occurrences = values().filter(value -> value == largest).count();
            if (scale.options().quantity() == Quantity.LATENCY
                    && MatrixCleaner.isPlaceholder(largest, occurrences, second, scale)) {
                warnings.add(scale.asWritten(largest) + " in " + ErrorWording.count(remove(largest), "measurement")
                        + " is read as a lost probe, " + MatrixCleaner.placeholderReason(second, scale));
            }
            removeStrayZeros(scale, warnings);
        }
    }

    private IntStream values() {
        return IntStream.range(0, count).map(this::value);
    }

    private int remove(int placeholder) {
        int before = count;
        count = 0;
        for (int i = 0; i < before; i++) {
            if (value(i) != placeholder) {
                samples[count++] = samples[i];
            }
        }
        return before - count;
    }

    /**
     * Removes a pair's zero measurements if its other measurements are too large for a zero to be a rounded value.
     * Such zeros are lost probes.
     */
    private void removeStrayZeros(ValueScale scale, List<String> warnings) {
        double resolution = Math.min(scale.factor(), values().reduce(0, ZeroMeaning::gcd));
        int kept = 0;
        long doubtful = 0;
        for (int start = 0; start < count; ) {
            int end = endOfPair(start);
            int positive = start;
            while (positive < end && value(positive) == 0) {
                positive++;
            }
            boolean mixed = positive < end && from(start) != to(start);
            int first = mixed && value(positive) > ROUNDING_STEPS * resolution ? positive : start;
            doubtful += mixed ? positive - first : 0;
            System.arraycopy(samples, first, samples, kept, end - first);
            kept += end - first;
            start = end;
        }
        if (kept < count) {
            warnings.add("0 in " + ErrorWording.count(count - kept, "measurement")
                    + " is read as a lost probe, because the pair's other values are"
                    + " much larger; set 'missing: 0' to confirm this, or 'missing: none' to keep it");
        }
        if (doubtful > 0) {
            warnings.add("0 in " + ErrorWording.count(doubtful, "measurement")
                    + " is read as a very small value; if it marks a lost probe, set 'missing: 0'");
        }
        count = kept;
    }

    private int statistic(Statistic statistic, int start, int end) {
        return switch (statistic) {
            case MINIMUM -> value(start);
            case MEDIAN -> (int) (((long) value((start + end - 1) / 2) + value((start + end) / 2) + 1) / 2);
            case MEAN ->
                (int) Math.round((double) IntStream.range(start, end)
                                .mapToLong(this::value)
                                .sum()
                        / (end - start));
        };
    }
}
