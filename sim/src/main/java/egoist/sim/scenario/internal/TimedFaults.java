package egoist.sim.scenario.internal;

import egoist.sim.fault.Fault;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The faults that start or end during a run, from which the overlay has to recover. The others are a lasting property of the
 * network.
 *
 * @param endMicros the end of the run
 */
public record TimedFaults(List<Fault> faults, long endMicros) {
    public static TimedFaults of(Scenario scenario) {
        long end = scenario.timing().durationMicros();
        return new TimedFaults(
                scenario.faults().stream()
                        .filter(fault -> fault.fromMicros() < Math.min(end, fault.untilMicros()))
                        .filter(fault -> fault.fromMicros() > 0 || fault.untilMicros() < end)
                        .toList(),
                end);
    }

    public boolean isEmpty() {
        return faults.isEmpty();
    }

    /** Returns the start of the first fault, or the end of the run. */
    public long firstMicros() {
        return nextDisturbance(-1);
    }

    /**
     * Returns the time from which missing paths count as an outage. A new overlay has no paths yet, so a fault that starts with the
     * run counts only from halfway to the next start or end of a fault.
     */
    public long outageStartMicros() {
        long first = firstMicros();
        return first > 0
                ? first
                : faults.stream().mapToLong(Fault::untilMicros).reduce(nextDisturbance(0), Math::min) / 2;
    }

    /** Returns for each fault the time from which its recovery counts: its end, unless it crashes running peers or outlasts the run. */
    public LongStream recoveryStarts() {
        return faults.stream()
                .mapToLong(fault -> (fault.isCrash() && fault.fromMicros() > 0) || fault.untilMicros() >= endMicros
                        ? fault.fromMicros()
                        : fault.untilMicros());
    }

    /** Returns the times at which peers that were running return from a crash. */
    public LongStream returns() {
        return faults.stream()
                .filter(fault -> fault.isCrash() && fault.fromMicros() > 0 && fault.untilMicros() < endMicros)
                .mapToLong(Fault::untilMicros);
    }

    /** Returns the first time after the given one at which a fault starts, crashed peers return, or the run ends. */
    public long nextDisturbance(long micros) {
        return faults.stream()
                .flatMapToLong(
                        fault -> LongStream.of(fault.fromMicros(), fault.isCrash() ? fault.untilMicros() : endMicros))
                .filter(time -> time > micros)
                .reduce(endMicros, Math::min);
    }
}
