package egoist.sim.experiment;

import egoist.sim.experiment.OutageSeries.Step;
import egoist.sim.fault.Fault;
import egoist.sim.fault.Harm;
import egoist.sim.measure.Measured;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.scenario.PathChecks;
import egoist.sim.scenario.RecordingPolicies;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.TimedFaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Computes two results for a simulation with injected faults: the largest fraction of peer pairs that had no path, and
 * the time that the overlay took to recover. The simulator checks that fraction periodically, and this class reads the
 * resulting time series ({@link OutageSeries}).
 *
 * <p>The overlay has recovered when the fraction returns to its {@link Baseline}, and stays there for ten
 * checks. One good check is not enough, because peers may break paths again while repairing the overlay. An outage long
 * after the recovery is not blamed on the fault, because ordinary changes of links can also break paths.
 *
 * <p>Faults that occur before the overlay has recovered form one <em>episode</em>. Its recovery time starts at the last
 * fault that broke a path, so the spacing of the faults does not inflate the result.
 */
final class Recovery {
    /** The number of checks for which a recovery, or a relapse, must last. */
    private static final int HOLD_CHECKS = 10;

    /** Under churn, that time is limited, because the next departure would soon interrupt any recovery. */
    private static final long MAX_CHURN_HOLD_MICROS = 10_000_000;

    /** A relapse must start this soon after a recovery, or within two epochs, in which all peers rewire. */
    private static final long MIN_WATCH_MICROS = 120_000_000;

    /** Under churn, the share before a fault is at most the greatest one of this time. */
    private static final long RECENT_CHURN_MICROS = 30_000_000;

    private final OutageSeries series;
    private final List<Fault> faults;
    private final List<Fault> idle;
    private final boolean churn;
    private final long endMicros;
    private final long holdMicros;
    private final long watchMicros;
    private final long newcomerMicros;

    private final Baseline before;

    /** The greatest share that counts as recovered. */
    private final double level;

    /**
     * The start of an episode.
     *
     * @param visibleMicros when its outage can first show, which is later for peers that return
     */
    private record Onset(long micros, long visibleMicros) {}

    private Recovery(Scenario scenario, OutageSeries series, boolean churn) {
        TimedFaults timed = TimedFaults.of(scenario);
        long checks = Math.round(HOLD_CHECKS * PathChecks.of(scenario).slotMicros());
        this.series = series;
        this.faults = timed.faults();
        this.idle = series.idleFaults.stream().mapToObj(scenario.faults()::get).toList();
        this.churn = churn;
        this.endMicros = timed.endMicros();
        this.holdMicros = churn ? Math.min(checks, MAX_CHURN_HOLD_MICROS) : checks;
        this.watchMicros = Math.max(
                Math.max(holdMicros, scenario.speedUp().shorten(MIN_WATCH_MICROS)),
                2 * scenario.protocol().micros("epoch"));
        this.newcomerMicros = PathChecks.newcomerMicros(scenario);
        long first = timed.firstMicros();
        long formed = PathChecks.formedMicros(scenario);
        long recent = churn ? scenario.speedUp().shorten(RECENT_CHURN_MICROS) : checks;
        this.before = formed < first
                ? Baseline.of(series.steps(formed, first), series.steps(Math.max(formed, first - recent), first), churn)
                : Baseline.of(List.of(), List.of(), churn);
        this.level = before.level();
    }

    /** Returns the {@link RecoveryMeasures} of a finished run; empty if it has no timed fault. */
    static List<Measured> of(Scenario scenario, OutageSeries series, boolean churn) {
        if (TimedFaults.of(scenario).isEmpty()) {
            return List.of();
        }
        boolean taken = RecoveryMeasures.ALL.stream().anyMatch(name -> RecordingPolicies.mentions(scenario, name));
        return taken || PathChecks.lacksBaseline(scenario)
                ? series.rows()
                : new Recovery(scenario, series, churn).measures();
    }

    private List<Measured> measures() {
        double worst = -1;
        long longest = 0;
        boolean unrecovered = false;
        for (Onset onset = onsetAfter(-1); onset.micros < endMicros; ) {
            OptionalLong recovered = recoveredAfter(onset.visibleMicros);
            long last = recovered.orElse(endMicros);
            unrecovered = recovered.isEmpty();
            if (last > onset.visibleMicros) {
                longest = Math.max(longest, last - recoveryStart(onset.micros, last));
            }
            // Without churn, a brief outage soon after the recovery is part of the repair.
            worst = Math.max(worst, OutageSeries.max(steps(onset.visibleMicros, last + (churn ? 1 : watchMicros))));
            onset = onsetAfter(last);
        }
        List<Measured> measures = new ArrayList<>(List.of(
                new Measured(RecoveryMeasures.WORST, worst < 0 ? before.share() : worst),
                new Measured(RecoveryMeasures.RECOVERY, longest / 1e6),
                new Measured(RecoveryMeasures.UNRECOVERED, unrecovered ? 1 : 0),
                new Measured(RecoveryMeasures.BEFORE, before.share())));
        measures.addAll(series.rows());
        return measures;
    }

    /** A check precedes the events of its instant, so it shows the state after those of the previous microsecond. */
    private List<Step> steps(long fromMicros, long untilMicros) {
        return series.steps(fromMicros + 1, Math.min(untilMicros, endMicros) + 1);
    }

    /** A new overlay has no paths yet, so a fault that starts with the run counts only from its middle. */
    private static long start(Fault fault) {
        return fault.fromMicros() > 0 ? fault.fromMicros() : fault.untilMicros() / 2;
    }

