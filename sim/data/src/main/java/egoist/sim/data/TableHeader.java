package egoist.sim.data;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the column headings of a table in a user's data file. The header may follow title lines, span several rows, be
 * written as a comment, or be absent. It may also lack a heading for the column of row names, as in tables written by
 * R.
 *
 * @param titles one for each column; all empty if there is no header
 * @param lastLine the last line that precedes the data; 0 if the data starts at the top
 * @param firstRow the header row as written, by which a repeated header in concatenated files is recognized
 */
public record TableHeader(List<String> titles, int lastLine, List<String> firstRow) {
    /** The number of rows at the top of a table that are searched for the start of its header. */
    static final int MAX_ROWS_ABOVE = 12;

    private static final int MAX_ROWS_ABOVE_RECORDS = 100;

    /** @param rows the first rows of the table, at least one */
    public static TableHeader of(List<Table.Row> rows, String textAbove, char separator, Selection selection) {
        return at(mainRow(rows, selection), rows, textAbove, separator);
    }

    /**
     * Returns the header of a table that has one item, such as a link or a peer's weight, in each row. The header is
     * the row with the most filled cells among those that have the expected headings. If no row has them, it is the
     * fullest row of words above the first number.
     *
     * @param given the setting {@code header}
     */
    public static TableHeader ofRecords(
            List<Table.Row> rows,
            TableDialect dialect,
            int usualWidth,
            Predicate<List<String>> expected,
            @Nullable Boolean given) {
        long width = rows.stream().mapToLong(TableHeader::filled).max().orElse(0);
        int known = -1;
        int words = -1;
        boolean numbers = false;
        for (int at = 0; at < Math.min(rows.size(), MAX_ROWS_ABOVE_RECORDS); at++) {
            Table.Row row = rows.get(at);
            boolean possible = filled(row) >= Math.min(2, width) || row.text(0).isEmpty();
            if (possible && (row.isHeader() || (!numbers && filled(row) > 2)) && expected.test(row.cells())) {
                known = known < 0 || filled(row) > filled(rows.get(known)) ? at : known;
            }
            if (!row.mayBeComment()) {
                numbers |= IntStream.range(0, row.size())
                        .anyMatch(cell -> row.amount(cell).isNumber());
                if (!numbers
                        && row.isHeader()
                        && !hasSpoiltValue(row)
                        && (words < 0 || filled(row) > filled(rows.get(words)))) {
                    words = at;
                }
            }
        }
        boolean headed = numbers && words >= 0 && !recurs(rows.get(words), rows.subList(words + 1, rows.size()));
        int main = known >= 0 ? known : headed ? words : -1;
        if (Boolean.FALSE.equals(given) && main >= 0 && filled(rows.get(main)) > 1) {
            main = -1;
        } else if (Boolean.TRUE.equals(given) && main < 0) {
            main = (int) rows.stream().takeWhile(Table.Row::mayBeComment).count();
            // Headings such as pandas' 0 and 1 would be confused with the numbers of columns, and with rows of data.
            if (main == rows.size() || !rows.get(main).isHeader()) {
                int line = main == rows.size() ? 0 : rows.get(main).line();
                return new TableHeader(Collections.nCopies(usualWidth, ""), line, List.of());
            }
        }
        if (main >= 0
                && (filled(rows.get(main)) >= Math.min(2, width)
                        || rows.get(main).text(0).isEmpty())) {
            return at(main, rows, dialect.above(), dialect.separator());
        }
        // A single cell above a wider table is a title.
        int title = main < 0 ? 0 : rows.get(main).line();
        return new TableHeader(commentedOut(dialect.above(), dialect.separator(), usualWidth), title, List.of());
    }

    /**
     * Returns whether a row counts 0, 1, 2 and so on, optionally after an empty cell. pandas writes such a header above
     * unnamed columns.
     */
    public static boolean isColumnNumbers(Table.Row row) {
        int corner = row.text(0).isEmpty() ? 1 : 0;
        return row.size() > 1
                && IntStream.range(corner, row.size())
                        .allMatch(cell -> row.text(cell).equals(Integer.toString(cell - corner)));
    }

