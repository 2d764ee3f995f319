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
        "results-rules, --among=application, --measure=propagation-p90-ms, time until 90 % have a message is 264 ms",
        "results-partial, --among=policy, --measure=messages-p90-ms, time until 90 % have a message is 121 ms",
        "results-live, --among=mode, --figure=cost, the cost is 59.7 ms"
    })
    void resultsAnswerNewQuestions(String name, String among, String by, String answer) throws IOException {
        String out = egoist("compare", path(name), among, by);
        assertTrue(out.replaceAll("\\s+", " ").contains(answer), out);
        egoist("report", path(name), among, by);
        assertTrue(Files.readString(Path.of(path(name), "report.html")).contains(answer));
        if (Effort.THOROUGH || name.equals("results-live")) {
            assertTrue(egoist("plot", path(name), among, by, "--format=svg").startsWith(path(name + "/plots/answer.")));
        }
    }

    @Test
    void forwardingRulesGiveTheirStoredResults() {
        Programs.assumeInstalled("python3");
        egoist("verify", path("results-rules"), "--allow-programs", "--quiet");
    }

    /** The first has churn, and 0.12 has corrected the penalties in its cost. */
    @ParameterizedTest
    @CsvSource({"partial.yaml, results-partial, path-cost", "live.yaml, results-live, cost"})
    void simulationsGiveTheirStoredCosts(String scenario, String results, String figure) {
        egoist(
                "run",
                path(scenario),
                "--only=seed=0" + (scenario.equals("live.yaml") ? ",mode=protocol" : ""),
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
