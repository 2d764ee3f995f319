package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rankings of results that are infinite or constant. */
class NeverRankingTest {
    @TempDir
    private Path folder;

    /** Writes the policies a and b, whose values are given for each seed. An empty rest epoch has not converged. */
    private String results(String a, String b) throws IOException {
        StringBuilder runs = new StringBuilder("policy,k,n,metric,seed,cost_mean,converged,rest_epoch,trace_hash\n");
        StringBuilder measures = new StringBuilder("policy,k,n,metric,seed,measure,at,value\n");
        for (String policy : new String[] {"a", "b"}) {
            String[] values = (policy.equals("a") ? a : b).split(" ", -1);
            for (int seed = 0; seed < values.length; seed++) {
                String cell = policy + ",4,20,delay," + seed + ",";
                boolean never = values[seed].equals("inf");
                runs.append(cell + "50," + !never + "," + (never ? "" : values[seed]) + ",\n");
                measures.append(cell + "wait,," + values[seed].replace("inf", "Infinity") + "\n");
            }
        }
        Files.writeString(folder.resolve("runs.csv"), runs);
        Files.writeString(folder.resolve("measures.csv"), measures);
        return folder.toString();
    }

    private static void assertSays(String out, String pattern) {
        assertTrue(out.replaceAll("\\s+", " ").matches(".*" + pattern + ".*"), pattern + " in " + out);
        assertFalse(out.contains("incomplete") || out.contains("missing simulations"), out);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            inf inf   | 3 5   | b .* best a infinite .* never
            1 1 inf   | 3 5 4 | b .* unclear a infinite in 1 of 3 .* never
            inf inf   | 3 inf | b infinite in 1 of 2 never a infinite never .* There is no winner
            """)
    void neverRanksLastAndSaysWhy(String a, String b, String ranking) throws IOException {
        String results = results(a, b);

        String epochs =
                Run.egoist("compare", results, "--by=rest-epoch").expect(0).out();
        String waits = Run.egoist("compare", results, "--by=wait").expect(0).out();

        assertSays(epochs, ranking);
        assertSays(epochs, "ranked last: a.*, because the peers never stopped changing links");
        assertSays(waits, ranking);
        assertSays(waits, "because the result is infinite");
    }

    @ParameterizedTest
    @CsvSource({
        "inf inf, 3 5, 3, worse",
        "1 1 inf, 3 5 4, 3, never",
        "3 5, inf inf, 0, better",
        "inf inf, inf inf, 0, equal",
        "60 60, 1 1, 3, worse"
    })
    void aComparisonFailsOnlyForTheWorseSide(String a, String b, int code, String verdict) throws IOException {
        String out = Run.egoist("compare", results(a, b), "--by=wait", "--against=b", "--format=json")
                .expect(code)
                .out();

        assertSays(out, "\"rows\".*\"verdict\" ?: \"" + verdict + "\"");
    }

    @Test
    void infinityLeadsIfMoreIsBetter() throws IOException {
        assertSays(
                Run.egoist("compare", results("3 5", "inf inf"), "--by=wait", "--more-is-better")
                        .expect(0)
                        .out(),
                "b infinite best a .* worse");
    }

    @ParameterizedTest
    @CsvSource({
        "false, k-random .* best .*k-closest infinite .* never",
        "true, k-closest infinite best .*k-random .* worse"
    })
    @Tag("slow")
    void aMeasureMayReturnInfinity(boolean more, String ranking) throws IOException {
        Files.writeString(folder.resolve("Wait.java"), """
                import egoist.sim.history.*;
                public record Wait() implements Measure {
                    public java.util.List<Result> measure(History history) {
                        double mean = history.links(history.end()).stream()
                                .mapToDouble(link -> history.cost(link.peer(), link.other(), 0)).average().orElseThrow();
                        return java.util.List.of(
                                Result.of("wait", mean < 40 ? Double.POSITIVE_INFINITY : mean).withMoreIsBetter(%s));
                    }
                }
                """.formatted(more));
        Path file = Files.writeString(
                folder.resolve("s.yaml"),
                "{peers: 40, k: 3, seeds: 2, policies: [k-closest, k-random], measures: [Wait.java], compare: {by: wait}}");
        String out = folder.resolve("out").toString();

        assertSays(
                Run.egoist("run", "" + file, "--allow-programs", "--out=" + out)
                        .expect(0)
                        .out(),
                ranking);

        assertTrue(Files.readString(Path.of(out, "measures.csv")).contains("wait,,Infinity"));
        Run.egoist("plot", out).expect(0);
    }
}
