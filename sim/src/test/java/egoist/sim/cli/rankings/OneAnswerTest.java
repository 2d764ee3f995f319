package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.Effort;
import egoist.sim.cli.Run;
import egoist.sim.report.NumberText;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankedValues;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.plot.LatexTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ComparisonSettings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Whatever a study contains, all its outputs name the same leader with the same value, and never a split overlay. */
@Tag("slow")
class OneAnswerTest {
    /** Without the ring, the nearest peers form islands, whose paths are shorter than those of any whole overlay. */
    private static final String SPLIT = "islands";

    private static final String POLICIES =
            "policies: [{policy: k-closest, ring: false, as: islands}, k-regular, best-response]";
    private static final String PROTOCOL =
            "mode: protocol, join-over: 10s, warmup: 70s, duration: 3m, sample: 10s, protocol: {epoch: 20s}";
    private static final List<String> CONDITIONS = List.of(
            "game: {epochs: 4}",
            PROTOCOL + ", churn: {model: exponential, session: 6m, absence: 30s}",
            PROTOCOL + ", faults: {fault: partition, peers: 0-2, from: 100s, until: 103s}",
            PROTOCOL);
    private static final String MESSAGES =
            "messages: {rate: 1, kbytes: 1, deadline: 2s, forwarding: flood, repair: false}";
    private static final String TIME = "messages-p90-ms";

    @TempDir
    private Path folder;

    private final Set<String> seen = new HashSet<>();

    /** @param compare the keys of the block {@code compare} that change the ranked result */
    private record Study(List<String> keys, String compare, boolean against) {
        /** The conditions and the questions take turns, so that few studies cover them all. */
        static Study draw(int index) {
            Random random = new Random(31L * index + 177);
            List<String> keys = new ArrayList<>(List.of(
                    POLICIES, "peers: 12, seeds: 3, seed: " + index, CONDITIONS.get(index % CONDITIONS.size())));
            String compare = List.of("", "", "by: " + TIME, "group: home", "").get(index % 5);
            keys.add(List.of("k: 2", "k: [2, 3]", "k: 2, sweep: {game.epochs: [3, 5]}")
                    .get(random.nextInt(index % CONDITIONS.size() == 0 ? 3 : 2)));
            if (compare.contains(TIME) || random.nextInt(4) == 0) {
                keys.add(index % CONDITIONS.size() == 0 ? MESSAGES + ", warmup: 10s, duration: 1m" : MESSAGES);
            }
            if (compare.contains("group") || random.nextInt(4) == 0) {
                keys.add("groups: {home: {share: 50%}}");
            }
            keys.add(List.of("name: usual", "name: usual", "penalty: none", "penalty: 0")
                    .get(random.nextInt(4)));
            return new Study(keys, compare, random.nextBoolean());
        }

        String text(boolean baseline, String assertions) {
            List<String> block = Stream.of(compare, baseline ? "against: k-regular" : "")
                    .filter(key -> !key.isEmpty())
                    .toList();
            return "{" + String.join(", ", keys)
                    + (block.isEmpty() ? "" : ", compare: {" + String.join(", ", block) + "}") + ", assert: \""
                    + assertions + "\"}";
        }

        boolean ranksTime() {
            return compare.contains(TIME);
        }

        boolean ranksGroup() {
            return compare.contains("group");
        }

        /** Returns the term of an assertion for the ranked result of a value. */
        String term(JsonNode value) {
            return (ranksTime() ? "measure(" + TIME + ")." : "cost.") + policy(value) + (ranksGroup() ? ".home" : "")
                    + "[k=" + value.path("k")
                    + (value.has("game.epochs")
                            ? ", game.epochs=" + value.path("game.epochs").asString()
                            : "") + "]";
        }
    }

    @Test
    void everyOutputHasTheSameLeaderAndValue() throws IOException {
        for (int index = 0; index < Effort.cases(15, 200); index++) {
            Study study = Study.draw(index);
            String text = study.text(study.against, "");
            try {
                check(study, text);
            } catch (AssertionError e) {
                throw new AssertionError("study " + index + ": " + text, e);
            }
        }
        assertEquals(Set.of("short islands", "winner", "lost messages"), seen);
    }

    /** The lead over the islands is barely significant, so one more test in its family would undo it. */
    @Test
    void namingABaselineKeepsANarrowVerdict() throws IOException {
        String study = "{peers: 30, k: 4, seeds: 3, " + POLICIES.replace("k-regular", "k-random") + "}";
        List<JsonNode> unnamed = values(command(study, "--format=json"));
        assertEquals("best", unnamed.get(0).path("verdict").asString());
        assertEquals(means(unnamed), means(values(command(study, "--format=json", "--set=compare.against=" + SPLIT))));
    }

