package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.LinkDirection;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds and parses a graph in a JSON file: an object with the nodes and a list of links. NetworkX, D3 and NetJSON write
 * it at the top, whereas Cytoscape, JSON Graph Format and many maps put it under a key.
 *
 * @param nodes the key of the nodes; null if the graph only lists its links
 * @param links the key of the links; empty if the graph is one list of nodes and links, as Cytoscape also writes it
 */
record JsonGraph(JsonInput graph, @Nullable String nodes, String links) {
    /** An outline shows the keys of objects up to this depth. */
    private static final int MAX_DEPTH = 3;

    /** The key under which NetworkX's {@code adjacency_data} has a list of links for each node. */
    private static final String ADJACENCY = "adjacency";

    /** The attributes in which a graph, or an object around it, states its direction. graphology uses the last. */
    private static final List<String> DIRECTION =
            List.of("directed", "graph.directed", "data.directed", "options.type");

    /**
     * Returns the graph of a file, if it has one.
     *
     * @param sheet the keys that lead to the graph or to its links, joined by dots; null to find them
     * @throws DataException if the file has several, and the setting does not choose
     */
    static Optional<JsonGraph> find(DataFile file, @Nullable String sheet) {
        JsonInput top = new JsonInput(file);
        if (!file.beginning().stripLeading().startsWith("{")) {
            return JsonInput.isJson(file) && file.beginning().contains("\"data\"") && isMixedList(top, top.outline())
                    ? Optional.of(new JsonGraph(top, "", ""))
                    : Optional.empty();
        }
        List<JsonGraph> all = new ArrayList<>();
        search(top, top.outline(), all);
        all.removeIf(found -> sheet != null && !found.isAt(sheet));
        if (all.size() > 1) {
            throw DataException.choice(
                    file.path(),
                    "is JSON with several graphs",
                    "sheet",
                    all.stream().map(found -> found.graph.keys()).toList());
        }
        return all.stream().findFirst();
    }

    /** A setting that selects only the links reads them as a table, unless that would drop the graph's direction. */
    private boolean isAt(String sheet) {
        return sheet.equals(graph.keys()) || (sheet.equals(graph.at(links).keys()) && direction() != null);
    }

    private static void search(JsonInput input, Object outline, List<JsonGraph> found) {
        Map<String, Object> members = JsonInput.members(outline);
        // Read as a table, a graph with less usual keys would lose the direction that it states.
        int keys = members.containsKey("directed") ? 3 : 2;
        Optional<String> links = Stream.of("links", "edges", "connections")
                .limit(keys)
                .filter(key -> members.get(key) instanceof List<?>)
                .findFirst();
        Optional<String> nodes = Stream.of("nodes", "vertices", "hosts")
                .limit(keys)
                .filter(key -> members.get(key) instanceof List<?> || members.get(key) instanceof Map<?, ?>)
                .findFirst();
        if (links.isPresent()
                && (nodes.isPresent() || members.containsKey("directed"))
                && JsonInput.elements(input.at(links.get()).outline()).stream().allMatch(JsonGraph::isLink)) {
            found.add(new JsonGraph(input, nodes.orElse(null), links.get()));
        } else if (nodes.isPresent() && members.get(ADJACENCY) instanceof List<?> && members.containsKey("directed")) {
            found.add(new JsonGraph(input, nodes.get(), ADJACENCY));
        } else if (isMixedList(input, outline)) {
            found.add(new JsonGraph(input, "", ""));
        } else if (input.path().size() < MAX_DEPTH) {
            members.forEach((key, value) -> search(input.at(key), value, found));
            List<Object> elements = outline instanceof List<?> ? JsonInput.elements(outline) : List.of();
            IntStream.range(0, elements.size())
                    .forEach(index -> search(input.at("" + index), elements.get(index), found));
        }
    }

    /** The whole list is read, because the outline may end before its first link. */
    private static boolean isMixedList(JsonInput input, Object outline) {
        if (!(outline instanceof List<?> elements)
                || elements.isEmpty()
                || !elements.stream().allMatch(each -> JsonInput.members(each).get("data") instanceof Map<?, ?>)) {
            return false;
        }
        Set<Boolean> kinds = new HashSet<>();
        input.forEach((index, element) -> kinds.add(hasEnds(element)));
        return kinds.size() == 2;
    }

