package egoist.sim.data;

import egoist.config.internal.Messages;
import egoist.protocol.annotation.Internal;
import egoist.sim.data.internal.Numbers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The links between peers in a file, without costs. The file is a table with one row for each link, such as a run's
 * {@code wirings.csv} or the edge list of a crawl, an adjacency list, or a graph.
 *
 * @param links grouped by the values of the {@link #SETTING} columns and then of {@code axes}; a graph, or a table
 *     without these columns, has one group
 * @param columns the {@link #SETTING} columns that the table has
 * @param axes the swept settings of the run that wrote the file
 * @param numbers what the file's numbers stand for, which is known if Egoist wrote it
 * @hidden
 */
@Internal
public record LinkFile(
        Path file,
        Map<List<String>, List<Ends>> links,
        List<String> columns,
        List<String> axes,
        Numbers numbers,
        Understood understood) {
    /**
     * The headings of the columns that say which simulation run a link belongs to. Each key of the map {@code links}
     * lists the cells of these columns in this order, with an empty string for a column that the table lacks.
     */
    public static final List<String> SETTING = List.of("policy", "metric", "n", "k", "seed");

    static final long BYTES_PER_LINK = 320;

    private static final int PREVIEW_ITEMS = 6;

    /**
     * The two ends of a link.
     *
     * @param place the file and line, for error messages
     * @param from the number or name of the peer that owns the link
     * @param to the number or name of its neighbour
     * @param bothWays whether the link is used in both directions
     * @hidden
     */
    @Internal
    public record Ends(String place, String from, String to, boolean bothWays) {}

    /** Creates the links of a file that no run with a sweep wrote. */
    public LinkFile(Path file, Map<List<String>, List<Ends>> links, List<String> columns) {
        this(file, links, columns, List.of(), Numbers.AUTO, understood(links));
    }

    /**
     * Reads a file for which the user can give no settings.
     *
     * @throws DataException if the file is malformed or has no links
     */
    public static LinkFile read(Path path) {
        return read(path, Selection.AUTO, false, true);
    }

    /**
     * Reads the selected format, columns and rows.
     *
     * @throws DataException if the file is malformed or has no links
     */
    public static LinkFile read(Path path, Selection selection) {
        return read(path, selection, true, true);
    }

    /** Reads links that will all be used in both directions, so that a table's undirected links need no reverse. */
    public static LinkFile readTwoWay(Path path, Selection selection) {
        return read(path, selection, true, false);
    }

    private static LinkFile read(Path path, Selection selection, boolean hasSettings, boolean reverses) {
        DataFile file = Records.open(path, selection);
        LinkFile graph = LinkGraph.read(file, selection);
        if (graph == null && !selection.namesColumns()) {
            NeighbourBlocks.reject(file);
        }
        graph = graph != null ? graph : AdjacencyList.read(file, selection);
        LinkFile read = graph != null ? graph : LinkTable.read(file, selection, hasSettings, reverses);
        if (read.links.isEmpty()) {
            throw DataException.in(path, "has no links");
        }
        return read;
    }

    static LinkFile ofOneOverlay(DataFile file, List<Ends> links, Numbers numbers, String format) {
        Map<List<String>, List<Ends>> all = links.isEmpty() ? Map.of() : Map.of(List.of("", "", "", "", ""), links);
        return new LinkFile(
                file.path(),
                all,
                List.of(),
                List.of(),
                numbers,
                understood(all).withChoices(ReadChoices.NONE.withFormat(format)));
    }

    /** Describes how the file was read. */
    public FileSummary summary() {
        return new FileSummary(file, understood);
    }

    /** Returns a line with the first nodes and one with the first links, in which a user can spot a misreading. */
    public List<String> preview() {
        List<Ends> first = links.values().iterator().next();
        Stream<String> nodes =
                first.stream().flatMap(link -> Stream.of(link.from, link.to)).distinct();
        return List.of(
                "first nodes: " + some(nodes.map(LinkFile::quoted)),
                "first links: " + some(first.stream().map(link -> quoted(link.from) + " -> " + quoted(link.to))));
    }

    private static String some(Stream<String> items) {
        return items.limit(PREVIEW_ITEMS).collect(Collectors.joining(", "));
    }

    private static String quoted(String name) {
        return "'" + Messages.excerpt(name) + "'";
    }

    static Understood understood(Map<List<String>, List<Ends>> links) {
        Set<String> nodes = new HashSet<>();
        DoubleStream.Builder degrees = DoubleStream.builder();
        long repeated = 0;
        for (List<Ends> overlay : links.values()) {
            Set<Map.Entry<String, String>> seen = new HashSet<>();
            Map<String, Integer> owned = new HashMap<>();
            for (Ends link : overlay) {
                boolean first = seen.add(Map.entry(link.from, link.to));
                repeated += first ? 0 : 1;
                owned.merge(link.from, first && !link.from.equals(link.to) ? 1 : 0, Integer::sum);
                owned.putIfAbsent(link.to, 0);
            }
            nodes.addAll(owned.keySet());
            owned.values().forEach(degrees::add);
        }
        String count =
                Messages.count(links.values().stream().mapToLong(List::size).sum(), "link")
                        + (links.size() > 1 ? " of " + links.size() + " overlays" : "")
                        + (repeated > 0 ? ", including " + repeated + " repeated" : "");
        return Understood.ofNodes(
                "links",
                nodes.size(),
                "ends of the links",
                "links per node",
                Spread.of(degrees.build().toArray(), ""),
                List.of(count));
    }
}
