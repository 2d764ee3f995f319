package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.NamedCsvRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The first screen of a report answers its study, and its charts stay readable, from the width of a phone upwards. */
@Tag("slow")
class ReportLayoutTest {
    /** The texts of the charts in the first section that touch each other. */
    private static final String OVERLAPS = """
            [...document.querySelectorAll('#answer .plot')].flatMap(plot => {
              const texts = [...plot.querySelectorAll('text')].map(text => [text.textContent, text.getBoundingClientRect()]);
              const touch = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom;
              return texts.filter(([, a]) => texts.some(([, b]) => touch(a, b))).map(([words]) => words);
            })""";

    /** The cells of rankings that lie beyond the box of their table. */
    private static final String CUT_OFF = """
            [...document.querySelectorAll('.ranking :is(th, td)')]
              .filter(cell => cell.getBoundingClientRect().right > cell.closest('.scroll').getBoundingClientRect().right + 1)
              .map(cell => cell.textContent)""";

    @TempDir
    static Path folder;

    private static ReportPage page;
    private static String grid;
    private static String faults;

    @BeforeAll
    static void run() throws IOException {
        page = new ReportPage();
        grid = ReportPage.address(ReportPage.results(folder.resolve("grid"), """
                {peers: [8, 9, 10, 11, 12, 13], k: [2, 3], metric: [delay, bandwidth], seeds: 2, game: {epochs: 3},
                 policies: [k-random, best-response]}
                """));
        faults = ReportPage.address(ReportPage.results(folder.resolve("faults"), """
                {mode: protocol, peers: 16, k: 4, seeds: 3, policies: [bounded-best-response, close-random, k-regular],
                 warmup: 1m, duration: 8m, churn: {model: exponential, session: 1000h, absence: 1m},
                 faults: [{fault: crash, peers: 25%, from: 90s}, {fault: partition, peers: 0-3, from: 150s, until: 170s}]}
                """));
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

    @ParameterizedTest
    @ValueSource(ints = {390, 768, 1280})
    void aSweepStartsWithItsLeadersAndItsHeatMap(int width) {
        page.open(grid, width);
        assertFalse(page.text("#answer").contains("By the means"), "neither k nor n has a best value");
        assertEquals(
                true,
                page.value(
                        "byId('plot-sweep').getBoundingClientRect().top + scrollY < " + (width < 1280 ? 1300 : 600)));
        assertEquals(
                12L,
                page.value(
                        "[...document.querySelectorAll('#plot-sweep text[fill=\"#000\"], #plot-sweep text[fill=\"#fff\"]')].length"),
                "a number in each cell");
        assertEquals(List.of(), page.value(OVERLAPS));

        page.find("#leaders tbody:nth-of-type(2) button").click();
        assertTrue(page.browser
                .switchTo()
                .activeElement()
                .getText()
                .startsWith(page.text("#leaders tbody:nth-of-type(2) button").replace('\u00a0', ' ') + ": "));
        page.find("#answer [aria-expanded]").click();
        assertEquals(24L, page.value("[...byId('leaders').tBodies].filter(row => row.offsetHeight).length"));
        assertEquals(List.of(), page.value(CUT_OFF));
        assertEquals((long) width, page.value("root.scrollWidth"));
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 768, 1280, 1920})
    void theTimesToRecoverAreInView(int width) {
        page.open(faults, width);
        assertEquals(List.of(), page.value(CUT_OFF));
        assertEquals(
                3L,
                page.value(
                        "[...document.querySelectorAll('[data-heading^=recovery]')].filter(cell => cell.offsetWidth).length"));
        assertEquals(true, page.value("Boolean(document.querySelector('#first-plots #figure-recovery-s-policy svg'))"));
        assertEquals(List.of(), page.value(OVERLAPS));
    }

    @Test
    void yellowIsTheBetterEndOfEveryHeatMap() {
        for (String metric : List.of("delay", "bandwidth")) {
            page.open(grid + "#sweep.metric=" + metric, 1280);
            List<?> scale = (List<?>)
                    page.value(
                            "(({ inRange, text }) => [inRange.color.indexOf('#fde725'), ...text])(sweepMap.slot.chart.getOption().visualMap[0])");
            boolean wide = metric.equals("bandwidth");
            assertEquals(wide ? 5L : 0L, scale.get(0));
            assertTrue(((String) scale.get(wide ? 1 : 2)).contains("better"), scale.toString());
            assertEquals(wide ? "Bandwidth" : "Cost", page.value("document.querySelector('[data-pick=value]').value"));
        }
    }

