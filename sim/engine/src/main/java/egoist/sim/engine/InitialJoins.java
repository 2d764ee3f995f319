package egoist.sim.engine;

import egoist.sim.churn.ChurnEvent;
import egoist.sim.harness.JoinTimes;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Schedules the time at which each peer first joins the overlay at the start of a simulation. The joins are spread at
 * random over the period given by the setting {@code join-over}.
 *
 * <p>There are two exceptions. If the user supplies the initial overlay as a file of links, the peers of that overlay
 * join at time 0. Any other peer is meant to start offline if its first event in the churn schedule is a join, so this
 * class schedules no join for that peer.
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
        for (ChurnEvent event : options.churn()) {
            if (event.peer() < 0 || event.peer() >= peers) {
                throw new IllegalArgumentException(event + " among " + peers + " peers");
            }
        }
        JoinTimes times = new JoinTimes(seeds, options.joinOverMicros());
        // The bootstrap server names only earlier peers, so those of a start still arrive in a random order.
        options.start().keySet().stream()
                .map(id -> new ChurnEvent(times.micros(id), id, ChurnEvent.Kind.JOIN))
                .sorted(Comparator.comparingLong(ChurnEvent::atMicros))
                .forEach(join -> joins.add(new ChurnEvent(0, join.peer(), join.kind())));
        BitSet late = options.latecomers();
        for (int id = 0; id < peers; id++) {
            if (!late.get(id) && !options.start().containsKey(id)) {
                joins.add(new ChurnEvent(times.micros(id), id, ChurnEvent.Kind.JOIN));
            }
        }
        return joins;
    }
}
