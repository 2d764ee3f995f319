package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import egoist.sim.report.results.ResultFolder;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Runs games of just over 1,000 peers, which estimate their early epochs. */
@Tag("slow")
class EstimatedEpochsRunTest {
    private static final String EXACT = "game.exact-up-to=5000";

    @TempDir
    private Path folder;

    private Run run(String out, String... settings) throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("s.yaml"),
                "{peers: 1001, k: 6, seeds: 1, policies: [bounded-best-response], game: {epochs: 4}}");
        Stream<String> command = Stream.of("run", scenario.toString(), "--quiet", "--out=" + folder.resolve(out));
        return Run.egoist(Stream.concat(command, Stream.of(settings).map(setting -> "--set=" + setting))
                        .toArray(String[]::new))
                .expect(0);
    }

    private List<String> column(String out, String name) throws IOException {
        try (CsvReader<NamedCsvRecord> rows =
                CsvReader.builder().ofNamedCsvRecord(folder.resolve(out).resolve("timeseries.csv"))) {
            return rows.stream().map(row -> row.getField(name)).toList();
        }
    }

    private List<List<Object>> changesOfLinks(String out) {
        return ResultFolder.open(folder.resolve(out)).rewirings().stream()
                .map(row ->
                        List.<Object>of(row.epoch(), row.peer(), row.cause(), row.before(), row.after(), row.back()))
                .toList();
    }

    @Test
    void aTraceSaysHowToGetTheCostsThatEstimatedEpochsLack() throws IOException {
        String cardano = "policies={policy: cardano, blocks: 5}";
        run("fast", cardano);
        run("exact", cardano, EXACT);
        String fast = Run.egoist("trace", folder.resolve("fast").toString(), "--peer", "3")
                .expect(0)
                .out();
        String exact = Run.egoist("trace", folder.resolve("exact").toString(), "--peer", "3")
                .expect(0)
                .out();
        assertEquals(1, fast.split("gave\\s+it", -1).length - 1, fast);
        assertEquals(5, exact.split("gave\\s+it", -1).length - 1, exact);
        assertTrue(fast.contains("game.exact-up-to=1001") && !exact.contains("game.exact-up-to"), fast);
    }

    /** Loads have outliers, and missing paths cost a penalty that grows with the most expensive link. */
    @ParameterizedTest
    @ValueSource(strings = {"metric=load", "misbehaviour={share: 0.3, relay: false}"})
    void aSampleGivesAboutTheExactCost(String setting) throws IOException {
        for (int seed = 0; seed < 3; seed++) {
            double[] costs = new double[2];
            for (int exact = 0; exact < 2; exact++) {
                String out = seed + "-" + exact;
                run(
                        out,
                        setting,
                        "peers=210",
                        "policies=x-bot",
                        "seed=" + seed,
                        "game.exact-up-to=" + (100 + 200 * exact));
                costs[exact] = Double.parseDouble(column(out, "cost_mean").get(3));
            }
            assertEquals(1, costs[0] / costs[1], 0.05, "seed " + seed);
        }
    }

    /** Returns ~ for each estimated row, and = for each exact one. */
    private String marks(String out) throws IOException {
        return String.join("", column(out, "estimated")).replace("true", "~").replace("false", "=");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seed=1|~~~=",
                "game.measure-epochs=2|~~==",
                "preferences=zipf|~===",
                "misbehaviour={share: 0.1, cost-factor: 0.5}|~===",
                "policies={policy: k-closest, ring: false}|=="
            })
    @Tag("long")
    void onlyTheMarkedRowsDifferFromAnExactGame(String setting, String marks) throws IOException {
        assertEquals(run("exact", setting, EXACT).out(), run("fast", setting).out());
        assertEquals(marks, marks("fast"));
        assertEquals(marks.replace('~', '='), marks("exact"));
        for (String file : List.of("summary.csv", "wirings.csv", "paths.csv", "measures.csv")) {
            assertEquals(-1, Files.mismatch(folder.resolve("exact/" + file), folder.resolve("fast/" + file)), file);
        }
        assertEquals(changesOfLinks("exact"), changesOfLinks("fast"));
        List<String> exact = column("exact", "cost_mean");
        List<String> fast = column("fast", "cost_mean");
        for (int row = 0; row < marks.length(); row++) {
            double ratio = Double.parseDouble(fast.get(row)) / Double.parseDouble(exact.get(row));
            assertEquals(1, ratio, marks.charAt(row) == '~' ? 0.05 : 0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "peers=1000, ====",
        "game.exact-up-to=1000, ~~~~",
        "game.exact-up-to=1000 game.epochs=8, ~~~~~~~~",
        "peers=20 mode=protocol warmup=0s duration=2m, ==",
        "peers=20 mode=protocol warmup=0s duration=2m protocol.view=partial game.exact-up-to=9 game.sources=4, ~~"
    })
    void smallerRunsAreExactAndLargeOnesAreMarked(String settings, String marks) throws IOException {
        run("out", settings.split(" "));
        assertEquals(marks, marks("out"));
    }

    @Test
    void anEstimatedSimulationIsNotReusedForAnExactOne() throws IOException {
        run("out");
        Run.egoist("verify", folder.resolve("out").toString()).expect(0);
        run("out", EXACT);
        assertEquals("====", marks("out"));
    }
}
