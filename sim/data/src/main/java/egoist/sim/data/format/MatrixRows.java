package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.CellReader;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.Heading;
import egoist.sim.data.Measurements;
import egoist.sim.data.Table;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a matrix of network measurements from a text table, and converts the cells to numbers. The first
 * row and the first column are also kept as text, because they may be node names. {@link MatrixLayout} decides that
 * later, when the size of the whole table is known.
 */
final class MatrixRows {
    /**
     * The maximum number of values in a file that holds several matrices, one below the other. They take 160 MB as
     * integers.
     */
    static final long MAX_CELLS = 40_000_000;

    /**
     * The maximum number of rows in a file that holds several matrices, one below the other. Rows need their own limit
     * because each takes some memory, however short it is.
     */
    static final int MAX_STACKED_ROWS = 1_000_000;

    private static final int MAX_SKIPPED_ROWS = 10_000;

    /** The maximum number of columns, which allows for a column of names on each side of the values. */
    private static final int MAX_WIDTH = Measurements.MAX_NODES + 2;

    /**
     * A cell that is not a number or whose number is too large. Its error is reported only if the cell turns out to be
     * a value of the matrix, rather than a name, a remark or a cell of the diagonal.
     */
    record BadCell(int row, int column, String text, DataException error) {
        private BadCell movedLeft() {
            return new BadCell(row, column - 1, text, error);
        }

        private BadCell movedUp() {
            return new BadCell(row - 1, column, text, error);
        }
    }

    private final DataFile file;
    private final ValueScale scale;
    private final boolean stacked;

    final List<int[]> rows = new ArrayList<>();
    final List<String> firstCells = new ArrayList<>();

    /** The line number of each row. */
    final List<Integer> lines = new ArrayList<>();

    final List<BadCell> badCells = new ArrayList<>();

    /**
     * The cell texts of the table's first row that holds a value. They are kept because they may turn out to be node
     * names.
     */
    final List<String> firstRow = new ArrayList<>();

    final List<String> columnsLeftOut = new ArrayList<>();

    /** The table's heading, which is the last row of text above the numbers; null if there is none. */
    @Nullable
    List<String> heading;

    /**
     * The title of the column of row names, which pandas may write in a row of its own below the heading; null if
     * there is none.
     */
    private @Nullable String indexName;

    private boolean seenValue;
    private long cells;
    private int rowsRead;
    private int totals;
    private int withoutValues;

    MatrixRows(DataFile file, ValueScale scale, boolean stacked) {
        this.file = file;
        this.scale = scale;
        this.stacked = stacked;
    }

    void read(CellReader reader) {
        boolean numbered = file.dialect().numberedRows();
        while (reader.nextRow(MAX_WIDTH + (numbered ? 1 : 0))) {
            readRow(reader, numbered ? 1 : 0);
        }
        if (numbered) {
            columnsLeftOut.add("row numbers");
        }
        dropMargins();
    }

    /** @param first the index of the first cell that belongs to the matrix */
    private void readRow(CellReader reader, int first) {
        List<BadCell> bad = new ArrayList<>(0);
        int words = 0;
        int[] values = new int[reader.size() - first];
        for (int column = 0; column < values.length; column++) {
            double number = reader.plainNumber(first + column);
            int value = Double.isNaN(number) ? scale.value(reader.text(first + column)) : scale.value(number);
            if (value < ValueScale.MISSING) {
                words += value == ValueScale.TEXT ? 1 : 0;
                if (column > 0) {
                    bad.add(badCell(reader, first + column, column, value));
                }
            }
            values[column] = value;
        }
        if (values.length > 0) {
            List<String> texts =
                    seenValue ? List.of() : new ArrayList<>(reader.cells().subList(first, reader.size()));
            add(values, reader.text(first), words, texts, bad, reader.line());
        }
    }

    private BadCell badCell(CellReader reader, int field, int column, int code) {
        String text = reader.text(field);
        String problem = code == ValueScale.TEXT
                ? "is not a number"
                : "is too large: at most " + scale.largest() + " " + scale.unit() + " is possible; "
                        + ValueScale.smallerUnits(scale.options().quantity());
        return new BadCell(
                rows.size(),
                column,
                text,
                reader.error(field, "'" + ErrorWording.excerpt(text) + "' " + problem)
                        .proposing(
                                code == ValueScale.TEXT
                                        ? Map.of()
                                        : ValueScale.smallerUnit(scale.options().quantity())));
    }

    /** Returns whether a row holds values rather than column names or a remark. */
    private static boolean isData(int[] values, int words) {
        int wordsAfterName = values[0] == ValueScale.TEXT ? words - 1 : words;
        return wordsAfterName == 0
                ? words < values.length
                : hasValue(values) && (wordsAfterName == 1 || wordsAfterName * 2 < values.length);
    }

    private static boolean hasValue(int[] values) {
        for (int value : values) {
            if (value >= 0 || value == ValueScale.TOO_LARGE) {
                return true;
            }
        }
        return false;
    }

