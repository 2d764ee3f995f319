package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.UnreadGraphs;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A format of graph files whose nodes and links have named attributes. Its parser only fills two tables. Everything
 * else is the same for all such formats, and is done by {@link GraphFile}.
 */
record GraphFormat(
        String id,
        String name,
        String describes,
        Predicate<DataFile> detector,
        BiConsumer<DataFile, GraphTables> parser)
        implements FileFormat {
    static final GraphFormat GML = new GraphFormat(
            "gml",
            "GML",
            "a graph in GML: network graphs of Shadow, maps of the Topology Zoo, exports of NetworkX",
            GmlParser::isGml,
            GmlParser::parse);
    static final GraphFormat GRAPHML = new GraphFormat(
            "graphml",
            "GraphML",
            "a graph in GraphML: maps of the Topology Zoo, topologies of Shadow 1, exports of NetworkX and igraph",
            GraphMlParser::isGraphMl,
            GraphMlParser::parse);
    static final GraphFormat EDGE_LIST = new GraphFormat(
            "edgelist",
            "NetworkX edge list",
            "a graph as NetworkX's write_edgelist writes it, in lines such as a b {'weight': 12}; in ms, and 'weight' needs the setting 'kind'",
            EdgeListParser::isEdgeList,
            EdgeListParser::parse);

    /** Returns the format that reads one graph of a JSON file. */
    static GraphFormat json(JsonGraph graph) {
        return new GraphFormat("json", "node-link JSON", "", file -> true, (file, tables) -> graph.parse(tables));
    }

    /** Returns the format of a file of links, or null if the file is no graph or the settings read it as a table. */
    static @Nullable GraphFormat ofLinks(DataFile file, Selection selection) {
        UnreadGraphs.reject(file);
        String given = selection.format();
        return Stream.of(GRAPHML, EDGE_LIST, GML)
                .filter(format -> given == null ? format.recognises(file) : format.id.equals(given))
                .filter(format -> selection.sheet() == null && !(format.equals(EDGE_LIST) && selection.to() != null))
                .findFirst()
                .or(() -> given == null || given.equals("json")
                        ? JsonGraph.find(file, selection.sheet()).map(GraphFormat::json)
                        : Optional.empty())
                .orElse(null);
    }

    @Override
    public Set<String> settings() {
        return PairListFormat.SETTINGS;
    }

    @Override
    public boolean recognises(DataFile file) {
        return detector.test(file);
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        return new GraphReader(new GraphFile(this, file, options.selection()), options).read();
    }
}
