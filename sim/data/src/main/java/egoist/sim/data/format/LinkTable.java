package egoist.sim.data.format;

import egoist.sim.data.AxisColumns;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.LinkDirection;
import egoist.sim.data.NamePair;
import egoist.sim.data.NodeRule;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.format.LinkFile.Ends;
import egoist.sim.input.DataException;
import egoist.sim.input.NumberMeaning;
import egoist.sim.input.ReadChoices;
import egoist.sim.input.ReadSummary;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the links of an overlay network from a table with one row for each link. If the table has more than two
 * columns, it must be clear which two name the linked nodes. The header, the user's settings or a known file format
 * such as Matrix Market can determine that. Otherwise the file is rejected.
 */
final class LinkTable {
    private static final String[] FROM = {"peer", "from", "source", "src", "node"};
    private static final String[] TO = {"neighbour", "neighbor", "to", "target", "dst", "destination"};

    /**
     * The columns that the simulator writes to {@code wirings.csv} in addition to {@link LinkFile#SETTING}. Any other
     * column in that file holds a setting that the experiment varied.
     */
    private static final List<String> WRITTEN =
            List.of("peer", "neighbour", "link_cost", "donated", "back_cost", "data_flow");

    private static final List<String> OF_RUN = List.of("seed", "peer", "neighbour");

    /** The first lines with which Matrix Market, KONECT and SNAP declare that all links are undirected. */
    private static final Pattern UNDIRECTED =
            Pattern.compile("(?i)%%MatrixMarket.*(symmetric|hermitian)|% *+sym\\b|# Undirected graph");

    private static final Pattern DIRECTED = Pattern.compile("(?i)%%MatrixMarket.*general|% *+asym\\b|# Directed graph");

    private static final Pattern CORNER = Pattern.compile("(\"\")?[,;\t]\"?\\w");

    private LinkTable() {}

    /** @param reverses whether to add the reverse of each link that the file declares undirected */
    static LinkFile read(DataFile file, Selection given, boolean reverses) {
        boolean corner = given.header() == null && hasEmptyCorner(file);
        Selection selection = corner ? given.withHeader(true) : given;
        return Records.read(
                file,
                selection,
                cells -> isHeader(cells, selection),
                table -> read(table, given, corner, Records.isJson(file), reverses));
    }

    /** Recognizes a header of pandas or R, which write no heading above the names of the rows. */
    static boolean hasEmptyCorner(DataFile file) {
        return CORNER.matcher(file.beginning()).lookingAt();
    }

    static boolean isHeader(List<String> cells, Selection selection) {
        return (Records.hasHeading(cells, null, FROM) && Records.hasHeading(cells, null, TO))
                || Records.hasHeading(cells, selection.from())
                || Records.hasHeading(cells, selection.to())
                || EndRole.namesBothEnds(cells, 0);
    }

