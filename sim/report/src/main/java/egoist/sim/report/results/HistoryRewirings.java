package egoist.sim.report.results;

import egoist.sim.report.Treatment;
import egoist.sim.report.results.ResultRows.RewiringRow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Reconstructs a simulation's link changes from {@code history.csv.gz}, the log of every link that was opened or
 * closed. Drawings of an overlay normally take the changes from the result file {@code rewirings.csv}, and use this
 * class if that file does not cover the simulation. The changes are grouped by <em>epoch</em>, the interval at which
 * the simulator measures the overlay. The result has one row for each peer and epoch in which the peer's links changed.
 */
final class HistoryRewirings {
    private record Key(Treatment treatment, int seed) {}

    private final Key simulation;
    private final int firstEpoch;
    private final int lastEpoch;

    /** The time at which each epoch ends, from epoch 0. */
    private final List<Double> ends;

    private final List<Set<Integer>> open = new ArrayList<>();
    private final Map<Integer, List<Link>> reported = new TreeMap<>();
    private final BitSet touched = new BitSet();
    private final List<RewiringRow> rows = new ArrayList<>();
    private int epoch;

    private HistoryRewirings(Key simulation, List<Double> ends, int until, int epochs) {
        this.simulation = simulation;
        this.ends = ends;
        this.lastEpoch = Math.min(until, ends.size() - 1);
        this.firstEpoch = Math.max(0, lastEpoch - epochs);
        for (int peer = 0; peer < simulation.treatment.peers(); peer++) {
            open.add(new TreeSet<>());
            touched.set(peer);
        }
    }

    /** See {@link ResultFolder#rewiringsFromHistory}. */
    static List<RewiringRow> read(ResultFolder folder, BiPredicate<Treatment, Integer> wanted, int until, int epochs) {
        Path file = folder.directory().resolve("history.csv.gz");
        if (!Files.exists(file)) {
            return List.of();
        }
        Map<Key, List<Double>> ends = new LinkedHashMap<>();
        for (ResultRows.Sample sample : folder.samples()) {
            if (wanted.test(sample.treatment(), sample.seed())) {
                ends.computeIfAbsent(new Key(sample.treatment(), sample.seed()), key -> new ArrayList<>(List.of(0.0)))
                        .add(sample.timeSeconds());
            }
        }
        Map<Key, HistoryRewirings> simulations = new LinkedHashMap<>();
        CsvTable.forEach(folder.axes(), file, row -> {
            Key simulation = new Key(row.treatment(), row.integer("seed"));
            List<Double> times = ends.get(simulation);
            if (times != null) {
                simulations
                        .computeIfAbsent(simulation, key -> new HistoryRewirings(key, times, until, epochs))
                        .apply(row);
            }
        });
        simulations.values().forEach(simulation -> simulation.advanceTo(Double.POSITIVE_INFINITY));
        return simulations.values().stream()
                .flatMap(simulation -> simulation.rows.stream())
                .toList();
    }

    private void apply(CsvTable.Row event) {
        advanceTo(event.number("time_s"));
        int peer = event.peer("peer");
        touched.set(peer);
        switch (event.text("event")) {
            case "open" -> open.get(peer).add(event.peer("other"));
            case "close" -> open.get(peer).remove(event.peer("other"));
            default -> {}
        }
    }

    private void advanceTo(double seconds) {
        for (; epoch <= lastEpoch && seconds > ends.get(epoch); epoch++) {
            if (epoch >= firstEpoch) {
                touched.stream().forEach(this::report);
                touched.clear();
            }
        }
    }

    private void report(int peer) {
        List<Link> after = open.get(peer).stream()
                .map(other -> new Link(other, false, Double.NaN))
                .toList();
        List<Link> before = reported.put(peer, after);
        if (!after.equals(before)) {
            rows.add(new RewiringRow(
                    simulation.treatment,
                    simulation.seed,
                    epoch,
                    ends.get(epoch),
                    peer,
                    "history",
                    before == null ? List.of() : before,
                    after,
                    Double.NaN,
                    Double.NaN,
                    0,
                    0,
                    List.of()));
        }
    }
}
