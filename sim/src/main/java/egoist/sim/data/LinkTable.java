package egoist.sim.data;

import egoist.config.internal.Messages;
import egoist.sim.data.LinkFile.Ends;
import egoist.sim.data.internal.AxisColumns;
import egoist.sim.data.internal.HeapLimit;
import egoist.sim.data.internal.Numbers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a table with one row for each link. Its ends are found like the sender and receiver of a delay. */
final class LinkTable {
    private static final String[] FROM = {"peer", "from", "source", "src", "node"};
    private static final String[] TO = {
        "neighbour", "neighbor", "to", "target", "dst", "destination", "neighbours", "neighbors"
    };

    /** The columns of a run's {@code wirings.csv} beside {@link LinkFile#SETTING}. Any other is an axis of its sweep. */
    private static final List<String> WRITTEN = List.of("peer", "neighbour", "link_cost", "donated", "back_cost");

    private static final List<String> OF_RUN = List.of("seed", "peer", "neighbour");

    private static final Pattern JSON_LIST = Pattern.compile("\"(\\w++)\"\\s*+:\\s*+\\[\\s*+[\"\\d]");

    /** The first lines with which Matrix Market, KONECT and SNAP declare that all links are undirected. */
    private static final Pattern UNDIRECTED =
            Pattern.compile("(?i)%%MatrixMarket.*(symmetric|hermitian)|% *+sym\\b|# Undirected graph");

    private LinkTable() {}

    /** @param reverses whether to add the reverse of each link that the file declares undirected */
    static LinkFile read(DataFile file, Selection selection, boolean hasSettings, boolean reverses) {
        LinkAdvice advice = new LinkAdvice(file, hasSettings);
        return Records.read(
                file,
                selection,
                cells -> isHeader(cells, selection),
                table -> read(advice, table, selection, reverses));
    }

    static boolean isHeader(List<String> cells, Selection selection) {
        return (Records.hasHeading(cells, null, FROM) && Records.hasHeading(cells, null, TO))
                || Records.hasHeading(cells, selection.from())
                || Records.hasHeading(cells, selection.to())
                || EndRole.namesBothEnds(cells, 0);
    }

    private static LinkFile read(LinkAdvice advice, Records table, Selection selection, boolean reverses) {
        if (table.preview().isEmpty()) {
            throw DataException.in(table.file().path(), "has no links");
        }
        EndColumns ends = checkedEnds(advice, table, selection);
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
        // Gephi gives the type of each link.
        int type = Table.column(titles, "type");
        Set<Ends> undirected = new HashSet<>();
        long[] count = {0};
        table.forEach(ends.from().get(0).index, row -> isLink(row, table, receiver), row -> {
            HeapLimit.require(table.file().path(), LinkFile.BYTES_PER_LINK * ++count[0]);
            String place = table.file().path() + (table.file().isConverted() ? "" : ":" + row.line());
            String from = PairListReader.name(row, ends.from());
            String to = PairListReader.name(row, ends.to());
            if (to.isEmpty() && (from.isEmpty() || Table.isTotal(from))) {
                table.leaveOut("without a link");
                return;
            }
            if (from.isEmpty() || to.isEmpty()) {
                String problem = place + ": a link needs two ends; one is empty";
                throw new DataException(
                        row.text(0).isEmpty() || isHeader(titles, selection)
                                ? problem + "; write one link in each row"
                                : advice.asAdjacencyList(problem, ""));
            }
            if (!table.hasHeader()) {
                table.requireWidth(row);
            }
            List<String> of = IntStream.of(setting)
                    .mapToObj(column -> column < 0 ? "" : row.text(column))
                    .toList();
            Ends link = new Ends(place, from, to, back >= 0 && !row.text(back).isEmpty());
            links.computeIfAbsent(of, any -> new ArrayList<>()).add(link);
            if (reverses && (allUndirected || (type >= 0 && row.text(type).equalsIgnoreCase("undirected")))) {
                HeapLimit.require(table.file().path(), LinkFile.BYTES_PER_LINK * ++count[0]);
                undirected.add(link);
            }
        });
        if (!table.hasHeader()
                && !advice.file().beginning().startsWith("%%MatrixMarket")
                && ends.all().stream().allMatch(column -> column.index < 2)) {
            links.values().forEach(all -> CountsLine.remove(all, table));
        }
        if (!undirected.isEmpty()) {
            links.values().forEach(all -> addReverses(all, undirected));
        }
        int[] used = Stream.of(
                        ends.all().stream().mapToInt(column -> column.index),
                        IntStream.of(setting),
                        IntStream.of(back, undirected.isEmpty() ? -1 : type))
                .flatMapToInt(columns -> columns)
                .toArray();
        Understood read = LinkFile.understood(links)
                .withChoices(ReadChoices.NONE.withColumns(
                        PairListReader.displayName(ends.from()), PairListReader.displayName(ends.to()), ""));
        return new LinkFile(
                table.file().path(),
                links,
                LinkFile.SETTING.stream()
                        .filter(name -> Table.column(titles, name) >= 0)
                        .toList(),
                axes,
                ofRun ? Numbers.PEERS : Numbers.AUTO,
                table.described(
                        undirected.isEmpty() ? read : read.noted("an undirected link counts in each direction"), used));
    }

