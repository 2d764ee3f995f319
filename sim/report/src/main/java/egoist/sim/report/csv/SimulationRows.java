package egoist.sim.report.csv;

import egoist.protocol.overlay.Wiring;
import egoist.sim.experiment.KindTraffic;
import egoist.sim.experiment.SimulationResult;
import egoist.sim.game.EpochSample;
import egoist.sim.measure.Measured;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.NumberText;
import egoist.sim.result.ResultFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The rows that one simulation adds to each CSV file of a result folder. The columns that identify the simulation, such
 * as its policy and random seed, are added only when the files are written. One instance can therefore serve several
 * simulations that have identical results.
 *
 * @param rows the rows by file name, with their fields in column order
 */
public record SimulationRows(Map<String, List<List<String>>> rows) {
    /** Returns the rows of one simulation. */
    public static SimulationRows of(SimulationResult result) {
        Map<String, List<List<String>>> rows = new LinkedHashMap<>();
        rows.put(ResultFile.RUNS.fileName(), List.of(run(result)));
        rows.put(ResultFile.WIRINGS.fileName(), wirings(result));
        rows.put(ResultFile.TIMESERIES.fileName(), series(result));
        rows.put(ResultFile.PATHS.fileName(), PathFile.rows(result));
        rows.put(ResultFile.REWIRINGS.fileName(), RewiringFile.rows(result));
        rows.put(ResultFile.OVERHEAD.fileName(), overhead(result));
        rows.put(
                ResultFile.MEASURES.fileName(),
                MeasureFiles.rows(result.withoutDetail().measures()));
        List<List<String>> outages = new PackedRows();
        result.measures().stream()
                .filter(each -> each.name().equals(RecoveryMeasures.SERIES))
                .forEach(each -> outages.add(List.of(each.at(), NumberText.text(each.value()))));
        if (!outages.isEmpty()) {
            rows.put(ResultFile.OUTAGES.fileName(), outages);
        }
        if (!result.changes().isEmpty() && !isUnlistedMesh(result)) {
            rows.put(ResultFile.CHANGES.fileName(), ChangeFile.rows(result.changes()));
        }
        if (!result.groups().isEmpty()) {
            rows.put(
                    ResultFile.GROUPS.fileName(),
                    result.groups().stream().map(GroupFiles::row).toList());
        }
        return new SimulationRows(rows);
    }

    /** Returns a copy with further rows of {@code measures.csv}. */
    public SimulationRows with(List<Measured> more) {
        Map<String, List<List<String>>> all = new LinkedHashMap<>(rows);
        all.merge(
                ResultFile.MEASURES.fileName(),
                MeasureFiles.rows(more),
                (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
        return new SimulationRows(all);
    }

    private static List<String> run(SimulationResult result) {
        List<String> row = new ArrayList<>();
        result.figures()
                .forEach((column, value) -> row.add(
                        switch (column.form()) {
                            case NUMBER -> NumberText.text(value);
                            case WHOLE -> value.isNaN() ? "" : Long.toString(value.longValue());
                            case FLAG -> Boolean.toString(value == 1);
                        }));
        return ResultFile.withHash(row, String.format(Locale.ROOT, "%016x", result.traceHash()));
    }

    private static List<List<String>> wirings(SimulationResult result) {
        List<List<String>> rows = new PackedRows();
        Wiring[] all = result.wirings();
        if (isUnlistedMesh(result)) {
            return rows;
        }
        for (int peer = 0; peer < all.length; peer++) {
            for (int i = 0; i < all[peer].size(); i++) {
                int neighbour = all[peer].neighbour(i);
                // The cost of the reverse direction is written only if the neighbour did not choose a link back to
                // this peer, because such a link has its own row.
                String back = cost(result, neighbour, peer);
                rows.add(List.of(
                        Integer.toString(peer),
                        Integer.toString(neighbour),
                        cost(result, peer, neighbour),
                        all[peer].donated(i) ? "1" : "0",
                        back.isEmpty() || all[neighbour].contains(peer) ? "" : back));
            }
        }
        return rows;
    }

    private static boolean isUnlistedMesh(SimulationResult result) {
        return !result.simulation().listsFullMesh() && isMesh(result.wirings());
    }

    /** Counts links, because a mesh under churn lacks some, and because one hub does not make a mesh. */
    private static boolean isMesh(Wiring[] all) {
        long others = all.length - 1L;
        return all[0].size() == others && Stream.of(all).mapToLong(Wiring::size).sum() > all.length * others / 2;
    }

    private static String cost(SimulationResult result, int from, int to) {
        int cost = result.overlay().cost(from, to);
        return cost < 0 ? "" : NumberText.thousandths(cost);
    }

    private static List<List<String>> series(SimulationResult result) {
        List<List<String>> rows = new ArrayList<>();
        boolean sampled =
                result.measures().stream().anyMatch(each -> each.name().equals(Measured.SAMPLED_SOURCES));
        for (EpochSample sample : result.samples()) {
            rows.add(List.of(
                    Integer.toString(rows.size() + 1),
                    NumberText.text(sample.timeMicros() / 1e6),
                    NumberText.text(sample.costs().mean() / 1000),
                    Integer.toString(sample.rewiredPeers()),
                    Integer.toString(sample.linksChanged()),
                    NumberText.text(sample.costs().efficiencyMean()),
                    sample.costs().isMeasured() ? Long.toString(sample.costs().unreachablePairs()) : "",
                    NumberText.text(sample.costs().pathMean() / 1000),
                    NumberText.text(sample.costs().unreachableShare()),
                    Boolean.toString(!sample.costs().isMeasured() || isEstimated(sample.costs(), sampled))));
        }
        return rows;
    }

    /** An estimate has a mean, but lacks the own costs of all peers, or of those that a large run has not sampled. */
    private static boolean isEstimated(OverlayCosts costs, boolean sampled) {
        DoubleStream own = DoubleStream.of(costs.perMember());
        return !Double.isNaN(costs.mean()) && (sampled ? own.anyMatch(Double::isNaN) : own.allMatch(Double::isNaN));
    }

    private static List<List<String>> overhead(SimulationResult result) {
        List<List<String>> rows = new ArrayList<>();
        for (KindTraffic share : result.traffic()) {
            rows.add(List.of(
                    share.kind(),
                    NumberText.text(share.originated()),
                    NumberText.text(share.forwarded()),
                    Long.toString(share.messages()),
                    Long.toString(share.lost()),
                    Long.toString(share.repeated())));
        }
        return rows;
    }
}
