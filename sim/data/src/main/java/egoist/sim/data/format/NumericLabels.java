package egoist.sim.data.format;

import egoist.sim.data.ReadOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether the first row and column of a delay matrix that contains only numbers are node ids or ordinary
 * delays. Ids must be the same in the row and in the column, but so are the delays of any symmetric matrix. This class
 * therefore requires one of two further signs. The first is an empty top left cell. The second is that the numbers are
 * consecutive integers and are implausible as delays, because they would often violate the triangle inequality.
 */
final class NumericLabels {
    /** The minimum number of nodes for testing the triangle inequality. Smaller tables have too few triangles. */
    private static final int MIN_NODES = 4;

    private NumericLabels() {}

    static boolean arePresent(MatrixRows table, ReadOptions options) {
        List<String> across = table.firstRow;
        List<String> below = table.firstCells;
        int size = across.size();
        if (size < 3) {
            return false;
        }
        long before = -1;
        boolean counts = true;
        Set<Long> seen = new HashSet<>();
        for (int i = 1; i < size; i++) {
            if (!across.get(i).equals(below.get(i)) || !across.get(i).matches("[0-9]{1,18}")) {
                return false;
            }
            long number = Long.parseLong(across.get(i));
            counts &= i == 1 || number == before + 1;
            if (!seen.add(number)) {
                return false;
            }
            before = number;
        }
        if (Boolean.TRUE.equals(options.named())) {
            return true;
        }
        boolean corner = table.rows.get(0)[0] < 0 && (counts || table.rows.get(1)[1] >= 0);
        return corner || (counts && size > MIN_NODES && violatesTriangles(table.rows));
    }

    /**
     * Returns whether the numbers in the table's first row, if they were delays, would violate the triangle inequality
     * with the other rows more often than the delays of real networks do.
     */
    private static boolean violatesTriangles(List<int[]> rows) {
        int violations = 0;
        int all = 0;
        int[] first = rows.get(0);
        for (int a = 1; a < rows.size(); a++) {
            for (int b = 1; b < a; b++) {
                int value = rows.get(a)[b];
                if (value > 0) {
                    boolean apart = value > (long) first[a] + first[b] || value < Math.abs(first[a] - first[b]);
                    violations += apart ? 1 : 0;
                    all++;
                }
            }
        }
        return violations * 3L > all;
    }
}
