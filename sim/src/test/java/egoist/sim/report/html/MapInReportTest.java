package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.cli.Run;
import egoist.sim.report.figure.OverlayLinks;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.chrome.ChromeDriver;

@Tag("slow")
class MapInReportTest {
    @TempDir
    static Path results;

    /** The game counts as large, so only its history has the changes. */
    @BeforeAll
    static void play(@TempDir Path home) throws IOException {
        Path scenario = Files.writeString(home.resolve("s.yaml"), """
            {peers: 20, k: 4, seeds: 2, policies: [bounded-best-response, close-random], network.latency: euclidean,
             game: {epochs: 5, exact-up-to: 10}, history: true, compare.by: cost}
            """);
        StringWriter output = new StringWriter();
        int code = Run.parserFor("run")
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute("run", scenario.toString(), "--out", results.toString());
        assertEquals(0, code, output.toString());
    }

    @Test
    void aFullPageKeepsTheLastEpochs() {
        ResultFolder folder = ResultFolder.open(results);
        OverlayLinks whole = OverlayLinks.withHistory(folder, OverlayLinks.of(folder, point -> true), 5, 5)
                .get(0);
        for (int links = 0; links < whole.size(); links += 10) {
            OverlayLinks kept = TopologyData.lastEpochs(whole, links);
            int first = kept.log().get(0).epoch();
            assertTrue(first > 0 && (kept.size() <= links || first == whole.lastEpoch()));
            for (int epoch = first; epoch <= whole.lastEpoch(); epoch++) {
                assertEquals(whole.linksAfter(epoch), kept.linksAfter(epoch));
            }
        }
    }

    @Test
    void theMapFollowsTheAnswerAndShowsTheChangesOfTheHistory() {
        ChromeDriver browser = Chromium.start();
        try {
            browser.get(results.resolve(HtmlReport.FILE).toUri().toString());
            check(browser);
            assertEquals(
                    true,
                    browser.executeScript("return topology.links.inState('kept', 'new').every(link => link.cost > 0)"));
        } finally {
            browser.quit();
        }
    }

    /** With 2,000 links, the map draws only a sample of the others. */
    @Test
    void theReportListsTheBestChangesAndTheMapMarksAll(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("ring.csv"),
                IntStream.range(0, 2000)
                        .mapToObj(link -> "n" + link / 10 + ",n" + (link / 10 + link % 10 + 1) % 200 + "\n")
                        .collect(Collectors.joining("", "from,to\n", "")));
        Path changed = ReportPage.results(folder.resolve("changed"), """
                {peers: 200, seeds: 1, start: {file: ring.csv, links: one-way},
                 policies: {policy: best-changes, changes: 2, move: true}}
                """);
        try (ReportPage page = new ReportPage()) {
            page.open(ReportPage.address(changed), 1280);
            for (NamedCsvRecord row :
                    ReportPage.rows(changed.resolve("changes.csv")).subList(1, 5)) {
                String link = row.getField("peer_name") + " -> " + row.getField("neighbour_name");
                assertTrue(page.text(".changes").contains(link), link);
                page.await("""
                        topology.map.chart.getOption().series.find(series => series.id === 'listed-%s').data.some(line =>
                          line.name === '%s' && line.coords.map(([x]) => x).join() === [%s, %s].map(peer => topology.world.x[peer]).join())
                        """.formatted(
                                row.getField("change").equals("add") ? "new" : "dropped",
                                row.getField("step"),
                                row.getField("peer"),
                                row.getField("neighbour")));
            }
            page.find("#topology-choices label:nth-of-type(5) input").click();
            page.await("topology.share() === 1");
            assertEquals(0, page.number("topology.drawn('dropped').length"), "listed links are drawn only once");
            page.assertNoComplaints();
        }
    }

    private static void check(ChromeDriver browser) {
        assertEquals(List.of("topology", 2L, true), browser.executeScript("""
            const bars = [...document.querySelectorAll('#answer tbody tr')].map(row => row.style.getPropertyValue('--bar'));
            return [document.querySelector('main section').id, new Set(bars).size,
              data.answer.settings[0].rows.every((row, i) => bars[i] === policyOf(row.name).color)];
            """));
        assertEquals(List.of("h", false, true, 20L, true), browser.executeScript("""
            topology.open('bounded-best-response');
            const pairs = new Set(topology.links.inState('kept', 'new').map(link => [link.from, link.to].sort().join()));
            const { x, y } = topology.degrees.figure.series[0], sum = values => values.reduce((a, b) => a + b);
            return [topology.log[0].cause, byId('epochs').hidden, sum(x.map((links, i) => links * y[i])) === 2 * pairs.size, sum(y),
              topology.drawn('new').length > 0];
            """));
    }
}
