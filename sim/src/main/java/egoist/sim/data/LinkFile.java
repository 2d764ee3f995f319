package egoist.sim.data;

import egoist.protocol.annotation.Internal;
import egoist.sim.data.internal.HeapLimit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The links between peers in a file, without costs. The file is a table with one row for each link, such as a run's
 * {@code wirings.csv}, or a graph in GraphML.
 *
 * @param links grouped by the values of the {@link #SETTING} columns; a graph, or a table without these columns, has
 *     one group
 * @param columns the {@link #SETTING} columns that the table has
 * @hidden
 */
@Internal
public record LinkFile(Path file, Map<List<String>, List<Ends>> links, List<String> columns) {
    /**
     * The headings of the columns that say which simulation run a link belongs to. Each key of the map {@code links}
     * lists the cells of these columns in this order, with an empty string for a column that the table lacks.
     */
    public static final List<String> SETTING = List.of("policy", "metric", "n", "k", "seed");

    private static final Set<String> FROM = Set.of("peer", "from", "source", "src");
    private static final Set<String> TO = Set.of("neighbour", "neighbor", "to", "target", "dst", "destination");
    private static final int MAX_TITLE_ROWS = 20;
    private static final int BYTES_PER_LINK = 250;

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
    public record Ends(String place, String from, String to, boolean bothWays) {
        private Ends(String place, String from, String to) {
            this(place, from, to, false);
        }
    }

    /**
     * @throws DataException if the file is malformed or has no links
     */
    public static LinkFile read(Path path) {
        DataFile file = DataFile.of(path);
        if (file.isFolder()) {
            throw DataException.in(path, "is a directory, not a file of links");
        }
        LinkFile read = GraphMlParser.isGraphMl(file) ? graph(file) : table(file);
        if (read.links.isEmpty()) {
            throw DataException.in(path, "has no links");
        }
        return read;
    }

    private static LinkFile table(DataFile file) {
        try (Table table = new Table(file)) {
            List<String> titles = List.of();
            for (int i = 0; i < MAX_TITLE_ROWS; i++) {
                Table.Row row = table.next();
                if (row == null) {
                    break;
                }
                titles = row.cells().stream()
                        .map(cell -> cell.strip().toLowerCase(Locale.ROOT))
                        .toList();
                if (column(titles, FROM) >= 0 && column(titles, TO) >= 0) {
                    return new LinkFile(
                            file.path(),
                            rows(file, table, titles),
                            SETTING.stream().filter(titles::contains).toList());
                }
            }
        }
        throw DataException.in(
                file.path(),
                "is not a table of links: its header must name the two ends of a link, like peer,neighbour or from,to;"
                        + " graphs are read as GraphML");
    }

    private static int column(List<String> titles, Set<String> names) {
        for (int i = 0; i < titles.size(); i++) {
            if (names.contains(titles.get(i))) {
                return i;
            }
        }
        return -1;
    }

    private static Map<List<String>, List<Ends>> rows(DataFile file, Table table, List<String> titles) {
        int from = column(titles, FROM);
        int to = column(titles, TO);
        int back = titles.indexOf("back_cost");
        List<Integer> setting = SETTING.stream().map(titles::indexOf).toList();
        Map<List<String>, List<Ends>> links = new LinkedHashMap<>();
        long count = 0;
        for (Table.Row row = table.next(); row != null; row = table.next()) {
            HeapLimit.require(file.path(), BYTES_PER_LINK * ++count);
            String place = file.path() + ":" + row.line();
            String one = row.text(from).strip();
            String other = row.text(to).strip();
            if (one.isEmpty() || other.isEmpty()) {
                throw new DataException(place + ": a link needs two ends; one is empty");
            }
            List<String> of = new ArrayList<>();
            for (int column : setting) {
                of.add(column < 0 ? "" : row.text(column).strip());
            }
            boolean bothWays = back >= 0 && !row.text(back).isBlank();
            links.computeIfAbsent(of, any -> new ArrayList<>()).add(new Ends(place, one, other, bothWays));
        }
        return links;
    }

    /** Reads GraphML. Nodes are identified by their labels if all have a unique one, otherwise by their ids. */
    private static LinkFile graph(DataFile file) {
        Map<String, String> labels = new HashMap<>();
        Set<String> nodes = new HashSet<>();
        List<Ends> links = new ArrayList<>();
        String place = file.path().toString();
        GraphMlParser.parse(file, new GraphVisitor() {
            @Override
            public void node(String id, Map<String, String> attributes) {
                nodes.add(id);
                String label = GraphReader.find(attributes, "label", "name");
                if (!label.isEmpty()) {
                    labels.put(id, label);
                }
            }

            @Override
            public void edge(String source, String target, @Nullable Boolean directed, Map<String, String> attributes) {
                HeapLimit.require(file.path(), (long) BYTES_PER_LINK * links.size());
                links.add(new Ends(place, source, target));
                if (Boolean.FALSE.equals(directed)) {
                    links.add(new Ends(place, target, source));
                }
            }
        });
        boolean named = labels.size() == nodes.size() && new HashSet<>(labels.values()).size() == nodes.size();
        List<Ends> called = links.stream()
                .map(link -> named
                        ? new Ends(
                                place, labels.getOrDefault(link.from, link.from), labels.getOrDefault(link.to, link.to))
                        : link)
                .toList();
        return new LinkFile(
                file.path(), called.isEmpty() ? Map.of() : Map.of(List.of("", "", "", "", ""), called), List.of());
    }
}
