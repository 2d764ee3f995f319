package egoist.sim.experiment;

import egoist.sim.experiment.OutageSeries.Step;
import egoist.sim.fault.Fault;
import egoist.sim.measure.Measured;
import egoist.sim.measure.internal.RecoveryMeasures;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.internal.PathChecks;
import egoist.sim.scenario.internal.RecordingPolicies;
import egoist.sim.scenario.internal.TimedFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds how many paths a run's timed faults have cost at worst, and how long the overlay took to recover.
 *
 * <p>It has recovered when the share of missing paths is back at its level before the first fault, and stays there. The first good
 * check would not do, because peers may close links seconds after a partition has ended, or split the overlay while they repair it.
 * Neither would the last bad one, which may be a rewiring an hour later.
 *
 * <p>Peers that return from a crash have no links for a moment, which a check sees only by chance. Their return is therefore an
 * outage only if it outlasts several checks.
 */
final class Recovery {
    /** The number of checks for which a recovery, or a relapse, must last. */
    private static final int HOLD_CHECKS = 10;

    /** The tolerance of a share that fluctuates, in standard deviations. */
    private static final int DEVIATIONS = 2;

    private final OutageSeries series;
    private final TimedFaults faults;
    private final long holdMicros;

    /** Whether paths go missing even without a fault: under churn, or because of the policy's own rewiring. */
    private final boolean fluctuates;

    private final double meanBefore;

    /** The greatest share that counts as recovered. */
    private final double level;

    private Recovery(Scenario scenario, OutageSeries series, boolean churn) {
        this.series = series;
        this.faults = TimedFaults.of(scenario);
        this.holdMicros = Math.round(HOLD_CHECKS * PathChecks.of(scenario).slotMicros());
        long first = faults.firstMicros();
        // The many missing paths of an overlay that is still forming are no level to return to.
        long formed = Math.min(first, scenario.timing().joinOverMicros() + holdMicros);
        List<Step> baseline = formed < first ? series.steps(formed, first) : List.of();
        this.fluctuates = churn
                || IntStream.range(1, baseline.size())
                        .anyMatch(i ->
                                baseline.get(i).share() > baseline.get(i - 1).share());
        List<Step> before = fluctuates || baseline.isEmpty() ? baseline : series.steps(first - 1, first);
        double mean = OutageSeries.mean(before, share -> share);
        double variance = OutageSeries.mean(before, share -> (share - mean) * (share - mean));
        this.meanBefore = mean;
        this.level = mean + DEVIATIONS * Math.sqrt(variance) + OutageSeries.EPSILON;
    }

    /** Returns the {@link RecoveryMeasures} of a finished run; empty if it has no timed fault. */
    static List<Measured> of(Scenario scenario, OutageSeries series, boolean churn) {
        if (TimedFaults.of(scenario).isEmpty()) {
            return List.of();
        }
        boolean taken = RecoveryMeasures.ALL.stream().anyMatch(name -> RecordingPolicies.mentions(scenario, name));
        return taken ? series.rows() : new Recovery(scenario, series, churn).measures();
    }

    private List<Measured> measures() {
        long longest = 0;
        boolean unrecovered = false;
        LongStream slowReturns =
                faults.returns().filter(start -> microsToRecover(start).orElse(Long.MAX_VALUE) > holdMicros);
        for (long start :
                LongStream.concat(faults.recoveryStarts(), slowReturns).toArray()) {
            OptionalLong time = microsToRecover(start);
            unrecovered |= time.isEmpty();
            longest = Math.max(longest, time.orElse(faults.endMicros() - start));
        }
        List<Measured> measures = new ArrayList<>(List.of(
                new Measured(RecoveryMeasures.WORST, worstShare()),
                new Measured(RecoveryMeasures.RECOVERY, longest / 1e6),
                new Measured(RecoveryMeasures.UNRECOVERED, unrecovered ? 1 : 0),
                new Measured(RecoveryMeasures.BEFORE, meanBefore)));
        measures.addAll(series.rows());
        return measures;
    }

    private double worstShare() {
        return OutageSeries.max(stepsAfter(faults.outageStartMicros()).stream()
                .filter(step -> faults.returns().noneMatch(start -> isRejoining(step, start)))
                .toList());
    }

    /** Returns whether a step lies within the first checks after a return, and before any further fault. */
    private boolean isRejoining(Step step, long returnMicros) {
        long nextFault = faults.faults().stream()
                .mapToLong(Fault::fromMicros)
                .filter(from -> from >= returnMicros)
                .reduce(faults.endMicros(), Math::min);
        return step.fromMicros() > returnMicros
                && step.untilMicros() <= Math.min(returnMicros + holdMicros, nextFault) + 1;
    }

    /** A check precedes the events of its instant, so it shows the state after those of the previous microsecond. */
    private List<Step> stepsAfter(long micros) {
        return series.steps(micros + 1, faults.endMicros() + 1);
    }

    private OptionalLong microsToRecover(long startMicros) {
        return stepsAfter(startMicros).stream()
                .filter(step -> step.share() <= level && staysRecovered(step.fromMicros()))
                .mapToLong(step -> step.fromMicros() - 1 - startMicros)
                .findFirst();
    }

    private boolean staysRecovered(long fromMicros) {
        long until = faults.nextDisturbance(fromMicros - 1);
        if (OutageSeries.mean(series.steps(fromMicros, Math.min(until, fromMicros + holdMicros)), share -> share)
                > level) {
            return false;
        }
        List<Step> rest = series.steps(fromMicros, until);
        if (fluctuates) {
            // A dip in the last checks of a run proves nothing.
            boolean dip = fromMicros + holdMicros > faults.endMicros()
                    && OutageSeries.max(series.steps(fromMicros - 1, fromMicros)) > level;
            return !dip && OutageSeries.mean(rest, share -> share > level ? 1 : 0) <= 0.5;
        }
        long relapseMicros = 0;
        for (Step step : rest) {
            relapseMicros = step.share() > level ? relapseMicros + step.length() : 0;
            if (relapseMicros >= holdMicros) {
                return false;
            }
        }
        return true;
    }
}
