package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import egoist.sim.cli.Run;
import egoist.sim.policy.PolicyProfile;
import egoist.sim.report.Summary;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows;
import egoist.sim.result.ResultColumn;
import egoist.sim.scenario.ScenarioRegistries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests comparisons of policies in which a mistake could easily favour best response. The expected values were
 * computed independently of Egoist.
 */
@Tag("slow")
class FairComparisonsTest {
    private static final Path CASES = Path.of("src/test/resources/comparisons");

    @TempDir
    private Path folder;

    /**
     * The output and result folder of a run.
     *
     * @param text standard output
     */
    private record Result(String text, ResultFolder files) {
        Summary.Row row(String policy) {
            return files.summary().stream()
                    .filter(row -> row.policy().equals(policy))
                    .findFirst()
                    .orElseThrow();
        }

        List<Double> bySeed(String policy, ResultColumn column) {
            return files.runs().stream()
                    .filter(run -> run.treatment().policy().equals(policy))
                    .map(run -> run.value(column))
                    .toList();
        }

        void assertSays(String words) {
            assertTrue(text.replaceAll("\\s+", " ").contains(words), text);
        }
    }

    private Result run(String name, String... settings) throws IOException {
        Path out = Files.createTempDirectory(folder, "run");
        List<String> arguments = new ArrayList<>(
                List.of("run", CASES.resolve(name + ".yaml").toString(), "--details", "--out", out.toString()));
        Stream.of(settings).forEach(setting -> arguments.addAll(List.of("--set", setting)));
        Run run = Run.egoist(arguments.toArray(String[]::new)).expect(ExitCodes.OK);
        return new Result(run.out(), ResultFolder.open(out));
    }

    @Test
    void anOddKGivesEveryPolicyTheSameLinks() throws IOException {
        Result result = run("odd-k-takes-a-link-from-rivals", "k=2..5", "seeds=1");
        for (Summary.Row row : result.files.summary()) {
            assertEquals(50 * row.degree(), row.value(ResultColumn.DIRECTED_LINKS), 4, row.toString());
            assertTrue(row.degree() == 2 || row.ratio().mean() < 2, row.toString());
        }
        result.assertSays("rewired/epoch");
        result.assertSays("links carry traffic both ways only with");
        result.assertSays("close-random: its own link costs to all peers");
    }

