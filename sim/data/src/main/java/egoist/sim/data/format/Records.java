package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.Heading;
import egoist.sim.data.HeapLimit;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import egoist.sim.data.TableHeader;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a user's table in which each row describes one item, such as a peer's weight, an overlay link, or a period
 * during which a host was online. The table may be CSV, Excel, JSON or Markdown. This class finds the header and
 * selects columns and rows with the same code as for tables of measured delays, so that the settings and error messages
 * are the same.
 */
public final class Records {
    /** The values of the setting {@code format} that any table of records allows. */
    public static final List<String> FORMATS = List.of("table", "json", "markdown");

    /** Matches the start of JSON, but not a name in brackets such as [TICKER] or an IPv6 address. */
    private static final Pattern JSON = Pattern.compile("\\s*+(\\{|\\[\\s*+([\\[{\"\\]]|[\\d.]++\\s*+[,\\]]))");

    private static final Pattern UNIT_HEADING = Pattern.compile("(time |stake )?(units?|uom|denom|currency)");

    private static final int PREVIEW_ROWS = 300;
    private static final int MIN_PREVIEW_ROWS = 3;
    private static final int MAX_PREVIEW_CELLS = 40_000;
    static final int MAX_WIDTH = 1_000;

    private final DataFile original;
    private final DataFile file;
    private final String format;
    private final Selection selection;
    private final TableHeader header;
    /** The first rows of data. */
    private final List<Table.Row> preview;

    private final Map<String, Long> leftOut = new LinkedHashMap<>();
    private final Map<Integer, Set<String>> cells = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private @Nullable List<Column> columns;

    /** @param isHeader null if the first row is known to be the header */
    private Records(
            DataFile original,
            DataFile file,
            String format,
            Selection selection,
            @Nullable Predicate<List<String>> isHeader) {
        this.original = original;
        this.file = file;
        this.format = format;
        this.selection = selection;
        List<Table.Row> rows = new ArrayList<>();
        try (Table table = Table.ofRecords(file)) {
            int count = 0;
            while (rows.size() < MIN_PREVIEW_ROWS || (rows.size() < PREVIEW_ROWS && count < MAX_PREVIEW_CELLS)) {
                Table.Row row = table.next();
                if (row == null) {
                    break;
                }
                rows.add(row);
                count += row.size();
            }
        }
        this.header = isHeader == null
                ? new TableHeader(rows.isEmpty() ? List.of() : rows.get(0).cells(), 1, List.of())
                : TableHeader.ofRecords(rows, file.dialect(), file.dialect().width(file), isHeader, selection.header());
        this.preview = rows.stream()
                .filter(row -> isBelowHeader(row) && !isBlank(row) && !row.mayBeComment())
                .toList();
    }

    private Records(Records other) {
        this.original = other.original;
        this.file = other.file;
        this.format = other.format;
        this.selection = other.selection;
        this.header = other.header;
        this.preview = other.preview;
        this.columns = other.columns;
    }

    /** Returns the same table without the warnings and the unused rows so far, for a reading with a summary of its own. */
    Records withoutFindings() {
        return new Records(this);
    }

    /** Opens a table that {@link egoist.sim.data.TableBuilder} has made from named cells. */
    static Records ofBuilt(DataFile table, String format, Selection selection) {
        return new Records(table, table, format, selection, null);
    }

    /** Opens a file, or the selected sheet of a workbook. */
    public static DataFile open(Path path, Selection selection) {
        DataFile file = DataFile.of(path);
        if (file.isFolder()) {
            throw DataException.in(path, "is a directory, not a file");
        }
        String sheet = selection.sheet();
        return sheet == null || isJson(file) ? file : file.withSheet(sheet);
    }

    /**
     * Reads a table. If the table is rejected, the error message also shows how its first rows were split into fields.
     *
     * @param isHeader recognizes the headings that this kind of table usually has, or that the user selected
     * @throws DataException if the file is not a table, or {@code reader} rejects it
     */
    public static <T> T read(
            DataFile file, Selection selection, Predicate<List<String>> isHeader, Function<Records, T> reader) {
        String format = format(file, selection);
        DataFile table = switch (format) {
            case "json" -> JsonRecords.table(file, selection.sheet(), selection.to(), isHeader);
            case "markdown" -> MarkdownFormat.onlyTable(file);
            default -> file;
        };
        try {
            return reader.apply(new Records(file, table, format, selection, isHeader));
        } catch (DataException e) {
            throw TablePreview.appendTo(e, table);
        }
    }

    public static boolean isJson(DataFile file) {
        return JSON.matcher(file.beginning()).lookingAt();
    }

    private static String format(DataFile file, Selection selection) {
        String given = selection.format();
        if (given != null) {
            return given;
        }
        if (isJson(file)) {
            return "json";
        }
        FileFormats.rejectMarkup(file, "a table");
        return new MarkdownFormat().recognises(file) ? "markdown" : "table";
    }

