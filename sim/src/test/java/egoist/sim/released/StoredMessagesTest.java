package egoist.sim.released;

import static egoist.sim.released.StoredFilesTest.copy;
import static egoist.sim.released.StoredFilesTest.egoist;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The results of version 0.4, with forwarding rules, partial views, real nodes and a recording, remain usable. */
@Tag("slow")
class StoredMessagesTest {
    @TempDir
    private Path folder;

    private Path study = Path.of("");

    @BeforeEach
    void copySamples() throws IOException {
        study = copy("c128a94", folder);
    }

    private String path(String name) {
        return study.resolve(name).toString();
    }

    @ParameterizedTest
    @CsvSource({
        "results-rules, --among=application, --measure=propagation-p90-ms, Time until 90 % have a message, tree 264 +-75",
        "results-partial, --among=policy, --measure=messages-p90-ms, Time until 90 % have a message, bounded-best-response 121 +-57",
        "results-live, --among=mode, --figure=cost, Path delay, protocol 59.7"
    })
    void resultsAnswerNewQuestions(String name, String among, String by, String title, String row) throws IOException {
        String out = egoist("compare", path(name), among, by);
        assertTrue(out.startsWith(title) && out.replaceAll("\\s+", " ").contains(row), out);
        egoist("report", path(name), among, by);
        String[] cells = row.split(" ", 2);
        String shown = reported(name, cells[0])
                .path("cells")
                .toString()
                .replace("\u00b1", "+-")
                .replace("+- ", "+-");
        assertTrue(shown.contains('"' + cells[1]), shown);
        if (Effort.THOROUGH || name.equals("results-live")) {
            assertTrue(egoist("plot", path(name), among, by, "--format=svg").startsWith(path(name + "/plots/answer.")));
        }
    }

    /** SciPy has computed these from measures.csv: the mean, its interval, and ttest_rel on logarithms with Holm's correction over the tests of both policies. */
    @ParameterizedTest
    @CsvSource({
        "results-rules, application, propagation, gossip, 300.560917, 88.743310, 0.138976559, 0.014444806, worse",
        "results-rules, application, propagation, mine, 326.510521, 166.045478, 0.237312665, 0.052458541, unclear",
        "results-partial, policy, messages, close-random, 143.337678, 70.668270, 0.185142337, 0.268022356, unclear"
    })
    void theReportTestsTheStoredTimes(
            String name,
            String among,
            String source,
            String row,
            double mean,
            double interval,
            double change,
            double p,
            String verdict)
            throws IOException {
        egoist("report", path(name), "--among=" + among, "--measure=" + source + "-p90-ms");
        JsonNode values = reported(name, row).path("values");
        assertEquals(mean, values.path("mean").asDouble(), 1e-5);
        assertEquals(interval, values.path("ci95").asDouble(), 1e-5);
        assertEquals(change, values.path("relative").asDouble(), 1e-8);
        assertEquals(p, values.path("p").asDouble(), 1e-8);
        assertEquals(verdict, values.path("verdict").asString());
    }

    /** Returns the first row with a name in the ranking of a folder's report. */
    private JsonNode reported(String results, String row) throws IOException {
        Matcher data = Pattern.compile("(?s)id=\"data\">(.*?)</script>")
                .matcher(Files.readString(Path.of(path(results), "report.html")));
        assertTrue(data.find());
        return JsonMapper.shared().readTree(data.group(1)).findParents("cells").stream()
                .filter(each ->
                        each.has("values") && each.path("name").asString("").equals(row))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void forwardingRulesGiveTheirStoredResults() {
        Programs.assumeInstalled("python3");
        egoist("verify", path("results-rules"), "--allow-programs", "--quiet");
    }

    /**
     * The first has churn, and 0.12 has corrected the penalties in its cost. Its other policy, bounded best response, has
     * another search since 0.19.
     */
    @ParameterizedTest
    @CsvSource({"partial.yaml, results-partial, path-cost", "live.yaml, results-live, cost"})
    void simulationsGiveTheirStoredCosts(String scenario, String results, String figure) {
        egoist(
                "run",
                path(scenario),
                "--only=seed=0" + (scenario.equals("live.yaml") ? ",mode=protocol" : ",policy=close-random"),
                "--out",
                path("again"));
        String compared = egoist("compare", path(results), path("again"), "--figure", figure, "--format=csv");

        assertEquals(
                List.of("0"),
                compared.lines()
                        .skip(1)
                        .map(row -> row.split(",", -1)[7])
                        .distinct()
                        .toList(),
                compared);
    }

    @Test
    void aRecordingIsSimulatedAndCompared() {
        egoist("run", path("recording/scenario.yaml"), "--set=seeds=1", "--out", path("simulated"));

        assertTrue(egoist("compare", path("recording"), path("simulated")).contains("a recording is one observation"));
    }
}