    @Test
    void anOddKGivesTheSameLinksWhenMessagesAreSimulated() throws IOException {
        Result result = run(
                "odd-k-takes-a-link-from-rivals",
                "mode=protocol",
                "peers=20",
                "k=5",
                "seeds=1",
                "policies=close-random",
                "duration=5m",
                "warmup=4m");
        assertEquals(100, result.row("close-random").value(ResultColumn.DIRECTED_LINKS), 6);
        result.assertSays("The control traffic of close-random is measured inside Egoist's protocol");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{policy: close-random, close: 0, most-links: 6}", "gossipsub-unscored"})
    void startingLinksRespectTheLimit(String policy) throws IOException {
        Result result = run("odd-k-takes-a-link-from-rivals", "k=4", "policies=[" + policy + "]");
        Map<List<Integer>, Long> inLinks = result.files.finalLinks(treatment -> true, seed -> true).stream()
                .collect(Collectors.groupingBy(
                        link -> List.of(link.seed(), link.link().neighbour()), Collectors.counting()));
        assertEquals(
                4, inLinks.values().stream().mapToLong(Long::longValue).max().orElseThrow());
        assertEquals(
                300, result.files.finalLinks(treatment -> true, seed -> true).size());
    }

    @Test
    void notesNameOnlyThePoliciesThatRan() throws IOException {
        Run run = Run.egoist(
                        "run",
                        CASES.resolve("silent-peers.yaml").toString(),
                        "--out",
                        folder.toString(),
                        "--set",
                        "policies=[k-random, k-closest, close-random]",
                        "--only",
                        "policy!=close-random",
                        "--details")
                .expect(ExitCodes.OK);
        String notes = ResultFolder.open(folder).manifest().path("policy_notes").toString();
        for (String text : List.of(run.out(), notes)) {
            assertTrue(text.contains("a peer knows mo"), text);
            assertFalse(text.contains("close-random") || text.contains("both ways only with"), text);
        }
    }

    @Test
    void aLimitThatLeavesNoRoomIsNamed() throws IOException {
        Result result = run(
                "odd-k-takes-a-link-from-rivals",
                "k=[4, 5]",
                "seeds=1",
                "policies=[{policy: close-random, most-links: 5}]");
        result.assertSays("at k = 5 the limit on links fills every peer of close-random");
        assertFalse(result.text.contains("at k = 4 the limit"), result.text);
    }

    @Test
    void rulesThatCannotActWithTwoLinksAreNamed() throws IOException {
        Result result = run("two-links-leave-no-rule", "k=[4, 8]", "game.epochs=1", "seeds=1");
        result.assertSays(
                "k = 4 is too small for each of perigee-subset, perigee-vanilla, scramble-1-block, scramble-100-blocks to work as designed; set 'k: 6'");
        result.assertSays("scramble-100-blocks: k = 4. A peer that opens 2 links keeps no scored link");
        assertFalse(result.text.contains("k = 8 is too small"), result.text);
        assertTrue(Files.readString(result.files.directory().resolve("report.html"))
                .contains("keeps no scored link"));
    }

    @Test
    void theMeanIsThatOfTheEpochsThatTheScenarioNames() throws IOException {
        Result result = run("early-rest-averages-the-start", "policies=[best-response, x-bot]");
        assertEquals(89.65, result.row("x-bot").cost().mean(), 0.005);
        assertEquals(73.47, result.row("best-response").cost().mean(), 0.005);
    }

    @Test
    void aPolicyThatLearnsPlaysAllEpochs() throws IOException {
        Result result = run("quiet-epoch-ends-a-learner", "seeds=1");
        assertEquals(
                List.of(300.0),
                result.bySeed(
                        "perigee-ucb",
                        ResultColumn.ALL.stream()
                                .filter(column -> column.isCalled("epochs"))
                                .findFirst()
                                .orElseThrow()));
        assertEquals(66.12, result.row("perigee-ucb").cost().mean(), 0.005);
        assertEquals(64.08, result.row("x-bot").cost().mean(), 0.005);
        assertEquals(1, result.row("perigee-ucb").value(ResultColumn.UNCONVERGED));
    }

    @Test
    void aConvergedGameHasNoRewiringsAndACycleIsReported() throws IOException {
        Result result = run("rewired-counts-the-start");
        assertEquals(List.of(19.5, 0.0, 0.0, 0.0), result.bySeed("best-response", ResultColumn.REWIRED));
        assertEquals(List.of(Double.NaN, 6.0, 14.0, 7.0), result.bySeed("best-response", ResultColumn.REST_EPOCH));
        result.assertSays("3 of 4 simulations converged (median: epoch 7), 1 repeats a cycle of 8 epochs");
        result.assertSays("the cost moves by 0.13 %");
    }

    @Test
    void theTableNamesTheWinnerWithinAHundredColumns() throws IOException {
        Result result = run(
                "rewired-counts-the-start",
                "k=2",
                "seeds=10",
                "peers=20",
                "policies=[k-random, k-closest, k-regular, best-response, full-mesh]");
        // A pipe gets further columns after the verdict.
        assertEquals(
                List.of(),
                result.text
                        .lines()
                        .filter(line ->
                                line.matches(".*\\S  +\\S.*") ? line.indexOf("verdict") >= 100 : line.length() > 100)
                        .toList());

        result.assertSays("best: significantly better than every other policy");
        assertEquals(
                0, result.row("k-random").value(ResultColumn.REWIRED), "the ring of the first epoch is no rewiring");
    }

    @Test
    void delayAndDisconnectionAreSeparateFigures() throws IOException {
        Result result = run(
                "churn-cost-hides-the-penalty",
                "penalty=0",
                "compare.by=path-cost",
                "assert=path_cost_mean.best-response + unreachable-share.close-random < path-cost.close-random");
        Summary.Row row = result.row("best-response");
        assertEquals(78.6, row.value(ResultColumn.PATH_COST), 0.2);
        assertEquals(88.6, result.row("close-random").value(ResultColumn.PATH_COST), 0.2);
        assertTrue(row.cost().mean() > result.row("close-random").cost().mean());
        for (ResultRows.Run run : result.files.runs()) {
            double share = run.value(ResultColumn.UNREACHABLE_SHARE);
            double penalties = share * run.value(ResultColumn.PENALTY);
            assertEquals(
                    run.value(ResultColumn.COST), run.value(ResultColumn.PATH_COST) * (1 - share) + penalties, 0.1);
            assertEquals(penalties / run.value(ResultColumn.COST), run.value(ResultColumn.PENALTY_SHARE), 1e-6);
        }

        result.assertSays("The cost includes a penalty of");

        result.assertSays("best-response is best.");
        String out = result.files.directory().toString();
        assertTrue(Run.egoist("compare", out, "--against", "close-random", "--by", "cost")
                .err()
                .contains("includes a penalty"));
        assertTrue(Run.egoist("compare", out, "--against", "close-random").out().contains("better"));
    }

    private static Set<String> links(Result result, String factor) {
        return result.files.finalLinks(treatment -> true, seed -> true).stream()
                .filter(link -> link.treatment().point().values().containsValue(factor))
                .map(link -> link.treatment().policy() + " " + link.peer() + " "
                        + link.link().neighbour())
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"game", "protocol"})
    void falseAnnouncementsChangeNoArrivalTime(String mode) throws IOException {
        Result result = run(
                "perigee-believes-announcements",
                "mode=" + mode,
                "peers=16",
                "seeds=1",
                "game.epochs=5",
                "duration=4m",
                "warmup=3m",
                "policies=[perigee-subset, perigee-ucb, scramble, gossipsub]");
        assertTrue(links(result, "1").size() > 200);
        assertEquals(links(result, "1"), links(result, "0.1"));
    }

