package egoist.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The links between the members of a matrix of round trips, which the simulator compares with other policies.
 *
 * @param members those of {@code /v1/measurements}
 * @param graph the document {@code /v1/graph}
 */
record PresentLinks(JsonNode members, JsonNode graph) {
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
        StringBuilder text = new StringBuilder(HEADER);
        int links = 0;
        for (JsonNode link : graph.path("links")) {
            String from = names.get(link.path("from").asString(""));
            String to = names.get(link.path("to").asString(""));
            if (from != null && to != null && link.has("cost")) {
                text.append(String.format(
                        Locale.ROOT,
                        "%s,%s,%.3f\n",
                        quoted(from),
                        quoted(to),
                        link.path("cost").asLong() / 1000.0));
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
