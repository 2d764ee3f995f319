package egoist.sim.data.format;

import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the column of names and the column of numbers in a user's table of weights, such as the stakes of a
 * blockchain's validators or the number of peers in each city. It uses the columns that the user has selected, if any.
 * Otherwise it decides by the headings, and then by the contents. If several columns remain possible, the file is
 * rejected.
 *
 * @param name the index of the column of names; -1 if the table has no names, or if they are not needed and it is
 *     unclear which column holds them
 * @param value the index of the column of numbers
 */
record StakeColumns(int name, int value) {
    private static final String[] NAMES = {
        "name", "node", "peer", "place", "host", "validator", "pool", "pool_id", "node_id", "peer_id", "id"
    };
    private static final String[] VALUES = {"stake", "weight", "active_stake", "voting_power", "power"};
    private static final String[] COUNTS = {"count", "peers", "nodes"};
    private static final String[] PLACES = {"city", "region", "country"};
    private static final Set<String> VALUE_WORDS = Set.of("stake", "stakes", "staked", "weight", "power");
    private static final Set<String> OTHER_WORDS = Set.of(
            "rank",
            "ranking",
            "commission",
            "fee",
            "fees",
            "margin",
            "apr",
            "apy",
            "uptime",
            "change",
            "cumulative",
            "index");

    /** Words with which a heading names a part of the stake, or something else about it. */
    private static final Set<String> PART_WORDS = Set.of(
            "self",
            "own",
            "owner",
            "min",
            "minimum",
            "max",
            "maximum",
            "accounts",
            "count",
            "rewards",
            "pending",
            "activating",
            "deactivating",
            "inactive",
            "delta",
            "growth");

    /** Matches an amount as block explorers show it, such as 5.2M, 300 coins or $12. */
    private static final Pattern WRITTEN_AMOUNT =
            Pattern.compile("\\p{Sc}\\h*\\d.*|\\d[\\d.,\\h]*(?:[kKMBT]|[kKMBT]?\\h+[\\p{L}\\p{Sc}]+|\\p{Sc})");

    static boolean isHeader(List<String> cells, Selection selection) {
        return Records.hasHeading(cells, selection.from(), NAMES)
                || Records.hasHeading(cells, selection.value(), VALUES)
                || (Records.hasHeading(cells, null, COUNTS) && Records.hasHeading(cells, null, PLACES));
    }

    /**
     * Chooses the columns.
     *
     * @param counts whether the values are counts of peers
     * @throws DataException if the choice is unclear
     */
    static StakeColumns choose(Records table, Selection selection, boolean counts, boolean needsNames) {
        int name = table.column("name", selection.from(), NAMES);
        name = name < 0 && counts ? table.column("name", null, PLACES) : name;
        int value = counts ? table.column("value", selection.value(), COUNTS) : -1;
        value = value >= 0 ? value : table.column("value", selection.value(), VALUES);
        name = name == value && selection.from() == null ? -1 : name;
        List<Column> columns = table.columns();
        if (name < 0 && value != 0 && columns.size() == 2 && !isNamesSecond(columns, value)) {
            name = 0;
        }
        value = value >= 0 ? value : value(table, name).index;
        if (name == value) {
            throw DataException.in(table.file().path(), "'name' and 'value' name the same column");
        }
        return new StakeColumns(name >= 0 ? name : name(table, value, needsNames), value);
    }

    /** Chooses the stakes in a table of peers. Only a heading counts there, because its numbers may be anything, such as ports. */
    static int byHeading(Records table, int name, @Nullable String given) {
        int usual = table.column("value", given, VALUES);
        if (usual >= 0) {
            return usual;
        }
        Column only = value(table, name);
        if (!only.heading.hasAny(VALUE_WORDS)) {
            throw unclear(table, "value", "stakes", List.of(only));
        }
        return only.index;
    }

    private static boolean isNamesSecond(List<Column> columns, int value) {
        return value < 0 && columns.get(0).isNumeric() && columns.get(1).isText() && !isAmounts(columns.get(1));
    }

    private static Column value(Records table, int name) {
        List<Column> possible = table.columns().stream()
                .filter(column -> column.index != name && !column.heading.hasAny(OTHER_WORDS))
                .filter(column -> column.isNumeric() || isAmounts(column))
                .filter(column -> !isRowLabels(table, column))
                .toList();
        List<Column> headed = possible.stream()
                .filter(column -> column.heading.hasAny(VALUE_WORDS))
                .toList();
        List<Column> numeric = headed.stream().filter(Column::isNumeric).toList();
        List<Column> found = headed.isEmpty() ? possible : numeric.isEmpty() ? headed : numeric;
        if (found.size() != 1) {
            throw unclear(table, "value", "numbers", found.isEmpty() ? null : found);
        }
        if (possible.size() > 1 && found.get(0).heading.hasAny(PART_WORDS)) {
            throw unclear(table, "value", "numbers", possible);
        }
        return found.get(0);
    }

    /** Returns whether a column is the unnamed column of row numbers that pandas and R write. */
    private static boolean isRowLabels(Records table, Column column) {
        return column.index == 0
                && table.hasHeader()
                && table.titles().size() > 2
                && (column.title.isEmpty() || column.title.equals("#"));
    }

    private static boolean isAmounts(Column column) {
        long amounts = column.cells.stream()
                .filter(cell -> WRITTEN_AMOUNT.matcher(cell).matches())
                .count();
        return 2 * amounts > column.cells.size();
    }

    private static int name(Records table, int value, boolean needed) {
        List<Column> texts = table.columns().stream()
                .filter(column -> column.index != value && column.isText())
                .filter(column -> !column.distinct().stream().allMatch(cell -> cell.matches("(?i)true|false")))
                .toList();
        if (texts.size() > 1 && needed) {
            throw unclear(table, "name", "names", texts);
        }
        return texts.size() == 1 ? texts.get(0).index : -1;
    }

    private static DataException unclear(Records table, String key, String what, @Nullable List<Column> candidates) {
        return DataException.choice(
                table.file().path(),
                "it is unclear which column holds the " + what,
                key,
                Column.labels(candidates == null ? table.columns() : candidates));
    }
}
