package egoist.node.cli;

import egoist.io.Csv;
import egoist.io.MemberTable;
import egoist.node.identity.LinkSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Writes two of the CSV files of {@code egoist node measurements}: one with the current links of a real overlay, and
 * one with each member's neighbour selection policy. The simulator reads these files to compare the real overlay with
 * the overlays that other policies would build.
 *
 * @param members the array {@code members} of the API response {@code /v1/measurements}
 * @param graph the API response {@code /v1/graph}
 * @param settings the array {@code members} of the API response {@code /v1/members}
 */
record PresentLinks(JsonNode members, JsonNode graph, JsonNode settings) {
    /**
     * The header of the file of links, which also marks the file as one that this command may replace. The simulator
     * uses the last column where the matrix of round-trip times lacks a value.
     */
    private static final String HEADER = "from,to,announced_delay_ms\n";

    /**
     * Writes each member's policy, unless that would overwrite a user's own file. Returns a line that reports the
     * result.
     */
    String writeMembers(Path file) {
        if (!remove(file, MemberTable.COLUMNS)) {
            return file + " exists already, so the members' policies are not written";
        }
        Set<String> measured = members.valueStream()
                .map(member -> member.path("id").asString(""))
                .collect(Collectors.toSet());
        MeasurementsCommand.write(
                file,
                settings.valueStream()
                        .filter(member -> measured.contains(member.path("id").asString("")))
                        .map(member -> MemberTable.row(member.path("name").asString(""), member))
                        .collect(Collectors.joining("", MemberTable.header(settings), "")));
        return "wrote the members' policies to " + file;
    }

    /** Deletes a file that this command wrote earlier, and returns whether there is none now. */
    private static boolean remove(Path file, String header) {
        try {
            if (Files.exists(file) && Files.readString(file).startsWith(header)) {
                Files.delete(file);
            }
            return !Files.exists(file);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Writes the links, unless that would overwrite a user's own file, or the members' names are ambiguous. Returns a
     * line that reports the result.
     */
    String write(Path file) {
        Map<String, String> names = new HashMap<>();
        members.forEach(member ->
                names.put(member.path("id").asString(""), member.path("name").asString("")));
        if (!remove(file, HEADER)) {
            return file + " exists already, so the present links are not written";
        }
        long distinct = names.values().stream()
                .filter(name -> !name.isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .count();
        if (distinct < names.size()) {
            if (names.values().stream().anyMatch(name -> name.matches("[0-9.]+"))) {
                return "the present links are not written, because the members' names are not distinct; 'egoist sim record' writes them";
            }
            // The simulator takes a number for a row of the matrix, unless a member has it as its name.
            for (int row = 0; row < members.size(); row++) {
                names.put(members.path(row).path("id").asString(""), Integer.toString(row));
            }
        }
        // The graph has only a nominal cost for the links of these members.
        Set<String> withOtherMetric = settings.valueStream()
                .filter(member -> !Set.of("delay", LinkSettings.UNKNOWN)
                        .contains(member.path("metric").asString("delay")))
                .map(member -> member.path("id").asString(""))
                .collect(Collectors.toSet());
        StringBuilder text = new StringBuilder(HEADER);
        int links = 0;
        for (JsonNode link : graph.path("links")) {
            String from = names.get(link.path("from").asString(""));
            String to = names.get(link.path("to").asString(""));
            if (from != null && to != null && link.has("cost")) {
                String delay = withOtherMetric.contains(link.path("from").asString(""))
                        ? ""
                        : String.format(Locale.ROOT, "%.3f", link.path("cost").asLong() / 1000.0);
                text.append(String.join(",", Csv.quoted(from), Csv.quoted(to), delay))
                        .append('\n');
                links++;
            }
        }
        if (links == 0) {
            return "the members have no links yet";
        }
        MeasurementsCommand.write(file, text.toString());
        return "wrote " + links + " present links to " + file;
    }
}
