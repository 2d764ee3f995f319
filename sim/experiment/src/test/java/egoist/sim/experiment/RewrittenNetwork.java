package egoist.sim.experiment;

import egoist.sim.input.GreatCircle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultDirectedWeightedGraph;
import org.jgrapht.graph.DefaultWeightedEdge;

/**
 * A seeded overlay that writes its hosts as a table with descriptive columns, and its links as the common libraries and
 * editors do. Some hosts have no place.
 */
final class RewrittenNetwork {
    private static final int HOSTS = 10;

    /** @param number an id that says nothing about the host's position in any list */
    record Host(String name, String address, String city, int number, double latitude, double longitude) {
        boolean isPlaced() {
            return !Double.isNaN(latitude);
        }
    }

    private record Link(Host from, Host to, String status) {}

    enum Dialect {
        TABLE_OF_NAMES,
        TABLE_OF_ADDRESSES,
        NETWORKX,
        BY_POSITION,
        BY_ADDRESS,
        UNDER_A_KEY,
        CYTOSCAPE,
        GRAPHOLOGY,
        GRAPHOLOGY_MIXED,
        JSON_GRAPH_1,
        JSON_GRAPH_2,
        IGRAPH,
        YED,
        CYTOSCAPE_FLAT,
        ADJACENCY,
        GEPHI;

        /** Returns the settings that keep the links whose status is not the given word. */
        String settings(String down, boolean directed) {
            String column = switch (this) {
                case CYTOSCAPE, CYTOSCAPE_FLAT -> "data.status";
                case GRAPHOLOGY, GRAPHOLOGY_MIXED -> "attributes.status";
                case JSON_GRAPH_1, JSON_GRAPH_2 -> "metadata.status";
                default -> "status";
            };
            boolean lacksDirection = this == TABLE_OF_NAMES || this == TABLE_OF_ADDRESSES || this == YED;
            return "where: '" + column + "!=" + down + "'" + (lacksDirection && !directed ? ", links: both-ways" : "");
        }
    }

    final boolean directed;
    final List<Host> hosts = new ArrayList<>();

    private final List<Link> links = new ArrayList<>();
    private final Random random;

    RewrittenNetwork(int seed) {
        this.random = new Random(7919L * seed + 1);
        this.directed = random.nextInt(3) == 0;
        List<Integer> numbers =
                shuffled(IntStream.range(100, 100 + HOSTS).boxed().toList());
        List<Integer> unplaced =
                shuffled(IntStream.range(1, HOSTS).boxed().toList()).subList(0, random.nextInt(4));
        for (int host = 0; host < HOSTS; host++) {
            double latitude = unplaced.contains(host) ? Double.NaN : 30 + random.nextInt(3000) / 100.0;
            hosts.add(new Host(
                    "web" + host,
                    "10.0.0." + host,
                    "town" + random.nextInt(2 * HOSTS),
                    numbers.get(host),
                    latitude,
                    1 + random.nextInt(6000) / 100.0));
        }
        for (int host = 0; host < HOSTS; host++) {
            boolean reversed = !directed && random.nextBoolean();
            Host next = hosts.get((host + 1) % HOSTS);
            links.add(reversed ? new Link(next, hosts.get(host), "up") : new Link(hosts.get(host), next, "up"));
            if (host < 4) {
                links.add(new Link(hosts.get(host), hosts.get(host + 2 + random.nextInt(4)), host < 2 ? "down" : "up"));
            }
        }
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }

    /** Returns the mean delay of the shortest paths. A host without a place passes on each link that reaches it. */
    double meanPathMicros() {
        Graph<Host, DefaultWeightedEdge> graph = new DefaultDirectedWeightedGraph<>(DefaultWeightedEdge.class);
        hosts.forEach(graph::addVertex);
        for (Link link : links) {
            if (link.status.equals("up")) {
                graph.addEdge(link.from, link.to);
                graph.addEdge(directed ? link.from : link.to, directed ? link.to : link.from);
            }
        }
        for (Host junction : hosts) {
            if (!junction.isPlaced()) {
                List<Host> after = Graphs.successorListOf(graph, junction);
                Graphs.predecessorListOf(graph, junction).forEach(from -> after.forEach(to -> graph.addEdge(from, to)));
                graph.removeVertex(junction);
            }
        }
        for (DefaultWeightedEdge edge : graph.edgeSet()) {
            Host from = graph.getEdgeSource(edge);
            Host to = graph.getEdgeTarget(edge);
            graph.setEdgeWeight(edge, (double) Math.round(GreatCircle.MICROS_PER_KM
                    * GreatCircle.kilometres(from.latitude, from.longitude, to.latitude, to.longitude)));
        }
        DijkstraShortestPath<Host, DefaultWeightedEdge> paths = new DijkstraShortestPath<>(graph);
        return graph.vertexSet().stream()
                .flatMap(from -> graph.vertexSet().stream()
                        .filter(to -> !to.equals(from))
                        .map(to -> paths.getPathWeight(from, to)))
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }

