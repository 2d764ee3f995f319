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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        String mean = row.split(" ", -1)[1];
        assertTrue(Files.readString(Path.of(path(name), "report.html")).contains('"' + mean), mean);
        if (Effort.THOROUGH || name.equals("results-live")) {
            assertTrue(egoist("plot", path(name), among, by, "--format=svg").startsWith(path(name + "/plots/answer.")));
        }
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
