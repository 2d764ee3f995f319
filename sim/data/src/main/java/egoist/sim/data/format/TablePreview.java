package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.Measurements;
import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Extends the error message about a rejected table with the table's first rows, as they were split into fields. The
 * user can then see whether a wrong separator was detected or the header was missed.
 */
final class TablePreview {
    private static final int MAX_ROWS = 3;
    private static final int MAX_CELLS = 8;
    private static final int MAX_CELL_LENGTH = 20;

    private TablePreview() {}

    /** Returns the error with the first rows appended, or unchanged if not even these can be read. */
    static DataException appendTo(DataException error, DataFile file) {
        if (file.beginning().isBlank()) {
            return error;
        }
        List<String> rows = new ArrayList<>();
        try (Table table = new Table(file)) {
            while (rows.size() < MAX_ROWS) {
                Table.Row row = table.next(Measurements.MAX_NODES + 2);
                if (row == null) {
                    break;
                }
                String cells = row.cells().stream()
                        .limit(MAX_CELLS)
                        .map(TablePreview::shorten)
                        .collect(Collectors.joining(" | "));
                rows.add("[" + cells + (row.size() > MAX_CELLS ? " | ... " + row.size() + " fields" : "") + "]");
            }
        } catch (DataException e) {
            // The file is damaged at this point, so the preview shows only the rows read so far.
            return error;
        }
        if (rows.isEmpty()) {
            return error;
        }
        String message = String.valueOf(error.getMessage());
        return new DataException(
                message + (message.endsWith("?") ? " The" : "; the") + " first rows were read as "
                        + String.join(" ", rows),
                error);
    }

    private static String shorten(String cell) {
        return ErrorWording.excerpt(
                cell.length() > MAX_CELL_LENGTH ? cell.substring(0, MAX_CELL_LENGTH) + "..." : cell);
    }
}
