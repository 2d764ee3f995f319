package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.csv.SampleRun;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Tests the HTML report in a browser. Skipped unless Debian's {@code chromium} and {@code chromium-driver} are
 * installed.
 */
@Tag("slow")
class ReportInBrowserTest {
    @TempDir
    static Path folder;

    private static ChromeDriver browser;
    private static String page;
    private static String sweepPage;

    /** The results of a sweep over two settings, with eight combinations of values. */
    private static final String SWEEP = """
            peers: 14
            k: 2..3
            policies: [k-random, {policy: epsilon-best-response, epsilon: 0.1, as: BR}, full-mesh]
            seeds: 2
            sweep:
              game.epochs: [2, 3, 4, 10]
              eps: {key: "policies[1].epsilon", values: [0, 0.5]}
            network: {latency: euclidean}
            """;

    @BeforeAll
    static void open() throws IOException {
        browser = Chromium.start();
        new SampleRun().sizes(16).degrees(2, 3, 4).seeds(3).write(folder);
        page = HtmlReport.write(folder).toUri().toString();
        sweepPage = report("sweep", SWEEP);
    }

    /** Runs a scenario, and returns the address of its report. */
    private static String report(String name, String text) throws IOException {
        return ReportPage.address(ReportPage.results(folder.resolve(name), text));
    }

    @AfterAll
    static void close() {
        if (browser != null) {
            browser.quit();
        }
    }

    private static void load(String scheme, int width) {
        load(page, scheme, width);
    }

    /** Loads a page and checks that it logs no message, requests nothing and follows the colour scheme. */
    private static void load(String url, String scheme, int width) {
        browser.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        browser.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", width < 600));
        browser.get(url);
        browser.executeAsyncScript("""
                const done = arguments[0];
                const wait = () => document.documentElement.dataset.ready ? done() : setTimeout(wait, 20);
                wait();
                """);
        assertEquals(List.of(), browser.manage().logs().get("browser").getAll(), "console messages");
        assertEquals(0L, run("return performance.getEntriesByType('resource').length"), "requests beside the page");
        assertEquals(scheme, run("return document.documentElement.dataset.paper"));
    }

    private static Object run(String script) {
        return browser.executeScript(script);
    }

    @Test
    void theCourseOfAFaultStandsBesideTheChartOfTheAnswer() throws IOException {
        String url = report("fault", """
                {mode: protocol, peers: 10, k: [2, 3], seeds: 2, policies: [k-regular], warmup: 2m, duration: 5m,
                 faults: {fault: partition, peers: 0-4, from: 190s}, sweep: {faults.until: [205s, 220s]}}
                """);
        load(url, "dark", 390);
        assertEquals(
                List.of(
                        "figure-cost-faults.until",
                        "figure-outage-time",
                        "figure-recovery-s-faults.until",
                        "figure-cost-k"),
                run(
                        "return [...document.querySelectorAll('#first-plots figure')].map(figure => figure.id).slice(0, 4)"));
        Object shadedSeconds = run("""
                const plot = document.getElementById('plot-outage-time');
                const box = plot.querySelector('[fill="#ff9b52"]').getBBox();
                return [box.x, box.x + box.width].map(x => Math.round(echarts.getInstanceByDom(plot).convertFromPixel('xAxis', x)));
                """);
        assertEquals(List.of(190L, 205L), shadedSeconds);
    }

    /** The steps of this and the following tests share one page, because loading it takes most of their time. */
    @Test
    void aLightPageIsDrawnAndPrinted() throws IOException {
        load("light", 1280);
        curvesAndBandsAreWhereTheNumbersAre();
        printShowsALargeTopologyAndTheWholeCommand();
    }

    @Test
    void aDarkPageIsDrawnAndPrinted() throws IOException {
        load("dark", 1280);
        curvesAndBandsAreWhereTheNumbersAre();
        printedContentFitsThePaperWidth();
    }

