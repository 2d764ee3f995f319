package egoist.sim.result;

import egoist.sim.data.AxisColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the CSV files that the simulator writes into a result folder, and declares their columns. A row begins with the
 * columns that identify its simulation, such as the policy and the random seed. Next come the result columns that the
 * file had in the first releases, and then one column for each parameter that the scenario varies. Result columns that
 * were added in later releases come last, so that scripts which read columns by position keep working.
 */
public enum ResultFile {
    RUNS("runs.csv", "trace_hash", columnsOfRuns(ResultColumn.ALL)),
    TIMESERIES(
            "timeseries.csv",
            "unreachable_pairs",
            List.of(
                    "epoch",
                    "time_s",
                    "cost_mean",
                    "rewired_peers",
                    "links_changed",
                    "efficiency_mean",
                    "unreachable_pairs",
                    "path_cost_mean",
                    "unreachable_share",
                    "estimated")),
    PEERS(
            "peers.csv",
            "popularity",
            List.of("peer", "row", "n", "place", "longitude", "latitude", "popularity", "group", "map_x", "map_y")),
    WIRINGS("wirings.csv", "", List.of("peer", "neighbour", "link_cost", "donated", "back_cost")),
    REWIRINGS(
            "rewirings.csv",
            "",
            List.of(
                    "epoch",
                    "time_s",
                    "peer",
                    "cause",
                    "links_before",
                    "links_after",
                    "cost_before",
                    "cost_after",
                    "unreachable_before",
                    "unreachable_after",
                    "links_back")),
    PATHS("paths.csv", "", List.of("level", "path_cost")),
    OVERHEAD(
            "overhead.csv",
            "",
            List.of("kind", "originated_bits_per_s", "forwarded_bits_per_s", "messages", "lost", "repeated")),
    MEASURES("measures.csv", "", List.of("measure", "at", "value")),
    OUTAGES("outages.csv", "", List.of("time_s", "unreachable_share")),
    CHANGES(
            "changes.csv",
            "",
            List.of(
                    "step",
                    "change",
                    "peer",
                    "neighbour",
                    "peer_name",
                    "neighbour_name",
                    "both_ways",
                    "link_cost",
                    "cost_mean",
                    "path_cost_mean",
                    "unreachable_share")),
    GROUPS(
            "groups.csv",
            "",
            Stream.concat(Stream.of("group"), GroupColumns.ALL.stream().map(ResultColumn::column))
                    .toList());

    /** The columns that identify a simulation. Conditions select by these names, so no axis can have one. */
    public static final List<String> KEYS = List.of("policy", "k", "n", "metric", "seed");

    /** The column that says which way a link carries data. Only the files of a run with pull links have it. */
    public static final String FLOW = "data_flow";

    /** The value of {@link #FLOW} for a pull link. */
    public static final String TO_PEER = "to-peer";

    /** The number of results before the hash in {@link #RUNS}. */
    private static final int BEFORE_HASH = 8;

    /** The number of a link's columns before n and metric in {@link #WIRINGS}. */
    private static final int BEFORE_SIZE = 4;

    private final String fileName;
    private final String axesAfter;

    @SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
    private final List<String> columns;

    ResultFile(String fileName, String axesAfter, List<String> columns) {
        this.fileName = fileName;
        this.axesAfter = axesAfter;
        this.columns = List.copyOf(columns);
    }

    public static Optional<ResultFile> named(String fileName) {
        return Stream.of(values())
                .filter(file -> file.fileName.equals(fileName))
                .findAny();
    }

    /** Returns whether a result folder has this file only if some simulation has rows for it. */
    public boolean isOptional() {
        return this == OUTAGES || this == CHANGES;
    }

    public String fileName() {
        return fileName;
    }

    /** Returns the columns other than the keys and the axes, for a run with the given results. */
    public List<String> columns(List<ResultColumn> figures, boolean grouped) {
        return switch (this) {
            case RUNS -> columnsOfRuns(figures);
            case PEERS ->
                columns.stream()
                        .filter(column -> grouped || !column.equals("group"))
                        .toList();
            default -> columns;
        };
    }

    private static List<String> columnsOfRuns(List<ResultColumn> figures) {
        return withHash(figures.stream().map(ResultColumn::column).toList(), "trace_hash");
    }

    /** Returns the fields of a row of {@link #RUNS}. */
    public static List<String> withHash(List<String> figures, String hash) {
        List<String> row = new ArrayList<>(figures);
        row.add(Math.min(BEFORE_HASH, row.size()), hash);
        return row;
    }

    /** Returns the whole header, given the file's {@link #columns}. */
    public List<String> header(List<String> own, List<String> axes) {
        return AxisColumns.distinct(row(this == PEERS ? List.of("seed") : KEYS, own, axes), axesAfter);
    }

    /**
     * Puts the fields of a row into the order of the file.
     *
     * @param keys the values of {@link #KEYS}; only the seed for {@link #PEERS}
     */
    public List<String> row(List<String> keys, List<String> own, List<String> axes) {
        List<String> row = new ArrayList<>(own);
        row.addAll(axesAfter.isEmpty() ? own.size() : Math.min(own.size(), columns.indexOf(axesAfter) + 1), axes);
        if (this == WIRINGS) {
            row.addAll(BEFORE_SIZE, keys.subList(2, 4));
            row.addAll(0, List.of(keys.get(0), keys.get(1), keys.get(4)));
        } else {
            row.addAll(0, keys);
        }
        return row;
    }

    /** Returns the header of any file of a run, including summaries and raw data, with {@linkplain AxisColumns#distinct distinct} names. */
    public static List<String> distinct(String fileName, List<String> header) {
        String axesAfter = named(fileName).map(file -> file.axesAfter).orElse("");
        if (fileName.equals("summary.csv")) {
            axesAfter = ResultColumn.BITS.intervalColumn();
        } else if (fileName.equals("ranking.csv") && header.contains("relative_ci95")) {
            axesAfter = "relative_ci95";
        } else if (fileName.endsWith(".gz")) {
            axesAfter = "seed";
        }
        return AxisColumns.distinct(header, axesAfter);
    }
}
