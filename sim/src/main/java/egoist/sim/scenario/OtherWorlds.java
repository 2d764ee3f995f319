package egoist.sim.scenario;

import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import egoist.sim.wiring.FixedWirings;
import java.util.List;
import java.util.stream.IntStream;

/** Links that were made for one world are as good as random ones in the worlds of other seeds. */
public final class OtherWorlds {
    private OtherWorlds() {}

    /** A sentence for each policy whose links from a file meet other peers with each seed. */
    public static List<String> notes(Scenario scenario) {
        return scenario.policies().stream()
                .filter(policy -> policy.made() instanceof FixedWirings fixed && fixed.sameNumbersForAllSeeds())
                .filter(policy -> scenario.seeds() > 1 && !delays(scenario, 0).equals(delays(scenario, 1)))
                .map(policy -> policy.label()
                        + " has the same links for all seeds, but each seed places the peers anew;"
                        + " links made for one world need its seed alone, or 'choose: first' of a measured network")
                .toList();
    }

    /** The delays from the first peer stand for the world. */
    private static List<Integer> delays(Scenario scenario, int seed) {
        int peers = scenario.peers().get(0);
        Placement placement =
                scenario.network().latency().place(peers, new SeedStreams(scenario.seed()).replication(seed));
        return IntStream.range(0, peers)
                .mapToObj(to -> placement.oneWayMicros(0, to, 0))
                .toList();
    }
}
