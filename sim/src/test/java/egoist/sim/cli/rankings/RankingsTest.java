package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Terminal;
import egoist.sim.cli.Run;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs comparisons on a results folder with chosen numbers. */
class RankingsTest {
    private static final String RULE = "messages.forwarding";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeResults() throws IOException {
        Files.writeString(folder.resolve("manifest.json"), "{\"axes\": [\"" + RULE + "\"]}");
        Files.writeString(folder.resolve("runs.csv"), "policy,k,n,metric,seed," + RULE + ",cost_mean,trace_hash\n");
        Files.writeString(folder.resolve("measures.csv"), "policy,k,n,metric,seed," + RULE + ",measure,at,value\n");
        add("gossip", "560 590 541 570", "1 1 1 1");
        add("tree", "340 395 310 352", "1 1 1 1");
        add("flood", "575 588 570 601", "1 1 1 1");
    }

    private void add(String rule, String times, String delivered) throws IOException {
        for (int seed = 0; seed < 4; seed++) {
            String cell = "full-mesh,4,20,delay," + seed + "," + rule + ",";
            Files.writeString(folder.resolve("runs.csv"), cell + "74,\n", StandardOpenOption.APPEND);
            Files.write(
                    folder.resolve("measures.csv"),
                    List.of(
                            cell + "messages-p90-ms,," + times.split(" ", -1)[seed],
                            cell + "messages-delivered-share,," + delivered.split(" ", -1)[seed],
                            cell + "messages-bits-per-s,payload,80000",
                            cell + "messages-bits-per-s,notices,4000"),
                    StandardOpenOption.APPEND);
        }
    }

