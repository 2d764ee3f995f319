package egoist.sim.data;

import egoist.config.ErrorWording;
import egoist.sim.input.DataException;
import java.io.Closeable;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a CSV file or a similar text table one row at a time. It detects the field separator and the decimal separator,
 * handles quoted fields, and skips comments and the title lines above the table.
 */
public final class Table implements Closeable {
    private static final int MAX_CELLS = 1_000_000;
    private static final Set<String> TOTALS = Set.of("total", "grand total", "sum", "average", "mean");

    private final DataFile file;
    private final TableDialect dialect;
    private final CellReader reader;

    public Table(DataFile file) {
        this(file, file.dialect(), 0);
    }

    /**
     * Opens a table in which a line that starts with {@code #} counts as a row if it has the usual number of cells and
     * no space after the {@code #}.
     */
    public static Table ofRecords(DataFile file) {
        TableDialect dialect = file.dialect();
        int width = dialect.width(file);
        return new Table(file, dialect.withTitlesAboveHashRow(file, width), width);
    }

    /** Opens a table whose rows differ in length, so that a short first row is not mistaken for a title. */
    public static Table ofUnevenLines(DataFile file) {
        TableDialect even = file.dialect();
        return new Table(file, even.withoutTitles(), 0);
    }

    private Table(DataFile file, TableDialect dialect, int hashWidth) {
        this.file = file;
        this.dialect = dialect;
        this.reader = new CellReader(file, dialect, hashWidth);
    }

    /** Returns the next non-empty row, or null at the end. */
    public @Nullable Row next() {
        return next(MAX_CELLS);
    }

    public @Nullable Row next(int maxCells) {
        return reader.nextRow(maxCells) ? new Row(reader.line(), reader.cells(), reader.mayBeComment()) : null;
    }

    /**
     * Returns whether a row or column with this name holds totals of the other rows or columns, as in a pivot table.
     */
    public static boolean isTotal(String name) {
        return name.length() < 12 && TOTALS.contains(name.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the index of the heading that matches one of the names, ignoring case and punctuation; -1 if there is
     * none. Earlier names take precedence.
     */
    public static int column(List<String> headings, String... names) {
        List<String> plain = headings.stream()
                .map(cell -> cell.toLowerCase(Locale.ROOT)
                        .replaceAll("[\\s()\\[\\]_-]+", "_")
                        .replaceAll("^_|_$", ""))
                .toList();
        return Arrays.stream(names)
                .mapToInt(plain::indexOf)
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** Returns an error about the whole file. */
    public DataException wrong(String what) {
        return DataException.in(file.path(), what);
    }

    @Override
    public void close() {
        reader.close();
    }

    /**
     * One row of the table.
     */
    public final class Row {
        private final int line;
        private final List<String> cells;

        private final boolean mayBeComment;

        private Row(int line, List<String> cells, boolean mayBeComment) {
            this.mayBeComment = mayBeComment;
            this.line = line;
            this.cells = cells;
        }

        /** Returns the row's line number in the file, from 1. */
        public int line() {
            return line;
        }

        /** Returns whether the line starts with an unquoted {@code #}. */
        public boolean mayBeComment() {
            return mayBeComment;
        }

        public int size() {
            return cells.size();
        }

        public List<String> cells() {
            return cells;
        }

        /** Returns a cell's text; empty if the row is shorter. */
        public String text(int index) {
            return index < cells.size() ? cells.get(index) : "";
        }

        /**
         * Returns a cell's number, or NaN if the cell marks a missing value. A percentage is returned as a fraction.
         */
        public double number(int index) {
            String text = text(index);
            if (MissingValues.contains(text)) {
                return Double.NaN;
            }
            Amount amount = amount(index);
            if (amount.unit() == Unit.PERCENT) {
                return amount.number() / 100;
            }
            if (!amount.isNumber() || amount.unit() != null) {
                throw wrong(index, "'" + text + "' is not a number");
            }
            return amount.number();
        }

        /** Returns a cell's number with its unit, if any. The number is NaN if the cell holds none. */
        public Amount amount(int index) {
            return Amount.of(ValueScale.normalize(text(index), dialect.decimal()));
        }

        /** Returns whether the row has words and no numbers, as a header does. */
        public boolean isHeader() {
            boolean words = false;
            for (int i = 0; i < cells.size(); i++) {
                if (amount(i).isNumber()) {
                    return false;
                }
                words |= !MissingValues.contains(cells.get(i));
            }
            return words;
        }

        /**
         * Returns whether the row holds no data, such as a row of units or totals, or a Markdown code fence.
         *
         * @param key the index of a column whose cell is non-empty in every row of data
         */
        public boolean isRemark(int key) {
            return text(0).startsWith("```")
                    || isTotal(text(key))
                    || (text(key).isEmpty()
                            && cells.stream().noneMatch(cell -> Amount.of(cell).isNumber()));
        }

        /**
         * Treats this row as a header and returns the index of the column that has one of the given names, ignoring
         * case and punctuation; -1 if there is no such column.
         */
        public int column(String... names) {
            return Table.column(cells, names);
        }

        /** Returns an error about a cell. */
        public DataException wrong(int index, String what) {
            if (file.isConverted()) {
                return wrong(what);
            }
            return DataException.inField(file.path(), line, index, what);
        }

        /** Returns an error about the whole row. */
        public DataException wrong(String what) {
            return file.isConverted()
                    ? DataException.in(file.path(), "in the record " + ErrorWording.list(cells, 6) + ": " + what)
                    : DataException.at(file.path(), line, 1, what);
        }
    }
}
