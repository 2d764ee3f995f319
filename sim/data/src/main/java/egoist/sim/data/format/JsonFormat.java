package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.MissingValues;
import egoist.sim.data.ReadOptions;
import egoist.sim.input.DataException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads network measurements from a JSON file. The file may be structured in many ways, for example as an array of
 * objects, as a matrix or as a graph. This class detects the structure from the first few elements at each nesting
 * level, and passes the file to the matching reader.
 */
final class JsonFormat implements FileFormat {

    private static final int MAX_WRAPPERS = 4;

    @Override
    public String id() {
        return "json";
    }

    @Override
    public String name() {
        return "JSON by sender and receiver";
    }

    @Override
    public String describes() {
        return "JSON with an object for each sender and a number or statistics for each receiver; also records, JSON Lines, every"
                + " orientation of pandas, and node-link graphs of NetworkX";
    }

    @Override
    public Set<String> settings() {
        return Set.of("from", "to", "value", "where", "paths");
    }

    @Override
    public boolean recognises(DataFile file) {
        return JsonInput.isJson(file);
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        JsonInput input = new JsonInput(file);
        if (input.isSequence()) {
            return readTable(JsonTables.fromLines(input), options);
        }
        // Without nodes, the links are a list of pairs.
        Optional<JsonGraph> graph =
                JsonGraph.find(file, options.selection().sheet()).filter(found -> found.nodes() != null);
        if (graph.isPresent()) {
            return GraphFormat.json(graph.get()).read(file, options);
        }
        JsonRecords.rejectRecordsWithNeighbours(input);
        Object outline = input.outline();
        for (String key = wrapper(outline); key != null && input.path().size() < MAX_WRAPPERS; key = wrapper(outline)) {
            input = input.at(key);
            outline = input.outline();
        }
        return outline instanceof List<?>
                ? readArray(input, outline, options)
                : readObject(input, JsonInput.members(outline), options);
    }

    /**
     * Returns the key under which the data is nested if the JSON object is only a wrapper around the data; otherwise
     * null.
     */
    private static @Nullable String wrapper(Object outline) {
        Map<String, Object> members = JsonInput.members(outline);
        for (Map.Entry<String, Object> member : members.entrySet()) {
            boolean nested = member.getValue() instanceof Map<?, ?>
                    && JsonInput.elements(member.getValue()).stream().anyMatch(Map.class::isInstance);
            if (nested && (members.size() == 1 || member.getKey().equals("data"))) {
                return member.getKey();
            }
        }
        return null;
    }

    private Measurements readArray(JsonInput input, Object outline, ReadOptions options) {
        List<Object> elements = JsonInput.elements(outline);
        if (elements.isEmpty() || elements.get(0) instanceof String) {
            throw DataException.in(input.file().path(), "is a JSON array without records or rows");
        }
        if (elements.get(0) instanceof List<?>) {
            return readTable(JsonTables.fromRows(input, List.of(), List.of()), options);
        }
        if (JsonInput.members(elements.get(0)).keySet().containsAll(List.of("region", "averages"))
                && !options.selection().namesColumns()) {
            return new JsonPairs(input, options).readRegions(name());
        }
        return readTable(JsonTables.fromRecords(input), options);
    }

    private Measurements readObject(JsonInput input, Map<String, Object> members, ReadOptions options) {
        if (members.get("columns") instanceof List<?> && members.get("data") instanceof List<?>) {
            return readTable(JsonTables.fromSplit(input, members.containsKey("index")), options);
        }

        if (isColumns(members)) {
            return readTable(JsonTables.fromColumns(input), options);
        }
        List<String> objects = keysOf(members, value -> value instanceof Map<?, ?>);
        List<String> tables = keysOf(
                members, value -> value instanceof List<?> list && !list.isEmpty() && !(list.get(0) instanceof String));
        if (tables.size() == 1 && objects.size() < 2) {
            JsonInput table = input.at(tables.get(0));
            return readArray(table, table.outline(), options);
        }
        if (objects.isEmpty()) {
            throw DataException.in(
                    input.file().path(),
                    "is a JSON object without senders, records or columns; its keys are "
                            + ErrorWording.list(List.copyOf(members.keySet()), 8));
        }
        if (objects.stream().allMatch(key -> isRecord(JsonInput.members(members.get(key)), members.keySet()))) {
            return readTable(JsonTables.fromRecords(input), options);
        }
        boolean statistics = objects.stream()
                .flatMap(key -> JsonInput.elements(members.get(key)).stream())
                .anyMatch(value -> !(value instanceof String));
        if (statistics
                && objects.stream()
                                .filter(key -> JsonInput.elements(members.get(key)).stream()
                                        .anyMatch(JsonFormat::isNumber))
                                .count()
                        < 2) {
            return PairListFormat.read(
                    JsonTables.fromStatistics(input),
                    options.with(options.selection().withDefaultEnds("from", "to")),
                    name());
        }
        return new JsonPairs(input, options).readSenders(name());
    }

    private static List<String> keysOf(Map<String, Object> members, Predicate<Object> test) {
        return members.keySet().stream()
                .filter(key -> test.test(members.get(key)))
                .toList();
    }

    /**
     * Returns whether a JSON object is a table with one member for each column, as pandas writes by default. Two of
     * the columns must hold node names, or their keys must identify a sender and a receiver.
     */
    private static boolean isColumns(Map<String, Object> members) {
        List<List<Object>> columns =
                members.values().stream().map(JsonInput::elements).toList();
        if (columns.stream()
                .anyMatch(cells -> cells.isEmpty() || !cells.stream().allMatch(String.class::isInstance))) {
            return false;
        }
        long names = columns.stream()
                .filter(cells -> cells.stream().allMatch(JsonFormat::isName))
                .count();
        return (names > 1 && names < columns.size())
                || namesEnds(
                        members.keySet(),
                        JsonInput.members(members.values().stream().findFirst().orElse(""))
                                .keySet());
    }

    private static boolean isRecord(Map<String, Object> members, Set<String> outerKeys) {
        return members.values().stream().filter(JsonFormat::isName).count() > 1
                || namesEnds(members.keySet(), outerKeys);
    }

    /**
     * Returns whether the keys of one nesting level are headings for a sender and a receiver. Keys that also occur at
     * the other nesting level are node names instead, even if they are "source" and "target".
     */
    private static boolean namesEnds(Set<String> keys, Set<String> otherLevel) {
        return EndRole.namesBothEnds(keys, 0) && Collections.disjoint(keys, otherLevel);
    }

    private static boolean isNumber(Object value) {
        return value instanceof String text && Amount.of(text).number() > 0;
    }

    static boolean isName(Object value) {
        return value instanceof String text
                && !MissingValues.contains(text)
                && !Amount.of(text).isNumber();
    }

    private static Measurements readTable(DataFile table, ReadOptions options) {
        FileFormats.requireSupported(table, options, "a JSON table", PairListFormat.SETTINGS);
        return options.selection().namesColumns() || new PairListFormat().recognises(table)
                ? PairListFormat.read(table, options, "JSON list of pairs")
                : MatrixFormat.read(table, options, "JSON matrix", false).get(0);
    }
}
