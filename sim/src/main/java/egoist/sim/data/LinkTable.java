package egoist.sim.data;

import egoist.sim.data.LinkFile.Ends;
import egoist.sim.data.internal.AxisColumns;
import egoist.sim.data.internal.HeapLimit;
import egoist.sim.data.internal.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private LinkTable() {}

    static LinkFile read(DataFile file, Selection selection) {
        return Records.read(file, selection, cells -> isHeader(cells, selection), table -> read(table, selection));
    }

    private static boolean isHeader(List<String> cells, Selection selection) {
        return (Records.hasHeading(cells, null, FROM) && Records.hasHeading(cells, null, TO))
                || Records.hasHeading(cells, selection.from())
                || Records.hasHeading(cells, selection.to())
                || EndRole.namesBothEnds(cells, 0);
    }

    private static LinkFile read(Records table, Selection selection) {
        if (table.preview().isEmpty()) {
            throw DataException.in(table.file().path(), "has no links");
        }
        if (!table.hasHeader() && selection.from() == null && selection.to() == null) {
            checkOneLinkPerRow(table);
        }
        EndColumns ends = ends(table, selection);
        List<String> titles = AxisColumns.distinct(table.titles(), "");
        boolean ofRun = titles.containsAll(List.of("seed", "peer", "neighbour"));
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
        long[] count = {0};
        table.forEach(ends.from().get(0).index, row -> table.cells(receiver).contains(row.text(0)), row -> {
            HeapLimit.require(table.file().path(), LinkFile.BYTES_PER_LINK * ++count[0]);
            String place = table.file().path() + (table.file().isConverted() ? "" : ":" + row.line());
            String from = PairListReader.name(row, ends.from());
            String to = PairListReader.name(row, ends.to());
            if (to.isEmpty() && (from.isEmpty() || Table.isTotal(from))) {
                table.leaveOut("without a link");
                return;
            }
            if (from.isEmpty() || to.isEmpty()) {
                throw new DataException(place + ": a link needs two ends; one is empty");
            }
            if (!table.hasHeader()) {
                table.requireWidth(row);
            }
            List<String> of = IntStream.of(setting)
                    .mapToObj(column -> column < 0 ? "" : row.text(column))
                    .toList();
            links.computeIfAbsent(of, any -> new ArrayList<>())
                    .add(new Ends(place, from, to, back >= 0 && !row.text(back).isEmpty()));
        });
        if (!table.hasHeader() && ends.all().stream().allMatch(column -> column.index < 2)) {
            links.values().forEach(all -> CountsLine.remove(all, table));
        }
        int[] used = Stream.of(
                        ends.all().stream().mapToInt(column -> column.index), IntStream.of(setting), IntStream.of(back))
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
                table.described(read, used));
    }

    /** Without a header, an adjacency list or matrix looks like links with weights, and would lose most of its links. */
    private static void checkOneLinkPerRow(Records table) {
        List<List<String>> rows = table.preview().stream()
                .map(row -> row.cells().stream()
                        .takeWhile(cell -> !cell.isEmpty() && !cell.startsWith("{") && !cell.startsWith("#"))
                        .toList())
                .filter(cells -> cells.size() > 1)
                .toList();
        if (table.titles().size() <= 2 || rows.stream().noneMatch(cells -> cells.size() > 2)) {
            return;
        }
        String advice = "write one link in each row, or set 'from: 1' and 'to: 2' if the other fields are no links";
        if (rows.stream().flatMap(List::stream).allMatch(cell -> cell.matches("[01](\\.0+(e\\+00)?)?"))) {
            throw DataException.in(table.file().path(), "looks like an adjacency matrix; " + advice);
        }
        advice =
                "set 'format: adjacency' if they are neighbours, or 'from: 1' and 'to: 2' if the other fields are no links";
        List<String> third = rows.stream()
                .filter(cells -> cells.size() > 2)
                .map(cells -> cells.get(2))
                .toList();
        List<Column> columns = table.columns();
        if (EndColumns.isRowLabels(columns.get(0), columns) && columns.get(0).overlaps(columns.get(1))) {
            throw DataException.in(
                    table.file().path(),
                    "it is unclear whether the first column numbers the rows or holds nodes; set 'from' and 'to',"
                            + " as in 'from: 1' and 'to: 2'");
        }
        if (!third.stream()
                .allMatch(
                        cell -> table.cells(0).contains(cell) || table.cells(1).contains(cell))) {
            return;
        }
        if (rows.stream().map(List::size).distinct().count() > 1) {
            throw DataException.in(table.file().path(), "has rows with several nodes; " + advice);
        }
        if (rows.stream().map(cells -> cells.get(0)).distinct().count() == rows.size()
                && third.stream().distinct().count() > 1) {
            table.warn("only two columns are read, although the third also holds nodes; " + advice);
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
        if (unselected && columns.size() == 2 && !EndRole.namesBothEnds(table.titles(), EndRole.NUMBERED)) {
            return new EndColumns(columns.subList(0, 1), columns.subList(1, 2));
        }
        // NetworkX ends each line of an edge list with the edge's attributes in braces.
        List<Column> plain = columns.stream()
                .takeWhile(column -> column.index < 2 || column.cells.stream().noneMatch(cell -> cell.startsWith("{")))
                .toList();
        return EndColumns.choose(table.file(), unselected ? plain : columns, selection);
    }
}
