package egoist.sim.report.results;

import egoist.sim.game.Rewiring;
import egoist.sim.report.Interval;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Summary;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.CsvTable.Row;
import egoist.sim.result.GroupColumns;
import egoist.sim.result.ResultColumn;
import java.awt.geom.Point2D;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Reads the files that the simulator has written into a result folder, with a method for each file. Nothing is cached,
 * so each call reads its file again. An optional file that is missing gives no rows.
 *
 * @param directory the folder, which contains at least {@code runs.csv}
 * @param figures the quantities to read; a value is NaN if the files predate its column
 */
public record ResultFolder(Path directory, List<ResultColumn> figures) {
    /**
     * Creates a reader for the quantities that every run reports, such as the cost, without any additional measures.
     */
    public ResultFolder(Path directory) {
        this(directory, ResultColumn.ALL);
    }

    /**
     * Opens a results folder.
     *
     * @throws InvalidResultsException if the path is not a folder with {@code runs.csv}
     */
    public static ResultFolder open(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new InvalidResultsException(
                    directory + " is not a folder; give the folder that 'egoist sim run' wrote");
        }
        if (!Files.exists(directory.resolve("runs.csv"))) {
            throw new InvalidResultsException(
                    directory + " has no runs.csv; give a folder that 'egoist sim run --out' wrote");
        }
        return new ResultFolder(directory);
    }

    /** Returns the contents of {@code manifest.json}, or an empty object if the file is missing. */
    public JsonNode manifest() {
        Path file = directory.resolve("manifest.json");
        if (!Files.exists(file)) {
            return JsonNodeFactory.instance.objectNode();
        }
        try {
            return JsonMapper.shared().readTree(Files.readString(file));
        } catch (IOException e) {
            throw new InvalidResultsException("cannot read " + file + ": " + e.getMessage(), e);
        } catch (JacksonException e) {
            throw new InvalidResultsException(file + " is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Returns the names of the swept settings, from the manifest. */
    public List<String> axes() {
        List<String> axes = new ArrayList<>();
        manifest().path("axes").forEach(axis -> axes.add(axis.asString("")));
        return axes;
    }

    /** Returns the run's name from the manifest, or else the folder's name. */
    public String name() {
        String name = manifest().path("name").asString("");
        return name.isEmpty()
                ? String.valueOf(directory.toAbsolutePath().normalize().getFileName())
                : name;
    }

    /** Returns the rows of {@code runs.csv}, one per simulation. */
    public List<ResultRows.Run> runs() {
        return CsvTable.read(
                axes(),
                directory.resolve("runs.csv"),
                row -> new ResultRows.Run(
                        row.treatment(),
                        row.integer("seed"),
                        row.figures(figures, ResultColumn::column),
                        row.text("trace_hash")));
    }

    /** Returns the rows of {@code groups.csv}, one per simulation and group; empty if the run has no groups. */
    public List<ResultRows.GroupRun> groupRuns() {
        return CsvTable.read(
                axes(),
                directory.resolve("groups.csv"),
                row -> new ResultRows.GroupRun(
                        row.text("group"),
                        new ResultRows.Run(
                                row.treatment(),
                                row.integer("seed"),
                                row.figures(GroupColumns.ALL, ResultColumn::column),
                                "")));
    }

    /** Returns the names of the run's groups. */
    public List<String> groups() {
        return groupRuns().stream().map(ResultRows.GroupRun::group).distinct().toList();
    }

    /** Returns the rows of {@code summary.csv}, or an empty list if the run was interrupted. */
    public List<Summary.Row> summary() {
        Map<Treatment, List<ResultRows.Run>> runs = new HashMap<>();
        runs().forEach(run -> runs.computeIfAbsent(run.treatment(), treatment -> new ArrayList<>())
                .add(run));
        return CsvTable.read(
                axes(),
                directory.resolve("summary.csv"),
                row -> summaryRow(row, runs.getOrDefault(row.treatment(), List.of())));
    }

    /**
     * Parses a row of {@code summary.csv}.
     *
     * @param runs the row's simulations, from which the intervals are computed because older summaries lack them
     */
    private Summary.Row summaryRow(Row row, List<ResultRows.Run> runs) {
        int seeds = row.integer("seeds");
        double ratio = row.number("ratio_to_br");
        Map<Integer, Map<ResultColumn, Double>> bySeed = new LinkedHashMap<>();
        runs.forEach(run -> bySeed.put(run.seed(), run.figures()));
        return new Summary.Row(
                row.text("policy"),
                row.integer("k"),
                row.integer("n"),
                row.text("metric"),
                new Interval(seeds, row.number("cost_mean"), row.number("cost_ci95")),
                Double.isNaN(ratio) ? Interval.NONE : new Interval(seeds, ratio, row.number("ratio_ci95")),
                intervals(row.figures(Summary.beside(figures), ResultColumn::summaryColumn), seeds, runs),
                row.point(),
                bySeed);
    }

    private static Map<ResultColumn, Interval> intervals(
            Map<ResultColumn, Double> means, int seeds, List<ResultRows.Run> runs) {
        Map<ResultColumn, Interval> intervals = new LinkedHashMap<>();
        means.forEach((figure, mean) -> {
            double half = figure.isCompared()
                    ? SeedValues.of(runs, ResultRows.Run::seed, run -> run.value(figure))
                            .mean()
                            .halfWidth()
                    : Double.NaN;
            intervals.put(figure, new Interval(seeds, mean, half));
        });
        return intervals;
    }

    /** Returns the rows of {@code timeseries.csv}, one per simulation and epoch. */
    public List<ResultRows.Sample> samples() {
        return CsvTable.read(
                axes(),
                directory.resolve("timeseries.csv"),
                row -> new ResultRows.Sample(
                        row.treatment(),
                        row.integer("seed"),
                        row.integer("epoch"),
                        row.number("time_s"),
                        row.number("cost_mean"),
                        row.number("rewired_peers"),
                        row.number("links_changed"),
                        row.number("efficiency_mean"),
                        row.number("unreachable_pairs"),
                        row.numberIfAny("path_cost_mean"),
                        row.numberIfAny("unreachable_share")));
    }

    /** Returns the rows of {@code measures-summary.csv}: the mean of each additional measure over the seeds. */
    public List<ResultRows.MeasureMean> measureMeans() {
        return CsvTable.read(
                axes(),
                directory.resolve("measures-summary.csv"),
                row -> new ResultRows.MeasureMean(
                        row.treatment(),
                        row.text("measure"),
                        row.text("at"),
                        new Interval(row.integer("seeds"), row.number("mean"), row.number("ci95"))));
    }

    /** Returns the rows of {@code paths.csv}: the quantiles of the path costs. */
    public List<ResultRows.PathLevel> paths() {
        return CsvTable.read(
                axes(),
                directory.resolve("paths.csv"),
                row -> new ResultRows.PathLevel(
                        row.treatment(), row.integer("seed"), row.number("level"), row.number("path_cost")));
    }

    /** Returns the rows of {@code peers.csv}: the location of each peer. */
    public List<ResultRows.PeerPlace> places() {
        List<ResultRows.PeerPlace> places = new ArrayList<>();
        forEachPlace(places::add);
        return places;
    }

    /** Reads the rows of {@code peers.csv} one by one; a large simulation has millions. */
    public void forEachPlace(Consumer<ResultRows.PeerPlace> reader) {
        forEachPlaceOnMap((place, position) -> reader.accept(place));
    }

    /** Like {@link #forEachPlace}, with each peer's position by its delays. The coordinates are NaN if it has none. */
    public void forEachPlaceOnMap(BiConsumer<ResultRows.PeerPlace, Point2D> reader) {
        boolean grouped = Files.exists(directory.resolve("groups.csv"));
        CsvTable.forEach(axes(), directory.resolve("peers.csv"), row -> {
            double x = row.numberIfAny("longitude");
            double y = row.numberIfAny("latitude");
            reader.accept(
                    new ResultRows.PeerPlace(
                            row.integer("seed"),
                            row.integer("n"),
                            row.integer("peer"),
                            row.text("place"),
                            Double.isNaN(x) ? row.numberIfAny("x") : x,
                            Double.isNaN(y) ? row.numberIfAny("y") : y,
                            row.point(),
                            grouped ? row.text("group") : ""),
                    new Point2D.Double(row.numberIfAny("map_x"), row.numberIfAny("map_y")));
        });
    }

    /** Returns the rows of {@code wirings.csv} for the selected treatments and seeds. */
    public List<ResultRows.FinalLink> finalLinks(Predicate<Treatment> treatments, IntPredicate seeds) {
        List<ResultRows.FinalLink> links = new ArrayList<>();
        CsvTable.forEach(axes(), directory.resolve("wirings.csv"), row -> {
            if (seeds.test(row.integer("seed")) && treatments.test(row.treatment())) {
                links.add(new ResultRows.FinalLink(
                        row.treatment(),
                        row.integer("seed"),
                        row.integer("peer"),
                        new Link(
                                row.neighbour("neighbour", row.integer("neighbour")),
                                row.text("donated").equals("1"),
                                row.number("link_cost")),
                        row.numberIfAny("back_cost")));
            }
        });
        return links;
    }

    /** Returns the rows of {@code overhead.csv}: the control traffic by kind of message. */
    public List<ResultRows.Overhead> overhead() {
        return CsvTable.read(
                axes(),
                directory.resolve("overhead.csv"),
                row -> new ResultRows.Overhead(
                        row.treatment(),
                        row.integer("seed"),
                        row.text("kind"),
                        row.number("originated_bits_per_s"),
                        row.number("forwarded_bits_per_s")));
    }

    /** Returns the rows of {@code rewirings.csv}: each change of a peer's links, with its time and cause. */
    public List<ResultRows.RewiringRow> rewirings() {
        return CsvTable.read(
                axes(),
                directory.resolve("rewirings.csv"),
                row -> new ResultRows.RewiringRow(
                        row.treatment(),
                        row.integer("seed"),
                        row.integer("epoch"),
                        row.number("time_s"),
                        row.peer("peer"),
                        row.text("cause"),
                        row.links("links_before"),
                        row.links("links_after"),
                        row.number("cost_before"),
                        row.number("cost_after"),
                        unreachable(row, "unreachable_before"),
                        unreachable(row, "unreachable_after"),
                        row.linksIfAny("links_back")));
    }

    private static int unreachable(CsvTable.Row row, String column) {
        return row.text(column).isEmpty() ? Rewiring.UNMEASURED : row.integer(column);
    }

    /**
     * Derives rewirings from {@code history.csv.gz}. They have the cause {@code history}, and lack costs, reverse
     * directions and the marks of donated links. The rows of a simulation's first epoch give the links of all its
     * peers.
     *
     * @param wanted selects simulations by treatment and seed
     * @param until the last epoch to read
     * @param epochs how many epochs before a simulation's last one its rows begin
     */
    public List<ResultRows.RewiringRow> rewiringsFromHistory(
            BiPredicate<Treatment, Integer> wanted, int until, int epochs) {
        return HistoryRewirings.read(this, wanted, until, epochs);
    }
}
