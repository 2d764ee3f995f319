package egoist.sim.experiment;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.engine.internal.ObservedPeers;
import egoist.sim.measure.RoutedPaths;
import java.util.BitSet;

/**
 * Measures the efficiency (CoNEXT 2008, section 4.4) of peers that route with their current views. A path over a
 * departed peer or a closed link counts 0 until its source learns of the change. Large overlays are sampled with
 * evenly spaced sources.
 */
final class RoutingViews {
    private static final int SOURCES = 64;
    private static final BitSet NOBODY = new BitSet();

    private final RoutedPaths paths = new RoutedPaths();
    private long[] costs = new long[0];
    private double efficiencySum;
    private double undeliveredSum;
    private int samples;

    /**
     * Adds a sample.
     *
     * @param present the ids of the peers present, ascending
     */
    void sample(ObservedPeers peers, Overlay truth, int[] present, PathAlgebra algebra) {
        if (present.length < 2) {
            return;
        }
        costs = costs.length < truth.peers() ? new long[truth.peers()] : costs;
        int sources = Math.min(SOURCES, present.length);
        double efficiency = 0;
        long undelivered = 0;
        for (int i = 0; i < sources; i++) {
            int source = present[(int) ((long) i * present.length / sources)];
            Overlay view = peers.view(source);
            paths.from(view, truth, algebra, source, NOBODY, costs);
            for (int target : present) {
                boolean arrives = costs[target] != algebra.unreachable();
                efficiency += target == source || !arrives ? 0 : 1000.0 / Math.max(1, costs[target]);
                undelivered += arrives ? 0 : 1;
            }
        }
        double pairs = (double) sources * (present.length - 1);
        efficiencySum += efficiency / pairs;
        undeliveredSum += undelivered / pairs;
        samples++;
    }

    /** Returns the mean efficiency over the samples, in 1/ms; NaN before the first sample. */
    double efficiency() {
        return samples == 0 ? Double.NaN : efficiencySum / samples;
    }

    /** Returns the mean share of ordered pairs without a working route; NaN before the first sample. */
    double undelivered() {
        return samples == 0 ? Double.NaN : undeliveredSum / samples;
    }
}
