package egoist.sim.policy;

import egoist.protocol.metric.Coordinate;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Groups peers into clusters by running k-means on their Vivaldi network coordinates, for the simulation of the
 * broadcast overlay Mercury. The height component of the coordinates is ignored, as in the simulator of Mercury's
 * authors.
 */
final class Clusters {
    private static final int MAX_ITERATIONS = 100;

    private Clusters() {}

    /**
     * Returns the cluster of each peer id.
     *
     * @param seeds the peers whose positions are the first centres, one for each cluster
     */
    static int[] of(Coordinate[] points, int[] seeds) {
        double[] x =
                IntStream.of(seeds).mapToDouble(peer -> points[peer].xMicros()).toArray();
        double[] y =
                IntStream.of(seeds).mapToDouble(peer -> points[peer].yMicros()).toArray();
        int[] cluster = new int[points.length];
        Arrays.fill(cluster, -1);
        boolean moved = true;
        for (int iteration = 0; iteration < MAX_ITERATIONS && moved; iteration++) {
            moved = false;
            long[] sumX = new long[x.length];
            long[] sumY = new long[x.length];
            int[] sizes = new int[x.length];
            for (int peer = 0; peer < points.length; peer++) {
                int nearest = nearest(points[peer], x, y);
                moved |= cluster[peer] != nearest;
                cluster[peer] = nearest;
                sumX[nearest] += points[peer].xMicros();
                sumY[nearest] += points[peer].yMicros();
                sizes[nearest]++;
            }
            for (int centre = 0; centre < x.length; centre++) {
                if (sizes[centre] > 0) {
                    x[centre] = (double) sumX[centre] / sizes[centre];
                    y[centre] = (double) sumY[centre] / sizes[centre];
                }
            }
        }
        return cluster;
    }

    private static int nearest(Coordinate point, double[] x, double[] y) {
        int nearest = 0;
        double least = Double.POSITIVE_INFINITY;
        for (int centre = 0; centre < x.length; centre++) {
            double squared = squaredDistance(point, x[centre], y[centre]);
            if (squared < least) {
                least = squared;
                nearest = centre;
            }
        }
        return nearest;
    }

    static double squaredDistance(Coordinate point, double x, double y) {
        double dx = point.xMicros() - x;
        double dy = point.yMicros() - y;
        return dx * dx + dy * dy;
    }
}
