package egoist.sim.network.model;

import egoist.protocol.parameter.Durations;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.RefusalException;
import egoist.protocol.random.SplitMix64;
import egoist.sim.data.FileSummary;
import egoist.sim.data.format.StakeFile;
import egoist.sim.dataset.DataSet;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.LinkedPairs;
import egoist.sim.network.NetworkDataException;
import egoist.sim.network.Nodes;
import egoist.sim.network.PeerResolver;
import egoist.sim.network.Place;
import egoist.sim.network.Placement;
import egoist.sim.network.model.MatrixPlacement.Series;
import egoist.sim.network.synthetic.PeerLimit;
import egoist.sim.network.synthetic.QuantileFunctions;
import egoist.sim.random.SeedStreams;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A latency model that places the simulated peers on real hosts, between which delays were measured. The measurements
 * are one matrix, or a series of matrices that are replayed over time. They are used unchanged, so they may be
 * asymmetric and may violate the triangle inequality. {@link RowChoice} excludes hosts that lack too many measurements.
 */
final class MatrixLatency implements LatencyModel, LinkedPairs {
    private static final String USUAL_ACCESS = "500us";

    private static final Parameter COVERAGE = Parameter.number(
            "coverage",
            0.9,
            0,
            1,
            "peers are drawn only from rows that have measurements in both directions with at least this share of"
                    + " the other such rows");

    private static final Parameter APART = Parameter.duration(
            "apart",
            "0s",
            "0s",
            "250ms",
            "minimum one-way delay between hosts; of closer hosts only the first is used, except with choose:"
                    + " first");

    /** Settings of the model {@code matrix}. */
    static final List<Parameter> PARAMETERS = DataSettings.join(
            List.of(Parameter.fileOrFolder(
                    "file",
                    null,
                    "measured delays in any supported format; 'egoist sim data FILE' shows how the file is read")),
            DataSettings.LATENCY,
            DataSettings.join(
                    List.of(
                            Parameter.choice(
                                    "choose",
                                    "random",
                                    List.of("random", "first", "virtual"),
                                    "which rows peers are placed on: random ones (different for each seed), the first"
                                            + " ones in order, or several virtual peers per row, each with an access delay;"
                                            + " the diagonal is the delay within a row"),
                            COVERAGE,
                            APART,
                            Parameter.duration(
                                    "access",
                                    USUAL_ACCESS,
                                    "1us",
                                    "250ms",
                                    "median one-way access delay of a virtual peer (heavy-tailed); only for choose: virtual, or a table of 'peers'")),
                    NodeCounts.PARAMETERS,
                    List.of()));

    /** Settings of the model {@code snapshots}. */
    static final List<Parameter> SNAPSHOT_PARAMETERS = DataSettings.join(
            List.of(
                    Parameter.file(
                            "file",
                            null,
                            "first matrix of a series whose names end in a number (net-t01.csv.gz, net-t02.csv.gz, ...) or a date,"
                                    + " or one file of matrices one below the other"),
                    Parameter.integer(
                            "last",
                            0,
                            0,
                            9_999,
                            "number of the last file of the series; missing files are skipped and reported; 0:"
                                    + " stop at the first missing file")),
            DataSettings.LATENCY,
            List.of(
                    Parameter.duration("period", "1h", "1s", "365d", "how long each snapshot applies"),
                    Parameter.choice(
                            "after",
                            "repeat",
                            List.of("repeat", "hold"),
                            "after the last snapshot: start again, or keep the last"),
                    Parameter.choice(
                            "choose",
                            "random",
                            List.of("random", "first"),
                            "which rows peers are placed on: random ones (different for each seed) or the first"
                                    + " ones in order"),
                    COVERAGE,
                    APART));

    private final Parameters parameters;
    private final Series series;
    private final String choose;
    private final double coverage;
    private final long apartMicros;
    private final long accessMicros;
    private final RowChoice rows;
    private final List<Place> places;
    private final List<String> notes;
    private final @Nullable StakeFile countsFile;
    private final @Nullable NodeCounts counts;

    /**
     * Creates the model.
     *
     * @param withoutBandwidth rows on which no peer is placed
     */
    private MatrixLatency(
            Parameters parameters,
            Series series,
            long accessMicros,
            @Nullable StakeFile countsFile,
            List<String> notes,
            Set<Integer> withoutBandwidth) {
        this.parameters = parameters;
        this.series = series;
        this.choose = parameters.choice("choose");
        this.coverage = parameters.number("coverage");
        this.apartMicros = parameters.micros("apart");
        this.accessMicros = accessMicros;
        this.rows = new RowChoice(series.matrices(), coverage, apartMicros, withoutBandwidth);
        this.places = PlaceNames.of(first());
        this.notes = notes;
        this.countsFile = countsFile;
        this.counts = countsFile == null
                ? null
                : new NodeCounts(countsFile, parameters.choice(NodeCounts.ASSIGN), everyNode(), rows.eligible());
        if (first().missing() == (long) first().size() * (first().size() - 1)) {
            throw new NetworkDataException(first().file() + ": holds no measurement at all, only nan");
        }
    }

    /** Creates a model that has further delays, and places its peers like another. */
    private MatrixLatency(MatrixLatency other, Series series) {
        this.parameters = other.parameters;
        this.series = series;
        this.choose = other.choose;
        this.coverage = other.coverage;
        this.apartMicros = other.apartMicros;
        this.accessMicros = other.accessMicros;
        this.rows = new RowChoice(series.matrices(), other.rows);
        this.places = other.places;
        this.notes = other.notes;
        this.countsFile = other.countsFile;
        this.counts = other.counts;
    }

