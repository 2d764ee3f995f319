package egoist.sim.scenario;

import egoist.sim.fault.Fault;
import egoist.sim.fault.Harm;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The injected faults that start or end during a simulation. A fault that lasts for the whole simulation is not
 * included. To measure how the overlay recovers, the simulator checks the overlay's connectivity around the times at
 * which these faults start and end.
 *
 * <p>A {@linkplain Harm#SLIGHT slight} fault, such as 1 % packet loss, is left out if a more harmful fault also starts
 * or ends during the simulation. The slight fault then has no influence on when connectivity is checked.
 *
 * @param endMicros the end of the simulation
 */
public record TimedFaults(List<Fault> faults, long endMicros) {
    public static TimedFaults of(Scenario scenario) {
        long end = scenario.timing().durationMicros();
        List<Fault> timed =
                scenario.faults().stream().filter(fault -> isTimed(fault, end)).toList();
        List<Fault> harmful =
                timed.stream().filter(fault -> fault.harm() != Harm.SLIGHT).toList();
        return new TimedFaults(harmful.isEmpty() ? timed : harmful, end);
    }

    /** Returns whether a fault starts or ends during a run of the given length. */
    static boolean isTimed(Fault fault, long endMicros) {
        return fault.fromMicros() < Math.min(endMicros, fault.untilMicros())
                && (fault.fromMicros() > 0 || fault.untilMicros() < endMicros);
    }

    public boolean isEmpty() {
        return faults.isEmpty();
    }

    /** Returns the start of the first fault, or the end of the run. */
    public long firstMicros() {
        return faults.stream().mapToLong(Fault::fromMicros).reduce(endMicros, Math::min);
    }

    /** Returns the times at which a fault ends during the run, other than a crash of running peers. */
    LongStream ends() {
        return faults.stream()
                .filter(fault -> !fault.isCrash() || fault.fromMicros() == 0)
                .mapToLong(Fault::untilMicros)
                .filter(until -> until < endMicros);
    }
}
