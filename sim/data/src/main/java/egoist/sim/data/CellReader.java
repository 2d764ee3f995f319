package egoist.sim.data;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.RecordType;
import egoist.sim.input.DataException;
import java.io.Closeable;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * Reads a CSV file or a similar text table one row at a time, using the FastCSV library. It skips empty lines, comments
 * and the spaces around each field. A field is converted to a string only on request, because a matrix of delays may
 * have 25 million fields.
 */
public final class CellReader extends AbstractBaseCsvCallbackHandler<Boolean> implements Closeable {
    /** The characters of a cell that are kept, far more than any number or name has. The rest of a text is dropped. */
    static final int MAX_CELL_LENGTH = 512;

    /** The maximum length of a title or comment. */
    private static final int MAX_TEXT_LENGTH = 1 << 18;

    private static final int MAX_ROW_LENGTH = 8_000_000;

    /** Powers of ten that a double holds exactly. */
    private static final double[] EXACT_POWERS = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    private final DataFile file;
    private final TableDialect dialect;
    private final CsvReader<Boolean> csv;
    private final Iterator<Boolean> records;

    /**
     * A line that starts with {@code #} can be a row of data if it has this many cells. If the number is 0, all such
     * lines are comments.
     */
    private final int hashWidth;

    /** The cells of the current row, one after the other. */
    private char[] characters = new char[MAX_CELL_LENGTH];

    /** Where each cell starts in {@link #characters}, and where the last one ends. */
    private int[] starts = new int[64];

    private int size;
    private int maxCells;
    private boolean startsQuoted;
    private boolean cutShort;

    public CellReader(DataFile file, TableDialect dialect, int hashWidth) {
        this.file = file;
        this.dialect = dialect;
        this.hashWidth = hashWidth;
        this.csv = splitter(dialect.separator())
                .commentStrategy(CommentStrategy.READ)
                .build(this, dialect.separator() == ' ' ? withoutTabs(file.reader()) : file.reader());
        this.records = csv.iterator();
    }

    private static CsvReader.CsvReaderBuilder splitter(char separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(MAX_TEXT_LENGTH);
    }

    /** Splits one line. It stays one cell if its quotes do not fit the separator. */
    static List<String> split(String line, char separator) {
        try {
            return splitter(separator).ofCsvRecord(separator == ' ' ? line.replace('\t', ' ') : line).stream()
                    .flatMap(row -> row.getFields().stream())
                    .map(String::strip)
                    .filter(cell -> separator != ' ' || !cell.isEmpty())
                    .toList();
        } catch (CsvParseException e) {
            return List.of(line.strip());
        }
    }

