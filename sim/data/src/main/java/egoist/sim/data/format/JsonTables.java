package egoist.sim.data.format;

import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.TableBuilder;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts tabular data in JSON to a CSV table in memory. There is one method for each way in which JSON can hold a
 * table, such as an array of objects or an object with an array for each column. The methods' names follow the
 * {@code orient} options of pandas' {@code to_json} where possible.
 */
final class JsonTables {
    /** The most cells of a table that is stored column by column and therefore has to be held in memory. */
    private static final int MAX_COLUMN_CELLS = 2_000_000;

    private JsonTables() {}

    /** Converts JSON Lines with one record on each line. */
    static DataFile fromLines(JsonInput input) {
        TableBuilder table = new TableBuilder(input.file());
        input.forEachInSequence(record -> addRecord(Map.of(), record, table));
        return table.build();
    }

    /** Converts an array or an object of records. */
    static DataFile fromRecords(JsonInput input) {
        TableBuilder table = new TableBuilder(input.file());
        input.forEach((key, record) -> addRecord(Map.of(), record, table));
        return table.build();
    }

    /** Converts {@code {"a": {"b": {"p50": 80, "p90": 89}}}} and {@code {"a": {"b": [79, 80, 81]}}}. */
    static DataFile fromStatistics(JsonInput input) {
        TableBuilder table = new TableBuilder(input.file());
        input.forEach((sender, receivers) -> JsonInput.members(receivers).forEach((receiver, value) -> {
            Map<String, String> ends = new LinkedHashMap<>();
            ends.put("from", sender);
            ends.put("to", receiver);
            if (value instanceof Map<?, ?>) {
                addRecord(ends, value, table);
            } else if (value instanceof List<?>) {
                addRecord(ends, Map.of("value", value), table);
            }
        }));
        return table.build();
    }

    /**
     * Adds a JSON record to the table as one row. If the record has exactly one array of numbers or records, each
     * element of that array becomes a row instead.
     */
    private static void addRecord(Map<String, String> inherited, Object record, TableBuilder table) {
        Map<String, String> row = new LinkedHashMap<>(inherited);
        Map<String, List<Object>> arrays = new LinkedHashMap<>();
        flatten("", record, row, arrays);
        if (arrays.size() != 1) {
            table.add(row);
            return;
        }
        arrays.forEach((key, elements) -> elements.forEach(element ->
                addRecord(row, element instanceof Map<?, ?> ? element : Map.of(key, element), table)));
    }

    /** Returns a record as one row, without its arrays. */
    static Map<String, String> flat(Object record) {
        Map<String, String> row = new LinkedHashMap<>();
        flatten("", record, row, new LinkedHashMap<>());
        return row;
    }

    /**
     * Adds the members of a record to a row. Members of nested objects become columns with dotted names, such as
     * {@code rtt.avg}.
     */
    private static void flatten(
            String prefix, Object record, Map<String, String> row, Map<String, List<Object>> arrays) {
        JsonInput.members(record).forEach((key, value) -> {
            if (value instanceof String text) {
                row.put(row.containsKey(prefix + key) ? "inner." + prefix + key : prefix + key, text);
            } else if (value instanceof Map<?, ?>) {
                flatten(prefix + key + ".", value, row, arrays);
            } else if (JsonInput.elements(value).stream()
                    .anyMatch(element -> element instanceof Map<?, ?>
                            || Amount.of(element.toString()).isNumber())) {
                arrays.put(prefix + key, JsonInput.elements(value));
            }
        });
    }

    /** Converts {@code {"columns": [...], "index": [...], "data": [[...]]}}. */
    static DataFile fromSplit(JsonInput input, boolean hasIndex) {
        List<List<String>> index = hasIndex ? labels(input.at("index")) : List.of();
        List<String> header = new ArrayList<>(
                Collections.nCopies(index.isEmpty() ? 0 : index.get(0).size(), ""));
        labels(input.at("columns"))
                .forEach(levels -> header.add(String.join(" ", levels).strip()));
        return fromRows(input.at("data"), header, index);
    }

    /**
     * Returns the row labels or the column labels of a pandas table. In the JSON, a label with several levels is an
     * array.
     */
    private static List<List<String>> labels(JsonInput axis) {
        List<List<String>> labels = new ArrayList<>();
        axis.forEach((position, label) -> {
            requireRoom(axis, labels.size());
            labels.add(label instanceof String text ? List.of(text) : texts(label));
        });
        return labels;
    }

    /**
     * Converts an array of arrays.
     *
     * @param header empty if there is none
     * @param index the cells that precede each row; empty if there are none
     */
    static DataFile fromRows(JsonInput input, List<String> header, List<List<String>> index) {
        TableBuilder table = new TableBuilder(input.file());
        if (!header.isEmpty()) {
            table.add(header);
        }
        Iterator<List<String>> labels = index.iterator();
        input.forEach((position, cells) -> {
            List<String> row = new ArrayList<>(labels.hasNext() ? labels.next() : List.of());
            row.addAll(texts(cells));
            table.add(row);
        });
        return table.build();
    }

    /** Converts an object of columns, each an array or an object keyed by row. */
    static DataFile fromColumns(JsonInput input) {
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        int[] cells = {0};
        input.forEach((name, column) -> {
            List<String> keys = List.copyOf(JsonInput.members(column).keySet());
            List<String> texts = texts(column);
            cells[0] += texts.size();
            requireRoom(input, cells[0]);
            for (int row = 0; row < texts.size(); row++) {
                rows.computeIfAbsent(
                                keys.isEmpty() ? Integer.toString(row) : keys.get(row),
                                unused -> new LinkedHashMap<>(4))
                        .put(name, texts.get(row));
            }
        });
        TableBuilder table = new TableBuilder(input.file());
        rows.values().forEach(table::add);
        return table.build();
    }

    private static void requireRoom(JsonInput input, int cells) {
        if (cells > MAX_COLUMN_CELLS) {
            throw DataException.in(
                    input.file().path(),
                    "has more than " + MAX_COLUMN_CELLS + " cells in this JSON layout; save it as CSV");
        }
        HeapLimit.require(input.file().path(), 100L * cells);
    }

    private static List<String> texts(Object array) {
        return JsonInput.elements(array).stream().map(Object::toString).toList();
    }
}
