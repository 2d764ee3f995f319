package egoist.sim.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Finds the rows of a measured network that differ suspiciously from the others. */
public final class OddRows {
    /** By default, scenarios leave out nodes with a larger share of missing pairs. */
    private static final double FEW = 0.1;

    private static final double FAR = 3;
    private static final double UNEVEN = 0.5;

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
            List<String> odd = what(values, row, usual);
            if (!odd.isEmpty()) {
                found.add(new Odd(row, network.nodes().get(row).name(), String.join("; ", odd)));
            }
        }
        return found;
    }

    private static List<String> what(int[][] values, int row, double usual) {
        int others = values.length - 1;
        int missing = 0;
        int[] measured = new int[others];
        int count = 0;
        int compared = 0;
        int uneven = 0;
        for (int other = 0; other < values.length; other++) {
            int there = values[row][other];
            int back = values[other][row];
            missing += other != row && (there < 0 || back < 0) ? 1 : 0;
            if (there >= 0) {
                measured[count++] = there;
            }
            if (there >= 0 && back >= 0) {
                compared++;
                uneven += Math.abs(there - back) > UNEVEN * Math.max(there, back) ? 1 : 0;
            }
        }
        List<String> odd = new ArrayList<>();
        if (missing == others) {
            return List.of("nothing is measured in both directions");
        }
        if (missing > FEW * others) {
            odd.add(percent(missing, others) + " of its pairs are not measured in both directions");
        }
        Arrays.sort(measured, 0, count);
        double median = count == 0 ? usual : measured[count / 2];
        if (median > FAR * usual || median * FAR < usual) {
            odd.add(String.format(Locale.ROOT, "its median is %.2f times that of all", median / usual));
        }
        if (uneven * 2 > compared) {
            odd.add("the two directions of " + percent(uneven, compared) + " of its pairs differ by more than half");
        }
        return odd;
    }

    private static String percent(int part, int whole) {
        return Math.round(100.0 * part / whole) + " %";
    }
}