    private static Reader withoutTabs(Reader text) {
        return new FilterReader(text) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                for (int at = offset; at < offset + count; at++) {
                    buffer[at] = buffer[at] == '\t' ? ' ' : buffer[at];
                }
                return count;
            }
        };
    }

    /** Advances to the next line that is neither a title, empty nor a comment; returns false at the end of the file. */
    public boolean nextRow(int maxCells) {
        this.maxCells = maxCells;
        try {
            if (line() == 0) {
                csv.skipLines(dialect.titles());
            }
            while (records.hasNext()) {
                if (records.next()) {
                    return true;
                }
            }
            return false;
        } catch (UncheckedIOException e) {
            throw DataFile.unreadable(file.path(), Objects.requireNonNull(e.getCause()));
        } catch (CsvParseException e) {
            throw e.getCause() instanceof DataException own
                    ? own
                    : error(size, "has a quote that is not closed or is followed by text, or is far too long");
        }
    }

    @Override
    protected void handleBegin(long line) {
        size = 0;
        startsQuoted = false;
        cutShort = false;
    }

    @Override
    protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
        int from = offset;
        int to = offset + length;
        while (from < to && isBlank(buffer[from])) {
            from++;
        }
        while (from < to && isBlank(buffer[to - 1])) {
            to--;
        }
        if (from == to && !quoted && dialect.separator() == ' ') {
            return;
        }
        int end = starts[size];
        if (size == maxCells || end > MAX_ROW_LENGTH) {
            throw DataException.at(
                    file.path(),
                    line(),
                    1,
                    "has more than " + (size == maxCells ? maxCells + " fields" : MAX_ROW_LENGTH + " characters"));
        }
        if (size + 1 == starts.length || end + MAX_CELL_LENGTH > characters.length) {
            grow();
        }
        for (int at = from; at < Math.min(to, from + MAX_CELL_LENGTH); at++) {
            if (buffer[at] < ' ' && buffer[at] != '\t' && !quoted) {
                throw error(
                        size,
                        String.format(
                                "byte 0x%02x is not plain text; if this is the right file, save it as UTF-8",
                                (int) buffer[at]));
            }
            characters[end++] = buffer[at];
        }
        cutShort |= to - from > MAX_CELL_LENGTH;
        startsQuoted |= quoted && size == 0;
        starts[++size] = end;
    }

    private void grow() {
        starts = Arrays.copyOf(starts, Math.max(starts.length, 2 * size + 2));
        characters = Arrays.copyOf(characters, Math.max(characters.length, 2 * starts[size] + MAX_CELL_LENGTH));
    }

    private static boolean isBlank(char character) {
        return character == ' ' || character == '\t' || character == '\u00a0' || character == '\u202f';
    }

    @Override
    protected void handleComment(char[] buffer, int offset, int length) {
        String line = "#" + new String(buffer, offset, length);
        if (!MissingValues.isComment(line) || isHashRow(line)) {
            split(line, dialect.separator())
                    .forEach(cell -> handleField(size, cell.toCharArray(), 0, cell.length(), false));
        }
    }

    private boolean isHashRow(String line) {
        return line.length() < MAX_CELL_LENGTH && TableDialect.isHashRow(line, dialect.separator(), hashWidth);
    }

    /** Returns whether the line is a row. FastCSV does not recognize an indented comment. */
    @Override
    protected Boolean buildRecord() {
        if (cutShort && size == 1) {
            throw error(
                    0,
                    "'" + text(0).substring(0, 20) + "...' is longer than " + MAX_CELL_LENGTH
                            + " characters; what separates the fields?");
        }
        boolean blank = size == 0 || (size == 1 && starts[1] == 0 && !startsQuoted);
        return !blank
                && (!mayBeComment()
                        || getRecordType() == RecordType.COMMENT
                        || isHashRow(String.join(String.valueOf(dialect.separator()), cells())));
    }

    /** Returns whether the current row starts with an unquoted {@code #}. */
    boolean mayBeComment() {
        return !startsQuoted && starts[1] > 0 && characters[0] == '#' && MissingValues.isComment(text(0));
    }

    public int size() {
        return size;
    }

    /** Returns a cell's text without surrounding spaces and quotes. */
    public String text(int index) {
        return new String(characters, starts[index], starts[index + 1] - starts[index]);
    }

    public List<String> cells() {
        String[] cells = new String[size];
        Arrays.setAll(cells, this::text);
        return List.of(cells);
    }

    /** Returns a cell's number if it consists only of digits and a decimal separator, otherwise NaN. */
    public double plainNumber(int index) {
        long digits = 0;
        int point = -1;
        int end = starts[index + 1];
        for (int at = starts[index]; at < end; at++) {
            char next = characters[at];
            if (next >= '0' && next <= '9') {
                digits = digits * 10 + (next - '0');
            } else if (next == dialect.decimal() && point < 0) {
                point = at;
            } else {
                return Double.NaN;
            }
        }
        int count = end - starts[index] - (point < 0 ? 0 : 1);
        // A double holds both the digits and the power of ten exactly, so their quotient is rounded only once and
        // equals the result of Double.parseDouble.
        return count == 0 || count >= EXACT_POWERS.length
                ? Double.NaN
                : digits / EXACT_POWERS[point < 0 ? 0 : end - point - 1];
    }

    /** Returns the line on which the row starts, from 1. */
    public int line() {
        return (int) getStartingLineNumber();
    }

    /** Returns an error about a cell of the current row. */
    public DataException error(int index, String what) {
        return DataException.inField(file.path(), line(), index, what);
    }

    @Override
    public void close() {
        try {
            csv.close();
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), e);
        }
    }
}
