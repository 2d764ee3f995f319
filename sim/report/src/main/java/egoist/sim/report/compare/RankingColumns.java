package egoist.sim.report.compare;

import egoist.sim.measure.MeasureLabels;
import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.ComparisonResult.Entry;
import egoist.sim.result.NumberStyle;
import egoist.sim.result.Outcomes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the columns of a ranking that follow its names, and formats their cells for people. */
final class RankingColumns {
    static final String CHANGE = "change %";
    static final String P = "p";
    static final String VERDICT = "verdict";

    private final ComparisonResult result;
    private final List<ExtraColumns> beside;
    private final SummaryColumns details;
    private final Map<String, Function<Entry, String>> cells = new LinkedHashMap<>();

    /** @param summary the rows of the run, if its further columns are wanted */
    RankingColumns(ComparisonResult result, List<Summary.Row> summary) {
        this.result = result;
        this.details = new SummaryColumns(result, summary);
        // These would repeat the mean, and the share without a path before the fault.
        List<ExtraColumns> repeated =
                result.ranksByRecovery() ? List.of(ExtraColumns.RECOVERY, ExtraColumns.DELIVERED) : List.of();
        this.beside = Stream.of(ExtraColumns.values())
                .filter(column -> !repeated.contains(column))
                .filter(column -> result.entries().anyMatch(entry -> entry.shows(column)))
                .sorted(Comparator.comparing(column -> column != ExtraColumns.CONTROL))
                .toList();
        Optional<OverlayRows> overlay = result.facts().overlay();
        overlay.ifPresent(rows -> {
            add("k", entry -> rows.degree(entry.treatment()));
            add("links", entry -> NumberText.fixed(rows.links().getOrDefault(entry.treatment(), Double.NaN), 0));
        });
        if (result.entries().anyMatch(entry -> !entry.candidate().values().isComplete())) {
            add("seeds", entry -> "" + entry.candidate().values().seeds().size());
        }
        cells.put(commonUnit().isEmpty() ? "mean" : "mean (" + commonUnit() + ")", means());
        add(CHANGE, ofTest(Difference::changeText));
        // A real overlay gets one verdict, the recommendation, which weighs more than the mean.
        if (overlay.isEmpty()) {
            add(P, ofTest(Difference::pText));
            add(VERDICT, entry -> entry.verdict().word());
        }
        beside.forEach(
                column -> cells.put(heading(column), entry -> entry.candidate().text(column)));
        details.cells().forEach(cells::putIfAbsent);
    }

    /** Returns the cell of an entry in each column, by the column's heading. */
    Map<String, Function<Entry, String>> cells() {
        return cells;
    }

    boolean has(ExtraColumns column) {
        return beside.contains(column);
    }

    String heading(ExtraColumns column) {
        boolean ofMessages =
                MeasureLabels.plain(result.outcome().name()).matches("(messages|propagation|reception)-.*");
        return column == ExtraColumns.DELIVERED && !ofMessages ? "paths %" : column.heading;
    }

    String unit(Entry entry) {
        return Outcomes.unit(result.outcome(), entry.treatment().metric());
    }

    /** Returns the unit of all entries; empty if they have none, or differ. */
    String commonUnit() {
        return result.entries()
                .map(this::unit)
                .reduce((one, other) -> one.equals(other) ? one : "")
                .orElse("");
    }

    Function<Entry, String> means() {
        List<String> units = result.entries().map(this::unit).distinct().toList();
        Map<String, NumberStyle> styles = new HashMap<>();
        return entry -> entry.candidate().infiniteText().orElseGet(() -> {
            NumberStyle style = styles.computeIfAbsent(unit(entry), this::style);
            return (entry.candidate().cutOff() && entry.mean().count() > 0
                            ? "over " + style.text(entry.mean().mean())
                            : style.text(entry.mean().mean(), entry.mean().halfWidth()))
                    + (units.size() > 1 ? " " + unit(entry) : "");
        });
    }

    /** Each unit has its own decimals, because loads below 1 would give a bandwidth six digits. */
    private NumberStyle style(String unit) {
        double[] means = result.entries()
                .filter(entry -> unit(entry).equals(unit))
                .mapToDouble(entry -> entry.mean().mean())
                .toArray();
        return NumberStyle.of(unit.isEmpty() ? 4 : 3, means).separating(means);
    }

    /** The change of a lower bound is a lower bound too, which has no interval. */
    private static Function<Entry, String> ofTest(Function<Difference, String> cell) {
        return entry -> Optional.ofNullable(entry.change())
                .map(cell)
                .map(value -> entry.candidate().cutOff() && value.startsWith("+")
                        ? "over " + value.replaceFirst(" .*", "")
                        : value)
                .orElse("");
    }

    /** Adds a column unless it would be blank. */
    private void add(String heading, Function<Entry, String> cell) {
        if (!result.entries().map(cell).allMatch(text -> text.matches("-?"))) {
            cells.put(heading, cell);
        }
    }

    /** Explains the columns other than the verdict. */
    List<String> legend() {
        List<String> lines = new ArrayList<>();
        beside.forEach(column -> lines.add(heading(column) + ": " + column.meaning));
        lines.addAll(details.legend());
        if (cells.containsKey(CHANGE)) {
            String against = result.comparison().against();
            boolean paired = result.changes().rows().stream().allMatch(Difference::paired);
            lines.add("change: against " + (against.isEmpty() ? "the first row of the setting" : against)
                    + (cells.containsKey(P)
                            ? "; p: its " + (paired ? "paired " : "") + "t-test, with Holm's correction for all tests"
                            : ""));
        }
        if (result.entries().anyMatch(entry -> entry.mean().count() > 1)) {
            lines.add("+- gives the 95 % confidence interval");
        }
        if (result.entries().map(ofTest(Difference::changeText)).anyMatch(cell -> cell.endsWith(")"))) {
            lines.add("parentheses give both ends of a change's "
                    + NumberText.text(100 - 100 * Math.max(result.level(), Ranking.LEVEL)) + " % confidence interval");
        }
        return lines;
    }
}
