package egoist.sim.report.text;

import egoist.cli.Terminal;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Paragraphs;
import egoist.sim.report.Treatment;
import egoist.sim.report.compare.BriefNotes;
import egoist.sim.report.compare.Candidate;
import egoist.sim.report.compare.Changes;
import egoist.sim.report.compare.ComparedAxis;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.Difference;
import egoist.sim.report.compare.ExtraColumns;
import egoist.sim.report.compare.FaultLines;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.compare.RelativeChange;
import egoist.sim.report.results.FolderNames;
import egoist.sim.report.text.ResultTable.Format;
import egoist.sim.result.NumberStyle;
import egoist.sim.result.Outcomes;
import egoist.sim.sweep.Point;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Formats the differences between two sets of simulation results for {@code egoist sim compare}, as a terminal table,
 * CSV, JSON or Markdown. Each row shows both means, their difference, its p-value, and whether the second set is better
 * or worse.
 */
public final class ComparisonTable {

    /** The forms of a printed table, from the widest to the narrowest. A terminal gets the first that fits. */
    private enum Form {
        WHOLE,
        /** The settings that all rows share stand above the table. */
        WITHOUT_SHARED,
        /** The difference is left out too, because the change says the same. */
        ONLY_CHANGE
    }

    private ComparisonTable() {}

    /**
     * The display names of the two sides, A and B, of a comparison.
     *
     * @param recording whether one side is the recording of a real overlay
     */
    public record Names(String a, String b, boolean recording) {
        /** Creates the names of two sides of which neither is the recording of a real overlay. */
        public Names(String a, String b) {
            this(a, b, false);
        }

        /** Names two results folders by their last path elements, or by their whole paths if those are equal. */
        public static Names of(Path a, Path b) {
            return new Names(FolderNames.beside(a, b), FolderNames.beside(b, a));
        }
    }

    /** Formats the tests of a ranking for a terminal of the given width. */
    public static String of(
            ComparisonResult result, Names names, Format format, boolean explained, boolean details, int columns) {
        Changes tests = result.differences();
        RankingTable whole = new RankingTable(result);
        OutputTable<Difference> csv = csv(tests);
        if (explained) {
            Map<Treatment, String> leaders = new HashMap<>();
            result.settings()
                    .forEach(setting -> setting.entries()
                            .forEach(entry -> leaders.put(
                                    entry.treatment(), setting.entries().get(0).name())));
            String against = result.comparison().against();
            String notes = String.join("; ", new RankingNotes(result).all());
            csv.add("compare.against", row -> against.isEmpty() ? leaders.getOrDefault(row.treatment(), "") : against);
            csv.add("compare.notes", row -> notes);
        }
        Map<Treatment, ComparisonResult.Sides> sides = result.sides();
        addDelivered(csv, sides);
        RelativeChange.addEnds(csv, Difference::change);
        return switch (format) {
            case TABLE ->
                text(tests, result.mode(), names, format, sides, columns)
                        + Paragraphs.fitted(
                                details ? new FaultLines(result).all() : new FaultLines(result).brief(), columns)
                        + (details
                                ? whole.notes(true, columns)
                                : BriefNotes.of(new RankingNotes(result).brief(), columns));
            case MARKDOWN ->
                text(tests, result.mode(), names, format, sides, columns)
                        + RankingTable.belowMarkdown(new RankingNotes(result).texts(details));
            case CSV -> csv.csv();
            case JSON -> json(result, Map.of());
        };
    }

    /** Formats the tests of a ranking as JSON, with further fields. */
    public static String json(ComparisonResult result, Map<String, Object> further) {
        Map<String, Object> fields = new RankingTable(result).json();
        fields.putAll(further);
        return json(result.differences(), result.hasWorse(), result.sides(), fields);
    }

    /**
     * If all rows have the same unit, the headings show it; otherwise each row shows its own.
     *
     * @param mode as in {@link ComparisonResult#mode}
     * @param sides empty if only the numbers of the rows are known
     */
    private static String text(
            Changes comparison,
            String mode,
            Names names,
            Format format,
            Map<Treatment, ComparisonResult.Sides> sides,
            int columns) {
        String footer = footer(comparison, mode, names);
        OutputTable<Difference> whole = table(comparison, names, sides, Form.WHOLE);
        if (format == Format.MARKDOWN) {
            return whole.markdown() + "\n" + footer;
        }
        Form form = Stream.of(Form.values())
                .filter(each -> table(comparison, names, sides, each).fits(columns))
                .findFirst()
                .orElse(Form.ONLY_CHANGE);
        String shared = form == Form.WHOLE ? "" : new Point(shared(comparison)).toString();
        return Paragraphs.blocks(
                Paragraphs.fitted(List.of(shared), columns),
                table(comparison, names, sides, form).terminal(columns),
                Terminal.fitted(footer, columns, 2));
    }

