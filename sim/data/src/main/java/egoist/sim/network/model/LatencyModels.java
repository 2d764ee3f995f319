package egoist.sim.network.model;

import egoist.protocol.parameter.Registry;
import egoist.sim.data.Quantity;
import egoist.sim.dataset.DataSets;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.synthetic.EuclideanLatency;
import egoist.sim.network.synthetic.GeographicLatency;

/**
 * Lists the latency models that a scenario file can select by name, with their settings. A latency model determines the
 * delays between the simulated peers, either from measurements or from a generated network.
 */
public final class LatencyModels {
    private LatencyModels() {}

    /** Returns a new registry of all latency models; the default comes first. */
    public static Registry<LatencyModel> registry() {
        return registry(DataSets.ofUser());
    }

    /**
     * Returns a new registry in which the key {@code data} selects from the given data sets.
     */
    public static Registry<LatencyModel> registry(DataSets sets) {
        return registry(sets, NodeMatching.BY_NAME);
    }

    /** Returns a new registry that also matches the nodes of snapshots in the given way. */
    public static Registry<LatencyModel> registry(DataSets sets, NodeMatching matching) {
        MatrixFiles files = new MatrixFiles(sets, Quantity.LATENCY);
        return new Registry<LatencyModel>("latency model")
                .add(
                        "geographic",
                        "peers in real cities; great-circle delay with realistic route inflation, detours and"
                                + " access links",
                        GeographicLatency.PARAMETERS,
                        GeographicLatency::new)
                .add(
                        "matrix",
                        "measured delays: peers are placed on the nodes of a matrix file",
                        files.withData(MatrixLatency.PARAMETERS),
                        parameters -> MatrixLatency.matrix(parameters, files))
                .add(
                        "snapshots",
                        "measured delays that change: a series of matrix files of the same nodes",
                        files.withData(MatrixLatency.SNAPSHOT_PARAMETERS),
                        parameters -> MatrixLatency.snapshots(parameters, files, matching))
                .add(
                        "coordinates",
                        "peers at the coordinates of a network embedding; delay is distance",
                        CoordinatesLatency.PARAMETERS,
                        CoordinatesLatency::new)
                .add(
                        "transit-stub",
                        "a generated network of backbones with stub networks; delay is the shortest path",
                        RouterTopologies.TRANSIT_STUB,
                        RouterTopologies::transitStub)
                .add(
                        "barabasi-albert",
                        "a generated network grown by preferential attachment; delay is the shortest path",
                        RouterTopologies.BARABASI_ALBERT,
                        RouterTopologies::barabasiAlbert)
                .add(
                        "euclidean",
                        "peers drawn uniformly in a square; delay is distance",
                        EuclideanLatency.PARAMETERS,
                        EuclideanLatency::new);
    }
}
