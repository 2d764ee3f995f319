package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.compare.RankingTable;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.html.HtmlReport;
import egoist.sim.report.plot.LatexTable;
import egoist.sim.report.results.ObservationTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Outcomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The table, CSV, LaTeX and the charts agree for every result that {@code by} and every key that {@code among} names. */
@Tag("slow")
class EveryQuestionTest {
    private static final List<String> KEYS = List.of("policy", "metric", "k", "n", "epochs");

    @TempDir
    private static Path folder;

    private static ResultFolder results;

    @BeforeAll
    static void run() throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
            {peers: [10, 12], k: [2, 4], metric: [delay, load], seeds: 2, policies: [k-closest, random-regular],
             sweep: {epochs: {key: game.epochs, values: [2, 3]}}, groups: {home: {share: 50%}},
             applications: {application: propagation}}
            """);
        Run.egoist("run", scenario.toString(), "--out=" + folder.resolve("r")).expect(0);
        results = ResultFolder.open(folder.resolve("r"));
    }

    private static ComparisonResult ranking(String by, String among) {
        return FolderComparisons.of(
                results, ComparisonSettings.DEFAULT.with("by", by).with("among", among), 0.05, 0);
    }

    /** The keys take turns, so that few rankings cover them all. The points of a curve count as one result. */
    @Test
    void everyResult() {
        TreeSet<String> kinds = new TreeSet<>();
        for (String by : new TreeSet<>(ObservationTable.of(results, true).names())) {
            if (kinds.add(by.replaceAll("[0-9.]+", "#"))) {
                String among = KEYS.get(kinds.size() % KEYS.size());
                // A cost means something else under each metric.
                boolean hasUnitOfMetric = Outcomes.followsMetric(by) || by.contains("efficiency");
                check(ranking(by, among.equals("metric") && hasUnitOfMetric ? "policy" : among));
            }
        }
        assertTrue(kinds.size() > 30, kinds::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy", "metric", "k", "n", "epochs", "group"})
    void everyKey(String among) throws IOException {
        ComparisonResult result = ranking("propagation-p90-ms", among);
        check(result);
        String page = Files.readString(HtmlReport.write(folder.resolve("r"), Optional.of(result)));
        JsonNode report =
                JsonMapper.shared().readTree(page.split("id=\"data\">", 2)[1].split("</script>", 2)[0]);
        assertArrayEquals(
                means(result),
                report.at("/answer/settings").findValues("mean").stream()
                        .filter(JsonNode::isNumber)
                        .mapToDouble(JsonNode::asDouble)
                        .sorted()
                        .toArray(),
                1e-4);
    }

    private static double[] means(ComparisonResult result) {
        return result.entries()
                .mapToDouble(entry -> entry.mean().mean())
                .filter(Double::isFinite)
                .sorted()
                .toArray();
    }

    private static void check(ComparisonResult result) {
        String where = result.comparison().toString();
        RankingTable table = new RankingTable(result);
        long rows = result.entries().count();
        assertEquals(rows + 1, table.data().csv().lines().count(), where);
        assertEquals(
                rows + 1, table.detailed("", 500).split("\n\n", -1)[1].lines().count(), where);
        assertEquals(
                rows + 1,
                LatexTable.of(result)
                        .lines()
                        .filter(line -> line.contains(" & "))
                        .count(),
                where);
        assertTrue(table.brief(false, 80).lines().allMatch(line -> line.length() <= 80), where);

        RankedSeries ranked = RankedValues.of(Optional.of(result), results);
        String first = ranked.chartIds().get(0);
        // A chart of nothing but zeros is left out.
        assertArrayEquals(
                DoubleStream.of(means(result)).filter(mean -> mean != 0).toArray(),
                Figures.of(results, ranked, point -> true).stream()
                        .filter(figure -> figure.id().equals(first))
                        .map(Figure::series)
                        .flatMap(List::stream)
                        .flatMapToDouble(series -> DoubleStream.of(series.y()))
                        .filter(mean -> mean != 0)
                        .sorted()
                        .toArray(),
                where);
    }
}