    private void check(Study study, String text) throws IOException {
        List<JsonNode> unnamed = values(command(study.text(!study.against, ""), "--format=json"));
        List<JsonNode> values = values(command(text, "--format=json"));
        assertEquals(means(unnamed), means(values), "naming a baseline changes no order, value or verdict");
        assertEquals(values, values("compare", results().toString(), "--format=json"));
        // Each setting starts with its leader.
        List<JsonNode> leaders = IntStream.range(0, values.size() / 3)
                .mapToObj(setting -> values.get(3 * setting))
                .filter(leader -> leader.path("mean").isNumber())
                .toList();
        checkFiles(study, values);
        checkMeasures();
        checkTable(text, leaders);
        checkLatex(study, values);
        checkCharts(values, leaders);
        checkAssertions(study, values, leaders);
    }

    private void checkFiles(Study study, List<JsonNode> values) throws IOException {
        List<NamedCsvRecord> ranking = rows("ranking.csv");
        List<NamedCsvRecord> summary = rows(
                study.ranksTime() ? "measures-summary.csv" : study.ranksGroup() ? "groups-summary.csv" : "summary.csv");
        assertEquals(values.size(), ranking.size());
        for (int i = 0; i < values.size(); i++) {
            JsonNode value = values.get(i);
            assertTrue(describes(ranking.get(i), value));
            assertEquals(value.path("verdict").asString(), ranking.get(i).getField("verdict"));
            if (value.path("mean").isNumber()) {
                NamedCsvRecord row = summary.stream()
                        .filter(each -> describes(each, value)
                                && each.findField("measure").orElse(TIME).equals(TIME)
                                && each.findField("at").orElse("").isEmpty()
                                && each.findField("group").orElse("home").equals("home"))
                        .findAny()
                        .orElseThrow();
                assertMean(value, Double.parseDouble(ranking.get(i).getField("mean")));
                assertMean(value, Double.parseDouble(row.getField(study.ranksTime() ? "mean" : "cost_mean")));
            }
        }
    }

    /** A ranking by any measure has the value of the file. */
    private void checkMeasures() {
        ResultFolder read = new ResultFolder(results());
        for (ResultRows.MeasureMean stored : read.measureMeans()) {
            if (stored.measure().equals("messages-lost-share")) {
                seen.add("lost messages");
            }
        }
        for (String name : List.of(TIME, "messages-p50-ms", "messages-delivered-share", "messages-complete-share")) {
            List<ResultRows.MeasureMean> means = read.measureMeans().stream()
                    .filter(each -> each.measure().equals(name)
                            && each.at().isEmpty()
                            && each.value().count() == 3)
                    .toList();
            if (!means.isEmpty()) {
                var ranked = ComparisonResult.byTreatment(
                        FolderComparisons.of(read, ComparisonSettings.DEFAULT.with("by", name), 0.05, 0)
                                .settings());
                for (ResultRows.MeasureMean stored : means) {
                    double mean = stored.value().mean();
                    assertEquals(mean, ranked.get(stored.treatment()).mean().mean(), 1e-7 * mean, name);
                }
            }
        }
    }

    private void checkTable(String text, List<JsonNode> leaders) throws IOException {
        String piped = Run.egoist(command(text)).expect(0).out();
        assertEquals(Run.inTerminal(80, command(text)).out(), piped);
        for (JsonNode leader : leaders) {
            assertTrue(
                    piped.lines()
                            .anyMatch(row ->
                                    row.matches("[ 0-9]*" + policy(leader) + " +[0-9o].*") && shows(row, leader)),
                    leader + " in " + piped);
        }
    }

    private static boolean shows(String text, JsonNode value) {
        return IntStream.range(0, 4)
                .mapToObj(decimals -> NumberText.fixed(value.path("mean").asDouble(), decimals))
                .anyMatch(mean -> text.matches("(?s).*[ $]" + Pattern.quote(mean) + "([^.0-9].*)?"));
    }

    /** The table of costs in {@code summary.tex} stands for the ranking if the cost of all peers is ranked. */
    private void checkLatex(Study study, List<JsonNode> values) {
        ResultFolder read = new ResultFolder(results());
        String table = study.compare.isEmpty()
                ? LatexTable.of(read)
                : LatexTable.of(FolderComparisons.ofStudy(read, note -> {}).orElseThrow());
        List<JsonNode> winners = values.stream()
                .filter(value -> value.path("verdict").asString().equals("best"))
                .toList();
        Matcher bold =
                Pattern.compile("\\\\textbf\\{([a-z-]+)\\}[^&]*&([^&]*)&").matcher(table);
        for (JsonNode winner : winners) {
            seen.add("winner");
            assertTrue(bold.find(), table);
            assertEquals(policy(winner), bold.group(1), table);
            assertTrue(shows(bold.group(2), winner), winner + " in " + table);
        }
        assertFalse(bold.find(), table);
    }

