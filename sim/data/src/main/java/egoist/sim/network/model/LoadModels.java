package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.sim.network.LoadModel;
import egoist.sim.network.synthetic.SyntheticLoad;
import java.util.List;

/**
 * Lists the models of the simulated peers' processor load that a scenario file can select by name, with their settings.
 * The loads can be generated at random, constant, or read from a file of measurements.
 */
public final class LoadModels {
    private static final List<Parameter> CONSTANT =
            List.of(Parameter.number("load", 1.0, 0.001, 60_000, "load of every peer (1 = one busy processor)"));

    private LoadModels() {}

    /** Returns a new registry of all load models; the default comes first. */
    public static Registry<LoadModel> registry() {
        return registry(NodeMatching.BY_NAME);
    }

    /** Returns a new registry whose models match the rows of a file with the network's nodes in the given way. */
    public static Registry<LoadModel> registry(NodeMatching matching) {
        return new Registry<LoadModel>("load model")
                .add(
                        "synthetic",
                        "heavy-tailed loads with bursts, smoothed like a load average",
                        SyntheticLoad.PARAMETERS,
                        SyntheticLoad::new)
                .add("constant", "every peer has the same constant load", CONSTANT, LoadModels::constant)
                .add(
                        "file",
                        "the load of each row of the network, from a file of one number per line",
                        MeasuredLoad.FILE_PARAMETERS,
                        parameters -> MeasuredLoad.file(parameters, matching))
                .add(
                        "matrix-mean",
                        "the load of each row of the network is the mean of its row in a matrix of loads",
                        MeasuredLoad.MATRIX_PARAMETERS,
                        parameters -> MeasuredLoad.matrixMean(parameters, matching))
                .add(
                        "trace",
                        "each peer follows a machine drawn from a file of loads over time",
                        MeasuredLoad.TRACE_PARAMETERS,
                        MeasuredLoad::trace);
    }

    private static LoadModel constant(Parameters parameters) {
        int thousandths = Math.toIntExact(Math.round(parameters.number("load") * 1000));
        return (placement, seeds) -> (peer, atMicros) -> thousandths;
    }
}
