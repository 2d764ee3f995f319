package egoist.sim.scenario;

import egoist.protocol.parameter.Parameters;
import java.util.ArrayList;
import java.util.List;

/** What the engines of mode protocol make of a scenario: which events the quick one cannot spare, and what takes it long. */
public final class Engines {
    /** From so many peers on a sample of candidates is worth what it costs. */
    private static final int MANY_PEERS = 2000;

    private Engines() {}

    /** Which parts of the scenario run on the plain engine, as the end of a sentence; empty if none does. */
    public static String plain(Scenario scenario) {
        if (!scenario.simulated()) {
            return "";
        }
        if (!scenario.quick()) {
            return "plain engine";
        }
        List<String> parts = new ArrayList<>();
        Parameters protocol = scenario.protocol();
        if (protocol.micros("flood-pacing") > 0) {
            parts.add("announcements");
        }
        boolean measuring = protocol.micros("link-ping") > 0
                || protocol.flag("ignore-noise")
                || protocol.integer("filter") > 0
                || protocol.choice("source").equals("coordinates")
                || protocol.choice("audit").equals("coordinates")
                || scenario.metrics().stream().anyMatch(metric -> !metric.name().equals("delay"));
        if (measuring && !scenario.floods()) {
            parts.add("pings");
        }
        if (scenario.faults().stream().anyMatch(fault -> fault.fromMicros() < fault.untilMicros())) {
            parts.add("fault periods");
        }
        return parts.isEmpty() ? "" : "plain engine for " + String.join(" and ", parts);
    }

    /** A sentence if plain best response has to look at thousands of peers, or none. */
    public static List<String> notes(Scenario scenario) {
        boolean many = scenario.peers().stream().anyMatch(peers -> peers > MANY_PEERS);
        boolean all =
                scenario.policies().stream().anyMatch(policy -> policy.name().equals("best-response"));
        return scenario.simulated() && !scenario.floods() && many && all
                ? List.of(
                        "best-response evaluates every peer; 'sampled-best-response' with 'sample: 300' takes about half the"
                                + " time for 0 to 1 % more path cost, see three-thousand.yaml")
                : List.of();
    }
}
