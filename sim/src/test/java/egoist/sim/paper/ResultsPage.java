package egoist.sim.paper;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.report.Numbers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The commands and tables of a page of findings. HTML comments of {@code key=value} pairs in the page say
 * where each number comes from. The pairs that apply to a number are those on the line before its table, in its
 * column's heading and in its row's first cell; a name in backticks in that cell is the policy. Columns without a
 * comment hold numbers that Egoist did not produce.
 *
 * <ul>
 *   <li>{@code run}: the folder under {@code results/}
 *   <li>{@code measure}: a name in {@code measures-summary.csv}; without this key or the next the file is {@code summary.csv}
 *   <li>{@code group}: a group in {@code groups-summary.csv}
 *   <li>{@code of}: the column with the value
 *   <li>{@code times}: a factor, such as 100 for a percentage
 *   <li>any other key: a column and the value that selects the row
 * </ul>
 */
record ResultsPage(String text) {
    private static final Pattern COMMAND = Pattern.compile("(?m)^\\./egoist sim (run .*--out results/(\\S+))(.*)$");
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\\S)+");
    private static final Pattern COMMENT = Pattern.compile("<!--(.*?)-->");
    private static final Pattern POLICY = Pattern.compile("`([^`]+)`");
    private static final Pattern NUMBER = Pattern.compile(" \\d+(?:\\.(\\d+))?( ± [\\d.]+)? ");

    /**
     * A command that the page shows.
     *
     * @param slow whether the page marks the command as taking over five minutes
     */
    record Command(List<String> arguments, boolean slow) {}

    /** Returns the page's commands, keyed by the name of the results folder that each command writes. */
    Map<String, Command> commands() {
        Map<String, Command> commands = new LinkedHashMap<>();
        Matcher command = COMMAND.matcher(text.replaceAll("\\\\\n", ""));
        while (command.find()) {
            List<String> arguments = WORD.matcher(command.group(1))
                    .results()
                    .map(word -> word.group().replace("'", ""))
                    .toList();
            commands.put(
                    command.group(2), new Command(arguments, command.group(3).contains("over five minutes")));
        }
        return commands;
    }

    /**
     * Returns the text of the page with each number replaced by the value in its results folder, rounded to the
     * precision that the page uses.
     *
     * @param folders gives the results folder of a run, or null to leave that run's numbers unchanged
     */
    String filled(Function<String, @Nullable Path> folders) throws IOException {
        StringBuilder page = new StringBuilder();
        String table = "";
        String[] headings = {};
        for (String line : text.lines().toList()) {
            String[] cells = line.split("\\|", -1);
            if (line.startsWith("<!--")) {
                table = line;
            } else if (!line.startsWith("|")) {
                table = headings.length == 0 ? table : "";
                headings = new String[0];
            } else if (headings.length == 0) {
                headings = cells;
            } else {
                for (int i = 2; i < cells.length; i++) {
                    Matcher number = NUMBER.matcher(cells[i]);
                    if (headings[i].contains("<!--") && number.matches()) {
                        Map<String, String> keys = keys(table + headings[i], cells[1]);
                        Path folder = folders.apply(keys.remove("run"));
                        cells[i] = folder == null ? cells[i] : value(folder, keys, number);
                    }
                }
            }
            page.append(String.join("|", cells)).append('\n');
        }
        return page.toString();
    }

    private static Map<String, String> keys(String column, String row) {
        Map<String, String> keys = new HashMap<>();
        POLICY.matcher(row).results().findFirst().ifPresent(policy -> keys.put("policy", policy.group(1)));
        COMMENT.matcher(column + row)
                .results()
                .flatMap(comment -> WORD.matcher(comment.group(1)).results())
                .map(pair -> pair.group().replace("'", "").split("=", 2))
                .forEach(pair -> keys.put(pair[0], pair[1]));
        return keys;
    }

    private static String value(Path folder, Map<String, String> keys, Matcher printed) throws IOException {
        String column = keys.remove("of");
        double factor = Double.parseDouble(keys.getOrDefault("times", "1"));
        keys.remove("times");
        boolean measure = keys.containsKey("measure");
        if (measure) {
            keys.putIfAbsent("at", "");
        }
        List<NamedCsvRecord> rows = new ArrayList<>();
        Path file = folder.resolve(
                measure ? "measures-summary.csv" : keys.containsKey("group") ? "groups-summary.csv" : "summary.csv");
        try (CsvReader<NamedCsvRecord> reader = CsvReader.builder().ofNamedCsvRecord(file)) {
            reader.forEach(rows::add);
        }
        keys.forEach((key, wanted) -> rows.removeIf(row -> !row.getField(key).equals(wanted)));
        if (rows.size() != 1) {
            throw new AssertionError(file + " has " + rows.size() + " rows with " + keys);
        }
        int decimals = printed.group(1) == null ? 0 : printed.group(1).length();
        Function<String, String> field =
                name -> Numbers.fixed(factor * Double.parseDouble(rows.get(0).getField(name)), decimals);
        String interval = (column.replaceAll("_?(mean|to_br)$", "") + "_ci95").replaceFirst("^_", "");
        return " " + field.apply(column) + (printed.group(2) == null ? "" : " ± " + field.apply(interval)) + " ";
    }
}
