package egoist.sim.data;

import java.util.Arrays;

/** What zeros between different nodes stand for in a matrix of delays. */
enum ZeroMeaning {
    /** Nothing was measured. */
    MISSING,
    /** Less than the file's numbers can tell. */
    MEASURED,
    UNCLEAR;

    /** More pairs tell nothing new. */
    private static final int LOOKED_AT = 400;

    /** Two nodes without delay between them have nearly the same delays to all others. */
    private static final double ALIKE = 0.1;

    private static final double DIFFERENT = 0.2;

    /**
     * Zeros are delays if others come down to them step by step, or if the nodes are at one place; else they are none.
     *
     * @param values 0 for a zero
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

    /** The greatest common divisor: how finely the file tells values apart. */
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

    /** Median over all others of how much two nodes' delays to them differ, 0 to 1; 1 if nothing can be compared. */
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
