package egoist.sim.scenario;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.parameter.Percentages;
import egoist.sim.churn.ChurnEvent;
import egoist.sim.fault.Fault;
import egoist.sim.fault.FaultModels;
import egoist.sim.harness.Crashes;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.NumberStyle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Tells the user how many peers are affected by each injected fault that starts or ends during a simulation, as in "at
 * 20m, 5 of 50 peers crashed". Only peers that are online count. To find them without simulating the overlay, this
 * class steps through the scheduled joins, departures and crashes, once for each random seed. The number is omitted if
 * it cannot be known in advance, for example after a crash of the busiest peers.
 */
final class FaultEffects {
    private final Scenario scenario;
    private final SeedNetwork network;
    private final List<Fault> faults;
    private final List<ChurnEvent> churn;

    /** For each fault, the number of its peers that are online when it starts. */
    private final int[] hit;

    /** The crashes whose victims depend on the policy's links. */
    private final BitSet dependsOnLinks = new BitSet();

    private FaultEffects(Scenario scenario, SeedNetwork network) {
        this.scenario = scenario;
        this.network = network;
        this.faults = scenario.faults().stream()
                .map(fault -> FaultModels.on(fault, network.resolverWithGroups(), network.seeds.seed("faults", 0)))
                .toList();
        this.churn = network.churn(scenario.timing().durationMicros());
        this.hit = new int[faults.size()];
        followPeers();
    }

    /** Returns a note for each timed fault and number of peers, with the range over the seeds. */
    static List<Note> of(Scenario scenario) {
        return !scenario.simulated() || TimedFaults.of(scenario).isEmpty()
                ? List.of()
                : Note.merged(SeedNetwork.all(scenario)
                        .flatMap(network -> new FaultEffects(scenario, network).notes().stream())
                        .toList());
    }

    private void followPeers() {
        Crashes crashes = new Crashes(faults, network.peers);
        BitSet online = new BitSet();
        online.set(0, network.peers);
        Set<Integer> seen = new HashSet<>();
        churn.stream()
                .filter(event -> seen.add(event.peer()) && event.kind() == ChurnEvent.Kind.JOIN)
                .forEach(event -> online.clear(event.peer()));
        online.stream().forEach(peer -> crashes.admit(peer, ChurnEvent.Kind.JOIN));
        Queue<ChurnEvent> events = new ArrayDeque<>(churn);
        long[] times = faults.stream()
                .flatMapToLong(fault -> LongStream.of(fault.fromMicros(), fault.untilMicros()))
                .filter(time -> time < scenario.timing().durationMicros())
                .distinct()
                .sorted()
                .toArray();
        for (long now : times) {
            while (!events.isEmpty() && events.element().atMicros() < now) {
                ChurnEvent event = events.remove();
                online.set(
                        event.peer(),
                        crashes.admit(event.peer(), event.kind()) && event.kind() == ChurnEvent.Kind.JOIN);
            }
            List<ChurnEvent> changes =
                    now == crashes.nextMicros() ? crashes.advance(online::get, peer -> Wiring.EMPTY) : List.of();
            for (int i = 0; i < faults.size(); i++) {
                if (faults.get(i).fromMicros() == now) {
                    int[] stopped =
                            crashes.victims(faults.get(i)).filter(online::get).toArray();
                    IntStream.of(stopped).forEach(online::clear);
                    hit[i] = stopped.length;
                    dependsOnLinks.set(i, faults.get(i).readsLinks() || followsBusiest(i));
                }
            }
            changes.forEach(event -> online.set(event.peer(), event.kind() == ChurnEvent.Kind.JOIN));
            for (int i = 0; i < faults.size(); i++) {
                Fault fault = faults.get(i);
                if (fault.fromMicros() == now && !fault.isCrash() && now < fault.untilMicros()) {
                    hit[i] = (int) online.stream()
                            .filter(FaultModels.sets(fault).get(0)::contains)
                            .count();
                }
            }
        }
    }

    private List<Note> notes() {
        long end = scenario.timing().durationMicros();
        List<Note> notes = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            String key = "faults[" + i + "]";
            if (TimedFaults.isTimed(fault, end)) {
                String listed = scenario.setting(key + ".peers");
                String start = key + ": at " + scenario.setting(key + ".from") + ", ";
                String effect = verb(key + ".")
                        + (fault.untilMicros() < end ? " until " + scenario.setting(key + ".until") : "");
                String which = (fault.readsLinks() ? " (the busiest)" : "")
                        + (listed.matches("\\d+") ? " (number " + listed + ")" : "");
                notes.add(
                        isCounted(i)
                                ? NoteKind.FAULT_EFFECT.note(
                                        start, hit[i], " of " + network.peers + " peers " + effect + which)
                                : NoteKind.FAULT_EFFECT.note(
                                        start + "the online peers among '" + listed + "' " + effect));
            }
        }
        return notes;
    }

    /**
     * Returns whether a fault hits the same number of peers under every policy. The busiest peers depend on the policy, and while
     * they are down, so does the number of online peers in any given set.
     */
    private boolean isCounted(int index) {
        Fault fault = faults.get(index);
        long joined = scenario.timing().joinOverMicros();
        // The initial joins are not replayed. A fault that lasts from the start until after them affects all its peers.
        if (fault.fromMicros() < joined && (fault.fromMicros() > 0 || fault.untilMicros() < joined)) {
            return false;
        }
        // Without churn, a crash that draws its peers finds as many as it asks for, whichever are down.
        return !followsBusiest(index)
                || (fault.isCrash()
                        && !ScenarioChurn.exists(scenario)
                        && IntStream.range(0, faults.size())
                                .noneMatch(other -> isListedCrash(other)
                                        && (other == index || precedes(other, index))
                                        && followsBusiest(other)));
    }

    private boolean isListedCrash(int index) {
        return faults.get(index).isCrash()
                && !FaultModels.lists(scenario.faults().get(index)).isEmpty();
    }

    /**
     * Returns whether a fault starts while the busiest peers are crashed, or peers that were drawn in their absence.
     */
    private boolean followsBusiest(int index) {
        return IntStream.range(0, faults.size())
                .anyMatch(other -> precedes(other, index)
                        && faults.get(index).fromMicros() <= faults.get(other).untilMicros()
                        && dependsOnLinks.get(other));
    }

    /** Returns whether a fault is a crash that takes effect before another fault starts. */
    private boolean precedes(int first, int second) {
        Fault fault = faults.get(first);
        Fault later = faults.get(second);
        return fault.isCrash()
                && (fault.fromMicros() < later.fromMicros()
                        || (fault.fromMicros() == later.fromMicros() && (first < second || !later.isCrash())));
    }

    private String verb(String prefix) {
        String name = scenario.setting(prefix + "fault");
        String to = scenario.setting(prefix + "to").matches("(?i)|all")
                ? ""
                : " to '" + scenario.setting(prefix + "to") + "'";
        return switch (name) {
            case "crash" -> "crashed";
            case "partition" -> "were split from the rest";
            case "pause" -> "paused";
            case "hidden" -> "were behind NAT";
            case "cut" -> "could not send" + to;
            case "loss" -> "lost " + percent(scenario.setting(prefix + "probability")) + " % of their messages" + to;
            case "slow" -> "were slowed by " + scenario.setting(prefix + "by");
            default -> "had the fault '" + name + "'";
        };
    }

    private static String percent(String share) {
        return NumberStyle.rounded(
                100 * (Percentages.matches(share) ? Percentages.fraction(share) : Double.parseDouble(share)), 3);
    }
}
