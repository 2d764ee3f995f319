package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.LinkDirection;
import egoist.sim.data.NodeRule;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.NumberMeaning;
import egoist.sim.input.ReadSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A graph file as two tables, with the ids, names and places of its nodes and the two ends of each link. The network
 * ({@link GraphReader}) and the links of an overlay ({@link LinkFile}) are both read from these tables, so they agree
 * on the nodes.
 */
final class GraphFile {
    /** The attribute that marks the graphs which {@code egoist sim plot} exports. */
    private static final String EXPORTED = "donated";

    /** The attributes with a node's label. NetJSON, Cytoscape, graphology and JSON Graph Format nest them. */
    private static final String[] LABEL = Stream.of("", "properties.", "data.", "attributes.", "metadata.")
            .flatMap(prefix -> Stream.of("label", "name", "hostname", "alias").map(prefix::concat))
            .toArray(String[]::new);

    /** The usual attributes of a link's ends. Cytoscape nests them, and D3 replaces them by the nodes. */
    private static final List<String> ENDS = List.of("%s", "data.%s", "%s.id");

    private static final int MAX_EXCLUDED_IDS = 20;

    final GraphFormat format;
    final Records links;
    final EndColumns ends;

    /** The nodes in the order of the file, each with a unique name. */
    final List<Node> nodes;

    private final Selection selection;
    private final GraphTables tables;
    private final DataFile nodeTable;
    private final List<String> nodeTitles;
    private final List<Table.Row> nodeRows = new ArrayList<>();

    /** The id of the node that each end stands for, if the links do not give the ids themselves. */
    private final Map<String, String> idsOfEnds;

    /** Whether a link without a direction has been passed on. */
    private boolean lacksDirection;

    /** @throws DataException if the file is malformed, or it is unclear which attributes are the ends of a link */
    GraphFile(GraphFormat format, DataFile file, Selection selection) {
        this.format = format;
        this.tables = new GraphTables(file);
        format.parser().accept(file, tables);
        if (tables.links.isEmpty()) {
            throw DataException.in(file.path(), "has no links");
        }
        this.links = Records.ofBuilt(tables.links.build(), format.id(), selection);
        this.selection = selection;
        Optional<List<String>> usual = ENDS.stream()
                .map(form -> List.of(form.formatted(GraphTables.SOURCE), form.formatted(GraphTables.TARGET)))
                .filter(links.titles()::containsAll)
                .findFirst();
        this.ends = EndColumns.choose(
                file,
                links.columns(),
                usual.map(titles -> selection.withDefaultEnds(titles.get(0), titles.get(1)))
                        .orElse(selection));
        if (format.id().equals("json") && tables.directedByDefault == null && tables.doubt.isEmpty()) {
            // NetworkX, D3 and NetJSON leave out that a graph is undirected. The ends node1 and node2 have no order.
            if (usual.isPresent() || !EndRole.namesBothEnds(Column.labels(ends.all()), 1)) {
                tables.directedByDefault = false;
            } else {
                // vis.js calls the ends 'from' and 'to' even if a link has no direction.
                tables.doubt = "has no key 'directed', without which its links from '"
                        + PairListReader.displayName(ends.from()) + "' to '" + PairListReader.displayName(ends.to())
                        + "' may be directed or not";
            }
        }
        this.nodeTable = tables.nodes.build();
        Records table = Records.ofBuilt(nodeTable, format.id(), Selection.AUTO);
        this.nodeTitles = table.titles();
        table.forEach(0, row -> true, row -> {
            HeapLimit.require(file.path(), (LinkFile.BYTES_PER_LINK + 60L * row.size()) * nodeRows.size());
            nodeRows.add(row);
        });
        int id = idColumn(table);
        nodeRows.removeIf(row -> id >= 0 && tables.containers.contains(row.text(id)));
        this.nodes = Node.uniquelyNamed(file.path(), Node.withoutPlaceholders(readNodes(id, table.textColumns())));
        this.idsOfEnds = idsOfEnds(table);
    }

    /** Returns the column of the ids by which links refer to nodes, or -1 if they refer to their positions. */
    private int idColumn(Records table) {
        if (nodeTitles.contains(GraphTables.ID) || ends.from().size() > 1) {
            return nodeTitles.indexOf(GraphTables.ID);
        }
        return referredColumn(table);
    }

    /** Returns the attribute of the nodes in which most senders occur, or -1. */
    private int referredColumn(Records table) {
        Set<String> linked = links.cells(ends.from().get(0).index);
        ToLongFunction<Column> found = column -> nodeRows.stream()
                .map(row -> row.text(column.index))
                .filter(linked::contains)
                .distinct()
                .count();
        // Any column of small numbers may equal some positions by chance.
        return table.columns().stream()
                .filter(column -> column.isText() || column.heading.hasAny(Set.of("id", "key")))
                .filter(column -> found.applyAsLong(column) > 0)
                .max(Comparator.comparingLong(found))
                .map(column -> column.index)
                .orElse(-1);
    }

