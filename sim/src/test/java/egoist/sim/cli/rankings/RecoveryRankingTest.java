package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests how rankings, assertions and charts present the recovery from a fault. */
class RecoveryRankingTest {
    /** With all links, exactly the 50 of 90 pairs that cross a partition into halves have no path. */
    private static final String MESH =
            "mode: protocol, peers: 10, k: 9, seeds: 2, policies: [full-mesh], join-over: 10s, warmup: 1m, ";

    private static final String HALVES = "{fault: partition, peers: 0-4, from: 190s";

    @TempDir
    private Path folder;

    private String results() {
        return folder.resolve("r").toString();
    }

    private String[] run(String keys, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), "{" + MESH + keys + "}");
        return Stream.concat(Stream.of("run", file.toString(), "--quiet", "--out=" + results()), Stream.of(options))
                .toArray(String[]::new);
    }

    private static void assertSays(String out, String... parts) {
        for (String part : parts) {
            assertTrue(out.replace('|', ' ').replaceAll("\\s+", " ").contains(part), part + " in " + out);
        }
    }

    private Figure chart(String id) {
        return Figures.ofAllPoints(new ResultFolder(Path.of(results())), RankedSeries.NONE).stream()
                .filter(figure -> figure.id().equals(id))
                .findAny()
                .orElseThrow();
    }

    /** Writes four seeds of two policies. The arguments describe {@code split}, whereas {@code sound} needs 53 s on average. */
    private void writeResults(int secondsOfSplit, int unrecoveredSeeds, double missingBefore) throws IOException {
        StringBuilder runs = new StringBuilder("policy,k,n,metric,seed,cost_mean,trace_hash\n");
        StringBuilder measures = new StringBuilder("policy,k,n,metric,seed,measure,at,value\n");
        for (int seed = 0; seed < 4; seed++) {
            for (boolean split : new boolean[] {false, true}) {
                String cell = (split ? "split" : "sound") + ",4,20,delay," + seed + ",";
                runs.append(cell + (split ? 70 : 90) + ",\n");
                measures.append(cell + "recovery-s,," + (split ? secondsOfSplit + 4 * seed : 50 + 2 * seed) + "\n")
                        .append(cell + "unrecovered-share,," + (split && seed >= 4 - unrecoveredSeeds ? 1 : 0) + "\n")
                        .append(cell + "worst-unreachable-share,," + (split ? 0.5 : 0.25) + "\n")
                        .append(cell + "pre-fault-unreachable-share,," + (split ? missingBefore : 0) + "\n");
            }
        }
        Path results = Files.createDirectories(Path.of(results()));
        Files.writeString(results.resolve("runs.csv"), runs);
        Files.writeString(results.resolve("measures.csv"), measures);
    }

    @ParameterizedTest
    @CsvSource({"4, cut off, There is no winner", "204, worse, +-4.1 best"})
    void anUnrecoveredSeedCountsInTheMeanAndCanOnlyLose(int seconds, String verdict, String answer) throws IOException {
        writeResults(seconds, 1, 0);
        String out =
                Run.egoist("compare", results(), "--by=recovery-s").expect(0).out();
        assertTrue(out.matches("(?s).*\nsplit +over " + (seconds + 6) + ".0 [^\n]*" + verdict + ".*"), out);
        assertSays(out, "the run ended before the recovery", answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
              4 | 0.7   | delivers less | 0 | paths were missing even before the fault with split
              4 | 0.02  | delivers less | 0 | paths were missing even before the fault with split
              4 | 0.005 | best          | 3 | +-8.2 best
            204 | 0.7   | worse         | 0 | +-4.1 best
            """)
    void aQuickReturnToASplitOverlayDoesNotWin(int seconds, double before, String verdict, int exitCode, String answer)
            throws IOException {
        writeResults(seconds, 0, before);
        String out = Run.egoist("compare", results(), "--by=recovery-s").out();
        assertTrue(out.matches("(?s).*\nsplit [^\n]*" + verdict + ".*"), out);
        assertSays(out, answer);
        Run.egoist("compare", results(), "--by=recovery-s", "--against=sound", "--fail-on=better")
                .expect(exitCode);
    }

    @Test
    void moreSeedsAreNotAdvisedIfTheLeadersTimeIsALowerBound() throws IOException {
        writeResults(4, 1, 0);
        String out =
                Run.egoist("compare", results(), "--by=recovery-s").expect(0).out();
        assertFalse(out.contains("'seeds:"), out);
    }

    @Test
    void aRankingByRecoveryDoesNotRepeatTheTime() throws IOException {
        writeResults(204, 0, 0);
        String out =
                Run.egoist("compare", results(), "--by=recovery-s").expect(0).out();
        assertSays(
                out, " best 25.00", "peak: mean of the seeds' worst; recovery: from the last start or end of a fault");
        assertFalse(out.contains("recovery (s)") || out.contains("delivered"), out);
        assertSays(
                Run.egoist("compare", results(), "--by=recovery-s", "--ranking", "--format=csv")
                        .out(),
                "recovery_s");
    }

    @Test
    void everyFormGivesBothFiguresUnasked() throws IOException {
        writeResults(4, 1, 0.1);
        for (Run form : List.of(
                Run.egoist("compare", results(), "--details"),
                Run.inTerminal(100, "compare", results()),
                Run.egoist("compare", results(), "--format=markdown"))) {
            assertSays(
                    form.expect(0).out().replace('|', ' '),
                    " 25.00 53.0 ",
                    " 50.00 over 10.0 ",
                    "stayed split in some seeds with split",
                    "missing even before the fault with split");
        }
        JsonNode leader = JsonMapper.shared()
                .readTree(Run.egoist("compare", results(), "--format=json").out())
                .at("/answer/values/0");
        assertEquals(
                List.of(50.0, 10.0, 25.0, 10.0),
                Stream.of("worst_no_path_percent", "recovery_s", "unrecovered_percent", "no_path_before_percent")
                        .map(field -> leader.path(field).asDouble())
                        .toList());
        assertSays(
                Run.egoist("compare", results(), "--by=worst-unreachable-share").out(), "sound 0.2500 +-0.0000 best");
    }

    @Test
    @Tag("slow")
    void aSplitThatLastsIsMarkedEverywhereAndPassesNoAssertion() throws IOException {
        String study = "duration: 5m, faults: " + HALVES + "}, ";
        String quick = "assert: recovery-s.full-mesh < 1000";
        Run run = Run.egoist(run(study + quick, "--details")).expect(3);
        assertSays(run.err(), "cut off by the end of the run");
        assertSays(run.out(), " 55.56 over 110.0 100 ", "recovery-s over 110.0 ", "stayed split");
        assertSays(chart("recovery-s-policy").words().yLabel(), "lower bound");
        assertEquals(110, chart("recovery-s-policy").series().get(0).y()[0]);
        assertSays(
                Run.inTerminal(200, run(study + "sweep: {faults.until: [205s, 1h]}"))
                        .expect(0)
                        .out(),
                " over 110.0",
                "stayed split");
        String healed = Run.egoist(run(study + quick, "--set=faults.until=205s", "--set=compare.by=recovery-s"))
                .expect(0)
                .out();
        assertFalse(healed.contains("stayed split") || healed.contains(" over "), healed);
    }

    /** A second fault stretches the chart until its points are further apart than the outage is long. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"10m|''", "5h|, {fault: pause, peers: 0-0, from: 290m, until: 291m}"})
    @Tag("slow")
    void anOutageBetweenTwoSamplesIsDrawnAtItsFullHeight(String duration, String more) throws IOException {
        Run.egoist(run("duration: " + duration + ", faults: [" + HALVES + ", until: 205s}" + more + "]"))
                .expect(0);
        Figure.Series curve = chart(Figure.OUTAGE_ID).series().get(0);
        assertEquals(100.0 * 50 / 90, Arrays.stream(curve.y()).max().orElseThrow(), 1e-3);
        assertEquals(more.isEmpty(), Arrays.stream(curve.x()).anyMatch(time -> time >= 190 && time <= 210));
        assertEquals(0, curve.y()[0]);
        assertEquals(0, curve.y()[curve.y().length - 1]);
        assertSays(Files.readString(folder.resolve("r/report.html")), "[\"partition\",[190,205]]");
    }
}
