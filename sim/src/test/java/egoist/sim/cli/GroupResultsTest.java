package egoist.sim.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.sim.Programs;
import egoist.sim.cli.programs.OwnFiles;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The result files and commands of a run with groups. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class GroupResultsTest {
    private static final String GAME =
            "peers: 16\nk: 4\nseeds: 2\npolicies: [k-random, gossipsub]\ngame: {epochs: 4}\n";
    private static final String PROTOCOL =
            "peers: 12\nk: 4\nseeds: 1\npolicies: [k-random, gossipsub]\nmode: protocol\nduration: 200s\nwarmup: 100s\nsample: 50s\n";
    private static final String GROUPS = """
        groups:
          adopters: {share: 25%, policy: best-response}
          home: {share: 25%, accepts-links: false, k: 2}
        """;
    private static final String SWEEP = GAME + GROUPS + "sweep: {groups.adopters.share: [0%, 25%, 75%]}\n";

    @TempDir
    private Path home;

    private OwnFiles study;

    @BeforeEach
    void createFolder() throws IOException {
        study = new OwnFiles(home);
    }

    @AfterEach
    void close() {
        study.close();
    }

    private Run run(String scenario, String out, String... more) throws IOException {
        study.write("s.yaml", scenario);
        return study.egoist(
                "run",
                "s.yaml",
                Stream.concat(Stream.of("--out", path(out)), Stream.of(more)).toArray(String[]::new));
    }

    private String path(String name) {
        return home.resolve(name).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, PROTOCOL})
    void costsAgreeWithNetworkX(String mode) throws IOException, InterruptedException {
        Programs.assumeInstalled("python3");
        run(mode + GROUPS, "out").expect(0);
        Run.egoist("plot", path("out"), "--format", "graphml", "--out", path("graphs"))
                .expect(0);
        Process python = new ProcessBuilder("python3", "src/test/resources/group_costs.py", path("out"), path("graphs"))
                .redirectErrorStream(true)
                .start();
        String output = new String(python.getInputStream().readAllBytes(), UTF_8);
        assumeTrue(!output.contains("No module named 'networkx'"), "needs NetworkX");
        assertEquals(0, python.waitFor(), output);
        assertEquals((mode.equals(GAME) ? 12 : 6) + " rows agree", output.strip());
    }

    @ParameterizedTest
    @ValueSource(strings = {GAME, PROTOCOL})
    void oneGroupOfAllPeersGivesTheSameBytesAsNoGroups(String mode) throws IOException {
        String scenario = mode + "applications: {application: propagation, message-kbytes: 50}\n";
        run(scenario, "none").expect(0);
        run(scenario + "groups: {all: {share: 100%, k: 4, weight: 3, uplink-mbps: 50}}", "one")
                .expect(0);
        assertFalse(Files.exists(home.resolve("none/groups.csv")));
        Path peers = home.resolve("one/peers.csv");
        String named = Files.readString(peers);
        assertEquals(
                named.lines().count() - 1,
                named.lines().filter(line -> line.endsWith(",all,,")).count());
        Files.writeString(peers, named.replaceAll(",(group|all),", ","));
        Run.assertSameCsv(home.resolve("none"), home.resolve("one"));
    }

    @Test
    void aSweepIsResumedMergedAndVerified() throws IOException {
        run(SWEEP, "whole", "-j", "2").expect(0);
        run(SWEEP, "part1", "--shard", "1/2").expect(0);
        run(SWEEP, "part2", "--shard", "2/2").expect(0);
        Run.egoist("merge", path("part1"), path("part2"), "--out", path("merged"))
                .expect(0);
        Run.assertSameCsv(home.resolve("whole"), home.resolve("merged"));
        assertTrue(run(SWEEP, "part1").expect(0).err().contains("6 of 12 simulations are already finished"));
        Run.assertSameCsv(home.resolve("whole"), home.resolve("part1"));
        Run.egoist("verify", path("merged")).expect(0);

        run(GAME, "part1").expect(0);
        assertFalse(Files.exists(home.resolve("part1/groups.csv"))
                || Files.exists(home.resolve("part1/groups-summary.csv")));
    }

    @Test
    void assertionsComparisonsAndFiguresAddressGroups() throws IOException {
        Run checked = run(SWEEP + """
            assert: |
              path-cost.k-random.adopters < 0.8 * path-cost.k-random.home
                  path-cost.k-random.adopters < 1000
                  links-in.home <= 0
              links_out.others > 3
            """, "out").expect(SimExitCodes.FAILED);
        List<String> outcomes =
                checked.err().lines().filter(line -> line.matches("[✓✗].*")).toList();
        // No path leads to the peers at home, so the adopters reach fewer peers than those do. That can explain so
        // large a lead.
        assertTrue(
                outcomes.get(0).matches("✗ path-cost.* covers only the 73.33 % that were delivered.*"), checked.err());
        String covers = "path-cost of k-random adopters (delay, n = 16, k = 4, groups.adopters.share = %d%%)"
                + " covers only the 73.33 %% that were delivered";
        assertEquals(
                List.of(
                        "✗ path-cost.k-random.adopters < 1000 (" + covers.formatted(25) + "; " + covers.formatted(75)
                                + ")",
                        "✓ links-in.home <= 0 (in all 6 settings)",
                        "✗ links_out.others > 3 (not in 2 of 4: at delay, n = 16, k = 4, groups.adopters.share = 0%, gossipsub: 2 against 3)"),
                outcomes.subList(1, outcomes.size()));

        String groups = Run.egoist(
                        "compare",
                        path("out"),
                        "--group",
                        "home",
                        "--against",
                        "adopters",
                        "--figure",
                        "links-out",
                        "--format",
                        "csv")
                .out();
        assertTrue(groups.contains("k-random,2,4,2,-2,") && groups.contains("gossipsub,2,4,1,-3,"), groups);
        String policies = Run.egoist(
                        "compare",
                        path("out"),
                        "--group",
                        "home",
                        "--against",
                        "k-random",
                        "--measure",
                        "links-out",
                        "--format",
                        "csv")
                .out();
        assertTrue(policies.contains("gossipsub,2,2,1,-1,"), policies);
        assertTrue(Run.egoist("compare", path("out"), path("out"), "--group", "hom")
                .expect(2)
                .err()
                .contains("did you mean 'home'?"));
        assertTrue(Run.egoist("compare", path("out"), "--against", "home")
                .expect(2)
                .err()
                .contains("add --group"));

        int adopter = ResultFolder.open(home.resolve("out")).places().stream()
                .filter(place -> place.group().equals("adopters"))
                .findFirst()
                .orElseThrow()
                .peer();
        String story = Run.egoist("trace", path("out"), "--peer", "" + adopter, "--at", "groups.adopters.share=25%")
                .expect(0)
                .out();
        assertTrue(story.contains("the policy of its group, adopters, chose"), story);

        Figure first = Figures.ofAllPoints(ResultFolder.open(home.resolve("out")), RankedSeries.NONE)
                .get(0);
        assertEquals("share of adopters (%)", first.words().xLabel());
        assertEquals(
                List.of(
                        "adopters among k-random [25.0, 75.0]",
                        "home among k-random [0.0, 25.0, 75.0]",
                        "others among k-random [0.0, 25.0]"),
                first.series().stream()
                        .limit(3)
                        .map(curve -> curve.name() + " " + Arrays.toString(curve.x()))
                        .toList());
        assertTrue(Files.readString(home.resolve("out/report.html")).contains("\"id\":\"" + first.id() + "\""));
    }

    @Test
    void anAssertionAboutAnUnknownGroupIsRefusedBeforeTheRun() throws IOException {
        String err = run(
                        GAME + GROUPS
                                + "assert: |\n  cost.k-random.hom > 0\n  bits.home > 0\n  links-in.k-random > 0\n",
                        "out")
                .expect(2)
                .err();
        assertTrue(err.contains("there is no group 'hom'; the run has adopters, home, others"), err);
        assertTrue(
                err.contains("a group has no result bits") && err.contains("only a group has the result links-in"),
                err);
    }

    @Test
    void aGroupRunsAScriptOrAJavaFileAndAnEditRunsItAgain() throws IOException {
        Programs.assumeInstalled("python3");
        study.allowed().write("Closest.java", OwnFiles.CLOSEST);
        study.write("closest.py", "def choose(problem):\n    return problem.nearest()[:problem.k]\n");
        String scenario = """
            peers: 12
            k: 3
            seeds: 1
            policies: [best-response]
            game: {epochs: 4}
            groups: {a: {count: 5, policy: k-closest}, home: {count: 2, accepts-links: false}}
            """;
        List<List<ResultRows.FinalLink>> links = new ArrayList<>();
        for (String policy : List.of("k-closest", "Closest.java", "closest.py")) {
            run(scenario.replace("k-closest", policy), "out").expect(0);
            links.add(ResultFolder.open(home.resolve("out")).finalLinks(treatment -> true, seed -> true));
        }
        assertEquals(1, links.stream().distinct().count());
        study.write("closest.py", "def choose(problem):\n    return problem.nearest()[-problem.k:]\n");
        Run.egoist("allow", path("out")).expect(0);
        Run.egoist("verify", path("out")).expect(0);
        run(scenario.replace("k-closest", "closest.py"), "out").expect(0);
        assertFalse(links.contains(ResultFolder.open(home.resolve("out")).finalLinks(treatment -> true, seed -> true)));
    }
}