    /** Returns a table of the hosts, with any heading above their names, and some further columns in any order. */
    String places() {
        record Column(String heading, Function<Host, Object> cell) {}
        List<Column> columns = new ArrayList<>(shuffled(List.of(
                        new Column("city", Host::city),
                        new Column("site", host -> "hall " + host.number % 3),
                        new Column("label", host -> "server no. " + host.number),
                        new Column("gateway", host -> hosts.get(host.number % 2).address),
                        new Column("backup", host -> hosts.get((hosts.indexOf(host) + 1) % HOSTS).name),
                        new Column("rack", host -> "n" + host.number % HOSTS),
                        new Column("floor", host -> (host.number + 3) % HOSTS)))
                .subList(0, random.nextInt(8)));
        String heading = columns.stream().anyMatch(column -> column.heading.equals("backup"))
                ? "name"
                : shuffled(List.of("name", "host", "hostname", "node", "fqdn")).get(0);
        columns.add(new Column(heading, Host::name));
        columns.add(new Column("ip", Host::address));
        columns.add(new Column("lat", host -> host.isPlaced() ? host.latitude : ""));
        columns.add(new Column("lon", host -> host.isPlaced() ? host.longitude : ""));
        List<Column> order = shuffled(columns);
        return Stream.concat(
                        Stream.of(order.stream().map(Column::heading)),
                        shuffled(hosts).stream()
                                .map(host -> order.stream().map(column -> "" + column.cell.apply(host))))
                .map(cells -> cells.collect(Collectors.joining(",", "", "\n")))
                .collect(Collectors.joining());
    }

