package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** A chart that leaves the report keeps its meaning, and its scales and colours serve what it shows. */
@Tag("slow")
class ChartDescriptionsTest {
    /** Two of the labels differ only in a sign, which a file name drops. */
    private static final String GRID = """
            {peers: [10, 12], k: [2, 3], metric: [delay, bandwidth], seeds: 2, game: {epochs: 2},
             policies: [{policy: k-random, as: a+b}, {policy: k-closest, as: a-b}, best-response],
             groups: {few: {share: 25%}}, sweep: {groups.few.share: [25%, 50%]}}
            """;

    private static final String MESSAGES = """
            {mode: protocol, peers: 8, k: [2, 3], seeds: 2, policies: [k-regular, k-closest], warmup: 1m, duration: 3m,
             messages: {from: 60s, rate: 0.1}, sweep: {messages.forwarding: [flood, tree]},
             compare: {by: messages-p90-ms, among: messages.forwarding}}
            """;

    private static final String GROUPS = """
            {peers: 10, k: [2, 3], seeds: 2, game: {epochs: 2}, policies: [k-random, k-closest],
             groups: {few: {share: 30%}}, compare: {among: group}}
            """;

    /** Changes one of the page's selects or checkboxes, and returns the title, file name and numbers of each chart. */
    private static final String STEP = """
            const [selector, control, option] = arguments, controls = [...document.querySelectorAll(selector)], box = controls[control % controls.length];
            if (box.options) box.selectedIndex = option % box.options.length;
            else box.checked = !box.checked;
            box.dispatchEvent(new Event('change'));
            return [...Slot.all.filter(slot => slot.figure).map(slot => [slot.title.textContent, fileName(slot.description()), numbersOf(slot.visible())]),
              [topology.description().title, fileName(topology.description()), linkNumbers(topology, topology.links.inState(...topology.states()))]];
            """;

    @TempDir
    static Path folder;

    private static ReportPage page;

    @BeforeAll
    static void run() throws IOException {
        page = new ReportPage();
        ReportPage.results(folder.resolve("grid"), GRID);
        ReportPage.results(folder.resolve("messages"), MESSAGES);
        ReportPage.results(folder.resolve("groups"), GROUPS);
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

    private static void open(String study, String choices) {
        page.open(ReportPage.address(folder.resolve(study)) + "#" + choices, 1280);
    }

    private static Set<String> column(List<NamedCsvRecord> rows, String name) {
        return rows.stream().map(row -> row.getField(name)).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"grid", "messages", "groups"})
    @Tag("long")
    void chartsWithDifferentDataShareNoTitleAndNoFileName(String study) {
        open(study, "");
        List<String> controls =
                List.of("#choices select", "figure select, #topology-choices select", "[type=checkbox]");
        Random random = new Random(1);
        Map<String, Object> numbersByName = new HashMap<>();
        for (int step = 0; step < 36; step++) {
            Object charts = page.browser.executeScript(
                    STEP, controls.get(step % 3), random.nextInt(1000), random.nextInt(1000));
            for (Object each : (List<?>) charts) {
                List<?> chart = (List<?>) each;
                for (Object name : chart.subList(0, 2)) {
                    // Windows and macOS ignore the case of file names.
                    String key = name.toString().toLowerCase(Locale.ROOT);
                    assertEquals(numbersByName.computeIfAbsent(key, any -> chart.get(2)), chart.get(2), key);
                }
            }
        }
        assertTrue(numbersByName.size() > 40, numbersByName.keySet().toString());
    }

    @Test
    void savedFilesHaveJustTheShownCurvesWithTheirSetting() throws IOException {
        open("grid", "open=legend.cost-k&open=table.cost-k");
        page.find("#choices select").sendKeys(Keys.END);
        page.find("#figure-cost-k .switches input").sendKeys(Keys.SPACE);

        String title = page.text("#figure-cost-k h3");
        assertTrue(title.endsWith("(delay, n = 10, groups.few.share = 50%, without a+b)"), title);
        Path csv = page.save("#figure-cost-k", "csv", folder);
        List<NamedCsvRecord> rows = ReportPage.rows(csv);
        assertEquals(Set.of("a-b", "best-response"), column(rows, "name"));
        Map.of("metric", "delay", "n", "10", "groups.few.share", "50%", "seeds", "2")
                .forEach((name, value) -> assertEquals(Set.of(value), column(rows, name), name));
        assertTrue(csv.getFileName().toString().contains("n-10-groups-few-share-50"), csv.toString());
        assertFalse(page.text("#figure-cost-k table").contains("a+b"));

        String image = Files.readString(page.save("#figure-cost-k", "svg", folder));
        assertTrue(image.contains(">a-b<") && !image.contains(">a+b<"), "the legend has only the shown curves");
        String words = image.replaceAll("(<[^>]*>)+", " ");
        assertTrue(words.contains(title), words);
        assertTrue(
                words.matches("(?s).*mode game. From 2 seeds; (bands|error bars) are 95 % confidence intervals.*"),
                words);
    }

