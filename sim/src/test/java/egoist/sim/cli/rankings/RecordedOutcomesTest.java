package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.Run;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A record has the same direction, zeros and samples in every command. */
@Tag("slow")
class RecordedOutcomesTest {
    private static final String POLICY = """
        reads = ["keys", "time"]
        ring = False

        def choose(problem, slope=0):
            problem.record("score", slope * (problem.time - 1000) - 100)
            if problem.self == 0 and problem.keys[0] % 2:
                problem.record("stall", 1)
            if problem.time < 0:
                problem.record("never", 1)
            return problem.candidates[:problem.k]
        """;

    @TempDir
    private Path folder;

    private PolicyRuns runs;

    @BeforeEach
    void prepare() throws IOException {
        Programs.assumeInstalled("python3");
        runs = new PolicyRuns(folder);
        runs.write("p.py", POLICY);
    }

    private Run run(String settings, String... options) throws IOException {
        runs.write("s.yaml", "{peers: 4, k: 3, " + settings + "}");
        return Run.egoist(Stream.concat(
                        Stream.of("run", folder.resolve("s.yaml").toString(), "--allow-programs", "--out", out()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private String out() {
        return folder.resolve("out").toString();
    }

    private List<ComparisonResult.Entry> ranking(String by) {
        return FolderComparisons.of(
                        new ResultFolder(Path.of(out())), ComparisonSettings.DEFAULT.with("by", by), 0.05, 0)
                .entries()
                .toList();
    }

    @Test
    void anEventThatHasNotHappenedHasTheCountZero() throws IOException {
        String study =
                "seeds: 4, game: {epochs: 4}, policies: [p.py, k-random], assert: 'measure(never.count).\"p.py\" < 1'";
        run(study).expect(0);
        double[] counts = runs.rows("measures.csv").stream()
                .filter(row -> row.get("measure").equals("stall.count"))
                .mapToDouble(row -> Double.parseDouble(row.get("value")))
                .toArray();
        double mean = DoubleStream.of(counts).sum() / 4;

        assertTrue(counts.length > 0 && counts.length < 4);
        // A built-in policy cannot record, so it must not win with 0.
        assertEquals(
                List.of(mean, Double.NaN),
                ranking("stall.count").stream()
                        .map(entry -> entry.mean().mean())
                        .toList());
        assertEquals(
                List.of(mean, Double.NaN),
                new ResultFolder(Path.of(out()))
                        .measureMeans().stream()
                                .filter(row -> row.measure().equals("stall.count"))
                                .map(row -> row.value().mean())
                                .toList());
        run(study.replace("never", "nevre")).expect(3);
        for (int shard = 1; shard <= 4; shard++) {
            run(
                            "seeds: 4, game: {epochs: 4}, policies: [{policy: p.py, as: p}], compare: {by: stall}, assert: measure(stall.count).p > -1",
                            "--shard",
                            shard + "/4")
                    .expect(0);
        }
    }

    @Test
    void aScriptThatRecordsNothingHasNoCount() throws IOException {
        runs.write("mute.py", "def choose(problem):\n    return problem.candidates[:problem.k]\n");
        run("seeds: 2, game: {epochs: 4}, policies: [p.py, {policy: mute.py, as: mute}]")
                .expect(0);
        ComparisonResult.Entry last = ranking("score.count").get(1);
        assertEquals("mute", last.name());
        assertEquals(Double.NaN, last.mean().mean());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "game: {epochs: 20, warmup-epochs: 2}",
                "mode: protocol, join-over: 10s, warmup: 2m, duration: 20m"
            })
    void settlingAndDirectionFollowTheComparedRecord(String mode) throws IOException {
        run(mode
                        + ", seeds: 2, policies: [{policy: p.py, slope: 1, as: rising}, {policy: p.py, as: steady}], compare: {by: score, more-is-better: true}")
                .expect(0);
        List<ComparisonResult.Entry> byMean = ranking("score");
        ComparisonResult.Entry bestAtEnd = ranking("score.min:1200").get(0);

        assertEquals("steady", byMean.get(0).name());
        assertFalse(byMean.get(0).candidate().paths().trend().isUnsettled());
        assertEquals(1200, byMean.get(1).candidate().paths().trend().change(), 120);
        assertTrue(byMean.get(1).candidate().paths().trend().isUnsettled());
        assertEquals("rising", bestAtEnd.name());
        assertFalse(bestAtEnd.candidate().paths().trend().isUnsettled());
    }

    @Test
    void aComparedSampleSurvivesThinningEvenIfTheSimulationsHaveRunBefore() throws IOException {
        String study =
                "mode: protocol, seeds: 1, warmup: 5m, duration: 20m, sample: 1s, policies: [{policy: p.py, as: p}]";
        run(study).expect(0);
        String hint = PolicyRuns.text(
                Run.egoist("compare", out(), "--measure", "score:400").expect(2));

        assertTrue(hint.contains("'score:399'"), hint);
        run(study + ", compare: {by: 'score:400'}, assert: 'measure(score.max:500).p < -99'")
                .expect(0);
        assertEquals(-100, ranking("score:400").get(0).mean().mean());
    }

    @ParameterizedTest
    @CsvSource({"measure(nevre.count).p < 1, 3", "measure(never.count).p < 1, 0", "measure(never.count).p > 1, 0"})
    void onlyAMisspeltCountFailsAMerge(String assertion, int code) throws IOException {
        for (int part = 1; part <= 2; part++) {
            run(
                    "seeds: 2, game: {epochs: 4}, policies: [{policy: p.py, as: p}], assert: " + assertion,
                    "--shard",
                    part + "/2");
            Files.move(Path.of(out()), Path.of(out() + part));
        }
        Run merged = Run.egoist("merge", out() + 1, out() + 2, "--out", out()).expect(code);
        assertEquals(code == 3, merged.err().contains("nevre"), merged.err());
    }
}
