package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.measure.RecoveryMeasures;
import egoist.sim.report.SeedValues;
import egoist.sim.report.Treatment;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the results on recovery against the missing paths that a user's measure finds in the log of events. */
@Tag("slow")
class RecoveryReplayTest {
    private static final int CRASH = 345;
    private static final int END = 390;

    /** Peers count 70 s after they have joined: ten seconds and one epoch. */
    private static final String REPLAY = """
            import egoist.sim.history.*;
            import java.util.*;
            public record Replay() implements Measure {
                public List<Result> measure(History history) {
                    Map<Double, Double> missing = new TreeMap<>();
                    Map<Integer, Double> joined = new HashMap<>();
                    List<Integer> before = List.of();
                    for (double time = 0; time <= history.end(); time++) {
                        var neighbours = history.neighbours(time);
                        List<Integer> counted = new ArrayList<>();
                        for (int peer : neighbours.keySet()) {
                            if (!before.contains(peer)) joined.put(peer, time);
                            if (time - joined.get(peer) >= 70) counted.add(peer);
                        }
                        before = List.copyOf(neighbours.keySet());
                        double paths = 0;
                        for (int source : counted) {
                            List<Integer> reached = new ArrayList<>(List.of(source));
                            for (int i = 0; i < reached.size(); i++) {
                                for (int next : neighbours.get(reached.get(i))) {
                                    if (!reached.contains(next)) reached.add(next);
                                }
                            }
                            reached.retainAll(counted);
                            paths += reached.size() - 1;
                        }
                        missing.put(time, 1 - paths / counted.size() / (counted.size() - 1));
                    }
                    return List.of(Result.of("missing", missing));
                }
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"none", "{model: exponential, session: 20m, absence: 1m}"})
    void anOverlayThatIsSaidToHaveRecoveredHasItsEarlierPaths(String churn) throws IOException {
        Files.writeString(folder.resolve("Replay.java"), REPLAY);
        Path file = Files.writeString(
                folder.resolve("s.yaml"),
                "{mode: protocol, protocol: {view: partial}, peers: 60, k: [2, 4], seeds: 3, measures: [Replay.java],"
                        + " policies: [close-random, k-random], duration: " + END + "s, churn: " + churn
                        + ", faults: {fault: crash, peers: 50%, from: " + CRASH + "s}}");
        Path out = folder.resolve("out");
        Run.egoist("run", "" + file, "--allow-programs", "--quiet", "-j", "1", "--out=" + out)
                .expect(0);

        ObservationTable results = ObservationTable.of(new ResultFolder(out), true);
        Set<Double> outcomes = new HashSet<>();
        for (Treatment of : results.treatments()) {
            SeedValues unrecovered = results.values(of, RecoveryMeasures.UNRECOVERED);
            for (int seed : unrecovered.seeds()) {
                outcomes.add(unrecovered.at(seed));
                check(
                        of + ", seed " + seed,
                        second -> results.values(of, "missing:" + second).at(seed),
                        results.values(of, RecoveryMeasures.BEFORE).at(seed),
                        unrecovered.at(seed) == 0
                                ? results.values(of, RecoveryMeasures.RECOVERY).at(seed)
                                : Double.NaN);
            }
        }
        assertEquals(Set.of(0.0, 1.0), outcomes);
    }

    private static void check(String run, IntToDoubleFunction missing, double before, double seconds) {
        double recent =
                IntStream.range(CRASH - 31, CRASH).mapToDouble(missing).max().orElseThrow();
        assertTrue(before <= recent + 1e-6, run + " had at most " + recent + " before, not " + before);
        if (Double.isNaN(seconds)) {
            assertTrue(
                    IntStream.rangeClosed(END - 12, END).anyMatch(time -> missing.applyAsDouble(time) > before + 1e-6),
                    run + " has recovered");
            return;
        }
        int from = (int) Math.ceil(CRASH + seconds);
        long good = IntStream.rangeClosed(from, END)
                .filter(time -> missing.applyAsDouble(time) <= 1.1 * before + 0.01 + 1e-6)
                .count();
        assertTrue(2 * good >= END - from, run + " is at its earlier share for only " + good + " s after " + from);
    }
}
