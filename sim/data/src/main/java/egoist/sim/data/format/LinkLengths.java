package egoist.sim.data.format;

import egoist.sim.data.Heading;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Unit;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the column or edge attribute that gives the lengths of physical links in kilometres. If a topology file has no
 * delays, they can be computed from these lengths.
 */
final class LinkLengths {
    private static final Set<String> KILOMETRES = Set.of("km", "kms", "kilometres", "kilometers");
    private static final Set<String> LENGTH = Set.of("length", "len", "distance", "dist");
    private static final Set<String> OTHER_UNITS =
            Set.of("m", "metre", "metres", "meter", "meters", "mi", "mile", "miles", "nmi", "ft", "feet");

    /** The end of an error message, and the settings that it proposes. */
    record Advice(String text, Map<String, String> settings) {
        static final Advice NONE = new Advice("", Map.of());
    }

    private LinkLengths() {}

    /** Returns whether a heading says that its values are in km. A rate such as {@code cost_per_km} does not. */
    static boolean areKilometres(Heading heading) {
        return heading.unit() == null
                && heading.hasAny(KILOMETRES)
                && !heading.words().contains("per");
    }

    /** Returns the columns whose headings or cells, or the setting {@code unit}, show them to be lengths in km. */
    static List<Column> among(List<Column> columns, ReadOptions options) {
        boolean bySetting = options.unit() == Unit.KILOMETRES;
        return columns.stream()
                .filter(column -> options.quantity() == Quantity.LATENCY && column.isNumeric())
                .filter(column -> areKilometres(column.heading)
                        || column.cellUnit() == Unit.KILOMETRES
                        || (bySetting && mayBeKilometres(column)))
                .toList();
    }

    private static boolean mayBeKilometres(Column column) {
        return column.heading.hasAny(LENGTH) && !column.heading.hasAny(OTHER_UNITS);
    }

    /**
     * Returns advice to append to an error message, which says how to use the lengths among the columns; empty if there
     * are none.
     */
    static Advice advice(List<Column> columns, ReadOptions options, boolean isTopology) {
        boolean inKilometres = !among(columns, options).isEmpty();
        List<Column> lengths = columns.stream()
                .filter(column -> options.quantity() == Quantity.LATENCY && column.heading.hasAny(LENGTH))
                .toList();
        if (inKilometres) {
            return new Advice("; if the rows are physical links, set 'paths: best'", Map.of("paths", "best"));
        }
        if (lengths.isEmpty()) {
            return Advice.NONE;
        }
        if (lengths.stream().noneMatch(column -> column.isNumeric() && mayBeKilometres(column))) {
            return new Advice(
                    "; if these are physical links, convert their lengths to km, under the heading 'length_km'",
                    Map.of());
        }
        return new Advice(
                "; if these are physical links with lengths in km, set 'unit: km'"
                        + (isTopology ? "" : " and 'paths: best'"),
                isTopology ? Map.of("unit", "km") : Map.of("unit", "km", "paths", "best"));
    }
}