    private static LinkFile read(Records table, Selection selection, boolean corner, boolean isJson, boolean reverses) {
        if (table.preview().isEmpty()) {
            throw DataException.in(table.file().path(), "has no links");
        }
        EndColumns ends = checkedEnds(table, selection, corner);
        List<String> titles = AxisColumns.distinct(table.titles(), "");
        boolean ofRun = titles.containsAll(OF_RUN);
        List<String> axes = titles.stream()
                .filter(title -> ofRun && titles.containsAll(List.of("link_cost", "donated")) && !title.isEmpty())
                .filter(title -> !WRITTEN.contains(title) && !LinkFile.SETTING.contains(title))
                .toList();
        int[] setting = IntStream.concat(
                        LinkFile.SETTING.stream().mapToInt(name -> Table.column(titles, name)),
                        axes.stream().mapToInt(titles::indexOf))
                .toArray();
        int back = Table.column(titles, "back_cost");
        int receiver = ends.to().get(0).index;
        Map<List<String>, List<Ends>> links = new LinkedHashMap<>();
        boolean allUndirected = UNDIRECTED.matcher(table.file().beginning()).lookingAt();
        Optional<Column> direction = table.columns().stream()
                .filter(column -> LinkDirection.isStatedBy(column.title, column.cells))
                .findFirst();
        int type = direction.map(column -> column.index).orElse(-1);
        List<Integer> subject = Stream.concat(
                        ends.all().stream().map(column -> column.index),
                        IntStream.of(setting).filter(column -> column >= 0).boxed())
                .toList();
        int[] used = IntStream.concat(subject.stream().mapToInt(column -> column), IntStream.of(back, type))
                .toArray();
        if (!ofRun) {
            table.requireOneKind("where", subject, false, used);
        }
        Set<Ends> undirected = new HashSet<>();
        // A crawler writes [] or null for a node whose neighbours it could not get.
        boolean mayListNone = isJson && selection.to() != null;
        long[] count = {0};
        Predicate<String> sends = name -> table.cells(ends.from().get(0).index).contains(name);
        List<String> declared = new ArrayList<>();
        table.forEach(ends.from().get(0).index, row -> isLink(row, table, receiver), row -> {
            HeapLimit.require(table.file().path(), LinkFile.BYTES_PER_LINK * ++count[0]);
            String place = table.file().path() + (table.file().isConverted() ? ", record " : ":") + row.line();
            String from = PairListReader.name(row, ends.from());
            String to = PairListReader.name(row, ends.to());
            boolean listsNone = to.isEmpty() ? mayListNone : NodeRule.isEmptyCell(to, sends);
            boolean hasNode = !from.isEmpty() && !Table.isTotal(from);
            if (listsNone || (to.isEmpty() && !hasNode)) {
                table.leaveOut("without a link");
                if (hasNode) {
                    declared.add(from);
                }
                return;
            }
            if (from.isEmpty() || to.isEmpty()) {
                throw unclear(place + ": a link needs two ends; one is empty", selection, List.of());
            }
            if (table.isTooWide(row) && !(table.hasHeader() && hasEnds(selection))) {
                throw unclear(place + ": has more fields than most rows or the header", selection, List.of(ends));
            }
            List<String> of = IntStream.of(setting)
                    .mapToObj(column -> column < 0 ? "" : row.text(column))
                    .toList();
            Ends link = new Ends(place, from, to, back >= 0 && !row.text(back).isEmpty());
            links.computeIfAbsent(of, any -> new ArrayList<>()).add(link);
            boolean twoWay = direction
                    .filter(column -> Boolean.FALSE.equals(LinkDirection.isDirected(column.title, row.text(type))))
                    .isPresent();
            if (reverses && (allUndirected || twoWay)) {
                HeapLimit.require(table.file().path(), LinkFile.BYTES_PER_LINK * ++count[0]);
                undirected.add(link);
            }
        });
        for (List<Ends> overlay : links.values()) {
            if (!ofRun) {
                checkNames(overlay, table, selection, ends, corner);
            }
            addReverses(overlay, undirected);
        }
        ReadSummary read = LinkFile.summary(links, declared)
                .withChoices(ReadChoices.NONE.withColumns(
                        PairListReader.displayName(ends.from()), PairListReader.displayName(ends.to()), ""));
        return new LinkFile(
                table.file().path(),
                links,
                LinkFile.SETTING.stream()
                        .filter(name -> Table.column(titles, name) >= 0)
                        .toList(),
                axes,
                ofRun ? NumberMeaning.PEERS : NumberMeaning.AUTO,
                List.of(),
                ofRun
                        || back >= 0
                        || allUndirected
                        || direction.isPresent()
                        || DIRECTED.matcher(table.file().beginning()).lookingAt(),
                "",
                table.described(
                        undirected.isEmpty() ? read : read.noted("an undirected link counts in each direction"), used));
    }

    /**
     * Returns whether a row that starts with {@code #} is a link rather than a comment. It is a link if some row has
     * its first cell as the receiver. If the row could be either, the file is rejected.
     */
    private static boolean isLink(Table.Row row, Records table, int receiver) {
        Set<String> receivers = table.cells(receiver);
        if (!receivers.contains(row.text(0))
                && !EndRole.namesBothEnds(row.cells(), EndRole.NUMBERED)
                && !isHeader(row.cells(), Selection.AUTO)
                && !UnusedColumns.isNodeNumber(table.preview().get(0).text(receiver))
                && mayBeNode(row.text(0), name -> table.cells(0).contains(name) || receivers.contains(name))) {
            throw row.wrong(LinkFile.quoted(row.text(0)) + AdjacencyList.HASH_ADVICE);
        }
        return receivers.contains(row.text(0));
    }

