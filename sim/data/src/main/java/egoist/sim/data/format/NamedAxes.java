package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.Heading;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Matches the columns of a matrix of network measurements to its rows by node name. This is needed because a pivot
 * table may sort rows and columns differently, and may omit a row or column that has no values. Case and punctuation
 * are ignored, because R rewrites a heading such as {@code us-east-1} as {@code us.east.1}.
 */
final class NamedAxes {
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]+");

    private final List<String> rowNames;
    private final List<String> columnNames;

    /**
     * For each column of the matrix, the index of the row with the same node name, or -1 if there is none. All
     * elements are -1 if two rows or two columns have the same name.
     */
    private final int[] rowOfColumn;

    NamedAxes(List<String> rowNames, List<String> columnNames) {
        this.rowNames = rowNames;
        this.columnNames = columnNames;
        List<String> rows = rowNames.stream().map(NamedAxes::key).toList();
        List<String> columns = columnNames.stream().map(NamedAxes::key).toList();
        this.rowOfColumn = isUnique(rows) && isUnique(columns) ? match(rows, columns) : match(rowNames, columnNames);
    }

    /** Rejects a table whose columns are kinds of measurement, so that their headings do not become nodes. */
    static void rejectHeadings(DataFile file, List<String> rowNames, List<String> columnNames) {
        List<String> measures = columnNames.stream()
                .filter(name -> Heading.of(name).isOnlyMeasure())
                .toList();
        if (!measures.isEmpty() && !new NamedAxes(rowNames, columnNames).shareMostNames()) {
            throw DataException.in(
                    file.path(),
                    "has columns of measurements (" + ErrorWording.list(measures, 3)
                            + "), but its rows name no pairs; give the"
                            + " ends columns 'from' and 'to', or write them as 'a -> b'");
        }
    }

    /**
     * Returns whether the rows and the columns of a square matrix of delays are different nodes, such as clients and
     * servers. That is assumed if they share no name and the diagonal looks like ordinary measurements: its values
     * differ, and in at least half of the rows it is not the smallest value.
     */
    boolean hasOtherNodesAsColumns(int[][] square) {
        return Arrays.stream(rowOfColumn).allMatch(row -> row < 0)
                && Collections.disjoint(rowNames, columnNames)
                && IntStream.range(0, square.length)
                                .map(row -> square[row][row])
                                .distinct()
                                .count()
                        > 1
                && 2
                                * IntStream.range(0, square.length)
                                        .filter(row -> !isSmallestOfRow(square[row], row))
                                        .count()
                        >= square.length;
    }

    private static String key(String name) {
        return PUNCTUATION
                .matcher(Normalizer.normalize(name, Normalizer.Form.NFC))
                .replaceAll(".")
                .toLowerCase(Locale.ROOT);
    }

    private static boolean isUnique(List<String> names) {
        return new HashSet<>(names).size() == names.size();
    }

    private static int[] match(List<String> rows, List<String> columns) {
        Map<String, Integer> indices = new HashMap<>();
        if (isUnique(rows) && isUnique(columns)) {
            rows.forEach(name -> indices.put(name, indices.size()));
        }
        return columns.stream().mapToInt(name -> indices.getOrDefault(name, -1)).toArray();
    }

    /**
     * Returns whether the rows and the columns share at least half of their names, measured against the shorter of the
     * two lists of names.
     */
    boolean shareMostNames() {
        long shared = Arrays.stream(rowOfColumn).filter(row -> row >= 0).count();
        return shared > 0 && shared * 2 >= Math.min(rowNames.size(), columnNames.size());
    }

    /**
     * Returns whether the columns of a square matrix list the nodes in the same order as the rows. A column whose name
     * matches no row may be just another spelling of the row at the same position; that is assumed if their common
     * cell is empty or the smallest of the row.
     */
    boolean isAligned(int[][] square) {
        boolean related = shareMostNames();
        for (int column = 0; column < rowOfColumn.length; column++) {
            int row = rowOfColumn[column];
            if (row < 0 ? related && !isSmallestOfRow(square[column], column) : row != column) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSmallestOfRow(int[] row, int column) {
        return Arrays.stream(row).noneMatch(value -> value >= 0 && value < row[column]);
    }

    /**
     * Returns the names of all nodes: the names of the matrix's rows, followed by the names of the columns that match
     * no row.
     */
    List<String> names() {
        List<String> names = new ArrayList<>(rowNames);
        IntStream.range(0, rowOfColumn.length)
                .filter(column -> rowOfColumn[column] < 0)
                .mapToObj(columnNames::get)
                .forEach(names::add);
        return names;
    }

    /**
     * Returns a square matrix whose rows and columns both follow the order of {@link #names}. The given rows are
     * released one by one to save memory.
     */
    int[][] align(int[][] values) {
        int[] target = rowOfColumn.clone();
        int size = rowNames.size();
        for (int column = 0; column < target.length; column++) {
            target[column] = target[column] < 0 ? size++ : target[column];
        }
        int[][] square = new int[size][];
        for (int row = 0; row < size; row++) {
            square[row] = new int[size];
            Arrays.fill(square[row], ValueScale.MISSING);
            if (row < values.length) {
                for (int column = 0; column < target.length; column++) {
                    square[row][target[column]] = values[row][column];
                }
                values[row] = square[row];
            }
        }
        return square;
    }

    /**
     * Returns a note for the user if rows and columns have mostly the same names, but some columns could be matched to
     * a row only by their position.
     */
    List<String> positionalMatches() {
        List<String> pairs = IntStream.range(0, rowOfColumn.length)
                .filter(column -> rowOfColumn[column] < 0)
                .mapToObj(column -> "'" + columnNames.get(column) + "' as '" + rowNames.get(column) + "'")
                .toList();
        return pairs.isEmpty() || !shareMostNames()
                ? List.of()
                : List.of("columns read by position: " + ErrorWording.list(pairs, 3));
    }

    /** Returns whether a cell's row and column belong to the same node. */
    boolean isDiagonal(int row, int column) {
        return rowOfColumn[column] == row;
    }

    /** Returns a warning if some nodes have only a row or only a column in the matrix. */
    List<String> warnings() {
        Set<String> single = new LinkedHashSet<>(names());
        Arrays.stream(rowOfColumn)
                .filter(row -> row >= 0)
                .mapToObj(rowNames::get)
                .forEach(single::remove);
        return single.isEmpty()
                ? List.of()
                : List.of("these nodes have only a row or only a column: " + ErrorWording.list(List.copyOf(single), 5)
                        + "; check that the file is complete and spells them alike");
    }
}
