package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.NumberText;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.Comparisons;
import egoist.sim.report.plot.LatexTable;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.GroupColumns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run ends with its ranking, after the few notes that could reverse it, and no word of either misleads. */
@Tag("slow")
class ShortRankingTest {
    private static final String GAME = "peers: 16\nseeds: 3\ngame: {epochs: 6}\n";

    @TempDir
    private Path folder;

    private Run run(String scenario, String... options) throws IOException {
        Files.writeString(folder.resolve("study.yaml"), scenario);
        return Run.egoist(
                Stream.concat(Stream.of("run", folder + "/study.yaml", "--out", folder + "/r"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static List<String> belowTable(String out) {
        // A row of a table has a gap between columns. A grid has a legend below it.
        List<String> lines = out.lines().toList();
        int last = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).matches(".*\\S  +\\S.*|.*(may be best|interval).*"))
                .max()
                .orElseThrow();
        return lines.subList(last + 1, lines.size()).stream()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String flat(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"k: 4\n", "k: [2, 3, 4]\n", "k: 2..6\n", "k: 2..6\ncompare: {by: path-cost}\n"})
    void onlyAFewShortNotesFollowTheTable(String settings) throws IOException {
        String scenario = GAME + settings
                + "policies: [best-response, k-closest, {policy: k-closest, ring: false, as: apart}, perigee-subset, scramble]";
        List<String> lines = belowTable(run(scenario).expect(0).out());
        String below = String.join("\n", lines) + "\n";
        assertTrue(below.matches("(note: .{1,74}\n(  .{1,78}\n)?){1,10}([^.\n]+\\.\n)?"), below);
        String details = flat(run(scenario, "--details").out());
        assertTrue(details.contains("peers that open a link") && details.contains("all links of the overlay"), details);
    }

    private String compare(String... options) {
        return Run.inTerminal(
                        80,
                        Stream.concat(Stream.of("compare", folder + "/r"), Stream.of(options))
                                .toArray(String[]::new))
                .out();
    }

    @Test
    void theTablesOfATunedPolicySayWhatTheyCompare() throws IOException {
        run(GAME + """
                k: [3, 5]
                policies: [epsilon-best-response, k-random, k-closest]
                sweep: {eps: {key: "policies[0].epsilon", values: [0, 0.3]}}
                """).expect(0);
        assertEquals(
                JsonMapper.shared()
                        .readTree(compare("--among=eps", "--where=policy=epsilon-best-response", "--format=json"))
                        .at("/answer/values"),
                JsonMapper.shared()
                        .readTree(compare("--among=eps", "--format=json"))
                        .at("/answer/values"));

        String rows = compare();
        assertEquals(
                "333333555555",
                rows.lines()
                        .filter(line -> line.matches("[35] .*"))
                        .map(line -> line.substring(0, 1))
                        .collect(Collectors.joining()),
                rows);

        String against = compare("--where=k=3", "--against=k-random");
        assertTrue(against.startsWith("Path delay: only k=3, 16 peers, 3 seeds"), against);
        assertTrue(against.contains("change and p: against k-random; verdict: against the leader"), against);
        assertTrue(compare("--by=links", "--where=k=5")
                .lines()
                .findFirst()
                .orElseThrow()
                .contains("only k=5"));
    }

    @Test
    void twoRunsAreComparedInOneTable() throws IOException {
        run(GAME + "k: 4\npolicies: [best-response, k-closest]").expect(0);
        String out = compare(folder + "/r");
        assertTrue(out.startsWith("metric = delay, n = 16, k = 4\n"), out);
        assertEquals(
                1,
                out.lines().filter(line -> line.matches("k-closest .* equal")).count(),
                out);
    }

    /** Runs the README's first scenario among a few peers. */
    private String twoThousand(String... options) {
        return Run.inTerminal(
                        80,
                        Stream.concat(
                                        Stream.of(
                                                "run",
                                                "../scenarios/two-thousand.yaml",
                                                "--set=peers=60",
                                                "--out=" + folder),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .expect(0)
                .out();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 21, 26, 32})
    void aLongNameDoesNotSplitTheTable(int length) {
        String name = "b".repeat(length);
        String out = twoThousand("-q", "--set=policies=[{policy: bounded-best-response, as: " + name + "}, bitcoin]");

        List<String> headings =
                out.lines().filter(line -> line.matches("[| ]*policy .*")).toList();
        assertEquals(1, headings.size(), out);
        assertTrue(headings.get(0).contains("kbit/s") && out.lines().allMatch(line -> line.length() <= 80), out);
    }

    @Test
    void theFirstCommandEndsWithACaptionAndATable() {
        String out = twoThousand("-q");
        String change = " +\\+\\S+ \\+-\\S+ +<?0\\.\\d{3}";
        String row = "\\S+ +\\S+ \\+-\\S+%s +[a-z]+ +\\d+\\.\\d\\d +\\d+\\.\\d\\d\n";
        assertTrue(
                out.matches("Path delay: 60 peers, k = 6, 3 seeds, mode protocol \\(less is better\\)\n\n"
                        + "policy +mean \\(ms\\) +change % +p +verdict +kbit/s +paths %\n"
                        + row.formatted("") + row.formatted(change).repeat(2) + "(\n(?s).*)?"),
                out);
        assertTrue(twoThousand("--details", "--force", "--set=policies=bitcoin").contains("messages/s"));
    }

    @Test
    void theNoteOnSampledSourcesIsAWholeSentence() throws IOException {
        List<String> lines =
                belowTable(run(GAME + "k: 2\npolicies: [k-random]", "--set", "game.exact-up-to=8", "--set=seeds=1")
                        .expect(0)
                        .out());
        assertTrue(
                flat(String.join(" ", lines))
                        .contains(
                                "note: overlays of more than 'game.exact-up-to' peers are measured from sampled sources; raise 'game.sources' for more precision"),
                lines::toString);
    }

    /** The gap and its test are those of the table of differences. */
    @Test
    void theAnswerHasTheLeadWithItsTest() throws IOException {
        String out = flat(run(GAME + "k: 2\npolicies: [best-response, k-regular]", "--set", "seeds=8")
                .expect(0)
                .out());
        JsonNode row = JsonMapper.shared()
                .readTree(Run.egoist("compare", folder + "/r", "--against=best-response", "--format=json")
                        .out())
                .path("rows")
                .path(0);
        assertTrue(row.path("p").asDouble() < 0.0005, row::toString);
        String change = " +" + NumberText.fixed(100 * row.path("relative").asDouble(), 0) + " +-";
        assertTrue(out.matches(".* k-regular \\S+ \\S+" + Pattern.quote(change) + "\\d+ <0.001 worse .*"), out);
    }

    @Test
    void warningsForEachKLeaveRoomForUnequalTerms() throws IOException {
        String notes = String.join(
                        "\n",
                        belowTable(run(GAME
                                        + "k: [2, 3, 4]\npolicies: [k-closest, perigee-subset, best-response, gossipsub, bitcoin]")
                                .expect(0)
                                .out()))
                .replace("\n  ", " ");
        for (String note : List.of(
                "% of its links, because two peers",
                "a ring that keeps all peers connected takes up to",
                "k = 2, 3, 4 is too small for each of gossipsub, perigee-subset to")) {
            assertTrue(notes.contains(note), note + " in " + notes);
        }
        assertTrue(notes.indexOf("a ring that keeps all peers connected takes") < notes.indexOf("is too small"), notes);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"game: {epochs: 4}|game.epochs", "mode: protocol, join-over: 10s, warmup: 2m, duration: 6m|warmup"
            })
    void aCostThatStillFallsIsNamedWithTheSettingToRaise(String length, String key) throws IOException {
        String out = flat(run(
                        "{peers: 40, k: 3, seeds: 4, " + length
                                + ", policies: [k-regular, {policy: sampled-best-response, sample: 3, epsilon: 0, as: slow}]}",
                        "--details")
                .expect(0)
                .out());
        assertTrue(out.matches(".*the cost has not settled with slow[^;]*; set '" + key + ": .*"), out);
    }

    @Test
    void aPolicyWithoutARankedRivalHasNoLead() throws IOException {
        String out = flat(run(GAME
                        + "k: 2\npolicies: [{policy: k-closest, ring: false}, best-response]\nsweep: {penalty: [1, 2, 3, 4, 5]}")
                .expect(0)
                .out());
        assertTrue(
                out.matches(".* k-closest( \\S+<){5} .* delivers less, so it cannot win.*") && !out.contains("*"), out);
    }

    @Test
    void anAssertionThatHoldsOnlyOnFewPathsFails() throws IOException {
        String err = run(GAME + """
                k: 2
                penalty: 1
                policies: [{policy: k-closest, ring: false}, best-response]
                assert: |
                  cost.k-closest < 500
                  cost.k-closest > 5
                  cost.best-response < 900
                """).expect(3).err();
        assertTrue(
                flat(err).matches(".*✗ cost.k-closest < 500 \\(cost of k-closest .* covers only the 21.25 %.*"), err);
        assertTrue(
                flat(err).matches(".*> 5 \\(in the one setting; .*as little as \\d\\d\\.\\d\\d % is delivered\\).*"),
                err);
        assertTrue(err.contains("< 900 (in the one setting)"), err);
    }

    @Test
    void anAnswerCountsTheSeedsIfSomeHaveNoValue() throws IOException {
        String out = flat(run("""
                peers: 20
                k: 4
                policies: [random-regular]
                seeds: 6
                duration: 40s
                warmup: 0s
                messages: {repair: false, rate: 0.02, deadline: 10s}
                sweep: {rule: {key: messages.forwarding, values: [flood, tree]}}
                compare: {by: messages-p90-ms, among: rule}
                """).out());
        assertTrue(out.matches(".* rule seeds .* tree [1-5] - incomplete .*"), out);
    }

    @Test
    void aNoteDescribesTheSettingsThatAreShown() throws IOException {
        String all = run(GAME + "k: [2, 12]\npolicies: [best-response, k-closest, perigee-subset]", "--details")
                .out();
        assertTrue(
                all.contains("a ring that keeps all peers connected takes up to") && all.contains("k = 2 is too small"),
                all);
        String some = Run.egoist("compare", folder + "/r", "--where", "k=12", "--details")
                .expect(0)
                .out();
        assertFalse(
                some.contains("a ring that keeps all peers connected takes up to") || some.contains("k = 2 "), some);
        String others = Run.egoist("compare", folder + "/r", "--where", "policy!=perigee-subset", "--details")
                .out();
        assertFalse(others.contains("too small") || others.contains("both ways only with"), others);
    }

    @Test
    void aPenaltyThatRewardsMissingPathsCrownsNobody() throws IOException {
        Run run = run(GAME
                        + "k: 2\npenalty: 20\npolicies: [{policy: k-closest, ring: false}, best-response]\nassert: cost.k-closest < cost.best-response")
                .expect(3);
        assertTrue(
                flat(run.out()).matches(".* k-closest [^*]* delivers less .*rewards missing paths with k-closest.*"),
                run.out());
        assertFalse(LatexTable.of(new ResultFolder(folder.resolve("r"))).contains("textbf{k-closest}"));
        assertTrue(Files.readString(folder.resolve("r/report.html")).contains("\"verdict\":\"delivers less\""));
        String study = folder + "/study.yaml";
        Run.egoist("run", study, "--shard=1/1", "--out", folder + "/part").expect(3);
        assertTrue(Run.egoist("merge", folder + "/part", "--out", folder + "/merged")
                .err()
                .contains("✗ cost.k-closest"));
        Run.egoist("run", study, "--set=policies=k-closest,best-response", "--out", folder + "/ring");
        assertTrue(Run.egoist("compare", folder + "/ring", folder + "/r")
                .expect(3)
                .out()
                .contains("  delivers less"));
        assertFalse(Comparisons.byCost(new ResultFolder(folder.resolve("r"))).settings().stream()
                .flatMap(setting -> setting.entries().stream())
                .filter(ComparisonResult.Entry::competes)
                .anyMatch(each -> each.treatment().policy().equals("k-closest")));
    }

    @Test
    void anUnprovenDifferenceIsUnclear() throws IOException {
        Run run = run(GAME + """
            k: 4
            policies: [k-random, best-response, {policy: best-response, as: twin}]
            assert: |
              cost.best-response < 0.85 * cost.k-random
              cost.best-response < 1000
            """).expect(0);
        assertTrue(run.err().contains("k-random (in the one setting; the difference is unclear)"), run.err());
        assertTrue(run.err().contains("< 1000 (in the one setting)"), run.err());
        String table = flat(Run.egoist("compare", folder + "/r", "--against=best-response", "--level=0.0001")
                .out());
        assertTrue(table.matches(".*k-random[^a-z]*unclear.*twin[^a-z]*equal.*"), table);
    }

    @Test
    void theSummaryOfGroupsCountsTheSeedsOfItsMeans() throws IOException {
        run("peers: 30\nk: 6\nseeds: 6\ngame: {epochs: 12}\npolicies: [perigee-subset]\ngroups: {adopters: {count: 1, policy: best-response}}")
                .expect(0);
        long reached = new ResultFolder(folder.resolve("r"))
                .groupRuns().stream()
                        .filter(row ->
                                row.group().equals("adopters") && row.run().value(GroupColumns.PATH_COST_TO) > 0)
                        .count();
        List<String> lines = Files.readAllLines(folder.resolve("r/groups-summary.csv"));
        assertTrue(reached > 0 && reached < 6 && lines.get(0).endsWith(",complete_seeds"), lines::toString);
        assertTrue(
                lines.stream().anyMatch(line -> line.contains(",adopters,6,") && line.endsWith("," + reached)),
                lines::toString);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{peers: 3000, seeds: 1}|--set 'policies[0]=bounded-best-response' takes about T",
                "{peers: 4000, seeds: 1, game: {epochs: 30, start: joins}}|--set game.epochs=10 takes about T",
                "{peers: 2000, seeds: 30, game: {epochs: 30}}|--set seeds=3 takes about T, but intervals widen, so small leads become unclear --set game.epochs=10",
                "{peers: 5000, seeds: 1, game: {epochs: 10}}|--set peers=2500",
                "{peers: 900, seeds: 2, mode: protocol, duration: 10h, warmup: 2h}|--set duration=4h takes about T",
                "{peers: [100, 200, 5000], seeds: 1, game: {epochs: 10}}|--set peers=100,200,2500",
                "{peers: 4000, seeds: 1, game: {epochs: 30, measure-epochs: 15, warmup-epochs: 15}}|--set peers=2000",
                "{peers: 4000, seeds: 1, sweep: {game.epochs: [20, 30]}}|--set peers=2000",
                "{peers: 900, seeds: 2, mode: protocol, duration: 4h, faults: [{fault: partition, peers: 20%, from: 3h, until: 200m}]}|--set peers=450",
                "{peers: 900, seeds: 2, mode: protocol, duration: 10h, warmup: 2h, speed-up: 4}|--set duration=4h takes about T",
                "{peers: 500, seeds: 1, duration: 10h, messages: {repair: false, rate: 500}}|--set messages.rate=50 takes about T,"
                        + " but links carry a tenth of the load, so queues are shorter --set duration=",
                "{peers: 5000, mode: protocol}|--set 'policies[0]=bounded-best-response' --set protocol.view=partial takes about T",
                "{peers: 8, seeds: 1, mode: live}|--set duration=22m takes about T",
                "{peers: 100, seeds: 1}|"
            })
    void aLongRunSaysHowToShortenIt(String settings, String advice) throws IOException {
        String out = flat(run(settings.replaceFirst("}$", ", k: 5, policies: [best-response]}"), "--dry-run", "-j", "1")
                .expect(0)
                .out());
        String timeless = out.replaceAll("takes about [^,]+", "takes about T");
        assertTrue(
                advice == null ? !out.contains("shorten") : timeless.contains("to shorten this run: " + advice), out);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"peers:~10\nk: 3", "peers: ~10\nk: 3", "k: 3\npeers: 10\ngame:\n~~epochs: 3", "{peers:~10, k: 3}"
            })
    void aNoBreakSpaceIsNamed(String scenario) throws IOException {
        String err = run(scenario.replace('~', '\u00A0') + "\npolicies: [k-random]\n")
                .expect(2)
                .err();
        assertTrue(err.contains("U+00A0"), err);
    }

    @Test
    void aLabelWithADotIsShownInQuotes() throws IOException {
        String err = run(GAME + "k: 2\npolicies: [{policy: k-random, as: mine.py}]\nassert: cost.mine.py < 9")
                .expect(2)
                .err();
        assertTrue(err.contains("write cost.\"mine.py\""), err);
    }
}
