package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import egoist.sim.data.TableBuilder;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the parser of a graph file finds, as a table of nodes and a table of links. Each attribute becomes a
 * column, and a nested one gets a dotted name such as {@code location.latitude}. A link may precede its nodes.
 */
final class GraphTables {
    static final String ID = "id";
    static final String SOURCE = "source";
    static final String TARGET = "target";

    /** The attributes in which a link states its own direction, as in JSON Graph Format and graphology. */
    static final String DIRECTED = "directed";

    static final String UNDIRECTED = "undirected";

    /** The doubt about a drawing of yEd, which declares every graph directed. */
    static final String NO_ARROWS =
            "declares its graph directed, but draws some links without one arrow at their target";

    final TableBuilder nodes;
    final TableBuilder links;

    /** Whether the links that do not say so themselves are directed; null if the file does not say. */
    @Nullable
    Boolean directedByDefault;

    /** Why the direction of the links that have none is unclear; empty if nothing casts doubt on the default. */
    String doubt = "";

    /** The file and line of a comment that may also be a link of a node with a name such as {@code #a}. */
    Optional<String> doubtfulComment = Optional.empty();

    private final BitSet directed = new BitSet();
    private final BitSet undirected = new BitSet();
    private int count;

    GraphTables(DataFile file) {
        this.nodes = new TableBuilder(file);
        this.links = new TableBuilder(file);
    }

    void node(Map<String, String> attributes) {
        // An empty row would be skipped, but links may refer to nodes by their positions.
        nodes.add(attributes.values().stream().allMatch(String::isBlank) ? Map.of("", "-") : attributes);
    }

    void node(String id, Map<String, String> attributes) {
        // igraph keeps the ids that a graph had before as an attribute.
        String earlier = attributes.put(ID, id);
        if (earlier != null) {
            attributes.put("data." + ID, earlier);
        }
        node(attributes);
    }

    void link(String source, String target, Map<String, String> attributes, @Nullable Boolean isDirected) {
        Map<String, String> row = new LinkedHashMap<>();
        row.put(SOURCE, source);
        row.put(TARGET, target);
        attributes.forEach(row::putIfAbsent);
        link(row, isDirected);
    }

    /** @param stated null if an attribute of the link or the default of the graph applies */
    void link(Map<String, String> attributes, @Nullable Boolean stated) {
        links.add(attributes);
        Boolean isDirected = stated != null ? stated : truth(attributes.getOrDefault(DIRECTED, ""));
        Boolean isUndirected = stated != null ? null : truth(attributes.getOrDefault(UNDIRECTED, ""));
        if (isUndirected != null) {
            isDirected = !isUndirected;
            // Only a graph that is otherwise directed marks its undirected links.
            directedByDefault = Objects.requireNonNullElse(directedByDefault, true);
        }
        // Gephi states the direction as the type of a link.
        String type = attributes.getOrDefault("type", attributes.getOrDefault("Type", ""));
        if (isDirected == null && (type.equalsIgnoreCase(DIRECTED) || type.equalsIgnoreCase(UNDIRECTED))) {
            isDirected = type.equalsIgnoreCase(DIRECTED);
        }
        if (isDirected != null) {
            (isDirected ? directed : undirected).set(count);
        }
        count++;
    }

    /** Returns the value of a flag, or null if the text is none. */
    static @Nullable Boolean truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> null;
        };
    }

    /** Returns whether a row of the table of links is directed, or null if the file does not say. */
    @Nullable
    Boolean isDirected(Table.Row link) {
        int index = link.line() - 2;
        return (directed.get(index) || undirected.get(index))
                ? Boolean.valueOf(directed.get(index))
                : directedByDefault;
    }
}
