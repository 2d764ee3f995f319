package egoist.sim.report.compare;

import egoist.sim.report.SeedValues;

/**
 * Estimates what a simulation's result, such as a mean or percentile of delays, would be if it also included the
 * undelivered messages or the pairs of peers without a path. Each missing value is assumed to equal the worst observed
 * value or, for some results, the deadline for delivery. Results that measure traffic are estimated differently: the
 * measured traffic is divided by the fraction of the messages that were delivered. A ranking of policies uses the
 * estimate to check that a policy does not lead only because it delivers less.
 *
 * @param worst the worst value that was observed, or the deadline; NaN if it is unknown
 * @param tail for a percentile, the share of the values that lie beyond it, such as 0.05; 1 for a mean
 * @param isTraffic whether the result instead grows in proportion to what is delivered
 */
record WorstCaseEstimate(double worst, double tail, boolean isTraffic) {
    static final WorstCaseEstimate UNKNOWN = new WorstCaseEstimate(Double.NaN, 1, false);
    static final WorstCaseEstimate TRAFFIC = new WorstCaseEstimate(0, 1, true);

    /**
     * Returns the values as they would be with a further share of results that are all the worst of either side. A percentile moves
     * towards the worst result in proportion, which overstates the move if the tail thins out, as tails of delays do.
     */
    SeedValues filled(SeedValues values, double share, WorstCaseEstimate other, boolean moreIsBetter) {
        double ofBoth = moreIsBetter ? Math.min(worst, other.worst) : Math.max(worst, other.worst);
        double weight = share < tail ? share / tail : 1;
        if (isTraffic) {
            // Nothing tells what a large part of the deliveries would have cost.
            return values.map(value -> 100 * share > Judge.LARGE_SHORTFALL ? Double.NaN : value / (1 - share));
        }
        return values.map(value -> value + weight * (ofBoth - value));
    }
}
