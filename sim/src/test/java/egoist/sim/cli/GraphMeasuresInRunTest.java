package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Graph measures can be asserted, compared and drawn like other results, and a run says which of them are estimates. */
class GraphMeasuresInRunTest {
    private static final String SCENARIO = """
        peers: 16
        k: 1..2
        seeds: 4
        policies: [k-regular, full-mesh]
        game: {epochs: 2}
        groups:
          attackers: {count: 2}
        applications: [{application: graph, exact-up-to: 15, sources: 4, measures: "hops, degrees, removal"}, eclipse]
        assert: |
          measure(diameter).k-regular >= 15 * measure(diameter).full-mesh where k = 1
          measure(connected-share-random:50).full-mesh >= 1
          measure(diametre).full-mesh < 2
        """;

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void graphMeasuresAreOrdinaryResults() throws IOException {
        Path scenario = Files.writeString(folder.resolve("scenario.yaml"), SCENARIO);
        Path run = folder.resolve("run");
        Run first = Run.egoist("run", scenario.toString(), "--out", run.toString(), "--details")
                .expect(SimExitCodes.FAILED);
        String err = first.err();
        assertTrue(err.contains("✓ measure(diameter).k-regular"), err);
        assertTrue(err.contains("✓ measure(connected-share-random:50).full-mesh >= 1 (in all 2 settings)"), err);
        assertTrue(err.contains("did you mean measure(diameter)?"), err);
        String note = "estimated from the paths of 4 sampled peers, and the diameter is a lower bound";
        assertTrue(first.out().replaceAll("\\s+", " ").contains(note), first.out());
        assertTrue(Files.readString(run.resolve("report.html")).contains(note));

        Run compared = Run.egoist("compare", run.toString(), "--against", "k-regular", "--measure", "hops");
        assertTrue(compared.expect(ExitCodes.OK).out().contains("better"), compared.out());

        List<String> drawn = Figures.of(ResultFolder.open(run), RankedSeries.NONE, point -> true).stream()
                .map(Figure::id)
                .toList();
        assertTrue(
                drawn.containsAll(List.of(
                        "diameter-k",
                        "paths-through-group-k",
                        "hops-at-most",
                        "in-degree-at-most",
                        "connected-share-by-degree")),
                drawn.toString());
        assertFalse(drawn.contains("clustering-k"), "not asked for");
    }
}
