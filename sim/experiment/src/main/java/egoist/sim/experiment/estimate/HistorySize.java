package egoist.sim.experiment.estimate;

import egoist.protocol.parameter.Durations;
import egoist.sim.experiment.Grid;
import egoist.sim.experiment.Simulation;
import egoist.sim.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * Warns the user before an experiment if the event logs of its simulations ({@code history.csv.gz}) may take a gigabyte
 * of disk space or more. The logs record every join, departure and change of a link. It is not known in advance how
 * often peers will change their links, so the estimate assumes that each peer replaces one link each time it
 * reconsiders its links.
 */
public final class HistorySize {
    private static final double LARGE_BYTES = 1e9;

    /** The compressed size of an event among thousands of peers. */
    private static final double EVENT_BYTES = 8;

    private HistorySize() {}

    /** Returns a warning if the histories of the simulations may be very large. */
    public static Optional<String> warning(Grid grid, List<Simulation> simulations) {
        double events = 0;
        double bytes = 0;
        for (Simulation simulation : simulations) {
            Scenario scenario = grid.scenario(simulation);
            double own =
                    scenario.keepsHistory() ? simulation.peers() * eventsOfPeer(scenario, grid.links(simulation)) : 0;
            events += own;
            bytes += own * EVENT_BYTES * (scenario.writesHistory() ? 2 : 1);
        }
        return bytes < LARGE_BYTES
                ? Optional.empty()
                : Optional.of("if each peer replaces one link in each epoch, history.csv.gz has about "
                        + Math.round(events / 1e6) + " million events and takes " + Math.round(bytes / 1e9)
                        + " GB of disk; fewer seeds or epochs, or a shorter run, make it smaller");
    }

    /** In each session, a peer's own links and those to it open and close. */
    private static double eventsOfPeer(Scenario scenario, int links) {
        if (!scenario.simulated()) {
            return 1 + links + 2.0 * scenario.game().epochs();
        }
        double micros = scenario.timing().durationMicros();
        long epoch = scenario.protocol().micros("epoch");
        String session = scenario.setting("churn.session");
        String compression = scenario.setting("churn.compression");
        double sessions = session.isEmpty()
                ? 0
                : micros
                        * scenario.speedUp().factor()
                        * (compression.isEmpty() ? 1 : Double.parseDouble(compression))
                        / Durations.micros(session);
        return 1 + links + (epoch > 0 ? 2 * micros / epoch : 0) + sessions * (2 + 4.0 * links);
    }
}
