package egoist.sim.data;

import egoist.sim.input.DataException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Refuses the forms of graphs that no reader understands, by their names. They would otherwise be taken for tables, whose
 * labels and attributes become nodes, and whose two-way links become one-way.
 */
public final class UnreadGraphs {
    /** Matches the beginning of a graph of Graphviz, after any comments. */
    private static final Pattern DOT = Pattern.compile(
            "(?is)(\\s++|(//|#)[^\\n]*+|/\\*.*?\\*/)*+(strict\\s++)?(di)?graph(\\s++(\"[^\"]*+\"|\\w++))?\\s*+\\{(?!'|}\\s*+\\S)");

    private static final Map<String, Pattern> OTHERS = Map.of(
            "Pajek's format", Pattern.compile("(?i)(\\s++|%[^\\n]*+)*+\\*(network|vertices)\\s"),
            "GDF", Pattern.compile("(?i)\\s*+nodedef>"),
            "GEXF", Pattern.compile("\\s*+(<[?!][^>]*+>\\s*+)*+<gexf\\b"));

    private UnreadGraphs() {}

    /** @throws DataException if the file has such a form */
    public static void reject(DataFile file) {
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
}
