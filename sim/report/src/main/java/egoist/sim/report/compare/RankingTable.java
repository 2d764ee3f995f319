package egoist.sim.report.compare;

import egoist.cli.Terminal;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Paragraphs;
import egoist.sim.report.Summary;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.EstimatedShares;
import egoist.sim.result.Note;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.NullNode;

/**
 * Lays out a ranking of simulation results as a table, with a row for each compared alternative, such as a neighbour
 * selection policy. The terminal, Markdown, LaTeX and the HTML report all show the cells of its {@link RankingColumns}. This class
 * also provides the table's legend, and the ranking as CSV or JSON.
 */
public final class RankingTable {
    /** The field of JSON output with the ranking. */
    static final String FIELD = "answer";

    /** A pipe gets what a terminal of this width gets. */
    static final int USUAL_WIDTH = 80;

    /** The most rows of the short form, which should fit on a screen. */
    private static final int MAX_ROWS = 36;

    /** The rows that each setting keeps in the short form, if it is shown at all. */
    private static final int MIN_ROWS = 3;

    /** The columns that a terminal loses, in this order, until the table of a timed fault fits. */
    private static final List<ExtraColumns> DISPENSABLE = List.of(
            ExtraColumns.SOURCE_DOWN,
            ExtraColumns.UNRECOVERED,
            ExtraColumns.BEFORE,
            ExtraColumns.CONTROL,
            ExtraColumns.KBYTES_PER_SECOND,
            ExtraColumns.KBYTES,
            ExtraColumns.COPIES);

    /** These qualify the mean, so that table keeps them longer than its tests. */
    private static final List<ExtraColumns> QUALIFYING =
            List.of(ExtraColumns.SKIPPED, ExtraColumns.LOST, ExtraColumns.DELIVERED, ExtraColumns.NO_PATH);

    private static final String RECOVERY_KEY =
            "peak: mean of the seeds' worst; recovery: from the last start or end of a fault";

    private final ComparisonResult result;
    private final FaultLines faults;
    private final RankingText text;
    private final RankingNotes notes;
    private final RankingColumns columns;

    public RankingTable(ComparisonResult result) {
        this(result, List.of());
    }

    /** Lays out a ranking with further columns from the summary of its run. */
    public RankingTable(ComparisonResult result, List<Summary.Row> rows) {
        this.result = result;
        this.faults = new FaultLines(result);
        this.text = new RankingText(result);
        this.notes = new RankingNotes(result);
        this.columns = new RankingColumns(result, rows);
    }

    /** Returns the headings of the columns without which the mean of a leader could mislead. */
    public List<String> essentialColumns() {
        return Stream.of(ExtraColumns.RECOVERY, ExtraColumns.DELIVERED, ExtraColumns.NO_PATH, ExtraColumns.LOST)
                .filter(columns::has)
                .map(columns::heading)
                .toList();
    }

    /** Returns the axes in which the settings differ. */
    public List<String> varied() {
        return result.settings().get(0).at().keySet().stream()
                .filter(axis -> !result.common().containsKey(axis))
                .toList();
    }

    /** Returns a table for people with the given axes, the compared axis, the mean, and the further columns that apply. */
    public OutputTable<ComparisonResult.Entry> table(List<ComparisonResult.Entry> rows, List<String> axes) {
        return table(rows, axes, heading -> true);
    }

    private OutputTable<ComparisonResult.Entry> table(
            List<ComparisonResult.Entry> rows, List<String> axes, Predicate<String> shown) {
        OutputTable<ComparisonResult.Entry> table = new OutputTable<>(rows);
        axes.forEach(axis -> table.addLeft(axis, entry -> new ComparedAxis(axis).value(entry.treatment())));
        table.addLeft(
                result.comparison().among(),
                entry -> result.facts()
                        .overlay()
                        .map(overlay -> overlay.label(entry.treatment()))
                        .orElse(entry.name()));
        table.endKeys();
        Map<String, Function<ComparisonResult.Entry, String>> selected = new LinkedHashMap<>(columns.cells());
        selected.keySet().removeIf(shown.negate());
        selected.forEach((heading, cell) -> {
            if (heading.equals(RankingColumns.VERDICT)) {
                table.addLeft(heading, cell);
            } else {
                table.add(heading, cell);
            }
        });
        return table;
    }

