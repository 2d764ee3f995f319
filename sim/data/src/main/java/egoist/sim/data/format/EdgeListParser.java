package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a graph in the default format of NetworkX's {@code write_edgelist}. Each line has two node names and a Python
 * dictionary of edge attributes, as in <code>a b {'weight': 12}</code>.
 */
final class EdgeListParser {
    private static final Pattern EDGE = Pattern.compile("([^{#][^{]*?)[ \\t,;]\"?\\{((?:'.*)?)}\"?[,;]*+");

    /** Matches a name, which may be a tuple such as {@code (0, 1)}. */
    private static final Pattern WORD = Pattern.compile("\\([^()]*+\\)|[^\\s,;]++");

    /** Matches a key with a quoted text, a number of NumPy such as {@code np.float64(1.5)}, or another value. */
    private static final Pattern ATTRIBUTE =
            Pattern.compile("'([^']*+)': *+(?:'([^']*+)'|np\\.\\w++\\(([^()]*+)\\)|(\\{[^{}]*+}|[^,]*+))");

    private EdgeListParser() {}

    static boolean isEdgeList(DataFile file) {
        return file.beginning()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .findFirst()
                .filter(EDGE.asMatchPredicate())
                .isPresent();
    }

    /** Fills the tables. The file does not say whether its graph is directed. */
    static void parse(DataFile file, GraphTables tables) {
        Map<String, String> skipped = new LinkedHashMap<>();
        Set<String> nodes = new HashSet<>();
        try (FieldLines lines = new FieldLines(file)) {
            while (lines.next()) {
                if (lines.text().startsWith("#")) {
                    if (lines.text().endsWith("}")) {
                        skipped.putIfAbsent(lines.field(0), lines.place());
                    }
                    continue;
                }
                Matcher edge = EDGE.matcher(lines.text());
                List<String> ends = edge.matches() ? ends(edge.group(1)) : List.of();
                if (ends.size() != 2) {
                    throw lines.error("expected two nodes and their attributes, as in a b {'weight': 12};"
                            + " if names contain spaces, write the file with delimiter=','");
                }
                ends.stream().filter(nodes::add).forEach(node -> tables.node(Map.of(GraphTables.ID, node)));
                tables.link(ends.get(0), ends.get(1), attributes(edge.group(2)), null);
            }
        }
        skipped.keySet().removeIf(word -> !LinkTable.mayBeNode(word, nodes::contains));
        tables.doubtfulComment = skipped.values().stream().findFirst();
    }

    private static List<String> ends(String text) {
        List<String> words =
                WORD.matcher(text).results().map(MatchResult::group).toList();
        return words.size() == 2 ? words : List.of(text.strip().split(" *[\\t,;] *", -1));
    }

    private static Map<String, String> attributes(String text) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (Matcher entry = ATTRIBUTE.matcher(text); entry.find(); ) {
            String value = entry.group(2) != null ? entry.group(2) : entry.group(3);
            attributes.put(entry.group(1), value != null ? value : entry.group(4));
        }
        return attributes;
    }
}
