package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Effort;
import egoist.sim.cli.Run;
import egoist.sim.report.NumberText;
import egoist.sim.report.plot.LatexTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Every study has one ranking, which all forms of output present. */
@Tag("slow")
class OneRankingTest {
    private static final String GAME = "peers: 16, game: {epochs: 4}, ";
    private static final String PROTOCOL =
            "mode: protocol, peers: 10, join-over: 10s, warmup: 1m, duration: 4m, sample: 10s, ";
    private static final String CHURN = "churn: {model: exponential, session: 3m, absence: 30s}";
    private static final String RIVALS = "policies: [best-response, {policy: k-closest, ring: false}], ";

    @TempDir
    private Path folder;

    private String[] run(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), "{" + scenario + "}");
        return Stream.concat(Stream.of("run", file.toString(), "--quiet", "--out=" + results()), Stream.of(options))
                .toArray(String[]::new);
    }

    private String results() {
        return folder.resolve("r").toString();
    }

    private static String flat(Run run) {
        return run.expect(0).out().replaceAll("\\s+", " ");
    }

    private static JsonNode json(String... command) {
        Run run = Run.egoist(
                Stream.concat(Stream.of(command), Stream.of("--format=json")).toArray(String[]::new));
        assertFalse(run.out().isEmpty(), run.err());
        return JsonMapper.shared().readTree(run.out());
    }

    private JsonNode report() throws IOException {
        String page = Files.readString(folder.resolve("r/report.html"));
        return JsonMapper.shared().readTree(page.split("id=\"data\">", 2)[1].split("</script>", 2)[0]);
    }

    @Test
    void allFormsGiveTheSameWinnersFiguresAndDoubts() throws IOException {
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < Effort.cases(12, 240); seed++) {
            String scenario = (seed % 2 == 0 ? GAME : PROTOCOL + CHURN + ", ") + RIVALS
                    + List.of("k: 2", "k: [1, 3]", "k: 1..5").get(seed % 3)
                    + (seed % 4 < 2 ? "" : ", compare: {by: path-cost}")
                    + ", seeds: " + (seed % 5 == 0 ? 1 : 4) + ", seed: " + seed;
            JsonNode document = json(run(scenario));
            JsonNode answer = document.path("answer");
            assertEquals(answer, json("compare", results()).path("answer"), scenario);
            assertEquals(answer.get("note_data"), document.path("note_data"), scenario);
            JsonNode report = report();
            assertDifferencesAgree(answer, scenario);
            assertFirstChartAgrees(answer, report.at("/figures/0"), scenario);
            answer.path("note_data").findValuesAsString("kind").forEach(seen::add);
            for (String form : List.of(
                    flat(Run.egoist(run(scenario))),
                    flat(Run.inTerminal(80, run(scenario))),
                    flat(Run.egoist("compare", results())),
                    flat(Run.inTerminal(200, "compare", results())),
                    report.at("/answer/settings").toString() + report.at("/notes/open"))) {
                assertPresents(answer, form, scenario + ": " + form);
            }
        }
        assertTrue(seen.size() >= 2, seen::toString);
    }

    /** With two policies, the tests against either one are those of the ranking. */
    private void assertDifferencesAgree(JsonNode answer, String where) {
        for (String reference : List.of("best-response", "k-closest")) {
            String[] command = {"compare", results(), "--against=" + reference};
            boolean loses = false;
            for (JsonNode row : json(command).path("rows")) {
                JsonNode own = value(
                        answer, row.path("policy").asString(), row.path("k").asInt());
                JsonNode other = value(answer, reference, row.path("k").asInt());
                String verdict = row.path("verdict").asString();
                assertEquals(own.path("mean"), row.path("mean_b"), where);
                assertEquals(own.path("verdict").asString().equals("best"), verdict.equals("better"), where);
                assertEquals(own.path("verdict").asString().equals("worse"), verdict.equals("worse"), where);
                double delivered = own.path("delivered_percent").asDouble(100);
                if (own.path("delivered_percent").isNumber() && delivered < 100) {
                    assertEquals(own.path("delivered_percent"), row.path("delivered_percent_b"), where);
                    assertEquals(other.path("delivered_percent"), row.path("delivered_percent_a"), where);
                    assertTrue(Run.egoist(command).out().contains(NumberText.fixed(delivered, 2) + " against "), where);
                }
                loses |= verdict.equals("worse") || verdict.equals("delivers less");
                double[] missing = missingPercents(own);
                double[] ofOther = missingPercents(other);
                DoubleSummaryStatistics gaps = IntStream.range(0, missing.length)
                        .mapToDouble(seed -> missing[seed] - ofOther[seed])
                        .summaryStatistics();
                loses |= gaps.getMin() > 1 || gaps.getAverage() > 10;
            }
            boolean untested = json(command)
                    .path("rows")
                    .valueStream()
                    .noneMatch(row -> row.path("p").isNumber());
            Run.egoist(command).expect(loses ? 3 : untested ? 2 : 0);
        }
    }

    /** Returns the pairs without a path in each seed of a value. */
    private double[] missingPercents(JsonNode value) {
        return new ResultFolder(Path.of(results()))
                .runs().stream()
                        .filter(run -> run.treatment()
                                        .policy()
                                        .equals(value.path("policy").asString())
                                && run.treatment().degree() == value.path("k").asInt())
                        .mapToDouble(run -> 100 * run.value(ResultColumn.UNREACHABLE_SHARE))
                        .toArray();
    }

    private static void assertFirstChartAgrees(JsonNode answer, JsonNode chart, String where) {
        assertEquals(2, chart.path("series").size(), where);
        for (JsonNode curve : chart.path("series")) {
            int k = chart.path("k").asInt() > 0
                    ? chart.path("k").asInt()
                    : curve.at("/x/0").asInt();
            double mean =
                    value(answer, curve.path("name").asString(), k).path("mean").asDouble();
            assertEquals(mean, curve.at("/y/0").asDouble(), 1e-5 * mean, where);
        }
    }

    private static JsonNode value(JsonNode answer, String policy, int k) {
        return answer.path("values")
                .valueStream()
                .filter(value -> value.path("policy").asString().equals(policy)
                        && value.path("k").asInt() == k)
                .findAny()
                .orElseThrow();
    }

    private static void assertPresents(JsonNode answer, String form, String where) {
        for (JsonNode note : answer.path("note_data")) {
            // A terminal keeps the fact of a long note, but not its remarks and explanations.
            String statement = note.path("note").asString().split("[;.] | \\(|, (because|so) ", 2)[0];
            assertEquals(note.path("matters").asBoolean(), form.contains(statement), statement + " in " + where);
        }
        for (JsonNode value : answer.path("values")) {
            assertTrue(
                    Stream.of(0, 1, 2, 3)
                            .map(decimals -> NumberText.fixed(value.path("mean").asDouble(), decimals))
                            .anyMatch(mean -> form.matches(".*[ \"]" + Pattern.quote(mean) + "[^.0-9].*")),
                    value + " in " + where);
        }
        for (String policy : answer.path("values").findValuesAsString("policy")) {
            boolean wins = answer.path("values")
                    .valueStream()
                    .anyMatch(value -> value.path("policy").asString().equals(policy)
                            && value.path("verdict").asString().equals("best"));
            // A table has a verdict, and a grid has a star.
            assertEquals(
                    wins,
                    form.matches(".*" + policy + "(\"?,?[-+ .0-9?!<\",]*[ \"]best[ \"]|[-+ .0-9?!<]*[0-9]\\*).*"),
                    policy + " in " + where);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "churn: none|0.0 default",
                CHURN + "|none fitted default",
                "faults: {fault: partition, peers: 0-2, from: 2m, until: 3m}|none fitted default",
                "groups: {phones: {share: 30%, " + CHURN + "}}|none fitted default",
                "sweep: {churn: [none, exponential]}|none fitted default",
                CHURN + ", penalty: 0|0 ",
                CHURN + ", compare: {among: policy}|none fitted default",
                "penalty: None|none "
            })
    void churnAndFaultsChangeTheDefaultPenalty(String keys, String penalty) throws IOException {
        JsonNode run = json(run(PROTOCOL + RIVALS + "k: 3, seeds: 2, " + keys));
        assertEquals("cost", run.at("/answer/question/by").asString());
        assertEquals(
                "cost",
                json("compare", results(), "--against=k-closest")
                        .path("quantity")
                        .asString());
        assertEquals(
                "cost", json("compare", results(), results()).path("quantity").asString());
        boolean none = penalty.startsWith("none");
        assertEquals(none, run.at("/answer/heading").asString().startsWith("Cost of existing paths"));
        for (ResultRows.Run each : new ResultFolder(Path.of(results())).runs()) {
            assertEquals(none, Double.isNaN(each.value(ResultColumn.PENALTY)));
            assertTrue(!none || each.value(ResultColumn.COST) == each.value(ResultColumn.PATH_COST));
        }
        String shown =
                flat(Run.egoist("config", "show", folder.resolve("s.yaml").toString(), "--origin"));
        assertTrue(shown.contains(" penalty " + penalty), shown);
        assertEquals(json("compare", results(), "--figure=efficiency"), json("compare", results(), "--by=efficiency"));
    }

    @Test
    void aCostWithAPenaltyIsNeverComparedWithOneWithout() throws IOException {
        Run.egoist(run(PROTOCOL + RIVALS + CHURN + ", k: 3, seeds: 2", "--set=penalty=0"))
                .expect(0);
        String plain = folder.resolve("plain").toString();
        Run.egoist("run", folder.resolve("s.yaml").toString(), "--quiet", "--out=" + plain)
                .expect(0);
        for (JsonNode compared : List.of(
                json("compare", results(), plain),
                json("compare", plain, results()),
                json("compare", plain, results(), "--by=cost_mean"))) {
            assertEquals("path-cost", compared.path("quantity").asString());
            assertEquals(List.of("equal", "equal"), compared.path("rows").findValuesAsString("verdict"));
            assertTrue(compared.path("notes").toString().contains("only one run's cost has a penalty"));
        }
        assertTrue(Run.egoist("compare", results(), plain, "--by=cost-range")
                .expect(2)
                .err()
                .contains("same 'penalty'"));
    }

    @Test
    void seedsAreAddedForTheDefaultQuestion() throws IOException {
        String study = PROTOCOL + CHURN + ", k: 3, seeds: 5, policies: [best-response]";
        List<Integer> seeds = new ArrayList<>();
        for (String question : List.of("", ", compare: {by: path-cost}", ", penalty: 0")) {
            seeds.add(json(run(study + question, "--until-ci=25%", "--max-seeds=30"))
                    .at("/answer/values/0/seeds")
                    .asInt());
        }
        assertTrue(seeds.get(0).equals(seeds.get(1)) && !seeds.get(0).equals(seeds.get(2)), seeds::toString);
    }

    @ParameterizedTest
    @CsvSource({"0.12.0, cost, 3", "0.17.0, path-cost, 0"})
    void anOlderRunIsVerifiedWithItsPenaltyAndItsSeedsOrNamesItsVersion(String version, String by, int code)
            throws IOException {
        String study = PROTOCOL + CHURN + ", k: 3, seeds: 5, policies: [best-response]";
        Run.egoist(run(study, "--set=penalty=0", "--set=compare.by=" + by, "--until-ci=25%", "--max-seeds=30"))
                .expect(0);
        Path file = folder.resolve("r/manifest.json");
        ObjectNode manifest = (ObjectNode) JsonMapper.shared().readTree(file);
        manifest.put("egoist", version)
                .put("build", "older")
                .put(ComparisonSettings.DEFAULT_FIGURE, "path-cost")
                .remove(List.of("set", ComparisonSettings.KEY));
        Files.writeString(file, manifest.toString());
        String said = Run.egoist("verify", results()).expect(code).out();
        assertEquals(code != 0, said.contains("made with Egoist " + version), said);
    }

    @Test
    void aPipeKeepsThreeDigitsOfAShortDelay() throws IOException {
        String study =
                GAME + "k: 3, seeds: 2, policies: [k-regular], network: {latency: {model: euclidean, side: 0.3ms}}";
        double mean = json(run(study)).at("/answer/values/0/mean").asDouble();
        assertTrue(mean > 0.1 && mean < 1, "the mean is " + mean);
        for (String format : List.of("--format=table", "--format=markdown")) {
            String out = flat(Run.egoist(run(study, format)));
            assertTrue(out.contains(" " + NumberText.fixed(mean, 3) + " "), out);
        }
    }

    @Test
    void detailsAddColumnsButNoSecondCost() throws IOException {
        String study = PROTOCOL + CHURN + ", k: 2, seeds: 2, policies: [k-regular, best-response]";
        String out = flat(Run.egoist(run(study, "--details")));
        assertTrue(
                out.contains(
                        "policy mean (ms) change % p verdict kbit/s paths % max links ratio to BR links rewired/epoch links/epoch"),
                out);
        assertEquals(
                Run.inTerminal(80, run(study)).out(), Run.egoist(run(study)).out());
    }

    @Test
    void theBusiestPeerStandsBesideTheCost() throws IOException {
        String scenario = GAME + "seeds: 2, k: [2, 3], policies: [k-regular, full-mesh]";
        assertEquals(
                List.of(2, 15, 3, 15),
                json(run(scenario)).findValues("max_in_degree").stream()
                        .map(JsonNode::asInt)
                        .toList());
        String grid = flat(Run.inTerminal(80, run(scenario)));
        assertTrue(grid.matches(".* max links k-regular .* 2-3 full-mesh .*\\^ 15 .*"), grid);
        String details = flat(Run.egoist(run(scenario, "--details")));
        assertTrue(details.matches(".* max links .* bound 15 .*"), details);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seeds: 2, k: 2..6, policies: [k-random]|better. policy . k 2 3 4 5 6 ",
                "seeds: 2, k: 2..6, policies: [full-mesh, k-random]|links to all peers, not ranked",
                "seeds: 9, k: 2, policies: [direct, one-relay]|one-relay [-+. 0-9]* best ",
                "seeds: 2, k: 2, policies: [direct, one-relay, k-random]|direct [-+. 0-9]* reference ",
                "seeds: 1, k: 2..6, policies: [k-random, best-response]|One seed allows no test"
            })
    void smallStudiesGetAnAnswer(String keys, String expected) throws IOException {
        String out = flat(Run.inTerminal(80, run(GAME + keys)));
        assertTrue(Pattern.compile(expected).matcher(out).find(), out);
        assertFalse(out.contains("clear winner") || out.contains("not significant"), out);
    }

    @Test
    void anAssertionOnOneSeedIsNotCalledUnclear() throws IOException {
        String keys = "k: 2, seeds: 1, assert: cost.best-response < cost.k-closest";
        String err = Run.egoist(run(GAME + RIVALS + keys)).expect(0).err();
        assertTrue(err.contains("(in the one setting; one seed allows no test)"), err);
    }

    @Test
    void aTableOfCostsSaysWhatItsVerdictsJudge() throws IOException {
        String study = PROTOCOL + RIVALS + CHURN + ", k: 2, seeds: 2";
        Run.egoist(run(study)).expect(0);
        assertFalse(latex().contains("judge only") || latex().contains("penalty"));
        String details = flat(Run.egoist(run(study + ", penalty: 900, compare: {by: efficiency}", "--details")));
        assertTrue(details.contains(" cost with penalty no path % "), details);
        assertTrue(latex().contains("judge only the mean cost with penalty"));
    }

    private String latex() {
        return LatexTable.of(new ResultFolder(Path.of(results())));
    }

    @Test
    void aNoteOnBothRunsAppearsOnce() throws IOException {
        Run.egoist(run(GAME + "seeds: 2, k: 2, policies: [k-closest]")).expect(0);
        String out = flat(Run.egoist("compare", results(), results()));
        assertEquals(1, Pattern.compile("a ring that").matcher(out).results().count(), out);
        assertTrue(out.contains("in both runs, a ring"), out);
    }

    @ParameterizedTest
    @CsvSource({"100ms, false", "600ms, true"})
    void aFittedTimeoutBelowARoundTripGetsANote(String side, boolean noted) throws IOException {
        String out = flat(Run.egoist(run(PROTOCOL + "k: 3, seeds: 1, policies: [k-random], protocol: {ping: 500ms},"
                + " network: {latency: {model: euclidean, side: " + side + "}}")));
        assertEquals(noted, out.contains("distant peers may seem dead"), out);
    }

    @Test
    void aKindOfNoteAppearsOnceAndAMinorOneNeedsDetails() throws IOException {
        String scenario =
                GAME + "seeds: 2, k: [2, 4], policies: [k-random, perigee-subset, scramble, gossipsub, bitcoin]";
        List<String> kinds = json(run(scenario)).path("note_data").findValuesAsString("kind");
        assertEquals(kinds.stream().distinct().toList(), kinds);
        assertTrue(kinds.containsAll(List.of("small-degree", "lost-links", "knowledge")), kinds::toString);
        for (String format : List.of("--format=csv", "--format=json")) {
            assertFalse(Run.egoist(run(scenario, format)).err().contains("knows"));
            assertFalse(Run.egoist("compare", results(), format).err().contains("knows"));
            assertTrue(Run.egoist(run(scenario, format, "--details")).err().contains("knows"));
            assertTrue(
                    Run.egoist("compare", results(), format, "--details").err().contains("knows"));
        }
    }
}
