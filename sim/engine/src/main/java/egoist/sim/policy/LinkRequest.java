package egoist.sim.policy;

import egoist.sim.network.PeerResolver;
import egoist.sim.random.SeedStreams;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The arguments for loading an overlay's links from a file into a simulation that is about to run. The file may hold
 * the links of several earlier simulations. Only the rows that match the new simulation's parameters, such as its
 * metric and seed, are read. This record also says how to map the node names in the file to simulated peers.
 *
 * @param degree k of the members
 * @param point the simulation's value of each setting that the scenario varies
 * @param members the peers that take their links from the file
 * @param accepting the peers to which others may open links
 * @param seeds the random streams of the simulation's seed
 */
public record LinkRequest(
        String metric,
        int degree,
        int seed,
        Map<String, String> point,
        PeerResolver peers,
        BitSet members,
        BitSet accepting,
        SeedStreams seeds) {
    /** Returns the values that identify the simulation in a result file, by heading. */
    public Map<String, String> columns() {
        Map<String, String> columns = new HashMap<>(point);
        columns.put("metric", metric);
        columns.put("n", Integer.toString(peers.count()));
        columns.put("k", Integer.toString(degree));
        columns.put("seed", Integer.toString(seed));
        return columns;
    }
}
