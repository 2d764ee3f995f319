package egoist.sim.network.synthetic;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.network.BandwidthModel;
import egoist.sim.network.PairHash;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * A bandwidth model that generates random bandwidths between the simulated peers. A pair's bandwidth is the minimum of
 * three values: the sender's uplink, the receiver's downlink, and the path between the two. Each of the three has a
 * capacity from a log-logistic distribution, reduced by random cross traffic that changes periodically. Path capacities
 * are independent for each pair and direction, so a detour through a third peer can have more bandwidth than the direct
 * path.
 */
public final class SyntheticBandwidth implements BandwidthModel {
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.number("access-mbps", 100.0, 0.1, 1_000_000, "capacity of the median up- or downlink in Mbit/s"),
            Parameter.number(
                    "access-spread",
                    0.5,
                    0,
                    3,
                    "spread s of access capacities: 90 % are below 9^s times the median, 99 % below 99^s times"),
            Parameter.number(
                    "path-mbps", 40.0, 0.1, 1_000_000, "capacity of the median path between two peers in Mbit/s"),
            Parameter.number("path-spread", 0.5, 0, 3, "spread of path capacities, defined like access-spread"),
            Parameter.number(
                    "busy",
                    0.5,
                    0,
                    0.99,
                    "maximum share of a capacity taken by cross traffic, which is uniformly distributed"),
            Parameter.duration("hold", "10m", "1s", "365d", "time between changes of the cross traffic"));

    private final double accessKbps;
    private final double accessSpread;
    private final double pathKbps;
    private final long[] paths;
    private final long[] left;
    private final long holdMicros;

    public SyntheticBandwidth(Parameters parameters) {
        this.accessKbps = parameters.number("access-mbps") * 1000;
        this.accessSpread = parameters.number("access-spread");
        this.pathKbps = parameters.number("path-mbps") * 1000;
        double busy = parameters.number("busy");
        this.paths = QuantileFunctions.logLogisticTable(parameters.number("path-spread"));
        this.left = QuantileFunctions.factorTable(u -> 1 - busy * u);
        this.holdMicros = parameters.micros("hold");
    }

    @Override
    public Bandwidths start(Placement placement, SeedStreams seeds) {
        long seed = seeds.seed("bandwidth", -1);
        return new Running(this, seed, capacities(placement.peers(), seed, 1), capacities(placement.peers(), seed, 2));
    }

    private int[] capacities(int peers, long seed, int direction) {
        int[] kbps = new int[peers];
        for (int peer = 0; peer < peers; peer++) {
            long hash = PairHash.then(PairHash.of(seed, peer, peer), direction);
            double u = Math.min(1 - 1e-6, Math.max(1e-6, PairHash.unit(hash)));
            kbps[peer] = clamp(Math.round(QuantileFunctions.logLogistic(accessKbps, accessSpread, u)));
        }
        return kbps;
    }

    private static int clamp(long kbps) {
        return (int) Math.max(1, Math.min(kbps, PathAlgebra.MAX_WIDTH));
    }

    /** The generated bandwidths between the peers in the network of one seed. */
    private record Running(SyntheticBandwidth model, long seed, int[] up, int[] down) implements Bandwidths {
        private static final int UP = 3;
        private static final int DOWN = 4;

        @Override
        public int kbps(int from, int to, long atMicros) {
            long window = atMicros / model.holdMicros;
            long pair = PairHash.of(seed, from, to);
            long path = available(
                    clamp(QuantileFunctions.times(Math.round(model.pathKbps), model.paths, pair)), pair, window);
            long uplink = available(up[from], PairHash.then(PairHash.of(seed, from, from), UP), window);
            long downlink = available(down[to], PairHash.then(PairHash.of(seed, to, to), DOWN), window);
            return clamp(Math.min(path, Math.min(uplink, downlink)));
        }

        @Override
        public boolean changes() {
            return true;
        }

        private long available(int capacity, long hash, long window) {
            return QuantileFunctions.times(capacity, model.left, PairHash.then(hash, window));
        }
    }
}
