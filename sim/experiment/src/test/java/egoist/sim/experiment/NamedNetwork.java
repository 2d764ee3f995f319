package egoist.sim.experiment;

import static org.junit.jupiter.api.Assertions.fail;

import egoist.sim.input.GreatCircle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DefaultWeightedEdge;
import org.jgrapht.graph.SimpleWeightedGraph;

/**
 * A seeded network with repeated labels, an island, links that are marked as down, and outages. It writes itself in each
 * format with shuffled rows and swapped ends.
 */
final class NamedNetwork {
    static final int MAIN = 12;

    /** The Unix time at which the log begins, and the seconds after which the hosts of {@link #failing} fail. */
    private static final long BEGIN = 1_772_366_400;

    private static final int FAILURE = 25;

    record Host(String id, String label, double latitude, double longitude) {}

    record Link(Host from, Host to, boolean up) {
        long micros() {
            return Math.round(GreatCircle.MICROS_PER_KM
                    * GreatCircle.kilometres(from.latitude, from.longitude, to.latitude, to.longitude));
        }

        String status() {
            return up ? "up" : "down";
        }
    }

    enum Format {
        GML,
        GRAPHML,
        NETWORKX_JSON,
        NETJSON,
        MESHVIEWER,
        LIGHTNING,
        EDGE_LIST,
        CSV,
        JSON_LINES,
        MARKDOWN;

        boolean hasLabels() {
            return compareTo(LIGHTNING) <= 0;
        }

        /** Returns the condition that keeps the links which are up. */
        String where() {
            return switch (this) {
                case NETJSON -> "properties.status=up";
                case LIGHTNING -> "node1_policy.disabled!=true";
                case CSV -> "status=up|planned";
                default -> "status!=down";
            };
        }
    }

    /** The hosts of the main part, and then the two of the island. */
    final List<Host> hosts = new ArrayList<>();

    final List<Link> links = new ArrayList<>();

    /** The hosts of the main part that fail and stay down. The first has a repeated label. */
    final List<Host> failing;

    private final Random random;

    NamedNetwork(long seed, boolean numbered) {
        this.random = new Random(seed);
        List<Integer> numbers = shuffled(IntStream.range(0, MAIN + 2).boxed().toList());
        for (int host = 0; host < MAIN + 2; host++) {
            hosts.add(new Host(
                    (numbered ? "" : "c0ffee") + numbers.get(host),
                    host < 3 ? "router" : "site" + host,
                    40 + random.nextInt(15_000) / 1000.0,
                    random.nextInt(25_000) / 1000.0));
        }
        for (int host = 1; host < MAIN; host++) {
            int parent = random.nextInt(host);
            links.add(new Link(hosts.get(host), hosts.get(parent), true));
            int other = random.nextInt(host);
            if (other != parent) {
                links.add(new Link(hosts.get(host), hosts.get(other), host % 2 == 0));
            }
        }
        links.add(new Link(hosts.get(MAIN), hosts.get(MAIN + 1), true));
        links.add(new Link(hosts.get(MAIN), hosts.get(0), false));
        this.failing = List.of(hosts.get(random.nextInt(3)), hosts.get(3 + random.nextInt(MAIN - 3)));
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }

    /** Fills a template for each host, with its id, label, latitude and longitude. */
    private String nodes(String template, String separator) {
        return shuffled(hosts).stream()
                .map(host -> template.formatted(host.id, host.label, host.latitude, host.longitude))
                .collect(Collectors.joining(separator));
    }

    /** Fills a template for each link, with its ends, delay and status, and whether it is down. */
    private String links(String template, String separator) {
        return shuffled(links).stream()
                .map(link -> random.nextBoolean() ? link : new Link(link.to, link.from, link.up))
                .map(link -> template.formatted(link.from.id, link.to.id, link.micros(), link.status(), !link.up))
                .collect(Collectors.joining(separator));
    }

    private String json(String node, String member, String link) {
        return ("{'" + member + "': [" + links(link, ",\n") + "],\n'nodes': [" + nodes(node, ",\n") + "]}")
                .replace('\'', '"');
    }

