package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.TableDialect;
import egoist.sim.data.TableHeader;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Holds the header and the first rows of a table of network measurements. From this sample, it decides whether the
 * table is a list with one measurement in each row, or a matrix with a row and a column for each node. It also provides
 * sample values of each column, from which other classes choose the sender, receiver and value columns of a list.
 */
final class PairTable {
    /** The number of rows that are read to find the header and to distinguish a list of pairs from a matrix. */
    private static final int PREVIEW_ROWS = 200;

    private static final int MAX_SAMPLE_CELLS = 40_000;

    /**
     * A table with more columns than this is read as a list of pairs only if its header or a setting identifies the
     * sender and receiver columns.
     */
    static final int MAX_UNNAMED_WIDTH = 100;

    private static final int MAX_WIDTH = 1_000;

    /** The minimum number of rows for a table that holds only numbers to be recognized as a list of pairs. */
    private static final int MIN_NUMERIC_ROWS = 3;

    final DataFile file;
    final TableDialect dialect;
    final TableHeader header;

    /** The first rows of data below the table's header. */
    private final List<Table.Row> preview;

    private PairTable(DataFile file, TableDialect dialect, TableHeader header, List<Table.Row> rows) {
        this.file = file;
        this.dialect = dialect;
        this.header = header;
        this.preview = rows.stream().filter(this::isData).toList();
    }

    /** @throws DataException if the file is not a table of at most {@link #MAX_WIDTH} columns */
    static PairTable open(DataFile file, Selection selection) {
        TableDialect dialect = file.dialect();
        List<Table.Row> rows = new ArrayList<>();
        try (Table table = new Table(file)) {
            int cells = 0;
            while (rows.size() < PREVIEW_ROWS && cells < MAX_SAMPLE_CELLS) {
                Table.Row row = table.next(MAX_WIDTH);
                if (row == null) {
                    break;
                }
                rows.add(row);
                cells += row.size();
            }
        }
        if (rows.isEmpty()) {
            throw DataException.in(file.path(), "has no rows");
        }
        return new PairTable(
                file, dialect, TableHeader.of(rows, dialect.above(), dialect.separator(), selection), rows);
    }

    boolean beginsWithColumnNumbers() {
        return !header.isPresent() && preview.size() > 1 && TableHeader.isColumnNumbers(preview.get(0));
    }

    /**
     * Skips a first row of 0, 1, 2 and so on, which pandas writes above unnamed columns, if that row cannot be a
     * measurement. That is the case if its first cell is empty, or if the nodes' names are not numbers.
     */
    PairTable withoutColumnNumbers() {
        if (!beginsWithColumnNumbers()) {
            return this;
        }
        Table.Row first = preview.get(0);
        List<Table.Row> rest = preview.subList(1, preview.size());
        boolean named = rest.stream()
                .noneMatch(row -> row.amount(0).isNumber() || row.amount(1).isNumber());
        return named || first.text(0).isEmpty()
                ? new PairTable(file, dialect, new TableHeader(header.titles(), first.line(), first.cells()), rest)
                : this;
    }

    /** Returns whether a row lies below the header and is not a repeated header, a blank row or a line of text. */
    boolean isData(Table.Row row) {
        if (row.line() <= header.lastLine() || row.cells().equals(header.firstRow())) {
            return false;
        }
        int filled = 0;
        for (int column = 0; column < row.size() && filled < 2; column++) {
            filled += row.text(column).isEmpty() ? 0 : 1;
        }
        return filled == 2;
    }

    /** Returns the table's columns, each with its cells from the first rows of data as a sample. */
    List<Column> previewColumns() {
        return columns(preview);
    }

    /**
     * Returns the table's columns, each with a sample of its cells. The sample comes from the first rows of data that
     * pass the filter, however far down in the file those rows are.
     */
    List<Column> sampleColumns(Predicate<Table.Row> filter) {
        List<Table.Row> rows = new ArrayList<>();
        int max = MAX_SAMPLE_CELLS / header.titles().size();
        try (Table table = new Table(file)) {
            int cells = 0;
            for (Table.Row row = table.next();
                    row != null && rows.size() < max && cells < 2 * MAX_SAMPLE_CELLS;
                    row = table.next()) {
                if (isData(row) && filter.test(row)) {
                    rows.add(row);
                    cells += row.size();
                }
            }
        }
        return columns(rows);
    }

