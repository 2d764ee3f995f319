package egoist.sim.measure;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * A sample of the peers of a large overlay, from which paths are measured to estimate the mean path cost of all peers.
 * Each sampled peer represents an equal share of all peers. {@link CostTable#sources} draws the sample, and this class
 * computes the standard error of the estimate.
 */
public final class Sources {
    private final int[] ids;
    private final double[] remoteness;
    private final int peers;

    Sources(int[] ids, double[] remoteness, int peers) {
        this.ids = ids;
        this.remoteness = remoteness;
        this.peers = peers;
    }

    /** Returns the ids of the sampled peers. */
    public int[] ids() {
        return ids.clone();
    }

    /**
     * Returns the standard error of the sample's mean as an estimate of the mean over all peers; 0 if all peers are in
     * the sample. The sample has the mean remoteness of all peers, so only the scatter around the regression line on
     * remoteness contributes (Cochran, Sampling Techniques, chapter 7).
     *
     * @param value a result for each sampled peer, by id
     */
    public double standardError(IntToDoubleFunction value) {
        int count = ids.length;
        if (count == peers) {
            return 0;
        }
        double[] x = centred(remoteness);
        double[] y = centred(Arrays.stream(ids).mapToDouble(value).toArray());
        double xx = product(x, x);
        double xy = product(x, y);
        double residual = Math.max(0, product(y, y) - (xx == 0 ? 0 : xy * xy / xx));
        return StrictMath.sqrt(residual / (count - 2) / count * (1 - (double) count / peers));
    }

    private static double[] centred(double[] values) {
        double sum = 0;
        for (double value : values) {
            sum += value;
        }
        double mean = sum / values.length;
        return Arrays.stream(values).map(value -> value - mean).toArray();
    }

    private static double product(double[] a, double[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }
}