    String text(Format format) {
        return switch (format) {
            case GML ->
                "graph [\n" + nodes("node [ id \"%s\" label \"%s\" site [ lat %s lon %s ] ]\n", "")
                        + links("edge [ source \"%s\" target \"%s\" status \"%4$s\" ]\n", "") + "]\n";
            case GRAPHML ->
                "<graphml><graph edgedefault='undirected'>\n"
                        + links(
                                "<edge source='%s' target='%s'><data key='delay'>%s us</data><data key='status'>%s</data></edge>",
                                "\n")
                        + nodes("<node id='%s'><data key='label'>%s</data></node>", "\n")
                        + "</graph></graphml>\n";
            case NETWORKX_JSON ->
                json(
                        "{'name': '%2$s', 'id': '%1$s'}",
                        "edges", "{'delay_us': %3$s, 'status': '%4$s', 'target': '%1$s', 'source': '%2$s'}");
            case NETJSON ->
                json(
                        "{'id': '%s', 'properties': {'hostname': '%s', 'location': {'lat': %s, 'lng': %s}}}",
                        "links", "{'source': '%s', 'target': '%s', 'cost': 1, 'properties': {'status': '%4$s'}}");
            case MESHVIEWER ->
                json(
                        "{'hostname': '%2$s', 'clients': 3, 'node_id': '%1$s', 'location': {'longitude': %4$s, 'latitude': %3$s}}",
                        "links",
                        "{'type': 'wifi', 'source': '%s', 'target': '%s', 'source_tq': 0.9, 'status': '%4$s'}");
            case LIGHTNING ->
                json(
                        "{'pub_key': '%s', 'alias': '%s', 'addresses': []}",
                        "edges",
                        "{'node1_pub': '%s', 'node2_pub': '%s', 'delay_us': '%s', 'node1_policy': {'disabled': %5$s}}");
            case EDGE_LIST -> links("%s %s {'delay_us': %s, 'status': '%s'}\n", "");
            case CSV -> "status,to,delay_us,from\n" + links("%4$s,%1$s,%3$s,%2$s\n", "");
            case JSON_LINES ->
                links("{'src': '%s', 'dst': '%s', 'delay': '%s us', 'status': '%s'}\n", "")
                        .replace('\'', '"');
            case MARKDOWN ->
                "| from | to | delay_us | status |\n| --- | --- | --- | --- |\n" + links("| %s | %s | %s | %s |\n", "");
        };
    }

    /**
     * Returns a log in one of three layouts. It begins with an outage on the island.
     *
     * @param byLabel whether a host whose label is unique is called by it
     */
    String outages(int layout, boolean byLabel) {
        List<String> rows = new ArrayList<>();
        for (Host host :
                Stream.concat(failing.stream(), Stream.of(hosts.get(MAIN))).toList()) {
            String name = byLabel && !host.label.equals("router") ? host.label : host.id;
            long start = BEGIN + (failing.contains(host) ? FAILURE : 0);
            rows.add(
                    switch (layout) {
                        case 0 -> Instant.ofEpochSecond(start + 900) + "," + name + "," + Instant.ofEpochSecond(start);
                        case 1 -> "{\"host\": \"" + name + "\", \"event\": \"down\", \"time\": " + start + "000000}";
                        default -> name + ";" + start + ";" + (start + 900) + ";offline";
                    });
        }
        return List.of("outage_end,host,outage_start\n", "", "node;start;end;state\n")
                        .get(layout)
                + String.join("\n", shuffled(rows));
    }

    /** Returns the host that has a name in a simulated network. */
    Host named(String name) {
        return hosts.stream()
                .filter(host -> List.of(host.id, host.label, host.label + " (" + host.id + ")")
                        .contains(name))
                .reduce((one, other) -> fail("several hosts are called " + name))
                .orElseThrow();
    }

    List<Link> workingLinks() {
        return links.stream()
                .filter(link -> link.up && hosts.indexOf(link.from) < MAIN)
                .toList();
    }

    /** Returns the mean delay in microseconds between the hosts of the main part, as JGraphT's Dijkstra finds it. */
    double meanPathMicros() {
        Graph<Host, DefaultWeightedEdge> graph = new SimpleWeightedGraph<>(DefaultWeightedEdge.class);
        workingLinks().forEach(link -> Graphs.addEdgeWithVertices(graph, link.from, link.to, (double) link.micros()));
        DijkstraShortestPath<Host, DefaultWeightedEdge> paths = new DijkstraShortestPath<>(graph);
        return graph.vertexSet().stream()
                        .flatMapToDouble(
                                from -> graph.vertexSet().stream().mapToDouble(to -> paths.getPathWeight(from, to)))
                        .sum()
                / (MAIN * (MAIN - 1));
    }
}
