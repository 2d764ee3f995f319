package egoist.sim.harness;

import egoist.protocol.metric.Metric;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.fault.Fault;
import egoist.sim.network.LinkCosts;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.TrueCosts;
import java.util.List;

/**
 * The one-way delays between peers, including the extra delay from injected faults. At any given time, the delay of a
 * link is its delay in the physical network plus the mean delay that each active {@link Fault} adds. The code that
 * measures the overlay uses these values as the true link costs, so that a fault that slows links shows in the results.
 */
public record FaultDelays(LinkCosts delays, List<Fault> faults) implements LinkCosts {
    /** Returns the true link costs of a network with faults. */
    public static LinkCosts costs(Metric metric, NetworkInstance network, List<Fault> faults) {
        List<Fault> delaying = faults.stream().filter(Fault::delays).toList();
        return TrueCosts.of(
                metric, network, delaying.isEmpty() ? network.delays() : new FaultDelays(network.delays(), delaying));
    }

    @Override
    public int peers() {
        return delays.peers();
    }

    @Override
    public boolean isComplete() {
        return delays.isComplete();
    }

    @Override
    public int cost(int from, int to, long atMicros) {
        long delay = delays.cost(from, to, atMicros);
        if (delay == PathAlgebra.NO_LINK) {
            return PathAlgebra.NO_LINK;
        }
        for (Fault fault : faults) {
            if (fault.fromMicros() <= atMicros && atMicros < fault.untilMicros()) {
                delay += fault.meanDelayMicros(from, to);
            }
        }
        return (int) Math.min(delay, PathAlgebra.MAX_LINK_COST);
    }

    @Override
    public void row(int from, long atMicros, int[] costs) {
        for (int to = 0; to < peers(); to++) {
            costs[to] = cost(from, to, atMicros);
        }
    }
}
