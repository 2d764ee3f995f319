package egoist.sim.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Finds suspicious nodes in a matrix of network measurements, so that the user can check them. A node is reported if
 * many of its values are missing, if its median is far from the median of the whole matrix, or if most of its values
 * differ widely between the two directions.
 */
public final class OddRows {
    /**
     * A node's row in the matrix is suspicious if the share of its values that are missing exceeds this threshold. By
     * default, scenarios leave out the nodes of such rows.
     */
    private static final double MAX_MISSING_SHARE = 0.1;

    private static final double MAX_MEDIAN_RATIO = 3;
    private static final double MAX_ASYMMETRY = 0.5;

    /**
     * A suspicious row.
     *
     * @param row the index, from 0
     * @param what a description of the finding
     */
    public record Odd(int row, String name, String what) {}

    private OddRows() {}

    /** Returns the suspicious rows in order. */
    public static List<Odd> of(Measurements network) {
        int[][] values = network.values();
        double usual = new MatrixStatistics(values).median();
        List<Odd> found = new ArrayList<>();
        for (int row = 0; row < values.length; row++) {
            List<String> odd = findings(values, row, usual);
            if (!odd.isEmpty()) {
                found.add(new Odd(row, network.nodes().get(row).name(), String.join("; ", odd)));
            }
        }
        return found;
    }

    private static List<String> findings(int[][] values, int row, double usual) {
        int others = values.length - 1;
        int missing = 0;
        int[] measured = new int[others];
        int count = 0;
        int high = 0;
        int low = 0;
        int compared = 0;
        int asymmetric = 0;
        for (int other = 0; other < values.length; other++) {
            int forward = values[row][other];
            int backward = values[other][row];
            missing += other != row && (forward < 0 || backward < 0) ? 1 : 0;
            if (forward >= 0) {
                measured[count++] = forward;
                high += forward > MAX_MEDIAN_RATIO * usual ? 1 : 0;
                low += forward * MAX_MEDIAN_RATIO < usual ? 1 : 0;
            }
            if (forward >= 0 && backward >= 0) {
                compared++;
                asymmetric += Math.abs(forward - backward) > MAX_ASYMMETRY * Math.max(forward, backward) ? 1 : 0;
            }
        }
        List<String> odd = new ArrayList<>();
        if (missing == others) {
            return List.of("nothing is measured in both directions");
        }
        if (missing > MAX_MISSING_SHARE * others) {
            odd.add(percent(missing, others) + " of its pairs are not measured in both directions");
        }
        // The row's median is unusual only if about half of its values or more are unusually high or low. Testing
        // those counts first avoids sorting every row.
        if (high >= count - count / 2 || low > count / 2) {
            Arrays.sort(measured, 0, count);
            double median = measured[count / 2];
            odd.add(String.format(Locale.ROOT, "its median is %.2f times that of all", median / usual));
        }
        if (asymmetric * 2 > compared) {
            odd.add("the two directions of " + percent(asymmetric, compared)
                    + " of its pairs differ by more than half");
        }
        return odd;
    }

    private static String percent(int part, int whole) {
        return Math.round(100.0 * part / whole) + " %";
    }
}
