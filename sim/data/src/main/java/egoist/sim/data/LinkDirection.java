package egoist.sim.data;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the attributes in which a link states whether it is one-way, in tables and in graphs. Such a column does not
 * divide the links into kinds, of which a user would have to select one.
 */
public final class LinkDirection {
    private static final Set<String> ONE_WAY = Set.of("directed", "oneway", "unidirectional");
    private static final Set<String> TWO_WAY =
            Set.of("undirected", "bidirectional", "twoway", "bothways", "both", "mutual");

    /** Gephi states the direction as the type of a link. */
    private static final Set<String> HEADINGS = Set.of("type", "direction");

    /** The values of vis.js. */
    private static final Map<String, Boolean> ARROWS = Map.of("to", true, "to,from", false, "from,to", false);

    private LinkDirection() {}

    /** Returns whether an attribute says that its link is directed, or null if it says nothing about that. */
    public static @Nullable Boolean isDirected(String title, String cell) {
        String heading = plain(title);
        if (heading.equals("arrows")) {
            return ARROWS.get(plain(cell));
        }
        if (HEADINGS.contains(heading)) {
            return ofWord(plain(cell));
        }
        Boolean named = ofWord(heading);
        Boolean flag = named == null ? null : truth(cell);
        return flag == null ? null : Boolean.valueOf(flag.equals(named));
    }

    /** Returns what the first such attribute of a link says. */
    public static @Nullable Boolean isDirected(Map<String, String> attributes) {
        return attributes.entrySet().stream()
                .<@Nullable Boolean>map(each -> isDirected(each.getKey(), each.getValue()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a column has directions, and nothing else. */
    public static boolean isStatedBy(String title, List<String> cells) {
        return !cells.stream().allMatch(String::isEmpty)
                && cells.stream().allMatch(cell -> cell.isEmpty() || isDirected(title, cell) != null);
    }

    /** Returns whether an attribute is a flag for two-way links, which only an otherwise directed graph needs. */
    public static boolean marksTwoWay(String title, String cell) {
        return TWO_WAY.contains(plain(title)) && truth(cell) != null;
    }

    private static @Nullable Boolean ofWord(String word) {
        return (ONE_WAY.contains(word) || TWO_WAY.contains(word)) ? Boolean.valueOf(ONE_WAY.contains(word)) : null;
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(" ", "");
    }

    /** Returns the value of a flag, or null if the text is none. */
    public static @Nullable Boolean truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> null;
        };
    }
}