    /**
     * Returns whether a row holds a missing value or unreadable digits, which shows that it is a faulty row of data
     * rather than a header.
     */
    private static boolean hasSpoiltValue(Table.Row row) {
        return row.size() == 2
                && !row.text(1).isEmpty()
                && (MissingValues.contains(row.text(1))
                        || Amount.of(Normalizer.normalize(row.text(1), Normalizer.Form.NFKC)
                                        .strip())
                                .isNumber());
    }

    /** @param main the index of the row that names the columns, or -1 */
    private static TableHeader at(int main, List<Table.Row> rows, String textAbove, char separator) {
        if (main < 0) {
            int width = rows.stream().mapToInt(Table.Row::size).max().orElse(0);
            return new TableHeader(commentedOut(textAbove, separator, width), 0, List.of());
        }
        List<String> written = rows.get(main).cells();
        int first = main;
        while (first > 0 && continuesHeader(rows.get(first - 1), written)) {
            first--;
        }
        int last = main;
        while (last + 1 < rows.size()
                && continuesHeader(rows.get(last + 1), written)
                && !lacksPlace(rows.get(last + 1), written)) {
            last++;
        }
        List<String> titles = merge(rows.subList(first, last + 1), written.size());
        if (hasRowNames(rows.subList(last + 1, rows.size()), titles.size())) {
            titles.add(0, "");
        }
        return new TableHeader(titles, rows.get(last).line(), written);
    }

    /**
     * Rejects a row that has more fields than the table has columns. A surplus field means that a name or a number
     * contains the separator, which shifts the columns.
     */
    public void requireWidth(Table.Row row) {
        if (isTooWide(row)) {
            throw row.wrong("has " + row.size() + " fields, but the table has " + titles.size()
                    + " columns; quote fields that contain the separator");
        }
    }

    public boolean isTooWide(Table.Row row) {
        return row.size() > titles.size()
                && row.cells().stream()
                        .skip(titles.size())
                        .takeWhile(cell -> !cell.equals("#"))
                        .anyMatch(cell -> !cell.isEmpty() && !cell.startsWith("#"));
    }

    public boolean isPresent() {
        return titles.stream().anyMatch(title -> !title.isEmpty());
    }

    /** Returns the index of the row that names the columns, or -1 if none of the table's first rows does. */
    private static int mainRow(List<Table.Row> rows, Selection selection) {
        String from = selection.from();
        int fullest = -1;
        for (int at = 0; at < Math.min(rows.size(), MAX_ROWS_ABOVE); at++) {
            Table.Row row = rows.get(at);
            List<Table.Row> below = rows.subList(at + 1, rows.size());
            boolean selected =
                    from != null && !Amount.of(from).isNumber() && row.cells().contains(from);
            if (selected || (filled(row) > 1 && namesBothEnds(row, below))) {
                return at;
            }
            if (isWords(row) && !recurs(row, below)) {
                fullest = fullest < 0 || filled(row) > filled(rows.get(fullest)) ? at : fullest;
            } else if (filled(row) > 2) {
                // A row such as "a,b,0" may be a header, because pandas writes "0" as the heading of an unnamed column
                // of values.
                boolean unnamed = row.size() == 3 && row.text(2).equals("0") && below.size() > 2 && !recurs(row, below);
                return fullest < 0 && unnamed && !row.amount(0).isNumber() ? at : fullest;
            }
        }
        return fullest;
    }

    /**
     * Returns whether a row is a header that names a sender column and a receiver column. Cells such as "a" and "b" or
     * "client" and "server" may also be node names; in that case they recur in the rows below.
     */
    private static boolean namesBothEnds(Table.Row row, List<Table.Row> below) {
        if (!EndRole.namesBothEnds(row.cells(), EndRole.NUMBERED)) {
            return false;
        }
        boolean unmistakable = isWords(row) && EndRole.namesBothEnds(row.cells(), 0);
        boolean alike = !isWords(row)
                && !below.isEmpty()
                && EndRole.namesBothEnds(below.get(0).cells(), EndRole.NUMBERED);
        boolean possible = isWords(row) || row.cells().contains("0") || EndRole.namesBothEnds(row.cells(), 0);
        return unmistakable || (possible && !alike && !recurs(row, below));
    }

