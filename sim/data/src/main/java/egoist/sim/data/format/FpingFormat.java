package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileFormat;
import egoist.sim.data.Measurements;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.TableBuilder;
import egoist.sim.input.DataException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads round-trip times from the saved output of {@code fping -c} or {@code fping -C}. That output does not name the
 * host on which fping ran, so the file name is taken as the host's name. To describe a whole network, the user supplies
 * a folder with one file for each host.
 */
final class FpingFormat implements FileFormat {
    private static final Pattern SUMMARY = Pattern.compile(
            "(\\S++)\\s++: xmt/rcv/%(?:loss|return) = \\d++/\\d++/\\d++%(?:, outage\\(ms\\) = \\d++)?(?:, min/avg/max = ([\\d.]++)/([\\d.]++)/([\\d.]++))?");
    private static final Pattern ROUND_TRIPS = Pattern.compile("(\\S++)\\s++:((?: (?:\\d++(?:\\.\\d++)?|-))++)");

    /** The line that fping prints for each reply unless it runs with {@code -q}; a summary follows at the end. */
    private static final Pattern REPLY = Pattern.compile("(?:\\[[\\d.]++] )?\\S++\\s++: \\[\\d++], .*");

    private static final int RECOGNITION_LINES = 20;

    @Override
    public String id() {
        return "fping";
    }

    @Override
    public String name() {
        return "fping output";
    }

    @Override
    public String describes() {
        return "the output of fping -c or fping -C, in a file named after the sender or in a folder of such files; round trips in ms";
    }

    @Override
    public Set<String> settings() {
        return Set.of("value");
    }

    @Override
    public boolean recognises(DataFile file) {
        if (file.isFolder()) {
            return file.nonEmptyFiles().stream().limit(3).anyMatch(this::recognises);
        }
        List<String> lines = file.beginning()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .limit(RECOGNITION_LINES)
                .toList();
        return lines.stream()
                        .anyMatch(line -> SUMMARY.matcher(line).matches()
                                || REPLY.matcher(line).matches())
                || (!lines.isEmpty()
                        && lines.stream()
                                                .filter(line -> ROUND_TRIPS
                                                        .matcher(line)
                                                        .matches())
                                                .count()
                                        * 2
                                > lines.size());
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        TableBuilder table = new TableBuilder(file);
        Set<String> kinds = new HashSet<>();
        for (DataFile output : file.isFolder() ? file.nonEmptyFiles() : List.of(file)) {
            if (!file.isFolder() || recognises(output)) {
                add(output, table, kinds);
            }
        }
        if (kinds.size() != 1) {
            throw DataException.in(
                    file.path(),
                    kinds.isEmpty()
                            ? "holds no summary of fping; fping prints it to standard error, so save it with 2>FILE"
                            : "mixes the output of fping -c and fping -C; use the same option on all hosts");
        }
        return PairListFormat.read(table.build(), options, name());
    }

    private static void add(DataFile output, TableBuilder table, Set<String> kinds) {
        Map<String, String> row = new LinkedHashMap<>();
        row.put(
                "from",
                output.name()
                        .replaceFirst("(?i)\\.(txt|log|out|err|fping)$", "")
                        .replaceFirst("^fping[-_.]", ""));
        try (FieldLines lines = new FieldLines(output)) {
            while (lines.next()) {
                Matcher summary = SUMMARY.matcher(lines.text());
                Matcher roundTrips = ROUND_TRIPS.matcher(lines.text());
                if (summary.matches()) {
                    kinds.add("-c");
                    row.put("to", summary.group(1));
                    row.put("min_ms", Objects.toString(summary.group(2), ""));
                    row.put("avg_ms", Objects.toString(summary.group(3), ""));
                    row.put("max_ms", Objects.toString(summary.group(4), ""));
                    table.add(row);
                } else if (roundTrips.matches()) {
                    kinds.add("-C");
                    row.put("to", roundTrips.group(1));
                    for (String roundTrip : roundTrips.group(2).strip().split(" ", -1)) {
                        row.put("rtt_ms", roundTrip);
                        table.add(row);
                    }
                } else if (lines.text().toLowerCase(Locale.ROOT).contains("xmt/rcv")) {
                    throw lines.error(
                            "'" + ErrorWording.excerpt(lines.text()) + "' is not a complete summary of fping");
                }
            }
        }
    }
}