    /** Creates the model {@code matrix}. */
    static MatrixLatency matrix(Parameters parameters, MatrixFiles files) {
        Matrix matrix = files.matrix(parameters, "latency");
        return new MatrixLatency(
                parameters,
                Series.of(matrix),
                parameters.micros("access"),
                NodeCounts.read(parameters),
                List.of(),
                Set.of());
    }

    /** Creates the model {@code snapshots}. */
    static MatrixLatency snapshots(Parameters parameters, MatrixFiles files, NodeMatching matching) {
        Optional<DataSet> set = files.dataSet(parameters);
        if (set.isPresent()) {
            return snapshots(parameters, files.snapshots(set.get(), parameters), List.of());
        }
        Path file = DataSettings.file(parameters, "latency");
        SnapshotFiles found = SnapshotFiles.find(file, parameters.integer("last"));
        return snapshots(parameters, found.read(DataSettings.latency(parameters), matching), found.notes());
    }

    private static MatrixLatency snapshots(Parameters parameters, List<Matrix> matrices, List<String> notes) {
        Series series = new Series(
                matrices,
                parameters.micros("period"),
                parameters.choice("after").equals("repeat"));
        return new MatrixLatency(parameters, series, Durations.micros(USUAL_ACCESS), null, notes, Set.of());
    }

    /** Returns a resolver that has one peer on each node, so that it finds rows. */
    PeerResolver everyNode() {
        return PeerResolver.of(places, first().declared());
    }

    /**
     * Returns a model that places peers only on the nodes with measured bandwidths.
     *
     * @param entries for each node, its row in the file of bandwidths, or -1
     */
    MatrixLatency restrictedTo(int[] entries) {
        Set<Integer> others = IntStream.range(0, places.size())
                .filter(row -> entries[row] < 0)
                .boxed()
                .collect(Collectors.toSet());
        return others.isEmpty() || others.size() == places.size()
                ? this
                : new MatrixLatency(parameters, series, accessMicros, countsFile, notes, others);
    }

    @Override
    public MatrixLatency linking(List<Link> links, int linked) {
        List<Matrix> filled = series.matrices().stream()
                .map(matrix -> MatrixGaps.filled(matrix, links, linked))
                .toList();
        Series complete = new Series(filled, series.periodMicros(), series.repeats());
        return complete.equals(series) ? this : new MatrixLatency(this, complete);
    }

    private Matrix first() {
        return series.matrices().get(0);
    }

    @Override
    public String leftOut() {
        return choose.equals("first") ? "" : rows.leftOut(places);
    }

    @Override
    public List<FileSummary> data() {
        List<FileSummary> data = new ArrayList<>(FileSummary.series(series.matrices().stream()
                .flatMap(matrix -> matrix.summary().stream())
                .toList()));
        if (counts != null) {
            data.add(counts.summary());
        }
        return List.copyOf(data);
    }

    @Override
    public long lastsMicros() {
        return series.repeats() && series.matrices().size() > 1
                ? series.matrices().size() * series.periodMicros()
                : Long.MAX_VALUE;
    }

    @Override
    public int maxPeers() {
        return switch (choose) {
            case "virtual" -> PeerLimit.MAX_PEERS;
            case "first" -> first().size();
            default -> rows.count();
        };
    }

    @Override
    public Placement place(int peers, SeedStreams seeds) {
        PeerLimit.requireRoom(peers);
        if (peers > maxPeers()) {
            throw new RefusalException(tooMany(peers));
        }
        SplitMix64 random = seeds.random("latency");
        int[] chosen = switch (choose) {
            case "first" -> IntStream.range(0, peers).toArray();
            default -> counts == null ? rows.draw(peers, random) : counts.draw(peers, random);
        };
        List<String> allNotes = new ArrayList<>(notes);
        allNotes.addAll(rows.notes(chosen, !choose.equals("first")));
        if (!leftOut().isEmpty()) {
            allNotes.add("left out: " + leftOut());
        }
        if (counts != null) {
            allNotes.addAll(counts.notes());
        }
        Nodes nodes = new Nodes(
                places,
                true,
                counts != null || peers != rows.count(),
                first().declared(),
                choose.equals("first") ? Set.of() : rows.leftOutRows());
        return new MatrixPlacement(series, chosen, access(peers, random), nodes, List.copyOf(allNotes));
    }

    /** Places each peer on a given row with an access delay, as {@code choose: virtual} does. No row is left out. */
    MatrixPlacement placeOn(int[] chosen, SeedStreams seeds) {
        int[] access = QuantileFunctions.accessMicros(
                accessMicros, QuantileFunctions.ACCESS_SPREAD, chosen.length, seeds.random("latency"));
        List<String> allNotes = new ArrayList<>(notes);
        allNotes.addAll(rows.notes(chosen, false));
        return new MatrixPlacement(series, chosen, access, Nodes.NONE, List.copyOf(allNotes));
    }

    private int @Nullable [] access(int peers, SplitMix64 random) {
        return choose.equals("virtual")
                ? QuantileFunctions.accessMicros(accessMicros, QuantileFunctions.ACCESS_SPREAD, peers, random)
                : null;
    }

    private String tooMany(int peers) {
        String text = first().file() + ": " + peers + " peers do not fit its " + first().size() + " rows";
        if (peers <= first().size()) {
            text = first().file() + ": " + peers + " peers do not fit the " + rows.count() + " of " + first().size()
                    + " rows that are measured with " + coverage + " of each other"
                    + (apartMicros > 0 ? " and apart; lower 'coverage' or 'apart'" : "; lower 'coverage'");
        }
        return text + "; ask for at most " + maxPeers() + ", or use latency model 'matrix' with choose: virtual"
                + rows.adviceIfSparse();
    }
}
