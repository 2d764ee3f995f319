package egoist.sim.realtime;

import egoist.sim.measure.Measured;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A reason why an experiment that runs real peers in real time (mode {@code live}) did not reproduce the delays and
 * timers that its scenario specifies. The simulator names the reason in its warning to the user.
 */
public enum DistortionCause {
    /** Sockets deliver datagrams at whole milliseconds. */
    ROUNDING,
    /** Datagrams between hosts took another time than half of the shortest round trip. */
    NETWORK,
    /** Peers waited for a processor, or for the user's code. */
    PROCESSOR;

    /** With a shorter mean delay, rounding exceeds the bound even on an idle machine. */
    public static final double MIN_SOCKET_DELAY_MILLIS = 10;

    private static final String MEASURE = "delay-error-parts-ms";

    /**
     * A part of the error counts as a cause if it is at least this fraction of the largest part. A smaller part may be
     * noise.
     */
    private static final double MIN_FRACTION = 0.5;

    /**
     * To count as a cause, a smaller part must also exceed this time, which an idle machine may take to wake a thread.
     */
    private static final double MIN_MILLIS = 0.5;

    /** Returns the measure of this cause's part in the mean error of the delays. */
    public Measured measure(double millis) {
        return new Measured(MEASURE, label(), millis);
    }

    /** Returns that part; NaN for real nodes and for simulations up to version 0.10, which have no such measure. */
    public double millisIn(List<Measured> measures) {
        return Distortion.value(measures, MEASURE, label());
    }

    static boolean isPart(Measured measure) {
        return measure.name().equals(MEASURE);
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns why a simulation exceeded the bounds on distortion; empty if it did not. */
    public static Set<DistortionCause> of(List<Measured> measures, boolean onSockets) {
        Distortion distortion = Distortion.in(measures);
        Set<DistortionCause> causes = EnumSet.noneOf(DistortionCause.class);
        if (distortion.delayShare() > Distortion.MAX_DELAY_SHARE) {
            causes.addAll(largeParts(measures));
            // On a busy host, datagrams may wait for their threads as long as timers do, which looks like a slow
            // network.
            if (causes.contains(PROCESSOR) && NETWORK.millisIn(measures) < distortion.timerMillis()) {
                causes.remove(NETWORK);
            }
            if (onSockets && distortion.meanDelayMillis() < MIN_SOCKET_DELAY_MILLIS) {
                causes.add(ROUNDING);
            }
        }
        if (distortion.hasLateTimers() || (causes.isEmpty() && distortion.exceedsBounds())) {
            causes.add(PROCESSOR);
        }
        return causes;
    }

    private static List<DistortionCause> largeParts(List<Measured> measures) {
        double largest = Stream.of(values())
                .mapToDouble(cause -> cause.millisIn(measures))
                .max()
                .orElseThrow();
        double least = Math.min(largest, Math.max(MIN_MILLIS, MIN_FRACTION * largest));
        return Stream.of(values())
                .filter(cause -> cause.millisIn(measures) >= least)
                .toList();
    }
}
