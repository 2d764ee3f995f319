package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import egoist.sim.assertion.Assertion;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An assertion on a cost without a penalty must not hold only because paths are missing. */
class AssertedShortfallsTest {
    @TempDir
    private Path folder;

    /** Best response costs 100 ms and {@code k-closest} 90 ms. The longest path of both takes 4,090 ms. */
    @ParameterizedTest
    @CsvSource({
        "0, 0.001, cost.k-closest < cost.best-response, true",
        "0, 0.005, cost.k-closest < cost.best-response, false",
        "0, 0.005, cost.k-closest < 1.2 * cost.best-response, true",
        "0, 0.02, cost.k-closest < 9 * cost.best-response, false",
        "0.02, 0.02, cost.k-closest < cost.best-response, true",
        "0, 0.005, cost.k-closest < 91, true",
        "0, 0.02, cost.k-closest < 169, false",
        "0, 0.02, cost.k-closest < 171, true",
        "0, 0.2, cost.k-closest < 9000, false",
        "0, 0.2, cost.k-closest > 80, true",
        "0, 0.001, ratio.k-closest < 0.95, true",
        "0, 0.005, ratio.k-closest < 1, false",
        "0, 0, ratio.k-closest > 0.85, true",
        "0.005, 0, ratio.k-closest > 0.85, false",
        "0.2, 0, ratio.k-closest < 1, true"
    })
    void missingPathsCountAsTheWorst(double missingOfReference, double missing, String claim, boolean holds)
            throws IOException {
        StringBuilder runs = new StringBuilder(
                "policy,k,n,metric,seed,cost_mean,unreachable_share,penalty_share,pair_penalty,trace_hash\n");
        StringBuilder measures = new StringBuilder("policy,k,n,metric,seed,measure,at,value\n");
        for (int seed = 0; seed < 3; seed++) {
            String simulation = ",2,9,delay," + seed + ",";
            runs.append("best-response" + simulation + "100," + missingOfReference + ",0,,\n");
            runs.append("k-closest" + simulation + "90," + missing + ",0,,\n");
            for (String policy : List.of("best-response", "k-closest")) {
                measures.append(policy + simulation + "path-cost,max,4090\n");
            }
        }
        Files.writeString(folder.resolve("runs.csv"), runs);
        Files.writeString(folder.resolve("measures.csv"), measures);
        String text = "{peers: 9, k: 2, policies: [best-response, k-closest], assert: " + claim + "}";
        Scenario scenario = new ScenarioReader()
                .readSweep(folder.resolve("s.yaml"), text, List.of(), folder)
                .orThrow()
                .base();

        Assertion.Outcome outcome =
                Assertions.check(scenario, new ResultFolder(folder)).get(0);

        assertEquals(holds, outcome.holds(), outcome::toString);
        assertEquals(!holds, outcome.detail().contains("covers only the "), outcome::toString);
    }
}