    @Test
    void aPeerThatRelaysNothingDeliversNothing() throws IOException {
        String[] settings = {"seeds=1", "policies=perigee-subset", "game.epochs=5"};
        Result relaying = run("perigee-believes-announcements", settings);
        Result silent = run(
                "perigee-believes-announcements", settings[0], settings[1], settings[2], "misbehaviour.relay=false");
        assertNotEquals(links(relaying, "1"), links(silent, "1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode=game", "mode=protocol"})
    void theMeasurePathCostAgreesWithTheColumnWhenPeersRelayNothing(String mode) throws IOException {
        Result result = run("silent-peers", mode);
        Summary.Row row = result.row("k-regular");
        assertTrue(row.value(ResultColumn.UNREACHABLE_SHARE) > 0);
        double measure = Files.readAllLines(result.files.directory().resolve("measures.csv")).stream()
                .filter(line -> line.contains(",path-cost,mean,"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(',') + 1)))
                .findFirst()
                .orElseThrow();
        assertEquals(row.value(ResultColumn.PATH_COST), measure, 0.001);
        assertPathsEndWhereThePairsDo(result);
    }

    @Test
    void pathsDoNotLeadThroughAGroupThatDoesNotRelay() throws IOException {
        assertPathsEndWhereThePairsDo(run(
                "silent-peers",
                "misbehaviour={share: 0}",
                "groups={leaves: {share: 0.25, misbehaviour: {relay: false, cost-factor: 1}}}"));
    }

