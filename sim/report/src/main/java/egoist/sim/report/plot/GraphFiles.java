package egoist.sim.report.plot;

import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.figure.PeerPositions;
import egoist.sim.report.results.Link;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jgrapht.Graph;
import org.jgrapht.graph.SimpleDirectedGraph;
import org.jgrapht.nio.Attribute;
import org.jgrapht.nio.AttributeType;
import org.jgrapht.nio.DefaultAttribute;
import org.jgrapht.nio.graphml.GraphMLExporter;
import org.jgrapht.nio.graphml.GraphMLExporter.AttributeCategory;

/**
 * Exports simulated overlays as GraphML files, for graph analysis tools. Each node has the peer's id, location and
 * group, and each edge has the link's cost.
 */
final class GraphFiles {
    /** A directed edge. It includes its source, so that equal links from different peers remain distinct. */
    private record Edge(int from, Link link) {}

    private GraphFiles() {}

    /**
     * Writes one file per topology and returns the files.
     *
     * @param epoch the epoch whose links are written, or {@link PlotFiles.Choice#END} for the final links
     */
    static List<Path> write(List<OverlayLinks> topologies, Path directory, int epoch) throws IOException {
        Files.createDirectories(directory);
        List<Path> files = new ArrayList<>();
        FileNames names = new FileNames();
        for (OverlayLinks topology : topologies) {
            Map<String, String> at = PlotSettings.of(
                    topology.treatment().setting(), topology.treatment().policy());
            at.put("seed", Integer.toString(topology.placement().seed()));
            Path file = directory.resolve(
                    names.unique(PlotSettings.fileName("links", at)) + "." + PlotFiles.Format.GRAPHML);
            try (Writer writer = Files.newBufferedWriter(file)) {
                Map<Integer, List<Link>> links =
                        epoch == PlotFiles.Choice.END ? topology.linksAtEnd() : topology.linksAfter(epoch);
                exporter(topology.placement(), !topology.isFromHistory())
                        .exportGraph(graph(topology.placement().peers(), links), writer);
            }
            files.add(file);
        }
        return files;
    }

    /** Builds a directed graph, in which a two-way link is two edges. */
    private static Graph<Integer, Edge> graph(int peers, Map<Integer, List<Link>> links) {
        Graph<Integer, Edge> graph = new SimpleDirectedGraph<>(Edge.class);
        for (int peer = 0; peer < peers; peer++) {
            graph.addVertex(peer);
        }
        links.forEach((peer, own) -> own.forEach(link -> graph.addEdge(peer, link.neighbour(), new Edge(peer, link))));
        return graph;
    }

    private static GraphMLExporter<Integer, Edge> exporter(PeerPositions placement, boolean knowsDonated) {
        GraphMLExporter<Integer, Edge> exporter = new GraphMLExporter<>(String::valueOf);
        exporter.registerAttribute("label", AttributeCategory.NODE, AttributeType.STRING);
        exporter.registerAttribute("cost", AttributeCategory.EDGE, AttributeType.DOUBLE);
        exporter.registerAttribute("donated", AttributeCategory.EDGE, AttributeType.BOOLEAN);
        boolean earth = placement.kind() == PeerPositions.Kind.GEO;
        if (earth) {
            exporter.registerAttribute("latitude", AttributeCategory.NODE, AttributeType.DOUBLE);
            exporter.registerAttribute("longitude", AttributeCategory.NODE, AttributeType.DOUBLE);
        }
        if (!placement.groups().isEmpty()) {
            exporter.registerAttribute("group", AttributeCategory.NODE, AttributeType.STRING);
        }
        exporter.setVertexAttributeProvider(peer -> {
            Map<String, Attribute> about = new LinkedHashMap<>();
            String name = placement.names().get(peer);
            if (!name.isEmpty()) {
                about.put("label", DefaultAttribute.createAttribute(name));
            }
            if (!placement.groups().isEmpty()) {
                about.put(
                        "group",
                        DefaultAttribute.createAttribute(placement.groups().get(peer)));
            }
            if (earth) {
                about.put(
                        "latitude",
                        DefaultAttribute.createAttribute(placement.ys().get(peer)));
                about.put(
                        "longitude",
                        DefaultAttribute.createAttribute(placement.xs().get(peer)));
            }
            return about;
        });
        exporter.setEdgeAttributeProvider(edge -> {
            Map<String, Attribute> about = new LinkedHashMap<>();
            if (!Double.isNaN(edge.link.cost())) {
                about.put("cost", DefaultAttribute.createAttribute(edge.link.cost()));
            }
            if (knowsDonated) {
                about.put("donated", DefaultAttribute.createAttribute(edge.link.donated()));
            }
            return about;
        });
        return exporter;
    }
}
