package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.PolicyRuns.Kind;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A user's policy gets the inputs that it declares and no others, and decides about its in-links. */
@Tag("slow")
class DeclaredPoliciesTest {
    /** Keeps its links, and fills up with the nearest peers. */
    private static final String KEEPER = """
        both_ways = True
        ring = False
        def choose(problem):
            return list(dict.fromkeys([p for p in problem.current if p in problem.costs] + problem.nearest()))[:problem.k]
        """;

    private static final String RANDOM = """
        import random
        both_ways = True
        ring = False
        def choose(problem):
            return list(dict.fromkeys([*problem.current, *random.sample(problem.candidates, len(problem.candidates))]))[:problem.k]
        """;

    private PolicyRuns runs;

    @BeforeEach
    void needPython(@TempDir Path folder) {
        Programs.assumeInstalled("python3");
        runs = new PolicyRuns(folder);
    }

    /** The script checks its inputs against each other, and its final links show that it saw the groups and the ages. */
    @ParameterizedTest
    @EnumSource
    void theInputsAgreeWithWhatHappened(Kind kind) throws IOException {
        runs.write("p.py", """
            import random
            reads = ["in_links", "partner_costs", "time", "link_ages", "known_for", "keys", "groups"]
            both_ways = True
            ring = False
            def choose(problem):
                now = problem.time
                assert len({problem.keys[p] for p in problem.members}) == len(problem.members)
                assert set(problem.in_links) <= set(problem.link_ages)
                assert all(0 <= age <= now for age in [*problem.link_ages.values(), *problem.known_for.values()])
                assert all(cost > 0 for cost in problem.partner_costs.values())
                old = [p for p in problem.current if problem.link_ages.get(p, 0) > 50 and problem.known_for[p] > 50]
                # Only the peers of the group are targets, and after a minute a peer keeps a single link.
                targets = [p for p in problem.candidates if problem.groups[p] == "low" and p not in problem.in_links]
                if old or problem.memory:
                    return problem.current[:1], True
                return list(dict.fromkeys([*problem.current, *random.sample(targets, len(targets))]))[:problem.k]
            """);
        runs.run(kind, "p.py", "groups={low: {names: [0, 1, 2, 3, 4, 5, 6, 7]}}", "penalty=1000")
                .expect(0);
        List<List<Integer>> links = runs.links("p.py");
        assertTrue(links.stream().allMatch(link -> link.get(1) < 8), links.toString());
        assertTrue(links.size() >= 16 && links.size() <= 26, links.toString());
    }

    @Test
    void anUndeclaredInputIsAnErrorThatSaysWhatToDeclare() throws IOException {
        for (String[] each : new String[][] {
            {"[]", "problem.nearest()", "add \"costs\" to the script's reads"},
            {"['costs']", "problem.best_response()", "add \"links\" to the script's reads"},
            {"['in_link']", "[]", "did you mean 'in_links'?"},
            {"['nearest']", "[]", "'nearest' needs a count"}
        }) {
            runs.write(
                    "p.py", "reads = " + each[0] + "\ndef choose(problem):\n    return " + each[1] + "[:problem.k]\n");
            Run run = runs.run(Kind.GAME, "p.py");
            assertTrue(run.code() != 0 && PolicyRuns.text(run).contains(each[2]), PolicyRuns.text(run));
        }
        runs.write("P.java", """
            import egoist.protocol.overlay.*;
            import egoist.protocol.policy.*;
            public record P() implements WiringPolicy {
                public Reads reads(int degree) { return Reads.of(Reads.Input.COSTS); }
                public Wiring choose(WiringProblem problem) { return new BestResponse().choose(problem); }
            }
            """);
        String text = PolicyRuns.text(runs.run(Kind.GAME, "P.java"));
        assertTrue(text.contains("P.java line 5") && text.contains("Reads.Input.LINKS"), text);
    }

    @Test
    void anOlderScriptMayUseTheNewNamesForItsOwnEnds() throws IOException {
        runs.write(
                "p.py",
                "reads = []\ndef accept(peer):\n    return not reads\n"
                        + KEEPER.replace("if p in", "if accept(p) and p in"));
        runs.run(Kind.GAME, "p.py").expect(0);
        assertEquals(48, runs.links("p.py").size());
    }

    @ParameterizedTest
    @EnumSource(names = {"GAME", "FULL_VIEWS"})
    void aPolicyThatKeepsItsLinksChoosesTheFirstOrTheAnswerSaysSo(Kind kind) throws IOException {
        runs.write("old.py", KEEPER);
        runs.write("new.py", "reads = ['costs']\n" + KEEPER);
        String text = PolicyRuns.text(runs.run(kind, "old.py, new.py").expect(0));
        assertTrue(text.contains("in runs of old.py, your policy never replaced a link"), text);
        assertFalse(text.contains("in runs of new.py"), text);
        assertTrue(meanLinkCost("new.py") < 0.6 * meanLinkCost("old.py"));
    }

    private double meanLinkCost(String policy) throws IOException {
        return runs.rows("wirings.csv").stream()
                .filter(row -> row.get("policy").equals(policy))
                .mapToDouble(row -> Double.parseDouble(row.get("link_cost")))
                .average()
                .orElseThrow();
    }

