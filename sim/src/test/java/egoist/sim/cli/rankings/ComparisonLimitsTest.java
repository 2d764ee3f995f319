package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real runs whose rankings once said more than was measured. */
@Tag("slow")
class ComparisonLimitsTest {
    private static final String GAME =
            "peers: 12\nk: 4\npolicies: [random-regular]\nseeds: 2\nnetwork: {latency: euclidean}\n";
    private static final String PROTOCOL =
            GAME.replace("12", "6") + "mode: protocol\nduration: 14s\nwarmup: 10s\nsample: 2s\n";

    @TempDir
    private Path folder;

    private String results() {
        return folder.resolve("out").toString();
    }

    private Run egoist(String command, String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), scenario);
        Stream<String> more = command.equals("run") ? Stream.of("--quiet", "--out=" + results()) : Stream.of();
        return Run.egoist(Stream.of(Stream.of(command, file.toString(), "--allow-programs"), more, Stream.of(options))
                .flatMap(each -> each)
                .toArray(String[]::new));
    }

    private static void assertSays(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.replaceAll("\\s+", " ").contains(part), part + " in " + text);
        }
    }

    @Test
    void aDeadlineIsNoTimeAndProvesNoAssertion() throws IOException {
        Run run = egoist("run", PROTOCOL + """
                messages: {rate: 1, spacing: even, kbytes: 1000, from: 10s, deadline: 200ms, uplink-mbps: 20}
                sweep: {rule: {key: messages.forwarding, values: [tree, flood]}}
                compare: {by: messages-p90-ms, among: rule}
                assert: |
                  measure(messages-p90-ms).random-regular < 300
                  measure(messages-p90-ms).random-regular > 100
                """).expect(3);
        assertSays(run.out(), "There is no winner, because even the best time is cut off.", " flood over 200 cut off ");
        assertSays(
                run.err(), "✗ measure(messages-p90-ms).random-regular < 300", "cut off by the deadline", "✓ measure");
        assertSays(Run.egoist("compare", results(), results()).expect(2).out(), " over 200.00 over 200.00 ");
    }

    @Test
    void onlyTheFullMeshIsABoundAndOnlyForPaths() throws IOException {
        String out = egoist("run", GAME.replace("random-regular", "k-random, direct, full-mesh"))
                .expect(0)
                .out();
        assertTrue(out.matches("(?s).*direct [^\\n]* reference.*full-mesh [^\\n]* bound.*"), out);
        assertFalse(Run.egoist("compare", results(), "--figure=directed-links", "--ranking")
                .out()
                .contains("bound"));
    }

    @Test
    void aMisledFullMeshThatLosesOneSeedIsNoBound() throws IOException {
        String out = egoist("run", """
                {peers: 20, k: 8, seeds: 6, game: {epochs: 6}, policies: [best-response, full-mesh],
                 misbehaviour: {share: 0.1, cost-factor: 0.01}}
                """).expect(0).out();
        assertTrue(out.matches("(?s).*full-mesh [^\\n]* reference.*"), out);
    }

    /** The last peer accepts no links, so it is reached only where its own links are used both ways. */
    @Test
    void anAssertionCannotCrownAPolicyThatTheRankingBars() throws IOException {
        Run run = egoist("run", """
                {peers: 40, k: 4, seeds: 3, policies: [best-response, random-regular], groups: {home: {count: 1, accepts-links: false}},
                 network: {latency: euclidean}, game: {epochs: 3}, compare: {by: path-cost},
                 assert: path-cost.best-response < 0.9 * path-cost.random-regular}
                """).expect(3);
        assertSays(run.out(), " delivers less 97.50 ");
        assertSays(run.err(), "covers only the 97.50 % that were delivered");
        assertSays(Run.egoist("compare", results(), "--figure=cost").out(), "Path delay with penalty: ");
    }

    @Test
    void skippedMessagesAreNotDelivered() throws IOException {
        String out = egoist("run", PROTOCOL + """
                messages: {rate: 10, kbytes: 1000, from: 6s, deadline: 2s, uplink-mbps: 400, forwarding: tree, spacing: even}
                sweep: {sources: {key: messages.sources, values: [1, 6]}}
                compare: {by: messages-p90-ms, among: sources}
                """, "--set=seeds=1").expect(0).out();
        assertSays(out, "skipped %", "sources = 6 leads", "could not send in time, with sources = 1");
        assertSays(
                Run.egoist("compare", results(), "--measure=messages-delivered-share")
                        .out(),
                "sources = 6 leads");
    }

    @Test
    void aGroupCannotWinByBeingMissedAndOptionsKeepIt() throws IOException {
        Run run = egoist("run", GAME.replace("12", "24") + """
                groups: {home: {share: 50%}}
                applications: {application: propagation, quantiles: 10%, forwarding: {rule: fastest}}
                sweep: {links: {key: applications.forwarding.links, values: [1, 4]}}
                compare: {by: reception-p10-ms, among: links, group: home}
                assert: measure(propagation-copies)[links=1] < measure(propagation-copies)[links=4]
                """).expect(3);
        assertSays(
                run.out(),
                " delivers less ",
                "links = 4 is the only one",
                "Time until 10 % of a group have a message (group home)");
        assertSays(run.err(), "% that were delivered");
        assertSays(Files.readString(folder.resolve("out/measures.csv")), "reception-missed-share,group-home");
        assertSays(
                Run.egoist("compare", results(), "--measure=propagation-p10-ms").out(), "from a group (group home)");
        assertSays(
                Run.egoist("compare", results(), "--measure=propagation-p95-ms")
                        .expect(0)
                        .out(),
                "'compare.group' is ignored");
        Run.egoist("compare", results(), "--measure=propagation-p95-ms", "--group=home")
                .expect(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "applications.forwarding.pieces; 16, 64; the number of pieces is 16",
                "applications.forwarding.piece-bytes; 100, 200; the number of pieces is 64"
            })
    void valuesThatCannotDifferGetTheReason(String key, String values, String reason) throws IOException {
        String scenario = GAME + """
                applications: {application: propagation, message-kbytes: 64, sources: 1, forwarding: {rule: gossip-pieces}}
                sweep: {x: {key: %s, values: [%s]}}
                compare: {by: propagation-p90-ms, among: x}
                """.formatted(key, values);
        assertSays(egoist("validate", scenario).expect(0).out(), "warning: x = " + values + " cannot differ", reason);
        assertSays(egoist("run", scenario).expect(0).out(), " cannot differ ", reason);
        assertSays(Files.readString(folder.resolve("out/report.html")), reason);
    }

    @Test
    void aValueWithoutTheMeasureHasARowAndFreeKnowledgeIsNamed() throws IOException {
        String out = egoist("run", PROTOCOL + """
                churn: {model: exponential}
                applications: {application: propagation, message-kbytes: 4, sources: 1}
                sweep: {rule: {key: applications.forwarding, values: [flood, turbine]}}
                compare: {by: propagation-extra-connections, among: rule}
                """, "--details").expect(0).out();
        assertSays(out, " flood 0 - incomplete ", "turbine knows all members", "knows at once who has left");
    }

    @Test
    void failedSimulationsAndMisspeltVariablesStandBesideTheAnswer() throws IOException {
        Programs.assumeInstalled("python3");
        Path rule = Files.writeString(
                folder.resolve("slip.py"),
                "forward_chunks = True\nwait = 3\nMAX_WAIT_MICROS = 1\n\ndef forward(message):\n    mesh_degree = 4\n    return [wait / 0]\n");
        String warning = "slip.py sets 'forward_chunks', which Egoist does not read; did you mean 'forwards_chunks'?";
        egoist("run", GAME + """
                applications: {application: propagation, sources: 1}
                sweep: {rule: {key: applications.forwarding, values: [flood, slip.py]}}
                compare: {by: propagation-p90-ms, among: rule}
                """).expect(4);
        String out =
                Run.egoist("compare", results(), "--against=flood").expect(3).out();
        assertSays(out, " slip.py 0 - incomplete ", "some simulations of the run failed", warning);
        assertSays(out, "sets 'mesh_degree' inside a function");
        assertFalse(out.contains("'wait'") || out.contains("MAX_WAIT"), out);
        assertSays(Run.egoist("check", "--rule", rule.toString()).out(), "warning: " + warning);
    }

    @Test
    void untilCiAndThePlotsFollowTheQuestion() throws IOException {
        egoist("run", GAME + """
                applications: {application: propagation, message-kbytes: 500, sources: 1}
                sweep: {rule: {key: applications.forwarding, values: [flood, announce]}}
                compare: {by: propagation-p90-ms, among: rule}
                """, "--until-ci=0.1%", "--max-seeds=6").expect(0);
        assertSays(
                Run.egoist("compare", results()).out(), "6 seeds", "2 of 2 means have a wider interval than requested");
        assertSays(
                Run.egoist("plot", results(), "--format=svg").expect(0).out(),
                "reach.delay",
                "time-bytes.delay",
                "path-costs.tex");
        assertSays(
                Files.readString(folder.resolve("out/plots/summary.tex")),
                "rule & mean (ms) & change \\% & p & verdict");
    }
}