    /** Returns whether a row has the heading that a setting gives, or one of the usual headings. */
    public static boolean hasHeading(List<String> cells, @Nullable String given, String... usual) {
        return Table.column(cells, usual) >= 0
                || (given != null
                        && !Amount.of(given).isNumber()
                        && cells.stream().anyMatch(cell -> cell.equalsIgnoreCase(given.strip())));
    }

    /** Returns the heading of each column; all are empty if the table has no header. */
    public List<String> titles() {
        return header.titles();
    }

    /**
     * Returns the index of the column that a setting selects, or else of the first usual heading; -1 if there is neither.
     *
     * @param key the name of the setting, for errors
     */
    public int column(String key, @Nullable String given, String... usual) {
        return given == null ? Table.column(titles(), usual) : Column.require(file, columns(), key, given).index;
    }

    /** Returns the unit in a heading, such as {@code Start (ms)}, or null. */
    public static @Nullable Unit unit(String heading) {
        return Heading.of(heading).unit();
    }

    boolean hasHeader() {
        return header.isPresent();
    }

    /** Returns whether the header is a row, and not a comment. */
    boolean hasHeaderRow() {
        return !header.firstRow().isEmpty();
    }

    DataFile file() {
        return file;
    }

    List<Table.Row> preview() {
        return preview;
    }

    /** Returns the columns, each with a sample of its cells. */
    List<Column> columns() {
        List<Column> known = columns;
        if (known == null) {
            if (titles().size() > MAX_WIDTH) {
                throw DataException.in(file.path(), "has more than " + MAX_WIDTH + " columns");
            }
            known = Column.of(titles(), preview, file.dialect().decimal());
            columns = known;
        }
        return known;
    }

    /** Returns the indices of the columns that hold text rather than numbers or times. */
    List<Integer> textColumns() {
        return columns().stream()
                .filter(Column::isText)
                .map(column -> column.index)
                .toList();
    }

