package egoist.sim.paper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The commands and tables of a page of findings. HTML comments in the page give the {@link ResultSource} of each
 * number. The pairs that apply to a number are those on the line before its table, in its column's heading and in its
 * row's first cell; a name in backticks in that cell is the policy. Columns without a comment hold numbers that Egoist
 * did not produce.
 */
record ResultsPage(String text) implements ResultsFile {
    private static final Pattern COMMAND = Pattern.compile("(?m)^\\./egoist sim (run .*--out results/(\\S+))(.*)$");
    private static final Pattern COMMENT = Pattern.compile("<!--(.*?)-->");
    private static final Pattern POLICY = Pattern.compile("`([^`]+)`");
    private static final Pattern NUMBER = Pattern.compile(" (\\d+(?:\\.\\d+)?)( ± [\\d.]+)? ");

    /**
     * A command that the page shows.
     *
     * @param slow whether the page marks the command with a comment that starts with {@code slow}
     */
    record Command(List<String> arguments, boolean slow) {}

    /** Returns the page's commands, keyed by the name of the results folder that each command writes. */
    Map<String, Command> commands() {
        Map<String, Command> commands = new LinkedHashMap<>();
        Matcher command = COMMAND.matcher(text.replaceAll("\\\\\n", ""));
        while (command.find()) {
            List<String> arguments = ResultSource.words(command.group(1));
            commands.put(
                    command.group(2), new Command(arguments, command.group(3).contains("# slow")));
        }
        return commands;
    }

    @Override
    public String filled(Function<String, @Nullable Path> folders) throws IOException {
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
                        boolean withInterval = number.group(2) != null;
                        cells[i] = source(table + headings[i], cells[1])
                                .read(folders, number.group(1), withInterval)
                                .map(value -> " " + value.mean() + (withInterval ? " ± " + value.interval() : "") + " ")
                                .orElse(cells[i]);
                    }
                }
            }
            page.append(String.join("|", cells)).append('\n');
        }
        return page.toString();
    }

    private static ResultSource source(String column, String row) {
        String policy = POLICY.matcher(row)
                .results()
                .findFirst()
                .map(name -> "policy='" + name.group(1) + "' ")
                .orElse("");
        return ResultSource.parse(COMMENT.matcher(column + row)
                .results()
                .map(comment -> comment.group(1))
                .collect(Collectors.joining(" ", policy, "")));
    }
}
