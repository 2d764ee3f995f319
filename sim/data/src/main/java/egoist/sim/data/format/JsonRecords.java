package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.TableBuilder;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a JSON file that lists items, such as links or the weights of peers, to a table with one row for each item.
 * The list may be nested inside other JSON objects, as is common in the responses of web APIs. In that case, this class
 * searches for it. It refuses records that hide links in an object.
 */
final class JsonRecords {
    private static final int MAX_DEPTH = 3;

    /** The fields that name a record in a list. */
    private static final List<String> NAMES = List.of("name", "id", "node", "host");

    /** An array of records or rows, and whether its keys are the headings that the caller expects. */
    private record Found(JsonInput array, boolean expected) {}

    private final @Nullable String listed;

    private JsonRecords(@Nullable String listed) {
        this.listed = listed;
    }

    /**
     * Converts the records to a table.
     *
     * @param member the keys that lead to the records, joined by dots; null to find them
     * @param listed the key of a list whose elements each get a row, such as the neighbours of a node; null if none
     */
    static DataFile table(
            DataFile file, @Nullable String member, @Nullable String listed, Predicate<List<String>> isHeader) {
        JsonRecords records = new JsonRecords(listed);
        JsonInput input = new JsonInput(file);
        TableBuilder table = new TableBuilder(file);
        if (input.isSequence()) {
            input.forEachInSequence(record -> records.add(JsonTables.flat(record), record, table));
            return table.build();
        }
        for (String key : member == null ? new String[0] : member.split("\\.", -1)) {
            input = input.at(key);
        }
        return records.table(input, isHeader);
    }

    private void add(Map<String, String> row, Object record, TableBuilder table) {
        if (listed == null
                || !(JsonInput.members(record).get(listed) instanceof List<?> list)
                || !list.stream().allMatch(String.class::isInstance)) {
            table.add(row);
            return;
        }
        for (Object element : list.isEmpty() ? List.of("") : list) {
            Map<String, String> one = new LinkedHashMap<>(row);
            one.put(listed, element.toString());
            table.add(one);
        }
    }

    private DataFile table(JsonInput input, Predicate<List<String>> isHeader) {
        Object outline = input.outline();
        Map<String, Object> members = JsonInput.members(outline);
        List<Object> elements = JsonInput.elements(outline);
        if (elements.isEmpty()) {
            throw DataException.in(input.file().path(), "is JSON without records");
        }
        if (outline instanceof List<?>) {
            return array(input, elements.get(0));
        }
        if (members.get("columns") instanceof List<?> && members.get("data") instanceof List<?>) {
            return JsonTables.fromSplit(input, members.containsKey("index"));
        }
        List<Found> arrays = new ArrayList<>();
        find(input, members, isHeader, arrays);
        if (!arrays.isEmpty()) {
            return table(only(input, arrays), isHeader);
        }
        if (elements.stream().allMatch(String.class::isInstance)) {
            TableBuilder table = new TableBuilder(input.file());
            table.add(List.of("name", "value"));
            input.forEach((key, value) -> table.add(List.of(key, value.toString())));
            return table.build();
        }
        List<String> nested = members.keySet().stream()
                .filter(key -> !(members.get(key) instanceof String))
                .toList();
        if (nested.size() == 1) {
            return table(input.at(nested.get(0)), isHeader);
        }
        return isHeader.test(List.copyOf(members.keySet())) || elements.stream().allMatch(JsonRecords::isColumn)
                ? JsonTables.fromColumns(input)
                : keyed(input);
    }

    private DataFile array(JsonInput input, Object first) {
        if (first instanceof List<?>) {
            return JsonTables.fromRows(input, List.of(), List.of());
        }
        TableBuilder table = new TableBuilder(input.file());
        input.forEach((index, record) ->
                add(record instanceof String text ? Map.of("value", text) : JsonTables.flat(record), record, table));
        return table.build();
    }

    /** Converts an object of records. Their keys become the first column. */
    private DataFile keyed(JsonInput input) {
        TableBuilder table = new TableBuilder(input.file());
        input.forEach((key, record) -> {
            Map<String, String> row = new LinkedHashMap<>(Map.of("key", key));
            row.putAll(JsonTables.flat(record));
            add(row, record, table);
        });
        return table.build();
    }

    /** Returns whether a value is an array of cells, or an object of cells by row number as pandas writes it. */
    private static boolean isColumn(Object value) {
        return value instanceof List<?>
                || (value instanceof Map<?, ?>
                        && JsonInput.members(value).keySet().stream().allMatch(key -> key.matches("\\d+")));
    }

    private static void find(
            JsonInput input, Map<String, Object> members, Predicate<List<String>> isHeader, List<Found> found) {
        members.forEach((key, value) -> {
            if (value instanceof List<?> list && !list.isEmpty() && !(list.get(0) instanceof String)) {
                Object first = list.get(0);
                found.add(new Found(
                        input.at(key),
                        isHeader.test(List.copyOf(JsonTables.flat(first).keySet()))));
            } else if (input.path().size() < MAX_DEPTH) {
                find(input.at(key), JsonInput.members(value), isHeader, found);
            }
        });
    }

    private static JsonInput only(JsonInput input, List<Found> arrays) {
        List<Found> expected = arrays.stream().filter(Found::expected).toList();
        List<Found> candidates = expected.isEmpty() ? arrays : expected;
        if (candidates.size() > 1) {
            throw DataException.choice(
                    input.file().path(),
                    "is JSON with several lists of records",
                    "sheet",
                    candidates.stream().map(found -> found.array.keys()).toList());
        }
        return candidates.get(0).array;
    }

    /**
     * Refuses JSON with a record for each node, in which an object has the names of other records as its keys. Only the
     * meaning of that object's name, such as {@code upstream}, tells the direction of those links.
     */
    static void rejectRecordsWithNeighbours(JsonInput top) {
        JsonInput.members(top.outline()).forEach((key, value) -> {
            if (key.matches("(?i)nodes|hosts|peers|vertices|data") && !(value instanceof String)) {
                rejectRecords(top.at(key));
            }
        });
        rejectRecords(top);
    }

    private static void rejectRecords(JsonInput records) {
        Object outline = records.outline();
        Set<String> fields = JsonInput.elements(outline).stream()
                .flatMap(record -> JsonInput.members(record).entrySet().stream())
                .filter(field -> field.getValue() instanceof Map<?, ?>)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        // In a file of senders and receivers, those keys are nodes.
        fields.removeIf(field -> JsonInput.members(outline).containsKey(field));
        if (fields.isEmpty()) {
            return;
        }
        Set<String> names = new HashSet<>();
        records.forEach((key, record) -> names.add(outline instanceof Map<?, ?> ? key : nameOf(record)));
        names.remove("");
        fields.removeAll(names);
        for (Object record : JsonInput.elements(outline)) {
            JsonInput.members(record).forEach((field, value) -> {
                Set<String> keys = JsonInput.members(value).keySet();
                if (fields.contains(field) && keys.stream().anyMatch(names::contains)) {
                    throw DataException.in(
                            records.file().path(),
                            "has a record for each node, with an object of its neighbours under '" + field
                                    + "', which is not read; write node-link JSON, or one link in each row below a"
                                    + " header such as 'from,to,delay_ms'");
                }
            });
        }
    }

    private static String nameOf(Object record) {
        return NAMES.stream()
                .map(field -> JsonInput.members(record).getOrDefault(field, "").toString())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }
}
