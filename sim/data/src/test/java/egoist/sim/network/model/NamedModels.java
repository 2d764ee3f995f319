package egoist.sim.network.model;

import egoist.sim.network.NetworkInstance;
import egoist.sim.network.NetworkModels;
import egoist.sim.network.synthetic.SampleNetworks;
import egoist.sim.random.SeedStreams;
import java.util.Map;

/** Creates simulated physical networks for tests, from the name of a latency model. */
public final class NamedModels {
    private NamedModels() {}

    public static NetworkModels network(String latency, Map<String, ?> parameters) {
        return SampleNetworks.network(LatencyModels.registry().get(latency).create(parameters));
    }

    public static NetworkInstance instance(String latency, Map<String, ?> parameters, int peers, long seed) {
        return network(latency, parameters).network(peers, new SeedStreams(seed));
    }
}