    /** Returns those of the columns metric, n and k in which all rows agree, with their values. */
    private static Map<String, String> shared(Changes comparison) {
        Map<String, String> shared = new LinkedHashMap<>();
        for (String axis : List.of("metric", "n", "k")) {
            Set<String> values = ComparedAxis.values(comparison.rows().stream()
                            .map(Difference::treatment)
                            .toList())
                    .getOrDefault(axis, Set.of());
            if (values.size() == 1) {
                shared.put(axis, values.iterator().next());
            }
        }
        return shared;
    }

    private static OutputTable<Difference> table(
            Changes comparison, Names names, Map<Treatment, ComparisonResult.Sides> sides, Form form) {
        List<String> units = comparison.rows().stream()
                .map(row -> unit(comparison, row.treatment()))
                .distinct()
                .toList();
        String unit = units.size() == 1 ? units.get(0) : "";
        Set<String> omitted = form == Form.WHOLE ? Set.of() : shared(comparison).keySet();
        OutputTable<Difference> table = new OutputTable<>(comparison.rows());
        if (!omitted.contains("metric")) {
            table.addLeft(
                    "metric",
                    row -> row.treatment().metric() + (units.size() > 1 ? unit(comparison, row.treatment()) : ""));
        }
        if (!omitted.contains("n")) {
            table.add("n", row -> row.treatment().peers());
        }
        if (!omitted.contains("k")) {
            table.add("k", row -> row.treatment().degree());
        }
        table.addLeft("policy", row -> row.treatment().policy() + place(row.treatment()));
        table.endKeys();
        table.add(names.a + unit, row -> mean(sides, row, ComparisonResult.Sides::a, row.meanA()));
        table.add(names.b + unit, row -> mean(sides, row, ComparisonResult.Sides::b, row.meanB()));
        if (form != Form.ONLY_CHANGE) {
            table.add(
                    "difference" + unit, row -> style(row).text(row.difference().mean()));
            table.add("+-95 %", ComparisonTable::halfWidth);
        }
        table.add("change %", Difference::changeText);
        table.add("p", Difference::pText);
        table.addLeft(names.b + " is", ComparisonTable::verdict);
        if (lacksDeliveries(sides)) {
            table.add(
                    "delivered %",
                    row -> NumberText.fixed(delivered(sides, row, ComparisonResult.Sides::b), 2) + " against "
                            + NumberText.fixed(delivered(sides, row, ComparisonResult.Sides::a), 2));
        }
        return table;
    }

    /** Formats the mean of one side, and says if it is infinite or only a lower bound. */
    private static String mean(
            Map<Treatment, ComparisonResult.Sides> sides,
            Difference row,
            Function<ComparisonResult.Sides, Candidate> side,
            double mean) {
        Optional<Candidate> own =
                Optional.ofNullable(sides.get(row.treatment())).map(side);
        return own.flatMap(Candidate::infiniteText)
                .orElse((own.filter(Candidate::cutOff).isPresent() ? "over " : "")
                        + style(row).text(mean));
    }

    private static double delivered(
            Map<Treatment, ComparisonResult.Sides> sides,
            Difference row,
            Function<ComparisonResult.Sides, Candidate> side) {
        return side.apply(Objects.requireNonNull(sides.get(row.treatment()))).mean(ExtraColumns.DELIVERED);
    }

    private static boolean lacksDeliveries(Map<Treatment, ComparisonResult.Sides> sides) {
        return sides.values().stream()
                .anyMatch(both ->
                        both.a().mean(ExtraColumns.DELIVERED) < 100 || both.b().mean(ExtraColumns.DELIVERED) < 100);
    }

    private static void addDelivered(OutputTable<Difference> table, Map<Treatment, ComparisonResult.Sides> sides) {
        if (lacksDeliveries(sides)) {
            table.add("delivered_percent_a", row -> delivered(sides, row, ComparisonResult.Sides::a));
            table.add("delivered_percent_b", row -> delivered(sides, row, ComparisonResult.Sides::b));
        }
    }

    private static OutputTable<Difference> csv(Changes comparison) {
        OutputTable<Difference> table = identified(comparison.rows(), Difference::treatment, false);
        addNumbers(table);
        table.addAxes(
                axes(comparison.rows(), Difference::treatment),
                row -> row.treatment().point());
        return table;
    }