    private List<Column> columns(List<Table.Row> rows) {
        return Column.of(header.titles(), rows, dialect.decimal());
    }

    /** Returns whether one column has both ends of the pairs. */
    boolean hasPairCells() {
        return header.titles().size() <= MAX_UNNAMED_WIDTH && PairCells.find(previewColumns(), Selection.AUTO) != null;
    }

    /** Returns whether the table is a list of pairs rather than a matrix. It may still be ambiguous which columns to read. */
    boolean isListOfPairs() {
        int width = header.titles().size();
        if (hasPairCells()) {
            return true;
        }
        boolean named = width <= MAX_WIDTH && EndRole.namesBothEnds(header.titles(), 0);
        if (width < 2 || (!named && (width < 3 || width > MAX_UNNAMED_WIDTH || preview.isEmpty()))) {
            return false;
        }
        List<Column> columns = previewColumns();
        List<Column> texts = columns.stream().filter(Column::isText).toList();
        if (!texts.isEmpty() && headsColumnsOfValues(texts.get(0), columns)) {
            return false;
        }
        // The header of a matrix counts as data, so a column without values has only its name, and looks like text.
        if (!header.isPresent() && preview.size() > 1) {
            List<Column> headed =
                    Column.of(preview.get(0).cells(), preview.subList(1, preview.size()), dialect.decimal());
            if (headed.get(0).isText() && headsColumnsOfValues(headed.get(0), headed)) {
                return false;
            }
        }
        boolean square = Math.abs(preview.size() - width) <= 1 && preview.size() <= width;
        // A square table of numbers with no positive value on its diagonal is a matrix, even if its headings, which
        // are then node names, include "source" and "target".
        if (texts.isEmpty()
                && preview.size() == width
                && IntStream.range(0, width)
                        .allMatch(row -> !(preview.get(row).amount(row).number() > 0))) {
            return false;
        }
        boolean twoNames = texts.size() > 2
                || (texts.size() == 2
                        && (!square
                                || texts.get(1).index == texts.get(0).index + 1
                                || texts.get(0).overlaps(texts.get(1))));
        if (named || twoNames) {
            return true;
        }
        if (preview.stream().anyMatch(row -> row.size() < width)
                || (!header.isPresent() && preview.size() < MIN_NUMERIC_ROWS)) {
            return false;
        }
        return hasNumberedEnds(columns, square, ReadOptions.LATENCY)
                || hasNumberedEnds(columns, square, ReadOptions.BANDWIDTH);
    }

    /**
     * Returns whether the names in the first text column are also the headings of columns of values, as they are in a
     * matrix.
     */
    private boolean headsColumnsOfValues(Column names, List<Column> columns) {
        Set<String> rowNames = names.distinct();
        return columns.stream()
                        .filter(column -> !column.isText() && rowNames.contains(column.title))
                        .count()
                > 1;
    }

    /**
     * Returns whether the table is a list of pairs whose nodes are given by number. Such numbers look like delays, so
     * the table counts as a list only if a heading or its shape leaves no doubt.
     */
    private boolean hasNumberedEnds(List<Column> columns, boolean square, ReadOptions options) {
        ValueColumn values = new ValueColumn(file, options);
        try {
            EndColumns ends = EndColumns.choose(file, columns, Selection.AUTO);
            if (!ends.all().stream().allMatch(column -> column.isText() || column.isWholeNumbers())) {
                return false;
            }
            if (columns.stream().anyMatch(column -> column.cellUnit() == null && values.isDescribed(column))) {
                return true;
            }
            return !square
                    && values.inTable(columns, ends.all()).index > ends.to().get(0).index;
        } catch (DataException e) {
            return false;
        }
    }
}
