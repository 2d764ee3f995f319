package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.NoteKind;
import egoist.sim.result.StoredNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Numbers keep their names and warnings when they leave the report, and large reports and phones can be read. */
@Tag("slow")
class SavedMeaningTest {
    @TempDir
    static Path folder;

    private static ReportPage page;
    private static Path split;

    /** With one link each, the closest peers form islands, and nothing heals the partition. */
    @BeforeAll
    static void run() throws IOException {
        page = new ReportPage();
        split = ReportPage.results(folder.resolve("split"), """
                {mode: [game, protocol], peers: 12, k: 1, seeds: 2, warmup: 1m, duration: 3m, game: {epochs: 2},
                 policies: [{policy: k-closest, ring: false, as: near}, k-regular]}
                """);
        ObjectNode manifest = (ObjectNode) new ResultFolder(split).manifest();
        manifest.withArray(StoredNotes.FIELD)
                .add(JsonMapper.shared()
                        .<ObjectNode>valueToTree(StoredNotes.entry(NoteKind.DISTORTED.note("the machine was busy"))));
        Files.writeString(split.resolve("manifest.json"), manifest.toString());
        HtmlReport.write(split);
    }

    @AfterEach
    void theConsoleIsEmpty() {
        page.assertNoComplaints();
    }

    @AfterAll
    static void close() {
        if (page != null) {
            page.close();
        }
    }

    private static void open(String name, String scenario, String choices, int width) throws IOException {
        page.open(ReportPage.address(ReportPage.results(folder.resolve(name), scenario)) + "#" + choices, width);
    }

    private static NamedCsvRecord saved(String selector) throws IOException {
        return ReportPage.rows(page.save(selector, "csv", folder)).get(0);
    }

    @Test
    void aWarningStandsAtTheRatioOfTheModesAndInItsFiles() throws IOException {
        page.open(ReportPage.address(split), 1280);

        String table = page.text("#compared-modes");
        assertTrue(table.startsWith("Cost with penalty (ms)") && table.contains("the machine was busy"), table);
        for (String tools : List.of("#compared-modes", "#modes-tools")) {
            assertTrue(saved(tools).getField("notes").contains("the machine was busy"), tools);
        }
        assertTrue(Files.readString(page.save("#answer .plots", "csv", folder)).contains("the machine was busy"));
    }

    @Test
    void savedNumbersNameTheirResultTheirMissingPathsAndTheirTime() throws IOException {
        page.open(ReportPage.address(split) + "#policy=near&epoch=1", 1280);

        assertEquals(
                ReportPage.rows(split.resolve("ranking.csv")).get(0).getField("result"),
                saved("#setting-0").getField("result"));
        assertTrue(saved("#setting-0").getField("result").startsWith("cost"));
        assertTrue(ReportPage.rows(page.save("#figure-trade-off-1", "csv", folder)).stream()
                .anyMatch(row -> row.getField("name").equals("near")
                        && row.getField("remark").startsWith("pairs without a path: ")));
        NamedCsvRecord link = saved("#map-tools");
        assertEquals(
                List.of("near", "1", "60 s"),
                List.of(link.getField("policy"), link.getField("epoch"), link.getField("time")));
    }

    @Test
    void anUnfinishedRecoveryCountsFromItsFault() throws IOException {
        open("lasting", """
                {mode: protocol, peers: 8, k: 7, seeds: 2, policies: [full-mesh], join-over: 10s, warmup: 1m, duration: 3m,
                 faults: {fault: partition, peers: 50%, from: 150s}}
                """, "", 1280);

        assertTrue(
                page.text("#setting-0").contains("Recovery counts from the start of the partition at "),
                page.text("#setting-0"));
        assertEquals(
                false, page.value("data.figures.some(({ yLabel, ruler }) => yLabel.includes('(%') && ruler[1] > 100)"));
    }

    @Test
    void aLargeReportDrawsAChartWhenItComesIntoView() throws IOException {
        String applications = IntStream.range(0, 12)
                .mapToObj(each -> "{application: propagation, message-kbytes: " + (each + 1) + ", as: m" + each + "}")
                .collect(Collectors.joining(", "));
        open(
                "large",
                "{peers: 10, k: 3, seeds: 2, game: {epochs: 1}, policies: [k-random, k-closest], applications: ["
                        + applications
                        + "], compare: {by: propagation-p90-ms, among: application, where: application = m1|m2}}",
                "",
                1280);
        String undrawn = "Slot.all.filter(slot => slot.figure && slot.plot.clientWidth && !slot.chart).length";

        assertTrue(page.number(undrawn) > 25 && page.number("Slot.all.filter(slot => slot.chart).length") < 10);
        assertTrue(page.text("#answer > .quiet").startsWith("only 2 values of application,"));
        page.value("plots.findLast(slot => slot.figure).element.scrollIntoView()");
        page.await("plots.findLast(slot => slot.figure).chart");
        page.value("dispatchEvent(new Event('beforeprint'))");
        assertEquals(0, page.number(undrawn));
    }

    @Test
    void aHiddenPolicyLeavesNoPlaceInASavedImage() throws IOException {
        open(
                "hidden",
                "{peers: 10, k: 3, seeds: 2, game: {epochs: 1}, policies: [k-random, k-closest, k-regular]}",
                "",
                1280);
        String id =
                (String) page.value("Slot.all.find(slot => slot.figure?.kind === 'lines' && isByName(slot.figure)).id");
        page.value("Slot.all.find(slot => slot.id === '" + id + "').setShown('k-closest', false)");

        String image = Files.readString(page.save("#figure-" + id, "svg", folder));

        assertTrue(image.contains(">k-random<") && image.contains(">k-regular<"));
        assertFalse(image.contains(">k-closest<"));
    }

    @Test
    void aPhoneShowsWholeWordsAndFewDigits() throws IOException {
        open("phone", """
                {peers: 12, k: 3, seeds: 2, game: {epochs: 1}, policies: [k-random, k-closest], metric: [load, bandwidth],
                 groups: {adopters: {share: 25%}}, sweep: {groups.adopters.share: [25%, 50%]}}
                """, "", 390);

        assertEquals(List.of(1L, 1L, 1L), page.value("""
                [...[...document.querySelectorAll('#side-by-side thead th')].find(head => head.textContent.includes('.')).childNodes]
                  .filter(node => node.data).map(word => {
                    const range = document.createRange();
                    range.selectNode(word);
                    return range.getClientRects().length;
                  })"""));
        assertEquals(false, page.value("/\\d\\d\\.\\d{3}\\s±[^M]*Mbit/.test(byId('leaders').textContent)"));
    }
}
