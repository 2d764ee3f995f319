package egoist.sim.cli;

import static egoist.sim.cli.Run.egoist;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.assertion.Assertion;
import egoist.sim.experiment.ExperimentRunner;
import egoist.sim.report.compare.Assertions;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.run.Engine;
import egoist.sim.scenario.Scenario;
import egoist.sim.scenario.ScenarioReader;
import egoist.sim.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands on a folder with several modes. */
@Tag("slow")
class ModesInRunsTest {
    @TempDir
    private static Path folder;

    private static Path both;
    private static String printed;

    @BeforeAll
    static void runBothModes() throws IOException {
        Files.writeString(folder.resolve("s.yaml"), """
            mode: [game, protocol]
            peers: 6
            k: 2
            seeds: 2
            policies: [best-response, k-random]
            network: {latency: euclidean}
            game: {epochs: 4}
            duration: 3m
            warmup: 1m
            """);
        both = folder.resolve("both");
        printed = run("both").out();
    }

    private static Run run(String out, String... more) {
        Stream<String> start = Stream.of("run", folder.resolve("s.yaml").toString(), "-q", "--out", path(out));
        return egoist(Stream.concat(start, Stream.of(more)).toArray(String[]::new))
                .expect(0);
    }

    private static String path(String name) {
        return folder.resolve(name).toString();
    }

    private static double cost(List<String> runs, String mode, int seed) {
        return runs.stream()
                .filter(line -> line.startsWith("k-random,2,6,delay," + seed + ",") && line.contains("," + mode + ","))
                .mapToDouble(line -> Double.parseDouble(line.split(",", -1)[5]))
                .sum();
    }

    @Test
    void theRatioIsPairedBySeed() throws IOException {
        List<String> runs = Files.readAllLines(both.resolve("runs.csv"));
        double first = cost(runs, "protocol", 0) / cost(runs, "game", 0);
        double second = cost(runs, "protocol", 1) / cost(runs, "game", 1);
        String[] row = Files.readAllLines(both.resolve("modes.csv")).stream()
                .filter(line -> line.startsWith("k-random,2,6,delay,cost,"))
                .findFirst()
                .orElseThrow()
                .split(",", -1);
        assertEquals(List.of("protocol", "game", "2"), List.of(row).subList(11, 14));
        assertEquals((first + second) / 2, Double.parseDouble(row[14]), 1e-6);
        // Student's t for one degree of freedom is 12.7062.
        assertEquals(12.7062 * Math.abs(first - second) / 2, Double.parseDouble(row[15]), 1e-4);
        List<String> rows =
                printed.lines().filter(line -> line.contains("k-random  ")).toList();
        assertEquals(1, rows.size(), printed);
        assertTrue(printed.contains("protocol / game"), printed);
        assertTrue(rows.get(0).contains(String.format(Locale.ROOT, " %.3f +-", (first + second) / 2)), printed);
        assertTrue(run("both", "--details").out().contains("control bit/s per peer"));
        assertTrue(Files.readString(both.resolve("report.html")).contains("\"names\":[\"game\",\"protocol\"]"));
    }

    @Test
    void aModeGivesTheSameResultsAloneAndIsComparedWithItself() {
        run("alone", "--set", "mode=protocol");
        assertFalse(Files.exists(folder.resolve("alone/modes.csv")));
        Run compared = egoist("compare", path("both"), path("alone"), "--format", "csv")
                .expect(0);
        assertEquals(
                2,
                compared.out()
                        .lines()
                        .filter(line -> line.matches(".*,2,[0-9.]+,[0-9.]+,0,0,0,.*"))
                        .count(),
                compared.out());
        assertTrue(compared.err().contains("only mode protocol is compared"), compared.err());
        Run modes = egoist("compare", path("both"), "--against", "game", "--tolerance", "10")
                .expect(0);
        assertTrue(modes.out().contains("k-random (mode = protocol)"), modes.out());
    }

    @Test
    void aRunOnHostsIsComparedWithItsSimulationByItsLiveSimulations() {
        String hosts = "src/test/resources/released/88cfc420/results-hosts";
        String simulated = path("simulated");
        egoist("run", hosts + "/simulation.yaml", "--out", simulated).expect(0);
        for (List<String> pair : List.of(List.of(hosts, simulated), List.of(simulated, hosts))) {
            String compared = egoist("compare", pair.get(0), pair.get(1)).out();
            assertTrue(compared.contains("only mode live is compared"), compared);
            assertFalse(compared.contains("equal"), compared);
        }
    }

    @Test
    void shardsMergeToTheSameComparison() throws IOException {
        run("part-1", "--shard", "1/2");
        run("part-2", "--shard", "2/2");
        Run merged = egoist("merge", path("part-1"), path("part-2"), "--out", path("merged"))
                .expect(0);
        assertEquals(-1, Files.mismatch(both.resolve("modes.csv"), folder.resolve("merged/modes.csv")));
        assertTrue(merged.out().contains("protocol / game"));
    }