    /** Resolves links that give another attribute of the nodes than their id, or positions in their list. */
    private Map<String, String> idsOfEnds(Records table) {
        if (ends.all().size() > 2
                || ends.all().stream().flatMap(end -> end.cells.stream()).anyMatch(ids()::contains)) {
            return Map.of();
        }
        int column = referredColumn(table);
        // Some tools count from 1, which only a link of the node 0 rules out.
        if (column < 0
                && ends.all().stream().noneMatch(end -> links.cells(end.index).contains("0"))) {
            return Map.of();
        }
        Map<String, String> ids = new HashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            String end =
                    column < 0 ? Integer.toString(node) : nodeRows.get(node).text(column);
            ids.merge(end, nodes.get(node).id(), (one, other) -> end);
        }
        return ids;
    }

    Set<String> ids() {
        return nodes.stream().map(Node::id).collect(Collectors.toSet());
    }

    private List<Node> readNodes(int id, List<Integer> texts) {
        IntFunction<String> labels = attribute(LABEL);
        IntFunction<String> latitudes = nestedAttribute("latitude", "lat");
        IntFunction<String> longitudes = nestedAttribute("longitude", "lon", "lng", "long");
        return IntStream.range(0, nodeRows.size())
                .mapToObj(node -> {
                    String key = id < 0 ? "" : nodeRows.get(node).text(id);
                    return new Node(
                                    labels.apply(node),
                                    degrees(latitudes.apply(node), 90),
                                    degrees(longitudes.apply(node), 180),
                                    key.isEmpty() ? Integer.toString(node) : key)
                            .withOtherNames(
                                    texts.stream().map(nodeRows.get(node)::text).toList());
                })
                .toList();
    }

    private static double degrees(String text, double max) {
        Amount amount = Amount.of(text);
        return amount.unit() == null && Math.abs(amount.number()) <= max ? amount.number() : Double.NaN;
    }

    /** Returns the nodes that the setting {@code where} keeps. Nodes that differ in their state need that setting. */
    List<Node> nodes(Selection selection) {
        Records table = Records.ofBuilt(nodeTable, format.id(), selection);
        table.requireOneKind("where", GroupCheck.ofNodes(table.columns()), List.of());
        Set<Integer> kept = new HashSet<>();
        table.forEach(0, row -> true, row -> kept.add(row.line()));
        return IntStream.range(0, nodes.size())
                .filter(node -> kept.contains(nodeRows.get(node).line()))
                .mapToObj(nodes::get)
                .toList();
    }

    /** Returns for each node the first of these attributes that it has, in any case, or else an empty text. */
    IntFunction<String> attribute(String... names) {
        int[] columns = Stream.of(names)
                .flatMapToInt(name -> IntStream.range(0, nodeTitles.size())
                        .filter(column -> nodeTitles.get(column).equalsIgnoreCase(name)))
                .toArray();
        return node -> IntStream.of(columns)
                .mapToObj(nodeRows.get(node)::text)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private IntFunction<String> nestedAttribute(String... names) {
        String nested = "(?i).*\\.(" + String.join("|", names) + ")";
        return attribute(Stream.concat(Stream.of(names), nodeTitles.stream().filter(title -> title.matches(nested)))
                .toArray(String[]::new));
    }

    /** Receives a link with the ids of its ends. */
    interface LinkConsumer {
        /** @param directed null if the file does not say */
        void accept(String from, String to, @Nullable Boolean directed, Table.Row row);
    }

    /** Passes on each link that the setting {@code where} keeps. */
    void forEachLink(LinkConsumer consumer) {
        links.forEach(0, row -> true, row -> {
            String from = PairListReader.name(row, ends.from());
            String to = PairListReader.name(row, ends.to());
            if (from.isEmpty() || to.isEmpty()) {
                throw row.wrong(
                        "a link has no '" + PairListReader.displayName(from.isEmpty() ? ends.from() : ends.to()) + "'");
            }
            if (tables.containers.contains(from) || tables.containers.contains(to)) {
                throw DataException.in(
                        links.file().path(), NodeRule.linkToContainer(tables.containers.contains(from) ? from : to));
            }
            Boolean directed = tables.isDirected(row);
            lacksDirection |= directed == null;
            consumer.accept(idsOfEnds.getOrDefault(from, from), idsOfEnds.getOrDefault(to, to), directed, row);
        });
    }

    /** Says why the direction of the links that were passed on is unclear; empty if it is not. */
    String doubt() {
        return lacksDirection ? tables.doubt : "";
    }

    /** Returns the error for links to nodes that are not listed. A map of one community often keeps those to others. */
    DataException unlisted(List<String> ids) {
        Path file = links.file().path();
        String problem = "its links lead to " + ErrorWording.count(ids.size(), "id") + " that no node has: "
                + ErrorWording.list(ids, 3)
                + (ids.stream().allMatch(UnusedColumns::isNodeNumber)
                        ? "; if the links give positions in the list of nodes, write the ids instead; otherwise"
                        : ";")
                + " add those nodes";
        if (ids.size() > MAX_EXCLUDED_IDS || ends.all().size() > 2) {
            return DataException.in(file, problem + ", or remove their links");
        }
        String where = Stream.concat(
                        Stream.of(selection.whereText()).filter(given -> !given.isEmpty()),
                        ends.all().stream().map(end -> end.label() + "!=" + String.join("|", ids)))
                .collect(Collectors.joining(","));
        return DataException.in(file, problem + ", or set 'where: " + where + "' to leave out their links")
                .proposing("where", where);
    }

    /** Refuses numbers that are not all ids of the listed nodes, but may count them from 0 or from 1. */
    private void requireClearEnds(Set<String> linked) {
        Set<String> ids = ids();
        List<String> unlisted =
                linked.stream().filter(end -> !ids.contains(end)).toList();
        int most = nodes.size() - (linked.contains("0") ? 1 : 0);
        if (!unlisted.isEmpty()
                && !nodes.isEmpty()
                && unlisted.stream().allMatch(UnusedColumns::isNodeNumber)
                && (!idsOfEnds.isEmpty()
                        || linked.stream().allMatch(end -> Amount.of(end).number() <= most))) {
            throw unlisted(unlisted);
        }
    }

    /** Returns the attributes of the links that may divide them into kinds. */
    List<Column> otherColumns() {
        return links.columns().stream()
                .filter(column ->
                        !ends.all().contains(column) && !column.title.equals(EXPORTED) && !statesDirection(column))
                .toList();
    }

    private static boolean statesDirection(Column column) {
        return LinkDirection.isStatedBy(column.title, column.cells);
    }

    /** Returns the graph as the links of an overlay. */
    LinkFile overlay(boolean reverses) {
        tables.doubtfulComment.ifPresent(place -> {
            throw new DataException(place + ": the first word may be a node or start a comment; write the graph as"
                    + " GraphML, or put a space after the # of a comment");
        });
        links.requireOneKind("where", GroupCheck.ofLinksInGraph(otherColumns()), List.of());
        IntFunction<String> labels = attribute(LABEL);
        boolean exported = links.titles().contains(EXPORTED);
        // If several peers share a node, or have none, only the ids tell them apart.
        boolean ofPeers = exported
                && IntStream.range(0, nodes.size())
                                .mapToObj(labels)
                                .filter(label -> !label.isEmpty())
                                .distinct()
                                .count()
                        < nodes.size();
        Map<String, String> names = ofPeers ? Map.of() : nodes.stream().collect(Collectors.toMap(Node::id, Node::name));
        Path file = links.file().path();
        String place = file.toString();
        List<Ends> all = new ArrayList<>();
        Set<String> linked = new LinkedHashSet<>();
        forEachLink((source, target, directed, row) -> {
            HeapLimit.require(file, LinkFile.BYTES_PER_LINK * all.size());
            String from = names.getOrDefault(source, source);
            String to = names.getOrDefault(target, target);
            all.add(new Ends(place, from, to, false));
            if (reverses && Boolean.FALSE.equals(directed)) {
                all.add(new Ends(place, to, from, false));
            }
            Collections.addAll(linked, source, target);
        });
        requireClearEnds(linked);
        Map<List<String>, List<Ends>> overlay = LinkFile.oneOverlay(all);
        return new LinkFile(
                file,
                overlay,
                List.of(),
                List.of(),
                !exported ? NumberMeaning.AUTO : ofPeers ? NumberMeaning.PEERS : NumberMeaning.NODES,
                exported || format.equals(GraphFormat.EDGE_LIST) ? List.of() : nodes,
                !lacksDirection,
                doubt(),
                described(
                        LinkFile.summary(
                                overlay,
                                nodes.stream()
                                        .map(node -> names.getOrDefault(node.id(), node.id()))
                                        .toList()),
                        null));
    }

    /** Adds to a summary which attributes and links were used, and which were left out. */
    ReadSummary described(ReadSummary read, @Nullable Column value) {
        return links.described(
                read.withChoices(read.choices()
                        .withColumns(
                                PairListReader.displayName(ends.from()),
                                PairListReader.displayName(ends.to()),
                                value == null ? "" : value.displayName())),
                Stream.of(
                                ends.all().stream(),
                                Stream.ofNullable(value),
                                links.columns().stream().filter(GraphFile::statesDirection))
                        .flatMap(columns -> columns)
                        .mapToInt(column -> column.index)
                        .toArray());
    }
}
