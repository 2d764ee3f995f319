package egoist.sim.network.model;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.data.FileSummary;
import egoist.sim.dataset.DataSet;
import egoist.sim.input.DataException;
import egoist.sim.input.NumberMeaning;
import egoist.sim.network.BandwidthModel;
import egoist.sim.network.BandwidthModel.Bandwidths;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.NameMatch;
import egoist.sim.network.NetworkDataException;
import egoist.sim.network.NodeValues;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Placement;
import egoist.sim.network.RowPairs;
import egoist.sim.random.SeedStreams;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A bandwidth model that takes the bandwidths between simulated peers from a matrix of measurements. The matrix must
 * cover the hosts on which the peers are placed; see {@link NodeValues}. If the peers choose their links by bandwidth, a
 * pair without a measurement cannot be linked.
 */
final class MatrixBandwidth implements BandwidthModel, NameMatch.Source {
    static final List<Parameter> PARAMETERS = DataSettings.join(
            List.of(Parameter.file(
                    "file", null, "square matrix of bandwidths, with the same nodes as the network; plain or gzip")),
            DataSettings.BANDWIDTH,
            List.of(NameMatch.ASSIGN));

    private final Matrix matrix;

    /** The name of the public data set that the matrix comes from; empty if the matrix comes from a user's file. */
    private final String dataSet;

    private final NodeValues nodes;

    MatrixBandwidth(Parameters parameters, MatrixFiles files) {
        this.matrix = files.matrix(parameters, "bandwidth");
        this.dataSet = files.dataSet(parameters).map(DataSet::name).orElse("");
        // The public sets of delays and bandwidths share most of their nodes, but not all.
        String assign = parameters
                .withDefaults(dataSet.isEmpty() ? Map.of() : Map.of("assign", NameMatch.BY_NAME))
                .choice("assign");
        this.nodes = new NodeValues(
                matrix.file(), "bandwidths", NodeMatching.BY_NAME.names(matrix.nodes()), matrix.size(), assign);
    }

    @Override
    public LatencyModel restrict(LatencyModel latency) {
        if (!(latency instanceof MatrixLatency measured) || NameMatch.RANDOM.equals(nodes.assign())) {
            return latency;
        }
        // A file that does not fit is refused when the peers are placed.
        PeerResolver rows = measured.everyNode();
        return nodes.match(rows)
                .map(match -> measured.restrictedTo(
                        rows.entries(nodes.names().stream().filter(match::finds).toList(), NumberMeaning.NODES, false)))
                .orElse(measured);
    }

    @Override
    public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
        return dataSet.isEmpty() ? nodes.match(peers) : Optional.empty();
    }

    @Override
    public List<FileSummary> data() {
        return matrix.summary();
    }

    @Override
    public Bandwidths start(Placement placement, SeedStreams seeds) {
        int[] rows = rows(placement, seeds);
        long missing = RowPairs.count(rows, matrix.size(), (a, b) -> matrix.value(a, b) == PathAlgebra.NO_LINK);
        return new Running(matrix, rows, notes(rows.length, missing));
    }

    private int[] rows(Placement placement, SeedStreams seeds) {
        try {
            return nodes.entries(PeerResolver.of(placement, placement.peers()), seeds);
        } catch (DataException e) {
            throw dataSet.isEmpty()
                    ? new NetworkDataException(e)
                    : new NetworkDataException("data set '" + dataSet + "' has no bandwidths for some nodes of the"
                            + " network; use latencies of the same nodes, or --set network.bandwidth=synthetic");
        }
    }

    private List<String> notes(long peers, long missing) {
        return missing == 0
                ? List.of()
                : List.of(String.format(
                        Locale.ROOT,
                        "%s: %d of %d links between the peers chosen have no measured bandwidth and cannot be chosen",
                        matrix.file().getFileName(),
                        missing,
                        peers * (peers - 1)));
    }

    /** The bandwidths between the peers of one generated network. */
    private record Running(Matrix matrix, int[] rows, List<String> notes) implements Bandwidths {
        @Override
        public int kbps(int from, int to, long atMicros) {
            return matrix.value(rows[from], rows[to]);
        }
    }
}