    /** The first charts of the report and of {@code plot} have the ranked values and no others, and start with a leader. */
    private void checkCharts(List<JsonNode> values, List<JsonNode> leaders) throws IOException {
        Matcher embedded = Pattern.compile("id=\"data\">(.*?)</script>", Pattern.DOTALL)
                .matcher(Files.readString(results().resolve("report.html")));
        assertTrue(embedded.find());
        JsonNode report = JsonMapper.shared().readTree(embedded.group(1));
        JsonNode charts = report.path("figures");
        assertDrawn(
                values,
                charts.valueStream()
                        .filter(chart -> chart.path("id").equals(charts.get(0).path("id")))
                        .flatMap(chart -> chart.path("series").valueStream())
                        .flatMap(series -> series.path("y").valueStream())
                        .filter(JsonNode::isNumber)
                        .mapToDouble(JsonNode::asDouble));
        String shownFirst = report.at("/ranked/leader").asString();
        assertTrue(leaders.stream().anyMatch(leader -> policy(leader).equals(shownFirst)), shownFirst);

        ResultFolder read = new ResultFolder(results());
        List<Figure> plots =
                Figures.of(read, RankedValues.of(FolderComparisons.ofStudy(read, note -> {}), read), point -> true);
        assertDrawn(
                values,
                plots.stream()
                        .filter(plot -> plot.id().equals(plots.get(0).id()))
                        .flatMap(plot -> plot.series().stream())
                        .flatMapToDouble(series -> DoubleStream.of(series.y())));
    }

    private static void assertDrawn(List<JsonNode> values, DoubleStream drawn) {
        double[] means = values.stream()
                .filter(value -> value.path("mean").isNumber())
                .mapToDouble(value -> value.path("mean").asDouble())
                .sorted()
                .toArray();
        assertArrayEquals(means, drawn.filter(Double::isFinite).sorted().toArray(), 1e-5 * means[means.length - 1]);
    }

    private void checkAssertions(Study study, List<JsonNode> values, List<JsonNode> leaders) throws IOException {
        List<String> claims = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (JsonNode leader : leaders) {
            double mean = leader.path("mean").asDouble();
            for (double factor : List.of(1 - 1e-6, 1 + 1e-6)) {
                claims.add(study.term(leader) + " > "
                        + BigDecimal.valueOf(factor * mean).toPlainString());
                expected.add(factor < 1 ? "✓" : "✗");
            }
            for (JsonNode split : values) {
                if (policy(split).equals(SPLIT) && isBeside(split, leader) && isSplit(split)) {
                    assertNotEquals(SPLIT, policy(leader));
                    claims.add(study.term(split) + " < " + study.term(leader));
                    expected.add("✗");
                    if (split.path("mean").asDouble() < mean) {
                        seen.add("short islands");
                        claims.add(study.term(split) + " < "
                                + BigDecimal.valueOf(mean).toPlainString());
                        expected.add("✗");
                    }
                }
            }
        }
        String said = Run.egoist(command(study.text(study.against, String.join("\\n", claims))))
                .err();
        for (int i = 0; i < claims.size(); i++) {
            assertTrue(said.contains(expected.get(i) + " " + claims.get(i)), claims.get(i) + " in " + said);
        }
    }

    private static boolean isSplit(JsonNode value) {
        return value.path("delivered_percent").asDouble(100) < 70
                || value.path("no_path_percent").asDouble(0) > 30;
    }

    private static boolean isBeside(JsonNode one, JsonNode other) {
        return Stream.of("k", "game.epochs").allMatch(axis -> one.path(axis).equals(other.path(axis)));
    }

    private static boolean describes(NamedCsvRecord row, JsonNode value) {
        return Stream.of("policy", "k", "game.epochs")
                .allMatch(key ->
                        row.findField(key).orElse("").equals(value.path(key).asString("")));
    }

    private static void assertMean(JsonNode value, double actual) {
        assertEquals(value.path("mean").asDouble(), actual, 1e-7 * actual, value::toString);
    }

    private static String policy(JsonNode value) {
        return value.path("policy").asString();
    }

    private static List<String> means(List<JsonNode> values) {
        return values.stream()
                .map(value -> policy(value) + " " + value.path("mean") + " " + value.path("verdict"))
                .toList();
    }

    private static List<JsonNode> values(String... command) {
        return JsonMapper.shared()
                .readTree(Run.egoist(command).expect(0).out())
                .at("/answer/values")
                .valueStream()
                .toList();
    }

    private List<NamedCsvRecord> rows(String file) throws IOException {
        try (CsvReader<NamedCsvRecord> reader =
                CsvReader.builder().ofNamedCsvRecord(results().resolve(file))) {
            return reader.stream().toList();
        }
    }

    private Path results() {
        return folder.resolve("results");
    }

    /** All runs of a study share a folder, so that it is simulated only once. */
    private String[] command(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("study.yaml"), scenario);
        return Stream.concat(Stream.of("run", file.toString(), "--quiet", "--out=" + results()), Stream.of(options))
                .toArray(String[]::new);
    }
}
