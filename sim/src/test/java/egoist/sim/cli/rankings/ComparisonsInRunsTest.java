package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import egoist.sim.cli.Run;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.TradeOff;
import egoist.sim.report.results.GroupSummary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.GroupColumns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the scenario block {@code compare}, and assertions along an axis. */
@Tag("slow")
class ComparisonsInRunsTest {
    private static final String STUDY = """
        peers: 8
        k: [2, 4]
        policies: [best-response]
        seeds: 2
        game: {epochs: 2}
        network: {latency: euclidean}
        groups: {home: {count: 3}}
        applications: {application: propagation, sources: 2, quantiles: 67%}
        sweep:
          size: {key: "applications.message-kbytes", values: [1, 500]}
        """;

    @TempDir
    private Path folder;

    private Run egoist(String command, String lines, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("study.yaml"), STUDY + lines);
        return Run.egoist(Stream.concat(Stream.of(command, file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Flooding is the fastest for 1 kB and announcing the cheapest; validation makes a flood worse in both respects. */
    @Test
    void oneAxisSetsTheSizeForAllRulesAndTheirTimesAreDrawnAgainstTheirBytes() throws IOException {
        Path out = folder.resolve("out");
        String rule = "{application: propagation, sources: 2, forwarding: %s, validation: %s, as: %s}";
        String rules = String.join(
                ", ",
                rule.formatted("flood", "0s", "push"),
                rule.formatted("flood", "9s", "late"),
                rule.formatted("announce", "0s", "pull"));
        egoist(
                        "run",
                        "compare: {by: propagation-p90-ms, among: application}",
                        "--out=" + out,
                        "--set=k=2",
                        "--set=applications=[" + rules + "]")
                .expect(0);
        ResultFolder results = new ResultFolder(out);
        ComparisonResult result =
                FolderComparisons.stored(results, note -> fail(note)).orElseThrow();
        List<TradeOff.Point> small =
                TradeOff.of(result, result.settings().get(0)).orElseThrow().points();
        assertEquals(
                List.of("push true", "pull true", "late false"),
                small.stream()
                        .map(point -> point.name() + " " + point.efficient())
                        .toList());
        TradeOff.of(result, result.settings().get(1))
                .orElseThrow()
                .points()
                .forEach(point -> assertTrue(point.y().mean() > 400, point.toString()));
        ComparisonResult copies =
                FolderComparisons.of(results, result.comparison().with("by", "propagation-copies"), 0.05, 0);
        assertTrue(TradeOff.of(copies, copies.settings().get(0)).isEmpty());
    }

    @Test
    void classesOfMessagesAreComparedAndTheFirstFillsTheTableOfGroups() throws IOException {
        Path out = folder.resolve("out");
        Path file = Files.writeString(folder.resolve("classes.yaml"), """
            {mode: protocol, peers: 4, k: 2, seeds: 1, policies: [k-random], duration: 30s, warmup: 20s, sample: 5s,
             network: {latency: euclidean}, groups: {home: {count: 1}}, compare: {by: messages-p90-ms, among: class},
             messages: {rate: 1, from: 20s, deadline: 5s, source-group: home, classes: {vote: {}, block: {kbytes: 300}}}}
            """);
        Run.egoist("run", file.toString(), "--out=" + out).expect(0);
        ResultFolder results = new ResultFolder(out);
        ComparisonResult result =
                FolderComparisons.stored(results, note -> fail(note)).orElseThrow();
        List<ComparisonResult.Entry> entries = result.entries().toList();
        assertEquals(
                List.of("vote", "block"),
                entries.stream().map(ComparisonResult.Entry::name).toList());
        assertEquals(
                entries.get(0).mean().mean(),
                GroupSummary.shown(results)
                        .get(0)
                        .figure(GroupColumns.PROPAGATION_P90)
                        .mean(),
                0.001);
        ComparisonResult throttled =
                FolderComparisons.of(results, result.comparison().with("by", "messages-throttled-share"), 0.05, 0);
        assertEquals(
                List.of(0.0, 0.0),
                throttled.entries().map(entry -> entry.mean().mean()).toList());
    }

    @Test
    void aQuestionShortensTheOutputAndRecomputesNoSimulation() throws IOException {
        String out = "--out=" + folder.resolve("out");
        String question = "compare: {by: propagation-p67-ms, among: size, against: 500}";
        Run plain = egoist("run", "", out).expect(0);
        assertTrue(
                !plain.out().contains("propagation-copies")
                        && plain.out().replaceAll("\\s+", " ").contains("add 'compare: {by: propagation-p90-ms}'"),
                plain.err());

        Run asked = egoist("run", question, out).expect(0);
        assertTrue(asked.err().contains("8 of 8 simulations are already finished"), asked.err());
        assertTrue(asked.out().contains("\nsize \\ k ") && asked.out().lines().count() < 30, asked.out());
        String report = Files.readString(folder.resolve("out/report.html"));
        assertTrue(report.contains("Time until 67 % have a message, by size"));
        assertTrue(report.matches("(?s).*\"sentence\":\"[^\"]*size = 1 (is best|leads).*"));
        assertFalse(report.contains("Cost by group against size"), "the size does not change the links");
        assertFalse(report.contains("Ratio to best response"), "the only policy's ratio to itself");

        String details = egoist("run", question, out, "--details").out();
        assertTrue(
                details.contains("  copies  ")
                        && details.contains("  links  ")
                        && details.contains("propagation-p90-ms"),
                details);
        assertTrue(details.startsWith("Time until 67 %") && details.contains("\npropagation-p90-ms"), details);
        String groups = Run.egoist("compare", folder.resolve("out").toString(), "--among=group", "--figure=path-cost")
                .expect(0)
                .out();
        assertTrue(groups.matches("(?s).*\\shome .*") && groups.matches("(?s).*\\sothers .*"), groups);
        assertTrue(
                egoist("run", question, out, "--only=size=1").expect(0).out().contains("'compare.against' is ignored"));
    }

    @Test
    void assertionsRelateValuesOfAnAxis() throws IOException {
        String err = egoist("run", """
            assert: |
              measure(propagation-p90-ms)[size=1] < measure(propagation-p90-ms)[size=500]
              cost.best-response[k=4] < cost.best-response
              path-cost.home[k=2][size=1] < path-cost.home[k=4][size=1]
              cost[mode=live] < cost[mode=game]
            """, "--out=" + folder.resolve("out"), "--quiet")
                .expect(3)
                .err();

        assertEquals(
                List.of("in all 2 settings", "in all 2 settings", "not in 1 of 1", "skipped"),
                err.lines()
                        .map(line -> line.replaceFirst(".*? \\(([^:;)]*).*", "$1"))
                        .toList(),
                err);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "compare: {by: propagation-p68-ms}; did you mean 'propagation-p67-ms'",
                "compare: {by: messages-p90-ms}; there is no result or measure",
                "compare: {by: vote/messages-p90-ms}; in mode game only with 'messages.repair: false'",
                "compare: {among: sise}; did you mean 'size'",
                "compare: {against: best-respons}; did you mean 'best-response'",
                "compare: {group: hom}; did you mean 'home'",
                "compare: {where: size = 1|50}; did you mean '500'",
                "compare: {by: reception-p68-ms, group: home}; did you mean 'reception-p67-ms'",
                "compare: {among: metric}; under each metric",
                "assert: cost[size=50] < 1; did you mean '500'"
            })
    void aWrongNameIsRefusedBeforeTheRun(String line, String message) throws IOException {
        String err = egoist("validate", line, "--set=seeds=3").expect(2).err();

        assertTrue(err.contains(message), err);
    }

    /** Commands that changed a shipped scenario before it had a comparison must keep working. */
    @Test
    void anOverrideMayRemoveWhatTheQuestionNames() throws IOException {
        Run run = egoist("validate", "compare: {against: best-response}", "--set=policies=k-random")
                .expect(0);

        assertTrue((run.out() + run.err()).contains("'compare.against' is ignored"), run.toString());
    }
}
