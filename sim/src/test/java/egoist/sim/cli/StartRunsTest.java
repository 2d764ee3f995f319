package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run with the key {@code start} ranks and draws the untouched overlay. */
@Tag("slow")
class StartRunsTest {
    @TempDir
    private Path folder;

    private void writeRing(int step) throws IOException {
        Files.writeString(
                folder.resolve("ring.csv"),
                IntStream.range(0, 11)
                        .mapToObj(peer -> peer + "," + (peer + step) % 11 + "\n")
                        .collect(Collectors.joining("", "from,to\n", "")));
    }

    private Run run(String more) throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("s.yaml"),
                "peers: 11\nk: 2\nseeds: 2\npolicies: best-response\ngame: {epochs: 3}\n" + more);
        return Run.egoist(
                        "run",
                        scenario.toString(),
                        "--out",
                        folder.resolve("out").toString())
                .expect(0);
    }

    private ResultFolder results() {
        return new ResultFolder(folder.resolve("out"));
    }

    private double baselineCost() {
        return results().runs().stream()
                .filter(run -> run.treatment().policy().equals("start"))
                .mapToDouble(run -> run.value(ResultColumn.COST))
                .average()
                .orElseThrow();
    }

    @Test
    void theRankingAndTheChartBeginWithTheFile() throws IOException {
        writeRing(1);
        String out = run("start: {file: ring.csv, links: both-ways}\ncompare: {against: start}\n")
                .out();
        assertTrue(out.contains("replaced %"), out);
        assertTrue(out.lines().anyMatch(line -> line.matches("\\W*start .* 0\\.0\\W*")), out);
        Figure chart = Figures.ofAllPoints(results(), RankedSeries.NONE).stream()
                .filter(figure -> figure.id().equals("cost-time"))
                .findFirst()
                .orElseThrow();
        for (Figure.Series curve : chart.series()) {
            assertEquals(0, curve.x()[0]);
            assertEquals(baselineCost(), curve.y()[0], 1e-3);
        }
        Run.egoist("verify", folder.resolve("out").toString()).expect(0);
    }

    @Test
    void theColumnStaysIfNoLinkOfTheStartHasBothEndsOnline() throws IOException {
        Files.writeString(folder.resolve("star.csv"), "from,to\n0,1\n0,2\n0,3\n0,4\n");
        Files.writeString(
                folder.resolve("log.csv"),
                "time,node,event\n0,0,join\n0,1,join\n0,2,join\n0,3,join\n0,4,join\n30,0,leave\n");
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
                peers: 5
                k: 2
                seeds: 1
                policies: best-response
                start: star.csv
                churn: {model: trace, file: log.csv, assign: by-name}
                """);
        String out = Run.egoist(
                        "run",
                        scenario.toString(),
                        "--out",
                        folder.resolve("out").toString())
                .expect(0)
                .out();
        assertTrue(out.lines().anyMatch(line -> line.matches("policy .* replaced( %)?")), out);
    }

    @Test
    void inTheExampleBothPoliciesImproveOnTheCrawl() {
        String example = "../scenarios/examples/real-network/real-network.yaml";
        Run.egoist(
                        "run",
                        example,
                        "--set",
                        "seeds=2",
                        "--out",
                        folder.resolve("out").toString())
                .expect(0);
        assertEquals(6, results().runs().size());
        assertTrue(results().runs().stream()
                .filter(run -> !run.treatment().policy().equals("start"))
                .allMatch(run -> run.value(ResultColumn.COST) < baselineCost()));
    }

    @Test
    void theGuideShowsTheChangesOfItsExample() throws IOException {
        String said = Run.egoist(
                        "run", "../scenarios/examples/real-network/best-changes.yaml", "--out=" + folder.resolve("out"))
                .expect(0)
                .out();
        String guide = Files.readString(Path.of("docs/measured-data.md"));
        assertTrue(guide.contains(said.substring(said.indexOf("The changes of"))), said);
    }

    @Test
    void anEditedFileIsSimulatedAgain() throws IOException {
        writeRing(1);
        run("start: ring.csv\n");
        double before = baselineCost();
        writeRing(2);
        run("start: ring.csv\n");
        assertNotEquals(before, baselineCost());
    }

    @Test
    void aSweepComparesAFileWithTheUsualStart() throws IOException {
        writeRing(1);
        run("sweep: {start: [none, ring.csv]}\n");
        assertEquals(
                List.of("best-response", "best-response", "start"),
                results().summary().stream().map(row -> row.policy()).toList());
    }
}
