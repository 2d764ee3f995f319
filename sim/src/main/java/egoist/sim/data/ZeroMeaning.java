package egoist.sim.data;

import java.util.Arrays;

/** The meaning of zeros between different nodes in a matrix of delays. */
enum ZeroMeaning {
    /** The pair was not measured. */
    MISSING,
    /** The delay is below the file's resolution. */
    MEASURED,
    UNCLEAR;

    /** The number of pairs that are sampled. */
    private static final int LOOKED_AT = 400;

    /** Two nodes with no delay between them differ by at most this share in their delays to other nodes. */
    private static final double ALIKE = 0.1;

    private static final double DIFFERENT = 0.2;

    /**
     * Classifies the zeros. They are measurements if other values are close to the file's resolution, or if the two
     * nodes have similar delays to all others.
     */
    static ZeroMeaning of(int[][] values, MatrixStatistics statistics) {
        if (statistics.smallest == 0 || statistics.smallest <= 3L * step(values)) {
            return MEASURED;
        }
        double[] apart = new double[LOOKED_AT];
        int count = 0;
        long every = Math.max(1, statistics.zeros / LOOKED_AT);
        long seen = 0;
        for (int a = 0; a < values.length; a++) {
            for (int b = 0; b < values.length; b++) {
                if (values[a][b] == 0 && seen++ % every == 0 && count < LOOKED_AT) {
                    apart[count++] = apart(values[a], values[b]);
                }
            }
        }
        Arrays.sort(apart, 0, count);
        double typical = apart[count / 2];
        return typical <= ALIKE ? MEASURED : typical >= DIFFERENT ? MISSING : UNCLEAR;
    }

    /** Returns the file's resolution: the greatest common divisor of its values. */
    private static int step(int[][] values) {
        int step = 0;
        for (int[] row : values) {
            for (int value : row) {
                step = gcd(step, Math.max(0, value));
                if (step == 1) {
                    return 1;
                }
            }
        }
        return step;
    }

    static int gcd(int a, int b) {
        return b == 0 ? a : gcd(b, a % b);
    }

    /**
     * Returns the median relative difference between two nodes' delays to the others, 0 to 1; 1 if they have no target
     * in common.
     */
    private static double apart(int[] first, int[] second) {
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