    /** Samples the chart's pixels to check that each policy's curve and band have the right position and colour. */
    private static void curvesAndBandsAreWhereTheNumbersAre() throws IOException {
        assertEquals(true, run("return slots.find(s => s.id === 'cost-k').figure.errorBars"), "the bands overlap");
        assertIntervals(true);
        run("const slot = slots.find(s => s.id === 'cost-k'); slot.figure.errorBars = false; slot.draw();");
        assertIntervals(false);
    }

    private static void assertIntervals(boolean errorBars) throws IOException {
        WebElement plot = browser.findElement(By.id("plot-cost-k"));
        run("document.getElementById('figure-cost-k').scrollIntoView()");
        BufferedImage picture = ImageIO.read(new ByteArrayInputStream(plot.getScreenshotAs(OutputType.BYTES)));
        Color paper = new Color(picture.getRGB(2, 200));
        int bands = 0;
        for (Object each : (List<?>) run("return slots.find(s => s.id === 'cost-k').figure.series.map((s, i) => {"
                + " const chart = slots.find(s => s.id === 'cost-k').chart, j = s.x.indexOf(3);"
                + " const px = y => chart.convertToPixel({gridIndex: 0}, [chart.getOption().series[2 * i].data[j][0], y]);"
                + " return [policyOf(s.name).color, ...px(s.y[j]), px(s.y[j] + s.half[j])[1], s.name]; })")) {
            List<?> point = (List<?>) each;
            Color color = Color.decode((String) point.get(0));
            int x = ((Number) point.get(1)).intValue();
            int middle = ((Number) point.get(2)).intValue();
            int top = ((Number) point.get(3)).intValue();
            assertTrue(near(picture, x, middle, 3, color), point + " has no curve in its colour");
            if (middle - top >= 14) {
                bands++;
                Color blend = blend(color, paper, 0.22);
                int half = middle - top;
                boolean found = false;
                for (int y = middle - half + 2; y <= middle + half - 2; y++) {
                    found |= errorBars
                            ? Math.abs(y - middle) > 8 && near(picture, x, y, 1, color)
                            : near(picture, x + 6, y, 0, blend);
                }
                assertTrue(found, point + " has no band in its colour, not overlapped by others");
            }
        }
        assertTrue(bands > 0, "at least one interval is wide enough to look at");
    }

    private static Color blend(Color over, Color under, double opacity) {
        return new Color(
                mix(over.getRed(), under.getRed(), opacity),
                mix(over.getGreen(), under.getGreen(), opacity),
                mix(over.getBlue(), under.getBlue(), opacity));
    }

    private static int mix(int over, int under, double opacity) {
        return (int) Math.round(over * opacity + under * (1 - opacity));
    }

