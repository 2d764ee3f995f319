package egoist.sim.report;

import egoist.protocol.annotation.Internal;
import egoist.protocol.overlay.Wiring;
import egoist.sim.experiment.KindTraffic;
import egoist.sim.experiment.Replication;
import egoist.sim.game.EpochSample;
import egoist.sim.measure.Measured;
import egoist.sim.report.internal.GroupFiles;
import egoist.sim.report.internal.PackedRows;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The rows that one cell (a policy run in one setting with one seed) adds to each CSV file. The columns that identify
 * the cell are omitted, so cells with identical results can share the rows.
 *
 * @param rows the rows by file name, with their fields in column order
 * @hidden
 */
@Internal
public record CellRows(Map<String, List<List<String>>> rows) {
    static final String RUNS = "runs.csv";
    static final String TIMESERIES = "timeseries.csv";
    static final String WIRINGS = "wirings.csv";
    static final String REWIRINGS = "rewirings.csv";

    /**
     * Number of columns that describe a link and come before the columns n and metric in the file {@link #WIRINGS}.
     */
    static final int FIRST_OF_WIRINGS = 4;

    /**
     * Number of result columns in {@code runs.csv} before the column with the hash of the run's events. Newer columns
     * follow the hash, so that released columns keep their positions.
     */
    private static final int BEFORE_HASH = 8;

    /** Number of result columns that {@code timeseries.csv} had in commit 3876b80. */
    private static final int RELEASED_OF_TIMESERIES = 7;

    /**
     * Returns how many of a result file's data columns are written before the columns of the swept settings. Data
     * columns added after commit 3876b80 are written last, so that the columns of the swept settings keep the
     * positions that they had in that release.
     *
     * @param width the number of the file's data columns
     */
    static int beforeAxes(String file, int width) {
        return switch (file) {
            case RUNS -> Math.min(BEFORE_HASH + 1, width);
            case TIMESERIES -> RELEASED_OF_TIMESERIES;
            default -> width;
        };
    }

    /** Returns the column names of each file, without the columns that identify the cell. */
    static Map<String, List<String>> columns(List<ResultColumn> figures) {
        Map<String, List<String>> columns = new LinkedHashMap<>();
        columns.put(RUNS, withHash(figures.stream().map(ResultColumn::column).toList(), "trace_hash"));
        columns.put(WIRINGS, List.of("peer", "neighbour", "link_cost", "donated", "back_cost"));
        columns.put(
                TIMESERIES,
                List.of(
                        "epoch",
                        "time_s",
                        "cost_mean",
                        "rewired_peers",
                        "links_changed",
                        "efficiency_mean",
                        "unreachable_pairs",
                        "path_cost_mean",
                        "unreachable_share"));
        columns.put("paths.csv", PathFile.COLUMNS);
        columns.put(REWIRINGS, RewiringFile.COLUMNS);
        columns.put(
                "overhead.csv",
                List.of("kind", "originated_bits_per_s", "forwarded_bits_per_s", "messages", "lost", "repeated"));
        columns.put("measures.csv", List.of("measure", "at", "value"));
        return columns;
    }

    private static List<String> withHash(List<String> figures, String hash) {
        List<String> row = new ArrayList<>(figures);
        row.add(Math.min(BEFORE_HASH, row.size()), hash);
        return row;
    }

    /** Returns the rows of one replication. */
    public static CellRows of(Replication replication) {
        Map<String, List<List<String>>> rows = new LinkedHashMap<>();
        rows.put(RUNS, List.of(run(replication)));
        rows.put(WIRINGS, wirings(replication));
        rows.put(TIMESERIES, series(replication));
        rows.put("paths.csv", PathFile.rows(replication));
        rows.put(REWIRINGS, RewiringFile.rows(replication));
        rows.put("overhead.csv", overhead(replication));
        rows.put("measures.csv", MeasureFiles.rows(replication.measures()));
        if (!replication.groups().isEmpty()) {
            rows.put(
                    GroupFiles.RUNS,
                    replication.groups().stream().map(GroupFiles::row).toList());
        }
        return new CellRows(rows);
    }

    /** Returns a copy with further rows of {@code measures.csv}. */
    public CellRows with(List<Measured> more) {
        Map<String, List<List<String>>> all = new LinkedHashMap<>(rows);
        all.merge(
                "measures.csv",
                MeasureFiles.rows(more),
                (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
        return new CellRows(all);
    }

    private static List<String> run(Replication replication) {
        List<String> row = new ArrayList<>();
        replication
                .figures()
                .forEach((column, value) -> row.add(
                        switch (column.form()) {
                            case NUMBER -> Numbers.text(value);
                            case WHOLE -> value.isNaN() ? "" : Long.toString(value.longValue());
                            case FLAG -> Boolean.toString(value == 1);
                        }));
        return withHash(row, String.format(Locale.ROOT, "%016x", replication.traceHash()));
    }

    private static List<List<String>> wirings(Replication replication) {
        List<List<String>> rows = new PackedRows();
        Wiring[] all = replication.wirings();
        if (!replication.cell().listsFullMesh() && isMesh(all)) {
            return rows;
        }
        for (int peer = 0; peer < all.length; peer++) {
            for (int i = 0; i < all[peer].size(); i++) {
                int neighbour = all[peer].neighbour(i);
                // The cost of the reverse direction is written only if the neighbour did not choose a link back to
                // this peer, because such a link has its own row.
                boolean chosenToo = all[neighbour].contains(peer);
                rows.add(List.of(
                        Integer.toString(peer),
                        Integer.toString(neighbour),
                        cost(replication, peer, neighbour),
                        all[peer].donated(i) ? "1" : "0",
                        chosenToo ? "" : cost(replication, neighbour, peer)));
            }
        }
        return rows;
    }

    /** Counts links, because a mesh under churn lacks some, and because one hub does not make a mesh. */
    private static boolean isMesh(Wiring[] all) {
        long others = all.length - 1L;
        return all[0].size() == others && Stream.of(all).mapToLong(Wiring::size).sum() > all.length * others / 2;
    }

    private static String cost(Replication replication, int from, int to) {
        int cost = replication.overlay().cost(from, to);
        return cost < 0 ? "" : Numbers.thousandths(cost);
    }

    private static List<List<String>> series(Replication replication) {
        List<List<String>> rows = new ArrayList<>();
        for (EpochSample sample : replication.samples()) {
            rows.add(List.of(
                    Integer.toString(rows.size() + 1),
                    Numbers.text(sample.timeMicros() / 1e6),
                    Numbers.text(sample.costs().mean() / 1000),
                    Integer.toString(sample.rewiredPeers()),
                    Integer.toString(sample.linksChanged()),
                    Numbers.text(sample.costs().efficiencyMean()),
                    Long.toString(sample.costs().unreachablePairs()),
                    Numbers.text(sample.costs().pathMean() / 1000),
                    Numbers.text(sample.costs().unreachableShare())));
        }
        return rows;
    }

    private static List<List<String>> overhead(Replication replication) {
        List<List<String>> rows = new ArrayList<>();
        for (KindTraffic share : replication.traffic()) {
            rows.add(List.of(
                    share.kind(),
                    Numbers.text(share.originated()),
                    Numbers.text(share.forwarded()),
                    Long.toString(share.messages()),
                    Long.toString(share.lost()),
                    Long.toString(share.repeated())));
        }
        return rows;
    }
}
