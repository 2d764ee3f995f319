package egoist.sim.report;

import egoist.protocol.metric.Metrics;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.sweep.Point;

/**
 * Identifies the simulations of an experiment that differ only in their random seed. They share one neighbour selection
 * policy, the number of links per peer, the number of peers, the link metric, and the values of all other parameters.
 * As in statistics, such a combination is called a treatment: tests compare treatments, and use the seeds as samples.
 *
 * @param degree k, the number of links per peer
 * @param point the values of the further parameters that the scenario varies
 */
public record Treatment(String policy, int degree, int peers, String metric, Point point) {

    /** Returns the treatment's setting, which is everything except the policy. */
    public Setting setting() {
        return new Setting(metric, peers, degree, point);
    }

    /**
     * The conditions under which policies are compared: metric, number of peers, links per peer, and point of the
     * sweep.
     */
    public record Setting(String metric, int peers, int degree, Point point) {
        /** Returns a text such as {@code delay, n = 50, k = 3, loss = 0.1}. */
        @Override
        public String toString() {
            return metric + ", n = " + peers + ", k = " + degree
                    + (point.values().isEmpty() ? "" : ", " + point);
        }
    }

    /**
     * Returns whether a label is that of a built-in policy that links to all peers regardless of k. Reports show such
     * policies but do not rank them.
     */
    public static boolean isMesh(String policy) {
        return PolicyProfile.orOwn(policy).isMesh();
    }

    /** Returns whether higher values of this treatment's metric are better, as for bandwidth. */
    public boolean widerIsBetter() {
        return widerIsBetter(metric);
    }

    /** Returns whether higher values of the named metric are better, as for bandwidth. */
    public static boolean widerIsBetter(String metric) {
        return Metrics.widerIsBetter(metric);
    }

    /** Returns the unit of a metric's cost, or an empty string if it has none. */
    public static String unit(String metric) {
        return Metrics.unit(metric);
    }
}
