package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.Measurements;
import egoist.sim.data.PairValues;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.ServerNames;
import egoist.sim.data.Symmetry;
import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a table with one network measurement in each row to a matrix. It chooses the columns of the sender, the
 * receiver and the value, and applies the user's row filter. It also records which rows and columns were left out, so
 * that the user can check the result. An instance reads one table.
 */
final class PairListReader {
    private final PairTable table;
    private final Selection selection;
    private final RowFilter filter;
    private final EndColumns ends;
    private final @Nullable PairCells pairCells;

    /** Maps each name of the form {@code host:port} whose port is ignored to its host. */
    private final Map<String, String> hosts;

    private final Column value;
    private final List<Column> others;
    private final RowValues values;
    private final GroupCheck groups;
    private final GroupCheck states;
    private final boolean isTopology;
    private final PairValues pairs;
    private final ServerNames servers;

    /**
     * Whether the table names each sender only in the first of that sender's rows and leaves the cell empty below, as
     * pivot tables and merged cells do.
     */
    private final boolean fillDown;

    private final Set<Integer> senders = new LinkedHashSet<>();
    private String senderName = "";
    private int sender = -1;
    private int senderChanges;

    private long filtered;
    private long lost;
    private long valueless;
    private long totals;
    private long remarks;

    PairListReader(PairTable table, ReadOptions options) {
        this.table = table;
        this.selection = options.selection();
        DataFile file = table.file;
        this.filter = new RowFilter(file, table.previewColumns(), selection.where());
        List<Column> columns = table.sampleColumns(filter::keeps);
        if (columns.get(0).cells.isEmpty()) {
            throw filter.noRows(file);
        }
        PairCells joined = PairCells.find(columns, selection);
        this.pairCells = joined;
        this.ends = joined == null
                ? chooseEnds(columns)
                : new EndColumns(List.of(joined.column()), List.of(joined.column()));
        this.hosts = joined == null ? HostPorts.of(table, ends, filter::keeps) : Map.of();
        ValueColumn chooser = new ValueColumn(file, options);
        List<Column> taken = new ArrayList<>(ends.all());
        columns.stream()
                .filter(column -> filter.fixes(column) || EndColumns.isRowLabels(column, columns))
                .forEach(taken::add);
        this.value = chooser.inTable(columns, taken);
        if (ends.all().contains(value)) {
            throw DataException.in(file.path(), "'value' names a column that also names the nodes");
        }
        this.others = columns.stream()
                .filter(column -> !ends.all().contains(column) && !column.equals(value))
                .toList();
        this.values = new RowValues(file, options, table.header.isPresent(), value, others, null);
        this.groups = new GroupCheck(others.stream().filter(this::maySplitPairs).toList(), chooser);
        this.isTopology = options.isTopology();
        this.states = GroupCheck.ofStates(isTopology ? others : List.of());
        states.exempt(filter);
        this.pairs = new PairValues(file, options);
        this.servers = ServerNames.beside(file);
        Column last = ends.from().get(ends.from().size() - 1);
        long written = last.cells.stream().filter(cell -> !cell.isEmpty()).count();
        this.fillDown = ends.from().size() == 1 && written == last.distinct().size() && written < last.cells.size();
    }

    /**
     * Chooses the sender and receiver columns. Unless the user has named both, it also checks that no other column
     * holds node names.
     */
    private EndColumns chooseEnds(List<Column> columns) {
        EndColumns chosen;
        try {
            chosen = EndColumns.choose(table.file, columns, selection);
        } catch (DataException e) {
            // If a row has several values, the advice to choose two columns may drop its other pairs.
            if (columns.stream().filter(Column::isNumeric).count() > 1) {
                requireOnePairPerRow(columns, EndColumns.provisional(columns));
            }
            throw e;
        }
        requireOnePairPerRow(columns, chosen);
        return chosen;
    }

