package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The charts of a sweep show all its results, whatever their values and the names of the swept settings. */
class SweptChartsTest {
    @TempDir
    private Path folder;

    private ResultFolder run(String sweep) throws IOException {
        Path scenario = Files.writeString(folder.resolve("swept.yaml"), """
            peers: [6, 8]
            k: 2
            seeds: 1
            metric: load
            policies: [full-mesh, k-regular]
            network: {load: constant}
            game: {epochs: 1}
            sweep:
            """ + "  " + sweep);
        Run.egoist("run", scenario.toString(), "--out", folder.resolve("out").toString())
                .expect(0);
        return ResultFolder.open(folder.resolve("out"));
    }

    @Test
    void aSweptSettingNamedAfterATimeKeepsItsFirstValueOnTheAxis() throws IOException {
        ResultFolder results =
                run("idle-time: {key: network.load, values: ['{model: constant, load: 100}', constant]}");
        Figure costs = Figures.ofAllPoints(results, RankedSeries.NONE).stream()
                .filter(figure -> figure.id().equals("cost-idle-time"))
                .findFirst()
                .orElseThrow();
        assertTrue(costs.valueAxis().to() >= 100, costs.valueAxis().toString());
    }

    @Test
    void aHeatMapOfCostsKeepsAPolicyWhoseCostIsOne() throws IOException {
        ResultFolder results = run("network.latency: [euclidean, geographic]");
        JsonNode data =
                new JsonMapper().valueToTree(ReportData.of(results, FolderComparisons.ofStudy(results, note -> {})));
        JsonNode costs = data.path("maps")
                .valueStream()
                .filter(map -> map.path("value").asString().equals("cost"))
                .findFirst()
                .orElseThrow();
        assertEquals(List.of("full-mesh", "k-regular"), costs.path("series").findValuesAsString("name"));
    }
}