    private static String json(
            Changes comparison,
            boolean regressed,
            Map<Treatment, ComparisonResult.Sides> sides,
            Map<String, Object> more) {
        OutputTable<Difference> rows = identified(comparison.rows(), Difference::treatment, true);
        addNumbers(rows);
        addDelivered(rows, sides);
        RelativeChange.addEnds(rows, Difference::change);
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("quantity", comparison.quantity().toString());
        document.put("same_seed", comparison.sameSeed());
        document.put("regressed", regressed);
        document.put("rows", rows.objects());
        document.put(
                "only_a",
                identified(comparison.onlyA(), Function.identity(), true).objects());
        document.put(
                "only_b",
                identified(comparison.onlyB(), Function.identity(), true).objects());
        document.putAll(more);
        return OutputTable.json(document);
    }

    private static <T> OutputTable<T> identified(List<T> rows, Function<T, Treatment> treatment, boolean withAxes) {
        OutputTable<T> table = new OutputTable<>(rows);
        table.add("metric", treatment.andThen(Treatment::metric));
        table.add("n", treatment.andThen(Treatment::peers));
        table.add("k", treatment.andThen(Treatment::degree));
        table.add("policy", treatment.andThen(Treatment::policy));
        table.addAxes(withAxes ? axes(rows, treatment) : List.of(), treatment.andThen(Treatment::point));
        return table;
    }

    private static <T> List<String> axes(List<T> rows, Function<T, Treatment> treatment) {
        return rows.stream()
                .map(treatment)
                .flatMap(each -> each.point().values().keySet().stream())
                .distinct()
                .toList();
    }

    private static void addNumbers(OutputTable<Difference> table) {
        table.add("pairs", row -> row.difference().count());
        table.add("mean_a", Difference::meanA);
        table.add("mean_b", Difference::meanB);
        table.addInterval("difference", "difference_ci95", Difference::difference);
        table.add("relative", Difference::relative);
        table.add("p", Difference::pValue);
        table.add("verdict", ComparisonTable::verdict);
    }

    /** Rounding must not let an interval reach 0. */
    private static String halfWidth(Difference row) {
        double size = Math.abs(row.difference().mean());
        double half = row.difference().halfWidth();
        String text = style(row).text(half);
        double shown = Double.isFinite(size) ? Double.parseDouble(style(row).text(size)) : size;
        return half < size && Double.parseDouble(text) >= shown ? "under " + text : text;
    }

    /** Only values that are the same in every seed are known not to differ. */
    private static String verdict(Difference row) {
        boolean equal = row.verdict() == Difference.Verdict.SAME
                && row.difference().mean() == 0
                && !(row.tested().halfWidth() > 0);
        return equal ? "equal" : row.verdict().toString();
    }

    private static String unit(Changes comparison, Treatment treatment) {
        String own = Outcomes.unit(comparison.quantity(), treatment.metric());
        return own.isEmpty() ? "" : " (" + own + ")";
    }

    /** A difference and its interval have the decimals of the means, unless they would lose their leading digits. */
    private static NumberStyle style(Difference row) {
        double size = Math.max(Math.abs(row.meanA()), Math.abs(row.meanB()));
        return new NumberStyle(size > 0 && size < 1 ? 5 : 2);
    }

    private static String footer(Changes comparison, String mode, Names names) {
        boolean paired = comparison.rows().stream().allMatch(Difference::paired);
        StringBuilder text = new StringBuilder(comparison.quantity() + (mode.isEmpty() ? "" : " in " + mode)
                + (paired ? ", paired seed by seed; p: paired t-test, adjusted" : "; p: adjusted")
                + " for the number of rows (Holm)\n");
        if (names.recording) {
            text.append("a recording is one observation: p tests whether it could be another seed of the simulation\n");
        } else if (!paired) {
            text.append(names.a)
                    .append(" and ")
                    .append(names.b)
                    .append(" ran on different network instances")
                    .append(comparison.sameSeed() ? "" : " (their scenarios differ in 'seed' or do not record it)")
                    .append(": there are no pairs, and p is that of Welch's t-test of the means\n");
        }
        if (comparison.rows().stream().anyMatch(row -> row.verdict() == Difference.Verdict.OTHER_NETWORK)) {
            text.append("their networks differ too, so a difference cannot be attributed to the policies\n");
        }
        comparison.onlyA().forEach(treatment -> text.append("only in " + names.a + ": " + name(treatment) + "\n"));
        comparison.onlyB().forEach(treatment -> text.append("only in " + names.b + ": " + name(treatment) + "\n"));
        return text.toString();
    }

    /** Returns the point of the sweep in parentheses, to follow the policy's name; empty without a sweep. */
    private static String place(Treatment treatment) {
        return treatment.point().values().isEmpty() ? "" : " (" + treatment.point() + ")";
    }

    private static String name(Treatment treatment) {
        return treatment.policy() + " (" + treatment.setting() + ")";
    }
}
