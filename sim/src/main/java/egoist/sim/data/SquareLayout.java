package egoist.sim.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which rows and columns of a table are values and which are names, seen from its shape. The result is one matrix, or several
 * of the same nodes one below the other.
 *
 * @param names one for each node; empty where the table has none
 * @param source where the names are from, as in {@link Understood#names}
 * @param matrices as {@link Scale} gives them, what is odd having been checked
 * @param notes what a reader should know of the shape
 */
record SquareLayout(List<String> names, String source, List<int[][]> matrices, List<String> notes) {
    /** How many rows above, and columns before and after the values, are none. */
    private record Cut(int above, int before, int after) {}

    private static final List<Cut> CUTS = List.of(
            new Cut(0, 0, 0),
            new Cut(1, 0, 0),
            new Cut(0, 0, 1),
            new Cut(0, 1, 0),
            new Cut(1, 0, 1),
            new Cut(0, 1, 1),
            new Cut(1, 1, 0),
            new Cut(1, 1, 1));

    /** @throws DataException if the values are no square */
    static SquareLayout of(DataFile file, SquareRows table, Wanted wanted, boolean stacked) {
        List<int[]> rows = table.rows;
        if (rows.isEmpty()) {
            throw DataException.in(
                    file.path(),
                    file.beginning().isEmpty()
                            ? "is empty"
                            : table.heading == null ? "holds only empty lines" : "holds no row of numbers");
        }
        fillTriangle(rows);
        int width = rows.get(0).length;
        for (int row = 1; row < rows.size(); row++) {
            if (rows.get(row).length != width) {
                throw uneven(file, table, row, width);
            }
        }
        Cut cut = cut(table, wanted, stacked);
        if (cut == null && table.dropEmpty()) {
            cut = cut(table, wanted, stacked);
        }
        if (cut == null) {
            throw notSquare(file, table, stacked);
        }
        for (SquareRows.Odd odd : table.odd) {
            boolean inside = odd.row() >= cut.above && odd.column() >= cut.before && odd.column() < width - cut.after;
            int size = width - cut.before - cut.after;
            if (inside && (odd.row() - cut.above) % size != odd.column() - cut.before) {
                throw odd.error();
            }
        }
        return named(table, cut, width - cut.before - cut.after);
    }

    /** A triangle whose rows end, or begin, at the diagonal is the half of a matrix. */
    private static void fillTriangle(List<int[]> rows) {
        int size = rows.size();
        int first = rows.get(0).length;
        int step = size < 3 ? 0 : rows.get(1).length - first;
        if (step != 1 && step != -1) {
            return;
        }
        for (int row = 0; row < size; row++) {
            if (rows.get(row).length != first + step * row) {
                return;
            }
        }
        int names = rows.stream().allMatch(row -> row[0] == Scale.TEXT) ? 1 : 0;
        int width = Math.max(first, first + step * (size - 1)) - names;
        boolean diagonal = width == size;
        if (!diagonal && width != size - 1) {
            return;
        }
        for (int row = 0; row < size; row++) {
            int[] given = rows.get(row);
            int[] full = new int[size + names];
            Arrays.fill(full, Scale.MISSING);
            full[0] = given[0];
            int at = names + (step > 0 ? 0 : diagonal ? row : row + 1);
            System.arraycopy(given, names, full, at, given.length - names);
            rows.set(row, full);
        }
    }

    private static DataException uneven(DataFile file, SquareRows table, int row, int width) {
        int found = table.rows.get(row).length;
        return DataException.at(
                file.path(), table.lines.get(row), 1, "has " + found + " fields, the lines before have " + width);
    }

    private static @Nullable Cut cut(SquareRows table, Wanted wanted, boolean stacked) {
        int words = 0;
        for (int[] row : table.rows) {
            words += row[0] == Scale.TEXT ? 1 : 0;
        }
        boolean named = words * 2 > table.rows.size();
        if (!named && Boolean.FALSE.equals(wanted.named())) {
            return fits(table, CUTS.get(0), stacked) ? CUTS.get(0) : null;
        }
        Cut both = new Cut(1, 1, 0);
        if (!named && fits(table, both, false) && CountedNames.in(table, wanted)) {
            return both;
        }
        for (Cut cut : CUTS) {
            boolean numbered =
                    cut.above == 1 || (!named && (cut.before == 1 || (cut.after == 1 && isNames(table.firstCells))));
            boolean possible = (!named || cut.before == 1)
                    && (cut.above == 0 || isNames(table.firstRow))
                    && (cut.before == 0 || named || isNames(table.firstCells) || isBlank(table.firstCells))
                    && (cut.after == 0 || lastIsNone(table.rows));
            if (possible
                    && fits(table, cut, stacked)
                    && (!numbered || wanted.named() != null || isDiagonal(table, cut))) {
                return cut;
            }
        }
        return null;
    }

    private static boolean fits(SquareRows table, Cut cut, boolean stacked) {
        int height = table.rows.size() - cut.above;
        int width = table.rows.get(0).length - cut.before - cut.after;
        return width > 1 && height > 1 && (height == width || (stacked && height % width == 0));
    }

    /** Numbers of nodes are whole and all different; the corner may be anything. */
    private static boolean isNames(List<String> cells) {
        HashSet<String> seen = new HashSet<>();
        for (int i = 0; i < cells.size(); i++) {
            boolean whole = cells.get(i).matches("[0-9]{1,18}");
            if (!(whole && seen.add(cells.get(i))) && i > 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the values, once numbers are taken for names, have their smallest on the diagonal. A matrix that lost a line has them
     * beside it.
     */
    private static boolean isDiagonal(SquareRows table, Cut cut) {
        int size = table.rows.get(0).length - cut.before - cut.after;
        int alone = 0;
        boolean blank = table.rows.get(cut.above)[cut.before] < 0;
        for (int row = 0; row < size; row++) {
            int[] values = table.rows.get(row + cut.above);
            int own = values[row + cut.before];
            boolean least = true;
            for (int column = 0; column < size; column++) {
                int other = values[column + cut.before];
                least &= column == row || other < 0 || own <= other;
            }
            alone += least && (own >= 0 || blank) ? 1 : 0;
        }
        return alone * 5 >= size * 4;
    }

    private static boolean isBlank(List<String> cells) {
        return cells.stream().allMatch(String::isEmpty);
    }

    /** Whether separators end the lines, or remarks. */
    private static boolean lastIsNone(List<int[]> rows) {
        return rows.stream().allMatch(row -> row[row.length - 1] == Scale.MISSING || row[row.length - 1] == Scale.TEXT);
    }

    private static DataException notSquare(DataFile file, SquareRows table, boolean stacked) {
        int height = table.rows.size();
        int width = table.rows.get(0).length;
        if (height == 1 && width == 1) {
            return DataException.in(file.path(), "is a matrix of one row; at least 2 are needed");
        }
        if (!stacked && width > 1 && height > width) {
            return DataException.at(
                    file.path(),
                    table.lines.get(width),
                    1,
                    "line " + (width + 1) + " of a matrix of " + width + " columns: it must be square"
                            + " (for snapshots one below the other use the latency model 'snapshots')");
        }
        return DataException.in(
                file.path(),
                "has " + height + (height == 1 ? " line of " : " lines of ") + width
                        + " numbers; a matrix must be square");
    }

    private static SquareLayout named(SquareRows table, Cut cut, int size) {
        List<String> below = cut.before == 0 ? List.of() : table.firstCells.subList(cut.above, cut.above + size);
        List<String> across = List.of();
        if (cut.above == 1) {
            across = table.firstRow.subList(cut.before, cut.before + size);
        } else if (table.heading != null) {
            int spare = table.heading.size() - size - cut.after;
            across = spare == 0 || spare == cut.before
                    ? table.heading.subList(spare, spare + size)
                    : table.heading.size() == size ? table.heading : List.of();
        }
        if (cut.before == 0 && cut.after == 1) {
            below = behind(table, size);
        }
        int[] order = order(below, across);
        List<int[][]> matrices = new ArrayList<>();
        for (int first = cut.above; first < table.rows.size(); first += size) {
            int[][] matrix = new int[size][];
            for (int row = 0; row < size; row++) {
                int[] given = table.rows.get(first + row);
                matrix[row] =
                        given.length == size && order.length == 0 ? given : picked(given, cut.before, size, order);
                table.rows.set(first + row, NOTHING);
            }
            matrices.add(matrix);
        }
        List<String> names = below.isEmpty() ? across : below;
        String source = names.isEmpty()
                ? ""
                : below.isEmpty() ? "first row" : across.isEmpty() ? "first column" : "first row and column";
        List<String> notes = order.length == 0 ? List.of() : List.of("columns stand in another order than rows");
        return new SquareLayout(List.copyOf(names), source, matrices, notes);
    }

    /** Names that stand behind the numbers; none if the last column has remarks or nothing. */
    private static List<String> behind(SquareRows table, int column) {
        List<String> last = table.odd.stream()
                .filter(cell -> cell.column() == column)
                .map(SquareRows.Odd::text)
                .toList();
        boolean all = last.size() == table.rows.size() && Set.copyOf(last).size() == last.size();
        boolean named = table.heading == null || table.heading.containsAll(last);
        return all && named ? last : List.of();
    }

    private static final int[] NOTHING = {};

    private static int[] picked(int[] given, int before, int size, int[] order) {
        int[] row = new int[size];
        for (int column = 0; column < size; column++) {
            row[order.length == 0 ? column : order[column]] = given[before + column];
        }
        return row;
    }

    /** For each column its row, where both have the same names in another order; else empty. */
    private static int[] order(List<String> below, List<String> across) {
        if (below.size() != across.size() || below.equals(across)) {
            return NOTHING;
        }
        Map<String, Integer> rows = new HashMap<>();
        for (String name : below) {
            rows.put(name, rows.size());
        }
        int[] order = new int[across.size()];
        HashSet<Integer> used = new HashSet<>();
        for (int column = 0; column < order.length; column++) {
            Integer row = rows.get(across.get(column));
            if (row == null || !used.add(row)) {
                return NOTHING;
            }
            order[column] = row;
        }
        return order;
    }
}
