package egoist.node.cli;

import egoist.node.internal.LinkSettings;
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
 * The links between the members of a matrix of round trips, which the simulator compares with other policies.
 *
 * @param members those of {@code /v1/measurements}
 * @param graph the document {@code /v1/graph}
 * @param settings the members of {@code /v1/members}
 */
record PresentLinks(JsonNode members, JsonNode graph, JsonNode settings) {
    /** The last column has no use in the simulator. It marks the file as one that may be replaced. */
    private static final String HEADER = "from,to,announced_delay_ms\n";

    /** Writes the links, unless the file is the user's or names are ambiguous, and returns a line that says so. */
    String write(Path file) {
        Map<String, String> names = new HashMap<>();
        members.forEach(member ->
                names.put(member.path("id").asString(""), member.path("name").asString("")));
        try {
            if (Files.exists(file) && !Files.readString(file).startsWith(HEADER)) {
                return file + " exists already, so the present links are not written";
            }
            Files.deleteIfExists(file);
        } catch (IOException e) {
            return file + " exists already and cannot be replaced, so the present links are not written";
        }
        long distinct = names.values().stream()
                .filter(name -> !name.isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .count();
        if (distinct < names.size()) {
            return "the present links are not written, because the members' names are not distinct; 'egoist sim record' writes them";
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
                text.append(String.join(",", quoted(from), quoted(to), delay)).append('\n');
                links++;
            }
        }
        if (links == 0) {
            return "the members have no links yet";
        }
        MeasurementsCommand.write(file, text.toString());
        return "wrote " + links + " present links to " + file;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
