package egoist.sim.report.compare;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.protocol.annotation.Internal;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.report.MarkdownText;
import egoist.sim.report.Numbers;
import egoist.sim.report.ResultTable.Format;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.internal.Outcomes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Formats a comparison as a terminal table, CSV, JSON or Markdown.
 *
 * @hidden
 */
@Internal
public final class ComparisonTable {
    private static final String[] COLUMNS = {
        "metric",
        "n",
        "k",
        "policy",
        "pairs",
        "mean_a",
        "mean_b",
        "difference",
        "difference_ci95",
        "relative",
        "p",
        "verdict"
    };

    private ComparisonTable() {}

    /**
     * The display names of the two sides, A and B, of a comparison.
     *
     * @hidden
     */
    @Internal
    public record Names(String a, String b, boolean recording) {
        /** Creates the names of two sides of which neither is the recording of a real overlay. */
        public Names(String a, String b) {
            this(a, b, false);
        }

        /** Names two results folders by their last path elements, or by their whole paths if those are equal. */
        public static Names of(Path a, Path b) {
            Path lastA = a.toAbsolutePath().normalize().getFileName();
            Path lastB = b.toAbsolutePath().normalize().getFileName();
            return lastA == null || lastB == null || lastA.equals(lastB)
                    ? new Names(a.toString(), b.toString())
                    : new Names(lastA.toString(), lastB.toString());
        }
    }

    /** Formats a comparison. The text ends in a newline. */
    public static String of(Comparison comparison, Format format) {
        return of(comparison, new Names("A", "B"), format);
    }

    /** Formats a comparison, using the given names for A and B in terminal and Markdown tables. */
    public static String of(Comparison comparison, Names names, Format format) {
        return switch (format) {
            case TABLE -> table(comparison, names);
            case CSV -> csv(comparison);
            case JSON -> json(comparison);
            case MARKDOWN -> markdown(comparison, names);
        };
    }

    /**
     * Returns the distinct units of the compared values. If all rows have the same unit, the column headers show it;
     * otherwise each row shows its own unit.
     */
    private static List<String> units(Comparison comparison) {
        return comparison.rows().stream()
                .map(row -> unit(comparison, row.treatment()))
                .distinct()
                .toList();
    }

    private static String unit(Comparison comparison, Treatment treatment) {
        String own = Outcomes.unit(comparison.quantity(), treatment.metric());
        return own.isEmpty() ? "" : " (" + own + ")";
    }

    private static String[] headers(Comparison comparison, Names names) {
        List<String> units = units(comparison);
        String unit = units.size() == 1 ? units.get(0) : "";
        return new String[] {
            "metric",
            "n",
            "k",
            "policy",
            names.a + unit,
            names.b + unit,
            "difference" + unit,
            "+-95 %",
            "change %",
            "p",
            names.b + " is"
        };
    }

    private static String[] cells(Comparison comparison, Comparison.Row row) {
        Treatment treatment = row.treatment();
        return new String[] {
            treatment.metric() + (units(comparison).size() > 1 ? unit(comparison, treatment) : ""),
            Integer.toString(treatment.peers()),
            Integer.toString(treatment.degree()),
            treatment.policy() + place(treatment),
            decimals(row.meanA()),
            decimals(row.meanB()),
            decimals(row.difference().mean()),
            decimals(row.difference().halfWidth()),
            Numbers.fixed(row.relative() * 100, 2),
            probability(row.pValue()),
            row.verdict().toString()
        };
    }

    /** Formats a value with two decimals, or with five if it is below 1, as efficiencies are. */
    private static String decimals(double value) {
        return Numbers.fixed(value, value == 0 || Math.abs(value) >= 1 ? 2 : 5);
    }

    private static String probability(double p) {
        return p < 0.0005 ? "<0.001" : Numbers.fixed(p, 3);
    }

    private static String table(Comparison comparison, Names names) {
        String[] headers = headers(comparison, names);
        Column[] columns = new Column[headers.length];
        for (int i = 0; i < columns.length; i++) {
            boolean text = i == 0 || i == 3 || i == headers.length - 1;
            columns[i] = new Column()
                    .header(headers[i])
                    .headerAlign(HorizontalAlign.CENTER)
                    .dataAlign(text ? HorizontalAlign.LEFT : HorizontalAlign.RIGHT);
        }
        String[][] data =
                comparison.rows().stream().map(row -> cells(comparison, row)).toArray(String[][]::new);
        return AsciiTable.getTable(AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS, columns, data) + "\n"
                + footer(comparison, names);
    }

