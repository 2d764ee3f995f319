package egoist.sim.engine;

import egoist.sim.churn.ChurnEvent;
import egoist.sim.engine.internal.JoinTimes;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.List;

/**
 * Schedules the time at which each peer first joins the overlay at the start of a simulation. The joins are spread at
 * random over the period that the scenario sets with {@code join-over}. A peer whose first event in the churn schedule
 * is a join is left out, because that peer is meant to start offline.
 */
final class InitialJoins {
    private InitialJoins() {}

    /** Queues the first joins. */
    static void schedule(EventQueue queue, int peers, SimulatorOptions options, SeedStreams seeds) {
        for (ChurnEvent join : of(peers, options, seeds)) {
            queue.push(join.atMicros(), Events.of(Events.FIRST_JOIN, join.peer()));
        }
    }

    /**
     * Returns the first join of each peer at a random time in the join period. Skips peers whose first churn event is a
     * join, because that event brings them in.
     *
     * @throws IllegalArgumentException if a churn event names a peer that does not exist
     */
    static List<ChurnEvent> of(int peers, SimulatorOptions options, SeedStreams seeds) {
        List<ChurnEvent> joins = new ArrayList<>();
        boolean[] late = new boolean[peers];
        boolean[] seen = new boolean[peers];
        for (ChurnEvent event : options.churn()) {
            if (event.peer() < 0 || event.peer() >= peers) {
                throw new IllegalArgumentException(event + " among " + peers + " peers");
            }
            late[event.peer()] |= !seen[event.peer()] && event.kind() == ChurnEvent.Kind.JOIN;
            seen[event.peer()] = true;
        }
        for (int id = 0; id < peers; id++) {
            if (!late[id]) {
                long at = new JoinTimes(seeds, options.joinOverMicros()).micros(id);
                joins.add(new ChurnEvent(at, id, ChurnEvent.Kind.JOIN));
            }
        }
        return joins;
    }
}
