package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.input.DataException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A streaming parser for GraphML, an XML format for graphs. Nested graphs are flattened. Of the drawing
 * instructions inside an attribute's value, only yEd's labels and arrows are read. Unlike the importer of the JGraphT library, this parser
 * respects the default values of attributes and the direction of each individual edge.
 */
final class GraphMlParser {
    private static final int MAX_KEYS = 1_000;

    /** Marks the data of an edge that is not drawn with just one arrow at its target. */
    private static final String UNUSUAL_ARROWS = "<arrows>";

    private static final String BOTH_ARROWS = "both";

    /** A declared attribute; {@code domain} is the element that it applies to, or "all". */
    private record Key(String name, String domain, boolean isDrawing) {}

    private final XmlInput xml;
    private final GraphTables tables;
    private final Map<String, Key> keys = new HashMap<>();
    private final Map<Key, String> defaults = new LinkedHashMap<>();
    private int nodes;

    private GraphMlParser(XmlInput xml, GraphTables tables) {
        this.xml = xml;
        this.tables = tables;
    }

    static boolean isGraphMl(DataFile file) {
        return file.beginning().stripLeading().startsWith("<")
                && file.beginning().contains("<graphml");
    }

    /** @throws DataException if the file is not valid GraphML */
    static void parse(DataFile file, GraphTables tables) {
        try (XmlInput xml = new XmlInput(file)) {
            if (xml.nextChild()) {
                new GraphMlParser(xml, tables).children(null);
            }
        }
    }

    /**
     * Parses the children of the current element and returns its data.
     *
     * @param directed the default direction of the enclosing graph; null if it specifies none
     */
    private Map<String, String> children(@Nullable Boolean directed) {
        Map<String, String> data = new LinkedHashMap<>();
        while (xml.nextChild()) {
            switch (xml.name()) {
                case "key" -> key();
                case "graph" -> {
                    String direction = xml.attribute("edgedefault");
                    children(direction == null ? null : direction.equals("directed"));
                }
                case "node" -> node(directed);
                case "edge" -> edge(directed);
                case "data" -> data(data);
                case "hyperedge" ->
                    throw xml.error("hyperedges are not supported; replace each by a node and ordinary edges");
                default -> xml.text();
            }
        }
        return data;
    }

    private void node(@Nullable Boolean directed) {
        String id = xml.required("id");
        boolean isBox = xml.attribute("yfiles.foldertype") != null;
        int before = nodes++;
        tables.node(id, withDefaults("node", children(directed)));
        if (isBox || nodes > before + 1) {
            tables.containers.add(id);
        }
    }

    private void key() {
        String id = xml.required("id");
        Key key = new Key(
                Objects.requireNonNullElse(xml.attribute("attr.name"), id),
                Objects.requireNonNullElse(xml.attribute("for"), "all"),
                xml.attribute("yfiles.type") != null);
        keys.put(id, key);
        if (keys.size() > MAX_KEYS || defaults.size() > MAX_KEYS) {
            throw xml.error("declares more than " + MAX_KEYS + " keys");
        }
        while (xml.nextChild()) {
            boolean isDefault = xml.name().equals("default");
            String text = xml.text();
            if (isDefault) {
                defaults.put(key, text);
            }
        }
    }

    private void data(Map<String, String> data) {
        String id = xml.required("key");
        Key key = keys.get(id);
        if (key != null && key.isDrawing) {
            drawing(data);
            return;
        }
        String text = xml.text();
        if (!text.isEmpty() && data.size() < MAX_KEYS) {
            data.put(key == null ? id : key.name, text);
        }
    }

    private void drawing(Map<String, String> data) {
        while (xml.nextChild()) {
            if (xml.name().equals("NodeLabel")) {
                String label = xml.text();
                data.merge("label", label, (first, later) -> first.isEmpty() ? later : first);
            } else {
                if (xml.name().equals("Arrows")
                        && ("none".equals(xml.attribute("target")) || !"none".equals(xml.attribute("source")))) {
                    boolean both = !"none".equals(xml.attribute("target")) && xml.attribute("source") != null;
                    data.put(UNUSUAL_ARROWS, both ? BOTH_ARROWS : "");
                }
                drawing(data);
            }
        }
    }

    private void edge(@Nullable Boolean directedByDefault) {
        String source = xml.required("source");
        String target = xml.required("target");
        String own = xml.attribute("directed");
        Boolean directed =
                own == null ? directedByDefault : Boolean.valueOf(own.equalsIgnoreCase("true") || own.equals("1"));
        Map<String, String> data = withDefaults("edge", children(directedByDefault));
        String arrows = data.remove(UNUSUAL_ARROWS);
        if (own == null && BOTH_ARROWS.equals(arrows)) {
            directed = false;
        } else if (arrows != null && own == null && Boolean.TRUE.equals(directed)) {
            tables.doubt = GraphTables.NO_ARROWS;
            directed = null;
        }
        tables.link(source, target, data, directed);
    }

    private Map<String, String> withDefaults(String element, Map<String, String> data) {
        defaults.forEach((key, text) -> {
            if (key.domain.equals(element) || key.domain.equals("all")) {
                data.putIfAbsent(key.name, text);
            }
        });
        return data;
    }
}
