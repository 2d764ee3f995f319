package egoist.sim.data;

import java.util.Arrays;

/**
 * Decides what a delay of zero between two different nodes means in a file of measurements. The zero may be a very
 * short delay that was rounded down, or a placeholder for a pair that was not measured.
 */
enum ZeroMeaning {
    /** The pair was not measured. */
    MISSING,
    /** A zero is a real measurement: the delay is too small for the precision of the file's numbers. */
    MEASURED,
    UNCLEAR;

    /** The number of node pairs that are examined to decide what the zeros in a matrix mean. */
    private static final int SAMPLE_SIZE = 400;

    /**
     * Two nodes count as being in the same place, with a true delay of zero, only if their delays to other nodes
     * differ by at most this share.
     */
    private static final double MAX_SIMILAR = 0.1;

    private static final double MIN_DIFFERENT = 0.2;

    /**
     * Decides whether the zeros in a matrix of delays are measurements or mean "not measured". They are measurements
     * if the smallest positive delay is close to the precision of the file's numbers, or if nodes with a zero between
     * them have similar delays to all other nodes.
     */
    static ZeroMeaning of(int[][] values, MatrixStatistics statistics) {
        if (statistics.smallest == 0 || statistics.smallest <= 3L * resolution(values)) {
            return MEASURED;
        }
        double[] differences = new double[SAMPLE_SIZE];
        int count = 0;
        long every = Math.max(1, statistics.zeros / SAMPLE_SIZE);
        long seen = 0;
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < values.length; b++) {
                if (values[a][b] == 0 && seen++ % every == 0 && count < SAMPLE_SIZE) {
                    differences[count++] = difference(values[a], values[b]);
                }
            }
        }
        Arrays.sort(differences, 0, count);
        double typical = differences[count / 2];
        return typical <= MAX_SIMILAR ? MEASURED : typical >= MIN_DIFFERENT ? MISSING : UNCLEAR;
    }

    /**
     * Returns the precision of the file's numbers, estimated as the greatest common divisor of the matrix's values.
     */
    private static int resolution(int[][] values) {
        int resolution = 0;
        for (int[] row : values) {
            for (int value : row) {
                resolution = gcd(resolution, Math.max(0, value));
                if (resolution == 1) {
                    return 1;
                }
            }
        }
        return resolution;
    }

    static int gcd(int a, int b) {
        return b == 0 ? a : gcd(b, a % b);
    }

    /**
     * Returns the median relative difference between two nodes' delays to the others, 0 to 1; 1 if they have no target
     * in common.
     */
    private static double difference(int[] first, int[] second) {
        double[] differences = new double[first.length];
        int count = 0;
        for (int i = 0; i < first.length; i++) {
            if (first[i] > 0 && second[i] > 0) {
                differences[count++] = (double) Math.abs(first[i] - second[i]) / Math.max(first[i], second[i]);
            }
        }
        Arrays.sort(differences, 0, count);
        return count == 0 ? 1 : differences[count / 2];
    }
}
