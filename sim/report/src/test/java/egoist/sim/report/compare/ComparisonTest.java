package egoist.sim.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.Terminal;
import egoist.sim.report.csv.SampleRun;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.text.ComparisonTable;
import egoist.sim.report.text.ResultTable.Format;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ComparisonTest {
    @TempDir
    private Path folder;

    private ResultFolder run(String name, SampleRun run) throws IOException {
        return ResultFolder.open(run.sizes(8).degrees(2).epochs(3).write(folder.resolve(name)));
    }

    private static ComparisonResult compare(ResultFolder a, ResultFolder b) {
        return Comparisons.between(a, b, ResultColumn.COST, 0.05, 0);
    }

    private static String text(ComparisonResult result, Format format) {
        return ComparisonTable.of(result, new ComparisonTable.Names("A", "B"), format, false, true, Terminal.NONE);
    }

    @Test
    void aRunIsNoBetterThanItself() throws IOException {
        ComparisonResult comparison = compare(run("a", new SampleRun()), run("b", new SampleRun()));
        assertEquals(4, Comparisons.table(comparison).rows().size());
        assertFalse(comparison.hasWorse());
        for (Difference row : Comparisons.table(comparison).rows()) {
            assertEquals(Difference.Verdict.SAME, row.verdict());
            assertEquals(1, row.pValue());
        }
    }

    @Test
    void slowerIsWorseAndFasterIsBetter() throws IOException {
        ResultFolder plain = run("plain", new SampleRun());
        ResultFolder slow = run("slow", new SampleRun().slow(110));
        assertTrue(compare(plain, slow).hasWorse());
        ComparisonResult back = compare(slow, plain);
        assertFalse(back.hasWorse());
        for (Difference row : Comparisons.table(back).rows()) {
            assertEquals(Difference.Verdict.BETTER, row.verdict(), row.toString());
            assertEquals(-1 / 11.0, row.relative(), 0.02);
        }
        assertFalse(
                Comparisons.between(plain, slow, ResultColumn.COST, 0.05, 0.2).hasWorse(), "within the tolerance");
    }

    @Test
    void oneSeedProvesNothing() throws IOException {
        ComparisonResult comparison = compare(
                run("a", new SampleRun().seeds(1)),
                run("b", new SampleRun().seeds(1).slow(150)));
        assertFalse(comparison.hasWorse());
        for (Difference row : Comparisons.table(comparison).rows()) {
            assertEquals(Difference.Verdict.TOO_FEW, row.verdict());
        }
    }

    @Test
    void treatmentsOfOnlyOneRunAreListed() throws IOException {
        ComparisonResult comparison = compare(
                run("a", new SampleRun().without("k-closest")),
                run("b", new SampleRun().without("k-random").networkSeed(9)));
        assertEquals("k-random", Comparisons.table(comparison).onlyA().get(0).policy());
        assertEquals("k-closest", Comparisons.table(comparison).onlyB().get(0).policy());
        assertFalse(Comparisons.table(comparison).sameSeed());
        String text = text(comparison, Format.TABLE);
        assertTrue(text.contains("only in A: k-random (delay, n = 8, k = 2)"), text);
        assertTrue(text.contains("different network instances"), text);
    }

    @Test
    void policiesOfARunAgainstOneOfThem() throws IOException {
        ResultFolder run = run("run", new SampleRun());
        ComparisonResult comparison = Comparisons.within(run, "best-response", ResultColumn.COST, 0.05, 0);
        assertEquals(3, Comparisons.table(comparison).rows().size(), "everyone but itself");
        for (int i = 0; i < 3; i++) {
            Difference row = Comparisons.table(comparison).rows().get(i);
            assertFalse(row.treatment().policy().equals("best-response"));
            assertEquals(
                    row.treatment().policy().equals("full-mesh"),
                    row.meanB() < row.meanA(),
                    "only the mesh is cheaper");
            assertTrue(row.pValue() >= 0 && row.pValue() <= 1);
        }
        assertTrue(comparison.hasWorse());
        ComparisonResult other = Comparisons.within(run, "k-random", ResultColumn.COST, 0.05, 0);
        assertEquals(3, Comparisons.table(other).rows().size());
        IllegalArgumentException unknownPolicy = assertThrows(
                IllegalArgumentException.class, () -> Comparisons.within(run, "best", ResultColumn.COST, 0.05, 0));
        assertTrue(String.valueOf(unknownPolicy.getMessage()).contains("k-closest"), unknownPolicy.getMessage());
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void everyFormatShowsTheVerdict(Format format) throws IOException {
        ComparisonResult comparison = compare(run("plain", new SampleRun()), run("slow", new SampleRun().slow(110)));
        assertTrue(text(comparison, format).contains("worse"));
    }

    @Test
    void seedsOfDifferentNetworkInstancesAreNotPaired() throws IOException {
        ComparisonResult comparison = compare(run("a", new SampleRun()), run("b", new SampleRun().networkSeed(9)));
        assertFalse(Comparisons.table(comparison).rows().isEmpty());
        for (Difference row : Comparisons.table(comparison).rows()) {
            assertFalse(row.paired(), row.toString());
            assertEquals(Difference.Verdict.SAME, row.verdict(), "a policy differs from itself: " + row);
        }
        assertTrue(text(comparison, Format.TABLE).contains("no pairs"));
    }

    @Test
    void runsOnDifferentNetworksAreNotJudged() throws IOException {
        ResultFolder near = run("near", new SampleRun());
        ResultFolder far = run("far", new SampleRun().slow(300));
        Path manifest = far.directory().resolve("manifest.json");
        String text = Files.readString(manifest);
        assertTrue(text.contains("\"seed\""), text);
        Files.writeString(manifest, text.replaceFirst("\\{", "{ \"data_sha256\": {\"far.csv\": \"1f\"},"));
        ComparisonResult comparison = compare(near, far);
        assertFalse(comparison.hasWorse());
        for (Difference row : Comparisons.table(comparison).rows()) {
            assertEquals(Difference.Verdict.OTHER_NETWORK, row.verdict());
        }
    }
}
