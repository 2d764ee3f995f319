package egoist.sim.network;

import egoist.protocol.metric.LinkSample;
import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;

/**
 * Computes the exact cost of each possible link in a simulated network. It applies a metric, which is a function that
 * turns a link's delay, bandwidth and processor loads into one cost. The inputs come directly from the network model,
 * so they have none of the noise of a peer's own measurements.
 */
public final class TrueCosts implements LinkCosts {
    private final Metric metric;
    private final LinkCosts delays;
    private final LinkCosts loads;
    private final LinkCosts bandwidths;

    private TrueCosts(Metric metric, NetworkInstance network, LinkCosts delays) {
        this.metric = metric;
        this.delays = delays;
        this.loads = network.loads();
        this.bandwidths = network.bandwidths();
    }

    /**
     * Returns the true link costs under a metric. For the built-in metrics, the costs are read directly from the
     * network's delays, loads or bandwidths.
     */
    public static LinkCosts of(Metric metric, NetworkInstance network) {
        return of(metric, network, network.delays());
    }

    /** Returns the true link costs under a metric, using the given delays instead of the network's own. */
    public static LinkCosts of(Metric metric, NetworkInstance network, LinkCosts delays) {
        return switch (metric.name()) {
            case "delay" -> delays;
            case "load" -> network.loads();
            case "bandwidth" -> network.bandwidths();
            default -> new TrueCosts(metric, network, delays);
        };
    }

    @Override
    public int peers() {
        return delays.peers();
    }

    @Override
    public int cost(int from, int to, long atMicros) {
        int delay = delays.cost(from, to, atMicros);
        if (delay == PathAlgebra.NO_LINK) {
            return PathAlgebra.NO_LINK;
        }
        int bandwidth = metric.probe() == Metric.Probe.CHIRP ? bandwidths.cost(from, to, atMicros) : 0;
        return metric.cost(new LinkSample(
                2L * delay, loads.cost(from, to, atMicros), loads.cost(to, from, atMicros), Math.max(0, bandwidth)));
    }

    @Override
    public void row(int from, long atMicros, int[] costs) {
        for (int to = 0; to < peers(); to++) {
            costs[to] = cost(from, to, atMicros);
        }
    }
}
