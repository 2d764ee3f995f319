package egoist.sim.data;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;

/**
 * Streams the cells of a text table in bounded memory. Spaces around a cell, empty lines and comments are skipped. A
 * quoted cell may contain any character. Lines end in LF, CR LF or CR.
 */
final class CellReader implements Closeable {
    /** The maximum length of a cell in characters, far above the length of any number or name. */
    static final int MAX_CELL_LENGTH = 512;

    private static final int BUFFER_SIZE = 1 << 16;
    private static final char END = '\uffff';
    private static final int NONE = Integer.MAX_VALUE;

    /** Powers of ten that a double holds exactly. */
    private static final double[] EXACT_POWERS = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    private static final int EXACT_DIGITS = 15;

    private static final int MAX_ERROR_VALUE_LENGTH = 8;

    private final DataFile file;
    private final Reader reader;
    private final char separator;
    private final char decimal;
    private final char[] characters = new char[BUFFER_SIZE + 1];

    /**
     * The unread part of {@link #characters} runs from {@code at} to {@code end}. A sentinel follows it, so that
     * scanning needs no bounds check.
     */
    private int at;

    private int end;
    private boolean ended;

    private int line = 1;
    private int lineStart;
    private boolean rowDone = true;

    private int from;
    private int to;
    private int cellLine;
    private int column;
    private int index = -1;
    private double plain;

    /** The number of cells with which a line that starts with {@code #} is a row; 0 if all such lines are comments. */
    private final int hashWidth;

    private boolean mayBeComment;

    CellReader(DataFile file, TableDialect dialect) {
        this(file, dialect, 0);
    }