    /** Returns a table for programs, with a row for each value in each setting. */
    public OutputTable<ComparisonResult.Entry> data() {
        OutputTable<ComparisonResult.Entry> table =
                new OutputTable<>(result.entries().toList());
        table.addTreatment(ComparisonResult.Entry::treatment);
        table.add("seeds", entry -> entry.candidate().values().seeds().size());
        table.addInterval("mean", "ci95", entry -> entry.mean().withoutRounding());
        table.add("unit", columns::unit);
        table.add("cut_off", entry -> entry.candidate().cutOff());
        table.add("verdict", entry -> entry.verdict().word());
        table.add("relative", entry -> entry.relative().value());
        table.add(
                "p",
                entry -> entry.change() == null ? Double.NaN : entry.change().pValue());
        Stream.of(ExtraColumns.values())
                .filter(column -> !column.isOccasional()
                        || (column == ExtraColumns.REPLACED && columns.has(column))
                        || (column.isOfFault()
                                && columns.has(
                                        column.compareTo(ExtraColumns.SOURCE_DOWN) >= 0 ? column : ExtraColumns.WORST)))
                .forEach(column ->
                        table.add(column.field, entry -> entry.candidate().mean(column)));
        table.add("relative_ci95", entry -> entry.relative().halfWidth());
        table.addAxes(
                result.settings()
                        .get(0)
                        .entries()
                        .get(0)
                        .treatment()
                        .point()
                        .values()
                        .keySet(),
                entry -> entry.treatment().point());
        EstimatedShares shares = EstimatedShares.in(result.limits());
        if (!shares.isEmpty()) {
            table.add(
                    EstimatedShares.COLUMN,
                    entry -> shares.percent(entry.treatment().point().toString()));
        }
        RelativeChange.addEnds(table, ComparisonResult.Entry::relative);
        table.add("result", entry -> text.title(entry.treatment().metric()));
        return table;
    }

    /** Returns the ranking and its notes as fields of a JSON document. */
    public Map<String, Object> json() {
        Map<String, Object> fields = notes.json();
        fields.put("heading", text.heading());
        fields.put("question", result.comparison().values());
        fields.put("summary", conclusion());
        fields.put("faults", faults.json());
        fields.put("level", result.level());
        fields.put("tolerance", result.tolerance());
        fields.put("values", data().objects());
        Map<String, Object> document = notes.json();
        document.put(FIELD, fields);
        return document;
    }

    /** Like {@link #json()}. Without a ranking, its field is null, and the notes are the given ones. */
    public static Map<String, Object> json(Optional<RankingTable> table, List<Note> otherwise) {
        Map<String, Object> fields =
                table.map(each -> each.json()).orElseGet(() -> RankingNotes.json(otherwise, List.of()));
        fields.putIfAbsent(FIELD, NullNode.getInstance());
        return fields;
    }

    /** Explains the verdicts of some entries to the readers of a paper. */
    public List<String> verdicts(List<ComparisonResult.Entry> entries) {
        return verdicts(entries, "", false);
    }

    private List<String> verdicts(List<ComparisonResult.Entry> entries, String mark, boolean advises) {
        return Verdict.legend(
                entries.stream().map(ComparisonResult.Entry::verdict).toList(),
                result.comparison().among().equals(ComparisonSettings.POLICY) ? ComparisonSettings.POLICY : "value",
                result.level(),
                mark,
                advises);
    }

    /** Explains the verdicts and the columns. */
    public List<String> legend() {
        return legend("", true);
    }

    /** Returns the legend of a table in a paper, whose winner is bold. */
    public List<String> paperLegend() {
        return legend("bold, ", false);
    }

    private List<String> legend(String mark, boolean advises) {
        List<String> lines = new ArrayList<>();
        if (columns.cells().containsKey(RankingColumns.VERDICT)) {
            lines.addAll(verdicts(result.entries().toList(), mark, advises));
        }
        if (result.tolerance() > 0) {
            lines.add("A difference within the tolerance counts as not significant, whatever its p.");
        }
        lines.addAll(columns.legend());
        return lines;
    }

