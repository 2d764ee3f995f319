package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.random.SplitMix64;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranks result files that are computed from known times of single messages. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Tag("slow")
class LostMessagesTest {
    private static final int MESSAGES = 1000;
    private static final double DEADLINE_MS = 5000;

    @TempDir
    private Path folder;

    private final SplitMix64 random = new SplitMix64(1);

    /** Up to 0.17, the files counted all lost messages with their deadline. Their rankings are the same. */
    @Parameter
    private boolean earlier;

    /** A message that takes the deadline reaches only 89 % of its receivers, which hardly shows in the share delivered. */
    private Map<String, ComparisonResult.Entry> ranked(IntToDoubleFunction first, IntToDoubleFunction second)
            throws IOException {
        StringBuilder runs = new StringBuilder("policy,k,n,metric,seed,cost_mean,trace_hash\n");
        StringBuilder measures = new StringBuilder("policy,k,n,metric,seed,measure,at,value\n");
        for (int seed = 0; seed < 5; seed++) {
            for (String policy : new String[] {"first", "second"}) {
                double noise = random.nextDouble();
                double[] times = IntStream.range(0, MESSAGES)
                        .mapToDouble(policy.equals("first") ? first : second)
                        .map(time -> Math.min(DEADLINE_MS, time + noise))
                        .toArray();
                double lost = (double) Arrays.stream(times)
                                .filter(time -> time == DEADLINE_MS)
                                .count()
                        / MESSAGES;
                String row = policy + ",2,9,delay," + seed + ",";
                runs.append(row + "1,0\n");
                boolean leftOut = !earlier && lost <= 0.05;
                measures.append(row + "messages-p90-ms,,"
                        + Arrays.stream(times)
                                .filter(time -> !leftOut || time < DEADLINE_MS)
                                .average()
                                .orElseThrow() + "\n");
                measures.append(row + "messages-delivered-share,," + (1 - 0.11 * lost) + "\n");
                String share = leftOut ? "messages-lost-share" : "messages-cut-off-share";
                measures.append(lost > 0 ? row + share + ",messages-p90-ms," + lost + "\n" : "");
            }
        }
        Files.writeString(folder.resolve("runs.csv"), runs);
        Files.writeString(folder.resolve("measures.csv"), measures);
        Files.writeString(folder.resolve("manifest.json"), """
                {"egoist": "%s", "mode": "protocol", "deadline_ms": {"": 5000}, "message_loads": {"": {"": {"deadline_us": 5000000}}}}
                """.formatted(earlier ? "0.17.0" : "0.18.0"));
        Map<String, ComparisonResult.Entry> entries = new LinkedHashMap<>();
        FolderComparisons.of(
                        new ResultFolder(folder),
                        ComparisonSettings.DEFAULT.with("by", "messages-p90-ms"),
                        Ranking.LEVEL,
                        0)
                .entries()
                .forEach(entry -> entries.put(entry.name(), entry));
        return entries;
    }

    private static IntToDoubleFunction losing(int lost, double millis) {
        return message -> message < lost ? DEADLINE_MS : millis;
    }

    @Test
    void aFewLostMessagesStandBesideTheTimeOfTheOthers() throws IOException {
        ComparisonResult.Entry first = ranked(losing(3, 100), losing(0, 150)).get("first");
        assertEquals(Verdict.BEST, first.verdict());
        assertFalse(first.candidate().cutOff());
        assertEquals(100.5, first.mean().mean(), 0.5);
        assertEquals(0.3, first.candidate().mean(ExtraColumns.LOST), 1e-9);
    }

    @Test
    void equalLossesLeaveTheWinner() throws IOException {
        assertEquals(
                Verdict.BEST,
                ranked(losing(40, 100), losing(40, 110)).get("first").verdict());
    }

    @Test
    void manyLostMessagesCutTheTimeOff() throws IOException {
        ComparisonResult.Entry first =
                ranked(losing(200, 100), losing(200, 110)).get("first");
        assertEquals(Verdict.CUT_OFF, first.verdict());
        assertTrue(first.mean().mean() > 1000);
    }

    @Test
    void noPolicyWinsByLosingItsSlowMessages() throws IOException {
        for (int both : new int[] {0, 20, 45}) {
            for (int slow : new int[] {1, 5, 9, 30, 70}) {
                for (double millis : new double[] {1000, 4900}) {
                    IntToDoubleFunction patient = message -> message >= both && message < both + slow
                            ? millis
                            : losing(both, 100).applyAsDouble(message);
                    assertNotEquals(
                            Verdict.BEST,
                            ranked(losing(both + slow, 100), patient)
                                    .get("first")
                                    .verdict(),
                            both + " lost, " + slow + " take " + millis);
                }
            }
        }
    }

    @Test
    void aTimeThatIsCutOffDoesNotLoseOnlyByCountingItsLostMessages() throws IOException {
        assertNotEquals(
                Verdict.BEST,
                ranked(losing(49, 140), losing(51, 100)).get("first").verdict());
    }
}
