package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.Amount;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.EndRole;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.NamePair;
import egoist.sim.data.PairValues;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.TableBuilder;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads network measurements from the tables in a Markdown page, which is how some cloud providers publish the delays
 * between their regions. A page may split one matrix into several tables, or it may list older measurements below the
 * newest ones. Therefore, a later table is used only if it shares a node with the earlier tables and repeats none of
 * their sender-receiver pairs.
 */
final class MarkdownFormat implements FileFormat {
    private static final int MAX_LENGTH = 16_000_000;
    private static final int MAX_CELLS = 1_000_000;
    private static final Pattern RULE = Pattern.compile("(?m)^[ \\t]*+\\|?[ \\t]*+:?-{2,}+:?[ \\t]*+\\|[-:| \\t]*+$");

    /** One table: its header and its rows. */
    private record MarkdownTable(List<String> receivers, List<List<String>> lines) {
        /**
         * Returns whether a column of this table has no positive number, which means that the column's cloud region
         * was not measured.
         */
        private boolean isZero(int column) {
            return lines.stream()
                    .noneMatch(line ->
                            column < line.size() && Amount.of(line.get(column)).number() > 0);
        }
    }

    @Override
    public String id() {
        return "markdown";
    }

    @Override
    public Set<String> settings() {
        return PairListFormat.SETTINGS;
    }

    @Override
    public String name() {
        return "page of tables";
    }

    @Override
    public String describes() {
        return "a page in Markdown with one or more tables, as Azure and IBM Cloud publish delays between regions;"
                + " round trips in ms";
    }

    @Override
    public boolean recognises(DataFile file) {
        return RULE.matcher(file.beginning()).find();
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        List<MarkdownTable> parts = parts(file);
        if (!parts.isEmpty()) {
            DataFile table = table(file, parts.get(0));
            if (options.selection().namesColumns()
                    || (!parts.get(0).lines().isEmpty()
                            && PairTable.open(table, Selection.AUTO).hasPairCells())
                    || (EndRole.namesBothEnds(parts.get(0).receivers(), 0) && new PairListFormat().recognises(table))) {
                Measurements network = PairListFormat.read(table, options, name());
                return parts.size() == 1
                        ? network
                        : network.with(network.summary().noted("the first of " + parts.size() + " tables"));
            }
        }
        Caption caption = Caption.of(
                String.join(
                        "\n",
                        file.beginning()
                                .lines()
                                .filter(line -> !line.contains("---"))
                                .toList()),
                options.quantity());
        Unit unit = caption.unit();
        ValueScale scale = unit == null
                ? ValueScale.conventional(options, DelayKind.ROUND_TRIP)
                : ValueScale.of(options, unit, DelayKind.ROUND_TRIP, "the text of the page");
        PairValues pairs = new PairValues(file, options);
        Set<String> nodes = new HashSet<>();
        Set<NamePair> known = new HashSet<>();
        int used = 0;
        for (MarkdownTable part : parts) {
            Set<NamePair> own = pairsOf(part);
            boolean related = own.stream().anyMatch(pair -> nodes.contains(pair.from()) || nodes.contains(pair.to()));
            if (own.isEmpty() || (used > 0 && (!related || own.stream().anyMatch(known::contains)))) {
                continue;
            }
            NamedAxes.rejectHeadings(
                    file,
                    part.lines().stream().map(line -> line.get(0)).toList(),
                    part.receivers().subList(1, part.receivers().size()));
            add(file, part, pairs, scale);
            own.forEach(pair -> nodes.addAll(List.of(pair.from(), pair.to())));
            known.addAll(own);
            used++;
        }
        if (used < parts.size()) {
            pairs.note(used + " of " + parts.size() + " tables, the others repeat pairs or have other nodes");
        }
        return pairs.measurements(name(), "first row and column of each table", scale, true)
                .withChoices(choices -> choices.withColumns("rows", "columns", ""));
    }

    /** Converts the table of a page that has only one. */
    static DataFile onlyTable(DataFile file) {
        List<MarkdownTable> parts = parts(file);
        if (parts.size() != 1) {
            throw DataException.in(file.path(), "is Markdown with " + parts.size() + " tables; exactly one is needed");
        }
        return table(file, parts.get(0));
    }

    private static DataFile table(DataFile file, MarkdownTable part) {
        TableBuilder table = new TableBuilder(file);
        table.add(part.receivers());
        part.lines().forEach(table::add);
        return table.build();
    }

    private static List<MarkdownTable> parts(DataFile file) {
        List<MarkdownTable> parts = new ArrayList<>();
        String text = file.readText(MAX_LENGTH);
        if (text.length() == MAX_LENGTH
                || text.chars()
                                .filter(character -> character == '|' || character == '\n')
                                .count()
                        > MAX_CELLS) {
            throw DataException.in(
                    file.path(),
                    "has more than " + MAX_LENGTH + " characters or " + MAX_CELLS
                            + " cells, the limits for Markdown; save it as CSV");
        }
        List<String> lines = text.lines().toList();
        for (int line = 1; line < lines.size(); line++) {
            if (lines.get(line).indexOf('|') >= 0
                    && RULE.matcher(lines.get(line)).matches()) {
                List<String> header = cells(lines.get(line - 1));
                List<List<String>> rows = new ArrayList<>();
                for (line++; line < lines.size() && lines.get(line).indexOf('|') >= 0; line++) {
                    rows.add(cells(lines.get(line)));
                }
                if (header.size() > 1) {
                    parts.add(new MarkdownTable(header, rows));
                }
            }
        }
        return parts;
    }

    /** Splits a line into cells and removes the markup for bold text, code and links. */
    private static List<String> cells(String line) {
        String inner =
                line.replace('\u00a0', ' ').strip().replaceFirst("^\\|", "").replaceFirst("\\|$", "");
        return Arrays.stream(inner.split("\\|", -1))
                .map(cell -> cell.replaceAll("\\[([^\\[\\]]*)]\\([^()]*\\)", "$1")
                        .replaceAll("[*`]+|<br ?/?>", "")
                        .strip())
                .toList();
    }

    private static Set<NamePair> pairsOf(MarkdownTable part) {
        Set<NamePair> pairs = new HashSet<>();
        for (List<String> line : part.lines()) {
            for (int column = 1; column < Math.min(line.size(), part.receivers().size()); column++) {
                if (!line.get(0).equals(part.receivers().get(column))) {
                    pairs.add(new NamePair(line.get(0), part.receivers().get(column)));
                }
            }
        }
        return pairs;
    }

    private static void add(DataFile file, MarkdownTable part, PairValues pairs, ValueScale scale) {
        for (List<String> line : part.lines()) {
            int from = pairs.node(line.get(0));
            for (int column = 1; column < part.receivers().size(); column++) {
                int to = pairs.node(part.receivers().get(column));
                String cell = column < line.size() ? line.get(column) : "";
                int value = part.isZero(column) ? ValueScale.MISSING : scale.value(cell);
                if (value < ValueScale.MISSING && from != to) {
                    throw DataException.in(
                                    file.path(),
                                    "'" + ErrorWording.excerpt(cell) + "' from '" + line.get(0) + "' to '"
                                            + part.receivers().get(column)
                                            + (value == ValueScale.TEXT
                                                    ? "' is not a number"
                                                    : "' is too large; "
                                                            + ValueScale.smallerUnits(scale.options()
                                                                    .quantity())))
                            .proposing(
                                    value == ValueScale.TEXT
                                            ? Map.of()
                                            : ValueScale.smallerUnit(
                                                    scale.options().quantity()));
                }
                pairs.add(from, to, value);
            }
        }
    }
}
