package egoist.sim.network.model;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.sim.data.DataFile;
import egoist.sim.data.FileSummary;
import egoist.sim.data.Quantity;
import egoist.sim.data.ReadOptions;
import egoist.sim.data.Statistic;
import egoist.sim.data.Table;
import egoist.sim.data.Unit;
import egoist.sim.input.DataException;
import egoist.sim.input.Node;
import egoist.sim.input.ReadSummary;
import egoist.sim.input.ValueRange;
import egoist.sim.network.LoadModel;
import egoist.sim.network.LoadModel.Loads;
import egoist.sim.network.NameMatch;
import egoist.sim.network.NetworkDataException;
import egoist.sim.network.NodeValues;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Placement;
import egoist.sim.network.Shuffle;
import egoist.sim.network.synthetic.PeerLimit;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Creates the models that take the simulated peers' processor loads from a file. Three kinds of file are supported. The
 * first lists one load for each host. The second is a matrix, in which the mean of a host's row is that host's load.
 * The third has a time series for each of several machines, and each peer replays a random one.
 */
final class MeasuredLoad {
    private static final Parameter PERCENT = Parameter.choice(
            "unit",
            "percent",
            List.of("percent", "load"),
            "unit of the numbers: per cent of a processor, or load (1 = one busy processor)");

    /** Settings of the model {@code file}. */
    static final List<Parameter> FILE_PARAMETERS = List.of(
            Parameter.file("file", null, "one number per line: the load of each row of the network"),
            PERCENT,
            NameMatch.ASSIGN);

    /** Settings of the model {@code matrix-mean}. */
    static final List<Parameter> MATRIX_PARAMETERS = List.of(
            Parameter.file("file", null, "square matrix of loads measured on pairs, with the rows of the network"),
            PERCENT,
            NameMatch.ASSIGN);

    /** Settings of the model {@code trace}. */
    static final List<Parameter> TRACE_PARAMETERS = List.of(
            Parameter.file("file", null, "one machine per line: a name, then its loads at equal intervals"),
            PERCENT,
            Parameter.duration("period", "5m", "1s", "1d", "time between samples; the trace repeats after the last"));

    /**
     * Loads from a matrix are read in thousandths multiplied by this factor, so that averaging them loses no
     * precision.
     */
    private static final int FINER = 100;

    private static final int MAX_SAMPLES = 100_000;
    private static final long MAX_NUMBERS = 40_000_000;

    private MeasuredLoad() {}

    private static double thousandths(Parameters parameters) {
        return parameters.choice("unit").equals("percent") ? 10 : 1000;
    }

