package egoist.sim.network.synthetic;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.Nodes;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * A latency model that places the simulated peers uniformly at random in a square or cube. The delay between two peers
 * is their distance, so no path through other peers is faster than the direct link.
 */
public final class EuclideanLatency implements LatencyModel {
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.duration("side", "100ms", "10us", "30s", "one-way delay along one side of the square or cube"),
            Parameter.integer("dimensions", 2, 1, 8, "1 for a line, 2 for a square, 3 for a cube"));

    private final long sideMicros;
    private final int dimensions;

    public EuclideanLatency(Parameters parameters) {
        this.sideMicros = parameters.micros("side");
        this.dimensions = parameters.integer("dimensions");
    }

    @Override
    public int maxPeers() {
        return PeerLimit.MAX_PEERS;
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        PeerLimit.requireRoom(peers);
        SplitMix64 random = seeds.random("latency");
        double[][] axes = new double[dimensions][peers];
        for (int peer = 0; peer < peers; peer++) {
            for (double[] axis : axes) {
                axis[peer] = random.nextDouble() * sideMicros;
            }
        }
        return new CoordinatePlacement(axes, new int[peers], null, Nodes.NONE);
    }
}
