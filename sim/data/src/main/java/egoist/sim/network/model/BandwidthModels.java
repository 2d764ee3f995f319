package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.sim.data.Quantity;
import egoist.sim.dataset.DataSets;
import egoist.sim.network.BandwidthModel;
import egoist.sim.network.synthetic.SyntheticBandwidth;
import java.util.List;

/**
 * Lists the models of the bandwidth between simulated peers that a scenario file can select by name, with their
 * settings. The bandwidths can be generated at random, constant, or read from a file of measurements.
 */
public final class BandwidthModels {
    private static final List<Parameter> CONSTANT =
            List.of(Parameter.number("mbps", 100.0, 0.001, 2_000_000, "available bandwidth in Mbit/s"));

    private BandwidthModels() {}

    /** Returns a new registry of all bandwidth models; the default comes first. */
    public static Registry<BandwidthModel> registry() {
        return registry(DataSets.ofUser());
    }

    /**
     * Returns a new registry in which the key {@code data} selects from the given data sets.
     */
    public static Registry<BandwidthModel> registry(DataSets sets) {
        MatrixFiles files = new MatrixFiles(sets, Quantity.BANDWIDTH);
        return new Registry<BandwidthModel>("bandwidth model")
                .add(
                        "synthetic",
                        "the minimum of uplink, path and downlink capacity, less cross traffic",
                        SyntheticBandwidth.PARAMETERS,
                        SyntheticBandwidth::new)
                .add("constant", "every path has the same constant bandwidth", CONSTANT, BandwidthModels::constant)
                .add(
                        "matrix",
                        "measured bandwidths from a matrix file with the same nodes as the network",
                        files.withData(MatrixBandwidth.PARAMETERS),
                        parameters -> new MatrixBandwidth(parameters, files));
    }

    private static BandwidthModel constant(Parameters parameters) {
        int kbps = Math.toIntExact(Math.round(parameters.number("mbps") * 1000));
        return (placement, seeds) -> (from, to, atMicros) -> kbps;
    }
}
