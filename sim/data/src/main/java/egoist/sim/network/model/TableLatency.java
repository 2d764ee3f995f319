package egoist.sim.network.model;

import egoist.protocol.parameter.RefusalException;
import egoist.sim.data.FileSummary;
import egoist.sim.data.format.PeerFile;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.LinkedPairs;
import egoist.sim.network.Nodes;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.random.SeedStreams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A latency model that puts each peer of a user's table on the node of a matrix of delays that its row names, such as
 * its country. Any number of peers may share a node, and each has an access delay that depends on the seed.
 *
 * @param rows the row of the matrix for each peer
 * @param nodes one for each peer, by which other files and results name it
 */
public record TableLatency(MatrixLatency matrix, int[] rows, Nodes nodes, FileSummary summary)
        implements LatencyModel, LinkedPairs {

    /**
     * Returns the model that places the peers of a table on the network of another model.
     *
     * @throws RefusalException if the table does not say where on that network each peer is
     */
    public static LatencyModel of(PeerFile table, LatencyModel delays) {
        if (delays instanceof MatrixLatency matrix) {
            return on(matrix, table);
        }
        if (DistanceLatency.WITHOUT_TABLE.equals(delays)) {
            return DistanceLatency.of(table);
        }
        throw DataException.in(
                table.path(),
                "this latency model would place its peers at random; name a file of delays between their places in"
                        + " 'network.latency', or remove that key to use their coordinates");
    }

    private static TableLatency on(MatrixLatency matrix, PeerFile table) {
        PeerResolver sites = matrix.everyNode();
        Map<String, Integer> found = new HashMap<>();
        ToIntFunction<String> row = cell -> found.computeIfAbsent(cell, any -> row(cell, sites, table.selectsPlaces()));
        PeerFile.Places column = table.places(
                cell -> row.applyAsInt(cell) >= 0,
                sites.nodes().places().stream()
                        .map(Place::name)
                        .filter(name -> !name.isEmpty())
                        .toList());
        int[] rows = column.cells().stream().mapToInt(row).toArray();
        List<Place> places = new ArrayList<>();
        double[] perPlace = new double[sites.count()];
        for (int peer = 0; peer < rows.length; peer++) {
            places.add(place(table.nodes().get(peer), sites.place(rows[peer]), rows[peer]));
            perPlace[rows[peer]]++;
        }
        double[] used = IntStream.of(rows)
                .distinct()
                .mapToDouble(site -> perPlace[site])
                .toArray();
        return new TableLatency(
                matrix,
                rows,
                new Nodes(places, true, false, table.nodes(), Set.of()),
                new FileSummary(table.path(), table.summary(used, "the column '" + column.column() + "'")));
    }

    /**
     * Returns the row of the matrix that a cell names, or -1. Most columns of numbers would pass for rows or ids, so
     * those count only in a column that the user has selected.
     */
    private static int row(String cell, PeerResolver sites, boolean selected) {
        boolean isPlace = (PeerResolver.number(cell) >= 0 && !selected)
                ? sites.isName(cell)
                : !sites.hasNames() || sites.isNameOrId(cell);
        int[] rows = isPlace ? sites.peers(cell, NumberMeaning.NODES) : new int[0];
        return rows.length == 1 ? rows[0] : -1;
    }

    private static Place place(Node peer, Place site, int row) {
        String name = site.name().isEmpty() ? Integer.toString(row) : site.name();
        return peer.located()
                ? new Place(peer.name(), peer.latitude(), peer.longitude(), name)
                : new Place(peer.name(), site.latitudeDegrees(), site.longitudeDegrees(), name);
    }

    @Override
    public int maxPeers() {
        return rows.length;
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        // A table has one size, so a caller that asks for fewer peers gets them all.
        return new TablePlacement(matrix.placeOn(rows, seeds), nodes);
    }

    @Override
    public LatencyModel linking(List<Link> links, int linked) {
        List<Link> betweenSites = links.stream()
                .filter(link -> rows[link.from()] != rows[link.to()])
                .map(link -> new Link(rows[link.from()], rows[link.to()], link.micros()))
                .toList();
        MatrixLatency filled = matrix.linking(betweenSites, linked);
        return filled.equals(matrix) ? this : new TableLatency(filled, rows, nodes, summary);
    }

    @Override
    public long lastsMicros() {
        return matrix.lastsMicros();
    }

    @Override
    public List<FileSummary> data() {
        return Stream.concat(matrix.data().stream(), Stream.of(summary)).toList();
    }
}