    private static void assertPathsEndWhereThePairsDo(Result result) throws IOException {
        double connected = 1 - result.row("k-regular").value(ResultColumn.UNREACHABLE_SHARE);
        List<String> rows = Files.readAllLines(result.files.directory().resolve("paths.csv"));
        assertTrue(connected < 0.95 && rows.size() > 20, connected + " " + rows);
        for (String row : rows.subList(1, rows.size())) {
            String[] fields = row.split(",", -1);
            assertEquals(Double.parseDouble(fields[5]) > connected, fields[6].isEmpty(), row);
        }
    }

    @Test
    void peersKeepTheirLimitFromTheFirstLinksOn() throws IOException {
        Result result = run(
                "silent-peers",
                "mode=protocol",
                "peers=24",
                "k=4",
                "misbehaviour={share: 0}",
                "duration=40s",
                "warmup=20s",
                "sample=10s",
                "policies=[{policy: bounded-best-response, most-links: 5}, {policy: bounded-best-response, most-links: 4, as: full},"
                        + " {policy: bitcoin, most-links: 5}, {policy: close-random, in-links: 1.5}]");
        List<String> largest = Files.readAllLines(result.files.directory().resolve("measures.csv")).stream()
                .filter(line -> line.contains(",in-degree,max,"))
                .map(line -> line.substring(line.lastIndexOf(',') + 1))
                .toList();
        assertEquals(List.of("5", "5"), largest.subList(0, 2));
        // The other two policies have the ring, whose links a full peer accepts.
        Map<String, Long> inLinks = Files.readAllLines(result.files.directory().resolve("wirings.csv")).stream()
                .map(line -> line.split(",", -1))
                .filter(link -> link[6].equals("0"))
                .collect(Collectors.groupingBy(link -> link[0] + " to " + link[4], Collectors.counting()));
        assertEquals(3, Collections.max(inLinks.values()), inLinks.toString());
        assertEquals(0, result.row("bounded-best-response").value(ResultColumn.UNREACHABLE_SHARE));
        result.assertSays("peers of full can have 5 links");
        assertFalse(result.text.contains("peers of bitcoin can"), result.text);
        assertFalse(result.text.contains("peers of bounded-best-response can"), result.text);
    }

    @Test
    void theShortRingIsBuiltFromAllDelays() throws IOException {
        Result result = run("rings-miss-the-short-ring");
        assertEquals(68.86, result.row("nearest-and-random-ring").cost().mean(), 0.005);
        assertEquals(68.86, result.row("short-random-rings").cost().mean(), 3, "the random ring is another one");
        assertEquals(0, result.row("short-random-rings").value(ResultColumn.UNCONVERGED));
    }

    /**
     * The expected value comes from the JavaScript implementation of GossipSub, which without topic scores has a mean
     * path delay of 73.3 +-5.1 ms on this delay matrix.
     */
    @Test
    void gossipSubAsDeployedDoesNotPreferShortLinks() throws IOException {
        Result unscored = run("gossipsub-is-a-tuned-variant", "policies=gossipsub-unscored");
        assertEquals(73.3, unscored.row("gossipsub-unscored").cost().mean(), 5.1);
        run("gossipsub-is-a-tuned-variant", "seeds=1", "game={epochs: 1}")
                .assertSays("gossipsub is a tuned GossipSub with scores (threshold 0.1)");
    }

    @Test
    void everyPolicyStatesItsSourceKnowledgeAndDifferences() {
        for (String name : ScenarioRegistries.standard().policies().names()) {
            assertTrue(PolicyProfile.of(name).isPresent(), name + " needs an entry in PolicyProfile");
        }
        String text = Run.egoist("list", "policies", "short-random-rings")
                .expect(ExitCodes.OK)
                .out();
        assertTrue(
                text.contains("the baseline of DGRO") && text.contains("all pairs") && text.contains("DGRO itself"),
                text);
    }
}