    @Test
    void theDeclarationSelectsTheSearchWithPartialViews() throws IOException {
        runs.write("old.py", RANDOM);
        runs.write("new.py", "reads = []\n" + RANDOM);
        String text = PolicyRuns.text(
                runs.run(Kind.PARTIAL_VIEWS, "old.py, new.py, bitcoin").expect(0));
        assertTrue(text.contains("old.py does not declare what it reads"), text);
        assertTrue(runs.manifest().contains("bitcoin, new.py: a random sample of the members"), text);
        double traffic = runs.summary("bitcoin", "control_bits_per_s");
        assertEquals(1, runs.summary("new.py", "control_bits_per_s") / traffic, 0.1);
        assertTrue(runs.summary("old.py", "control_bits_per_s") > 2 * traffic);
    }

    @Test
    void aLargeGameGivesADeclaredPolicyOnlyAFewCandidates() throws IOException {
        runs.write(
                "p.py",
                "reads = {'nearest': 1, 'firsts': 20}\n"
                        + RANDOM.replace("    return", "    assert len(problem.candidates) < 12\n    return"));
        runs.run(Kind.LARGE_GAME, "p.py", "peers=201").expect(0);
    }

    @ParameterizedTest
    @EnumSource
    void aPolicyRefusesPeers(Kind kind) throws IOException {
        runs.write("p.py", "reads = ['groups']\n" + RANDOM + """
            def accept(problem, peer):
                return problem.groups[problem.self] != problem.groups[peer]
            """);
        runs.run(kind, "p.py", "groups={odd: {names: [1, 3, 5, 7, 9, 11, 13, 15, 17, 19, 21, 23]}}")
                .expect(0);
        List<List<Integer>> links = runs.links("p.py");
        assertTrue(
                links.size() > 42 && links.stream().allMatch(link -> (link.get(0) + link.get(1)) % 2 == 1),
                links.toString());
    }

    /** All peers want peer 0, which has room for three. Only by closing in-links can it end with the three highest. */
    @ParameterizedTest
    @EnumSource(names = {"GAME", "FULL_VIEWS", "PARTIAL_VIEWS"})
    void aFullPeerClosesInLinksToMakeRoom(Kind kind) throws IOException {
        runs.write("p.py", """
            reads = ["groups", "in_links"]
            both_ways = True
            ring = False
            def number(problem, peer):
                return int(problem.groups[peer][1:])
            def choose(problem):
                me = number(problem, problem.self)
                return sorted(problem.candidates, key=lambda p: (number(problem, p) != 0, (number(problem, p) - me) % 24))[:problem.k]
            def accept(problem, peer):
                return problem.room > 0 or [min([peer, *problem.in_links], key=lambda p: number(problem, p))]
            """);
        String groups = IntStream.range(0, 12)
                .mapToObj(peer -> "g" + peer + ": {names: [" + peer + "]}")
                .collect(Collectors.joining(", ", "groups={", "}"));
        runs.run(kind, "{policy: p.py, most-links: 5}", "peers=12", groups).expect(0);
        assertEquals(
                List.of(9, 10, 11),
                runs.links("p.py").stream()
                        .filter(link -> link.get(1) == 0)
                        .map(link -> link.get(0))
                        .sorted()
                        .toList());
        assertEquals(3, runs.mostInLinks("p.py"));
    }

    @Test
    void aRefusedLinkOfTheRingDoesNotBecomeThePolicysOwn() throws IOException {
        runs.write("p.py", """
            reads = []
            def choose(problem):
                return sorted(problem.candidates, key=lambda p: (p - problem.self) % 24)[:1]
            def accept(problem, peer):
                return False
            """);
        runs.run(Kind.GAME, "p.py").expect(0);
        assertEquals(
                Collections.nCopies(24, "1"),
                runs.rows("wirings.csv").stream().map(row -> row.get("donated")).toList());
    }

    @Test
    void aPolicyThatReadsGroupsIsRefusedBeforeRealNodesStart() throws IOException {
        runs.write("p.py", "reads = ['groups']\n" + RANDOM);
        String text =
                PolicyRuns.text(runs.run(Kind.FULL_VIEWS, "p.py", "mode=live").expect(2));
        assertTrue(text.contains("E128") && text.contains("groups exist only in simulations"), text);
    }

    @Test
    void aPolicyWithoutLinksIsNamedAsHavingFewer() throws IOException {
        runs.write("p.py", "reads = []\nring = False\ndef choose(problem):\n    return []\n");
        String text =
                PolicyRuns.text(runs.run(Kind.GAME, "p.py, k-random, direct").expect(0));
        assertTrue(text.contains("over 5 % fewer links with p.py than"), text);
    }

    @Test
    void aLinkThatIsStillOpeningHasAnAge() throws IOException {
        runs.write("p.py", """
            reads = ["link_ages"]
            def choose(problem):
                kept = sorted(problem.current, key=problem.link_ages.__getitem__)
                return list(dict.fromkeys([*kept, *problem.candidates]))[:problem.k]
            """);
        runs.run(Kind.FULL_VIEWS, "p.py").expect(0);
    }

    @Test
    void declarationsThatEgoistWouldMisreadGetWarnings() throws IOException {
        runs.write(
                "p.py",
                RANDOM + "reads = []\nring = 'false'\nmost_links = 4\ndef accepts(problem, peer):\n    return False\n");
        String text = PolicyRuns.text(runs.run(Kind.GAME, "p.py").expect(0));
        for (String warning :
                List.of("sets 'ring' to a text", "'most-links' in the policy's entry", "did you mean 'accept'?")) {
            assertTrue(text.contains(warning), text);
        }
    }

    @Test
    void aGameCountsEveryInLinkOfOneWayLinks() throws IOException {
        runs.run(Kind.GAME, "{policy: k-closest, in-links: 1.25, ring: false}").expect(0);
        assertEquals(5, runs.mostInLinks("k-closest"));
    }
}
