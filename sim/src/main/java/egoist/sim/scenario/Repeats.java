package egoist.sim.scenario;

import egoist.protocol.parameter.Durations;
import java.util.ArrayList;
import java.util.List;

/** Measured series that are shorter than a run, and so begin again within it. */
public final class Repeats {
    private Repeats() {}

    /** A sentence on each of them. */
    public static List<String> notes(Scenario scenario) {
        long micros = scenario.simulated()
                ? scenario.timing().durationMicros()
                : scenario.game().epochs() * scenario.game().epochMicros();
        List<String> notes = new ArrayList<>();
        long delays = scenario.network().latency().lastsMicros();
        if (delays < micros) {
            notes.add("the snapshots last " + Durations.text(delays) + ", and a run takes " + Durations.text(micros)
                    + ": they repeat; 'network.latency.after: hold' keeps the last, 'period' stretches them");
        }
        long loads = scenario.network().load().lastsMicros();
        boolean used =
                scenario.metrics().stream().anyMatch(metric -> metric.name().equals("load"));
        if (used && loads < micros) {
            notes.add("the load trace lasts " + Durations.text(loads) + ", and a run takes " + Durations.text(micros)
                    + ": it repeats; 'network.load.period' stretches it");
        }
        return notes;
    }
}