    /**
     * Returns the table, its notes and the conclusion, ending in a newline.
     *
     * @param whole whether to print all rows, however many they are
     * @param details whether to print the legend and the whole notes
     * @param width that of the terminal, if there is one
     */
    public String print(boolean markdown, boolean whole, boolean details, int width) {
        if (markdown) {
            return paragraphs(List.of(text.line("", Integer.MAX_VALUE)))
                    + withModeRatios(table(result.entries().toList(), varied())).markdown() + "\n"
                    + paragraphs(details ? faults.all() : faults.brief())
                    + notes(notes.texts(details), true, width)
                    + paragraphs(conclusion())
                    + paragraphs(List.of(String.join("; ", legend()))).stripTrailing() + "\n";
        }
        return details ? detailed("", width) : Paragraphs.blocks(brief(whole, width), closing(width));
    }

    /** Returns the sentence below the table, if there is one. */
    public List<String> conclusion() {
        return Stream.of(text.conclusion()).filter(line -> !line.isEmpty()).toList();
    }

    /** Returns all rows and columns, then a further text, all notes, the legend and the conclusion. */
    public String detailed(String further, int width) {
        return Paragraphs.blocks(
                Paragraphs.fitted(List.of(text.line("", Integer.MAX_VALUE)), width),
                table(result.entries().toList(), varied()).terminal(width),
                further,
                Paragraphs.fitted(faults.all(), width)
                        + notes(true, width)
                        + Paragraphs.fitted(legend(), width)
                        + Paragraphs.fitted(conclusion(), width));
    }

    /**
     * Returns the caption and the table. A sweep over one axis is a grid if that fits, unless all tests against a
     * reference are wanted.
     */
    public String brief(boolean whole, int terminal) {
        int width = orUsual(terminal);
        boolean ofOverlay = result.facts().overlay().isPresent();
        if (varied().size() != 1
                || ofOverlay
                || (whole && !result.comparison().against().isEmpty())) {
            return rows(whole || ofOverlay, width);
        }
        return new SweepGrid(result, varied().get(0), columns)
                .text(width)
                .map(grid -> Paragraphs.blocks(caption(columns.commonUnit(), width), grid + recoveryKey(width)))
                .orElseGet(() -> rows(whole, width));
    }

    /** Returns the width for which the short form of a ranking is laid out. */
    public static int orUsual(int width) {
        return width == Terminal.NONE ? USUAL_WIDTH : width;
    }

    private String caption(String unit, int width) {
        return Paragraphs.wrapped(List.of(text.line(unit, width)), width);
    }

    private String recoveryKey(int width) {
        return hasRecovery() ? Paragraphs.fitted(List.of(RECOVERY_KEY), width) : "";
    }

    /** Names both sides of comparison, if a row's change and its verdict do not have the same. */
    private String referenceKey(int width) {
        String against = result.comparison().against();
        boolean differ = !against.isEmpty()
                && columns.cells().keySet().containsAll(List.of(RankingColumns.CHANGE, RankingColumns.VERDICT))
                && result.settings().stream()
                        .anyMatch(setting -> !setting.leader().name().equals(against));
        return differ
                ? Paragraphs.fitted(
                        List.of("change and p: against " + against + "; verdict: against the leader"), width)
                : "";
    }

    private String rows(boolean whole, int width) {
        List<ComparisonResult.Entry> all = result.entries().toList();
        List<ComparisonResult.Entry> rows = whole || all.size() <= MAX_ROWS ? all : leadingRows();
        rows = inOrderOfColumns(rows);
        String omitted = rows.size() + " of " + all.size() + " rows are shown; --details prints all\n";
        return Paragraphs.blocks(
                caption("", width),
                narrowed(rows, width).terminal(width)
                        + recoveryKey(width)
                        + referenceKey(width)
                        + (rows.size() < all.size() ? omitted : ""));
    }

    /** Sorts rows by their first column, then by the second, and so on. Each column keeps the order of its values. */
    private List<ComparisonResult.Entry> inOrderOfColumns(List<ComparisonResult.Entry> rows) {
        List<ComparisonResult.Entry> sorted = new ArrayList<>(rows);
        List<String> axes = new ArrayList<>(varied());
        Collections.reverse(axes);
        for (ComparedAxis axis : axes.stream().map(ComparedAxis::new).toList()) {
            List<String> values = rows.stream()
                    .map(row -> axis.value(row.treatment()))
                    .distinct()
                    .toList();
            sorted.sort(Comparator.comparingInt(row -> values.indexOf(axis.value(row.treatment()))));
        }
        return sorted;
    }

