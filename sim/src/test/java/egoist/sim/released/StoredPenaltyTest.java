package egoist.sim.released;

import static egoist.sim.released.StoredFilesTest.egoist;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Studies by 0.17 keep their numbers and rankings. One of churn has a penalty in its cost, but was ranked by the
 * existing paths.
 */
@Tag("slow")
class StoredPenaltyTest {
    private static final Path SAMPLE = Path.of("src/test/resources/released/13672442");
    private static final String STORED = SAMPLE.resolve("results-plain").toString();

    @TempDir
    private Path folder;

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static JsonNode printedThen() throws IOException {
        return json(Files.readString(SAMPLE.resolve("plain.json")));
    }

    /** Returns the rows of a ranking without its tests, which 0.17 made on differences instead of ratios, and without the later name of the result. */
    private static JsonNode ranking(JsonNode printed) {
        JsonNode rows = printed.at("/answer/values").deepCopy();
        rows.forEach(row -> ((ObjectNode) row)
                .remove(List.of("p", "relative_ci95", "relative_low", "relative_high", "verdict", "result")));
        return rows;
    }

    /** The replies to probes that peers no longer send were under a thousandth of the traffic. */
    private static void assertEqualButForTraffic(JsonNode then, JsonNode now) {
        assertEquals(then.size(), now.size());
        for (int row = 0; row < then.size(); row++) {
            for (String field : List.of("control_kbits_per_s", "control_bits_per_s", "bits_ci95")) {
                if (then.get(row).has(field)) {
                    double earlier = ((ObjectNode) then.get(row)).remove(field).asDouble();
                    assertEquals(
                            earlier, ((ObjectNode) now.get(row)).remove(field).asDouble(), earlier / 1000, field);
                }
            }
        }
        assertEquals(then, now);
    }

    private JsonNode runAgain(String... options) throws IOException {
        String text =
                new ResultFolder(Path.of(STORED)).manifest().path("scenario").asString();
        Path scenario = Files.writeString(folder.resolve("again.yaml"), text);
        List<String> command = new ArrayList<>(
                List.of("run", scenario.toString(), "--format=json", "--out=" + folder.resolve("again")));
        command.addAll(List.of(options));
        return json(egoist(command.toArray(String[]::new)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "start"})
    void theFolderKeepsItsRankingAndIsRepeated(String study) throws IOException {
        String stored = SAMPLE.resolve("results-" + study).toString();
        assertEquals(
                ranking(json(Files.readString(SAMPLE.resolve(study + ".json")))),
                ranking(json(egoist("compare", stored, "--format=json"))));
        if (study.equals("start")) {
            String verified = egoist("verify", stored, "--quiet");
            assertTrue(verified.lines().anyMatch(line -> line.startsWith("same: ")), verified);
        } else {
            // Under churn, peers send fewer replies to probes than in 0.17. The links and the costs are the same.
            List<String> files = egoist(3, "verify", stored, "--quiet")
                    .lines()
                    .filter(line -> line.contains(".csv differs"))
                    .map(line -> line.substring(0, line.indexOf(".csv")))
                    .toList();
            assertEquals(List.of("measures-summary", "measures", "overhead", "runs", "summary"), files);
        }
    }

    /** The values of p are from SciPy's ttest_rel on the logarithms of the costs in runs.csv, with Holm's correction. */
    @ParameterizedTest
    @CsvSource({
        "plain, 1, close-random best, bitcoin worse, 0.005053007",
        "start, 1, best-response unclear, k-closest unclear, 0.161636180",
        "start, 2, best-response unclear, start worse, 0.026349913"
    })
    void theStoredCostsAreTestedByTheirRatios(String study, int row, String leader, String other, double p) {
        JsonNode rows = json(egoist(
                        "compare", SAMPLE.resolve("results-" + study).toString(), "--format=json"))
                .at("/answer/values");
        assertEquals(List.of(leader, other), List.of(verdict(rows.get(0)), verdict(rows.get(row))));
        assertEquals(p, rows.get(row).path("p").asDouble(), 1e-8);
    }

    private static String verdict(JsonNode row) {
        return row.path("policy").asString() + " " + row.path("verdict").asString();
    }

    @Test
    void aNewRunHasTheSameRankingAndIsComparedWithoutThePenalty() throws IOException {
        JsonNode now = runAgain();
        assertEqualButForTraffic(ranking(printedThen()), ranking(now));
        assertEquals(List.of("best", "worse"), now.at("/answer/values").findValuesAsString("verdict"));
        // SciPy's ttest_rel on the logarithms of the stored path costs.
        assertEquals(0.005053007, now.at("/answer/values/1/p").asDouble(), 1e-8);
        assertEquals(
                printedThen().path("summary").findValues("path_cost_mean"),
                now.path("summary").findValues("cost_mean"));

        JsonNode compared =
                json(egoist("compare", STORED, folder.resolve("again").toString(), "--by=cost", "--format=json"));
        assertEquals("path-cost", compared.path("quantity").asString());
        assertEquals(List.of("equal", "equal"), compared.path("rows").findValuesAsString("verdict"));
    }

    @Test
    void aPenaltyOfZeroGivesTheEarlierNumbers() throws IOException {
        assertEqualButForTraffic(
                printedThen().path("summary"), runAgain("--set=penalty=0").path("summary"));
    }
}
