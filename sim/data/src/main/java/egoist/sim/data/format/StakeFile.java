package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.FileSummary;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.MissingValues;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.TableHeader;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A list of weights that was read from a user's table, such as the stakes of a blockchain's validators or the number of
 * peers in each city. Usually each row has a name and a number, and further columns are allowed. The table may instead
 * have one row of names above one row of numbers.
 *
 * @param names the name of each entry, which may be empty; an empty list if the file has only stakes
 * @param stakes the stake of each entry in the file's own scale; none is negative, and at least one is positive
 */
public record StakeFile(Path file, List<String> names, double[] stakes, ReadSummary readSummary) {
    private static final int MAX_ENTRIES = 5_000_000;
    private static final int BYTES_PER_ENTRY = 200;
    private static final Pattern TOTAL = Pattern.compile("(?i)(grand |sub-?)?(totals?|sum)\\b.*");
    /** Matches 300 ETH or 1,200.5 SOL, but not 1.200 ETH or 1,200 ETH, whose mark has two meanings. */
    private static final Pattern WITH_UNIT = Pattern.compile(
            "(?![1-9]\\d{0,2}[.,]\\d{3}\\h)((?:\\d+|\\d{1,3}(?:,\\d{3})+)(?:\\.\\d+)?)\\h+(\\p{L}+|\\p{Sc})");
    /** Like the number itself, 010 and 10.0 name the node 10. */
    private static final Pattern PADDED_NUMBER = Pattern.compile("^0*(\\d{1,9})(?:\\.0+)?$");

    /**
     * Reads stakes.
     *
     * @param selection the user's settings, in which {@code from} selects the column of names
     * @param byName whether the names are needed, and the stakes of a repeated name add up
     * @throws DataException if the file is not such a table
     */
    public static StakeFile read(Path file, Selection selection, boolean byName) {
        return read(file, selection, new Entries(file, "stake", byName));
    }

    /** Reads counts of peers by name, like stakes. */
    public static StakeFile counts(Path file, Selection selection) {
        return read(file, selection, new Entries(file, "count", true));
    }

    /** Reads one stake from each of the given rows, of which a missing one is 0. */
    static StakeFile ofRows(Records table, List<Table.Row> rows, int value) {
        Entries entries = new Entries(table.file().path(), "stake", false);
        for (Table.Row row : rows) {
            if (MissingValues.contains(row.text(value))) {
                entries.stakes.add(0.0);
            } else {
                entries.add(null, row, value);
            }
        }

        StakeFile read = entries.finish(
                table.withoutFindings(),
                "stakes from the column '" + table.columns().get(value).label() + "'");
        return new StakeFile(read.file, read.names, read.stakes, read.readSummary.withNames("table"));
    }

    private static StakeFile read(Path file, Selection selection, Entries entries) {
        return Records.read(
                Records.open(file, selection), selection, cells -> StakeColumns.isHeader(cells, selection), table -> {
                    if (table.preview().isEmpty()) {
                        throw DataException.in(
                                file,
                                "has no " + entries.noun
                                        + "s; expected are lines of a name and a number, such as 'Paris,1500'");
                    }
                    return isWide(table, selection) ? wide(table, entries) : rows(table, selection, entries);
                });
    }

    /** Returns whether the header holds the names: one row of numbers is below it, and no heading is a usual one. */
    private static boolean isWide(Records table, Selection selection) {
        Table.Row row = table.preview().get(0);
        return table.preview().size() == 1
                && table.hasHeader()
                && !selection.namesColumns()
                && !StakeColumns.isHeader(table.titles(), selection)
                && row.size() > 1
                && row.size() == table.titles().size()
                && IntStream.range(0, row.size())
                        .allMatch(cell -> row.amount(cell).isNumber());
    }

    private static StakeFile wide(Records table, Entries entries) {
        Table.Row row = table.preview().get(0);
        for (int cell = 0; cell < row.size(); cell++) {
            if (!Table.isTotal(table.titles().get(cell))) {
                entries.add(table.titles().get(cell), row, cell);
            }
        }
        return entries.finish(table, "");
    }