    /** Creates the model {@code file}. Each line has a load, optionally preceded by the row's name or number. */
    static LoadModel file(Parameters parameters, NodeMatching matching) {
        Path file = DataSettings.file(parameters, "load");
        double factor = thousandths(parameters);
        int[] loads = new int[64];
        int count = 0;
        boolean header = false;
        List<Node> nodes = new ArrayList<>();
        try (Table table = new Table(DataFile.of(file))) {
            for (Table.Row line = table.next(); line != null; line = table.next()) {
                if (count == 0 && line.isHeader()) {
                    header = true;
                    continue;
                }
                if (count == PeerLimit.MAX_PEERS) {
                    throw line.wrong("more than " + PeerLimit.MAX_PEERS + " lines");
                }
                loads = count == loads.length ? Arrays.copyOf(loads, count * 2) : loads;
                loads[count] = load(line, column(line, count, header), factor);
                nodes.add(Node.named(line.size() == 1 ? "" : line.text(0)));
                count++;
            }
            if (count == 0) {
                throw table.wrong("holds only empty lines");
            }
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
        int[] all = Arrays.copyOf(loads, count);
        return PerNode.of(
                all, matching.names(nodes), parameters, summary(file, "list of loads", new int[][] {all}, count));
    }

    /**
     * Returns the column of a load file that contains the loads. That column may follow a column of node names or, if
     * the file has a header, a column of row numbers that start at 0 or 1.
     */
    private static int column(Table.Row line, int row, boolean header) {
        if (line.size() == 1) {
            return 0;
        }
        String first = line.text(0);
        boolean number = first.equals(String.valueOf(row)) || first.equals(String.valueOf(row + 1));
        if (line.size() > 2 || (line.amount(0).isNumber() && !(header && number))) {
            throw line.wrong(1, "a line holds one load, with a decimal point");
        }
        return 1;
    }

    /**
     * Creates the model {@code matrix-mean}. A node's load is the mean of the measured values in its row, excluding
     * the diagonal. Columns of nodes without peers count too, since load belongs to the node.
     */
    static LoadModel matrixMean(Parameters parameters, NodeMatching matching) {
        Path file = DataSettings.file(parameters, "load");
        Unit unit = parameters.choice("unit").equals("percent") ? Unit.PERCENT : Unit.PROCESSORS;
        Matrix matrix = Matrix.read(file, new ReadOptions(Quantity.LOAD, unit, null, Statistic.MEAN, null, null));
        int[] loads = new int[matrix.size()];
        for (int row = 0; row < loads.length; row++) {
            long sum = 0;
            int measured = 0;
            for (int value : matrix.row(row)) {
                sum += value == PathAlgebra.NO_LINK ? 0 : value;
                measured += value == PathAlgebra.NO_LINK ? 0 : 1;
            }
            if (measured == 0) {
                throw new NetworkDataException(
                        file + ":" + (row + 1) + ":1: the row holds no measurement, so the node has no load");
            }
            loads[row] = (int) Math.max(1, Math.round((double) sum / measured / FINER));
        }
        return PerNode.of(
                loads,
                matching.names(matrix.nodes()),
                parameters,
                matrix.summary().get(0));
    }

    private static FileSummary summary(Path file, String format, int[][] loads, int nodes) {
        double[] percent = Arrays.stream(loads)
                .flatMapToInt(Arrays::stream)
                .mapToDouble(load -> load / 10.0)
                .toArray();
        return new FileSummary(
                file,
                ReadSummary.ofNodes(format, nodes, "", "loads", ValueRange.of(percent, "%"), List.of()),
                (long) Integer.BYTES * percent.length);
    }

    /** A load model together with a description of how its file was read. */
    private record Described(LoadModel model, FileSummary file, long lastsMicros) implements LoadModel {
        @Override
        public Loads start(Placement placement, SeedStreams seeds) {
            return model.start(placement, seeds);
        }

        @Override
        public List<FileSummary> data() {
            return List.of(file);
        }
    }

    /** A constant load for each node. */
    private record PerNode(int[] loads, NodeValues nodes, List<FileSummary> data)
            implements LoadModel, NameMatch.Source {
        static PerNode of(int[] loads, List<String> names, Parameters parameters, FileSummary read) {
            return new PerNode(
                    loads,
                    new NodeValues(read.file(), "load", names, loads.length, parameters.choice("assign")),
                    List.of(read));
        }

        @Override
        public Loads start(Placement placement, SeedStreams seeds) {
            try {
                int[] entries = nodes.entries(PeerResolver.of(placement, placement.peers()), seeds);
                return (peer, atMicros) -> loads[entries[peer]];
            } catch (DataException e) {
                throw new NetworkDataException(e);
            }
        }

        @Override
        public Optional<NameMatch> match(PeerResolver peers, BitSet members) {
            return nodes.match(peers);
        }
    }

    /**
     * Creates the model {@code trace}. Each peer follows the trace of a random machine; no machine is used twice while
     * there are enough.
     */
    static LoadModel trace(Parameters parameters) {
        Path file = DataSettings.file(parameters, "load");
        int[][] traces = traces(file, thousandths(parameters));
        long period = parameters.micros("period");
        LoadModel model = (placement, seeds) -> {
            int[] machine = new Shuffle(traces.length).draw(placement.peers(), seeds.random("load"));
            return LoadModel.Loads.changing((peer, atMicros) -> {
                int[] samples = traces[machine[peer]];
                return samples[(int) (Math.max(0, atMicros) / period % samples.length)];
            });
        };
        int shortest =
                Arrays.stream(traces).mapToInt(samples -> samples.length).min().orElse(1);
        return new Described(model, summary(file, "trace of loads", traces, traces.length), shortest * period);
    }

    private static int[][] traces(Path file, double factor) {
        int[][] traces = new int[64][];
        int count = 0;
        long numbers = 0;
        try (Table table = new Table(DataFile.of(file))) {
            for (Table.Row line = table.next(); line != null; line = table.next()) {
                if (count == 0 && line.size() > 1 && line.isHeader()) {
                    continue;
                }
                traces = count == traces.length ? Arrays.copyOf(traces, count * 2) : traces;
                traces[count] = samples(line, factor);
                numbers += traces[count].length;
                count++;
                if (numbers > MAX_NUMBERS || count > PeerLimit.MAX_PEERS) {
                    throw line.wrong("more than " + MAX_NUMBERS + " samples or " + PeerLimit.MAX_PEERS
                            + " machines; that is too large a trace");
                }
            }
            if (count == 0) {
                throw table.wrong("holds only empty lines");
            }
        } catch (DataException e) {
            throw new NetworkDataException(e);
        }
        return Arrays.copyOf(traces, count);
    }

    private static int[] samples(Table.Row line, double factor) {
        if (line.size() < 2) {
            throw line.wrong("has a name but no samples");
        }
        if (line.size() > MAX_SAMPLES + 1) {
            throw line.wrong("has more than " + MAX_SAMPLES + " samples");
        }
        int[] samples = new int[line.size() - 1];
        for (int i = 0; i < samples.length; i++) {
            samples[i] = load(line, i + 1, factor);
        }
        return samples;
    }

    private static int load(Table.Row line, int column, double defaultFactor) {
        // A cell such as "45%" has its own unit, and Table.Row converts it to a fraction.
        double factor = line.amount(column).unit() == Unit.PERCENT ? 1000 : defaultFactor;
        double value = line.number(column);
        String text = line.text(column);
        if (Double.isNaN(value)) {
            throw line.wrong(column, "is " + (text.isEmpty() ? "empty" : text) + "; every load must be given");
        }
        if (value < 0) {
            throw line.wrong(column, "'" + text + "' is negative");
        }
        if (value * factor > PathAlgebra.MAX_LINK_COST) {
            throw line.wrong(
                    column,
                    "'" + text + "' is too large: at most " + PathAlgebra.MAX_LINK_COST / factor
                            + " is possible; is the unit right?");
        }
        return Math.max(1, (int) Math.round(value * factor));
    }
}
