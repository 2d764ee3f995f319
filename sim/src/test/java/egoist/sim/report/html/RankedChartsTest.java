package egoist.sim.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.compare.Verdict;
import egoist.sim.report.figure.CostSeries;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.SweepMap;
import egoist.sim.report.plot.LatexTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.NumberStyle;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Whatever a study ranks, the first charts and heat maps of the report and of {@code plot} show the values of its ranking. */
@Tag("slow")
class RankedChartsTest {
    private static final String CHURN = """
            {mode: protocol, peers: [10, 12], k: [2, 3], seeds: 2, policies: [best-response, {policy: k-closest, ring: false}],
             warmup: 1m, duration: 3m, churn: {model: exponential, session: 5m, absence: 1m}, groups: {few: {share: 30%%}},
             faults: {fault: crash, peers: 20%%, from: 90s}, messages: {from: 60s, rate: 0.2}%s}
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void run() throws IOException {
        ReportPage.results(folder.resolve("plain"), CHURN.formatted(""));
        ReportPage.results(folder.resolve("penalised"), CHURN.formatted(", penalty: 5000"));
    }

    private static ComparisonResult ranking(ResultFolder results, String keys) {
        ComparisonSettings comparison = FolderComparisons.defaultComparison(results);
        for (String key : keys.isEmpty() ? new String[0] : keys.split(";", -1)) {
            comparison = comparison.with(key.split(":", 2)[0], key.split(":", 2)[1]);
        }
        return FolderComparisons.of(results, comparison, Ranking.LEVEL, 0);
    }

    private static JsonNode data(ResultFolder results, ComparisonResult result) {
        return new JsonMapper().valueToTree(ReportData.of(results, Optional.of(result)));
    }

    private static void assertShows(ComparisonResult result, DoubleStream drawn, String what) {
        double[] expected = result.entries()
                .mapToDouble(entry -> entry.mean().mean())
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        double[] actual = drawn.sorted().toArray();
        assertEquals(expected.length, actual.length, what);
        for (int i = 0; i < expected.length; i++) {
            assertEquals(expected[i], actual[i], 1e-5 * expected[i], what);
        }
    }

    /** Returns the numbers of all charts or maps that are of the same kind as the first. */
    private static DoubleStream numbersOfFirst(JsonNode charts, String kind, String axis) {
        return charts.valueStream()
                .filter(chart -> chart.path(kind).equals(charts.get(0).path(kind)))
                .flatMap(chart -> chart.path("series").valueStream())
                .flatMap(series -> series.path(axis).valueStream())
                .mapToDouble(JsonNode::asDouble);
    }

    private static DoubleStream numbersOfFirst(ResultFolder results, ComparisonResult result) {
        List<Figure> charts = Figures.of(results, RankedValues.of(Optional.of(result), results), point -> true);
        return charts.stream()
                .filter(chart -> chart.id().equals(charts.get(0).id()))
                .flatMap(chart -> chart.series().stream())
                .flatMapToDouble(series -> DoubleStream.of(series.y()));
    }

    @ParameterizedTest
    @CsvSource({
        "plain, '', cost",
        "penalised, '', cost",
        "penalised, by:path-cost, cost",
        "plain, against:k-closest, cost",
        "plain, among:k, cost",
        "plain, where:policy=k-closest, cost",
        "plain, by:efficiency, efficiency",
        "plain, by:rewired, rewired-peers",
        "plain, by:links, rewired",
        "plain, by:bits, bits",
        "plain, by:worst-unreachable-share, worst-unreachable-share",
        "plain, by:messages-p90-ms, messages-p90",
        "plain, group:few, cost-group-few",
        "plain, among:group, group-path-cost"
    })
    void theFirstChartAndHeatMapHaveTheValuesOfTheRanking(String study, String keys, String id) {
        ResultFolder results = ResultFolder.open(folder.resolve(study));
        ComparisonResult result = ranking(results, keys);
        JsonNode data = data(results, result);

        assertEquals(id + "-k", data.path("figures").get(0).path("id").asString());
        assertEquals(id, data.path("maps").get(0).path("value").asString());
        assertShows(result, numbersOfFirst(data.path("figures"), "id", "y"), "the report's chart");
        assertShows(result, numbersOfFirst(data.path("maps"), "value", "z"), "the report's heat map");
        assertShows(result, numbersOfFirst(results, result), "the chart of plot");
    }

    @ParameterizedTest
    @CsvSource({
        "plain, '', of existing paths",
        "penalised, '', with penalty",
        "penalised, by:path-cost, of existing paths"
    })
    void allChartsShowOneCostWithTheMissingPathsBesideIt(String study, String keys, String kind) {
        ResultFolder results = ResultFolder.open(folder.resolve(study));
        JsonNode data = data(results, ranking(results, keys));
        List<JsonNode> costs = data.path("figures")
                .valueStream()
                .filter(chart -> chart.path("id").asString().matches("(path-cost|cost|ratio)-.*"))
                .toList();
        assertTrue(costs.stream().anyMatch(chart -> chart.path("id").asString().equals("cost-time")));
        for (JsonNode chart : costs) {
            assertTrue(chart.path("yLabel").asString().contains(kind), chart.toString());
            assertTrue(
                    chart.path("footnotes").path(0).asString("").startsWith("pairs without a path"), chart.toString());
        }
        double most = results.summary().stream()
                .filter(row -> row.peers() == 10 && row.policy().equals("k-closest"))
                .mapToDouble(row -> 100 * row.value(ResultColumn.UNREACHABLE_SHARE))
                .max()
                .orElseThrow();
        String footnote = costs.get(0).path("footnotes").get(0).asString();
        assertTrue(footnote.endsWith("up to " + NumberStyle.rounded(most, 2) + " % with k-closest"), footnote);
    }

    @Test
    void plotStartsWithTheRankedSeriesAndWritesTheMissingPathsIntoEachCost() throws IOException {
        List<Path> files = Run.egoist("plot", folder.resolve("plain").toString(), "--format=svg")
                .expect(0)
                .out()
                .lines()
                .map(Path::of)
                .filter(file -> !file.getFileName().toString().matches("(answer|cost-traffic)\\..*"))
                .toList();
        assertEquals(
                List.of("cost-k", "cost-n", "cost-time", "sweep-cost"),
                files.stream()
                        .limit(4)
                        .map(file -> file.getFileName().toString().split("\\.", 2)[0])
                        .toList());
        for (Path file : files.subList(0, 4)) {
            assertTrue(Files.readString(file).contains("pairs without a path"), file.toString());
        }
        assertTrue(Files.readString(files.get(3)).contains(">better "), "the scale says which end is better");
        String table = LatexTable.of(ResultFolder.open(folder.resolve("plain")));
        assertTrue(table.contains("existing paths") && table.contains("share without"), table);
        assertFalse(table.contains("penalty"), table);
    }

    @Test
    void aSplitOverlayIsMarkedInEachHeatMapAndInTheTableForAPaper() {
        ResultFolder results = ResultFolder.open(folder.resolve("plain"));
        ComparisonResult result = ranking(results, "");
        long ahead = result.entries()
                .filter(ComparisonResult.Entry::isAheadByShortfall)
                .count();
        long barred = ahead
                + result.entries()
                        .filter(entry -> entry.verdict() == Verdict.DELIVERS_LESS)
                        .count();
        assertTrue(ahead > 0);
        assertTrue(LatexTable.of(results).contains("delivers too little to win"));
        List<SweepMap> maps = SweepMap.of(
                results.summary(),
                CostSeries.of(results, "cost"),
                RankedValues.of(Optional.of(result), results),
                "n",
                "k");
        assertEquals(
                List.of("cost", "ratio"), maps.stream().map(SweepMap::value).toList());
        for (SweepMap map : maps) {
            Stream<SweepMap.Field> fields = map.layers().stream().flatMap(layer -> layer.fields().stream());
            assertEquals(
                    barred, fields.filter(field -> field.remark().cannotWin()).count(), map.value());
        }
    }

    @Test
    void plotDrawsOneRankingAndTellsTheNotesOfItsTablesApart() {
        Run run = Run.egoist(
                        "plot",
                        folder.resolve("plain").toString(),
                        "--by=messages-p90-ms",
                        "--out=" + folder.resolve("by-time"),
                        "--format=svg")
                .expect(0);
        assertEquals(
                1,
                run.out().lines().filter(line -> line.contains("answer.delay.")).count(),
                run.out());
        assertTrue(run.err().contains("note: in path-costs.tex: "), run.err());
    }

    @Test
    void theHeatMapShowsThePolicyThatLeadsMostOften() throws IOException {
        Path stored = Files.createDirectories(folder.resolve("rare"));
        StringBuilder runs = new StringBuilder("policy,k,n,metric,seed,cost_mean,trace_hash\n");
        for (String setting : List.of("2,10", "3,10", "2,20", "3,20")) {
            runs.append("often," + setting + ",delay,0,50,0\n");
            runs.append("once," + setting + ",delay,0," + (setting.equals("3,10") ? 20 : 60) + ",0\n");
        }
        Files.writeString(stored.resolve("runs.csv"), runs);
        Files.writeString(stored.resolve("manifest.json"), "{\"egoist\": \"0.18.0\", \"mode\": \"game\"}");
        ResultFolder results = new ResultFolder(stored);
        assertEquals(
                "often",
                RankedValues.of(Optional.of(ranking(results, "")), results).leader());
    }

    static Stream<Path> storedFolders() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/released"))) {
            return files
                    .filter(file -> file.endsWith("summary.csv")
                            && file.getParent().getFileName().toString().startsWith("results-"))
                    .map(Path::getParent)
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("storedFolders")
    void theFirstChartOfAStoredFolderHasTheValuesOfItsOwnRanking(Path stored) {
        ResultFolder results = ResultFolder.open(stored);
        ComparisonResult result = FolderComparisons.ofStudy(results, note -> {}).orElseThrow();
        assertShows(result, numbersOfFirst(results, result), stored.toString());
    }
}
