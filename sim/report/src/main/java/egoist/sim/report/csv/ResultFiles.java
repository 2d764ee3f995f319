package egoist.sim.report.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import egoist.sim.data.SpreadsheetText;
import egoist.sim.experiment.Simulation;
import egoist.sim.network.DelayMap;
import egoist.sim.report.MeasureSummary;
import egoist.sim.report.NumberText;
import egoist.sim.report.OutputTable;
import egoist.sim.report.Summary;
import egoist.sim.result.EstimatedShares;
import egoist.sim.result.ResultColumn;
import egoist.sim.result.ResultFile;
import egoist.sim.sweep.Point;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the CSV files of a result folder. Each file has a header, RFC 4180 quoting and LF line endings. The rows
 * follow the order in which the experiment lists its simulations, whichever simulation finished first.
 *
 * <ul>
 *   <li>{@code runs.csv} has the standard results, with one row per simulation.
 *   <li>{@code summary.csv} has their means over the random seeds. The columns {@code *_ci95} are the half-widths of
 *       the 95 % confidence intervals. {@code ratio_to_br} is the mean ratio of a policy's cost to the cost of the
 *       policy {@code best-response} with the same seed.
 *   <li>{@code wirings.csv} has the final links of every simulation, except for large full meshes. {@code back_cost} is
 *       the cost of the reverse direction of a two-way link.
 *   <li>{@code peers.csv} has each peer's location, if known. If the network was read from a matrix of measured delays,
 *       it also says which row of the matrix the peer uses. If peers weight their destinations unequally,
 *       {@code popularity} is the mean weight that the others give to the peer.
 *   <li>{@code timeseries.csv} has the costs and the link changes over time.
 *   <li>{@code paths.csv} has the distribution of the path costs.
 *   <li>{@code overhead.csv} has the control traffic after the warm-up, for each kind of message. It gives the
 *       originated and the forwarded bit/s per peer, and the numbers of messages sent, lost and repeated.
 *   <li>{@code rewirings.csv} has each change of a peer's links, with its effect on the peer's cost.
 *   <li>{@code measures.csv} and {@code measures-summary.csv} have additional results, such as delivery times.
 *   <li>{@code changes.csv} has the links that each policy has added to the scenario's start, or removed from it.
 *   <li>{@code groups.csv} has the results of each group of peers, if the scenario defines groups.
 *   <li>{@code outages.csv} has the share of missing paths over time, if the scenario injects a fault at a given time.
 * </ul>
 *
 * <p>{@link ResultFile} declares the columns. The unit of a cost depends on the link metric: ms for delay, the number
 * of busy processors for load, and Mbit/s for bandwidth. A value that does not apply is left empty. This class is not
 * thread-safe.
 */
public final class ResultFiles implements AutoCloseable {
    private static final int GROUP_FIELD =
            ResultFile.PEERS.columns(List.of(), true).indexOf("group");

    private final Path directory;
    private final List<String> axes;
    private final EstimatedShares shares;
    private final Set<Point> pulling;

    private final Map<ResultFile, Output> files = new EnumMap<>(ResultFile.class);

    private int rewirings;
    private boolean closed;

    /** @param width the number of columns beside the keys and the axes */
    private record Output(CsvWriter writer, int width) {}

    /** Creates or replaces the files of an experiment without a sweep, in an existing directory. */
    public ResultFiles(Path directory) throws IOException {
        this(directory, List.of());
    }

    /**
     * Creates or replaces the files in an existing directory.
     *
     * @param axes names of the swept settings, which become columns of every file
     */
    ResultFiles(Path directory, List<String> axes) throws IOException {
        this(directory, axes, ResultColumn.ALL);
    }

    /** Creates or replaces the files, with the given quantities as the columns of {@code runs.csv}. */
    public ResultFiles(Path directory, List<String> axes, List<ResultColumn> figures) throws IOException {
        this(directory, axes, figures, false, EstimatedShares.NONE, Set.of());
    }

    /**
     * Creates or replaces the files.
     *
     * @param grouped whether the scenario has groups; only then are {@code groups.csv} and the column {@code group} of
     *     {@code peers.csv} written
     * @param shares unless empty, they are the last column of the files that have the ranked costs
     * @param pulling the points of the sweep that have pull links; unless empty, the files of links say which way data flows
     */
    public ResultFiles(
            Path directory,
            List<String> axes,
            List<ResultColumn> figures,
            boolean grouped,
            EstimatedShares shares,
            Set<Point> pulling)
            throws IOException {
        this.pulling = Set.copyOf(pulling);
        this.directory = directory;
        this.axes = List.copyOf(axes);
        this.shares = shares;

        Files.deleteIfExists(directory.resolve(ResultFile.GROUPS.fileName()));
        Files.deleteIfExists(directory.resolve(GroupFiles.SUMMARY));

        for (ResultFile file : ResultFile.values()) {
            if (file.isOptional()) {
                Files.deleteIfExists(directory.resolve(file.fileName()));
            } else if (grouped || file != ResultFile.GROUPS) {
                create(file, file.columns(figures, grouped));
            }
        }
        flush();
    }