    CellReader(DataFile file, TableDialect dialect, int hashWidth) {
        this.hashWidth = hashWidth;
        this.file = file;
        this.separator = dialect.separator();
        this.decimal = dialect.decimal();
        this.reader = file.reader();
        characters[0] = END;
        try {
            for (int skipped = 0; skipped < dialect.titles(); skipped++) {
                skipLine();
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Advances to the next line that is neither empty nor a comment; returns false at the end of the file. */
    boolean nextRow() {
        if (!rowDone) {
            throw new IllegalStateException("cells left in line " + line);
        }
        from = NONE;
        while (true) {
            skipBlanks();
            char next = characters[at];
            if (next == END && atEnd()) {
                return false;
            }
            if (next == '\n' || next == '\r') {
                endLine();
            } else if (next == '#' && isComment() && !isHashRow()) {
                skipLine();
            } else {
                mayBeComment = next == '#' && isComment();
                rowDone = false;
                index = -1;
                return true;
            }
        }
    }

    /** Advances to the next cell of the row; returns false if there is none. */
    boolean nextCell() {
        if (rowDone) {
            return false;
        }
        index++;
        from = NONE;
        char next = characters[at];
        if (next == ' ' || next == '\t' || next == '\u00a0') {
            skipBlanks();
        }
        if (end - at < MAX_CELL_LENGTH + 2 && !ended) {
            fill();
        }
        from = at;
        to = at;
        column = at - lineStart + 1;
        cellLine = line;
        scan();
        return true;
    }

    /**
     * Converts consecutive cells that hold plain decimals (only digits and a decimal separator) and stores their
     * values in an array. This is the fast path for large matrices. It stops before any other cell, before the last
     * cell of the row and at the end of the buffer; {@link #nextCell} handles those.
     *
     * @param start the index in {@code values} at which to store the first value
     * @return the index in {@code values} that follows the last stored value
     */
    int readPlainCells(ValueScale scale, int[] values, int start) {
        char[] text = characters;
        int count = start;
        int cellStart = at;
        while (!rowDone && count < values.length) {
            int in = cellStart;
            long digits = 0;
            char next = text[in];
            for (; next >= '0' && next <= '9'; next = text[++in]) {
                digits = digits * 10 + (next - '0');
            }
            int wholeDigits = in - cellStart;
            int decimals = 0;
            if (next == decimal) {
                for (next = text[++in]; next >= '0' && next <= '9'; next = text[++in]) {
                    digits = digits * 10 + (next - '0');
                    decimals++;
                }
            }
            if (next != separator
                    || wholeDigits == 0
                    || wholeDigits + decimals > EXACT_DIGITS
                    || text[in + 1] < '0'
                    || text[in + 1] > '9') {
                break;
            }
            int value = scale.value(digits / EXACT_POWERS[decimals]);
            if (value < 0) {
                break;
            }
            values[count++] = value;
            cellStart = in + 1;
        }
        at = cellStart;
        index += count - start;
        return count;
    }

    /** Finds the end of a cell. Most cells are plain decimals, which are parsed in the same pass. */
    private void scan() {
        char[] text = characters;
        int in = at;
        long digits = 0;
        int point = -1;
        char next = text[in];
        while (true) {
            if (next >= '0' && next <= '9') {
                digits = digits * 10 + (next - '0');
            } else if (next == decimal && point < 0) {
                point = in;
            } else {
                break;
            }
            next = text[++in];
        }
        int count = in - from - (point < 0 ? 0 : 1);
        if (count > 0 && count <= EXACT_DIGITS && (next == separator || next == '\n' || next == '\r')) {
            // A double holds both the cell's digits and the power of ten exactly, so their quotient is rounded only
            // once and equals the result of Double.parseDouble.
            plain = point < 0 || point == in - 1 ? digits : digits / EXACT_POWERS[in - point - 1];
            to = in;
            at = in;
            close(next);
            return;
        }
        plain = Double.NaN;
        at = from;
        scanText();
    }

    private void scanText() {
        if (characters[at] == '"' || characters[at] == '\u201c') {
            scanQuoted();
            return;
        }
        char next = characters[at];
        while (!ends(next)) {
            if (next < ' ' && next != '\t') {
                column = at - lineStart + 1;
                throw error(String.format("byte 0x%02x is not plain text; is this the right file?", (int) next));
            }
            if (at - from > MAX_CELL_LENGTH) {
                throw error("'" + new String(characters, from, 20) + "...' is longer than " + MAX_CELL_LENGTH
                        + " characters; what separates the fields?");
            }
            next = characters[++at];
        }
        to = at;
        while (to > from && isBlank(characters[to - 1])) {
            to--;
        }
        close(next);
    }

    private boolean ends(char next) {
        return next == separator
                || next == '\n'
                || next == '\r'
                || (separator == ' ' && next == '\t')
                || (next == END && at == end && atEnd());
    }

    /** Reads a quoted cell, in which a doubled quote stands for one. */
    private void scanQuoted() {
        char closing = characters[at] == '"' ? '"' : '\u201d';
        int out = ++at;
        from = at;
        while (true) {
            char next = characters[at];
            if (at - from > MAX_CELL_LENGTH || (next == END && at == end && atEnd())) {
                throw error("has a quote that is not closed");
            }
            if (next == closing) {
                at++;
                if (characters[at] != closing) {
                    break;
                }
            } else if (next == '\n') {
                line++;
            }
            characters[out++] = next;
            at++;
        }
        to = out;
        char next = characters[at];
        if (separator != ' ' && isBlank(next)) {
            skipBlanks();
            next = characters[at];
        }
        if (!ends(next)) {
            throw error("has text after its closing quote");
        }
        while (from < to && isBlank(characters[from])) {
            from++;
        }
        while (to > from && isBlank(characters[to - 1])) {
            to--;
        }
        close(next);
    }

    /** Skips the separator or line ending after a cell. */
    private void close(char next) {
        if (next == separator) {
            at++;
            if (separator != ' ') {
                return;
            }
        }
        if (separator == ' ') {
            skipBlanks();
            next = characters[at];
        }
        if (next == '\n' || next == '\r') {
            rowDone = true;
            // The buffer keeps the text of the current cell until the caller requests the next cell.
            endLine();
        } else if (next == END && at == end && atEnd()) {
            rowDone = true;
        }
    }

    private boolean isComment() {
        character(MAX_ERROR_VALUE_LENGTH);
        return MissingValues.isComment(new String(characters, at, Math.min(end - at, MAX_ERROR_VALUE_LENGTH)));
    }

    private boolean isHashRow() {
        int length = 0;
        while (hashWidth > 0 && length < MAX_CELL_LENGTH && "\r\n\uffff".indexOf(character(length)) < 0) {
            length++;
        }
        return length < MAX_CELL_LENGTH
                && TableDialect.isHashRow(new String(characters, at, length), separator, hashWidth);
    }

    /** Returns whether the current row starts with an unquoted {@code #}. */
    boolean mayBeComment() {
        return mayBeComment;
    }

    private static boolean isBlank(char character) {
        return character == ' ' || character == '\t' || character == '\u00a0' || character == '\u202f';
    }

    private void skipBlanks() {
        while (true) {
            char next = characters[at];
            if (next == END && at == end && !ended) {
                fill();
            } else if (isBlank(next) && (next != separator || separator == ' ')) {
                at++;
            } else {
                return;
            }
        }
    }

    private void endLine() {
        if (characters[at] == '\r' && character(1) == '\n') {
            at++;
        }
        at++;
        line++;
        lineStart = at;
    }

    private void skipLine() {
        while (!atEnd() && characters[at] != '\n' && characters[at] != '\r') {
            at++;
        }
        if (!atEnd()) {
            endLine();
        }
    }

    /**
     * Returns the character that lies the given distance after the current position, refilling the buffer if
     * necessary.
     */
    private char character(int ahead) {
        if (at + ahead >= end && !ended) {
            fill();
        }
        return at + ahead >= end ? END : characters[at + ahead];
    }

    /** Returns whether the input is exhausted, refilling the buffer if necessary. */
    private boolean atEnd() {
        if (at == end && !ended) {
            fill();
        }
        return at == end;
    }

    /** Moves the current cell and the unread characters to the front of the buffer, and fills the rest. */
    private void fill() {
        int keep = Math.min(from, at);
        if (keep == 0 && end == BUFFER_SIZE) {
            throw error("is followed by more than " + BUFFER_SIZE + " blanks");
        }
        System.arraycopy(characters, keep, characters, 0, end - keep);
        at -= keep;
        from = from == NONE ? NONE : from - keep;
        to -= keep;
        end -= keep;
        lineStart -= keep;
        try {
            while (end < BUFFER_SIZE && !ended) {
                int read = reader.read(characters, end, BUFFER_SIZE - end);
                ended = read < 0;
                end += Math.max(0, read);
            }
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), line, e);
        }
        characters[end] = END;
    }

    /** Returns the cell's number if it consists only of digits and a decimal separator, otherwise NaN. */
    double plainNumber() {
        return plain;
    }

    /** Returns the cell's text without surrounding spaces and quotes. */
    String text() {
        return new String(characters, from, to - from);
    }

    /** Returns the line on which the cell starts, from 1. */
    int line() {
        return cellLine;
    }

    /** Returns the character position at which the cell starts, from 1. */
    int column() {
        return column;
    }

    /** Returns an error about the current cell: {@code file:line:column: field 5: ...}. */
    DataException error(String what) {
        return DataException.at(file.path(), cellLine, column, "field " + (index + 1) + ": " + what);
    }

    @Override
    public void close() {
        try {
            reader.close();
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), e);
        }
    }
}