    /**
     * Adds a row of the table to the matrix, unless it is the heading or a row to leave out, in which case that is
     * recorded.
     *
     * @param words the number of the row's cells that are text
     * @param texts the text of each cell of the row; empty for the rows below the first row that holds a value
     */
    private void add(int[] values, String name, int words, List<String> texts, List<BadCell> bad, int line) {
        if (++rowsRead > rows.size() + MAX_SKIPPED_ROWS) {
            throw DataException.at(
                    file.path(),
                    line,
                    1,
                    "has more than " + MAX_SKIPPED_ROWS + " rows without numbers, so it is not a matrix");
        }
        // A table may have its row names in the last column instead of the first.
        String last = bad.isEmpty() || values[0] == ValueScale.TEXT ? "" : bad.get(bad.size() - 1).text;
        if ((Table.isTotal(name) && (seenValue || hasValue(values)))
                || (Table.isTotal(last) && heading != null && heading.contains(last))) {
            totals++;
            return;
        }
        if (!isData(values, words)) {
            if (!seenValue && texts.size() > 1) {
                // This row is the heading, so the rows collected before it were titles or blank rows, which
                // spreadsheets pad to the width of the table.
                heading = texts;
                rows.clear();
                firstCells.clear();
                lines.clear();
            }
            withoutValues += seenValue ? 1 : 0;
            return;
        }
        if (!seenValue
                && heading != null
                && !hasValue(values)
                && !heading.contains(name)
                && EndRole.of(Heading.of(name)) != null) {
            indexName = name;
            return;
        }
        if (!seenValue) {
            firstRow.clear();
            firstRow.addAll(texts);
            seenValue = hasValue(values);
        }
        if (badCells.size() > 2 * MAX_WIDTH) {
            throw badCells.get(0).error();
        }
        badCells.addAll(bad);
        rows.add(values);
        firstCells.add(name);
        lines.add(line);
        cells += values.length;
        if (cells > MAX_CELLS || rows.size() > (stacked ? MAX_STACKED_ROWS : MAX_WIDTH)) {
            throw DataException.at(
                    file.path(),
                    line,
                    1,
                    stacked
                            ? "a stack of matrices may have at most " + MAX_CELLS + " numbers and " + MAX_STACKED_ROWS
                                    + " rows"
                            : "has more than " + Measurements.MAX_NODES + " rows; larger matrices are not supported");
        }
    }

    /** Removes the column of totals from a pivot table. pandas labels it and the last row "All". */
    private void dropMargins() {
        if (rows.size() < 2) {
            return;
        }
        List<String> names = heading == null ? firstRow : heading;
        int width = rows.get(0).length;
        int shift = width == names.size() + 1 ? 1 : 0;
        boolean lastRowIsAll = firstCells.get(rows.size() - 1).equals("All");
        for (int index = Math.min(names.size(), width - shift) - 1; index >= 0; index--) {
            String name = names.get(index);
            int column = index + shift;
            boolean all = name.equals("All") && (lastRowIsAll || !firstCells.contains(name));
            boolean corner = column == 0 && rows.get(rows.size() - 1)[0] == ValueScale.TEXT;
            if ((all || Table.isTotal(name)) && !corner && width > 2) {
                if (all && lastRowIsAll) {
                    remove(rows.size() - 1);
                    totals++;
                }
                rows.replaceAll(values -> values.length == width
                        ? IntStream.range(0, width)
                                .filter(at -> at != column)
                                .map(at -> values[at])
                                .toArray()
                        : values);
                badCells.removeIf(cell -> cell.column == column);
                badCells.replaceAll(cell -> cell.column < column ? cell : cell.movedLeft());
                columnsLeftOut.add(names.remove(index));
                return;
            }
        }
    }

    /**
     * Removes the rows without a value, such as a row of units or the blank rows of a spreadsheet. Such a row may also
     * belong to a node that measured nothing, so call this method only if the table is not square with those rows
     * included.
     *
     * @return whether a row was removed
     */
    boolean dropEmpty() {
        int before = seenValue ? rows.size() : 0;
        for (int index = before - 1; index >= 0; index--) {
            if (!hasValue(rows.get(index))) {
                withoutValues += firstCells.get(index).isEmpty() ? 0 : 1;
                remove(index);
            }
        }
        return rows.size() < before;
    }

    private void remove(int index) {
        rows.remove(index);
        firstCells.remove(index);
        lines.remove(index);
        badCells.removeIf(cell -> cell.row == index);
        badCells.replaceAll(cell -> cell.row < index ? cell : cell.movedUp());
    }

    /** Returns the text that labels the row names, usually the corner cell; empty if there is none. */
    String rowLabel() {
        if (indexName != null) {
            return indexName;
        }
        List<String> names = heading == null ? firstRow : heading;
        boolean hasCorner = !names.isEmpty() && names.size() == firstRow.size() && !firstCells.isEmpty();
        // If the table has no column of row names, its first heading is the name of a node rather than a corner cell.
        boolean namedRows = hasCorner
                && !Amount.of(firstCells.get(0)).isNumber()
                && firstCells.lastIndexOf(names.get(0)) < (heading == null ? 1 : 0);
        return namedRows ? names.get(0) : "";
    }

    List<String> rowsLeftOut() {
        List<String> reasons = new ArrayList<>();
        if (totals > 0) {
            reasons.add(ErrorWording.count(totals, "total"));
        }
        if (withoutValues > 0) {
            reasons.add(withoutValues + " without values");
        }
        return reasons;
    }
}
