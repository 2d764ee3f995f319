package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.data.DataFile;
import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.NetworkDataException;
import egoist.sim.network.Nodes;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.Shuffle;
import egoist.sim.network.synthetic.CoordinatePlacement;
import egoist.sim.network.synthetic.PeerLimit;
import egoist.sim.network.synthetic.QuantileFunctions;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A latency model that places the simulated peers at network coordinates from a file, such as coordinates computed by
 * Vivaldi. The delay between two peers is their Euclidean distance, plus the delay of each peer's access link. These
 * delays satisfy the triangle inequality, so no path through other peers is faster than the direct link.
 */
final class CoordinatesLatency implements LatencyModel {
    static final List<Parameter> PARAMETERS = List.of(
            Parameter.file(
                    "file",
                    null,
                    "a header line, then one line of 1 to 8 comma-separated coordinates per row; plain or gzip"),
            DataSettings.UNIT,
            DataSettings.KIND,
            Parameter.choice(
                    "choose",
                    "random",
                    List.of("random", "first"),
                    "which rows peers are placed on: random ones (different for each seed) or the first ones in"
                            + " order"),
            Parameter.duration(
                    "access",
                    "0us",
                    "0us",
                    "250ms",
                    "median one-way access delay of a peer (heavy-tailed), added at both ends"));

    private static final int MAX_DIMENSIONS = 8;

    private final double[][] rows;
    private final Path file;
    private final boolean random;
    private final long accessMicros;

    CoordinatesLatency(Parameters parameters) {
        this.file = DataSettings.file(parameters, "latency");
        this.rows = read(file, DataSettings.factor(parameters));
        this.random = parameters.choice("choose").equals("random");
        this.accessMicros = parameters.micros("access");
    }

    private static double[][] read(Path file, double factor) {
        try (Table table = new Table(DataFile.of(file))) {
            double[][] rows = new double[64][];
            int count = 0;
            Table.Row header = table.next();
            if (header == null) {
                throw table.wrong("holds only empty lines");
            }
            if (!header.isHeader()) {
                throw header.wrong(0, "'" + header.text(0) + "' was found where the header (x_ms,y_ms) should be");
            }
            if (header.size() > MAX_DIMENSIONS) {
                throw header.wrong(MAX_DIMENSIONS, "more than " + MAX_DIMENSIONS + " coordinates");
            }
            for (Table.Row line = table.next(); line != null; line = table.next()) {
                if (count == PeerLimit.MAX_PEERS) {
                    throw line.wrong("more than " + PeerLimit.MAX_PEERS + " lines of coordinates");
                }
                rows = count == rows.length ? Arrays.copyOf(rows, count * 2) : rows;
                rows[count++] = coordinates(line, header.size(), factor);
            }
            if (count < 2) {
                throw table.wrong("holds " + count + " lines of coordinates after the header; at least 2 are needed");
            }
            return Arrays.copyOf(rows, count);
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
    }

    private static double[] coordinates(Table.Row line, int dimensions, double factor) {
        if (line.size() != dimensions) {
            throw line.wrong("has " + line.size() + " fields, but the header has " + dimensions);
        }
        double[] point = new double[dimensions];
        for (int i = 0; i < dimensions; i++) {
            point[i] = line.number(i) * factor;
            if (!(Math.abs(point[i]) <= 1e9)) {
                throw line.wrong(
                        i,
                        Double.isNaN(point[i])
                                ? "is " + line.text(i) + "; a number is needed here"
                                : "'" + line.text(i) + "' is more than 1000 s away; is the unit right?");
            }
        }
        return point;
    }

    @Override
    public int maxPeers() {
        return rows.length;
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        if (peers > rows.length) {
            throw new RefusalException(file + ": " + peers + " peers do not fit its " + rows.length + " rows");
        }
        SplitMix64 draws = seeds.random("latency");
        int[] order = random
                ? new Shuffle(rows.length).draw(peers, draws)
                : IntStream.range(0, peers).toArray();
        double[][] axes = new double[rows[0].length][peers];
        for (int peer = 0; peer < peers; peer++) {
            for (int axis = 0; axis < axes.length; axis++) {
                axes[axis][peer] = rows[order[peer]][axis];
            }
        }
        int[] access = accessMicros == 0
                ? new int[peers]
                : QuantileFunctions.accessMicros(accessMicros, QuantileFunctions.ACCESS_SPREAD, peers, draws);
        Nodes nodes = new Nodes(Collections.nCopies(rows.length, Place.UNKNOWN), true, peers < rows.length);
        return new CoordinatePlacement(axes, access, order, nodes);
    }
}