    private static String footer(Comparison comparison, Names names) {
        boolean paired = comparison.rows().stream().allMatch(Comparison.Row::paired);
        StringBuilder text = new StringBuilder(
                comparison.quantity() + (paired ? ", paired seed by seed; p: paired t-test, adjusted" : "; p: adjusted")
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
        if (comparison.rows().stream().anyMatch(row -> row.verdict() == Comparison.Verdict.OTHER_NETWORK)) {
            text.append("their networks differ too, so a difference cannot be attributed to the policies\n");
        }
        for (Treatment treatment : comparison.onlyA()) {
            text.append("only in ")
                    .append(names.a)
                    .append(": ")
                    .append(name(treatment))
                    .append('\n');
        }
        for (Treatment treatment : comparison.onlyB()) {
            text.append("only in ")
                    .append(names.b)
                    .append(": ")
                    .append(name(treatment))
                    .append('\n');
        }
        return text.toString();
    }

    /** Returns the point of the sweep in parentheses, to follow the policy's name; empty without a sweep. */
    private static String place(Treatment treatment) {
        return treatment.point().values().isEmpty() ? "" : " (" + treatment.point() + ")";
    }

    private static String name(Treatment treatment) {
        return treatment.policy() + " (" + treatment.setting() + ")";
    }

    private static String markdown(Comparison comparison, Names names) {
        StringBuilder text = new StringBuilder(MarkdownText.header(headers(comparison, names)));
        for (Comparison.Row row : comparison.rows()) {
            text.append(MarkdownText.row(cells(comparison, row)));
        }
        return text.append('\n').append(footer(comparison, names)).toString();
    }

    private static String csv(Comparison comparison) {
        StringWriter text = new StringWriter();
        CsvWriter writer = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(text);
        Set<String> axes = new LinkedHashSet<>();
        comparison
                .rows()
                .forEach(row -> axes.addAll(row.treatment().point().values().keySet()));
        writer.writeRecord(SpreadsheetText.of(
                Stream.concat(Stream.of(COLUMNS), axes.stream()).toList()));
        for (Comparison.Row row : comparison.rows()) {
            List<String> fields = new ArrayList<>(List.of(
                    row.treatment().metric(),
                    Integer.toString(row.treatment().peers()),
                    Integer.toString(row.treatment().degree()),
                    row.treatment().policy(),
                    Integer.toString(row.difference().count()),
                    Numbers.text(row.meanA()),
                    Numbers.text(row.meanB()),
                    Numbers.text(row.difference().mean()),
                    Numbers.text(row.difference().halfWidth()),
                    Numbers.text(row.relative()),
                    Numbers.text(row.pValue()),
                    row.verdict().toString()));
            axes.forEach(axis -> fields.add(row.treatment().point().values().getOrDefault(axis, "")));
            writer.writeRecord(SpreadsheetText.of(fields));
        }
        flush(writer);
        return text.toString();
    }

    private static void flush(CsvWriter writer) {
        try {
            writer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String json(Comparison comparison) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Comparison.Row row : comparison.rows()) {
            Map<String, Object> map = treatment(row.treatment());
            map.put("pairs", row.difference().count());
            put(map, "mean_a", row.meanA());
            put(map, "mean_b", row.meanB());
            put(map, "difference", row.difference().mean());
            put(map, "difference_ci95", row.difference().halfWidth());
            put(map, "relative", row.relative());
            put(map, "p", row.pValue());
            map.put("verdict", row.verdict().toString());
            rows.add(map);
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("version", 1);
        document.put("quantity", comparison.quantity().toString());
        document.put("same_seed", comparison.sameSeed());
        document.put("regressed", comparison.regressed());
        document.put("rows", rows);
        document.put(
                "only_a",
                comparison.onlyA().stream().map(ComparisonTable::treatment).toList());
        document.put(
                "only_b",
                comparison.onlyB().stream().map(ComparisonTable::treatment).toList());
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }

    private static Map<String, Object> treatment(Treatment treatment) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("metric", treatment.metric());
        map.put("n", treatment.peers());
        map.put("k", treatment.degree());
        map.put("policy", treatment.policy());
        treatment.point().values().forEach(map::put);
        return map;
    }

    private static void put(Map<String, Object> map, String key, double value) {
        map.put(key, Double.isNaN(value) ? null : new BigDecimal(Numbers.text(value)));
    }
}