    @Test
    void theFootnoteOfASavedImageNamesNoHiddenCurve() throws IOException {
        ReportPage.results(folder.resolve("split"), """
                {peers: 12, k: [1, 2], seeds: 2, game: {epochs: 1},
                 policies: [{policy: k-closest, ring: false, as: near}, {policy: k-random, ring: false, as: any}]}
                """);
        open("split", "hide.cost-k=near");
        String words =
                Files.readString(page.save("#figure-cost-k", "svg", folder)).replaceAll("(<[^>]*>)+", " ");
        assertTrue(words.contains("% with any") && !words.contains("with near"), words);
    }

    @Test
    void aHeatMapHasTheNumbersAndTheScaleOfItsPolicy() throws IOException {
        open("grid", "open=table.sweep");
        page.find("#figure-sweep [aria-label='Policy ']").sendKeys(Keys.HOME);
        List<NamedCsvRecord> rows = ReportPage.rows(page.save("#figure-sweep", "csv", folder));
        assertEquals(Set.of("a+b"), column(rows, "policy"));
        assertFalse(page.text("#figure-sweep table").contains("best-response"));
        var means = rows.stream()
                .mapToDouble(row -> Double.parseDouble(row.getField(3)))
                .summaryStatistics();
        assertEquals(means.getMin(), page.number("sweepMap.slot.chart.getOption().visualMap[0].min"));
        assertEquals(means.getMax(), page.number("sweepMap.slot.chart.getOption().visualMap[0].max"));
    }

    @Test
    void eachSeriesHasItsOwnColourOnTheWholePage() {
        open("messages", "");
        Map<Object, Object> colours = new HashMap<>();
        for (int step = 0; step < 4; step++) {
            page.browser.executeScript(STEP, "#choices select", step % 2, 1 + step / 2);
            for (Object each : (List<?>) page.value("""
                    [...Slot.all.filter(slot => slot.figure && slot.chart).flatMap(slot => slot.chart.getOption().series)
                      .filter(series => series.name && series.itemStyle?.color).map(series => [series.name, series.itemStyle.color]),
                     ...[...document.querySelectorAll('.bar')].map(bar =>
                       [bar.closest('tr').firstChild.textContent, '#' + echarts.color.toHex(getComputedStyle(bar).backgroundColor)])]""")) {
                List<?> series = (List<?>) each;
                assertEquals(
                        colours.computeIfAbsent(series.get(0), name -> series.get(1)),
                        series.get(1),
                        series.toString());
            }
        }
        colours.keySet().retainAll(Set.of("flood", "tree", "k-regular", "k-closest"));
        assertEquals(4, Set.copyOf(colours.values()).size(), colours.toString());
    }

    @Test
    void savedNumbersThatRestOnEstimatedDelaysHaveTheirShare() throws IOException {
        Files.writeString(folder.resolve("gaps.csv"), "0,10,90,nan\n10,0,10,90\n90,10,0,10\nnan,90,10,0\n");
        Files.writeString(folder.resolve("ring.csv"), "from,to\n0,1\n1,2\n2,3\n3,0\n");
        Path results = ReportPage.results(folder.resolve("estimated"), """
                {k: [1, 2], seeds: 2, policies: [k-closest, k-regular], start: {file: ring.csv, links: one-way},
                 network: {latency: {file: gaps.csv, coverage: 0}}, sweep: {game.epochs: [1, 2]}, compare: {by: propagation-p90-ms},
                 applications: {application: propagation}}
                """);
        open("estimated", "open=settings");
        for (String chart : List.of("#figure-sweep", "#figure-reach-0", "#figure-cost-k", "#map-tools")) {
            assertTrue(Files.readString(page.save(chart, "svg", folder)).contains(" estimate"), chart);
            assertEquals(Set.of("25"), column(ReportPage.rows(page.save(chart, "csv", folder)), "estimated_percent"));
        }
        Run.egoist("plot", results.toString(), "--format=svg").expect(0);
        try (Stream<Path> files = Files.list(results.resolve("plots"))) {
            List<Path> charts = files.filter(
                            file -> file.getFileName().toString().matches("(sweep|reach).*"))
                    .toList();
            assertTrue(charts.size() > 1, charts.toString());
            for (Path chart : charts) {
                assertTrue(Files.readString(chart).contains(" estimate"), chart.toString());
            }
        }
    }
}