    private void requireOnePairPerRow(List<Column> columns, EndColumns chosen) {
        if (selection.from() != null && selection.to() != null) {
            return;
        }
        UnusedColumns unused = UnusedColumns.ofSample(table.file, columns, chosen.all(), selection);
        List<Integer> found = unused.all().stream().filter(unused::holdsNodes).toList();
        if (!found.isEmpty()) {
            boolean clear = found.size() == 1
                    && EndRole.namesBothEnds(
                            chosen.all().stream().map(column -> column.title).toList(), 1);
            Map<String, String> settings = chosen.settings();
            throw DataException.in(
                            table.file.path(),
                            unused.describe(found) + "; if a row has several pairs, write each in a row of its own;"
                                    + " if each row is one pair, "
                                    + (clear
                                            ? "set 'from: " + settings.get("from") + "' and 'to: " + settings.get("to")
                                                    + "'"
                                            : "remove all columns but its two ends and its value"))
                    .proposing(clear ? settings : Map.of());
        }
    }

    /**
     * Returns whether a column must be checked for dividing a pair's rows into different kinds of measurement. Some
     * columns are exempt: for example, if the user chose regions as senders and receivers, the hosts within a region
     * are meant to be combined.
     */
    private boolean maySplitPairs(Column column) {
        EndRole role = EndRole.of(column.heading);
        boolean combined = role != null && (role.sender() ? selection.from() : selection.to()) != null;
        return !combined && !filter.covers(column) && !values.isUnitColumn(column);
    }

    Measurements read(String formatName) {
        try (Table rows = new Table(table.file)) {
            for (Table.Row row = rows.next(); row != null; row = rows.next()) {
                if (table.isData(row) || isPairWithoutValue(row)) {
                    add(row);
                } else if (row.line() > table.header.lastLine()
                        && row.cells().stream().anyMatch(cell -> !cell.isEmpty())) {
                    remarks++;
                }
            }
        }
        filter.requireMeantValues(table.file);
        states.verify(table.file, "where", filter.text());
        groups.verify(table.file, "where", filter.text()).forEach(pairs::warn);
        if (table.beginsWithColumnNumbers()) {
            pairs.warn("the first row is read as the pair of 0 and 1; remove it if pandas wrote it as the header");
        }
        if (fillDown) {
            pairs.note("an empty sender repeats the one above");
        }
        if (!hosts.isEmpty()) {
            pairs.note("the port is left out for " + ErrorWording.count(hosts.size(), "host"));
        }
        pairs.reorder(order(pairs.names()));
        String names = pairCells != null
                ? "column of pairs"
                : ends.from().size() == 1 ? "columns of senders and receivers" : "columns of both ends";
        Measurements network =
                pairs.measurements(formatName, servers.isEmpty() ? names : servers.file(), values.scale());
        List<String> unused = others.stream()
                .filter(column -> !values.isUnitColumn(column)
                        && !(column.title.isEmpty() && column.distinct().isEmpty()))
                .map(Column::displayName)
                .toList();
        return network.withChoices(
                choices -> choices.withColumns(displayName(ends.from()), displayName(ends.to()), value.displayName())
                        .withLeftOut(rowsLeftOut(), unused));
    }

    /**
     * Returns whether a row names a pair in one cell and has no value, which means a lost probe. With only one filled
     * cell, such a row would otherwise be skipped as a line of text.
     */
    private boolean isPairWithoutValue(Table.Row row) {
        return pairCells != null
                && row.line() > table.header.lastLine()
                && row.size() == table.header.titles().size()
                && !row.cells().equals(table.header.firstRow())
                && pairCells.split(row.text(pairCells.column().index)).size() == 2;
    }