    /** A row that starts with {@code #} is a link if another leads to its node, and is refused if it may be one. */
    private static boolean isLink(Table.Row row, Records table, int receiver) {
        boolean known = table.cells(receiver).contains(row.text(0));
        Predicate<String> isNode =
                name -> table.cells(0).contains(name) || table.cells(receiver).contains(name);
        Table.Row first = table.preview().get(0);
        boolean amongNames = row.line() > first.line() && !UnusedColumns.isNodeNumber(first.text(0));
        boolean likeLink =
                (amongNames || table.cells(0).contains(row.text(receiver))) && HashNames.mayBeNode(row.text(0), isNode);
        if (!known && !isHeader(row.cells(), Selection.AUTO) && (likeLink || table.hasHashNames(receiver))) {
            throw row.wrong(HashNames.describe(row.text(0), HashNames.UNCLEAR));
        }
        return known;
    }

    private static void addReverses(List<Ends> links, Set<Ends> undirected) {
        Set<List<String>> listed = new HashSet<>();
        links.forEach(link -> listed.add(List.of(link.from(), link.to())));
        for (Ends link : List.copyOf(links)) {
            if (undirected.contains(link) && listed.add(List.of(link.to(), link.from()))) {
                links.add(new Ends(link.place(), link.to(), link.from(), false));
            }
        }
    }

    /** Chooses the ends, and makes sure that the rest of the table holds no links. */
    private static EndColumns checkedEnds(LinkAdvice advice, Records table, Selection selection) {
        DataFile file = advice.file();
        List<Column> columns = table.columns();
        boolean headed = isHeader(table.titles(), Selection.AUTO);
        boolean given = selection.from() != null && selection.to() != null;
        if (!headed && !given && Records.isJson(file) && !EndRole.namesBothEnds(table.titles(), EndRole.NUMBERED)) {
            requireNoLists(file);
        }
        if (columns.size() < 2) {
            throw new DataException(advice.asAdjacencyList(
                    file.path() + ": most of its rows have one field, but a link needs two ends", ""));
        }
        if (given) {
            EndColumns ends = ends(table, selection);
            if (!headed && new LinkRows(table, ends, false).dropsMost()) {
                table.warn(
                        "most of the file is left out, although it may hold nodes; without 'from' and 'to', Egoist reads all of it or says what to change");
            }
            return ends;
        }
        EndColumns ends;
        try {
            ends = ends(table, selection);
        } catch (DataException e) {
            // Its advice to choose two columns would drop the other links of a row.
            EndColumns provisional = EndColumns.provisional(columns);
            requireOneLinkPerRow(advice, table, provisional, headed);
            boolean listed = !headed
                    && selection.equals(Selection.AUTO)
                    && new LinkRows(table, provisional, false).mayBeAdjacencyList();
            String problem = advice.hasSettings() && !(listed && columns.size() > 3)
                    ? String.valueOf(e.getMessage())
                    : file.path()
                            + ": it is unclear which columns are the ends of a link; if each row is one link, remove all columns but its two ends";
            throw new DataException(listed ? advice.asAdjacencyList(problem, "") : problem, e);
        }
        requireOneLinkPerRow(advice, table, ends, headed);
        return ends;
    }

    /** Returns whether the file begins with the comments of KONECT or Matrix Market, whose first two fields are the ends. */
    private static boolean isDeclaredEdgeList(Records table) {
        return !table.hasHeader() && table.file().beginning().startsWith("%");
    }

    /** The lists in records of JSON become no columns, so that the check of the table cannot see them. */
    private static void requireNoLists(DataFile file) {
        Set<String> keys = new HashSet<>();
        for (Matcher list = JSON_LIST.matcher(file.beginning()); list.find(); ) {
            if (!keys.add(list.group(1))) {
                throw DataException.in(
                        file.path(),
                        "the lists '" + Messages.excerpt(list.group(1))
                                + "' may hold nodes too, but would be left out; write each link in a row of"
                                + " its own, with the keys from and to");
            }
        }
    }

    private static void requireOneLinkPerRow(LinkAdvice advice, Records table, EndColumns ends, boolean headed) {
        if (isDeclaredEdgeList(table) || table.titles().containsAll(OF_RUN)) {
            return;
        }
        LinkRows rows = new LinkRows(table, ends, headed);
        String doubt = rows.doubt();
        if (!doubt.isEmpty()) {
            throw new DataException(rows.advised(advice.file().path() + ": " + doubt, advice));
        }
    }

    private static EndColumns ends(Records table, Selection selection) {
        List<Column> columns = table.columns();
        int from = Table.column(table.titles(), FROM);
        int to = Table.column(table.titles(), TO);
        if (from >= 0 && to >= 0) {
            return EndColumns.choose(
                    table.file(),
                    columns,
                    selection.withDefaultEnds(
                            columns.get(from).label(), columns.get(to).label()));
        }
        boolean unselected = selection.from() == null && selection.to() == null;
        if (unselected
                && (columns.size() == 2 || isDeclaredEdgeList(table))
                && !EndRole.namesBothEnds(table.titles(), EndRole.NUMBERED)) {
            return new EndColumns(columns.subList(0, 1), columns.subList(1, 2));
        }
        // NetworkX ends each line of an edge list with the edge's attributes in braces.
        List<Column> plain = columns.stream()
                .takeWhile(column -> column.index < 2 || column.cells.stream().noneMatch(cell -> cell.startsWith("{")))
                .toList();
        return EndColumns.choose(table.file(), unselected ? plain : columns, selection);
    }
}