    private static boolean near(BufferedImage picture, int x, int y, int reach, Color wanted) {
        for (int i = Math.max(0, x - reach); i <= Math.min(picture.getWidth() - 1, x + reach); i++) {
            for (int j = Math.max(0, y - reach); j <= Math.min(picture.getHeight() - 1, y + reach); j++) {
                Color found = new Color(picture.getRGB(i, j));
                int distance = Math.abs(found.getRed() - wanted.getRed())
                        + Math.abs(found.getGreen() - wanted.getGreen())
                        + Math.abs(found.getBlue() - wanted.getBlue());
                if (distance <= 12) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Waits until elements match the selector, and returns their number. A table is filled shortly after it is opened.
     */
    private static int rows(String selector) {
        Object count = browser.executeAsyncScript("""
            const [selector, done] = arguments;
            const wait = () => document.querySelector(selector) ? done(document.querySelectorAll(selector).length) : setTimeout(wait, 20);
            wait();
            """, selector);
        return ((Number) count).intValue();
    }

    @Test
    void theControlsWork() {
        load("light", 1280);
        eachPlotHasATableOfItsValues();
        theKeyboardGoesThroughTheEpochs();
        everyLinkIsDrawnInEveryEpoch();
        anotherKShowsOtherFigures();
    }

    private static void theKeyboardGoesThroughTheEpochs() {
        String before = browser.findElement(By.id("epoch-text")).getText();
        browser.findElement(By.id("epoch")).sendKeys(Keys.HOME);
        assertEquals(
                "Epoch 0", browser.findElement(By.id("epoch-text")).getText().substring(0, 7));
        browser.findElement(By.id("epoch")).sendKeys(Keys.ARROW_RIGHT);
        assertNotEquals(before, browser.findElement(By.id("epoch-text")).getText());
        browser.findElement(By.cssSelector("#rewired summary")).sendKeys(Keys.ENTER);
        assertTrue(rows("#rewired tbody tr") > 0, "a table lists the rewirings");
    }

    private static void eachPlotHasATableOfItsValues() {
        browser.findElement(By.cssSelector("#figure-cost-k summary")).sendKeys(Keys.ENTER);
        assertEquals(3, rows("#figure-cost-k tbody tr"), "one row per k");
        assertEquals(0L, run("return slots.filter(s => s.figure && !s.element.querySelector('details')).length"));
        assertEquals(0L, run("return document.querySelectorAll('[role=img]:not([aria-label])').length"));
    }

    private static void anotherKShowsOtherFigures() {
        browser.findElement(By.cssSelector("#choices select")).sendKeys("4");
        assertTrue(browser.findElement(By.cssSelector("#figure-paths h3"))
                .getText()
                .contains("k = 4"));
        assertEquals(
                "4", browser.findElement(By.cssSelector("#summary tbody td")).getText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void aSweepIsDrawnAndItsPointsCanBeChosen(String scheme) throws IOException {
        load(sweepPage, scheme, 1280);
        theHeatMapShowsTheSummary();
        if (scheme.equals("light")) {
            theAnswerAndItsTableComeFirst();
            noAxisLabelLiesOutsideItsValues();
            everyAxisOfASweepHasItsChoiceAndEveryPointItsFigures();
        } else {
            theSummaryRepeatsTheVerdictsOfTheAnswer();
        }
        assertEquals(
                List.of("-3.000e-12", "0.0042", "0.00"),
                run("return [even(-3e-12, 9), even(0.0042, 0), even(1e-15, 2, 7)]"));
    }

    private static void theSummaryRepeatsTheVerdictsOfTheAnswer() {
        assertEquals(List.of(true, true, true), run("""
                const { rows } = data.answer.settings.find(setting => setting.label === 'k = ' + chosen.k + ', ' + chosen.point);
                return [...document.querySelectorAll('#summary tbody th')].map(cell => cell.querySelector('.mark').textContent
                  === rows.find(row => cell.textContent.startsWith(row.name)).cells[data.answer.headings.indexOf('verdict')]);
                """));
    }

    private static void theAnswerAndItsTableComeFirst() {
        String lead = browser.findElement(By.cssSelector("#answer .lead")).getText();
        assertTrue(lead.matches("By the means, .*eps.*"), lead);
        assertEquals(true, run("""
                return document.querySelector('#leaders tbody:nth-of-type(4)').getBoundingClientRect().bottom + scrollY < innerHeight;
                """));
    }

    /** The axis of shares from 0 to 100 % has a margin of 3 % on both sides, whose ends must get no label. */
    private static void noAxisLabelLiesOutsideItsValues() {
        assertEquals(List.of("0", "20", "40", "60", "80", "100"), run("""
                const chart = echarts.init(null, null, { renderer: 'svg', ssr: true, width: 600, height: 300 });
                const xAxis = across({ id: 'shares', categories: [], series: [{ x: [0, 50, 100] }] });
                chart.setOption({ xAxis, yAxis: { show: false }, series: [{ type: 'line', data: [[0, 1], [100, 1]] }] });
                return [...chart.renderToSVGString().matchAll(/<text[^>]*>([^<]+)</g)].map(label => label[1]);
                """));
    }

    private static void everyAxisOfASweepHasItsChoiceAndEveryPointItsFigures() {
        assertEquals(
                List.of("game.epochs", "eps", "Links k"),
                run(
                        "return [...document.querySelectorAll('#choices label')].map(l => l.firstChild.textContent.trim())"));
        browser.findElement(By.cssSelector("#choices select")).sendKeys("10");
        assertEquals("game.epochs = 10, eps = 0", run("return chosen.point"));
        browser.findElements(By.cssSelector("#choices select")).get(1).sendKeys("0.5");
        assertEquals("game.epochs = 10, eps = 0.5", run("return chosen.point"));
        assertEquals("game.epochs = 10, eps = 0.5", run("return slots.find(s => s.id === 'cost-k').figure.point"));
        assertEquals(
                "game.epochs = 10, eps = 0.5", run("return slots.find(s => s.id === 'rewired-time').figure.point"));
        assertEquals(List.of(), browser.manage().logs().get("browser").getAll(), "console messages");
    }

    /** Samples the heat map's pixels to check that its colours match the summary's values. */
    private static void theHeatMapShowsTheSummary() throws IOException {
        WebElement plot = browser.findElement(By.id("plot-sweep"));
        run("document.getElementById('figure-sweep').scrollIntoView()");
        browser.findElement(By.cssSelector("#figure-sweep [data-pick=value]")).sendKeys(Keys.END);
        browser.findElement(By.cssSelector("#figure-sweep [data-pick='at.k']")).sendKeys(Keys.HOME);
        browser.findElement(By.cssSelector("#figure-sweep [aria-label='Policy ']"))
                .sendKeys(Keys.END);
        BufferedImage picture = ImageIO.read(new ByteArrayInputStream(plot.getScreenshotAs(OutputType.BYTES)));
        List<?> fields = (List<?>) run("""
                const slot = sweepMap.slot, figure = slot.figure, series = figure.series.find(s => s.name === slot.shown);
                const low = Math.min(...series.z), high = Math.max(...series.z);
                const scale = slot.chart.getOption().visualMap[0].inRange.color;
                return series.x.map((x, i) => {
                  const row = data.summary.find(r => r.policy === slot.shown && r.k === 2 && r.at['game.epochs'] === figure.columns[x]
                    && r.at.eps === figure.rows[series.y[i]]);
                  const [left, top] = slot.chart.convertToPixel({ seriesIndex: 0 }, [x, series.y[i]]);
                  return [slot.shown, row.ratio === series.z[i], left, top - 25, echarts.color.lerp((series.z[i] - low) / (high - low), scale)];
                });
                """);
        assertEquals(8, fields.size(), fields.toString());
        for (Object each : fields) {
            List<?> field = (List<?>) each;
            assertEquals("full-mesh", field.get(0), "the policy picked");
            assertEquals(true, field.get(1), field + " differs from the summary");
            String[] rgb = ((String) field.get(4)).replaceAll("[^0-9,.]", "").split(",");
            Color wanted = new Color(part(rgb[0]), part(rgb[1]), part(rgb[2]));
            int x = ((Number) field.get(2)).intValue();
            int y = ((Number) field.get(3)).intValue();
            assertTrue(near(picture, x, y, 0, wanted), field + " is not drawn in its colour");
        }
    }

    private static int part(String number) {
        return (int) Math.round(Double.parseDouble(number));
    }

    @Test
    void theFirstScreenGivesTheAnswer() throws IOException {
        ResultFolder results = new ResultFolder(folder.resolve("asked"));
        Files.createDirectory(results.directory());
        new SampleRun().sizes(8).degrees(2, 3).seeds(2).write(results.directory());
        ComparisonResult result = FolderComparisons.of(results, ComparisonSettings.DEFAULT.with("among", "k"), 0.05, 0);
        load(HtmlReport.write(results.directory(), Optional.of(result)).toUri().toString(), "dark", 390);

        assertEquals(List.of("Cost, by k, in mode game", true, true, 390L), run("""
            const figure = document.querySelector('figure'), [best, next] = document.querySelectorAll('.bar');
            return [document.querySelector('h2').textContent, figure.getBoundingClientRect().bottom < innerHeight,
              best.offsetWidth < next.offsetWidth, document.documentElement.scrollWidth];
            """));
    }

    @Test
    void timeIsDrawnAgainstBytes() throws IOException {
        String report = report("rules", """
            {peers: 8, k: 3, seeds: 2, policies: [k-random], network: {latency: euclidean},
             applications: {application: propagation, message-kbytes: 1, validation: 0s},
             sweep: {rule: {key: applications.forwarding, values: [flood, announce, gossip, gossipsub]}}, compare: {by: propagation-p90-ms, among: rule}}
            """);
        load(report, "light", 390);

        assertEquals(List.of(true, true, true, 390L), run("""
            const chart = echarts.getInstanceByDom(document.getElementById('plot-trade-off-0'));
            const [flood, announce] = ['flood', 'announce'].map(name =>
              chart.convertToPixel('grid', chart.getOption().series.find(series => series.name === name).data[0]));
            return [flood[0] < announce[0], flood[1] < announce[1], [flood, announce].every(at => chart.containPixel('grid', at)),
              document.documentElement.scrollWidth];
            """));
        assertEquals(List.of(4L, true, 0L), run("""
            const [reach, tradeOff] = ['reach', 'trade-off'].map(id => document.getElementById(`plot-${id}-0`));
            const boxes = [...tradeOff.querySelectorAll('text')].map(text => text.getBoundingClientRect());
            const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
            return [echarts.getInstanceByDom(reach).getOption().series.filter(series => series.type === 'line').length,
              echarts.getInstanceByDom(tradeOff).getOption().series.filter(series => series.label?.show).length > 1,
              boxes.filter(a => boxes.some(b => overlap(a, b))).length];
            """));
    }

    @Test
    void narrowScreensNeedNoHorizontalScrolling() {
        load("light", 390);
        assertEquals(390L, run("return document.documentElement.scrollWidth"));
        longBarLabelsAreRotated();
    }

    private static void everyLinkIsDrawnInEveryEpoch() {
        assertEquals(List.of(), run("""
                const wrong = [];
                for (let epoch = 0; epoch <= topology.last; epoch++) {
                  topology.go(epoch);
                  const drawn = topology.drawn('kept').length + topology.drawn('new').length;
                  const links = topology.links.inState('kept', 'new').length;
                  if (drawn !== links || links !== topology.run.n * topology.run.k) wrong.push([epoch, drawn, links]);
                }
                return wrong;
                """));
    }

    private static void printedContentFitsThePaperWidth() {
        run("dispatchEvent(new Event('beforeprint'))");
        assertEquals("light", run("return document.documentElement.dataset.paper"));
        assertEquals(
                List.of(),
                run("return [...document.querySelectorAll('.plot svg, #map svg')].map(e => e.getBoundingClientRect())"
                        + ".filter(box => box.width && (box.right > 981 || box.width > 682)).map(box => box.right)"));
        assertEquals(1L, run("return document.querySelectorAll('#map svg').length"), "what was painted is not printed");
        run("dispatchEvent(new Event('afterprint'))");
        assertEquals("dark", run("return document.documentElement.dataset.paper"));
        assertTrue((Boolean) run("return document.getElementById('map').clientWidth > 1000"));
    }

    private static void printShowsALargeTopologyAndTheWholeCommand() {
        browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", "print"));
        run("topology.run.n = 3000; dispatchEvent(new Event('beforeprint'))");
        assertEquals(1L, run("return document.querySelectorAll('#map svg').length"), "a canvas is printed empty");
        assertEquals(
                true,
                run("const all = document.getElementById('command'); all.textContent = 'word '.repeat(99);"
                        + " return all.scrollWidth <= all.clientWidth"));
        browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("media", ""));
    }

    /**
     * Axis labels that do not fit side by side must be rotated, because the chart would otherwise omit some of them.
     * The rotation must not shrink the plot area.
     */
    private static void longBarLabelsAreRotated() {
        assertEquals(List.of(0L, 30L, true), run("""
                const bars = names => ({ kind: 'bars', yLabel: 'bit/s', categories: names, series: [{ name: 'ping', y: names.map(() => 1) }] });
                const short = bars(['a', 'b', 'c']), long = bars(['k-random', 'best-response', 'hybrid-best-response']);
                const turn = figure => barsOption(figure, 330).xAxis.axisLabel.rotate;
                return [turn(short), turn(long), extra(short, 330) === 0 && extra(long, 330) > 30];
                """));
    }
}