    private static List<String> outcomes(ResultFolder results, String assertions) {
        Scenario scenario = Objects.requireNonNull(
                Scenarios.read(new ScenarioReader(), folder.resolve("s.yaml"), List.of("assert=\"" + assertions + "\""))
                        .value());
        return Assertions.check(scenario, results).stream()
                .map(Assertion.Outcome::toString)
                .map(text -> text.substring(0, 1))
                .toList();
    }

    @Test
    void assertionsSelectAndCompareModes() throws IOException {
        String assertions = "bits.k-random > 0\\nbits.k-random > 0 where mode != game\\n"
                + "live-ratio(cost).best-response < 1.5\\nlive-ratio(cost).best-response < 0.5";
        assertEquals(List.of("✗", "✓", "-", "-"), outcomes(new ResultFolder(both), assertions));
        Path renamed = Files.createDirectory(folder.resolve("renamed"));
        for (String file : List.of("manifest.json", "runs.csv", "summary.csv")) {
            Files.writeString(
                    renamed.resolve(file), Files.readString(both.resolve(file)).replace(",protocol,", ",live,"));
        }
        assertEquals(List.of("✗", "✓", "✓", "✗"), outcomes(new ResultFolder(renamed), assertions));
    }

    @Test
    void theToleranceAndTheLevelMayBePercentages() {
        Run plain =
                egoist("compare", path("both"), "--against=game", "--format=json", "--tolerance=10", "--level=0.01");
        Run percent =
                egoist("compare", path("both"), "--against=game", "--format=json", "--tolerance=1000%", "--level=1%");
        assertEquals(plain.out(), percent.expect(0).out());
        assertTrue(egoist("compare", path("both"), "--tolerance=few")
                .expect(2)
                .err()
                .contains("like 5% or 0.05"));
    }

    @Test
    void theZerosThatAMeasureOmitsCountInItsMeans() throws IOException {
        run(
                "zeros",
                "--set=seeds=6",
                "--set=policies=[{policy: k-closest, ring: false}]",
                "--set=groups={few: {share: 0.5}}");
        double[] written = missingPaths("measures.csv", 7);
        assertTrue(written.length > 0 && written.length < 6, "only some seeds lack paths");
        double mean = DoubleStream.of(written).sum() / 6;
        assertEquals(mean, missingPaths("measures-summary.csv", 7)[0], 1e-8);
        assertEquals(mean, missingPaths("modes.csv", 5)[0], 1e-8);
    }

    private static double[] missingPaths(String file, int column) throws IOException {
        return Files.readAllLines(folder.resolve("zeros").resolve(file)).stream()
                .filter(line -> line.matches(".*,unreachable-to-share[,:]group-few,.*game.*"))
                .mapToDouble(line -> Double.parseDouble(line.split(",", -1)[column]))
                .toArray();
    }

    @Test
    void aClusterRefusesLiveSimulations() {
        Engine cluster = new Engine() {
            @Override
            public String place() {
                return "elsewhere";
            }

            @Override
            public boolean isLocal() {
                return false;
            }

            @Override
            public boolean run(Work work, ExperimentRunner.Listener listener) {
                throw new AssertionError("no cell may run");
            }

            @Override
            public void stop() {}
        };
        Run refused = egoist(cluster, "run", path("s.yaml"), "--set", "mode=protocol,live", "--out", path("far"));
        assertTrue(refused.expect(2).err().contains("--only 'mode != live'"), refused.err());
    }

    @Test
    void aSpeedUpSavesNoTimeInASimulation() {
        List<String> times = Stream.of("speed-up=1", "speed-up=10")
                .map(speed ->
                        run("unused", "--dry-run", "--set", "mode=protocol", "--set", "peers=1000", "--set", speed))
                .map(run -> run.out().replaceFirst("(?s).*\ntime ", ""))
                .toList();
        assertEquals(times.get(0), times.get(1));
    }

    @Test
    void aConditionMayLeaveOutTheLiveSimulationsOfAPolicyThatCannotRunLive() {
        String[] validate = {
            "validate",
            path("s.yaml"),
            "--set",
            "mode=protocol,live",
            "--set",
            "policies=k-random,mercury",
            "--set",
            "where=mode = live or policy = k-random"
        };
        Run refused = egoist(validate).expect(2);
        assertTrue((refused.out() + refused.err()).contains("mercury cannot run in mode live"), refused.err());
        validate[validate.length - 1] = "where=mode != live or policy = k-random";
        egoist(validate).expect(0);
    }

    @Test
    void aRunWhoseModeFollowedItsSettingsIsVerifiedInThatMode(@TempDir Path own) throws IOException {
        Path study = Files.writeString(
                own.resolve("s.yaml"),
                "{peers: 5, k: 2, seeds: 1, policies: k-random, duration: 2m, where: mode != live}");
        String results = own.resolve("out").toString();
        Run.egoist("run", study.toString(), "--out", results).expect(0);
        assertTrue(Files.readString(Path.of(results, "runs.csv")).contains("protocol"));
        Run.egoist("verify", results, "--quiet").expect(0);
    }
}
