package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.NamePair;
import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.NumberMeaning;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The links of an overlay network, read from a file that says which peer is connected to which. The file may be a table
 * with one row for each link, an adjacency list, or a graph in a format such as GraphML. Delays and other link costs
 * are not read. A file may hold several overlays, as the simulator's own output {@code wirings.csv} does.
 *
 * @param links the links of each overlay, keyed by the overlay's values in the {@link #SETTING} columns and then in the
 *     columns {@code axes}; a file without these columns has one overlay
 * @param columns the {@link #SETTING} columns that the table has
 * @param axes the names of the further settings that were varied in the experiment that wrote the file
 * @param numbers what the file's numbers stand for, which is known if Egoist wrote it
 * @param declared the nodes that a graph declares, whose names the links use; empty for other files
 * @param statesDirection whether the file says that its links are directed or undirected
 * @param doubt why the direction is unclear, although the file is a graph; empty if it is not
 */
public record LinkFile(
        Path file,
        Map<List<String>, List<Ends>> links,
        List<String> columns,
        List<String> axes,
        NumberMeaning numbers,
        List<Node> declared,
        boolean statesDirection,
        String doubt,
        ReadSummary summary) {
    /**
     * The headings of the columns that say which simulation a link belongs to. Each key of the map {@code links} lists
     * the cells of these columns in this order, with an empty string for a column that the table lacks.
     */
    public static final List<String> SETTING = List.of("policy", "metric", "n", "k", "seed");

    public static final long BYTES_PER_LINK = 320;

    private static final int PREVIEW_ITEMS = 6;

    /**
     * The two ends of a link.
     *
     * @param place the file and line, for error messages
     * @param from the number or name of the peer that owns the link
     * @param to the number or name of its neighbour
     * @param bothWays whether the link is used in both directions
     */
    public record Ends(String place, String from, String to, boolean bothWays) {}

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
        try {
            return read(file, selection, reverses);
        } catch (UnclearLinks unclear) {
            throw unclear.refusal(
                    reading -> read(file, reading, reverses),
                    reading -> hasSettings ? settings(selection, reading) : header(reading),
                    hasSettings && selection.to() == null && Records.isJson(file));
        }
    }

    private static LinkFile read(DataFile file, Selection selection, boolean reverses) {
        GraphFormat graph = GraphFormat.ofLinks(file, selection);
        LinkFile read;
        if (graph != null) {
            read = new GraphFile(graph, file, selection).overlay(reverses);
        } else {
            if (!selection.namesColumns()) {
                NeighbourBlocks.reject(file);
                if (Records.isJson(file)) {
                    JsonRecords.rejectRecordsWithNeighbours(new JsonInput(file));
                }
            }
            boolean adjacency = selection.format() == null
                    ? !selection.namesColumns() && selection.sheet() == null && AdjacencyList.isMarked(file)
                    : selection.format().equals(AdjacencyList.FORMAT);
            read = adjacency ? AdjacencyList.read(file, selection) : LinkTable.read(file, selection, reverses);
        }
        if (read.links.isEmpty()) {
            throw DataException.in(file.path(), "has no links");
        }
        return read;
    }

    /** Returns the settings that the user must add to select one interpretation ({@code reading}) of the file. */
    private static String settings(Selection given, Selection reading) {
        return Stream.of(
                        added("format", given.format(), reading.format()),
                        added("from", given.from(), reading.from()),
                        added("to", given.to(), reading.to()),
                        added("header", given.header(), reading.header()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" and "));
    }

    private static Optional<String> added(String key, @Nullable Object given, @Nullable Object value) {
        return Optional.ofNullable(given == null ? value : null).map(text -> "'" + key + ": " + text + "'");
    }

    /**
     * Describes the header that the user must add to select one interpretation of a file for which no settings can be
     * given.
     */
    private static String header(Selection reading) {
        String header = reading.format() != null
                ? "the header 'node,neighbours'"
                : "the headings 'from' and 'to' for the columns " + Objects.requireNonNullElse(reading.from(), "1")
                        + " and " + Objects.requireNonNullElse(reading.to(), "2");
        return header + (Boolean.TRUE.equals(reading.header()) ? " in place of the first row" : "");
    }

    /**
     * Returns a copy in which names that differ only in case are replaced by their first spelling. This is for callers
     * that do not look the names up in a simulated network. The names that a graph declares are left unchanged.
     */
    public LinkFile spelledAlike() {
        if (!declared.isEmpty()) {
            return this;
        }
        UnaryOperator<String> first = firstSpelling();
        Map<List<String>, List<Ends>> alike = new LinkedHashMap<>();
        links.forEach((overlay, all) -> alike.put(
                overlay,
                all.stream()
                        .map(link -> new Ends(link.place, first.apply(link.from), first.apply(link.to), link.bothWays))
                        .toList()));
        return new LinkFile(file, alike, columns, axes, numbers, declared, statesDirection, doubt, summary);
    }

    /** Returns whether the reverse of every link is listed too. */
    public boolean isSymmetric() {
        return links.values().stream().allMatch(overlay -> {
            Set<NamePair> pairs = overlay.stream()
                    .map(link -> new NamePair(link.from, link.to))
                    .collect(Collectors.toSet());
            return pairs.stream().allMatch(pair -> pairs.contains(pair.reverse()));
        });
    }

    static Map<List<String>, List<Ends>> oneOverlay(List<Ends> links) {
        return links.isEmpty() ? Map.of() : Map.of(Collections.nCopies(SETTING.size(), ""), links);
    }

    private static UnaryOperator<String> firstSpelling() {
        Map<String, String> byKey = new HashMap<>();
        Map<String, String> byName = new HashMap<>();
        return name -> byName.computeIfAbsent(name, any -> byKey.computeIfAbsent(Node.key(name), key -> name));
    }

    /** Returns a line with the first nodes and one with the first links, in which a user can spot a misreading. */
    public List<String> preview() {
        List<Ends> first = links.values().iterator().next();
        Stream<String> nodes = first.stream()
                .flatMap(link -> Stream.of(link.from, link.to))
                .map(declared.isEmpty() ? firstSpelling() : UnaryOperator.identity())
                .distinct();
        return List.of(
                "first nodes: " + some(nodes.map(LinkFile::quoted)),
                "first links: " + some(first.stream().map(link -> quoted(link.from) + " -> " + quoted(link.to))));
    }

    /**
     * Returns the number of links and the first of them, by which a user can tell one interpretation of the file from
     * another.
     */
    String firstLinks() {
        List<Ends> all = links.values().stream().flatMap(List::stream).toList();
        return ErrorWording.count(all.size(), "link") + " ("
                + all.stream()
                        .limit(3)
                        .map(link -> ErrorWording.excerpt(link.from) + " -> " + ErrorWording.excerpt(link.to))
                        .collect(Collectors.joining(", "))
                + (all.size() > 3 ? ", ...)" : ")");
    }

    private static String some(Stream<String> items) {
        return items.limit(PREVIEW_ITEMS).collect(Collectors.joining(", "));
    }

    static String quoted(String name) {
        return "'" + ErrorWording.excerpt(name) + "'";
    }

    /** @param declared the nodes that the file names apart from its links */
    static ReadSummary summary(Map<List<String>, List<Ends>> links, Collection<String> declared) {
        Set<String> nodes = new HashSet<>();
        DoubleStream.Builder degrees = DoubleStream.builder();
        UnaryOperator<String> spelling = firstSpelling();
        long repeated = 0;
        for (List<Ends> overlay : links.values()) {
            Set<NamePair> seen = new HashSet<>();
            Map<String, Integer> owned = new HashMap<>();
            for (Ends link : overlay) {
                String from = spelling.apply(link.from);
                String to = spelling.apply(link.to);
                boolean first = seen.add(new NamePair(from, to));
                repeated += first ? 0 : 1;
                owned.merge(from, first && !from.equals(to) ? 1 : 0, Integer::sum);
                owned.putIfAbsent(to, 0);
            }
            nodes.addAll(owned.keySet());
            owned.values().forEach(degrees::add);
        }
        List<String> unlinked = declared.stream()
                .map(spelling)
                .filter(name -> !nodes.contains(name))
                .distinct()
                .toList();
        unlinked.forEach(name -> degrees.add(0));
        String count =
                ErrorWording.count(links.values().stream().mapToLong(List::size).sum(), "link")
                        + (links.size() > 1 ? " of " + links.size() + " overlays" : "")
                        + (repeated > 0 ? ", including " + repeated + " repeated" : "")
                        + (unlinked.isEmpty()
                                ? ""
                                : "; " + ErrorWording.count(unlinked.size(), "node") + " without a link: "
                                        + ErrorWording.list(unlinked, 3));
        return ReadSummary.ofNodes(
                "links",
                nodes.size() + unlinked.size(),
                unlinked.isEmpty() ? "ends of the links" : "nodes",
                "links per node",
                ValueRange.of(degrees.build().toArray(), ""),
                List.of(count));
    }
}
