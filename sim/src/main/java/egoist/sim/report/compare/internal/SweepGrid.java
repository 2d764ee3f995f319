package egoist.sim.report.compare.internal;

import egoist.cli.Columns;
import egoist.sim.report.internal.Paragraphs;
import egoist.text.internal.TextWidth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lays out a sweep over one axis for a terminal, with a row for each compared value and a column for each setting.
 *
 * @param mean formats the mean of an entry, with its interval
 */
record SweepGrid(Answer answer, String axis, Function<Answer.Entry, String> mean) {

    /** Returns the table and the legend of its marks. The intervals are shown only if they fit. */
    String text(int columns) {
        boolean whole = table(mean).lines().stream().allMatch(line -> TextWidth.of(line) <= columns);
        Columns table = table(whole ? mean : mean.andThen(cell -> cell.replaceFirst(" \\+-\\S+", "")));
        List<String> legend = new ArrayList<>(answer.entries()
                .map(Answer.Entry::verdict)
                .sorted()
                .map(SweepGrid::legend)
                .filter(each -> !each.isBlank())
                .distinct()
                .toList());
        if (answer.entries().anyMatch(entry -> entry.mean().count() > 1)) {
            legend.add(whole ? "+- 95 % confidence interval" : "--details adds intervals");
        }
        return String.join("\n", table.lines(columns, 1)) + "\n"
                + Paragraphs.fitted(List.of(String.join("; ", legend)), columns);
    }

    private Columns table(Function<Answer.Entry, String> cell) {
        Columns table = new Columns(row("", setting -> ">"));
        table.row(row(
                answer.question().among() + " \\ " + axis,
                setting -> setting.at().get(axis) + " "));
        for (String name : answer.entries().map(Answer.Entry::name).distinct().toList()) {
            table.row(row(
                    name,
                    setting -> setting.entries().stream()
                            .filter(entry -> entry.name().equals(name))
                            .map(entry ->
                                    cell.apply(entry) + legend(entry.verdict()).charAt(0))
                            .findAny()
                            .orElse("")));
        }
        return table;
    }

    private String[] row(String first, Function<Answer.Setting, String> cell) {
        return Stream.concat(Stream.of(first), answer.settings().stream().map(cell))
                .toArray(String[]::new);
    }

    /** Returns the character that marks a verdict, followed by its meaning. */
    private static String legend(Verdict verdict) {
        return switch (verdict) {
            case BEST -> "* significantly best";
            case UNCLEAR -> "? may be best";
            case CANNOT_DIFFER -> "= cannot differ";
            case CUT_OFF, DELIVERS_LESS, INCOMPLETE -> "! cannot win, see the notes";
            case BOUND, REFERENCE -> "^ links to all peers, not ranked";
            case WORSE, UNTESTED, NONE -> " ";
        };
    }
}
