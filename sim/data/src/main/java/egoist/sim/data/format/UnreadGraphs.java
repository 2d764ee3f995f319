package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Refuses the forms of graphs that no reader understands, by their names. They would otherwise be taken for tables, whose
 * labels and attributes become nodes, and whose two-way links become one-way.
 */
final class UnreadGraphs {
    /** Matches the beginning of a graph of Graphviz, after any comments. */
    private static final Pattern DOT = Pattern.compile(
            "(?is)(\\s++|(//|#)[^\\n]*+|/\\*.*?\\*/)*+(strict\\s++)?(di)?graph(\\s++(\"[^\"]*+\"|\\w++))?\\s*+\\{(?!'|}\\s*+\\S)");

    private static final Map<String, Pattern> OTHERS = Map.of(
            "Pajek's format", Pattern.compile("(?i)(\\s++|%[^\\n]*+)*+\\*(network|vertices)\\s"),
            "GDF", Pattern.compile("(?i)\\s*+nodedef>"),
            "GEXF", Pattern.compile("\\s*+(<[?!][^>]*+>\\s*+)*+<gexf\\b"));

    /** The fields that name a record in a list. */
    private static final List<String> NAMES = List.of("name", "id", "node", "host");

    private UnreadGraphs() {}

    static void reject(DataFile file) {
        if (file.isFolder()) {
            return;
        }
        if (DOT.matcher(file.beginning()).lookingAt()) {
            throw DataException.in(
                    file.path(),
                    "is a graph in Graphviz's DOT, which is not read; convert it with gv2gml, or write GraphML");
        }
        OTHERS.forEach((name, start) -> {
            if (start.matcher(file.beginning()).lookingAt()) {
                throw unread(file, name);
            }
        });
        if (isTrivialGraph(file.beginning())) {
            throw unread(file, "the Trivial Graph Format (TGF)");
        }
    }

    private static DataException unread(DataFile file, String format) {
        return DataException.in(file.path(), "is a graph in " + format + ", which is not read; save it as GraphML");
    }

    /** TGF has lines with an id and a label, a line with a # alone, and then links between those ids. */
    private static boolean isTrivialGraph(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        int middle = lines.indexOf("#");
        if (middle < 2 || middle == lines.size() - 1) {
            return false;
        }
        List<String[]> nodes = lines.subList(0, middle).stream()
                .map(line -> line.split(" ", 2))
                .toList();
        Set<String> ids = nodes.stream().map(node -> node[0]).collect(Collectors.toSet());
        String[] link = lines.get(middle + 1).split(" ", 3);
        return ids.size() == middle
                && nodes.stream()
                        .allMatch(node -> node.length == 1 || node[1].equals(node[0]) || !ids.contains(node[1]))
                && link.length > 1
                && ids.contains(link[0])
                && ids.contains(link[1]);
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
        records.forEach((key, record) -> names.add(outline instanceof Map<?, ?> ? key : name(record)));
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

    private static String name(Object record) {
        return NAMES.stream()
                .map(field -> JsonInput.members(record).getOrDefault(field, "").toString())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }
}