    /**
     * Returns whether one of the first two cells of a row reappears in the first two columns of other rows. If so, the
     * cell is a node name rather than a heading.
     */
    private static boolean recurs(Table.Row row, List<Table.Row> below) {
        Set<String> names = new HashSet<>(List.of(row.text(0), row.text(1)));
        names.remove("");
        return below.stream()
                .filter(other -> !other.cells().equals(row.cells()))
                .anyMatch(other -> names.contains(other.text(0)) || names.contains(other.text(1)));
    }

    /** Returns whether a row has words and no numbers, except percentiles such as "25%". */
    private static boolean isWords(Table.Row row) {
        return IntStream.range(0, row.size())
                        .noneMatch(column -> row.amount(column).isNumber()
                                && !row.text(column).endsWith("%"))
                && row.cells().stream().anyMatch(cell -> !MissingValues.contains(cell));
    }

    private static long filled(Table.Row row) {
        return row.cells().stream().filter(cell -> !cell.isEmpty()).count();
    }

    /**
     * Returns whether a row continues the header above it: its first two cells are empty and it holds no measurements.
     */
    private static boolean continuesHeader(Table.Row row, List<String> main) {
        return row.size() == main.size()
                && row.text(0).isEmpty()
                && row.text(1).isEmpty()
                && row.cells().stream().allMatch(cell -> !Amount.of(cell).isNumber() || cell.endsWith("%"));
    }

    /** A host without a place has no number either, and its empty coordinates may be the first two cells. */
    private static boolean lacksPlace(Table.Row row, List<String> titles) {
        int latitude = Table.column(titles, "lat", "latitude");
        return latitude >= 0
                && Table.column(titles, "lon", "lng", "long", "longitude") >= 0
                && row.text(latitude).isEmpty();
    }

    /**
     * Returns one title for each column of a header that spans several rows, by joining the column's cells from top to
     * bottom. A merged cell in the top row also counts for the columns to its right that it spans.
     */
    private static List<String> merge(List<Table.Row> rows, int width) {
        List<String> titles = new ArrayList<>();
        String top = "";
        boolean spans = false;
        for (int column = 0; column < width; column++) {
            int at = column;
            String lower = rows.stream()
                    .skip(1)
                    .map(row -> row.text(at))
                    .filter(cell -> !cell.isEmpty())
                    .collect(Collectors.joining(" "));
            String cell = rows.get(0).text(column);
            top = cell.isEmpty() && spans && !lower.isEmpty() ? top : cell;
            spans = !top.isEmpty() && !lower.isEmpty();
            titles.add((top + " " + lower).strip());
        }
        return titles;
    }

    /**
     * Returns whether every row starts with a unique row number for which the header has no cell, as R's write.table
     * writes it.
     */
    private static boolean hasRowNames(List<Table.Row> rows, int width) {
        return rows.size() > 1
                && rows.stream()
                        .allMatch(row -> row.size() == width + 1 && row.text(0).matches("\\d+"))
                && rows.stream().anyMatch(row -> !row.text(width).isEmpty())
                && rows.stream().map(row -> row.text(0)).distinct().count() == rows.size();
    }

    /** Returns the titles in a comment such as {@code # src dst rtt_us}, or empty titles if there is no such comment. */
    private static List<String> commentedOut(String textAbove, char separator, int width) {
        return textAbove
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> CellReader.split(line.substring(1), separator))
                .filter(cells -> cells.size() == width && EndRole.namesBothEnds(cells, EndRole.NUMBERED))
                .findFirst()
                .orElse(Collections.nCopies(width, ""));
    }
}
