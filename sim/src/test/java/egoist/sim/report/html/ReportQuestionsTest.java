package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report answers a study's own question: on its groups, its modes, its faults or its best changes. */
@Tag("slow")
class ReportQuestionsTest {
    /** Student's t for a 95 % interval of two values. */
    private static final double T_OF_TWO = 12.7062;

    private static ReportPage page;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        page = new ReportPage();
    }

    @AfterEach
    void theConsoleIsEmptyAndOnlyWideTablesAskForScrolling() {
        page.assertNoComplaints();
        page.open(page.browser.getCurrentUrl(), 450);
        assertEquals(List.of(), page.value("""
                [...document.querySelectorAll('.scroll')].filter(box => Boolean(box.dataset.hint?.includes('sideways'))
                  !== box.querySelector('table')?.offsetWidth > box.clientWidth + 12).map(box => box.ariaLabel)"""));
    }

    @AfterAll
    static void close() {
        if (page != null) {
            page.close();
        }
    }

    private Path open(String scenario) throws IOException {
        Path results = ReportPage.results(folder.resolve("study"), scenario);
        page.open(ReportPage.address(results), 1280);
        return results;
    }

    private static void assertOnFirstScreen(String selector) {
        assertEquals(
                true,
                page.value("document.querySelector('" + selector
                        + "').getBoundingClientRect().bottom + scrollY < innerHeight"));
    }

    /** Returns a column of the rows of a result file that have some values. */
    private static double[] stored(Path file, String column, Map<String, String> values) throws IOException {
        return ReportPage.rows(file).stream()
                .filter(row -> values.entrySet().stream()
                        .allMatch(value -> row.getField(value.getKey()).equals(value.getValue())))
                .mapToDouble(row -> Double.parseDouble(row.getField(column)))
                .toArray();
    }

    private static void assertMeanOfTwo(double[] seeds, NamedCsvRecord row, String mean, String half) {
        assertEquals(2, seeds.length);
        assertEquals((seeds[0] + seeds[1]) / 2, Double.parseDouble(row.getField(mean)), 1e-3, mean);
        assertEquals(T_OF_TWO * Math.abs(seeds[0] - seeds[1]) / 2, Double.parseDouble(row.getField(half)), 1e-3, half);
    }

    private static void assertRatio(double[] above, double[] below, NamedCsvRecord row, String heading) {
        assertMeanOfTwo(
                IntStream.range(0, above.length)
                        .mapToDouble(seed -> above[seed] / below[seed])
                        .toArray(),
                row,
                heading,
                heading + " ci95");
    }

    @Test
    void theFirstScreenComparesTheGroups() throws IOException {
        Path groups = open("""
                {peers: 12, k: 3, seeds: 2, game: {epochs: 3}, policies: [k-random, k-regular],
                 groups: {adopters: {share: 50%, policy: best-response}}, sweep: {share: {key: groups.adopters.share, values: [0%, 50%, 100%]}}}
                """).resolve("groups.csv");
        assertOnFirstScreen("#compared-groups");
        assertTrue(page.text("#compared-groups").contains("The group adopters runs best-response in place of"));
        List<NamedCsvRecord> rows = ReportPage.rows(page.save("#compared-groups", "csv", folder));
        assertEquals(
                List.of("0% k-random", "0% k-regular", "50% k-random", "50% k-regular", "100% (none)"),
                rows.stream()
                        .map(row -> row.getField("share") + " " + row.getField("policy"))
                        .toList());
        assertRatio(
                stored(groups, "path_cost_mean", Map.of("share", "50%", "policy", "k-random", "group", "adopters")),
                stored(groups, "path_cost_mean", Map.of("share", "50%", "policy", "k-random", "group", "others")),
                rows.get(2),
                "adopters / others");
        assertEquals(2, ReportPage.rows(page.save("#answer", "csv", folder)).size(), "only the two leaders are saved");
        assertTrue(page.text("#group-table").contains("adopters"), "the page opens where there are adopters");
        assertTrue(page.text("#setting-2")
                .endsWith("No peer runs these policies, because all are in groups with their own."));
    }

    @Test
    void theFirstScreenHasTheRatioOfTheModes() throws IOException {
        Path runs = open("""
                {mode: [game, protocol], peers: 10, k: 3, seeds: 2, policies: [k-closest, best-response], warmup: 1m, duration: 3m}
                """).resolve("runs.csv");
        assertOnFirstScreen("#compared-modes");
        for (NamedCsvRecord row : ReportPage.rows(page.save("#compared-modes", "csv", folder))) {
            assertRatio(
                    stored(runs, "cost_mean", Map.of("policy", row.getField("policy"), "mode", "protocol")),
                    stored(runs, "cost_mean", Map.of("policy", row.getField("policy"), "mode", "game")),
                    row,
                    "protocol / game");
        }
        String image = Files.readString(page.save("#figure-cost-time", "svg", folder));
        assertTrue(image.contains("study, mode game. "), "the image names only its own mode");
    }

    @Test
    void aTimeToRecoverHasItsIntervalAndItsFault() throws IOException {
        Path measures = open("""
                {mode: protocol, peers: 12, k: 3, seeds: 2, policies: [best-response], warmup: 1m, duration: 7m,
                 faults: [{fault: partition, peers: 0-3, from: 2m, until: 4m}, {fault: duplicate, from: 5m, until: 6m}]}
                """).resolve("measures.csv");
        assertOnFirstScreen("#setting-0 .footnote");
        assertEquals(
                "Peak and recovery are means of each seed's worst outage. Recovery counts from the end of the partition at 4 min.",
                page.text("#setting-0 .footnote"));
        assertOnFirstScreen("#figure-outage-time h3");
        assertTrue(page.text("#figure-cost-time .footnote").endsWith("miss any outage between two of them."));
        page.find("#figure-recovery-s-policy summary").click();
        assertEquals("policy time to recover (s)", page.text("#figure-recovery-s-policy thead"));
        assertTrue(page.text("[data-heading^=recovery]").contains("±"));
        assertMeanOfTwo(
                stored(measures, "value", Map.of("measure", "recovery-s")),
                ReportPage.rows(page.save("#setting-0", "csv", folder)).get(0),
                "recovery_s",
                "recovery_s_ci95");
        assertFalse(page.value("byId('answer').textContent + byId('notes').textContent")
                .toString()
                .contains("faults["));
    }

    @Test
    void theMapOfTheBestChangesAgreesWithTheirListAndNamesThePlaces() throws IOException {
        Path results = folder.resolve("changes");
        Run.egoist("run", "../scenarios/examples/real-network/best-changes.yaml", "--out=" + results)
                .expect(0);
        page.open(ReportPage.address(results), 1280);
        assertTrue(
                page.text("#epoch-text").startsWith("After the listed changes: 3 new links."),
                page.text("#epoch-text"));
        List<String> listed = ReportPage.rows(results.resolve("changes.csv")).stream()
                .skip(1)
                .map(row -> String.join(
                        ",", row.getField("step"), row.getField("peer_name"), row.getField("neighbour_name")))
                .toList();
        assertEquals(
                listed,
                ReportPage.rows(page.save("#map-tools", "csv", folder)).stream()
                        .filter(row -> row.getField("state").equals("new"))
                        .map(row -> String.join(
                                ",", row.getField("step"), row.getField("peer name"), row.getField("neighbour name")))
                        .sorted()
                        .toList());
        String image = Files.readString(page.save("#map-tools", "svg", folder));
        for (String place : List.of("Paris", "Frankfurt", "Madrid", "Lisbon")) {
            assertTrue(image.contains(">" + place + "<"), place);
        }
    }
}
