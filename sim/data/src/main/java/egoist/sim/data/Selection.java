package egoist.sim.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The user's settings that say which parts of a data file to read, such as the format, the sheet of a workbook, the
 * columns and the rows. If a component is null, the file reader detects the value or uses its default.
 *
 * @param format the {@link FileFormat#id} or {@link FileFormat#name} of the file's format
 * @param from the column of senders, by heading or by number from 1; several columns are joined with {@code +}
 * @param to the column of receivers, written like {@code from}
 * @param value the column or edge attribute that holds the measurement
 * @param where keeps only rows in which each of these columns has the given value, or one of several that
 *     {@code |} separates; {@code *} keeps all rows, and a {@code !} after the column negates the condition
 * @param sheet the sheet of a workbook, by name or by number from 1
 * @param transpose whether senders and receivers are swapped, so that the rows of a matrix are receivers
 * @param shortestPaths whether a graph yields its best paths (true) or only its links (false)
 * @param header whether the first row of a file of links is a header
 */
public record Selection(
        @Nullable String format,
        @Nullable String from,
        @Nullable String to,
        @Nullable String value,
        Map<String, String> where,
        @Nullable String sheet,
        @Nullable Boolean transpose,
        @Nullable Boolean shortestPaths,
        @Nullable Boolean header) {
    /** The default selection, with which the reader detects the format, columns and rows itself. */
    public static final Selection AUTO = new Selection(null, null, null, null, Map.of(), null, null, null, null);

    public Selection {
        where = Collections.unmodifiableMap(new LinkedHashMap<>(where));
    }

    /**
     * Returns the names of the settings that the user gave and that only some file formats support; see
     * {@link FileFormat#settings}.
     */
    public List<String> formatSpecificKeys() {
        List<String> keys = new ArrayList<>();
        if (from != null) {
            keys.add("from");
        }
        if (to != null) {
            keys.add("to");
        }
        if (value != null) {
            keys.add("value");
        }
        if (!where.isEmpty()) {
            keys.add("where");
        }
        if (shortestPaths != null) {
            keys.add("paths");
        }
        return keys;
    }

    /**
     * Returns whether one of the user's settings names a column. If so, the table is read as a list of pairs rather
     * than as a matrix.
     */
    public boolean namesColumns() {
        return from != null || to != null || value != null || !where.isEmpty();
    }

    /** Returns the columns that the conditions of {@code where} refer to. */
    public List<String> whereColumns() {
        return where.keySet().stream().map(Selection::column).toList();
    }

    /** Returns the column in a key of {@link #where}, which ends in {@code !} if the condition is negated. */
    public static String column(String key) {
        return key.replaceFirst("\\s*!$", "");
    }

    /** Returns the conditions in the syntax of the setting {@code where}. */
    public String whereText() {
        return where.entrySet().stream()
                .map(condition -> condition.getKey() + "=" + condition.getValue())
                .collect(Collectors.joining(","));
    }

    Selection withBestPaths() {
        return new Selection(format, from, to, value, where, sheet, transpose, true, header);
    }

    public Selection withWhere(Map<String, String> conditions) {
        return new Selection(format, from, to, value, conditions, sheet, transpose, shortestPaths, header);
    }

    public Selection withFormat(String id) {
        return new Selection(id, from, to, value, where, sheet, transpose, shortestPaths, header);
    }

    public Selection withHeader(@Nullable Boolean present) {
        return new Selection(format, from, to, value, where, sheet, transpose, shortestPaths, present);
    }

    /** Returns a copy that uses these columns for senders and receivers unless the user chose others. */
    public Selection withDefaultEnds(String sender, String receiver) {
        return new Selection(
                format,
                from == null ? sender : from,
                to == null ? receiver : to,
                value,
                where,
                sheet,
                transpose,
                shortestPaths,
                header);
    }
}