    /**
     * Returns whether a word that starts with {@code #} may be a node's name. If a number or a known node follows the
     * {@code #}, the word is taken as the start of a link that is commented out.
     */
    static boolean mayBeNode(String word, Predicate<String> isNode) {
        return word.matches("#++\\w.*")
                && !UnusedColumns.isNodeNumber(word.substring(1))
                && !isNode.test(word.substring(1));
    }

    private static boolean hasEnds(Selection selection) {
        return selection.from() != null && selection.to() != null;
    }

    /**
     * Rejects the table if a cell may list several nodes, or if it is unclear whether the first row is a header or a
     * link.
     */
    private static void checkNames(
            List<Ends> links, Records table, Selection selection, EndColumns ends, boolean corner) {
        if (selection.header() == null && !corner && !isDeclaredEdgeList(table)) {
            if (!table.hasHeader()) {
                UnclearLinks.requireLinkInFirstRow(links, selection);
                if (table.file().beginning().startsWith("0,1\n")) {
                    table.warn("the first row (0,1) is read as a link; set 'header: true' if pandas wrote it as the"
                            + " header, and otherwise 'header: false'");
                }
            } else if (table.titles().size() == 2
                    && !hasEnds(selection)
                    && table.hasHeaderRow()
                    && !EndRole.namesBothEnds(table.titles(), 1)
                    && !isHeader(table.titles(), selection)
                    && !links.stream().allMatch(link -> UnusedColumns.isNodeNumber(link.to()))) {
                throw UnclearLinks.ofFirstRow(table.file().path().toString(), selection);
            }
        }
        if (!hasEnds(selection)) {
            // Commas in a table that seems to be separated by spaces may be its real separators.
            boolean spaced = table.file().dialect().separator() == ' ';
            // Under a heading, "New York" is one name, unless one of its words is a node.
            boolean words = table.hasHeader()
                    && links.stream()
                            .flatMap(link -> Stream.of(link.from(), link.to()))
                            .filter(name -> name.contains(" "))
                            .flatMap(name -> Stream.of(name.split(" ")))
                            .noneMatch(word ->
                                    table.cells(ends.from().get(0).index).contains(word));
            UnclearLinks.joinedNames(links, words ? " " : "")
                    .or(() -> UnclearLinks.first(spaced ? links : List.of(), Ends::from, ','))
                    .ifPresent(problem -> {
                        throw unclear(problem, selection, List.of(ends));
                    });
        }
    }

    private static void addReverses(List<Ends> links, Set<Ends> undirected) {
        if (undirected.isEmpty()) {
            return;
        }
        Set<NamePair> listed = new HashSet<>();
        links.forEach(link -> listed.add(new NamePair(link.from(), link.to())));
        for (Ends link : List.copyOf(links)) {
            if (undirected.contains(link) && listed.add(new NamePair(link.to(), link.from()))) {
                links.add(new Ends(link.place(), link.to(), link.from(), false));
            }
        }
    }

