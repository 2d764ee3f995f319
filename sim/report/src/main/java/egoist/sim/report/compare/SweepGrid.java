package egoist.sim.report.compare;

import egoist.cli.Columns;
import egoist.io.TextWidth;
import egoist.sim.report.Paragraphs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out the results of an experiment that varies exactly two parameters as a compact grid. The rows are the
 * alternatives that the user compares, such as neighbour selection policies. The columns are the values of the second
 * parameter, such as loss rates. Each cell shows a mean result, and a symbol marks the winner of a column.
 *
 * @param axis the parameter whose values form the columns
 *
 */
record SweepGrid(ComparisonResult result, String axis, RankingColumns columns) {
    private record Form(boolean intervals, boolean maxLinks) {}

    /** Returns the table and the legend of its marks; empty if it is too wide even without intervals and links. */
    Optional<String> text(int width) {
        return Stream.of(new Form(true, true), new Form(false, true), new Form(false, false))
                .filter(form -> table(form).lines().stream().allMatch(line -> TextWidth.of(line) <= width))
                .findFirst()
                .map(form -> String.join("\n", table(form).lines()) + "\n"
                        + Paragraphs.fitted(List.of(legend(form.intervals)), width));
    }

    private String legend(boolean intervals) {
        List<String> legend = new ArrayList<>(result.entries()
                .map(ComparisonResult.Entry::verdict)
                .sorted()
                .map(SweepGrid::mark)
                .filter(each -> !each.isBlank())
                .distinct()
                .toList());
        if (result.entries().anyMatch(entry -> entry.mean().count() > 1)) {
            legend.add(intervals ? "+- 95 % confidence interval" : "--details adds intervals");
        }
        return String.join("; ", legend);
    }

    private Columns table(Form form) {
        Columns table = new Columns(row(form, "", setting -> ">", ratios -> ">", column -> ">"));
        cells(form).forEach(table::row);
        return table;
    }

    /** Returns the headings and the rows. */
    private List<String[]> cells(Form form) {
        Function<ComparisonResult.Entry, String> cell =
                form.intervals ? columns.means() : columns.means().andThen(text -> text.replaceFirst(" \\+-\\S+", ""));
        List<String[]> rows = new ArrayList<>();
        rows.add(row(
                form,
                result.comparison().among() + " \\ " + axis,
                setting -> setting.at().get(axis) + " ",
                ModeRatios::heading,
                columns::heading));
        for (String name :
                result.entries().map(ComparisonResult.Entry::name).distinct().toList()) {
            rows.add(row(
                    form,
                    name,
                    setting -> setting.entries().stream()
                            .filter(entry -> entry.name().equals(name))
                            .map(entry ->
                                    cell.apply(entry) + mark(entry.verdict()).charAt(0))
                            .findAny()
                            .orElse(""),
                    ratios -> result.entries()
                            .filter(entry -> entry.name().equals(name))
                            .map(ratios::cell)
                            .collect(Collectors.joining()),
                    column -> range(name, column)));
        }
        return rows;
    }

    private String[] row(
            Form form,
            String first,
            Function<ComparisonResult.Setting, String> cell,
            Function<ModeRatios, String> ratio,
            Function<ExtraColumns, String> last) {
        List<String> row = new ArrayList<>(List.of(first));
        result.settings().stream().map(cell).forEach(row::add);
        ModeRatios.of(result).map(ratio).ifPresent(row::add);
        if (result.entries().anyMatch(entry -> entry.candidate().mean(ExtraColumns.DELIVERED) < 100)) {
            row.add(last.apply(ExtraColumns.DELIVERED));
        }
        Stream.of(ExtraColumns.LOST, ExtraColumns.MAX_LINKS, ExtraColumns.WORST, ExtraColumns.RECOVERY)
                .filter(column -> form.maxLinks || column != ExtraColumns.MAX_LINKS)
                .filter(column -> result.entries().anyMatch(entry -> entry.shows(column)))
                .map(last)
                .forEach(row::add);
        return row.toArray(String[]::new);
    }

    /** Returns the range of a value's further column over all settings. */
    private String range(String name, ExtraColumns column) {
        List<String> values = result.entries()
                .filter(entry -> entry.name().equals(name) && entry.shows(column))
                // A lower bound ends the range, because its true value may exceed all others.
                .sorted(Comparator.comparing((ComparisonResult.Entry entry) -> column == ExtraColumns.RECOVERY
                                && entry.candidate().staysSplit())
                        .thenComparingDouble(entry -> entry.candidate().mean(column)))
                .map(entry -> entry.candidate().text(column))
                .distinct()
                .toList();
        String separator = column == ExtraColumns.RECOVERY ? " to " : "-";
        return values.size() < 2 ? String.join("", values) : values.get(0) + separator + values.get(values.size() - 1);
    }

    /** Returns the character that marks a verdict, followed by its meaning. */
    private static String mark(Verdict verdict) {
        return switch (verdict) {
            case BEST -> "* significantly best";
            case UNCLEAR -> "? may be best";
            case CANNOT_DIFFER -> "= cannot differ";
            case DELIVERS_LESS -> "< delivers less, so it cannot win";
            case CUT_OFF, NEVER, INCOMPLETE -> "! cannot win, see the notes";
            case BOUND, REFERENCE -> "^ links to all peers, not ranked";
            case WORSE, UNTESTED, NONE -> " ";
        };
    }
}