    private static StakeFile rows(Records table, Selection selection, Entries entries) {
        StakeColumns chosen = StakeColumns.choose(table, selection, entries.noun.equals("count"), entries.byName);
        if (chosen.name() >= 0 && selection.from() == null) {
            table.requireOneColumnOfNames(chosen.name());
        }
        if (entries.noun.equals("stake")) {
            table.onlyUnit(cell -> !MissingValues.contains(cell), chosen.name(), chosen.value());
        }
        table.requireOneKind(
                entries.noun.equals("count") ? "counts-where" : "where",
                chosen.name() < 0 ? List.of() : List.of(chosen.name()),
                false,
                chosen.name(),
                chosen.value());
        int label = Math.max(0, chosen.name());
        int numbered = lineOfColumnNumbers(table, label);
        table.forEach(label, row -> row.amount(chosen.value()).isNumber(), row -> {
            if (row.line() == numbered) {
                table.leaveOut("with the numbers of the columns");
                return;
            }
            boolean total = Table.isTotal(row.text(label))
                    || entries.isLabelledSum(row, chosen.value())
                    || (row.text(label).isEmpty()
                            && (row.cells().stream().anyMatch(Table::isTotal) || entries.isSum(row, chosen.value())));
            if (total || row.isRemark(label)) {
                entries.leaveOut(row.text(label), row.amount(chosen.value()).number());
                table.leaveOut(total ? "with a total" : "without a " + entries.noun);
            } else {
                table.requireWidth(row);
                entries.add(chosen.name() < 0 ? null : row.text(label), row, chosen.value());
            }
        });
        List<Column> columns = table.columns();
        String names =
                chosen.name() < 0 ? "" : ", names from '" + columns.get(label).label() + "'";
        String text = entries.noun + "s from the column '"
                + columns.get(chosen.value()).label() + "'" + names;
        return entries.finish(table, table.hasHeader() ? text : "", chosen.name(), chosen.value());
    }

    /**
     * Returns the line number of a header 0, 1, 2 and so on, which pandas writes above unnamed columns. Returns -1 if
     * there is no such row, or if it could also be data.
     */
    private static int lineOfColumnNumbers(Records table, int names) {
        List<Table.Row> rows = table.preview();
        Table.Row first = rows.get(0);
        boolean clear = first.text(0).isEmpty()
                || rows.stream().skip(1).noneMatch(row -> row.amount(names).isNumber());
        return !table.hasHeader() && rows.size() > 1 && clear && TableHeader.isColumnNumbers(first) ? first.line() : -1;
    }

    /** Describes how the file was read. */
    public FileSummary summary() {
        return new FileSummary(file, readSummary);
    }

    private static ReadSummary readSummary(String format, List<String> names, double[] stakes, String columns) {
        return ReadSummary.ofNodes(
                format,
                stakes.length,
                names.isEmpty() ? "" : "table",
                "weights",
                ValueRange.of(stakes, ""),
                columns.isEmpty() ? List.of() : List.of(columns));
    }

    /** The entries read so far. */
    private static final class Entries {
        private final Path file;
        private final String noun;
        private final boolean byName;
        private final List<String> names = new ArrayList<>();
        private final List<Double> stakes = new ArrayList<>();
        private final Map<String, Integer> indices = new HashMap<>();
        private final Set<String> repeated = new LinkedHashSet<>();
        private final NumberStyles styles = new NumberStyles();
        /**
         * The names of rows that were left out as totals although they are less than the sum of the rows above. The key
         * is the number of rows above.
         */
        private final Map<Integer, String> doubtful = new TreeMap<>();

        private String unit = "";
        private int rows;
        private double sum;

        Entries(Path file, String noun, boolean byName) {
            this.file = file;
            this.noun = noun;
            this.byName = byName;
        }

        /** Returns whether a row holds only the sum of the rows above it, as spreadsheets add it without a label. */
        boolean isSum(Table.Row row, int cell) {
            return isSum(row.amount(cell).number(), 1e-9)
                    && IntStream.range(0, row.size())
                            .allMatch(other -> row.text(other).isEmpty()
                                    || row.amount(other).isNumber());
        }

