package egoist.sim.experiment;

import egoist.sim.group.Claims;
import egoist.sim.measure.Measured;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.result.ResultColumn;
import java.util.List;

/**
 * Measures who gains and who loses when some peers cheat, for example by announcing false link costs. It averages the
 * path costs of the cheating peers and of the honest peers separately over the course of a simulation. Each average is
 * then divided by the average of the same peers in a second simulation, in which no peer cheats.
 */
final class MisbehaviourCosts {
    /** The sum and the number of the costs of honest peers (index 0) and of misbehaving peers (index 1). */
    private final double[] sums = new double[2];

    private final long[] counts = new long[2];

    /**
     * Adds the costs of those peers that have one.
     *
     * @param members the peer ids, in the order of the costs
     * @param claims identifies the misbehaving peers, also in the honest baseline run
     */
    void add(OverlayCosts costs, int[] members, Claims claims) {
        for (int i = 0; i < members.length; i++) {
            int kind = claims.misbehaves(members[i]) ? 1 : 0;
            boolean has = !Double.isNaN(costs.perMember()[i]);
            sums[kind] += has ? costs.perMember()[i] : 0;
            counts[kind] += has ? 1 : 0;
        }
    }

    /**
     * Returns the cost ratios to an honest run with the same network and peers, and the share of pairs without
     * delivery.
     */
    List<Measured> against(MisbehaviourCosts honest, SimulationResult run) {
        return List.of(
                new Measured("liars-cost-to-honest", mean(1) / honest.mean(1)),
                new Measured("others-cost-to-honest", mean(0) / honest.mean(0)),
                new Measured("undelivered-share", run.value(ResultColumn.UNREACHABLE_SHARE)));
    }

    private double mean(int kind) {
        return sums[kind] / counts[kind];
    }
}