    /** @param spelling how the file writes the name or address of a host */
    String links(Dialect dialect, Function<String, String> spelling) {
        List<Host> listed = shuffled(hosts);
        Function<Host, String> name = spelling.compose(Host::name);
        Function<Host, String> address = spelling.compose(Host::address);
        Function<Host, String> number = host -> "" + host.number;
        Function<Host, String> position = host -> "" + listed.indexOf(host);
        String edge = "{'source': %s, 'target': %s, 'status': '%s'}";
        String nested = "{'source': '%s', 'target': '%s', 'KEY': {'status': '%s'}}";
        String drawn = "<edge source='n%s' target='n%s'><data key='status'>%s</data>DRAWING</edge>";
        String stated = "'directed': " + directed;
        String text = switch (dialect) {
            case TABLE_OF_NAMES -> "from,to,status\n" + edges("%s,%s,%s", name, "\n") + "\n";
            case TABLE_OF_ADDRESSES -> "from,to,status\n" + edges("%s,%s,%s", address, "\n") + "\n";
            case NETWORKX ->
                "{" + stated + ", 'nodes': [" + nodes(listed, "{'id': %s, 'name': '%s'}", number, name, ",")
                        + "], 'edges': [" + edges(edge, number, ",") + "]}";
            case BY_POSITION ->
                "{" + stated + ", 'nodes': [" + nodes(listed, "{'city': '%s', 'id': '%s'}", Host::city, name, ",")
                        + "], 'links': [" + edges(edge, position, ",") + "]}";
            case BY_ADDRESS ->
                "{" + stated + ", 'nodes': [" + nodes(listed, "{'id': %s, 'net': {'ipv4': '%s'}}", number, address, ",")
                        + "], 'links': [" + edges(edge, number, ",") + "]}";
            case UNDER_A_KEY ->
                "{'version': 1, 'map': {'batadv': {" + stated + ", 'nodes': ["
                        + nodes(listed, "{'id': 'x%s', 'hostname': '%s'}", number, name, ",") + "], 'links': ["
                        + edges(edge, position, ",") + "]}}}";
            case CYTOSCAPE ->
                "{'data': [], " + stated + ", 'elements': {'nodes': ["
                        + nodes(listed, "{'data': {'id': '%s', 'name': '%s'}}", number, name, ",") + "], 'edges': ["
                        + edges("{'data': " + edge + "}", number, ",") + "]}}";
            case CYTOSCAPE_FLAT -> {
                String elements = "[" + nodes(listed, "{'data': {'id': '%s', 'label': '%s'}}", number, name, ",") + ","
                        + edges("{'data': " + edge + "}", number, ",") + "]";
                yield directed ? "{" + stated + ", 'elements': " + elements + "}" : elements;
            }
            case ADJACENCY ->
                "{" + stated + ", 'nodes': [" + nodes(listed, "{'id': %s, 'name': '%s'}", number, name, ",")
                        + "], 'adjacency': ["
                        + listed.stream().map(this::neighbours).collect(Collectors.joining(",")) + "]}";
            case GEPHI ->
                "{'nodes': [" + nodes(listed, "{'id': '%s', 'label': '%s'}", number, name, ",") + "], 'edges': ["
                        + edges(edge.replace("}", ", 'type': '" + (directed ? "D" : "Und") + "irected'}"), number, ",")
                        + "]}";
            case GRAPHOLOGY, GRAPHOLOGY_MIXED -> {
                boolean mixed = dialect == Dialect.GRAPHOLOGY_MIXED;
                String own =
                        nested.replace("'KEY'", (mixed && !directed ? "'undirected': true, " : "") + "'attributes'");
                yield "{'options': {'type': '" + (mixed ? "mixed" : directed ? "directed" : "undirected")
                        + "'}, 'nodes': ["
                        + nodes(listed, "{'key': '%s', 'attributes': {'label': '%s'}}", number, name, ",")
                        + "], 'edges': [" + edges(own, number, ",") + "]}";
            }
            case JSON_GRAPH_1 ->
                "{'graphs': [{'nodes': [" + nodes(listed, "{'id': '%s', 'label': '%s'}", number, name, ",")
                        + "], 'edges': [" + edges(nested.replace("'KEY'", stated + ", 'metadata'"), number, ",")
                        + "]}]}";
            case JSON_GRAPH_2 ->
                "{'graph': {" + stated + ", 'nodes': {" + nodes(listed, "'%s': {'label': '%s'}", number, name, ",")
                        + "}, 'edges': [" + edges(nested.replace("KEY", "metadata"), number, ",") + "]}}";
            case IGRAPH ->
                "<graphml><key id='v' for='node' attr.name='name'/><graph edgedefault='" + (directed ? "" : "un")
                        + "directed'>"
                        + nodes(listed, "<node id='n%s'><data key='v'>%s</data></node>", position, name, "")
                        + edges(drawn.replace("DRAWING", ""), position, "") + "</graph></graphml>";
            case YED ->
                "<graphml xmlns:y='http://www.yworks.com/xml/graphml'><key id='d' for='all' yfiles.type='graphics'/><graph edgedefault='directed'>"
                        + nodes(
                                listed,
                                "<node id='n%s'><data key='d'><y:ShapeNode><y:NodeLabel>%s<y:LabelModel/></y:NodeLabel></y:ShapeNode></data></node>",
                                position,
                                name,
                                "")
                        + edges(
                                drawn.replace(
                                        "DRAWING",
                                        "<data key='d'><y:PolyLineEdge><y:Arrows source='none' target='"
                                                + (directed ? "standard" : "none") + "'/></y:PolyLineEdge></data>"),
                                position,
                                "")
                        + "</graph></graphml>";
        };
        return text.replace('\'', '"');
    }

    private String neighbours(Host host) {
        return links.stream()
                .filter(link -> link.from.equals(host) || (!directed && link.to.equals(host)))
                .map(link -> "{'status': '%s', 'id': %d}"
                        .formatted(link.status, (link.from.equals(host) ? link.to : link.from).number))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String nodes(
            List<Host> listed,
            String form,
            Function<Host, String> first,
            Function<Host, String> second,
            String separator) {
        return listed.stream()
                .map(host -> form.formatted(first.apply(host), second.apply(host)))
                .collect(Collectors.joining(separator));
    }

    private String edges(String form, Function<Host, String> end, String separator) {
        return shuffled(links).stream()
                .map(link -> form.formatted(end.apply(link.from), end.apply(link.to), link.status))
                .collect(Collectors.joining(separator));
    }
}