    @Test
    void theOtherCurvesFillTheChartWhenOneIsHidden() {
        page.open(grid + "#k=2", 1280);
        String top = "slots.find(slot => slot.id === 'cost-n').chart.getOption().yAxis[0].max";
        double before = page.number(top);
        new Actions(page.browser)
                .click(page.find("#plot-cost-n").findElement(By.xpath(".//*[text()='k-random']")))
                .perform();
        page.await(top + " < " + before);
        assertEquals(List.of(), page.value("""
                slots.find(slot => slot.id === 'cost-n').chart.getZr().storage.getDisplayList()
                  .filter(shape => shape.currentStates.includes('blur')).map(shape => shape.type)"""));
    }

    @Test
    void theSliderCoversAllSamplesAndTheHeadListsOnlyWhatWasSet() {
        page.open(faults + "#policy=k-regular", 1280);
        assertTrue(page.number("topology.log.at(-1).epoch") < 8, "the links come to rest");
        page.find("#epoch").sendKeys(Keys.END);
        assertTrue(page.text("#epoch-text").startsWith("Sample 8 of 8 (8 min)"), page.text("#epoch-text"));
        assertTrue(
                page.text("#provenance").contains("· churn: model exponential, session 1000h, absence 1m ·"),
                page.text("#provenance"));
    }

    @Test
    void noTooltipCoversTheMapOfAPhone() {
        page.open(faults, 390);
        page.find("#map");
        List<?> at = (List<?>) page.value("""
                ((box, [x, y]) => [box.left + x, box.top + y])(byId('map').getBoundingClientRect(),
                  topology.map.chart.convertToPixel('grid', [topology.world.x[0], topology.world.y[0]]))""");
        for (List<?> points : List.of(List.of(Map.of("x", at.get(0), "y", at.get(1))), List.of())) {
            page.browser.executeCdpCommand(
                    "Input.dispatchTouchEvent",
                    Map.of("type", points.isEmpty() ? "touchEnd" : "touchStart", "touchPoints", points));
        }
        page.await("byId('followed').textContent");
        assertEquals(0L, page.value("document.querySelectorAll('#map .tip').length"));
    }

    @Test
    void savedFilesSayWhatTheyShow() throws IOException {
        page.open(faults, 1280);
        String chart = Files.readString(page.save("#figure-cost-time", "svg", folder));
        for (String part : List.of("over time (n", "faults, mode protocol", ">close-random<", "Pairs without a path")) {
            assertTrue(chart.contains(part), part);
        }
        String map = Files.readString(page.save("#map-tools", "svg", folder));
        for (String part : List.of("Links of ", "n = 16, k = 4", "Sample 8 of 8", ">dropped link<", ">other peer<")) {
            assertTrue(map.contains(part), part);
        }
        for (NamedCsvRecord row : ReportPage.rows(page.save("#figure-trade-off-0", "csv", folder))) {
            assertFalse(row.getHeader().toString().contains("logarithmic"));
            assertTrue(Double.parseDouble(row.getField("control traffic of a peer (kbit/s) ci95")) > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1280})
    void noLineStrikesThroughTheNameOfAPoint(int width) {
        page.open(faults, width);
        List<?> counts = (List<?>) page.value("""
                (plot => {
                  const origin = plot.getBoundingClientRect(), series = echarts.getInstanceByDom(plot).getOption().series;
                  const names = [...plot.querySelectorAll('text')].filter(text => series.some(each => each.name === text.textContent))
                    .map(text => text.getBoundingClientRect()).filter(box => box.top > origin.top + 50);
                  const places = [...plot.querySelectorAll('path[stroke-linejoin=bevel]')].flatMap(line =>
                    Array.from({ length: line.getTotalLength() }, (step, i) => line.getPointAtLength(i)));
                  return [names.length > 0 && places.length > 0, names.filter(box => places.some(({ x, y }) =>
                    origin.left + x > box.left && origin.left + x < box.right && origin.top + y > box.top && origin.top + y < box.bottom)).length];
                })(byId('plot-trade-off-0'))""");
        assertEquals(List.of(true, 0L), counts);
    }

    @Test
    void everyTableFitsOnPaper() {
        page.open(faults, 1280);
        page.value("dispatchEvent(new Event('beforeprint'))");
        assertEquals(List.of(), page.value("""
                [...document.querySelectorAll('.scroll')]
                  .filter(box => box.firstChild?.getBoundingClientRect().width > 1.02 * box.clientWidth).map(box => box.ariaLabel)"""));
    }
}
