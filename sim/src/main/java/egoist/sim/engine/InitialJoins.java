package egoist.sim.engine;

import egoist.sim.churn.ChurnEvent;
import egoist.sim.random.SeedStreams;

/** Schedules each peer's first join. */
final class InitialJoins {
    private InitialJoins() {}

    /**
     * Queues the first join of each peer at a random time in the join period. Skips peers whose first churn event is a
     * join, because that event brings them in.
     *
     * @throws IllegalArgumentException if a churn event names a peer that does not exist
     */
    static void schedule(EventQueue queue, int peers, SimulatorOptions options, SeedStreams seeds) {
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
                long at = seeds.random("arrival", id).nextLong(options.joinOverMicros() + 1);
                queue.push(at, Events.of(Events.FIRST_JOIN, id));
            }
        }
    }
}
