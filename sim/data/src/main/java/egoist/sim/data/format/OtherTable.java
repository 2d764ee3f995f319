package egoist.sim.data.format;

import egoist.sim.data.DataFile;
import egoist.sim.data.EndRole;
import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes two kinds of table that a user may supply by mistake in place of network measurements: a log of when nodes
 * were online, and a list of node names and locations. Both often come with published measurements. Recognizing them
 * allows an error message that says what the file really is.
 */
public enum OtherTable {
    /** A table of the sessions during which nodes were online. */
    SESSIONS(
            "records when nodes were present, so it is not a network; use it in a scenario as 'churn: {model: trace, file: ...}'"),

    /** A table of the names and locations of nodes. */
    PLACES(
            "lists names and places of nodes, but no measurements between them; for delays by distance, set 'format: places'");

    private static final String BEGINNING = "up|up_m?s|start|start_m?s|begin|join|login|event_start(_time)?";
    private static final String END = "down|down_m?s|end|end_m?s|stop|leave|logout|event_(stop|end)(_time)?";
    private static final String PEERSIM = "\\S+[\\s,;][01][\\s,;]\\d{9,14}[\\s,;][+-]?\\d{1,2}[\\s,;].*";

    /**
     * The number of lines that are examined to classify a file. A file with a line longer than
     * {@link #MAX_LINE_LENGTH} is assumed to be a matrix.
     */
    private static final int RECOGNITION_LINES = 20;

    private static final int MAX_LINE_LENGTH = 10_000;

    private final String description;

    OtherTable(String description) {
        this.description = description;
    }

    /**
     * Returns which kind of accompanying table a file is, judging by its header; null if the file may hold
     * measurements of a network.
     */
    public static @Nullable OtherTable of(DataFile file) {
        if (file.beginning().isBlank()) {
            return null;
        }
        List<String> lines = file.beginning().lines().limit(RECOGNITION_LINES).toList();
        if (lines.stream().anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
            return null;
        }
        if (!lines.isEmpty() && lines.get(0).matches(PEERSIM)) {
            return SESSIONS;
        }
        Table.Row header;
        try (Table table = Table.ofUnevenLines(file)) {
            header = table.next();
        } catch (DataException e) {
            return null;
        }
        if (header == null || EndRole.namesBothEnds(header.cells(), EndRole.NUMBERED)) {
            return null;
        }
        if (header.column("first_online") >= 0 || (has(header.cells(), BEGINNING) && has(header.cells(), END))) {
            return SESSIONS;
        }
        boolean places = header.column("lat", "latitude") >= 0 && header.column("lon", "lng", "longitude") >= 0;
        boolean labels = header.size() < 6 && header.column("index") == 0 && header.column("name", "site") > 0;
        return places || labels ? PLACES : null;
    }

    private static boolean has(List<String> names, String pattern) {
        return names.stream().anyMatch(name -> name.toLowerCase(Locale.ROOT).matches(pattern));
    }

    DataException rejection(DataFile file) {
        return DataException.in(file.path(), description)
                .proposing(this == PLACES ? Map.of("format", PlacesFormat.ID) : Map.of());
    }
}