    private void create(ResultFile file, List<String> columns) throws IOException {
        CsvWriter writer = open(file.fileName());
        files.put(file, new Output(writer, columns.size()));
        writer.writeRecord(SpreadsheetText.of(
                withShare(file, withFlow(file, file.header(columns, axes), ResultFile.FLOW), EstimatedShares.COLUMN)));
    }

    private List<String> withFlow(ResultFile file, List<String> row, String flow) {
        boolean hasLinks = file == ResultFile.WIRINGS || file == ResultFile.REWIRINGS || file == ResultFile.CHANGES;
        return hasLinks && !pulling.isEmpty() ? joined(row, List.of(flow)) : row;
    }

    private List<String> withShare(ResultFile file, List<String> row, String share) {
        boolean hasCosts = file == ResultFile.RUNS || file == ResultFile.CHANGES;
        return hasCosts && !shares.isEmpty() ? joined(row, List.of(share)) : row;
    }

    private void append(ResultFile file, List<String> keys, Point point, List<List<String>> rows) {
        Output output = files.get(file);
        if (output == null) {
            throw new IllegalArgumentException("no file " + file.fileName());
        }
        List<String> values =
                axes.stream().map(axis -> point.values().getOrDefault(axis, "")).toList();
        String share = Integer.toString(shares.percent(point.toString()));
        String flow = pulling.contains(point) ? ResultFile.TO_PEER : "from-peer";
        for (List<String> row : rows) {
            output.writer.writeRecord(SpreadsheetText.of(withShare(
                    file, withFlow(file, file.row(keys, fitted(row, output.width), values), flow), share)));
        }
    }

    /** A row that an older version has stored may lack the last columns. */
    private static List<String> fitted(List<String> row, int width) {
        return row.size() >= width ? row.subList(0, width) : joined(row, Collections.nCopies(width - row.size(), ""));
    }

