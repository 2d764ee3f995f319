package egoist.sim.network.synthetic;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.network.LoadModel;
import egoist.sim.network.PairHash;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.List;

/**
 * Generates a random processor load for each simulated peer. Each peer has a base load from a log-logistic
 * distribution, so a few peers are very busy. The base load is multiplied by a random factor that changes periodically.
 * That factor is smoothed with an exponential moving average, like an operating system's load average. The weight of an
 * old value halves with each period.
 *
 * <p>The defaults follow the CPU use of virtual machines in the PlanetLab testbed on 3 March 2011. The median machine
 * used 6.8 % of a processor on average; the 10th percentile was 1.4 %, and the 90th 34 %.
 */
public final class SyntheticLoad implements LoadModel {
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.number("median", 0.06, 0.001, 1000, "load of the median peer (1 = one busy processor)"),
            Parameter.number(
                    "spread",
                    0.73,
                    0,
                    3,
                    "spread s of loads between peers: 90 % are below 9^s times the median, 99 % below" + " 99^s times"),
            Parameter.number("bursts", 0.3, 0, 3, "spread of one peer's load over time, defined like spread"),
            Parameter.duration("step", "1m", "1s", "1d", "how long a burst lasts"));

    private static final int STEPS = 8;

    private final double median;
    private final double spread;
    private final long[] bursts;
    private final long stepMicros;

    public SyntheticLoad(Parameters parameters) {
        this.median = parameters.number("median");
        this.spread = parameters.number("spread");
        this.bursts = QuantileFunctions.logLogisticTable(parameters.number("bursts"));
        this.stepMicros = parameters.micros("step");
    }

    @Override
    public Loads start(Placement placement, SeedStreams seeds) {
        long seed = seeds.seed("load", -1);
        int[] levels = new int[placement.peers()];
        for (int peer = 0; peer < levels.length; peer++) {
            double u = Math.min(1 - 1e-6, Math.max(1e-6, PairHash.unit(PairHash.of(seed, peer, peer))));
            double thousandths = 1000 * QuantileFunctions.logLogistic(median, spread, u);
            levels[peer] = (int) Math.max(1, Math.min(PathAlgebra.MAX_LINK_COST, Math.round(thousandths)));
        }
        return Loads.changing(
                (peer, atMicros) -> smoothed(PairHash.of(~seed, peer, 0), levels[peer], atMicros / stepMicros));
    }

    private int smoothed(long hash, int level, long step) {
        long sum = 0;
        for (int ago = 0; ago < STEPS; ago++) {
            sum += QuantileFunctions.times(level, bursts, PairHash.then(hash, step - ago)) << (STEPS - 1 - ago);
        }
        long mean = sum / ((1 << STEPS) - 1);
        return (int) Math.max(1, Math.min(mean, PathAlgebra.MAX_LINK_COST));
    }
}
