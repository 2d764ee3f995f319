package egoist.sim.data;

import egoist.io.Csv;
import egoist.sim.input.DataException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds a CSV table in memory. The readers of formats such as JSON and Excel convert their files with this class, so
 * that they can reuse the code that interprets CSV tables.
 */
public final class TableBuilder {
    private static final int MAX_COLUMNS = Measurements.MAX_NODES + 2;

    private final DataFile file;
    private final Map<String, Integer> columns = new LinkedHashMap<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    public TableBuilder(DataFile file) {
        this.file = file;
    }

    /**
     * Adds a row that is given as a map from column names to cells. A name that has not occurred before adds a column,
     * and the names become the table's header.
     */
    public void add(Map<String, String> row) {
        row.keySet().forEach(name -> columns.putIfAbsent(name, columns.size()));
        if (columns.size() > MAX_COLUMNS) {
            throw DataException.in(file.path(), "has more than " + MAX_COLUMNS + " different keys");
        }
        List<String> cells = new ArrayList<>(columns.keySet());
        cells.replaceAll(name -> row.getOrDefault(name, ""));
        add(cells);
    }

    /** Adds a row that is given as a list of cells, from left to right. */
    public void add(List<String> row) {
        byte[] line = line(row);
        if (body.size() + line.length > DataFile.MAX_BYTES) {
            throw DataException.in(
                    file.path(),
                    "is larger than " + (DataFile.MAX_BYTES >> 20)
                            + " MB as a table; save it as CSV, which has no such limit");
        }
        // The buffer may be twice as large as its contents, which are copied twice at the end.
        HeapLimit.require(file.path(), 4L * body.size());
        body.writeBytes(line);
    }

    public boolean isEmpty() {
        return body.size() == 0;
    }

    /** Returns the finished CSV table as a file in memory that has the name of the original file. */
    public DataFile build() {
        return DataFile.converted(file, bytes());
    }

    byte[] bytes() {
        byte[] header = columns.isEmpty() ? new byte[0] : line(columns.keySet());
        return ByteBuffer.allocate(header.length + body.size())
                .put(header)
                .put(body.toByteArray())
                .array();
    }

    private static byte[] line(Collection<String> cells) {
        StringBuilder line = new StringBuilder();
        String separator = "";
        for (String cell : cells) {
            line.append(separator);
            separator = ",";
            if (isPlain(cell)) {
                line.append(cell);
            } else {
                // Long cells, such as comments, are truncated, so that an unused column cannot exceed the reader's
                // limit on the length of a cell.
                String text = cell.substring(0, Math.min(cell.length(), CellReader.MAX_CELL_LENGTH / 2 - 1));
                line.append(Csv.quoted(text.replace('\n', ' ').replace('\r', ' ')));
            }
        }
        return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** A loop, because a stream for each cell was a fifth of all that reading a large graph allocated. */
    private static boolean isPlain(String cell) {
        for (int at = 0; at < cell.length(); at++) {
            char character = cell.charAt(at);
            if (character < ' ' || character >= 0x80 || ",\"#".indexOf(character) >= 0) {
                return false;
            }
        }
        return cell.length() < CellReader.MAX_CELL_LENGTH / 2;
    }
}
