package egoist.sim.experiment;

import egoist.sim.measure.Measured;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.misbehaviour.Claims;
import java.util.List;

/** Averages the costs of misbehaving peers and of honest peers separately over samples. */
final class MisbehaviourCosts {
    private double liars;
    private double others;
    private double undelivered;
    /** The number of samples with a cost for honest peers (index 0) and for misbehaving peers (index 1). */
    private final int[] priced = new int[2];
    /** The number of samples with at least two peers. */
    private int samples;

    /**
     * Adds a sample.
     *
     * @param members the peer ids, in the order of the costs
     * @param claims identifies the misbehaving peers, also in the honest baseline run
     */
    void add(OverlayCosts costs, int[] members, Claims claims) {
        double[] sums = new double[2];
        int[] counts = new int[2];
        for (int i = 0; i < members.length; i++) {
            int kind = claims.misbehaves(members[i]) ? 1 : 0;
            boolean has = !Double.isNaN(costs.perMember()[i]);
            sums[kind] += has ? costs.perMember()[i] : 0;
            counts[kind] += has ? 1 : 0;
        }
        others += counts[0] == 0 ? 0 : sums[0] / counts[0];
        liars += counts[1] == 0 ? 0 : sums[1] / counts[1];
        priced[0] += counts[0] == 0 ? 0 : 1;
        priced[1] += counts[1] == 0 ? 0 : 1;
        if (members.length > 1) {
            undelivered += (double) costs.unreachablePairs() / ((long) members.length * (members.length - 1));
            samples++;
        }
    }

    /**
     * Returns the cost ratios to an honest run with the same world and peers, and the share of pairs without delivery.
     */
    List<Measured> against(MisbehaviourCosts honest) {
        return List.of(
                new Measured("liars-cost-to-honest", (liars / priced[1]) / (honest.liars / honest.priced[1])),
                new Measured("others-cost-to-honest", (others / priced[0]) / (honest.others / honest.priced[0])),
                new Measured("undelivered-share", undelivered / samples));
    }
}
