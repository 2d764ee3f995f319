package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import egoist.sim.input.ReadSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits a table of network measurements into the node names in its outer rows and columns and the square matrix of
 * values inside. Which rows and columns hold names is decided mainly from the table's shape. A file may also hold
 * several matrices for the same nodes, one below the other.
 *
 * @param names one for each node; empty if the table has none
 * @param source where the names came from, as in {@link ReadSummary#names}
 * @param matrices the values as {@link ValueScale} produces them
 */
record MatrixLayout(
        List<String> names, String source, List<int[][]> matrices, List<String> notes, List<String> warnings) {
    /**
     * The size of the border around a matrix's values, which holds names or remarks: the number of rows above the
     * values, of columns to their left, and of columns to their right.
     */
    private record Margins(int above, int before, int after) {}

    private static final String BOTH_AXES = "first row and column";
    private static final String BY_NAME = "columns are matched to rows by name";
    private static final int[] RELEASED = {};

    private static final List<Margins> CANDIDATES = List.of(
            new Margins(0, 0, 0),
            new Margins(1, 0, 0),
            new Margins(0, 0, 1),
            new Margins(0, 1, 0),
            new Margins(1, 0, 1),
            new Margins(0, 1, 1),
            new Margins(1, 1, 0),
            new Margins(1, 1, 1));

    /**
     * @throws DataException if the values cannot be arranged as a square
     */
    static MatrixLayout of(DataFile file, MatrixRows table, ReadOptions options, boolean stacked) {
        List<int[]> rows = table.rows;
        if (rows.isEmpty()) {
            throw DataException.in(
                    file.path(),
                    file.beginning().isEmpty()
                            ? "is empty"
                            : file.beginning().isBlank() ? "holds only empty lines" : "holds no row of numbers");
        }
        fillTriangle(rows);
        int width = rows.get(0).length;
        for (int row = 1; row < rows.size(); row++) {
            if (rows.get(row).length != width) {
                throw raggedRow(file, table, row, width);
            }
        }
        Margins margins = margins(table, options, stacked);
        if (margins == null && table.dropEmpty()) {
            margins = margins(table, options, stacked);
        }
        if (margins == null) {
            return rectangular(file, table, stacked);
        }
        for (MatrixRows.BadCell cell : table.badCells) {
            boolean inside = cell.row() >= margins.above
                    && cell.column() >= margins.before
                    && cell.column() < width - margins.after;
            int size = width - margins.before - margins.after;
            if (inside && (cell.row() - margins.above) % size != cell.column() - margins.before) {
                throw cell.error();
            }
        }
        return named(file, table, margins, width - margins.before - margins.after, options);
    }

    /** Pads a triangular table, whose rows start or end at the diagonal, to a square. */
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
        int names = rows.stream().allMatch(row -> row[0] == ValueScale.TEXT) ? 1 : 0;
        int width = Math.max(first, first + step * (size - 1)) - names;
        boolean diagonal = width == size;
        if (!diagonal && width != size - 1) {
            return;
        }
        for (int row = 0; row < size; row++) {
            int[] given = rows.get(row);
            int[] full = new int[size + names];
            Arrays.fill(full, ValueScale.MISSING);
            full[0] = given[0];
            int at = names + (step > 0 ? 0 : diagonal ? row : row + 1);
            System.arraycopy(given, names, full, at, given.length - names);
            rows.set(row, full);
        }
    }

    private static DataException raggedRow(DataFile file, MatrixRows table, int row, int width) {
        int found = table.rows.get(row).length;
        return DataException.at(
                file.path(), table.lines.get(row), 1, "has " + found + " fields, the lines before have " + width);
    }

    private static @Nullable Margins margins(MatrixRows table, ReadOptions options, boolean stacked) {
        int words = 0;
        for (int[] row : table.rows) {
            words += row[0] == ValueScale.TEXT ? 1 : 0;
        }
        boolean named = words * 2 > table.rows.size();
        if (!named && Boolean.FALSE.equals(options.named())) {
            return fits(table, CANDIDATES.get(0), stacked) ? CANDIDATES.get(0) : null;
        }
        Margins both = new Margins(1, 1, 0);
        if (!named && fits(table, both, false) && NumericLabels.arePresent(table, options)) {
            return both;
        }
        boolean namesLast = table.heading != null
                && !trailingNames(table, table.rows.get(0).length - 1).isEmpty();
        for (Margins margins : CANDIDATES) {
            boolean numbered = margins.above == 1
                    || (!named
                            && (margins.before == 1
                                    || (margins.after == 1 && isNames(table.firstCells) && !namesLast)));
            boolean possible = (!named || margins.before == 1)
                    && (margins.above == 0 || isNames(table.firstRow))
                    && (margins.before == 0 || named || isNames(table.firstCells) || isBlank(table.firstCells))
                    && (margins.after == 0 || lastColumnHasNoNumbers(table.rows));
            if (possible
                    && fits(table, margins, stacked)
                    && (!numbered || options.named() != null || isDiagonal(table, margins))) {
                return margins;
            }
        }
        return null;
    }

    private static boolean fits(MatrixRows table, Margins margins, boolean stacked) {
        int height = table.rows.size() - margins.above;
        int width = table.rows.get(0).length - margins.before - margins.after;
        return width > 1 && height > 1 && (height == width || (stacked && height % width == 0));
    }

    /**
     * Returns whether the cells that follow the table's top left cell could be node ids: whole numbers that are all
     * different.
     */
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
     * Returns whether most rows have their smallest value on the diagonal once the given margins (rows and columns of
     * names) are removed. This distinguishes a matrix with numeric names from one that has lost a row.
     */
    private static boolean isDiagonal(MatrixRows table, Margins margins) {
        int size = table.rows.get(0).length - margins.before - margins.after;
        int minimalDiagonals = 0;
        boolean blank = table.rows.get(margins.above)[margins.before] < 0;
        for (int row = 0; row < size; row++) {
            int[] values = table.rows.get(row + margins.above);
            int own = values[row + margins.before];
            boolean least = true;
            for (int column = 0; column < size; column++) {
                int other = values[column + margins.before];
                least &= column == row || other < 0 || own <= other;
            }
            minimalDiagonals += least && (own >= 0 || blank) ? 1 : 0;
        }
        return minimalDiagonals * 5 >= size * 4;
    }

    private static boolean isBlank(List<String> cells) {
        return cells.stream().allMatch(String::isEmpty);
    }

    /**
     * Returns whether the table's last column holds no numbers. This happens if each line ends in a separator or a
     * remark.
     */
    private static boolean lastColumnHasNoNumbers(List<int[]> rows) {
        return rows.stream()
                .allMatch(row -> row[row.length - 1] == ValueScale.MISSING || row[row.length - 1] == ValueScale.TEXT);
    }

    /** Reads a matrix that is not square because some nodes have only a row or only a column. */
    private static MatrixLayout rectangular(DataFile file, MatrixRows table, boolean stacked) {
        List<String> heading = table.heading;
        int width = table.rows.get(0).length - 1;
        if (heading == null
                || heading.size() < width
                || heading.size() > width + 1
                || table.rows.get(0)[0] != ValueScale.TEXT) {
            throw notSquare(file, table, stacked);
        }
        List<String> columns = heading.subList(heading.size() - width, heading.size());
        NamedAxes axes = new NamedAxes(table.firstCells, columns);
        NamedAxes.rejectHeadings(file, table.firstCells, columns);
        if (!axes.shareMostNames() && heading.size() > width && heading.get(0).isEmpty()) {
            throw DataException.in(
                    file.path(),
                    "is not square, and its rows and columns have different names; spell them alike, or write clients and servers as a list"
                            + " of pairs such as from,to,rtt_ms");
        }
        if (!axes.shareMostNames() || columns.contains("") || table.firstCells.contains("")) {
            throw notSquare(file, table, stacked);
        }
        for (MatrixRows.BadCell cell : table.badCells) {
            if (!axes.isDiagonal(cell.row(), cell.column() - 1)) {
                throw cell.error();
            }
        }
        Measurements.requireSupportedSize(file, axes.names().size());
        table.rows.replaceAll(row -> Arrays.copyOfRange(row, 1, row.length));
        int[][] values = table.rows.toArray(int[][]::new);
        table.rows.clear();
        return new MatrixLayout(
                axes.names(),
                BOTH_AXES,
                Collections.singletonList(axes.align(values)),
                List.of(BY_NAME),
                axes.warnings());
    }

    private static DataException notSquare(DataFile file, MatrixRows table, boolean stacked) {
        int height = table.rows.size();
        int width = table.rows.get(0).length;
        if (height == 1 && width == 1) {
            return DataException.in(file.path(), "is a matrix of one row; at least 2 are needed");
        }
        boolean named = table.rows.get(height - 1)[0] == ValueScale.TEXT;
        int values = named ? width - 1 : width;
        String shape = "has " + ErrorWording.count(height, "row") + " of " + ErrorWording.count(values, "value")
                + (named ? " after a name" : "");
        String stack = !stacked && values > 1 && height > values && height % values == 0
                ? "; for matrices one below the other, use the latency model 'snapshots'"
                : "";
        String list = height > 2 && width > 2 && width <= PairTable.MAX_UNNAMED_WIDTH
                ? "; for a list of pairs, name its columns with 'from', 'to' and 'value'"
                : "";
        return DataException.in(file.path(), shape + ", but a matrix must be square" + stack + list);
    }

    private static MatrixLayout named(DataFile file, MatrixRows table, Margins margins, int size, ReadOptions options) {
        List<String> below =
                margins.before == 0 ? List.of() : table.firstCells.subList(margins.above, margins.above + size);
        List<String> across = List.of();
        if (margins.above == 1) {
            across = table.firstRow.subList(margins.before, margins.before + size);
        } else if (table.heading != null) {
            int spare = table.heading.size() - size - margins.after;
            across = spare == 0 || spare == margins.before
                    ? table.heading.subList(spare, spare + size)
                    : table.heading.size() == size ? table.heading : List.of();
        }
        if (margins.before == 0 && margins.after == 1) {
            below = trailingNames(table, size);
        }
        NamedAxes axes = below.isEmpty() || across.isEmpty() ? null : new NamedAxes(below, across);
        if (axes != null) {
            NamedAxes.rejectHeadings(file, below, across);
        }
        List<int[][]> matrices = new ArrayList<>();
        for (int first = margins.above; first < table.rows.size(); first += size) {
            int[][] matrix = new int[size][];
            for (int row = 0; row < size; row++) {
                int[] given = table.rows.set(first + row, RELEASED);
                matrix[row] =
                        given.length == size ? given : Arrays.copyOfRange(given, margins.before, margins.before + size);
            }
            matrices.add(matrix);
        }
        boolean clients =
                axes != null && options.quantity() == Quantity.LATENCY && axes.hasOtherNodesAsColumns(matrices.get(0));
        if (clients) {
            // Such a table has no diagonal, whose cells may hold anything.
            table.badCells.stream()
                    .filter(cell -> cell.row() - margins.above == cell.column() - margins.before)
                    .findFirst()
                    .ifPresent(cell -> {
                        throw cell.error();
                    });
        }
        if (axes != null && (clients || !axes.isAligned(matrices.get(0)))) {
            Measurements.requireSupportedSize(file, axes.names().size());
            matrices.replaceAll(axes::align);
            return new MatrixLayout(axes.names(), BOTH_AXES, matrices, List.of(BY_NAME), axes.warnings());
        }
        if (margins.after == 1
                && below.isEmpty() == (margins.before == 0)
                && table.badCells.stream().anyMatch(cell -> cell.column() == margins.before + size)) {
            table.columnsLeftOut.add("the last");
        }
        List<String> names = below.isEmpty() ? across : below;
        String source =
                names.isEmpty() ? "" : below.isEmpty() ? "first row" : across.isEmpty() ? "first column" : BOTH_AXES;
        return new MatrixLayout(
                List.copyOf(names), source, matrices, axes == null ? List.of() : axes.positionalMatches(), List.of());
    }

    /** Returns the node names in the last column, or an empty list if that column holds remarks or nothing. */
    private static List<String> trailingNames(MatrixRows table, int column) {
        List<String> last = table.badCells.stream()
                .filter(cell -> cell.column() == column)
                .map(MatrixRows.BadCell::text)
                .toList();
        boolean all = last.size() == table.rows.size() && Set.copyOf(last).size() == last.size();
        boolean named = table.heading == null || table.heading.containsAll(last);
        return all && named ? last : List.of();
    }
}
