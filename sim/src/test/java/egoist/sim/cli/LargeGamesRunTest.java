package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LargeGamesRunTest {
    private static final Path SMALL = Path.of("src/test/resources/small-games");
    private static final String SCENARIO = SMALL.resolve("scenario.yaml").toString();

    @Test
    void smallGamesKeepTheirResults(@TempDir Path out) throws IOException {
        Run run = Run.egoist("run", SCENARIO, "--out", out.toString());
        assertEquals(0, run.code(), run.err());
        for (String file : List.of("runs.csv", "timeseries.csv", "paths.csv", "measures.csv")) {
            List<String> rows = Files.readAllLines(out.resolve(file));
            for (String before : Files.readAllLines(SMALL.resolve(file))) {
                // Later versions may add rows, and columns at the end.
                assertTrue(rows.stream().anyMatch(row -> (row + ",").startsWith(before + ",")), file + ": " + before);
            }
        }
    }

    @Test
    void aLargeGameReportsItsSampleAndItsError(@TempDir Path out) throws IOException {
        Run run = Run.egoist(
                "run",
                SCENARIO,
                "--out",
                out.toString(),
                "--set",
                "game.exact-up-to=39",
                "--set",
                "game.sources=10",
                "--set",
                "metric=delay",
                "--set",
                "misbehaviour={share: 0.03, cost-factor: 2}",
                "--details");
        assertEquals(0, run.code(), run.err());
        assertTrue((run.out() + run.err()).contains("sampled sources"), run.out());
        String measures = Files.readString(out.resolve("measures.csv"));
        assertEquals(
                5,
                measures.lines()
                        .filter(row -> row.contains(",sampled-sources,,10"))
                        .count(),
                measures);
        assertEquals(
                5,
                measures.lines()
                        .filter(row -> row.matches(".*,cost-sampling-error,,[0-9.]+"))
                        .count(),
                measures);
        assertEquals(
                5,
                measures.lines()
                        .filter(row -> row.matches(".*,liars-cost-to-honest,,[0-9.]+"))
                        .count(),
                measures);
        assertEquals(1, Files.readAllLines(out.resolve("rewirings.csv")).size());
    }

    @Test
    void zipfPreferencesAndCoordinatesWorkInALargeGame(@TempDir Path out) throws IOException {
        Path scenario = Files.writeString(out.resolve("zipf.yaml"), """
            peers: 60
            k: 4
            policies: [k-regular]
            preferences: zipf
            seeds: 1
            game: {epochs: 1, source: coordinates}
            """);
        double[] costs = new double[2];
        for (int large = 0; large < 2; large++) {
            Path results = out.resolve("results-" + large);
            Run run = Run.egoist(
                    "run",
                    scenario.toString(),
                    "--out",
                    results.toString(),
                    "--set",
                    "game.exact-up-to=" + (60 - large));
            assertEquals(0, run.code(), run.err());
            assertTrue(Files.readString(results.resolve("measures.csv")).contains("coordinate-error,p50"));
            costs[large] = new ResultFolder(results).runs().get(0).value(ResultColumn.COST);
        }
        assertEquals(costs[0], costs[1], 1e-3, "a sample of all peers gives the exact cost");
    }

    /** Preparing such a run must take no time or memory that depends on its size. */
    @Test
    void aDryRunOfAMillionPeersEstimatesOneGameOfLinearSize(@TempDir Path out) {
        Run run = Run.egoist(
                "run",
                "../scenarios/large/hundred-thousand.yaml",
                "--out",
                out.toString(),
                "--dry-run",
                "--set",
                "peers=1000000",
                "--only",
                "policy=bounded-best-response");
        assertEquals(0, run.code(), run.err());
        assertTrue(
                run.out().matches("(?s).*memory +about [5-9]\\d\\d MiB \\(one simulation of .*time +about \\d+ min.*"),
                run.out());
    }

    /** A decision among 100,000 peers was measured at half a second, which makes 14 hours for an epoch. */
    @Test
    void aDryRunShowsThatSampledBestResponseIsQuadratic(@TempDir Path out) {
        Run run = Run.egoist(
                        "run",
                        "../scenarios/large/hundred-thousand.yaml",
                        "--out",
                        out.toString(),
                        "--dry-run",
                        "--set",
                        "policies=[sampled-best-response]",
                        "--set",
                        "game.epochs=1")
                .expect(0);
        assertTrue(run.out().matches("(?s).*time +about 1\\d h .*"), run.out());
    }

    @ParameterizedTest
    @CsvSource({"1, " + (OverlayLinks.MAX_PEERS + 1), "11, 10000"})
    void theReportLeavesOutAnOverlayThatIsTooLargeToDraw(int k, int peers, @TempDir Path out) throws IOException {
        Run run = Run.egoist(
                "run", SCENARIO, "--out", out.toString(), "--set", "policies=[k-random]", "--set", "metric=delay");
        assertEquals(0, run.code(), run.err());
        Path runs = out.resolve("runs.csv");
        Files.writeString(runs, Files.readString(runs).replace(",5,40,", "," + k + "," + peers + ","));
        Files.writeString(out.resolve("wirings.csv"), "policy\nmust not be read\n");
        String page = HtmlReport.of(ResultFolder.open(out));
        assertTrue(page.contains("\"topologies\":[]") && page.contains("--format graphml"));
    }
}
