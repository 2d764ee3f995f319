package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.programs.OwnFiles;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ResultColumn;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Checks in whole runs that a setting either takes effect or is reported as unused, that users' scripts compete with
 * built-in policies on equal terms, and that the charts show the settings that the run varied.
 */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class SettingsInRunsTest {
    @TempDir
    private Path temporary;

    private OwnFiles own;
    private ResultFolder results;

    @BeforeEach
    void copyScenarios() throws IOException, URISyntaxException {
        own = new OwnFiles(temporary);
        results = new ResultFolder(temporary.resolve("results"));
        try (Stream<Path> files =
                Files.list(Path.of(getClass().getResource("/settings").toURI()))) {
            for (Path file : files.toList()) {
                Files.copy(file, own.folder.resolve(file.getFileName().toString()));
            }
        }
    }

    @AfterEach
    void close() {
        own.close();
    }

    /**
     * Runs a scenario without checking its exit code.
     *
     * @param settings options, or overrides in which {@code @} stands for the scenario's folder
     */
    private Run attempt(String scenario, String... settings) {
        List<String> arguments = new ArrayList<>(
                List.of("--allow-programs", "--out", results.directory().toString()));
        for (String setting : settings) {
            arguments.add(setting.startsWith("--") ? setting : "--set=" + setting.replace("@", own.folder + "/"));
        }
        return own.egoist("run", scenario + ".yaml", arguments.toArray(String[]::new));
    }

    private Run run(String scenario, String... settings) {
        return attempt(scenario, settings).expect(0);
    }

    private double measure(String name) {
        return results.measureMeans().stream()
                .filter(mean -> mean.measure().equals(name))
                .findFirst()
                .orElseThrow()
                .value()
                .mean();
    }

    private double cost() {
        return results.summary().get(0).cost().mean();
    }

    private Figure figure(String id) {
        return Figures.of(results, RankedSeries.NONE, point -> true).stream()
                .filter(figure -> figure.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part) || text.replaceAll("\\s+", " ").contains(part), text);
    }

    @Test
    void peersThatRelayNothingStopAMessage() {
        String scenario = "propagation-through-peers-that-relay-nothing";
        run(scenario, "applications=[propagation, disjoint-paths, updates]");
        assertEquals(4 / 30.0, measure("propagation-reached"), 1e-5);
        assertEquals(0.1, measure("propagation-copies"), 1e-5);
        assertEquals(Double.NaN, measure("propagation-p50-ms"));
        assertEquals(3 / 29.0, measure("edge-disjoint-paths"), 1e-5, "only neighbours have a path");
        assertEquals(Double.NaN, measure("update-latency-p25-ms"));
        run(scenario, "mode=protocol", "duration=2m", "warmup=1m", "peers=8", "k=7", "policies=full-mesh");
        assertEquals(7 / 8.0, measure("propagation-copies"), 1e-5);
    }

    @Test
    void unusedBandwidthIsReportedWithTheSettingThatWorks() {
        String said = own.egoist("validate", "propagation-ignores-bandwidth.yaml")
                .expect(0)
                .out();
        assertContains(said, "does not use network.bandwidth.model");
        assertContains(said, "'uplink-mbps'");
    }

    @Test
    void aMeanReportsHowManySeedsHaveAValue() {
        Run run = run("propagation-mean-of-lucky-seeds", "peers=10", "k=3", "duration=2m");
        long seeds = results.measureMeans().stream()
                .filter(mean ->
                        mean.measure().equals("propagation-p90-ms") && mean.at().isEmpty())
                .mapToInt(mean -> mean.value().count())
                .sum();
        assertTrue(seeds > 0 && seeds < 6, "the scenario must lose some messages: " + seeds);
        assertTrue(
                run.out()
                        .lines()
                        .anyMatch(line -> line.contains("propagation-p90-ms") && line.contains(seeds + " of 6 seeds")),
                run.out());
        assertTrue(Figures.of(results, RankedSeries.NONE, point -> true).stream()
                .noneMatch(figure -> figure.id().startsWith("propagation-p90")));
    }

    @Test
    void preferencesFollowTheNodesByPositionOrName() throws IOException {
        String scenario = "preferences-on-shuffled-rows";
        own.write("reversed.csv", "Centre;west;south;east;north\n1;1;1;1;1000\n");
        for (String file : List.of(scenario + ".txt", "preferences-stake-by-name.csv", "reversed.csv")) {
            run(scenario, "preferences.file=@" + file);
            results.runs().forEach(run -> assertEquals(55.09, run.value(ResultColumn.COST), 0.005, file));
        }
        own.write("typo.csv", "nort,1000\neast,1\nsouth,1\nwest,1\ncentre,1\n");
        assertContains(
                attempt(scenario, "preferences.file=@typo.csv").expect(2).err(),
                "typo.csv: has no weight for the node 'north'; its nearest name is 'nort'");
        own.write("three.csv", "9,1,1\n");
        assertContains(run(scenario, "peers=3", "preferences.file=@three.csv").err(), "refer to peer ids");
    }

    @Test
    void virtualPeersKeepTheDelayWithinTheirRegion() throws IOException {
        own.write("pairs.csv", """
                from,to,rtt_ms
                america,america,32
                europe,europe,12
                asia,asia,84
                america,europe,124
                america,asia,198
                europe,asia,236
                """);
        // Each peer has 9 others in its region and 10 in each other region.
        double expected = (9 * (16 + 6 + 42) + 20 * (62 + 99 + 118)) / (3 * 29.0);
        for (String file : List.of("regions-diagonal-dropped.csv", "pairs.csv")) {
            run("regions-diagonal-dropped", "network.latency.access=1us", "network.latency.file=@" + file);
            assertEquals(expected, cost(), 0.02, file);
        }
    }

    @Test
    void untilCiRunsAtLeastFiveSeeds() {
        run("preferences-on-shuffled-rows", "seeds=2", "--until-ci=50%");
        assertEquals(5, results.runs().size());
    }

    @Test
    void theRingIsReportedAndCanBeTurnedOff() throws IOException {
        Programs.assumeInstalled("python3");
        String script = """
                def choose(problem):
                    return problem.best_response(among=[peer for peer in problem.costs if peer < 9])
                """;
        own.write("python-links-never-chosen.py", script);
        String said = run("python-links-never-chosen", "game.epochs=4").out();
        long donated = results.finalLinks(treatment -> true, seed -> true).stream()
                .filter(link -> link.link().donated())
                .count();
        assertEquals(30, donated);
        assertFalse(said.contains("a ring"), "a single policy has no ranking that the ring could change");
        assertContains(results.manifest().path("notes").toString(), "% of the links of python-links-never-chosen.py");
        assertContains(
                results.manifest().path("notes").toString(), "'{policy: python-links-never-chosen.py, ring: false}'");
        assertTrue(PolicyStyle.all(results).get("python-links-never-chosen.py").prominent());
        own.write("python-links-never-chosen.py", "ring = False\n" + script);
        run("python-links-never-chosen", "game.epochs=4");
        assertFalse(results.manifest().path("notes").toString().contains("a ring"));
        assertTrue(results.finalLinks(treatment -> true, seed -> true).stream()
                .allMatch(link -> link.link().neighbour() < 9));
    }

    @Test
    void theRingIsReportedUnderChurn() throws IOException {
        Programs.assumeInstalled("python3");
        own.write("python-best-response-gets-a-ring.py", "def choose(problem):\n    return problem.best_response()\n");
        String said = run("python-best-response-gets-a-ring", "seeds=1", "peers=12", "duration=6m")
                .out();
        assertContains(said, "% of the links of mine");
        assertFalse(PolicyStyle.all(results).get("best-response").prominent());
    }

    @Test
    void aScriptWithLinksBothWaysEqualsTheBuiltInPolicy() throws IOException {
        Programs.assumeInstalled("python3");
        own.write(
                "both.py",
                "ring = False\nboth_ways = True\ndef choose(problem):\n    return problem.best_response()\n");
        run(
                "labels",
                "k=4,5",
                "seeds=1",
                "game.epochs=6",
                "policies=[{policy: best-response, links: both-ways}, @both.py]");
        List<String> hashes =
                results.runs().stream().map(ResultRows.Run::traceHash).toList();
        assertEquals(List.of(hashes.get(0), hashes.get(0), hashes.get(2), hashes.get(2)), hashes);
    }

    @Test
    void figuresNameThePenaltyAndTheMissingPathsAndMarkTheWarmup() {
        run("plot-delay-axis-holds-penalty", "seeds=2", "peers=12", "duration=8m", "penalty=0");
        assertEquals(
                "mean delay with penalty (ms)", figure("cost-policy").words().yLabel());
        assertEquals("mean delay with penalty (ms)", figure("cost-time").words().yLabel());
        assertEquals(cost(), figure("cost-policy").series().get(0).y()[0], 1e-6 * cost());
        assertContains(figure("cost-policy").footnotes().get(0), "pairs without a path: ");
        assertTrue(figure("unreachable-share-policy").series().get(0).y()[0] > 0);
        assertEquals(4, figure("cost-time").warmup());
    }

    @Test
    void chartsOverTimeCountEpochsOnlyInAGame() throws IOException {
        Files.writeString(
                own.folder.resolve("samples.yaml"),
                "{peers: 8, k: 2, seeds: 1, policies: [best-response], duration: 3m, warmup: 1m, sample: 30s}");
        run("samples", "mode=protocol");
        assertEquals(List.of("time (s)"), timeAxes());
        assertEquals(30, figure("rewired-time").series().get(0).x()[0]);
        assertContains(figure("rewired-time").words().caption(), "since the previous sample");
        run("samples", "mode=game,protocol");
        assertEquals(List.of("epoch (of 60 s)", "time (s)"), timeAxes());
        run("samples", "mode=game");
        assertEquals(List.of("epoch (of 60 s)"), timeAxes());
    }

    private List<String> timeAxes() {
        return Figures.of(results, RankedSeries.NONE, point -> true).stream()
                .filter(figure -> figure.id().equals("cost-time"))
                .map(figure -> figure.words().xLabel())
                .toList();
    }

    @Test
    void propagationIsDrawnOverTimeAndAgainstTheSweep() {
        run("propagation-ignores-bandwidth", "peers=12", "k=3,4");
        assertEquals("mean delay to all peers (ms)", figure("cost-k").words().yLabel());
        double p90 = measure("propagation-p90-ms");
        assertEquals(p90, figure("propagation-p90-k").series().get(0).y()[0]);
        Figure.Series curve = figure("propagation").series().get(0);
        assertEquals(0.9, curve.y()[9]);
        assertEquals(p90, curve.x()[9]);
        assertEquals(1, curve.y()[curve.y().length - 1]);
    }

    @Test
    void labelsInAnyScriptGetTheirOwnFiles() throws IOException {
        run("labels", "game.epochs=3");
        Path out = temporary.resolve("plots");
        Run.egoist("plot", results.directory().toString(), "--format", "graphml", "--out", out.toString())
                .expect(0);
        try (Stream<Path> files = Files.list(out)) {
            assertEquals(
                    8,
                    files.filter(file -> file.toString().endsWith(".graphml")).count());
        }
        assertContains(Files.readString(out.resolve("summary.tex")), "\n{}[12] regular");
    }
}
