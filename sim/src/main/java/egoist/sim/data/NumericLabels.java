package egoist.sim.data;

import java.util.List;

/**
 * Whether the first row and the first column of a table of numbers are the numbers of nodes. A matrix of whole, symmetric delays
 * looks much the same, so it takes more than equal numbers: a corner that no matrix has, or numbers that count up and would
 * contradict all others as delays.
 */
final class NumericLabels {
    /** Fewer nodes contradict nothing. */
    private static final int FEWEST = 4;

    private NumericLabels() {}

    static boolean in(MatrixRows table, Wanted wanted) {
        List<String> across = table.firstRow;
        List<String> below = table.firstCells;
        int size = across.size();
        if (size < 3) {
            return false;
        }
        long before = -1;
        boolean counts = true;
        for (int i = 1; i < size; i++) {
            if (!across.get(i).equals(below.get(i)) || !across.get(i).matches("[0-9]{1,18}")) {
                return false;
            }
            long number = Long.parseLong(across.get(i));
            counts &= i == 1 || number == before + 1;
            if (i > 1 && number <= before) {
                return false;
            }
            before = number;
        }
        if (Boolean.TRUE.equals(wanted.named())) {
            return true;
        }
        boolean corner = table.rows.get(0)[0] < 0 && (counts || table.rows.get(1)[1] >= 0);
        return corner || (counts && size > FEWEST && contradicts(table.rows));
    }

    /** Whether the first row, taken for delays, breaks the triangles it is part of more often than networks do. */
    private static boolean contradicts(List<int[]> rows) {
        int broken = 0;
        int all = 0;
        int[] first = rows.get(0);
        for (int a = 1; a < rows.size(); a++) {
            for (int b = 1; b < a; b++) {
                int value = rows.get(a)[b];
                if (value > 0) {
                    boolean apart = value > (long) first[a] + first[b] || value < Math.abs(first[a] - first[b]);
                    broken += apart ? 1 : 0;
                    all++;
                }
            }
        }
        return broken * 3L > all;
    }
}
