package egoist.sim.experiment;

import egoist.sim.history.HistoryWriter;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RecoveryMeasures;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.LongStream;

/**
 * A time series of the fraction of peer pairs that have no path through the overlay. {@link Recovery} uses it to
 * compute how long the overlay took to recover from an injected fault. The series is a step function: each measured
 * value holds until the next measurement. It is saved in the simulation's checkpoints.
 */
final class OutageSeries {
    /** Shares that differ by less than this are equal but for rounding. */
    static final double EPSILON = 1e-11;

    /** The checks at which the share has changed, by their times. */
    private final TreeMap<Long, Check> changes = new TreeMap<>();

    /** The checks that found more pairs without a path than the one before. Their share also rises if other peers crash. */
    private final TreeMap<Long, Check> cuts = new TreeMap<>();

    /** The positions of the scenario's faults that affected no online peer when they started, as after a crash with the same draw. */
    final BitSet idleFaults = new BitSet();

    private Check last = new Check(0, 0);
    private long lastPairs;

    private record Check(long micros, double share) {}

    /** A period with a constant share. */
    record Step(long fromMicros, long untilMicros, double share) {
        long length() {
            return untilMicros - fromMicros;
        }
    }

    /** Adds a check, which has found a share among the given number of peers. */
    void add(long micros, double share, int peers) {
        long pairs = Math.round(share * Math.max(1, peers * (peers - 1.0)));
        if (pairs > lastPairs) {
            cuts.put(micros, new Check(micros, share));
        }
        lastPairs = pairs;
        boolean changed = changes.isEmpty() || Math.abs(share - last.share) > EPSILON;
        last = new Check(micros, changed ? share : last.share);
        if (changed) {
            changes.put(micros, last);
        }
    }

    /** Returns the instants of a period at which paths were cut, as far as the checks just after them show. */
    LongStream cuts(long fromMicros, long untilMicros) {
        return cuts.subMap(fromMicros + 1, Math.max(fromMicros, untilMicros) + 1).keySet().stream()
                .mapToLong(check -> check - 1);
    }

    /** Returns the steps of a period, cut to its ends. There are none before the first check. */
    List<Step> steps(long fromMicros, long untilMicros) {
        List<Step> steps = new ArrayList<>();
        if (fromMicros > untilMicros) {
            return steps;
        }
        long first = Objects.requireNonNullElse(changes.floorKey(fromMicros), fromMicros);
        for (Check check : changes.subMap(first, untilMicros).values()) {
            long next = Objects.requireNonNullElse(changes.higherKey(check.micros), untilMicros);
            steps.add(new Step(Math.max(fromMicros, check.micros), Math.min(untilMicros, next), check.share));
        }
        return steps;
    }

    /** Returns the mean over time of a function of the share; 0 if the steps take no time. */
    static double mean(List<Step> steps, DoubleUnaryOperator function) {
        double sum = 0;
        long micros = 0;
        for (Step step : steps) {
            sum += function.applyAsDouble(step.share) * (double) step.length();
            micros += step.length();
        }
        return micros == 0 ? 0 : sum / (double) micros;
    }

    /** Returns the greatest share; 0 without steps. */
    static double max(List<Step> steps) {
        return steps.stream().mapToDouble(Step::share).max().orElse(0);
    }

    /** Returns the changes and the last check. */
    List<Measured> rows() {
        List<Check> checks = new ArrayList<>(changes.headMap(last.micros).values());
        checks.add(last);
        return checks.stream()
                .map(check -> new Measured(RecoveryMeasures.SERIES, HistoryWriter.seconds(check.micros), check.share))
                .toList();
    }
}