    private Run compare(String... options) {
        return Run.egoist(Stream.concat(Stream.of("compare", folder.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private String ranking(String measure) {
        return compare("--among", RULE, "--measure", measure).expect(0).out().replaceAll("\\s+", " ");
    }

    /**
     * The expected values are from {@code scipy.stats.ttest_rel} on the logarithms. The factors are Holm's: for the leader tree among its
     * three tests, and for the others among those and two more against gossip.
     */
    @Test
    void testsAlongAnAxisAgreeWithSciPy() throws IOException {
        add("lossy", "200 260 190 205", "0.9 0.9 0.9 0.9");
        JsonNode rows = JsonMapper.shared()
                .readTree(compare("--against", RULE + "=gossip", "--measure=messages-p90-ms", "--format=json")
                        .expect(3)
                        .out())
                .path("rows");

        assertEquals(List.of("better", "unclear", "delivers less"), rows.findValuesAsString("verdict"));
        assertEquals(2 * 0.0006316780384111437, rows.path(0).path("p").asDouble(), 1e-11);
        assertEquals(0.09545705915400426, rows.path(1).path("p").asDouble(), 1e-9);
        assertEquals(5 * 0.0003573377190287964, rows.path(2).path("p").asDouble(), 1e-11);
        assertEquals(24.062044, rows.path(0).path("difference_ci95").asDouble(), 1e-5);
    }

    @Test
    void aClearAnswerIsACaptionAndATable() {
        assertEquals(
                """
            Time until 90 % have a message: 4 seeds, mode protocol (less is better)

            messages.forwarding  mean (ms)  change %      p  verdict  delivered %  kB/s
            tree                  349 +-56                   best          100.00  10.5
            gossip                565 +-32  +62 +-17  0.001  worse         100.00  10.5
            flood                 584 +-22  +67 +-23  0.001  worse         100.00  10.5
            """,
                compare("--among", RULE, "--measure=messages-p90-ms").expect(0).out());
    }

    /** The first shortfall is small, and the second is large. */
    @ParameterizedTest
    @CsvSource({
        "200 260 190 205, 0.995 0.996 0.995 0.994, delivers less",
        "200 260 190 205, 0.9 0.8 0.85 0.9, delivers less",
        "200  190 205, 1 0.8 1 1, incomplete"
    })
    void aTimeNeverWinsByLeavingOutDeliveries(String times, String delivered, String verdict) throws IOException {
        add("lossy", times, delivered);
        String out = ranking("messages-p90-ms");

        assertTrue(out.matches(".* tree( 4)? 349 \\+-56 best .*"), out);
        String seeds = verdict.equals("incomplete") ? " 3" : "";
        assertTrue(out.matches(".* lossy" + seeds + " [-+.< 0-9]*" + verdict + " .*"), out);
        compare("--against=tree", "--measure=messages-p90-ms", "--fail-on=better")
                .expect(0);
    }

    @Test
    void aLargeShortfallThatIsNotSignificantLeavesNoWinner() throws IOException {
        add("lossy", "200 260 190 205", "1 1 0.5 1");
        String out = ranking("messages-p90-ms");

        assertTrue(out.contains("tree leads, but not significantly."), out);
        assertTrue(out.matches(".* lossy 214 .* unclear 87.50 .* takes the lead from lossy.*"), out);
        compare("--against=tree", "--measure=messages-p90-ms", "--fail-on=better")
                .expect(0);
    }

    /** The lead is 135.5 ms, and 0.5 % of the results are missing. */
    @ParameterizedTest
    @CsvSource({"2000, best", "26000, unclear", "30000, delivers less"})
    void aLeadMustSurviveTheDeadline(int deadline, String verdict) throws IOException {
        add("lossy", "200 260 190 205", "0.995 0.996 0.995 0.994");
        Files.writeString(
                folder.resolve("manifest.json"),
                "{'axes': ['%1$s'], 'deadline_ms': {'%1$s = lossy': %2$d, '%1$s = tree': %2$d, '%1$s = gossip': 1000, '%1$s = flood': 1000}}"
                        .formatted(RULE, deadline)
                        .replace('\'', '"'));
        String out = ranking("messages-p90-ms");

        assertTrue(out.matches(".* lossy [-+.< 0-9]* " + verdict + " .*"), out);
        assertTrue(out.contains(verdict + " 99.50 "), out);
    }

    @Test
    void aMeasureDeclaresThatMoreIsBetter() throws IOException {
        add("lossy", "1 1 1 1", "0.9 0.91 0.9 0.9");
        String out = ranking("messages-delivered-share");

        assertTrue(out.contains("gossip, tree and flood are tied"), out);
        assertTrue(out.matches(".* lossy [-+.< 0-9]* worse .*"), out);
    }

    @Test
    void aLongAnswerKeepsItsLeadersItsReferenceAndItsLastRow() throws IOException {
        for (int rule = 0; rule < 50; rule++) {
            add("rule" + rule, "400 410 420 " + (430 + rule), "1 1 1 1");
        }
        ComparisonResult result = FolderComparisons.of(
                new ResultFolder(folder),
                new ComparisonSettings("messages-p90-ms", RULE, "gossip", "", "", false),
                0.05,
                0);
        String out = new RankingTable(result).print(false, false, false, Terminal.NONE);

        assertTrue(out.lines().count() <= 60, out);
        assertTrue(Stream.of("\ntree ", "\ngossip ", "\nflood ", "37 of 53").allMatch(out::contains), out);
    }

    @Test
    void labelsStayTextInMarkdown() throws IOException {
        add("<b>|[x]", "1 2 1 2", "1 1 1 1");
        String out = compare("--among", RULE, "--measure=messages-p90-ms", "--format=markdown")
                .expect(0)
                .out();

        assertTrue(out.contains("\n&lt;b>|\\[x] is best.") && out.contains("| &lt;b>\\|[x] |"), out);
    }

    @ParameterizedTest
    @CsvSource({
        "--against=messages.forwarding=gosip, gossip",
        "--against=forwarding=tree, messages.forwarding",
        "--measure=messages-p90, messages-p90-ms"
    })
    void aWrongNameGetsTheNearest(String option, String meant) {
        String err = compare(option).expect(2).err();

        assertTrue(err.contains("did you mean '" + meant + "'?"), err);
    }
}
