package egoist.sim.realtime;

import egoist.sim.measure.Measured;
import java.util.List;

/**
 * The timing errors of an experiment that runs real peers in real time (mode {@code live}): how late timers fired, and
 * how far the measured delays were from the emulated ones. Large errors make the results unreliable, and are often
 * caused by an overloaded machine. The experiment's warm-up is not counted.
 *
 * @param timerMillis the time after its due time within which 99 % of the timers fired
 * @param worstTimerMillis the lateness of the latest timer
 * @param delayMillis the mean difference between the one-way delays that pings measured and those intended
 * @param delayShare that difference as a share of the mean intended delay
 */
public record Distortion(double timerMillis, double worstTimerMillis, double delayMillis, double delayShare) {
    /** The measure that holds {@link #timerMillis} and {@link #worstTimerMillis}. */
    public static final String TIMERS = "late-timers-ms";

    /** The measure that holds {@link #delayMillis} and {@link #delayShare}. */
    public static final String DELAYS = "delay-error";

    /** The measure that counts the datagrams of peers with partial views, by their fate. */
    public static final String DATAGRAMS = "datagrams";

    /** The measure that counts the datagrams that the kernel refused to send. Its {@code at} is the first error. */
    public static final String SEND_ERRORS = "datagram-send-errors";

    /** The measure of how far the clocks of a simulation's hosts drifted apart. */
    public static final String DRIFT = "clock-drift-ms";

    /** The greatest {@link #lostShare} without a warning. */
    public static final double MAX_LOST_SHARE = 0.001;

    /** The greatest {@link #timerMillis} without a warning. */
    public static final double MAX_TIMER_MILLIS = 50;

    /** The greatest {@link #worstTimerMillis} without a warning. It catches a single stall of the whole process. */
    public static final double MAX_WORST_TIMER_MILLIS = 1000;

    /** The greatest {@link #delayShare} without a warning. */
    public static final double MAX_DELAY_SHARE = 0.03;

    /** Returns the distortion that a simulation's measures record. Its values are NaN if they record none. */
    public static Distortion in(List<Measured> measures) {
        return new Distortion(
                value(measures, TIMERS, "p99"),
                value(measures, TIMERS, "max"),
                value(measures, DELAYS, "ms"),
                value(measures, DELAYS, "share"));
    }

    /**
     * Returns a simulation's measures, with each timing error raised to that of its repetition without cheating peers
     * if that is larger. The results depend on both, because they compare the two.
     */
    public static List<Measured> raised(List<Measured> measures, List<Measured> honestRun) {
        return measures.stream()
                .map(own -> {
                    double other = isDistortion(own) ? value(honestRun, own.name(), own.at()) : Double.NaN;
                    return other > own.value() ? new Measured(own.name(), own.at(), other) : own;
                })
                .toList();
    }

    private static boolean isDistortion(Measured measure) {
        return List.of(TIMERS, DELAYS, DRIFT).contains(measure.name())
                || DistortionCause.isPart(measure)
                || DistortedHosts.isOfHost(measure);
    }

    /** Returns the drift of a simulation's clocks if it exceeds the bound on the error of a delay, and otherwise 0. */
    public static double excessiveDriftMillis(List<Measured> measures) {
        double drift = value(measures, DRIFT, "max");
        return drift > MAX_DELAY_SHARE * in(measures).meanDelayMillis() ? drift : 0;
    }

    /**
     * Returns the share of a simulation's datagrams that were really lost, beyond the scenario's loss; NaN if it has
     * none.
     */
    public static double lostShare(List<Measured> measures) {
        return 1 - value(measures, DATAGRAMS, "received") / value(measures, DATAGRAMS, "sent");
    }

    static double value(List<Measured> measures, String name, String at) {
        return measures.stream()
                .filter(each -> each.name().equals(name) && each.at().equals(at))
                .mapToDouble(Measured::value)
                .findFirst()
                .orElse(Double.NaN);
    }

    /** Returns the measures for {@code measures.csv}. A value is left out if nothing was there to measure. */
    public List<Measured> measures() {
        return List.of(
                        new Measured(TIMERS, "p99", timerMillis),
                        new Measured(TIMERS, "max", worstTimerMillis),
                        new Measured(DELAYS, "ms", delayMillis),
                        new Measured(DELAYS, "share", delayShare))
                .stream()
                .filter(each -> !Double.isNaN(each.value()))
                .toList();
    }

    public double meanDelayMillis() {
        return delayMillis / delayShare;
    }

    /** Returns the distortion with another error of the same delays. */
    public Distortion withDelayMillis(double millis) {
        return new Distortion(timerMillis, worstTimerMillis, millis, millis / meanDelayMillis());
    }

    boolean hasLateTimers() {
        return timerMillis > MAX_TIMER_MILLIS || worstTimerMillis > MAX_WORST_TIMER_MILLIS;
    }

    public boolean exceedsBounds() {
        return hasLateTimers() || delayShare > MAX_DELAY_SHARE;
    }
}
