package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.LinkDirection;
import egoist.sim.data.Table;
import egoist.sim.data.TableBuilder;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the parser of a graph file finds, as a table of nodes and a table of links. Each attribute becomes a
 * column, and a nested one gets a dotted name such as {@code location.latitude}. A link may precede its nodes.
 */
final class GraphTables {
    static final String ID = "id";
    static final String SOURCE = "source";
    static final String TARGET = "target";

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

    /** The ids of the boxes that only group other nodes. */
    final Set<String> containers = new HashSet<>();

    private final BitSet directed = new BitSet();
    private final BitSet undirected = new BitSet();
    private int count;

    GraphTables(DataFile file) {
        this.nodes = new TableBuilder(file);
        this.links = new TableBuilder(file);
    }

    void node(Map<String, String> attributes) {
        // Cytoscape names the box around a node.
        if (!attributes.getOrDefault("data.parent", "").isEmpty()) {
            containers.add(attributes.get("data.parent"));
        }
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
        Boolean isDirected = stated != null ? stated : LinkDirection.isDirected(attributes);
        if (stated == null
                && attributes.entrySet().stream()
                        .anyMatch(each -> LinkDirection.marksTwoWay(each.getKey(), each.getValue()))) {
            directedByDefault = Objects.requireNonNullElse(directedByDefault, true);
        }
        if (isDirected != null) {
            (isDirected ? directed : undirected).set(count);
        }
        count++;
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