    /**
     * Passes on each row of data that the setting {@code where} keeps. A row such as {@code #1 Pool,500} is data if it is
     * valid as such, unless the same name also occurs without the {@code #}, which shows that the row is commented out.
     *
     * @param name the index of the column of names
     * @param valid whether a row that starts with {@code #} is valid as data
     */
    public void forEach(int name, Predicate<Table.Row> valid, Consumer<Table.Row> consumer) {
        RowFilter filter = RowFilter.only(file, selection.where().isEmpty() ? List.of() : columns(), selection.where());
        List<String> namesWithHash = new ArrayList<>();
        boolean kept = false;
        try (Table table = Table.ofRecords(file)) {
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                if (!isBelowHeader(row) || isBlank(row) || (row.mayBeComment() && !isData(row, name, valid))) {
                    continue;
                }
                if (!filter.selects(row)) {
                    leaveOut("without " + ErrorWording.excerpt(filter.text()));
                    continue;
                }
                if (row.mayBeComment()) {
                    namesWithHash.add(row.text(0));
                }
                kept = true;
                consumer.accept(row);
            }
        }
        if (!kept && !selection.where().isEmpty()) {
            throw filter.noRows(file);
        }
        filter.requireMeantValues(file);
        if (!namesWithHash.isEmpty()) {
            warn("lines that start with # are read as data (" + ErrorWording.list(namesWithHash, 3)
                    + "); put a space after the # of a comment");
        }
    }

    private boolean isData(Table.Row row, int name, Predicate<Table.Row> valid) {
        return name == 0 && valid.test(row) && !cells(0).contains(row.text(0).substring(1));
    }

    private boolean isBelowHeader(Table.Row row) {
        return row.line() > header.lastLine() && !row.cells().equals(header.firstRow());
    }

    private static boolean isBlank(Table.Row row) {
        String first = row.text(0);
        return first.isEmpty() ? row.cells().stream().allMatch(String::isEmpty) : first.startsWith("```");
    }

    /** Returns the distinct cells of a column, which takes a pass through the file. */
    Set<String> cells(int column) {
        return cells.computeIfAbsent(column, index -> {
            Set<String> found = new HashSet<>();
            try (Table table = Table.ofRecords(file)) {
                for (Table.Row row = table.next(); row != null; row = table.next()) {
                    if (found.add(row.text(index))) {
                        HeapLimit.require(file.path(), 100L * found.size());
                    }
                }
            }
            return found;
        });
    }

    /** Examines the columns other than the given ones, which requires a pass through the file. */
    UnusedColumns unusedColumns(List<Column> used) {
        UnusedColumns unused = new UnusedColumns(file, columns(), used, selection);
        scan(row -> unused.add(row.cells()));
        return unused;
    }

    private void scan(Consumer<Table.Row> consumer) {
        try (Table table = Table.ofRecords(file)) {
            for (Table.Row row = table.next(); row != null; row = table.next()) {
                if (isBelowHeader(row) && !isBlank(row) && !row.mayBeComment()) {
                    consumer.accept(row);
                }
            }
        }
    }

    /**
     * Rejects a table in which a column that is not read splits the rows into kinds.
     *
     * @param setting the key of the setting {@code where}
     * @param subject the columns that say what a row is about, such as a node or the ends of a link
     * @param isHistory whether a subject's rows follow each other in time, so that a column of times splits nothing
     * @param used all columns that are read
     */
    public void requireOneKind(String setting, List<Integer> subject, boolean isHistory, int... used) {
        List<Column> unused = columns().stream()
                .filter(column -> Arrays.stream(used).noneMatch(index -> index == column.index))
                .toList();
        requireOneKind(setting, GroupCheck.ofRecords(unused, isHistory, !isHistory && subject.size() < 2), subject);
    }

    /** Applies a check for kinds of rows to the rows that the setting {@code where} keeps. */
    void requireOneKind(String setting, GroupCheck groups, List<Integer> subject) {
        RowFilter filter = RowFilter.only(file, columns(), selection.where());
        groups.exempt(filter);
        if (groups.isWatching()) {
            scan(row -> {
                if (filter.keeps(row) && !row.isRemark(subject.isEmpty() ? 0 : subject.get(0))) {
                    groups.add(
                            subject.isEmpty()
                                    ? row.line()
                                    : subject.stream()
                                            .map(row::text)
                                            .map(Node::key)
                                            .toList(),
                            1,
                            row);
                }
            });
            groups.verify(file, setting, filter.text());
        }
    }

    /**
     * Returns the unit that a column such as {@code unit} names in the selected rows, or null. Rejects several units.
     *
     * @param isUnit whether a cell could be the unit of the numbers that are read
     * @param used the columns that are read
     */
    public @Nullable String onlyUnit(Predicate<String> isUnit, int... used) {
        RowFilter filter = RowFilter.only(file, columns(), selection.where());
        Column column = columns().stream()
                .filter(other -> UNIT_HEADING.matcher(other.heading.text()).matches() && !filter.combines(other))
                .filter(other -> Arrays.stream(used).noneMatch(index -> index == other.index))
                .findFirst()
                .orElse(null);
        if (column == null) {
            return null;
        }
        List<String> units = new ArrayList<>();
        scan(row -> {
            String cell = row.text(column.index);
            if (filter.keeps(row) && isUnit.test(cell) && units.stream().noneMatch(cell::equalsIgnoreCase)) {
                units.add(cell);
            }
            if (units.size() > 1) {
                List<String> choices = RowFilter.choices(selection, column, units);
                throw row.wrong("column '" + column.displayName() + "' has several units; convert all rows to one, or "
                                + ErrorWording.chooseOne("where", choices))
                        .proposing("where", choices.get(0));
            }
        });
        return units.isEmpty() ? null : units.get(0);
    }

    /** Rejects a table that should describe one node in each row, if a further column has the names of other rows. */
    public void requireOneColumnOfNames(int name) {
        Column names = columns().get(name);
        if (columns().stream().noneMatch(column -> column.index != name && column.isText())) {
            return;
        }
        UnusedColumns unused = unusedColumns(List.of(names));
        List<Integer> found = unused.all().stream().filter(unused::holdsNodes).toList();
        if (!found.isEmpty()) {
            boolean unclear = found.size() > 1 || (!names.label().equals(names.title) && hasHeader());
            throw DataException.in(
                            file.path(),
                            unused.describe(found) + "; "
                                    + (unclear
                                            ? "write one node in each row, and remove those columns"
                                            : "if each row describes only one node, set 'name: " + names.label() + "'"))
                    .proposing(unclear ? Map.of() : Map.of("name", names.label()));
        }
    }

    /** Rejects a row with surplus fields, which mean that a name or a number contains the separator. */
    public void requireWidth(Table.Row row) {
        header.requireWidth(row);
    }

    boolean isTooWide(Table.Row row) {
        return header.isTooWide(row);
    }

    /** Adds a warning to the summary. */
    public void warn(String warning) {
        warnings.add(warning);
    }

    /** Counts an unused row for the summary. The reason follows the count, as in "2 without a name". */
    public void leaveOut(String reason) {
        leftOut.merge(reason, 1L, Long::sum);
    }

    /**
     * Adds to a summary the format, the unused rows and columns, and the warnings.
     *
     * @param used the indices of the columns that were read
     */
    public ReadSummary described(ReadSummary read, int... used) {
        List<String> unused = used.length == 0
                ? List.of()
                : columns().stream()
                        .filter(column -> Arrays.stream(used).noneMatch(index -> index == column.index))
                        .filter(column ->
                                !column.title.isEmpty() || !column.distinct().isEmpty())
                        .map(Column::displayName)
                        .toList();
        List<String> rows = leftOut.entrySet().stream()
                .map(reason -> reason.getValue() + " " + reason.getKey())
                .toList();
        ReadSummary all = read.withChoices(read.choices().withFormat(format).withLeftOut(rows, unused));
        all = original.part().isEmpty() ? all : all.noted(original.part());
        for (String warning : warnings) {
            all = all.warned(warning);
        }
        return all;
    }
}
