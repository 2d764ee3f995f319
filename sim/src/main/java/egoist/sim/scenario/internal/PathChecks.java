package egoist.sim.scenario.internal;

import egoist.protocol.parameter.Durations;
import egoist.sim.scenario.Scenario;

/**
 * The times at which a run checks which pairs of peers have a path. The time after the warm-up is cut into equal slots
 * with one check each. The place of a check in its slot advances by the golden ratio, because evenly spaced checks would
 * always or never see the short outages that follow a timer or the whole seconds of a trace.
 *
 * @param count the number of checks
 */
public record PathChecks(long warmupMicros, long endMicros, long count) {
    public static final String KEY = "path-check";
    public static final String DEFAULT = "1s";

    private static final double GOLDEN_RATIO = 0.6180339887498949;

    /** Returns the checks of a scenario, which are never rarer than its samples. */
    public static PathChecks of(Scenario scenario) {
        Scenario.Timing timing = scenario.timing();
        String written = scenario.setting(KEY);
        long asked = scenario.speedUp().shorten(Durations.micros(written.isEmpty() ? DEFAULT : written));
        long slot = Math.min(asked, timing.sampleMicros());
        long measured = timing.durationMicros() - timing.warmupMicros();
        return new PathChecks(timing.warmupMicros(), timing.durationMicros(), Math.max(1, measured / slot));
    }

    /**
     * Returns the first time after the given one at which a driver must show its peers: the end of the warm-up, and then
     * each check. After the last check, it returns {@link Long#MAX_VALUE}.
     */
    public long after(long micros) {
        if (micros < warmupMicros) {
            return warmupMicros;
        }
        for (long index = Math.max(0, (long) ((micros - warmupMicros) / slotMicros()) - 1); index < count; index++) {
            if (timeOf(index) > micros) {
                return timeOf(index);
            }
        }
        return Long.MAX_VALUE;
    }

    /** Returns whether a time is one of those of {@link #after}. */
    public boolean isDue(long micros) {
        return after(micros - 1) == micros;
    }

    private long timeOf(long index) {
        double place = (index + 1) * GOLDEN_RATIO % 1;
        return Math.min(endMicros, warmupMicros + 1 + (long) ((index + place) * slotMicros()));
    }

    private double slotMicros() {
        return (double) (endMicros - warmupMicros) / count;
    }
}