    /** Leaves out as few columns as make the table fit. If none do, it is split. */
    private OutputTable<ComparisonResult.Entry> narrowed(List<ComparisonResult.Entry> rows, int width) {
        List<String> dispensable = dispensable();
        List<OutputTable<ComparisonResult.Entry>> tables = IntStream.rangeClosed(0, dispensable.size())
                .mapToObj(count -> dispensable.subList(0, count))
                .map(omitted -> withModeRatios(table(rows, varied(), heading -> !omitted.contains(heading))))
                .toList();
        // The first of those columns is not worth a second line of headings.
        return tables.get(0).fitsOneLineOfHeadings(width)
                ? tables.get(0)
                : tables.stream()
                        .skip(1)
                        .filter(table -> table.fits(width))
                        .findFirst()
                        .orElse(tables.get(dispensable.size()));
    }

    private OutputTable<ComparisonResult.Entry> withModeRatios(OutputTable<ComparisonResult.Entry> table) {
        ModeRatios.of(result).ifPresent(ratios -> table.add(ratios.heading(), ratios::cell));
        return table;
    }

    /** Returns the columns that a terminal may lose, starting with the one that says least. */
    private List<String> dispensable() {
        List<String> headings = new ArrayList<>(List.of(columns.heading(ExtraColumns.MAX_LINKS)));
        if (result.entries()
                .allMatch(entry -> entry.candidate().mean(ExtraColumns.DELIVERED) >= 100 - RankingNotes.EQUAL_SHARES)) {
            headings.add(columns.heading(ExtraColumns.DELIVERED));
        }
        if (hasRecovery()) {
            DISPENSABLE.forEach(column -> headings.add(columns.heading(column)));
        }
        headings.add(RankingColumns.P);
        if (hasRecovery() || !varied().isEmpty()) {
            headings.add(RankingColumns.CHANGE);
        }
        if (hasRecovery()) {
            QUALIFYING.forEach(column -> headings.add(columns.heading(column)));
        }
        return headings;
    }

    private boolean hasRecovery() {
        return columns.has(ExtraColumns.WORST);
    }

    /**
     * Returns the few lines below a table: what the faults did, each note that matters, and the conclusion unless the
     * table's verdict {@code best} says it.
     */
    public String closing(int terminal) {
        int width = orUsual(terminal);
        boolean isShown = result.settings().size() == 1
                && result.settings().get(0).leader().verdict() == Verdict.BEST;
        // The faults and the recovery take the room of further notes.
        return Paragraphs.fitted(faults.brief(), width)
                + (hasRecovery() ? BriefNotes.urgent(notes.brief(), width) : BriefNotes.of(notes.brief(), width))
                + (isShown ? "" : Paragraphs.fitted(conclusion(), width));
    }

    /** Returns the notes that matter as lines of text, and with {@code details} the others too. */
    public String notes(boolean details, int width) {
        return notes(notes.texts(details), false, width);
    }

    /** Returns any notes as lines of text. */
    public static String notes(List<String> sentences, boolean markdown, int width) {
        List<String> notes = sentences.stream().map(note -> "note: " + note).toList();
        return markdown ? paragraphs(notes) : Paragraphs.fitted(notes, width);
    }

    /** Returns notes as the last paragraphs of a Markdown text. */
    public static String belowMarkdown(List<String> notes) {
        return notes.isEmpty() ? "" : "\n" + notes(notes, true, Terminal.NONE).stripTrailing() + "\n";
    }

    private List<ComparisonResult.Entry> leadingRows() {
        int each = Math.max(MIN_ROWS, MAX_ROWS / result.settings().size());
        List<ComparisonResult.Entry> rows = new ArrayList<>();
        for (ComparisonResult.Setting setting : result.settings()) {
            List<ComparisonResult.Entry> entries = rows.size() < MAX_ROWS ? setting.entries() : List.of();
            IntStream.range(0, entries.size())
                    .filter(i -> i < each - 1
                            || i == entries.size() - 1
                            || entries.get(i).name().equals(result.comparison().against()))
                    .forEach(i -> rows.add(entries.get(i)));
        }
        return rows;
    }

    /** Escapes Markdown, because the lines contain users' labels. */
    private static String paragraphs(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll("[\\\\*_`#\\[]", "\\\\$0").replace("<", "&lt;") + "\n\n")
                .collect(Collectors.joining());
    }
}
