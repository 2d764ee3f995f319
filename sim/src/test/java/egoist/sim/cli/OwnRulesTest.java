package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests users' forwarding rules in scenarios. */
class OwnRulesTest {
    private static final String FLOOD = "def forward(message):\n    return message.others()\n";
    private static final String GAME = "applications: [{application: propagation, forwarding: %s}]";
    private static final String PROTOCOL =
            "mode: protocol\nduration: 30s\nwarmup: 20s\nsample: 5s\nprotocol: {epoch: 5s}\nmessages: {rate: 1, deadline: 5s, forwarding: %s}";

    @TempDir
    private Path temporary;

    private OwnFiles own;

    @BeforeEach
    void begin() throws IOException {
        Programs.assumeInstalled("python3");
        own = new OwnFiles(temporary).allowed();
    }

    @AfterEach
    void end() {
        own.close();
    }

    private Run run(String block, String rule) throws IOException {
        own.write("small.yaml", "peers: 10\nk: 3\nseeds: 1\npolicies: [best-response]\n" + block.formatted(rule));
        return own.egoist(
                "run", "small.yaml", "--out", own.folder.resolve("results").toString());
    }

    private String measures(String block, String rule) throws IOException {
        run(block, rule).expect(0);
        return Files.readString(own.folder.resolve("results/measures.csv"));
    }

    @Test
    void floodingInPythonEqualsTheBuiltInRuleAndAnEditRunsTheCellsAgain() throws IOException {
        for (String block : new String[] {GAME, PROTOCOL}) {
            own.write("mine.py", FLOOD);
            String flooded = measures(block, "flood");
            assertEquals(flooded, measures(block, "mine.py"));
            own.write("mine.py", "def forward(message):\n    return [], message.others()\n");
            assertNotEquals(flooded, measures(block, "mine.py"));
        }
    }

    @Test
    void aRuleGetsItsParametersAndTheLinksThatItAsksFor() throws IOException {
        own.write("mine.py", """
            needs_overlay = True
            mesh_degree = 1
            def forward(message, word="no"):
                assert word == "yes" and len(message.links) == 10
                assert dict(message.links[message.self]) == dict(message.costs)
                assert message.mesh and message.mesh <= set(message.costs)
                assert (message.sender is None) == (message.self == message.source)
                return message.others()
            """);
        run(GAME, "{rule: mine.py, word: 'yes'}").expect(0);
    }

    @Test
    void mistakesNameTheFileAndTheCause() throws IOException {
        own.write("mine.py", "def forward(message):\n    return [message.self]\n");
        assertSays(run(GAME, "mine.py"), "mine.py: peer", "is not one of its partners");
        own.write("mine.py", "def forward(message):\n    return 1 / 0\n");
        assertSays(run(PROTOCOL, "mine.py"), "mine.py line 2: ZeroDivisionError");
        own.write("mine.py", "def choose(problem):\n    return []\n");
        assertSays(run(GAME, "mine.py"), "there is no function forward(message)");
        own.write(
                "mine.py",
                "seen = []\ndef forward(message):\n    seen.append(1)\n    return message.others()[:len(seen) % 2]\n");
        assertSays(run(GAME, "mine.py"), "gave two answers to one problem");
    }

    private static void assertSays(Run run, String... parts) {
        assertNotEquals(0, run.code());
        for (String part : parts) {
            assertTrue((run.out() + run.err()).contains(part), run.out() + run.err());
        }
    }

    @Test
    void theTemplatesPassTheirTrialAndRun() throws IOException {
        for (String file : new String[] {"my-rule.py", "Near.java"}) {
            own.egoist("init", file, "--rule").expect(0);
            own.egoist("check", file, "--rule").expect(0);
            run(GAME, "{rule: " + file + ", near: 1}").expect(0);
        }
    }
}