    private static boolean actsAtOnce(Fault fault) {
        return fault.harm() == Harm.SUDDEN || fault.harm() == Harm.SEPARATING;
    }

    private boolean hasCutAtOnce(Fault fault) {
        return actsAtOnce(fault)
                && !idle.contains(fault)
                && (fault.harm() == Harm.SEPARATING
                        || series.cuts(start(fault), start(fault) + 1).findAny().isPresent());
    }

    /**
     * Returns the first onset after a time, or one at the end of the run. It is the start of a sudden fault, an outage while a fault lasts
     * or while crashed peers rejoin, or a return after which they still lack paths.
     */
    private Onset onsetAfter(long micros) {
        List<Onset> onsets = new ArrayList<>();
        for (Fault fault : faults) {
            if (actsAtOnce(fault) && !(fault.isCrash() && fault.fromMicros() == 0)) {
                onsets.add(new Onset(start(fault), start(fault)));
            }
            long until = fault.untilMicros();
            long established = until + newcomerMicros;
            (fault.isCrash()
                            ? outageBeforeCut(Math.max(micros + 1, until), established)
                            : outageBeforeCut(Math.max(micros + 1, start(fault)), until + holdMicros))
                    .ifPresent(time -> onsets.add(new Onset(time, time)));
            if (fault.isCrash()) {
                outageBeforeCut(established, established + holdMicros)
                        .ifPresent(time -> onsets.add(new Onset(until, time)));
            }
        }
        return onsets.stream()
                .filter(onset -> onset.visibleMicros > micros)
                .min(Comparator.comparingLong(Onset::visibleMicros).thenComparingLong(Onset::micros))
                .orElse(new Onset(endMicros, endMicros));
    }

    /**
     * Returns when the share first exceeds the level in a period, which ends early if a fault cuts paths at once. The outage must
     * be large or long, because single outages may be those of churn.
     */
    private OptionalLong outageBeforeCut(long fromMicros, long untilMicros) {
        long until = faults.stream()
                .filter(fault -> start(fault) >= fromMicros && hasCutAtOnce(fault))
                .mapToLong(Recovery::start)
                .reduce(untilMicros, Math::min);
        List<Step> steps = steps(fromMicros, until);
        return OutageSeries.mean(steps, share -> share) > before.ordinary() || before.isMostlyExceededIn(steps)
                ? steps.stream()
                        .filter(step -> step.share() > level)
                        .mapToLong(step -> step.fromMicros() - 1)
                        .findFirst()
                : OptionalLong.empty();
    }

    /** Returns the last time in an episode at which a fault has cut paths at once, or has ended after it had cut some. */
    private long recoveryStart(long onsetMicros, long lastMicros) {
        Set<Long> sudden = faults.stream()
                .filter(Recovery::actsAtOnce)
                .map(Recovery::start)
                .collect(Collectors.toSet());
        long latest = onsetMicros;
        for (Fault fault : faults) {
            latest = hasCutAtOnce(fault) && start(fault) < lastMicros ? Math.max(latest, start(fault)) : latest;
        }
        for (Fault fault : faults.stream()
                .filter(fault -> !fault.isCrash() && fault.untilMicros() <= Math.min(lastMicros, endMicros - 1))
                .sorted(Comparator.comparingLong(Fault::untilMicros))
                .toList()) {
            boolean hasCut = hasCutAtOnce(fault)
                    || series.cuts(Math.max(latest, start(fault)), fault.untilMicros())
                            .anyMatch(time -> !sudden.contains(time));
            boolean isOnset = start(fault) == onsetMicros && !idle.contains(fault);
            latest = hasCut || isOnset ? Math.max(latest, fault.untilMicros()) : latest;
        }
        return latest;
    }

    private OptionalLong recoveredAfter(long micros) {
        return steps(micros, endMicros).stream()
                .filter(step -> step.share() <= level && staysRecovered(step.fromMicros()))
                .mapToLong(step -> step.fromMicros() - 1)
                .findFirst();
    }

    /** Returns the first time from the given one on at which a new outage is no relapse. */
    private long nextDisturbance(long micros) {
        return LongStream.concat(
                        faults.stream()
                                .filter(fault -> hasCutAtOnce(fault) || !actsAtOnce(fault))
                                .mapToLong(Fault::fromMicros),
                        faults.stream().filter(Fault::isCrash).mapToLong(Fault::untilMicros))
                .filter(time -> time >= micros)
                .reduce(endMicros, Math::min);
    }

    private boolean staysRecovered(long fromMicros) {
        long until = nextDisturbance(fromMicros);
        if (OutageSeries.mean(series.steps(fromMicros, Math.min(until, fromMicros + holdMicros)), share -> share)
                > level) {
            return false;
        }
        List<Step> rest = series.steps(fromMicros, Math.min(until, fromMicros + watchMicros + holdMicros));
        if (until == endMicros && fromMicros + watchMicros > endMicros && endsInOutage(fromMicros)) {
            return false;
        }
        if (before.fluctuates()) {
            // A dip in the last checks of a run proves nothing.
            boolean dip = fromMicros + holdMicros > endMicros
                    && OutageSeries.max(series.steps(fromMicros - 1, fromMicros)) > level;
            return !dip && !before.isMostlyExceededIn(rest);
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

    /** Returns whether the run ends in a relapse that is not slight. Nothing shows that it would have been brief. */
    private boolean endsInOutage(long recoveredMicros) {
        List<Step> last = steps(Math.max(recoveredMicros, endMicros - holdMicros), endMicros);
        return OutageSeries.max(steps(endMicros - 1, endMicros)) > level
                && OutageSeries.mean(last, share -> share) > before.ordinary() + Baseline.SLIGHT;
    }
}
