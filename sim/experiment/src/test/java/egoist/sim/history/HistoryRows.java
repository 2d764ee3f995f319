package egoist.sim.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** Reads {@code history.csv.gz} as a user would, and checks that its events can follow each other. */
public record HistoryRows(List<Row> rows) {
    /** @param simulation the fields that identify the simulation, with commas between them */
    public record Row(String simulation, double time, String event, int peer, int other, String cause) {}

    public static String text(Path results) throws IOException {
        try (InputStream bytes = Files.newInputStream(results.resolve("history.csv.gz"));
                InputStream in = new GZIPInputStream(bytes)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    public static HistoryRows in(Path results) throws IOException {
        return new HistoryRows(text(results)
                .lines()
                .skip(1)
                .map(line -> {
                    List<String> all = List.of(line.split(",", -1));
                    List<String> own = all.subList(all.size() - 5, all.size());
                    return new Row(
                            String.join(",", all.subList(0, all.size() - 5)),
                            Double.parseDouble(own.get(0)),
                            own.get(1),
                            Integer.parseInt(own.get(2)),
                            own.get(3).isEmpty() ? -1 : Integer.parseInt(own.get(3)),
                            own.get(4));
                })
                .toList());
    }

    /** Returns the events of the simulations whose fields start with a text. */
    public HistoryRows of(String simulation) {
        return new HistoryRows(rows.stream()
                .filter(row -> row.simulation.startsWith(simulation))
                .toList());
    }

    /** Returns each event and cause that occurs, as in {@code close:crash}. */
    public Set<String> kinds() {
        return rows.stream().map(row -> row.event + ":" + row.cause).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Counts the events of a kind after one time and up to another. */
    public long count(String event, double after, double until) {
        return rows.stream()
                .filter(row -> row.event.equals(event) && row.time > after && row.time <= until)
                .count();
    }

    /** Replays the events of one simulation up to a time, and returns when each open link was opened. */
    public Map<List<Integer>, Double> links(double until) {
        Set<Integer> online = new HashSet<>();
        Map<List<Integer>, Double> links = new HashMap<>();
        double last = 0;
        for (Row row : rows.stream().takeWhile(each -> each.time <= until).toList()) {
            List<Integer> link = List.of(row.peer, row.other);
            boolean possible = switch (row.event) {
                case "join" -> online.add(row.peer);
                case "leave" ->
                    online.remove(row.peer) && links.keySet().stream().noneMatch(open -> open.get(0) == row.peer);
                case "open" -> online.contains(row.peer) && links.put(link, row.time) == null;
                case "close" -> links.remove(link) != null;
                default -> row.event.equals("refuse") && online.contains(row.peer);
            };
            assertTrue(possible && row.time >= last, row::toString);
            last = row.time;
        }
        return links;
    }

    /** Asserts that the events of every simulation of a run without axes end in its rows of {@code wirings.csv}. */
    public static void assertReplays(Path results) throws IOException {
        Map<String, Set<List<Integer>>> expected = new TreeMap<>();
        Files.readAllLines(results.resolve("wirings.csv")).stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .forEach(row -> expected.computeIfAbsent(
                                String.join(",", row[0], row[1], row[7], row[8], row[2]), simulation -> new HashSet<>())
                        .add(List.of(Integer.valueOf(row[3]), Integer.valueOf(row[4]))));
        assertFalse(expected.isEmpty());
        HistoryRows all = in(results);
        assertEquals(expected.keySet(), all.rows.stream().map(Row::simulation).collect(Collectors.toSet()));
        expected.forEach((simulation, links) ->
                assertEquals(links, all.of(simulation).links(Double.MAX_VALUE).keySet(), simulation));
    }
}