    /**
     * Returns the two columns of linked nodes that the header or the settings identify, and makes sure that no other
     * column holds nodes.
     */
    private static EndColumns checkedEnds(Records table, Selection selection, boolean corner) {
        List<String> titles = table.titles();
        String file = table.file().path().toString();
        if (titles.size() > Records.MAX_WIDTH) {
            // The limit applies only to tables, and the file may be an adjacency list.
            throw unclear(
                    file + ": as a table, it has more than " + Records.MAX_WIDTH + " columns", selection, List.of());
        }
        List<Column> columns = table.columns();
        if (columns.size() < 2) {
            throw unclear(file + ": most rows have one field, but a link needs two ends", selection, List.of());
        }
        if (isMatrix(columns) && !hasEnds(selection)) {
            throw new DataException(file + ": looks like an adjacency matrix; " + UnclearLinks.REWRITE);
        }
        // In id,peer1,peer2, the first column may be the node whose neighbours follow.
        boolean named = selection.from() != null
                || selection.to() != null
                || isHeader(titles, Selection.AUTO)
                || EndRole.namesBothEnds(titles, 1)
                || EndRole.namesBothEnds(titles.subList(0, 2), EndRole.NUMBERED);
        if (!named) {
            // A JSON object may contain lists, which are not converted to columns.
            boolean keyed = table.file().isConverted() && table.hasHeader();
            // Lines may end in a separator or a comment.
            if (isDeclaredEdgeList(table)
                    || (!corner
                            && !keyed
                            && (columns.size() == 2
                                    || table.unusedColumns(columns.subList(0, 2))
                                            .all()
                                            .isEmpty()))) {
                return adjacent(columns, 0);
            }
            throw unclear(
                    file + ": does not say which of its columns are the ends of a link",
                    selection,
                    possibleEnds(columns, corner));
        }
        int from = Table.column(titles, FROM);
        int to = Table.column(titles, TO);
        EndColumns ends = EndColumns.choose(
                table.file(),
                columns,
                from < 0 || to < 0
                        ? selection
                        : selection.withDefaultEnds(
                                columns.get(from).label(), columns.get(to).label()));
        if (columns.size() > 2 && !hasEnds(selection) && !titles.containsAll(OF_RUN)) {
            UnusedColumns unused = table.unusedColumns(ends.all());
            List<Integer> found =
                    unused.all().stream().filter(unused::holdsNodes).toList();
            if (!found.isEmpty()) {
                throw unclear(file + ": " + unused.describe(found), selection, List.of(ends));
            }
        }
        return ends;
    }

    private static EndColumns adjacent(List<Column> columns, int first) {
        return new EndColumns(List.of(columns.get(first)), List.of(columns.get(first + 1)));
    }

    /**
     * Returns the pairs of columns that an error message suggests as the linked nodes: the first two columns, the two
     * after a column of row labels, and two columns that share names.
     */
    private static List<EndColumns> possibleEnds(List<Column> columns, boolean corner) {
        List<EndColumns> possible = new ArrayList<>();
        if (!corner) {
            possible.add(adjacent(columns, 0));
        }
        boolean labels =
                columns.get(0).distinct().size() == columns.get(0).cells.size();
        if (columns.size() > 2 && (corner || (labels && columns.get(1).overlaps(columns.get(2))))) {
            possible.add(adjacent(columns, 1));
        }
        EndColumns alike = EndColumns.provisional(columns);
        if (alike.from().get(0).overlaps(alike.to().get(0))) {
            possible.add(alike);
        }
        return possible;
    }

    private static UnclearLinks unclear(String problem, Selection selection, List<EndColumns> possible) {
        List<Selection> readings = new ArrayList<>();
        if (!hasEnds(selection)) {
            possible.forEach(ends -> readings.add(selection.withDefaultEnds(
                    String.join("+", Column.labels(ends.from())), String.join("+", Column.labels(ends.to())))));
        }
        if (selection.format() == null && !selection.namesColumns()) {
            readings.add(selection.withFormat(AdjacencyList.FORMAT));
        }
        return new UnclearLinks(problem, readings);
    }

    /** Returns whether all cells are 0 or 1, except for a first row and column, which may be names. */
    private static boolean isMatrix(List<Column> columns) {
        return columns.size() > 2
                && Math.abs(columns.get(0).cells.size() - columns.size()) <= 1
                && columns.stream()
                        .skip(1)
                        .flatMap(column -> column.cells.stream().skip(1))
                        .allMatch(cell -> cell.matches("[01](\\.0+(e\\+00)?)?"));
    }

    /** Returns whether the file begins with the comments of KONECT or Matrix Market, whose first two fields are the ends. */
    private static boolean isDeclaredEdgeList(Records table) {
        return !table.hasHeader() && table.file().beginning().startsWith("%");
    }
}
