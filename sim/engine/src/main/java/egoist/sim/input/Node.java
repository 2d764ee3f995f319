package egoist.sim.input;

import egoist.config.ErrorWording;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A host, router or site that appears in a file of network measurements, with its name and geographic location.
 *
 * @param name as written in the file; empty if it has none
 * @param latitude degrees, north positive; NaN if unknown
 * @param longitude degrees, east positive; NaN if unknown
 * @param id the id by which links refer to a node of a graph or of a list of places; empty if it has none
 * @param otherNames the node's cell in each column or attribute of text, any of which other files may use as its name
 * @param junction whether the file gives the node no delays only because it has no location, so that paths still pass
 *     through it
 */
public record Node(
        String name, double latitude, double longitude, String id, List<String> otherNames, boolean junction) {
    private static final Pattern SPACES = Pattern.compile("\\s+");

    public Node(String name, double latitude, double longitude, String id) {
        this(name, latitude, longitude, id, List.of(), false);
    }

    /** Creates a node without an id. */
    public Node(String name, double latitude, double longitude) {
        this(name, latitude, longitude, "");
    }

    /** Creates a node without a location. */
    public static Node named(String name) {
        return new Node(name, Double.NaN, Double.NaN);
    }

    /**
     * Returns the nodes of a graph with unique names. A node without a label is named by its id, and the id is appended
     * to a label that several nodes have.
     *
     * @throws DataException if two nodes have the same id
     */
    public static List<Node> uniquelyNamed(Path file, List<Node> nodes) {
        Set<String> ids = new HashSet<>();
        Map<String, Integer> uses = new HashMap<>();
        for (Node node : nodes) {
            if (!ids.add(node.id)) {
                throw DataException.in(file, "two nodes have the id '" + ErrorWording.excerpt(node.id) + "'");
            }
            uses.merge(node.name.isEmpty() ? node.id : node.name, 1, Integer::sum);
        }
        return nodes.stream()
                .map(node -> node.withName(
                        node.name.isEmpty()
                                ? node.id
                                : uses.getOrDefault(node.name, 0) > 1 ? node.name + node.suffix() : node.name))
                .toList();
    }

    /** Returns the form in which names are compared: lower case, normalized Unicode and single plain spaces. */
    public static String key(String name) {
        return SPACES.matcher(Normalizer.normalize(name, Normalizer.Form.NFKC).strip())
                .replaceAll(" ")
                .toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the nodes without the place 0, 0, which lies in the sea and stands for an unknown one in maps and in GeoIP
     * data. It is kept if another node lies on the equator or on the prime meridian, as in a made-up network.
     */
    public static List<Node> withoutPlaceholders(List<Node> nodes) {
        boolean madeUp = nodes.stream().anyMatch(node -> (node.latitude == 0) != (node.longitude == 0));
        return nodes.stream()
                .map(node -> !madeUp && node.latitude == 0 ? node.at(Double.NaN, Double.NaN) : node)
                .toList();
    }

    private String suffix() {
        return " (" + id + ")";
    }

    public Node withName(String other) {
        return new Node(other, latitude, longitude, id, otherNames, junction);
    }

    public Node withId(String other) {
        return new Node(name, latitude, longitude, other, otherNames, junction);
    }

    public Node withOtherNames(List<String> cells) {
        return new Node(name, latitude, longitude, id, cells, junction);
    }

    public Node at(double north, double east) {
        return new Node(name, north, east, id, otherNames, junction);
    }

    public Node asJunction() {
        return new Node(name, latitude, longitude, id, otherNames, true);
    }

    /** Returns one of {@link #otherNames}; empty if the node has fewer. */
    public String otherName(int column) {
        return column < otherNames.size() ? otherNames.get(column) : "";
    }

    /** Returns the name without the id that makes it unique. */
    public String label() {
        return name.endsWith(suffix()) ? name.substring(0, name.length() - suffix().length()) : name;
    }

    /** Returns whether the latitude and longitude are known. */
    public boolean located() {
        return !Double.isNaN(latitude) && !Double.isNaN(longitude);
    }
}
