package egoist.node.stream.route;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.ToDoubleFunction;

/**
 * Computes the throughput of a bulk transfer, and how much that throughput varies, over a sliding window of ten
 * seconds. The window counts only time in which the transfer was active, so a pause does not lower the result.
 */
final class RateWindow {
    private static final double MAX_SECONDS = 10;
    private static final double LATEST_SECONDS = 2;
    private static final double GROWTH = 1.1;
    /** Bounds the variation, so that a route with erratic throughput can still lose against a much faster one. */
    private static final double MAX_VARIATION = 0.5;

    /** Newest first. */
    private final Deque<ThroughputTrials.Sample> samples = new ArrayDeque<>();

    private double seconds;

    void add(ThroughputTrials.Sample sample) {
        samples.addFirst(sample);
        seconds += sample.seconds();
        keep(MAX_SECONDS);
    }

    /** Drops the samples that are not needed to cover the latest seconds. */
    void keep(double latest) {
        while (!samples.isEmpty() && seconds - samples.getLast().seconds() >= latest) {
            seconds -= samples.removeLast().seconds();
        }
    }

    void clear() {
        samples.clear();
        seconds = 0;
    }

    double seconds() {
        return seconds;
    }

    /** Returns the bytes per second in the latest seconds. */
    double rate(double latest) {
        return mean(latest, sample -> (double) sample.bytes());
    }

    /** Returns the share of the latest seconds in which the network limited the transfer. */
    double limitedShare(double latest) {
        return mean(latest, sample -> sample.limited() ? sample.seconds() : 0);
    }

    /** Returns whether the latest rate exceeds the mean, as it does while TCP has not reached the route's limit. */
    boolean isGrowing() {
        return rate(LATEST_SECONDS) > GROWTH * rate(MAX_SECONDS);
    }

    /** Returns the standard deviation of the rate from second to second, as a share of its mean. */
    double variation() {
        double mean = rate(MAX_SECONDS);
        double squares = 0;
        int count = 0;
        double bytes = 0;
        double covered = 0;
        for (ThroughputTrials.Sample sample : samples) {
            bytes += (double) sample.bytes();
            covered += sample.seconds();
            if (covered >= 1) {
                squares += Math.pow(bytes / covered - mean, 2);
                count++;
                bytes = 0;
                covered = 0;
            }
        }
        return count < 2 || mean == 0 ? 0 : Math.min(MAX_VARIATION, Math.sqrt(squares / (count - 1)) / mean);
    }

    private double mean(double latest, ToDoubleFunction<ThroughputTrials.Sample> value) {
        double sum = 0;
        double covered = 0;
        for (ThroughputTrials.Sample sample : samples) {
            if (covered >= latest) {
                break;
            }
            sum += value.applyAsDouble(sample);
            covered += sample.seconds();
        }
        return covered == 0 ? 0 : sum / covered;
    }
}
