package egoist.sim.data;

import egoist.sim.input.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Adds names and geographic locations to the nodes of a measurement matrix, from an optional CSV file in the same
 * folder. In that file, the column {@code index} gives a row number of the matrix, counted from 0. Another column gives
 * the node's name, and the optional columns {@code lat} and {@code lon} give its location.
 *
 * <p>For the matrix {@code a-b-c.csv.gz}, the names are read from {@code a-b-c.nodes.csv}. If that file does not exist,
 * {@code a-b.nodes.csv} and {@code a.nodes.csv} are tried, so that several matrices can share one file. A shared file
 * is used only if it lists every node.
 */
public final class NodeLabels {
    /** Matches the end of a matrix's file name that the name of its labels leaves out. */
    public static final String EXTENSION = "(?i)(\\.(csv|tsv|txt))?(\\.gz)?$";

    private static final Node NONE = Node.named("");
    private static final String INDEX = "index";

    /** The maximum number of rows that may precede the table's header. */
    private static final int MAX_TITLE_ROWS = 10;

    private NodeLabels() {}

    /**
     * Returns the network with the node names and locations from the label file in the same folder. Nodes that the
     * label file does not list keep their names.
     */
    public static Measurements apply(DataFile file, Measurements read) {
        Path name = file.path().getFileName();
        String stem = name == null ? "" : name.toString().replaceFirst(EXTENSION, "");
        boolean own = true;
        while (!stem.isEmpty()) {
            Path labels = file.path().resolveSibling(stem + ".nodes.csv");
            List<Node> nodes = Files.isRegularFile(labels) ? read(labels, read.size(), own) : null;
            if (nodes != null) {
                return named(read, nodes, labels);
            }
            own = false;
            stem = stem.contains("-") ? stem.substring(0, stem.lastIndexOf('-')) : "";
        }
        return read;
    }

    private static Measurements named(Measurements read, List<Node> labels, Path source) {
        List<Node> nodes = new ArrayList<>();
        for (int row = 0; row < read.size(); row++) {
            Node label = labels.get(row);
            Node own = read.nodes().get(row);
            nodes.add(label.name().isEmpty() ? own : labelled(own, label));
        }
        return new Measurements(
                nodes, read.values(), read.summary().withNames("file " + source.getFileName()), read.diagonal());
    }

    /** The node is still found by the names that the measurements give it. */
    private static Node labelled(Node own, Node label) {
        List<String> others = new ArrayList<>(label.otherNames());
        others.addAll(own.otherNames());
        if (!own.name().isEmpty() && !own.name().equals(label.name())) {
            others.add(own.name());
        }
        return label.withId(own.id()).withOtherNames(others);
    }

    /**
     * Reads a label file and returns the node name and location for each row of the matrix. Returns null if the file
     * describes another network.
     *
     * @param own whether the label file is named after this very matrix file, rather than shared by several; if so,
     *     labels that do not fit the matrix are an error
     */
    private static @Nullable List<Node> read(Path labels, int rows, boolean own) {
        List<Node> nodes = new ArrayList<>(Collections.nCopies(rows, NONE));
        try (Table table = new Table(DataFile.of(labels))) {
            Table.Row first = table.next();
            Table.Row header = first;
            for (int title = 0; header != null && header.column(INDEX) < 0 && title < MAX_TITLE_ROWS; title++) {
                header = table.next();
            }
            if (first == null || header == null || header.column(INDEX) < 0) {
                throw table.wrong("has no column index, only " + (first == null ? "empty lines" : first.cells()));
            }
            int index = header.column(INDEX);
            int latitude = header.column("lat", "latitude");
            int longitude = header.column("lon", "lng", "longitude");
            int name = name(header, index, latitude, longitude);
            List<String> titles = header.cells();
            List<Integer> others = IntStream.range(0, titles.size())
                    .filter(column -> !titles.get(column).isEmpty())
                    .filter(column -> column != index && column != name && column != latitude && column != longitude)
                    .boxed()
                    .toList();
            int lines = 0;
            for (Table.Row line = table.next(); line != null; line = table.next()) {
                if (line.isRemark(index)) {
                    continue;
                }
                String row = line.text(index).replaceFirst("\\.0*$", "");
                if (!row.matches("[0-9]{1,9}") || Integer.parseInt(row) >= rows) {
                    if (own) {
                        throw line.wrong(
                                "column 'index' must be a row number 0 to " + (rows - 1) + ", not '" + row + "'");
                    }
                    return null;
                }
                nodes.set(
                        Integer.parseInt(row),
                        new Node(
                                        SpreadsheetText.read(line.text(name)),
                                        latitude < 0
                                                ? Double.NaN
                                                : line.amount(latitude).number(),
                                        longitude < 0
                                                ? Double.NaN
                                                : line.amount(longitude).number())
                                .withOtherNames(others.stream()
                                        .map(line::text)
                                        .map(cell -> Amount.of(cell).isNumber() ? "" : SpreadsheetText.read(cell))
                                        .toList()));
                lines++;
            }
            return own || lines == rows ? nodes : null;
        }
    }

    /**
     * Returns the column of names: one with a heading such as "name", or else the first that is neither the index nor
     * a coordinate.
     */
    private static int name(Table.Row header, int index, int latitude, int longitude) {
        int called = header.column("name", "label", "site", "city", "host", "node");
        int column = 0;
        while (column == index || column == latitude || column == longitude) {
            column++;
        }
        return called < 0 ? column : called;
    }
}
