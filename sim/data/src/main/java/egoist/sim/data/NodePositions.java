package egoist.sim.data;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes the geographic locations of a graph's nodes from the attribute {@code pos}, in which NetworkX keeps the x and y
 * coordinates for drawing. On a map, x is the longitude and y the latitude. If the values look like an arbitrary
 * drawing layout rather than degrees, they are not used.
 */
public final class NodePositions {
    public static final String ATTRIBUTE = "pos";

    private final Map<Integer, double[]> byRow = new TreeMap<>();

    /** @param text two numbers with a comma between them, perhaps in parentheses; anything else is no position */
    public void add(int row, String text) {
        double[] numbers = Stream.of(text.replaceAll("[()]", "").split(",", -1))
                .mapToDouble(number -> Amount.of(number).number())
                .toArray();
        if (numbers.length == 2) {
            byRow.put(row, numbers);
        }
    }

    /**
     * Sets the locations of the nodes, unless the positions cannot be degrees. NetworkX scales its layouts to the
     * square from -1 to 1, where the earth has only sea.
     *
     * @return a text to append to an error message, which says why the positions were not used; empty if they were, or
     *     there are none
     */
    public String locate(Topology topology) {
        if (byRow.isEmpty()) {
            return "";
        }
        if (!areWithin(180, 90) || areWithin(1.001, 1.001)) {
            return "; 'pos' is not [longitude, latitude] in degrees";
        }
        byRow.forEach((row, position) -> topology.locate(row, position[1], position[0]));
        topology.note("'pos' is read as [longitude, latitude]");
        return "";
    }

    private boolean areWithin(double x, double y) {
        return byRow.values().stream().allMatch(position -> Math.abs(position[0]) <= x && Math.abs(position[1]) <= y);
    }
}
