package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.MissingValues;
import egoist.sim.data.Selection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks the unused columns of a table in a user's data file for node names. The file's reader assumes that each row
 * describes one link or measurement, and ignores the columns that it does not need. If an ignored column holds node
 * names, a row may really describe several links. The reader then rejects the file, so that it does not build a wrong
 * network.
 */
final class UnusedColumns {
    private static final Pattern NODE_HEADING =
            Pattern.compile("(?i)(node|peer|neighbou?r|host|from|src|source|to|dst|target)[ _.-]*+\\d*+");

    /** pandas writes the numbers of a column with empty cells as 12.0. */
    private static final Pattern NODE_NUMBER = Pattern.compile("\\d{1,9}(\\.0)?");

    private static final int BYTES_PER_CELL = 120;
    private static final int MAX_LABELS = 3;

    private final DataFile file;
    private final List<Column> columns;
    private final List<Column> used;
    private final Set<Integer> selected = new HashSet<>();
    private final Set<String> nodes = new HashSet<>();

    /** How often each cell occurs in each column, except for those that repeat a node of their own row. */
    private final List<Map<String, Integer>> cells = new ArrayList<>();

    private final List<Integer> filled = new ArrayList<>();
    private long distinct;
    /** @param used the columns from which the nodes are read */
    UnusedColumns(DataFile file, List<Column> columns, List<Column> used, Selection selection) {
        this.file = file;
        this.columns = columns;
        this.used = used;
        used.forEach(column -> selected.add(column.index));
        selection.whereColumns().forEach(key -> selected.add(Column.require(file, columns, "where", key).index));
    }

    /** Examines the rows of which the columns have a sample. */
    static UnusedColumns ofSample(DataFile file, List<Column> columns, List<Column> used, Selection selection) {
        UnusedColumns unused = new UnusedColumns(file, columns, used, selection);
        IntStream.range(0, columns.get(0).cells.size())
                .forEach(row -> unused.add(
                        columns.stream().map(column -> column.cells.get(row)).toList()));
        return unused;
    }

    void add(List<String> row) {
        List<String> own = used.stream()
                .filter(column -> column.index < row.size())
                .map(column -> row.get(column.index))
                .toList();
        nodes.addAll(own);
        // A comment, or the attributes of a link in NetworkX's braces, may end a row.
        for (int index = 0; index < row.size() && (index < 2 || !row.get(index).matches("\\{.*|#( .*)?")); index++) {
            if (index == cells.size()) {
                cells.add(new HashMap<>());
                filled.add(0);
            }
            String cell = row.get(index);
            if (!MissingValues.contains(cell)) {
                filled.set(index, filled.get(index) + 1);
                if ((selected.contains(index) || !own.contains(cell))
                        && cells.get(index).merge(cell, 1, Integer::sum) == 1) {
                    HeapLimit.require(file.path(), BYTES_PER_CELL * ++distinct);
                }
            }
        }
    }

    /** Returns the indices of the unused columns that are not empty. A row may be longer than the header. */
    List<Integer> all() {
        return IntStream.range(0, cells.size())
                .filter(index -> !selected.contains(index) && filled.get(index) > 0)
                .boxed()
                .toList();
    }

    /**
     * Returns whether a column surely holds nodes. A column of numbers also needs a heading such as "peer", because
     * counts may equal node numbers by chance.
     */
    boolean holdsNodes(int index) {
        boolean headed = NODE_HEADING.matcher(title(index)).matches();
        String stem = stem(title(index));
        List<String> stems = used.stream().map(end -> stem(end.title)).toList();
        // Such as peer3 or node beside the ends peer1 and peer2, or a second pair of from and to.
        if (headed && (stems.contains(stem) || (stem.equals("node") && stems.equals(List.of("peer", "peer"))))) {
            return true;
        }
        long known = cells.get(index).entrySet().stream()
                .filter(cell -> nodes.contains(cell.getKey())
                        && (headed || !Amount.of(cell.getKey()).isNumber()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return 2 * known > filled.get(index);
    }

    private static String stem(String title) {
        return title.replaceAll("\\P{L}", "").toLowerCase(Locale.ROOT);
    }

    static boolean isNodeNumber(String cell) {
        return NODE_NUMBER.matcher(cell).matches();
    }

    private String title(int index) {
        return index < columns.size() ? columns.get(index).title : "";
    }

    /** Returns the start of a message about columns that hold nodes. */
    String describe(List<Integer> indices) {
        String labels = indices.stream()
                .limit(MAX_LABELS)
                .map(index -> index < columns.size()
                        ? ErrorWording.excerpt(columns.get(index).label())
                        : Integer.toString(index + 1))
                .collect(Collectors.joining(", ", "", indices.size() > MAX_LABELS ? ", ..." : ""));
        return (indices.size() == 1 ? "the column " + labels : indices.size() + " columns (" + labels + ")")
                + " may hold nodes too, but would be left out";
    }
}
