package egoist.sim.data.format;

import egoist.sim.data.EndRole;
import egoist.sim.data.Selection;
import egoist.sim.data.Table;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds and splits a table column in which each cell names both the sender and the receiver of a measurement, such as
 * {@code Paris <-> Tokyo}.
 */
record PairCells(Column column, Pattern separator) {
    private static final Pattern ARROW =
            Pattern.compile("<?(-{1,2}|=)>|[\u2192\u2194\u21c4\u21c6\u21d2\u21d4\u27f6\u27f7]\ufe0f?");

    /**
     * Separators that also occur within names. They count only if a heading shows that the table lists pairs or
     * measurements.
     */
    private static final List<Pattern> OTHER_SEPARATORS = Stream.of(
                    " [-\u2013\u2014] ", "[\u2013\u2014]", " to ", "/", ",", "-", "_")
            .map(Pattern::compile)
            .toList();

    private static final Set<String> HEADINGS = Set.of("pair", "pairs", "route", "link", "path");

    /** Returns the column of pairs, or null if there is none or the table names its ends in another way. */
    static @Nullable PairCells find(List<Column> columns, Selection selection) {
        List<String> titles = columns.stream().map(column -> column.title).toList();
        List<Column> texts = columns.stream().filter(Column::isText).toList();
        if (selection.from() != null
                || selection.to() != null
                || EndRole.namesBothEnds(titles, EndRole.NUMBERED)
                || texts.stream()
                        .anyMatch(one ->
                                texts.stream().anyMatch(other -> one.index < other.index && one.overlaps(other)))) {
            return null;
        }
        // In a matrix, the row names are also column headings, so such a column does not hold pairs.
        return texts.stream()
                .filter(column -> Collections.disjoint(titles, column.distinct()))
                .flatMap(column -> Stream.concat(Stream.of(ARROW), OTHER_SEPARATORS.stream())
                        .map(separator -> new PairCells(column, separator)))
                .filter(cells -> cells.fit(columns))
                .findFirst()
                .orElse(null);
    }

    private boolean fit(List<Column> columns) {
        List<List<String>> pairs = column.distinct().stream()
                .filter(cell -> !Table.isTotal(cell))
                .map(this::split)
                .toList();
        List<List<String>> valid =
                pairs.stream().filter(ends -> ends.size() == 2).toList();
        if (separator.equals(ARROW)) {
            return 2 * valid.size() > pairs.size();
        }
        boolean recurs = !Collections.disjoint(
                valid.stream().map(ends -> ends.get(0)).toList(),
                valid.stream().map(ends -> ends.get(1)).toList());
        return valid.size() == pairs.size()
                && !column.isTimestamps()
                && (HEADINGS.contains(column.heading.text())
                        || (recurs && columns.stream().anyMatch(other -> other.heading.isOnlyMeasure())));
    }

    /** Returns the two ends, or a list of another size if the cell does not name a pair. */
    List<String> split(String cell) {
        List<String> ends = Stream.of(separator.split(cell.replace('\u00a0', ' '), -1))
                .map(String::strip)
                .toList();
        return ends.contains("") ? List.of() : ends;
    }
}
