package egoist.sim.scenario.internal;

import egoist.protocol.parameter.Durations;
import egoist.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * The times at which a run checks which pairs of peers have a path. The time after the warm-up is cut into equal slots
 * with one check each. The place of a check in its slot advances by the golden ratio, because evenly spaced checks would
 * always or never see the short outages that follow a timer or the whole seconds of a trace.
 *
 * <p>A run with {@link TimedFaults} has further checks, which count for no mean over time. The slots extend into the warm-up as far
 * as the baseline needs, with which the recovery is compared. There is also a check just after each fault starts, and just after
 * its recovery does.
 *
 * @param count the number of slots after the warm-up
 * @param baselineMicros the start of the baseline, or {@link Long#MAX_VALUE} without timed faults
 * @param added the times of the checks outside the slots
 */
public record PathChecks(long warmupMicros, long endMicros, long count, long baselineMicros, List<Long> added) {
    public static final String KEY = "path-check";
    public static final String DEFAULT = "1s";

    private static final double GOLDEN_RATIO = 0.6180339887498949;

    /** The longest baseline. It never reaches into the first half of the time before the fault, when the overlay forms. */
    private static final int BASELINE_SLOTS = 300;

    /** Returns the checks of a scenario, which are never rarer than its samples. */
    public static PathChecks of(Scenario scenario) {
        Scenario.Timing timing = scenario.timing();
        String written = scenario.setting(KEY);
        long asked = scenario.speedUp().shorten(Durations.micros(written.isEmpty() ? DEFAULT : written));
        long slot = Math.min(asked, timing.sampleMicros());
        long measured = timing.durationMicros() - timing.warmupMicros();
        long count = Math.max(1, measured / slot);
        TimedFaults timed = TimedFaults.of(scenario);
        if (timed.isEmpty()) {
            return new PathChecks(timing.warmupMicros(), timing.durationMicros(), count, Long.MAX_VALUE, List.of());
        }
        long baseline = Math.max(timed.firstMicros() / 2, timed.firstMicros() - BASELINE_SLOTS * slot);
        List<Long> added = new ArrayList<>(List.of(baseline));
        // A check precedes the events of its instant.
        timed.faults().forEach(fault -> added.add(fault.fromMicros() + 1));
        timed.recoveryStarts().forEach(start -> added.add(start + 1));
        return new PathChecks(timing.warmupMicros(), timing.durationMicros(), count, baseline, added);
    }

    /**
     * Returns the first time after the given one at which a driver must show its peers: the end of the warm-up, and
     * each check. After the last check, it returns {@link Long#MAX_VALUE}.
     */
    public long after(long micros) {
        long next = slotCheckAfter(Math.max(micros, Math.min(warmupMicros, baselineMicros)));
        for (long time : added) {
            next = time > micros ? Math.min(next, time) : next;
        }
        return micros < warmupMicros ? Math.min(next, warmupMicros) : next;
    }

    /** Returns whether the check at a time counts for the means over time. */
    public boolean isMeasured(long micros) {
        return micros > warmupMicros && slotCheckAfter(micros - 1) == micros;
    }

    /** The slots of the warm-up have negative indexes. */
    private long slotCheckAfter(long micros) {
        for (long index = (long) Math.floor((micros - warmupMicros) / slotMicros()) - 1; index < count; index++) {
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
        double place = Math.abs(index + 1) * GOLDEN_RATIO % 1;
        return Math.min(endMicros, warmupMicros + 1 + (long) ((index + place) * slotMicros()));
    }

    /** Returns the mean time between two checks. */
    public double slotMicros() {
        return (double) (endMicros - warmupMicros) / count;
    }
}
