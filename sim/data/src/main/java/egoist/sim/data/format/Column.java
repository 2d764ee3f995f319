package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.Heading;
import egoist.sim.data.MissingValues;
import egoist.sim.data.Table;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A column of a table in a user's data file, with its heading and a sample of its values. The file readers examine the
 * sample to decide whether the column holds node names, measurements or timestamps. An edge attribute in a graph file
 * is represented in the same way.
 */
final class Column {
    private static final Pattern DATE_OR_TIME = Pattern.compile(
            "(\\d{4}[-/]\\d\\d?[-/]\\d\\d?|\\d\\d?[./]\\d\\d?[./]\\d{4}|\\d\\d?/\\d\\d?/\\d\\d"
                    + "|\\d{8}(?=T)|\\d\\d?[ -]\\p{Alpha}{3,9}[ -]\\d{4})([T ,].*)?|\\d\\d?:\\d\\d(:\\d\\d([.,]\\d+)?)?( ?[AP]M)?");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d{1,18}");
    private static final Set<String> TIME_WORDS = Set.of("time", "ts", "t", "at");

    /** The range of numbers that are recognized as Unix times in seconds: from 1998 to 2103. */
    private static final double FIRST_UNIX_TIME = 9e8;

    private static final double LAST_UNIX_TIME = 4.2e9;

    /** Position in the row, from 0. */
    final int index;

    final String title;
    final Heading heading;
    final List<String> cells;

    /**
     * The numeric values among the column's sampled cells, and the unit of the first cell that is written with a unit.
     */
    private final double[] numbers;

    private final @Nullable Unit cellUnit;
    private final int textCells;
    private final int dateCells;
    private final String label;

    /**
     * Creates a column from its title and a sample of its cells.
     *
     * @param unique whether no other column of the table has the same title
     */
    Column(int index, String title, boolean unique, List<String> cells, char decimal) {
        this.index = index;
        this.title = title;
        this.heading = Heading.of(title);
        this.cells = cells;
        this.label = unique && !title.isEmpty() ? title : Integer.toString(index + 1);
        double[] found = new double[cells.size()];
        int count = 0;
        int texts = 0;
        int dates = 0;
        Unit unit = null;
        for (String cell : cells) {
            if (MissingValues.contains(cell)) {
                continue;
            }
            boolean date = isDateOrTime(cell);
            Amount amount = Amount.of(date ? "" : ValueScale.normalize(cell, decimal));
            if (amount.isNumber()) {
                found[count++] = amount.number();
                unit = unit == null ? amount.unit() : unit;
            } else if (date) {
                dates++;
            } else {
                texts++;
            }
        }
        this.numbers = Arrays.copyOf(found, count);
        this.cellUnit = unit;
        this.textCells = texts;
        this.dateCells = dates;
    }

    static boolean isDateOrTime(String cell) {
        return DATE_OR_TIME.matcher(cell).matches();
    }

    /** Returns the columns of a table, with the cells of the given rows as their samples. Totals are left out. */
    static List<Column> of(List<String> titles, List<Table.Row> rows, char decimal) {
        List<Table.Row> sample =
                rows.stream().filter(row -> !Table.isTotal(row.text(0))).toList();
        List<Column> columns = new ArrayList<>();
        for (int index = 0; index < titles.size(); index++) {
            int at = index;
            String title = titles.get(index);
            List<String> cells = sample.stream().map(row -> row.text(at)).toList();
            columns.add(new Column(index, title, titles.indexOf(title) == titles.lastIndexOf(title), cells, decimal));
        }
        return columns;
    }

    /**
     * Returns the name by which a user's setting refers to this column: the title, or the column's number if the title
     * is empty or not unique.
     */
    String label() {
        return label;
    }

    /**
     * Returns the column's name for summaries: its title, or a text such as "column 3" if the title is empty or not
     * unique.
     */
    String displayName() {
        return label.equals(title) ? ErrorWording.excerpt(title) : "column " + label;
    }