        /** Returns whether a row has a label such as "Total stake" and the sum of the rows above, perhaps rounded. */
        boolean isLabelledSum(Table.Row row, int cell) {
            Amount amount = row.amount(cell);
            return isSum(amount.unit() == Unit.PERCENT ? amount.number() / 100 : amount.number(), 0.005)
                    && row.cells().stream().anyMatch(text -> TOTAL.matcher(text).matches());
        }

        private boolean isSum(double number, double tolerance) {
            return rows > 1 && sum > 0 && Math.abs(number - sum) <= tolerance * sum;
        }

        /** Remembers a row that is left out although it may be data: a staking pool may be named SUM. */
        void leaveOut(String name, double number) {
            if (rows > 0 && !name.isEmpty() && number > 0 && number < sum * 0.995) {
                doubtful.putIfAbsent(rows, name);
            }
        }

        private void reportTotals(Records table, double[] all) {
            doubtful.entrySet().stream()
                    .filter(row -> row.getKey() < rows)
                    .findFirst()
                    .ifPresent(row -> table.warn("the row '" + row.getValue()
                            + "' is left out as a total, although it is not the sum of the rows above it;"
                            + " rename it if it is a " + noun));
            // Among a few round numbers, one is often the sum of the others by chance.
            if (all.length > 4) {
                IntStream.of(0, all.length - 1)
                        .filter(entry -> Math.abs(2 * all[entry] - sum) <= 1e-9 * sum)
                        .findFirst()
                        .ifPresent(entry -> table.warn("the " + (entry == 0 ? "first " : "last ") + noun
                                + " is the sum of all others; remove its row if it is a total"));
            }
        }

        /** Only the proportions count, so any unit will do if all cells have the same. */
        private double number(Table.Row row, int cell) {
            Matcher amount = WITH_UNIT.matcher(row.text(cell));
            String own = amount.matches() ? amount.group(2) : "";
            double number = own.isEmpty()
                    ? row.number(cell)
                    : Double.parseDouble(amount.group(1).replace(",", ""));
            if (rows > 0 && !own.equalsIgnoreCase(unit) && !Double.isNaN(number)) {
                throw row.wrong(
                        cell, "'" + row.text(cell) + "' does not have the unit of the rows above; write all alike");
            }
            unit = own;
            return number;
        }

        void add(@Nullable String name, Table.Row row, int cell) {
            double stake = number(row, cell);
            if (Double.isNaN(stake)) {
                throw row.wrong(cell, "the " + noun + " is missing; write 0 for no " + noun);
            }
            sum += stake;
            if (stake < 0 || Double.isInfinite(sum)) {
                throw row.wrong(
                        cell, "the " + noun + " '" + row.text(cell) + "' is " + (stake < 0 ? "negative" : "too large"));
            }
            styles.add(row, cell, stake);
            if (++rows > MAX_ENTRIES) {
                throw row.wrong("has more than " + MAX_ENTRIES + " " + noun + "s");
            }
            HeapLimit.require(file, (long) BYTES_PER_ENTRY * stakes.size());
            Integer before = name == null || !byName
                    ? null
                    : indices.putIfAbsent(PADDED_NUMBER.matcher(Node.key(name)).replaceFirst("$1"), stakes.size());
            if (before != null) {
                stakes.set(before, stakes.get(before) + stake);
                repeated.add("'" + names.get(before) + "'");
                return;
            }
            if (name != null) {
                names.add(name);
            }
            stakes.add(stake);
        }

        StakeFile finish(Records table, String columns, int... used) {
            double[] all = stakes.stream().mapToDouble(Double::doubleValue).toArray();
            if (Arrays.stream(all).noneMatch(stake -> stake > 0)) {
                throw DataException.in(file, "has no " + noun + " above 0");
            }
            styles.report(table);
            reportTotals(table, all);
            ReadSummary read = table.described(readSummary(noun + "s", names, all, columns), used);
            if (!repeated.isEmpty()) {
                read = read.warned("the " + noun + "s of repeated names are added up ("
                        + ErrorWording.list(List.copyOf(repeated), 3) + "), so " + rows + " rows give " + all.length
                        + " "
                        + noun + "s");
            }
            return new StakeFile(file, List.copyOf(names), all, read);
        }
    }
}
