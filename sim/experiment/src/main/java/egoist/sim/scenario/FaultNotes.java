package egoist.sim.scenario;

import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates messages for the user about the failures that a scenario injects. Some messages say what each fault does.
 * Others warn of probable mistakes, such as two faults that hit the same random peers, or a mass failure that occurs
 * before measuring begins.
 */
public final class FaultNotes {
    /** The departures of a trace are a mass failure if they hit this share of the peers within {@link #MASS_MICROS}. */
    private static final double MASS_SHARE = 0.2;

    private static final long MASS_MICROS = 30_000_000;

    /**
     * A mass failure also needs this multiple of the usual departures, because heavy churn reaches the share in any
     * period.
     */
    private static final int MASS_FACTOR = 4;

    private static final int MIN_MASS = 3;

    private FaultNotes() {}

    /** Returns what each timed fault does at each point of a sweep. */
    static List<Note> effects(Sweep sweep) {
        List<Note> notes = new ArrayList<>();
        sweep.scenarios()
                .forEach((point, scenario) ->
                        FaultEffects.of(scenario).forEach(note -> notes.add(note.atPoints(List.of(point.toString())))));
        return notes;
    }

    /**
     * Returns when many peers of a trace fail at once with a scenario's first seed, in microseconds and in ascending
     * order.
     */
    public static List<Long> massFailures(Scenario scenario) {
        List<Long> starts = new ArrayList<>();
        if (!ScenarioChurn.hasTrace(scenario)) {
            return starts;
        }
        int peers = Collections.max(scenario.peers());
        long[] times = new SeedNetwork(scenario, peers, 0)
                .churn(scenario.timing().durationMicros()).stream()
                        .filter(event -> event.kind() != ChurnEvent.Kind.JOIN)
                        .mapToLong(ChurnEvent::atMicros)
                        .toArray();
        long window = scenario.speedUp().shorten(MASS_MICROS);
        double usual = (double) times.length * window / scenario.timing().durationMicros();
        int needed = (int) Math.ceil(Math.max(MIN_MASS, Math.max(MASS_SHARE * peers, MASS_FACTOR * usual)));
        for (int first = 0; first + needed <= times.length; first++) {
            if (times[first + needed - 1] - times[first] <= window) {
                starts.add(times[first]);
                first += needed - 1;
            }
        }
        return starts;
    }

    static Stream<Note> of(Scenario scenario) {
        return !scenario.simulated()
                ? Stream.empty()
                : Stream.of(commonDraw(scenario), sweptId(scenario), noBaseline(scenario), hiddenFailure(scenario))
                        .flatMap(Optional::stream);
    }

    private static Optional<Note> commonDraw(Scenario scenario) {
        List<Fault> faults = scenario.faults();
        for (int second = 0; second < faults.size(); second++) {
            if (FaultModels.commonDraws(faults.get(second)) > 1) {
                return Optional.of(drawnAlike("'peers' and 'to' of faults[" + second + "]"));
            }
            for (int first = 0; first < second; first++) {
                if (hitSamePeers(faults.get(first), faults.get(second))) {
                    return Optional.of(drawnAlike("faults[" + first + "] and faults[" + second + "]"));
                }
            }
        }
        return Optional.empty();
    }

    private static Note drawnAlike(String subjects) {
        return NoteKind.FAULT_PEERS
                .note(subjects + " draw the same peers, so the larger share includes the smaller")
                .advising("name an independent draw as in '50%/2', or the common one as in '50%/0'");
    }

    private static boolean hitSamePeers(Fault one, Fault other) {
        boolean skips = one.isCrash()
                && other.isCrash()
                && Math.max(one.fromMicros(), other.fromMicros()) <= Math.min(one.untilMicros(), other.untilMicros());
        return !skips && FaultModels.commonDraws(one) > 0 && FaultModels.commonDraws(other) > 0;
    }

    /** A sweep over bare numbers most likely means counts, as it does for the key {@code peers} at the top. */
    private static Optional<Note> sweptId(Scenario scenario) {
        return IntStream.range(0, scenario.faults().size())
                .mapToObj(index -> "faults[" + index + "].peers")
                .filter(key -> scenario.setting(key).matches("\\d+"))
                .filter(key -> scenario.axes().stream()
                        .anyMatch(axis -> axis.key().equals(key) || axis.key().equals("faults.peers")))
                .findFirst()
                .map(key -> NoteKind.FAULT_PEERS
                        .note("a number in " + key + " names one peer")
                        .advising("write a count as in '5 peers', or one peer as in 'peer 5'"));
    }

    private static Optional<Note> noBaseline(Scenario scenario) {
        return Optional.of(NoteKind.NO_BASELINE
                        .note("the worst outage and " + RecoveryMeasures.RECOVERY
                                + " are left out, because too few checks precede the first fault")
                        .advising("start it later, or shorten '" + PathChecks.KEY + "'")
                        .withDetail("Those checks show what churn alone costs."))
                .filter(note -> PathChecks.lacksBaseline(scenario));
    }

    private static Optional<Note> hiddenFailure(Scenario scenario) {
        return massFailures(scenario).stream()
                .filter(start -> start < scenario.timing().warmupMicros())
                .findFirst()
                .map(start -> scenario.speedUp().written(start))
                .map(start -> NoteKind.UNSEEN_FAULT
                        .note("many peers of the trace fail at " + start
                                + ", during the warm-up, so the means leave that out")
                        .advising(Remedy.set("warmup", start)));
    }
}
