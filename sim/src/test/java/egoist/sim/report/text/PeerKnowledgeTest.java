package egoist.sim.report.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.protocol.policy.Reads;
import egoist.protocol.policy.Reads.Input;
import egoist.protocol.policy.WiringPolicies;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.PolicyRuns.Kind;
import egoist.sim.policy.Knowledge;
import egoist.sim.policy.PolicyProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The notes on what policies know, and the advice that goes with them. */
class PeerKnowledgeTest {
    @TempDir
    private Path folder;

    /** Writes a Java policy whose peers choose each other, with the given further members. */
    private PolicyRuns withPolicy(String members) throws IOException {
        PolicyRuns runs = new PolicyRuns(folder);
        runs.write("P.java", """
            import egoist.protocol.overlay.*;
            import egoist.protocol.policy.*;
            import static egoist.protocol.policy.Reads.Input.*;
            public record P() implements WiringPolicy {
                public Wiring choose(WiringProblem problem) {
                    return Wiring.of(java.util.Arrays.stream(problem.linkable())
                            .map(peer -> peer ^ problem.self()).sorted().map(peer -> peer ^ problem.self()).limit(problem.degree()).toArray());
                }
            """ + members + "}");
        return runs;
    }

    @Test
    void theProfileOfEveryBuiltInPolicyAgreesWithItsDeclaration() {
        WiringPolicies.registry().entries().forEach(entry -> {
            Reads reads = entry.create(Map.of()).reads(4);
            Knowledge stated = PolicyProfile.orOwn(entry.name()).knows();
            // These two search for near peers, and never measure all.
            if (reads.isDeclared() && stated != Knowledge.LANDMARKS && !reads.has(Input.VIEW)) {
                assertEquals(Knowledge.of(reads), stated, entry.name());
            }
        });
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PARTIAL_VIEWS | LINKS             | bounded-best-response          | different things with P.java and with bounded-best-response
        PARTIAL_VIEWS | SAMPLE, LANDMARKS | bounded-best-response          | more with bounded-best-response than with P.java
        PARTIAL_VIEWS | LINKS, LANDMARKS  | bounded-best-response          | more with P.java than with bounded-best-response
        GAME          | LINKS             | bounded-best-response          | more with P.java than with bounded-best-response
        GAME          | SAMPLE, UPTIME    | k-closest                      | different things with P.java and with k-closest
        GAME          | COSTS             | perigee-subset, bitcoin        | least with bitcoin
        GAME          | LINKS             | k-closest, bitcoin             | most with P.java, and least with bitcoin
        """)
    void aPolicyKnowsMoreOnlyIfItKnowsAllThatTheOtherKnows(Kind kind, String inputs, String others, String expected)
            throws IOException {
        PolicyRuns runs = withPolicy("public Reads reads(int k) { return Reads.of(" + inputs + "); }");
        runs.run(kind, "P.java, " + others, "peers=8").expect(0);
        assertTrue(runs.manifest().contains("a peer knows " + expected), runs.manifest());
    }

    @Tag("slow")
    @Test
    void adviceForAJavaPolicySpeaksJava() throws IOException {
        PolicyRuns runs = withPolicy("public LinkUse linkUse() { return LinkUse.BOTH_WAYS; }");
        runs.run(Kind.GAME, "P.java", "peers=12", "k=6").expect(0);
        String text = runs.manifest(); // the terminal shortens a long note, but the stored one is whole
        assertTrue(text.contains("skip the peers in problem.observed().inLinks()"), text);
        assertFalse(text.contains("problem.in_links"), text);
        var partial = runs.run(Kind.PARTIAL_VIEWS, "P.java", "peers=8").expect(0);
        text = PolicyRuns.text(partial) + runs.manifest();
        assertTrue(text.contains("override reads() to select the search"), text);
    }
}
