package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;

/**
 * Reads a text file line by line, and splits each line into fields at white space. Empty lines are skipped. It is used
 * for the output of programs such as fping and topology generators.
 */
final class FieldLines implements AutoCloseable {
    private static final int MAX_LINE_LENGTH = 1_000_000;
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private final DataFile file;
    private final Reader reader;
    private final char[] buffer = new char[1 << 16];
    private final StringBuilder current = new StringBuilder();
    private int position;
    private int limit;
    private boolean afterCarriageReturn;
    private String text = "";
    private String[] fields = {};
    private int line;

    FieldLines(DataFile file) {
        this.file = file;
        this.reader = file.reader();
    }

    /** Advances to the next non-empty line; returns false at the end of the file. */
    boolean next() {
        try {
            while (readLine()) {
                text = current.length() == 0 ? "" : current.toString().trim();
                if (!text.isEmpty()) {
                    fields = SPACE.split(text, -1);
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw DataFile.unreadable(file.path(), e);
        }
    }

    /** Reads one line into {@link #current}. Unlike {@code BufferedReader.readLine}, it limits the length. */
    private boolean readLine() throws IOException {
        current.setLength(0);
        line++;
        while (true) {
            if (position == limit) {
                position = 0;
                limit = Math.max(0, reader.read(buffer));
                if (limit == 0) {
                    return current.length() > 0;
                }
            }
            char character = buffer[position++];
            boolean secondHalf = afterCarriageReturn && character == '\n';
            afterCarriageReturn = character == '\r';
            if (character != '\n' && character != '\r') {
                if (current.append(character).length() > MAX_LINE_LENGTH) {
                    throw error("the line is longer than " + MAX_LINE_LENGTH + " characters");
                }
            } else if (!secondHalf) {
                return true;
            }
        }
    }

    /** Returns the line without leading and trailing white space. */
    String text() {
        return text;
    }

    int size() {
        return fields.length;
    }

    String field(int index) {
        if (index >= fields.length) {
            throw error("'" + ErrorWording.excerpt(text) + "' has " + ErrorWording.count(fields.length, "field")
                    + "; at least " + (index + 1) + " are needed");
        }
        return fields[index];
    }

    double number(int index) {
        Amount amount = Amount.of(field(index));
        if (!amount.isNumber() || amount.unit() != null) {
            throw error("'" + ErrorWording.excerpt(fields[index]) + "' is not a number");
        }
        return amount.number();
    }

    /** Returns the file and the number of the current line. */
    String place() {
        return file.path() + ":" + line;
    }

    /** Returns an error about the current line. */
    DataException error(String what) {
        return new DataException(place() + ": " + what);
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