    static List<String> labels(List<Column> columns) {
        return columns.stream().map(Column::label).toList();
    }

    /** Returns the column with this title, ignoring case if necessary, or with this number; null if there is none. */
    static @Nullable Column find(List<Column> columns, String name) {
        List<Predicate<Column>> matchers = List.of(
                column -> column.label.equals(column.title) && column.title.equals(name),
                column -> column.title.equalsIgnoreCase(name),
                column -> Integer.toString(column.index + 1).equals(name));
        for (Predicate<Column> matcher : matchers) {
            List<Column> found = columns.stream().filter(matcher).toList();
            if (found.size() == 1) {
                return found.get(0);
            }
        }
        return null;
    }

    /** Returns the column that a setting names, or throws an error that lists the columns. */
    static Column require(DataFile file, List<Column> columns, String key, String name) {
        Column column = find(columns, name.strip());
        if (column == null) {
            throw DataException.in(
                    file.path(),
                    "'" + key + "' must name exactly one column, by heading or by number from 1, but is '"
                            + ErrorWording.excerpt(name) + "'; the columns are "
                            + ErrorWording.list(labels(columns), 12)
                            + ErrorWording.didYouMean(name, labels(columns)));
        }
        return column;
    }

    /** Returns the positive numbers among the column's sampled cells. */
    double[] positiveNumbers() {
        return Arrays.stream(numbers).filter(number -> number > 0).toArray();
    }

    /** Returns the unit written in the cells, as in {@code 80 ms}, or null. */
    @Nullable
    Unit cellUnit() {
        return cellUnit;
    }

    /** Returns whether the heading is {@code weight}, NetworkX's default, which says nothing about the values. */
    boolean isWeight() {
        return heading.words().equals(List.of("weight"));
    }

    boolean hasNumbers() {
        return numbers.length > 0;
    }

    boolean isNumeric() {
        return hasNumbers() && numbers.length >= textCells + dateCells;
    }

    boolean isText() {
        return textCells > numbers.length + dateCells;
    }

    /** Returns whether all non-empty cells are whole numbers, as node ids are. */
    boolean isWholeNumbers() {
        return isNumeric()
                && cells.stream()
                        .allMatch(cell ->
                                cell.isEmpty() || WHOLE_NUMBER.matcher(cell).matches());
    }

    /** Returns whether the cells count up by one from 0 or 1. */
    boolean isRowNumbers() {
        return numbers.length > 2
                && numbers.length == cells.size()
                && (numbers[0] == 0 || numbers[0] == 1)
                && IntStream.range(0, numbers.length).allMatch(row -> numbers[row] == numbers[0] + row);
    }

    /** Returns whether the cells are dates, times of day, or Unix times in seconds, ms, microseconds or ns. */
    boolean isTimestamps() {
        if (!isNumeric()) {
            return dateCells > textCells;
        }
        DoubleSummaryStatistics range = Arrays.stream(numbers).summaryStatistics();
        boolean plausible = heading.hasAny(TIME_WORDS) || range.getMax() < 1.2 * range.getMin();
        return plausible
                && DoubleStream.of(1, 1e3, 1e6, 1e9)
                        .anyMatch(perSecond -> range.getMin() >= FIRST_UNIX_TIME * perSecond
                                && range.getMax() <= LAST_UNIX_TIME * perSecond);
    }

    /** Returns the distinct texts of the column's sampled cells in order of appearance, without the empty text. */
    Set<String> distinct() {
        Set<String> distinct = new LinkedHashSet<>(cells);
        distinct.remove("");
        return distinct;
    }

    /**
     * Returns whether this column and the other one largely hold the same names: at least half of the distinct cells
     * of the column that has fewer must occur in both.
     */
    boolean overlaps(Column other) {
        Set<String> shared = distinct();
        Set<String> theirs = other.distinct();
        int fewer = Math.min(shared.size(), theirs.size());
        shared.retainAll(theirs);
        return !shared.isEmpty() && shared.size() * 2 >= fewer;
    }
}
