package egoist.sim.data;

import static egoist.sim.data.CellReader.split;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the syntax of a CSV file or a similar text table: its field separator, its decimal separator, and any title
 * lines above the data. These properties are detected from the first lines of the file.
 *
 * @param separator the separator of cells; a space stands for any run of spaces and tabs
 * @param decimal the decimal separator
 * @param titles the number of lines above the table
 * @param titleText the titles and comments above the table
 * @param above {@code titleText}, followed by the table's corner cell and the unit in a row of units, each in
 *     parentheses
 * @param cellUnit the unit written in the cells; null unless all sampled numbers have one
 * @param numberedRows whether each row starts with its number and then a name
 */
public record TableDialect(
        char separator,
        char decimal,
        int titles,
        String titleText,
        String above,
        @Nullable Unit cellUnit,
        boolean numberedRows) {
    private static final char[] SEPARATORS = {'\t', ';', '|', ',', ' '};
    private static final int MAX_LINES = 400;
    private static final int MIN_LINES = 3;
    private static final int MAX_CHARACTERS = 1 << 15;
    private static final int SAMPLE_SIZE = 10_000;

    /** Matches a cell that indicates a wrong separator: several numbers in one cell, or a fragment of a field. */
    private static final Pattern MISSPLIT = Pattern.compile(
            "[0-9.,eE+-]*[0-9][ \t]+[0-9.+-][0-9.,eE+ \t-]*|.*[0-9];[0-9].*|[^\"]*\"[^\"]*|[,;].+|.+[,;]");

    private static final Pattern DECIMAL_COMMA =
            Pattern.compile("[+-]?([0-9]*|[0-9]{1,3}([.\u00a0\u202f][0-9]{3}){1,9}),[0-9]+([eE][+-]?[0-9]+)?\\D*");
    private static final Pattern WHOLE = Pattern.compile("[1-9][0-9]*");
    private static final Pattern THOUSANDS = Pattern.compile("[+-]?[1-9][0-9]{0,2}(,[0-9]{3})+");

    static TableDialect of(DataFile file) {
        List<String> lines = lines(file.beginning());
        // A first line such as "sep=;" declares the separator. This is Excel's convention, which Grafana follows on
        // request.
        boolean declared = !lines.isEmpty() && lines.get(0).matches("sep=[^\"#]");
        char separator = declared ? lines.get(0).charAt(4) : file.isConverted() ? ',' : separator(lines);
        int titles = file.isConverted() ? 0 : Math.max(declared ? 1 : 0, titles(lines, separator));
        StringBuilder titleText = new StringBuilder();
        for (int i = 0; i < lines.size() && (i < titles || MissingValues.isComment(lines.get(i))); i++) {
            titleText.append(lines.get(i)).append('\n');
        }
        List<String> table = lines.subList(titles, lines.size());
        List<List<String>> rows = table.stream()
                .filter(TableDialect::isData)
                .map(line -> split(line, separator))
                .toList();
        // A spreadsheet pads a title with empty cells to the width of the table.
        rows.stream()
                .takeWhile(row -> row.stream().skip(1).allMatch(String::isEmpty))
                .filter(row -> !row.isEmpty())
                .forEach(row -> titleText.append('(').append(row.get(0)).append(")\n"));
        char decimal = decimal(table, separator);
        List<Amount> sample = sample(rows, table.size() > MIN_LINES ? 1 : 0, decimal);
        Unit cellUnit = sample.isEmpty() || sample.stream().anyMatch(amount -> amount.unit() == null)
                ? null
                : sample.get(0).unit();
        return new TableDialect(
                separator,
                decimal,
                titles,
                titleText.toString(),
                titleText + headerText(rows),
                cellUnit,
                hasNumberedRows(rows));
    }

    /** Returns a copy in which no line counts as a title. */
    TableDialect withoutTitles() {
        return new TableDialect(separator, decimal, 0, "", "", cellUnit, numberedRows);
    }

    /** Returns the usual number of cells in a row of the file. */
    public int width(DataFile file) {
        return width(lines(file.beginning()).stream()
                .filter(TableDialect::isData)
                .map(line -> split(line, separator))
                .toList());
    }

    /** Returns a copy in which the titles end at a line that starts with {@code #} and has the shape of a row. */
    TableDialect withTitlesAboveHashRow(DataFile file, int width) {
        List<String> lines = lines(file.beginning());
        int first = titles;
        for (int line = titles - 1; line >= 0 && !isData(lines.get(line)); line--) {
            first = isHashRow(lines.get(line), separator, width) ? line : first;
        }
        int comments = percentComments(lines);
        return new TableDialect(
                separator, decimal, comments > 0 ? comments : first, titleText, above, cellUnit, numberedRows);
    }

    /**
     * Returns the number of lines above an edge list of KONECT or Matrix Market, whose comments start with a per cent
     * sign. In Matrix Market, a line with the size of the matrix follows them.
     */
    private int percentComments(List<String> lines) {
        int comments = (int) lines.stream()
                .takeWhile(line -> line.startsWith("%")
                        && (separator == ' ' || split(line, separator).size() == 1))
                .count();
        return comments > 0 && lines.get(0).startsWith("%%MatrixMarket") ? comments + 1 : comments;
    }

    /**
     * Returns whether a line such as {@code #1 Pool,500} has the shape of a row. A line with a space after the
     * {@code #} is a comment.
     */
    static boolean isHashRow(String line, char separator, int width) {
        return width > 1
                && line.length() > 1
                && line.startsWith("#")
                && (line.charAt(1) == separator ? separator != ' ' : !Character.isWhitespace(line.charAt(1)))
                && line.chars().filter(character -> character == '"').count() % 2 == 0
                && split(line, separator).size() == width;
    }

    private static char separator(List<String> lines) {
        char best = ',';
        double bestShare = 0;
        for (char candidate : SEPARATORS) {
            double share = share(lines, candidate);
            if (share > 0.9) {
                return candidate == '\t' && isAligned(lines) ? ' ' : candidate;
            }
            if (share > bestShare) {
                best = candidate;
                bestShare = share;
            }
        }
        return best;
    }

    /**
     * Returns the table's top left cell, and the text of any header row that repeats one word, such as a unit, above
     * every column.
     */
    private static String headerText(List<List<String>> rows) {
        StringBuilder text = new StringBuilder();
        boolean corner = true;
        for (List<String> row : rows.subList(0, Math.min(rows.size(), TableHeader.MAX_ROWS_ABOVE))) {
            List<String> rest =
                    row.stream().skip(1).filter(cell -> !cell.isEmpty()).toList();
            if (corner && !rest.isEmpty()) {
                text.append(row.get(0).length() < 2 ? "" : "(" + row.get(0) + ")");
                corner = false;
            }
            if (rest.stream().anyMatch(cell -> Amount.of(cell).isNumber())) {
                break;
            }
            if (!rest.isEmpty() && row.get(0).isEmpty() && Set.copyOf(rest).size() == 1) {
                text.append('(').append(rest.get(0)).append(')');
            }
        }
        return text.toString();
    }

    /**
     * Returns whether each row starts with a row number, followed by a name. pandas' reset_index and R's write.csv
     * write tables like that.
     */
    private static boolean hasNumberedRows(List<List<String>> rows) {
        List<List<String>> body = rows.stream()
                .dropWhile(row -> row.isEmpty() || !row.get(0).matches("[01]"))
                .toList();
        return body.size() > 1
                && IntStream.range(0, body.size()).allMatch(index -> {
                    List<String> row = body.get(index);
                    return row.size() > 3
                            && row.get(0)
                                    .equals(Integer.toString(
                                            Integer.parseInt(body.get(0).get(0)) + index))
                            && !MissingValues.contains(row.get(1))
                            && row.get(1).chars().anyMatch(Character::isLetter)
                            && !Amount.of(row.get(1).replace(',', '.')).isNumber();
                });
    }

    /** Returns whether the header is separated by spaces, so that the tabs below it only align columns. */
    private static boolean isAligned(List<String> lines) {
        return titles(lines, '\t') > 0 && titles(lines, ' ') == 0 && share(lines, ' ') > 0.9;
    }

    /**
     * Returns a sample of the positive numbers in the table's first rows. The first {@code skipped} rows and columns
     * are left out, because they may hold node names.
     */
    private static List<Amount> sample(List<List<String>> rows, int skipped, char decimal) {
        return rows.stream()
                .skip(skipped)
                .flatMap(row -> row.stream().skip(skipped))
                .limit(SAMPLE_SIZE)
                .map(cell -> Amount.of(ValueScale.normalize(cell, decimal)))
                .filter(amount -> amount.number() > 0)
                .toList();
    }

    /**
     * Returns the first lines of the file, from which its separators are detected. Fewer lines are returned if they
     * are long. An incomplete last line is dropped unless it is the only one.
     */
    private static List<String> lines(String beginning) {
        List<String> lines = new ArrayList<>();
        int from = 0;
        while (from < beginning.length()
                && lines.size() < MAX_LINES
                && (from < MAX_CHARACTERS || lines.size() < MIN_LINES)) {
            int end = beginning.indexOf('\n', from);
            if (end < 0 && !lines.isEmpty() && beginning.length() == DataFile.BEGINNING) {
                break;
            }
            end = end < 0 ? Math.min(beginning.length(), from + MAX_CHARACTERS) : end;
            lines.add(beginning.substring(from, end));
            from = end + 1;
        }
        return lines;
    }

    private static boolean isData(String line) {
        return !line.isBlank() && !MissingValues.isComment(line);
    }

    /** Returns the most common number of cells in a row; ties go to the larger number. */
    private static int width(List<List<String>> table) {
        Map<Integer, Integer> widths = new HashMap<>();
        int best = 0;
        for (List<String> cells : table) {
            int count = widths.merge(cells.size(), 1, Integer::sum);
            int bestCount = widths.getOrDefault(best, 0);
            best = count > bestCount || (count == bestCount && cells.size() > best) ? cells.size() : best;
        }
        return best;
    }

    /**
     * Returns the share of lines below the titles that this separator splits into the usual number of plausible cells.
     */
    private static double share(List<String> lines, char separator) {
        List<List<String>> table = lines.stream()
                .filter(TableDialect::isData)
                .map(line -> split(line, separator))
                .toList();
        int width = width(table);
        if (width < 2) {
            return 0;
        }
        double whole = 0;
        int all = 0;
        for (List<String> cells : table) {
            // A title has no semicolon, whereas it often has spaces or a comma.
            if (all > 0 || cells.size() >= Math.max(separator == ';' ? 2 : 1, width - 1)) {
                long missplit = cells.stream().filter(TableDialect::isMissplit).count();
                boolean even = cells.size() == width || (cells.size() == width - 1 && width > 2);
                whole += even ? 1 - (double) missplit / cells.size() : 0;
                all++;
            }
        }
        return whole / all;
    }

    private static boolean isMissplit(String cell) {
        return cell.length() > CellReader.MAX_CELL_LENGTH
                || MISSPLIT.matcher(cell).matches();
    }

    /** Returns the number of title lines: the lines above the first one that has about as many cells as most rows. */
    private static int titles(List<String> lines, char separator) {
        int width = width(lines.stream()
                .filter(TableDialect::isData)
                .map(line -> split(line, separator))
                .toList());
        for (int i = 0; i < lines.size(); i++) {
            List<String> cells = isData(lines.get(i)) ? split(lines.get(i), separator) : List.of();
            if (!cells.isEmpty()
                    && (cells.size() >= width - 1
                            || cells.stream().allMatch(cell -> Amount.of(cell).isNumber()))) {
                return i;
            }
        }
        return 0;
    }

    /**
     * Returns the decimal separator. The commas in 0,5 and 39,09 are decimal; the comma in 1,234 beside 992 groups
     * thousands.
     */
    private static char decimal(List<String> lines, char separator) {
        if (separator == ',') {
            return '.';
        }
        int commas = 0;
        int thousands = 0;
        int without = 0;
        for (String line : lines) {
            for (String cell : split(line, separator)) {
                if (cell.indexOf(',') >= 0 && cell.indexOf('.') > cell.indexOf(',')) {
                    return '.';
                }
                if (DECIMAL_COMMA.matcher(cell).matches()) {
                    commas++;
                    thousands += THOUSANDS.matcher(cell).matches() ? 1 : 0;
                } else if (WHOLE.matcher(cell).matches()
                        || THOUSANDS.matcher(cell).matches()) {
                    without++;
                }
            }
        }
        return commas == 0 || (thousands == commas && without > 0) ? '.' : ',';
    }
}
