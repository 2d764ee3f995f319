package egoist.sim.network.model;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.dataset.DataSet;
import egoist.sim.dataset.DataSets;
import egoist.sim.network.NetworkDataException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Loads the matrices of measured delays or bandwidths that a scenario asks for. They come from the user's own file if
 * the setting {@code file} is given. Otherwise they come from the public data set that the setting {@code data} names,
 * which is downloaded if necessary.
 */
final class MatrixFiles {
    private static final String NONE = "none";

    private final DataSets sets;
    private final Quantity quantity;

    /**
     * A cache of the matrices read so far. A sweep creates new models for each combination of swept values, and the
     * cache lets those models share one copy of each matrix.
     */
    private final Map<Reading, Matrix> known = new ConcurrentHashMap<>();

    private record Reading(DataSet.RemoteFile file, ReadOptions settings) {}

    MatrixFiles(DataSets sets, Quantity quantity) {
        this.sets = sets;
        this.quantity = quantity;
    }

    /**
     * Returns a model's parameters with the parameter {@code data} (the name of a public data set) inserted after the
     * first parameter, {@code file}.
     */
    List<Parameter> withData(List<Parameter> parameters) {
        Stream<String> names =
                sets.all().stream().filter(set -> set.quantity() == quantity).map(DataSet::name);
        List<Parameter> all = new ArrayList<>(parameters);
        all.add(
                1,
                Parameter.choice(
                        "data",
                        NONE,
                        Stream.concat(Stream.of(NONE), names).toList(),
                        "a public data set instead of a file, downloaded on first use; see 'egoist sim data list'"));
        return all;
    }

    /**
     * Returns the public data set that the scenario selects; empty if the scenario selects none, or gives a file that
     * overrides the data set.
     */
    Optional<DataSet> dataSet(Parameters parameters) {
        return parameters.file("file") == null ? sets.find(parameters.choice("data")) : Optional.empty();
    }

    /**
     * Reads one matrix, or the first snapshot of a data set.
     *
     * @param model the model's key below {@code network}, such as {@code latency}
     */
    Matrix matrix(Parameters parameters, String model) {
        return dataSet(parameters)
                .map(set -> read(set, set.files().get(0), parameters))
                .orElseGet(() -> Matrix.read(DataSettings.file(parameters, model), more -> settings(parameters, more)));
    }

    /**
     * Reads the snapshots (matrices measured at successive times) of a public data set. The parameter {@code last}
     * gives the number of snapshots to read, where 0 means all.
     */
    List<Matrix> snapshots(DataSet set, Parameters parameters) {
        int last = parameters.integer("last");
        int count = set.files().size();
        if (last > count) {
            throw new NetworkDataException("'last' must be at most " + count + ", the number of snapshots in data set '"
                    + set.name() + "', not " + last);
        }
        return set.files().subList(0, last == 0 ? count : last).stream()
                .map(file -> read(set, file, parameters))
                .toList();
    }

    private Matrix read(DataSet set, DataSet.RemoteFile file, Parameters parameters) {
        return known.computeIfAbsent(
                new Reading(file, settings(parameters, set.settings())),
                reading -> Matrix.read(sets.fetch(set, file), reading.settings())
                        .without(set.faulty())
                        .noted(set.attribution()));
    }

    /**
     * Returns the scenario's settings for reading the file. A setting left at {@code auto} takes its value from
     * {@code published}, the data set's own settings.
     */
    private ReadOptions settings(Parameters parameters, Map<String, String> published) {
        Parameters all = parameters.withDefaults(published);
        return quantity == Quantity.BANDWIDTH ? DataSettings.bandwidth(all) : DataSettings.latency(all);
    }
}