    private static boolean hasEnds(Object element) {
        Map<String, Object> data = JsonInput.members(JsonInput.members(element).get("data"));
        return data.containsKey(GraphTables.SOURCE) && data.containsKey(GraphTables.TARGET);
    }

    private static boolean isLink(Object link) {
        return link instanceof Map<?, ?>
                || (link instanceof List<?> ends
                        && ends.size() == 2
                        && ends.stream().allMatch(String.class::isInstance));
    }

    void parse(GraphTables tables) {
        tables.directedByDefault = direction();
        if (links.isEmpty()) {
            graph.forEach((index, element) -> {
                if (hasEnds(element)) {
                    tables.link(attributes(element), null);
                } else {
                    tables.node(attributes(element));
                }
            });
            return;
        }
        // JSON Graph Format is directed by default, and nothing but these keys tells it from an undirected graph of D3.
        if (links.equals("edges") && graph.keys().matches("graph|graphs\\.\\d+")) {
            tables.doubt = "has no key 'directed', without which a graph under the key 'graph' may be directed or not";
        }
        if (nodes != null) {
            boolean keyed = graph.at(nodes).outline() instanceof Map<?, ?>;
            graph.at(nodes).forEach((key, node) -> {
                Map<String, String> attributes =
                        attributes(node instanceof String text ? Map.of(keyed ? "label" : GraphTables.ID, text) : node);
                if (keyed) {
                    tables.node(key, attributes);
                } else {
                    tables.node(attributes);
                }
            });
        }
        if (nodes != null && links.equals(ADJACENCY)) {
            parseAdjacency(graph.at(nodes), tables);
            return;
        }
        graph.at(links).forEach((index, link) -> {
            if (link instanceof List<?> ends && ends.size() == 2) {
                tables.link(String.valueOf(ends.get(0)), String.valueOf(ends.get(1)), Map.of(), null);
            } else {
                tables.link(attributes(link), null);
            }
        });
    }

    private void parseAdjacency(JsonInput listed, GraphTables tables) {
        List<String> ids = new ArrayList<>();
        listed.forEach((index, node) -> ids.add(attributes(node).getOrDefault(GraphTables.ID, "")));
        Set<List<String>> seen = new HashSet<>();
        graph.at(links).forEach((index, neighbours) -> {
            int node = Integer.parseInt(index);
            if (node >= ids.size()) {
                throw DataException.in(graph.file().path(), "has more lists under 'adjacency' than nodes");
            }
            for (Object neighbour : JsonInput.elements(neighbours)) {
                Map<String, String> attributes = attributes(neighbour);
                String target = attributes.getOrDefault(GraphTables.ID, "");
                attributes.remove(GraphTables.ID);
                // An undirected link is listed at both of its ends.
                if (!Boolean.FALSE.equals(tables.directedByDefault) || !seen.contains(List.of(target, ids.get(node)))) {
                    seen.add(List.of(ids.get(node), target));
                    tables.link(ids.get(node), target, attributes, null);
                }
            }
        });
    }

    /** Returns what the graph says about its direction, or else the nearest object around it. */
    private @Nullable Boolean direction() {
        for (int depth = graph.path().size(); depth >= 0; depth--) {
            Map<String, String> stated =
                    JsonTables.flat(new JsonInput(graph.file(), graph.path().subList(0, depth)).outline());
            for (String key : DIRECTION) {
                // In a mixed graph, the undirected links say so themselves.
                String value = stated.getOrDefault(key, "")
                        .replaceFirst("^(directed|mixed)$", "true")
                        .replaceFirst("^undirected$", "false");
                Boolean directed = LinkDirection.truth(value);
                if (directed != null) {
                    return directed;
                }
            }
        }
        return null;
    }

    /** A list of plain values is one attribute, because NetworkX writes positions and the ids of a grid as lists. */
    private static Map<String, String> attributes(Object record) {
        Map<String, String> attributes = JsonTables.flat(record);
        JsonInput.members(record).forEach((key, value) -> {
            if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
                attributes.put(key, list.stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")")));
            }
        });
        return attributes;
    }
}