    private static List<String> withoutGroup(List<String> row) {
        return joined(row.subList(0, GROUP_FIELD), row.subList(GROUP_FIELD + 1, row.size()));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private void flush() throws IOException {
        for (Output file : files.values()) {
            file.writer.flush();
        }
    }

    private CsvWriter open(String name) throws IOException {
        return CsvWriter.builder()
                .lineDelimiter(LineDelimiter.LF)
                .build(Files.newBufferedWriter(directory.resolve(name), StandardCharsets.UTF_8));
    }

    /** Appends the rows of one simulation to each result file. */
    public void write(Simulation simulation, SimulationRows rows) throws IOException {
        List<String> which = List.of(
                simulation.label(),
                Integer.toString(simulation.degree()),
                Integer.toString(simulation.peers()),
                simulation.metric(),
                Integer.toString(simulation.seed()));
        for (ResultFile file : ResultFile.values()) {
            if (file.isOptional() && rows.rows().containsKey(file.fileName()) && !files.containsKey(file)) {
                create(file, file.columns(List.of(), false));
            }
        }
        rows.rows().forEach((name, own) -> {
            ResultFile file = ResultFile.named(name).orElseThrow(() -> new IllegalArgumentException("no file " + name));
            if (file != ResultFile.REWIRINGS || roomForRewirings(own.size())) {
                append(file, which, simulation.point(), own);
            }
        });
        flush();
    }

    private boolean roomForRewirings(int rows) {
        boolean room = rewirings + rows <= RewiringFile.MAX_ROWS;
        rewirings += room ? rows : 0;
        return room;
    }

    /** Appends to {@code peers.csv} the rows from {@link #placeRows} for one seed and point of the sweep. */
    public void writePeers(Point point, int seed, List<List<String>> rows) throws IOException {
        boolean grouped = files.containsKey(ResultFile.GROUPS);
        // A row with a position always has a field for the group, but the file may lack that column.
        boolean dropsGroup = !grouped && !rows.isEmpty() && rows.get(0).size() > GROUP_FIELD;
        append(
                ResultFile.PEERS,
                List.of(Integer.toString(seed)),
                point,
                dropsGroup ? rows.stream().map(ResultFiles::withoutGroup).toList() : rows);
        flush();
    }

    /**
     * Returns the rows of {@code peers.csv} for one network, without the columns for the seed and the swept settings.
     */
    static List<List<String>> placeRows(PeerPlaces places) {
        List<List<String>> rows = new PackedRows();
        // Many peers share a place, and formatting its coordinates is slow.
        Map<Double, String> degrees = new HashMap<>();
        for (int peer = 0; peer < places.peers(); peer++) {
            List<String> row = List.of(
                    Integer.toString(peer),
                    Integer.toString(places.row(peer)),
                    Integer.toString(places.peers()),
                    places.name(peer),
                    degrees.computeIfAbsent(places.longitude(peer), NumberText::text),
                    degrees.computeIfAbsent(places.latitude(peer), NumberText::text),
                    NumberText.text(places.popularity(peer)));
            rows.add(places.group(peer).isEmpty() ? row : joined(row, List.of(places.group(peer))));
        }
        return rows;
    }

    /**
     * Like {@link #placeRows(PeerPlaces)}, with positions for a map if any peer's location is unknown.
     *
     * @param delays the one-way delay between two peers in microseconds; not positive if it is unknown
     */
    public static List<List<String>> placeRows(PeerPlaces places, IntBinaryOperator delays) {
        List<List<String>> rows = placeRows(places);
        if (places.peers() > DelayMap.MAX_PEERS
                || IntStream.range(0, places.peers())
                        .noneMatch(peer -> Double.isNaN(places.longitude(peer) + places.latitude(peer)))) {
            return rows;
        }
        DelayMap map = new DelayMap(places.peers(), delays);
        List<List<String>> mapped = new PackedRows();
        for (int peer = 0; peer < places.peers(); peer++) {
            List<String> position =
                    List.of(NumberText.text(map.x(peer) / 1000.0), NumberText.text(map.y(peer) / 1000.0));
            mapped.add(joined(fitted(rows.get(peer), GROUP_FIELD + 1), position));
        }
        return mapped;
    }

    /**
     * The locations and popularity of the peers in one network.
     */
    public interface PeerPlaces {
        int peers();

        int row(int peer);

        /** Returns the name of the peer's location, or an empty string. */
        String name(int peer);

        /** Returns the peer's longitude in degrees east, or NaN if unknown. */
        double longitude(int peer);

        /** Returns the peer's latitude in degrees north, or NaN if unknown. */
        double latitude(int peer);

        /** Returns the mean of the other peers' preferences p_ij for this peer, or NaN if preferences are uniform. */
        double popularity(int peer);

        /** Returns the name of the peer's group, or an empty string if the scenario has no groups. */
        default String group(int peer) {
            return "";
        }
    }

    /** Writes {@code summary.csv}. */
    public void writeSummary(List<Summary.Row> rows) throws IOException {
        Files.writeString(directory.resolve("summary.csv"), summary(axes, rows, shares));
    }

    /** Writes {@code measures-summary.csv}. */
    public void writeMeasures(List<MeasureSummary.Row> rows) throws IOException {
        Files.writeString(directory.resolve("measures-summary.csv"), MeasureFiles.summary(axes, rows));
    }

    /** Returns the summary as CSV. The axes follow the columns of the first release. */
    public static String summary(List<String> axes, List<Summary.Row> rows) {
        return summary(axes, rows, EstimatedShares.NONE);
    }

    private static String summary(List<String> axes, List<Summary.Row> rows, EstimatedShares shares) {
        OutputTable<Summary.Row> table = new OutputTable<>(rows);
        table.addTreatment(Summary.Row::treatment);
        addCosts(table);
        Map<String, Function<Summary.Row, Double>> figures = summaryFigures(Summary.columns(rows));
        figures.forEach((name, figure) -> {
            table.add(name, figure);
            if (name.equals(ResultColumn.BITS.intervalColumn())) {
                table.addAxes(axes, Summary.Row::point);
            }
        });
        if (!figures.containsKey(ResultColumn.BITS.intervalColumn())) {
            table.addAxes(axes, Summary.Row::point);
        }
        if (!shares.isEmpty()) {
            table.add(EstimatedShares.COLUMN, row -> shares.percent(row.point().toString()));
        }
        return table.csv();
    }

    public static void addCosts(OutputTable<Summary.Row> table) {
        table.add("seeds", row -> row.cost().count());
        table.addInterval("cost_mean", "cost_ci95", Summary.Row::cost);
        table.addInterval("ratio_to_br", "ratio_ci95", Summary.Row::ratio);
    }

    /**
     * Returns the columns of {@code summary.csv} that follow the cost. For quantities of released versions, all means
     * come first and then all confidence intervals. Each newer quantity follows as a mean and an interval, so that no
     * released column moves.
     */
    private static Map<String, Function<Summary.Row, Double>> summaryFigures(List<ResultColumn> figures) {
        int grouped = figures.indexOf(ResultColumn.UNCONVERGED) + 1;
        Map<String, Function<Summary.Row, Double>> columns = new LinkedHashMap<>();
        figures.subList(0, grouped).forEach(figure -> columns.put(figure.summaryColumn(), row -> row.value(figure)));
        for (ResultColumn figure : figures) {
            columns.putIfAbsent(figure.summaryColumn(), row -> row.value(figure));
            if (figure.isCompared()) {
                columns.put(figure.intervalColumn(), row -> row.figure(figure).halfWidth());
            }
        }
        return columns;
    }

    /** Closes the files. Further calls have no effect. */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            for (Output file : files.values()) {
                file.writer.close();
            }
        }
    }
}
