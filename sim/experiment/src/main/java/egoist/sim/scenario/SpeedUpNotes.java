package egoist.sim.scenario;

import static egoist.sim.scenario.SpeedUpChecks.text;

import egoist.config.Shape;
import egoist.protocol.parameter.Parameters;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the warnings for a scenario that sets {@code speed-up}, which divides the periods of timers by a factor but
 * leaves network delays unchanged. One warning says that the results give times and rates as measured in the
 * accelerated run, without converting them back. Others appear if a timer's period becomes too short for the network's
 * round trips. If the scenario has churn or faults, a further warning says that the ping timeout is not shortened.
 * Failures then stay undetected for a larger share of the simulation than they would without {@code speed-up}.
 */
final class SpeedUpNotes {
    /** Opening a link and flooding its announcement take about this many of the longest round trips. */
    private static final int ROUND_TRIPS_PER_CHANGE = 2;

    private SpeedUpNotes() {}

    static List<String> of(Scenario scenario) {
        List<String> notes = new ArrayList<>();
        if (!scenario.speedUp().shortens()) {
            return notes;
        }
        String factor = Shape.number(scenario.speedUp().factor());
        notes.add(scenario.speedUp().clockNote());
        if (!scenario.simulated()) {
            return notes;
        }
        Parameters protocol = scenario.protocol();
        long roundTrip = RoundTrips.longest(scenario);
        String prefix = "speed-up " + factor + " shortens ";
        long linkPing = protocol.micros("link-ping");
        if (linkPing > 0 && linkPing <= roundTrip) {
            notes.add("with speed-up " + factor + ", 'protocol.link-ping' is " + text(linkPing)
                    + ", but a round trip takes up to " + text(roundTrip)
                    + ", so long links will seem to lose packets; set 'protocol.link-ping: "
                    + above(roundTrip, scenario) + "'");
        }
        long epoch = protocol.micros("epoch");
        long change = scenario.timing().decisionMicros() + ROUND_TRIPS_PER_CHANGE * roundTrip;
        if (epoch > 0 && epoch <= change) {
            notes.add(prefix + "'protocol.epoch' to " + text(epoch) + ", but a change of links takes up to "
                    + text(change) + " to become known, so peers will decide on outdated links; set 'protocol.epoch: "
                    + above(change, scenario) + "'");
        }
        if (hasFailures(scenario)) {
            notes.add(prefix + "sessions and faults, but not 'protocol.ping-timeout', so failures stay undetected for"
                    + " a larger share of the run than without it");
        }
        return notes;
    }

    /** Returns the setting for the next whole second after a time on the shortened clock. */
    private static String above(long micros, Scenario scenario) {
        return scenario.speedUp().written((micros / 1_000_000 + 1) * 1_000_000);
    }

    private static boolean hasFailures(Scenario scenario) {
        return scenario.settings().stream()
                .anyMatch(setting ->
                        setting.path().matches("(groups\\.[^.]+\\.)?churn\\.model|faults\\[\\d+]\\.(from|until)")
                                && !setting.origin().isDefault()
                                && !setting.value().equals("none"));
    }
}