    private void add(Table.Row row) {
        table.header.requireWidth(row);
        String from = name(row, ends.from());
        String to = name(row, ends.to());
        senderName = from.isEmpty() && fillDown ? senderName : from;
        if (isTotal(from, to)) {
            totals++;
        } else if (from.isEmpty() && to.isEmpty()) {
            remarks++;
        } else if (!filter.selects(row)) {
            filtered++;
        } else if (senderName.isEmpty() || to.isEmpty()) {
            throw row.wrong((to.isEmpty() ? ends.to() : ends.from()).get(0).index, "the name of a node is empty");
        } else {
            addPair(row, to);
        }
    }

    private void addPair(Table.Row row, String receiver) {
        List<String> names = pairCells == null ? List.of(senderName, receiver) : pairCells.split(receiver);
        if (names.size() != 2) {
            throw row.wrong(ends.to().get(0).index, "'" + ErrorWording.excerpt(receiver) + "' is not a pair of nodes");
        }
        int from = servers.node(pairs, hosts.getOrDefault(names.get(0), names.get(0)));
        int to = servers.node(pairs, hosts.getOrDefault(names.get(1), names.get(1)));
        add(row, from, to);
    }

    private void add(Table.Row row, int from, int to) {
        if (from != sender) {
            senders.add(from);
            senderChanges++;
            sender = from;
        }
        if (filter.isLostProbe(row) || values.isPlaceholder(row)) {
            lost += from == to ? 0 : 1;
            pairs.add(from, to, Double.NaN);
            return;
        }
        if (isTopology && from != to) {
            values.requireValueOfLink(row);
            states.add(row.line(), 1, row);
        }
        double measured = values.of(row);
        valueless += measured >= 0 || from == to ? 0 : 1;
        groups.add(Symmetry.direction(from, to), from == to ? Double.NaN : measured, row);
        pairs.add(from, to, measured);
    }

    /**
     * Recognizes the summary rows that pivot tables add, such as "Grand Total" and "north Total", or "All" in pandas.
     */
    private static boolean isTotal(String from, String to) {
        return Table.isTotal(from)
                || Table.isTotal(to)
                || (to.isEmpty() && (from.endsWith(" Total") || from.equals("All")));
    }

    /**
     * Returns the name of a row's sender or receiver: the cells of the columns that name it, joined by colons. The
     * name is empty if one of those cells is empty.
     */
    static String name(Table.Row row, List<Column> columns) {
        if (columns.size() == 1) {
            return row.text(columns.get(0).index);
        }
        List<String> parts =
                columns.stream().map(column -> row.text(column.index)).toList();
        return parts.contains("") ? "" : String.join(":", parts);
    }

    static String displayName(List<Column> columns) {
        return columns.stream().map(Column::displayName).collect(Collectors.joining("+"));
    }

    private List<String> rowsLeftOut() {
        List<String> reasons = new ArrayList<>();
        BiConsumer<Long, String> add = (count, reason) -> {
            if (count > 0) {
                reasons.add(reason);
            }
        };
        add.accept(filtered, filtered + " without " + ErrorWording.excerpt(filter.text()));
        add.accept(lost, ErrorWording.count(lost, "lost probe"));
        add.accept(valueless, valueless + " without a value");
        add.accept(totals, ErrorWording.count(totals, "total"));
        add.accept(remarks, remarks + " without a pair");
        return reasons;
    }

    /**
     * Returns the node ids in the order of the resulting matrix. If the file's rows are grouped by sender, the nodes
     * keep the order of the senders. Otherwise the nodes are sorted by name, so that the order of the rows has no
     * effect.
     */
    private List<Integer> order(List<String> names) {
        if (senderChanges == senders.size()) {
            Set<Integer> order = new LinkedHashSet<>(senders);
            IntStream.range(0, names.size()).forEach(order::add);
            return List.copyOf(order);
        }
        boolean numbers = names.stream().allMatch(name -> name.matches("\\d{1,9}"));
        Comparator<Integer> byName = numbers
                ? Comparator.comparingInt(id -> Integer.parseInt(names.get(id)))
                : Comparator.comparing(names::get);
        return IntStream.range(0, names.size()).boxed().sorted(byName).toList();
    }
}
