package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rankings of generated time series, in which only the ranked figure moves. */
class SettlingTest {
    private static final List<String> FIGURES =
            List.of("cost", "path-cost", "unreachable-share", "rewired", "links", "efficiency");
    private static final int WARMUP = 4;

    @TempDir
    private Path folder;

    /**
     * The policy {@code a} follows a curve over the measured time from 0 to 1, and {@code b} stays at 100.
     *
     * @param memory the correlation of successive samples' noise
     */
    private record Study(
            String figure,
            boolean inGame,
            int seeds,
            int samples,
            double noise,
            double memory,
            DoubleUnaryOperator curve) {
        double[] series(String policy, Random random) {
            double[] values = new double[WARMUP + samples];
            double drift = random.nextGaussian();
            for (int i = 0; i < values.length; i++) {
                drift = memory * drift + Math.sqrt(1 - memory * memory) * random.nextGaussian();
                values[i] = (policy.equals("a") ? curve.applyAsDouble((double) (i - WARMUP) / samples) : 100)
                        + noise * drift;
            }
            return values;
        }

        String cells(double value) {
            return String.join(
                    ",",
                    FIGURES.stream()
                            .map(each -> each.equals(figure) ? "" + value : each.contains("cost") ? "50" : "0")
                            .toList());
        }
    }

    private String said(Study study, Random random, String faults) throws IOException {
        String columns = "policy,k,n,metric,seed,cost_mean,path_cost_mean,unreachable_share,";
        StringBuilder runs = new StringBuilder(columns
                + "rewired_peers_per_epoch,links_changed_per_epoch,efficiency_mean,control_bits_per_s,trace_hash\n");
        StringBuilder series = new StringBuilder(
                columns + "rewired_peers,links_changed,efficiency_mean,epoch,time_s,unreachable_pairs\n");
        for (String policy : List.of("a", "b")) {
            for (int seed = 0; seed < study.seeds; seed++) {
                String cell = policy + ",4,20,delay," + seed + ",";
                double[] values = study.series(policy, random);
                runs.append(cell
                        + study.cells(
                                Arrays.stream(values).skip(WARMUP).average().orElseThrow())
                        + (study.inGame ? ",,\n" : ",1,\n"));
                for (int i = 1; i <= values.length; i++) {
                    series.append(cell + study.cells(values[i - 1]) + "," + i + "," + 60 * i + ",0\n");
                }
            }
        }
        Files.writeString(folder.resolve("runs.csv"), runs);
        Files.writeString(folder.resolve("timeseries.csv"), series);
        String manifest = "{'warmup_seconds': {'': " + 60 * WARMUP + "}, 'fault_seconds': {'': [" + faults
                + "]}, 'timing': {'': {'speed_up': 2, 'measure_epochs': " + study.samples + "}}}";
        Files.writeString(folder.resolve("manifest.json"), manifest.replace('\'', '"'));
        ComparisonResult result = FolderComparisons.of(
                new ResultFolder(folder), ComparisonSettings.DEFAULT.with("by", study.figure), Ranking.LEVEL, 0);
        return new RankingNotes(result).all().toString();
    }

    private List<Note> notesThatMatter() {
        return new RankingNotes(Comparisons.byCost(new ResultFolder(folder))).brief();
    }

    @Test
    void aLastQuarterThatReversesTheOrderIsInTheAnswer() throws IOException {
        List<DoubleUnaryOperator> gaps = List.of(
                time -> time < 0.4 ? 60 : -20,
                time -> time < 0.75 ? 20 : -20,
                time -> 60 - 95 * time,
                time -> time > 0.2 && time < 0.6 ? 70 : -20);
        for (int seed = 0; seed < Effort.cases(30, 1000); seed++) {
            Random random = new Random(seed);
            String figure = FIGURES.get(random.nextInt(FIGURES.size()));
            DoubleUnaryOperator gap = gaps.get(random.nextInt(gaps.size()));
            int sign = random.nextBoolean() ? 1 : -1;
            Study study = new Study(
                    figure,
                    random.nextBoolean(),
                    1 + random.nextInt(6),
                    16 + random.nextInt(30),
                    0.5 * random.nextInt(3),
                    0.9 * random.nextDouble(),
                    time -> 100 + sign * gap.applyAsDouble(time));
            String said = said(study, random, "");
            String ahead = (sign > 0) == figure.equals("efficiency") ? "b" : "a";
            assertTrue(
                    said.contains("in the last quarter of the measured time, the lead goes to " + ahead)
                            && said.contains("; set '"),
                    "seed " + seed + ": " + study + said);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 10})
    @Tag("slow")
    void stationarySeriesWithMemoryRarelyGetTheNote(int seeds) throws IOException {
        Random random = new Random(seeds);
        int cases = Effort.cases(20, 200);
        int notes = 0;
        int reversals = 0;
        for (int i = 0; i < cases; i++) {
            String said = said(
                    new Study("cost", false, seeds, 20 + random.nextInt(40), 8, i % 2 == 0 ? 0.7 : 0.9, time -> 100),
                    random,
                    "");
            notes += said.contains("settled with a") ? 1 : 0;
            reversals += said.contains("last quarter") ? 1 : 0;
        }

        assertTrue(
                Math.max(notes, reversals) <= 2 + cases / 20,
                notes + " notes and " + reversals + " reversals in " + cases);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 5})
    void aSlowStartHasNotSettledUnlessAFaultExplainsIt(int seeds) throws IOException {
        Study study = new Study("cost", false, seeds, 20, 0.1, 0, time -> time < 0.3 ? 90 : 60);
        String said = said(study, new Random(1), "");
        assertTrue(said.matches(".*the cost has not settled with a.*; set 'warmup: 48m' and 'duration: 96m'.*"), said);
        assertEquals(seeds < 5, said.contains("heuristic"), said);
        assertEquals(NoteKind.UNSETTLED, notesThatMatter().get(0).kind());
        said(new Study("cost", false, seeds, 20, 0.1, 0, time -> time < 0.3 ? 30 : 60), new Random(1), "");
        assertEquals(NoteKind.UNSETTLED, notesThatMatter().get(0).kind());
        assertFalse(said(study, new Random(1), "{'from': 0, 'until': 630}").contains("settled"));
    }

    @Test
    void theAdviceKeepsTheWarmupForTheFaultOfAnotherPoint() throws IOException {
        Study study = new Study("cost", false, 1, 20, 0.1, 0, time -> time < 0.3 ? 90 : 60);
        String said = said(study, new Random(1), "], 'other': [{'from': 600}");
        assertTrue(said.contains("; set 'duration: 96m'") && !said.contains("warmup"), said);
    }
}
