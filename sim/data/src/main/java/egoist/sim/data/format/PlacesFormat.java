package egoist.sim.data.format;

import egoist.config.ErrorWording;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.data.DataFile;
import egoist.sim.data.DelayKind;
import egoist.sim.data.FileFormat;
import egoist.sim.data.MatrixCleaner;
import egoist.sim.data.Measurements;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Selection;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.data.Table;
import egoist.sim.data.Unit;
import egoist.sim.data.ValueScale;
import egoist.sim.input.DataException;
import egoist.sim.input.Estimate;
import egoist.sim.input.GreatCircle;
import egoist.sim.input.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the places of the nodes in a table or graph, and gives each pair the delay of light in fibre along the
 * great circle. It is never detected, because such a table is more often given by mistake, in place of the measurements
 * that come with it.
 */
public final class PlacesFormat implements FileFormat {
    public static final String ID = "places";

    /** The warning for delays that follow from coordinates. */
    public static final String WARNING =
            "the delays are those of light in fibre along the great circle; measured ones give better results";

    /** Says that all delays are estimates. */
    public static final Estimate ESTIMATE = new Estimate(1, 1, "of the delays are estimated from distances");

    static final String[] LATITUDE = {"lat", "latitude"};
    static final String[] LONGITUDE = {"lon", "lng", "long", "longitude"};

    @Override
    public String id() {
        return ID;
    }

    @Override
    public String name() {
        return "list of places";
    }

    @Override
    public String describes() {
        return "a table with the columns name, lat and lon, or the nodes of a graph; delays follow from the distances; it needs the setting 'format'";
    }

    @Override
    public Set<String> settings() {
        return Set.of("where");
    }

    @Override
    public boolean recognises(DataFile file) {
        return false;
    }

    @Override
    public Measurements read(DataFile file, ReadOptions options) {
        if (options.quantity() != Quantity.LATENCY) {
            throw DataException.in(file.path(), "lists places, from which only delays follow");
        }
        Selection selection = Selection.AUTO.withWhere(options.selection().where());
        GraphFormat graph = GraphFormat.ofLinks(file, Selection.AUTO);
        List<Node> nodes =
                graph == null ? nodes(file, selection) : new GraphFile(graph, file, Selection.AUTO).nodes(selection);
        Measurements.requireSupportedSize(file, nodes.size());
        List<String> unlocated =
                nodes.stream().filter(node -> !node.located()).map(Node::name).toList();
        if (nodes.size() - unlocated.size() < 2) {
            throw DataException.in(file.path(), "has fewer than 2 nodes with a latitude and longitude");
        }
        int[][] delays = IntStream.range(0, nodes.size())
                .mapToObj(from -> IntStream.range(0, nodes.size())
                        .map(to -> from == to ? PathAlgebra.NO_LINK : micros(nodes.get(from), nodes.get(to)))
                        .toArray())
                .toArray(int[][]::new);
        ValueScale scale = ValueScale.written(options, Unit.KILOMETRES, DelayKind.ONE_WAY, "the format");

        List<String> notes = unlocated.isEmpty()
                ? List.of()
                : List.of("these nodes have no location, and so no delays: " + ErrorWording.list(unlocated, 5));
        return new MatrixCleaner(file, scale, delays)
                .measurements(
                        name(),
                        nodes.stream()
                                .map(node -> node.located() ? node : node.asJunction())
                                .toList(),
                        graph == null ? "column of names" : "nodes",
                        notes,
                        List.of(WARNING))
                .withChoices(choices -> choices.withEstimate(ESTIMATE));
    }

    private static int micros(Node from, Node to) {
        double kilometres = GreatCircle.kilometres(from.latitude(), from.longitude(), to.latitude(), to.longitude());
        return Double.isNaN(kilometres) ? PathAlgebra.NO_LINK : GreatCircle.micros(kilometres);
    }

    private static List<Node> nodes(DataFile file, Selection selection) {
        return Node.withoutPlaceholders(
                Records.read(file, selection, cells -> Records.hasHeading(cells, null, LATITUDE), PlacesFormat::nodes));
    }

    private static List<Node> nodes(Records table) {
        List<Integer> texts = table.textColumns();
        int usual = Table.column(table.titles(), "name", "label", "host", "hostname", "site", "city", "node", "id");
        // An unusual heading such as 'server' still names the nodes.
        int name = usual >= 0 || texts.isEmpty() ? usual : texts.get(0);
        int latitude = Table.column(table.titles(), LATITUDE);
        int longitude = Table.column(table.titles(), LONGITUDE);
        if (name < 0 || latitude < 0 || longitude < 0) {
            throw DataException.in(table.file().path(), "needs a header with the columns name, lat and lon");
        }
        table.requireOneKind("where", GroupCheck.ofNodes(table.columns()), List.of());
        int id = Table.column(table.titles(), "id", "node_id", "node");
        List<Node> nodes = new ArrayList<>();
        Set<String> names = new HashSet<>();
        List<DataException> repeated = new ArrayList<>();
        table.forEach(name, row -> row.amount(latitude).isNumber(), row -> {
            if (row.isRemark(name)) {
                return;
            }
            table.requireWidth(row);
            Node node = new Node(
                    SpreadsheetText.read(row.text(name)),
                    degrees(row, latitude, 90),
                    degrees(row, longitude, 180),
                    id < 0 || id == name ? "" : SpreadsheetText.read(row.text(id)));
            if (node.name().isEmpty() || !names.add(node.name())) {
                repeated.add(row.wrong(name, "each place needs a name or an id of its own"));
            }
            nodes.add(node.withOtherNames(
                    texts.stream().map(row::text).map(SpreadsheetText::read).toList()));
            Measurements.requireSupportedSize(table.file(), nodes.size());
        });
        // Tables of links often refer to the ids, as Gephi's do.
        if (identifies(Node::id, nodes)) {
            return Node.uniquelyNamed(table.file().path(), nodes);
        }
        Function<Node, String> unique = Stream.<Function<Node, String>>concat(
                        Stream.of(Node::name),
                        IntStream.range(0, texts.size()).mapToObj(column -> node -> node.otherName(column)))
                .filter(cell -> identifies(cell, nodes))
                .findFirst()
                .orElseThrow(() -> repeated.get(0));
        return nodes.stream()
                .map(node -> node.withName(unique.apply(node)).withId(""))
                .toList();
    }

    /** A column with gaps or repetitions identifies nothing. */
    private static boolean identifies(Function<Node, String> cell, List<Node> nodes) {
        return nodes.stream()
                        .map(cell)
                        .filter(Predicate.not(String::isEmpty))
                        .distinct()
                        .count()
                == nodes.size();
    }

    static double degrees(Table.Row row, int column, int most) {
        double degrees = row.number(column);
        if (Math.abs(degrees) > most) {
            throw row.wrong(column, "must be -" + most + " to " + most + " degrees, not '" + row.text(column) + "'");
        }
        return degrees;
    }
}
