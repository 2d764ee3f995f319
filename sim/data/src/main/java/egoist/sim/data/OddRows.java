package egoist.sim.data;

import egoist.config.ErrorWording;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

    private static final int MAX_NAMED = 3;

    private enum Finding {
        UNMEASURED("no pair measured in both directions"),
        GAPS("over 10 % of the pairs not measured in both directions"),
        HIGH("a median over 3 times that of all"),
        LOW("a median under a third of that of all"),
        ASYMMETRIC("directions that mostly differ by more than half");

        private final String words;

        Finding(String words) {
            this.words = words;
        }
    }

    private OddRows() {}

    /** Returns one line that counts the rows with each finding, and names the first; empty if there are none. */
    public static Optional<String> line(Measurements network) {
        int[][] values = network.values();
        double usual = new MatrixStatistics(values).median();
        Map<Finding, List<String>> found = new EnumMap<>(Finding.class);
        for (int row = 0; row < values.length; row++) {
            String name = network.nodes().get(row).name();
            for (Finding finding : findings(values, row, usual)) {
                found.computeIfAbsent(finding, any -> new ArrayList<>())
                        .add(name.isEmpty() ? "row " + (row + 1) : name);
            }
        }
        return found.entrySet().stream()
                .map(rows -> rows.getValue().size() + " with " + rows.getKey().words + " ("
                        + ErrorWording.list(rows.getValue(), MAX_NAMED) + ")")
                .reduce((first, second) -> first + "; " + second)
                .map("unusual rows: "::concat);
    }

    private static Set<Finding> findings(int[][] values, int row, double usual) {
        int others = values.length - 1;
        int missing = 0;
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
                count++;
                high += forward > MAX_MEDIAN_RATIO * usual ? 1 : 0;
                low += forward * MAX_MEDIAN_RATIO < usual ? 1 : 0;
            }
            if (forward >= 0 && backward >= 0) {
                compared++;
                asymmetric += Math.abs(forward - backward) > MAX_ASYMMETRY * Math.max(forward, backward) ? 1 : 0;
            }
        }
        if (missing == others) {
            return Set.of(Finding.UNMEASURED);
        }
        Map<Finding, Boolean> holds = new EnumMap<>(Map.of(
                Finding.GAPS, missing > MAX_MISSING_SHARE * others,
                Finding.HIGH, high >= count - count / 2,
                Finding.LOW, low > count / 2,
                Finding.ASYMMETRIC, asymmetric * 2 > compared));
        holds.values().removeIf(each -> !each);
        return holds.keySet();
    }
}
