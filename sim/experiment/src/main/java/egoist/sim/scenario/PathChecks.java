package egoist.sim.scenario;

import egoist.protocol.parameter.Durations;
import java.util.ArrayList;
import java.util.List;

/**
 * The times at which a simulation checks which pairs of peers are connected by a path. The time after the warm-up is
 * divided into equal slots, with one check in each. Evenly spaced checks could coincide with a periodic short outage
 * every time, or miss it every time. The check's offset within its slot therefore varies: from one slot to the next, it
 * grows by 0.618 slot lengths (the golden ratio) and wraps around.
 *
 * <p>If the scenario injects faults at given times, there are additional checks, which do not count towards averages
 * over time. Some measure the normal connectivity in a period before the first fault. That period is called the
 * baseline, and may begin during the warm-up. Other checks come just after a fault starts, and just after it ends. The
 * end of a crash of running peers gets no additional check.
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

    /** The time in which a peer may set up its first links, unless its epoch is shorter or its {@code boot-delay} is long. */
    private static final long JOIN_MICROS = 10_000_000;

    /** The most that an epoch adds to the time for which a peer counts as a newcomer. */
    private static final long MAX_EPOCH_MICROS = 120_000_000;

    /** Under churn, fewer checks or a shorter time would not show how many paths are usually missing. */
    private static final int MIN_BASELINE_SLOTS = 10;

    private static final long MIN_BASELINE_MICROS = 30_000_000;

    /** Returns the time in which a peer sets up its first links. */
    public static long joinMicros(Scenario scenario) {
        long epoch = scenario.protocol().micros("epoch");
        return Math.max(
                epoch > 0 ? Math.min(epoch, JOIN_MICROS) : JOIN_MICROS,
                2 * scenario.protocol().micros("boot-delay"));
    }

    /**
     * Returns for how long a peer that joins a running overlay is a newcomer, whose missing paths are no outage. Even in a full mesh,
     * the others link to it only when they next decide.
     */
    public static long newcomerMicros(Scenario scenario) {
        return joinMicros(scenario) + Math.min(scenario.protocol().micros("epoch"), MAX_EPOCH_MICROS);
    }

    /**
     * Returns when all initial peers have had time to link. Paths that are missing earlier do not count for the
     * baseline.
     */
    public static long formedMicros(Scenario scenario) {
        return scenario.timing().joinOverMicros() + joinMicros(scenario);
    }

    /** Returns whether a scenario has churn, and too few checks before its first fault to distinguish an outage from that churn. */
    public static boolean lacksBaseline(Scenario scenario) {
        PathChecks checks = of(scenario);
        long length = TimedFaults.of(scenario).firstMicros() - Math.max(checks.baselineMicros, formedMicros(scenario));
        return checks.baselineMicros != Long.MAX_VALUE
                && ScenarioChurn.exists(scenario)
                && length
                        < Math.max(
                                (double) scenario.speedUp().shorten(MIN_BASELINE_MICROS),
                                MIN_BASELINE_SLOTS * checks.slotMicros());
    }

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
        timed.ends().forEach(end -> added.add(end + 1));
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
