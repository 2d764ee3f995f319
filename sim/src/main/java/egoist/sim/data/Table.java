package egoist.sim.data;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The lines of any text table, one after the other: names of nodes, loads, sessions, pairs. It takes every separator, decimal
 * commas, quotes, titles and comments above the table, and every encoding.
 */
public final class Table implements Closeable {
    /** Most cells of a line. */
    private static final int MAX_CELLS = 1_000_000;

    private static final int MAX_ROW_LENGTH = 32_000_000;
    private static final Set<String> TOTALS = Set.of("total", "grand total", "sum", "average", "mean");

    private final DataFile file;
    private final TableDialect dialect;
    private final CellReader reader;
    private final List<Integer> columns = new ArrayList<>();

    public Table(DataFile file) {
        this(file, file.dialect());
    }

    /** A table whose lines differ in length, so that a short one above the others is no title. */
    public static Table ofUnevenLines(DataFile file) {
        TableDialect even = file.dialect();
        return new Table(file, even.withoutTitles());
    }

    private Table(DataFile file, TableDialect dialect) {
        this.file = file;
        this.dialect = dialect;
        this.reader = new CellReader(file, dialect);
    }

    /** What the titles and comments above the table say; empty if there are none. */
    public String above() {
        return dialect.above();
    }

    /** The next line that holds anything; null at the end. Only the latest line knows where its cells stand. */
    public @Nullable Row next() {
        return next(MAX_CELLS);
    }

    @Nullable
    Row next(int maxCells) {
        if (!reader.nextRow()) {
            return null;
        }
        List<String> cells = new ArrayList<>();
        columns.clear();
        int line = 0;
        long length = 0;
        while (reader.nextCell()) {
            String cell = reader.text();
            length += cell.length();
            if (cells.size() == maxCells || length > MAX_ROW_LENGTH) {
                throw DataException.at(
                        file.path(),
                        reader.line(),
                        1,
                        "has more than "
                                + (cells.size() == maxCells ? maxCells + " fields" : MAX_ROW_LENGTH + " characters"));
            }
            cells.add(cell);
            columns.add(reader.column());
            line = reader.line();
        }
        return new Row(line, cells);
    }

    /** Whether the name of a line says that it sums up the others. */
    static boolean isTotal(String name) {
        return name.length() < 12 && TOTALS.contains(name.toLowerCase(Locale.ROOT));
    }

    /** An error about the whole file. */
    public DataException wrong(String what) {
        return DataException.in(file.path(), what);
    }

    @Override
    public void close() {
        reader.close();
    }

    /** One line. */
    public final class Row {
        private final int line;
        private final List<String> cells;

        private Row(int line, List<String> cells) {
            this.line = line;
            this.cells = cells;
        }

        /** Number of the line in the file, from 1. */
        public int line() {
            return line;
        }

        public int size() {
            return cells.size();
        }

        public List<String> cells() {
            return cells;
        }

        /** A cell as text; empty where the line ends before it. */
        public String text(int index) {
            return index < cells.size() ? cells.get(index) : "";
        }

        /** A cell as a number of either sign; NaN where it says that there is none. */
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

        /** A cell as a number with its unit, if it has one; none of both if it is no number. */
        public Amount amount(int index) {
            return Amount.of(ValueScale.normalize(text(index), dialect.decimal()));
        }

        /** Whether it holds words and no number, as a line of names of columns does. */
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
         * Whether a line between the others says nothing of its own: blank fields, units, sums, the end of a quotation.
         *
         * @param key the field that every other line has
         */
        public boolean isRemark(int key) {
            return text(0).startsWith("```")
                    || isTotal(text(key))
                    || (text(key).isEmpty()
                            && cells.stream().noneMatch(cell -> Amount.of(cell).isNumber()));
        }

        /** The column of a header that has one of these names, whatever its capitals and signs; -1 if none has. */
        public int column(String... names) {
            for (String name : names) {
                for (int i = 0; i < cells.size(); i++) {
                    String cell = cells.get(i).toLowerCase(Locale.ROOT).replaceAll("[\\s()\\[\\]_-]+", "_");
                    if (cell.replaceAll("^_|_$", "").equals(name)) {
                        return i;
                    }
                }
            }
            return -1;
        }

        /** An error about a cell of the latest line: {@code file:line:column: field 5: ...}. */
        public DataException wrong(int index, String what) {
            if (file.isConverted()) {
                return wrong(what);
            }
            int column = index < columns.size() ? columns.get(index) : 1;
            return DataException.at(file.path(), line, column, "field " + (index + 1) + ": " + what);
        }

        /** An error about the whole line. */
        public DataException wrong(String what) {
            return file.isConverted()
                    ? DataException.in(file.path(), "in the record " + Messages.list(cells, 6) + ": " + what)
                    : DataException.at(file.path(), line, 1, what);
        }
    }
}
