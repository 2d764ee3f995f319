package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Tests policies in Python, and programs that implement the program protocol directly. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("slow")
class OwnScriptsTest {
    private static final String CLOSEST = "def choose(problem):\n    return problem.nearest()[:problem.k]\n";

    @TempDir
    private Path temporary;

    private OwnFiles own;

    @BeforeAll
    static void needsPython() {
        Programs.assumeInstalled("python3");
    }

    @BeforeEach
    void begin() throws IOException {
        own = new OwnFiles(temporary).allowed();
    }

    @AfterEach
    void end() {
        own.close();
    }

    private Run run(String policies, String... more) throws IOException {
        own.write("small.yaml", "peers: 12\nk: 2\nseeds: 2\npolicies: [" + policies + "]\n");
        return own.egoist(
                "run",
                "small.yaml",
                Stream.concat(Stream.of("--out", results().toString()), Stream.of(more))
                        .toArray(String[]::new));
    }

    private Path results() {
        return own.folder.resolve("results");
    }

    private List<String> lines(String policy) throws IOException {
        return OwnFiles.lines(results().resolve("runs.csv"), policy);
    }

    @Test
    void theBuiltInRulesInPythonGiveTheSameBytes() throws IOException {
        own.write("closest.py", CLOSEST);
        own.write("engine.py", "ring = False\ndef choose(problem):\n    return problem.best_response()\n");
        // This script caches its decisions by peer id, which is correct only because each simulation loads it anew, in
        // one process.
        own.write("table.py", """
            known = {}
            def choose(problem):
                return known.setdefault(problem.self, problem.nearest()[:problem.k])
            """);
        List<String[]> modes = List.of(
                new String[] {"--set", "metric=delay,load,bandwidth", "-j", "2"},
                new String[] {"--set", "mode=protocol", "--set", "duration=2m", "--set", "warmup=1m", "-j", "2"});
        for (String[] mode : modes) {
            boolean game = mode[1].startsWith("metric");
            run("best-response, k-closest, closest.py, engine.py" + (game ? ", table.py" : ""), mode)
                    .expect(0);
            assertEquals(game ? 6 : 2, lines("k-closest").size());
            assertEquals(lines("k-closest"), lines("closest.py"));
            assertEquals(lines("best-response"), lines("engine.py"));
            if (game) {
                // Delays are constant, so a cached decision equals a new one.
                assertEquals(lines("k-closest").subList(0, 2), lines("table.py").subList(0, 2));
            }
        }
    }

    @Test
    void randomnessAndMemoryAreTheSameOnAnyNumberOfThreads() throws IOException {
        own.write("memory.py", """
            import random
            def choose(problem, lots=1):
                near = [p for p in problem.nearest() if p not in (problem.memory or [])]
                sure = near[:problem.k - lots]
                drawn = random.sample(near[len(sure):], min(problem.k - len(sure), len(near) - len(sure)))
                rest = [p for p in problem.nearest() if p not in sure + drawn]
                return (sure + drawn + rest)[:problem.k], drawn
            """);
        String[] churn = {
            "--set", "mode=protocol", "--set", "duration=6m", "--set", "warmup=2m", "--set", "churn={model: pareto}"
        };
        run(
                        "k-closest, memory.py",
                        Stream.concat(Stream.of("-j", "1"), Stream.of(churn)).toArray(String[]::new))
                .expect(0);
        List<String> once = lines("memory.py");
        assertNotEquals(lines("k-closest"), once);
        run(
                        "memory.py",
                        Stream.concat(Stream.of("-j", "4", "--force"), Stream.of(churn))
                                .toArray(String[]::new))
                .expect(0);
        assertEquals(once, lines("memory.py"));
    }

    @Test
    void dataThatAScriptReadsCountLikeTheScript() throws IOException {
        own.write("skip.txt", "0");
        own.write("data.py", """
            import pathlib, statistics
            skip = int(pathlib.Path("skip.txt").read_text())
            def choose(problem):
                return problem.nearest()[skip:skip + problem.k]
            """);
        run("k-closest, data.py").expect(0);
        assertEquals(lines("k-closest"), lines("data.py"));
        own.write("skip.txt", "3");
        String said = run("k-closest, data.py").expect(0).err();
        assertTrue(said.contains("2 of 4 simulations are already finished") && !said.contains("a change of"), said);
        assertNotEquals(lines("k-closest"), lines("data.py"));
    }

    @Test
    void filesReadTooLateForTheKeyAreReported() throws IOException {
        own.write("skip.txt", "0");
        own.write("helper.py", "skip = 0");
        own.write("late.py", """
            def choose(problem):
                import fractions
                helper = __import__("helper")
                return problem.nearest()[helper.skip + int(open("skip.txt").read()):][:problem.k]
            """);
        run("late.py").expect(0);
        String said = Files.readString(results().resolve("late.py.log"));
        assertTrue(said.contains("skip.txt does not re-run finished simulations"), said);
        assertTrue(
                said.contains("helper.py does not re-run finished simulations") && !said.contains("fractions"), said);
    }

    /** Each program fails in a different way, in a separate simulation, and leaves no process behind. */
    @Test
    void eachFailureEndsTheSimulationWithAMessage() throws IOException {
        Map<String, String> expected = new LinkedHashMap<>();
        python(expected, "zero", "1 / 0", "zero.py line 2: ZeroDivisionError: division by zero (peer ");
        python(
                expected,
                "self",
                "return [problem.self]",
                ", the peer itself, is not a peer that it may link to (peer ");
        python(expected, "nothing", "pass", "nothing.py: TypeError: choose returned nothing");
        python(
                expected,
                "few",
                "return []" + " if problem.k > 9 else problem.nearest()[:9]",
                "at most 2 links are allowed");
        python(expected, "exit", "import os; os._exit(7)", "exit.py ended with code 7 instead of answering (peer ");
        python(expected, "leave", "raise SystemExit(3)", "leave.py line 2: the script called exit: 3");
        python(expected, "writes", "problem.k = 3", "writes.py line 2: TypeError: a problem can only be read");
        python(
                expected,
                "own-state",
                "choose.calls = getattr(choose, 'calls', 0) + 1; return problem.nearest()[choose.calls % 2:][:2]",
                "made two different decisions for one problem");
        python(expected, "endless", "while True: pass", "endless.py gave no answer within 2 s (peer ");
        bare(expected, "text", "echo closest", "text answered with invalid JSON: closest");
        bare(
                expected,
                "early",
                "echo '{\"turn\":99,\"links\":[]}'; echo '{\"turn\":98}'",
                "early answered turn 99 when");
        bare(expected, "silent", ":", "silent gave no answer within 2 s");
        bare(expected, "long", "yes a | tr -d '\\n'", "long answered more than 1 MiB in one line: aaa");
        bare(expected, "wrong", "echo '{\"turn\":1,\"links\":\"all\"}'", "wrong answered without a list of peers");
        List<String> policies = new ArrayList<>();
        for (String name : expected.keySet()) {
            boolean waits = expected.get(name).contains("within 2 s");
            policies.add(waits ? "{policy: " + name + ", decision-timeout: 2s}" : name);
        }
        Run run = run("k-closest, " + String.join(", ", policies), "--set", "seeds=1");
        run.expect(4);
        expected.forEach((name, sentence) -> assertTrue(run.err().contains(sentence), name + ": " + run.err()));
        List<String> left = ProcessHandle.current()
                .descendants()
                .filter(ProcessHandle::isAlive)
                .map(process -> String.join(" ", process.info().arguments().orElse(new String[0])))
                .filter(command -> command.contains("endless.py") || command.contains("silent"))
                .toList();
        assertEquals(List.of(), left);
    }

    private void python(Map<String, String> expected, String name, String body, String sentence) throws IOException {
        own.write(name + ".py", "def choose(problem):\n    " + body + "\n");
        expected.put(name + ".py", sentence);
    }

    /** Adds a program that completes the handshake and then gives the same answer to every request. */
    private void bare(Map<String, String> expected, String name, String answer, String sentence) throws IOException {
        program(name, "{\"turn\":0,\"egoist\":1,\"parameters\":[]}", answer);
        expected.put("./" + name, sentence);
    }

    private void program(String name, String hello, String answer) throws IOException {
        Path file = own.write(
                name, "#!/bin/sh\nread line\necho '" + hello + "'\nwhile read line; do\n" + answer + "\ndone\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Runs a program without the Python driver, with one process for each of two threads. */
    @Test
    void everyProcessGetsAHandshake() throws IOException {
        Path file = own.write("bare", """
            #!/usr/bin/env python3
            import json, sys
            assert "egoist" in json.loads(sys.stdin.readline())
            print('{"turn":0,"egoist":1,"parameters":[]}', flush=True)
            for line in sys.stdin:
                asked = json.loads(line)
                costs = asked["costs"]
                near = sorted((p for p in range(12) if costs[p] is not None), key=lambda p: costs[p])
                print(json.dumps({"turn": asked["turn"], "links": near[:2]}), flush=True)
            """);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        run("k-closest, ./bare", "-j", "2", "--set", "seeds=4").expect(0);
        assertEquals(lines("k-closest"), lines("bare"));
    }

    @Test
    void anotherProtocolVersionIsRefused() throws IOException {
        program("later", "{\"turn\":0,\"egoist\":2}", ":");
        Run later = run("./later").expect(2);
        assertTrue(
                later.err()
                                .contains(
                                        "E024 policies: later uses version 2 of the program protocol, but this Egoist uses version 1")
                        || later.err()
                                .contains(
                                        "later uses version 2 of the program protocol, but this Egoist uses version 1"),
                later.err());
        own.write("plain", "no program");
        assertTrue(run("./plain").expect(2).err().contains("plain is not executable"));
    }

    @Test
    void editingAnImportedModuleRerunsTheSimulations() throws IOException {
        own.write("order.py", "def first(problem):\n    return problem.nearest()[:problem.k]\n");
        own.write("closest.py", "import order\ndef choose(problem):\n    return order.first(problem)\n");
        run("k-closest, closest.py").expect(0);
        assertEquals(lines("k-closest"), lines("closest.py"));
        own.write("order.py", "def first(problem):\n    return problem.nearest()[-problem.k:]\n");
        Run edited = run("k-closest, closest.py").expect(0);
        assertTrue(edited.err().contains("2 of 4 simulations are already finished"), edited.err());
        assertNotEquals(lines("k-closest"), lines("closest.py"));
        own.write("order.py", "");
        assertTrue(Run.egoist("verify", results().toString()).expect(0).out().contains("its copy"));
    }

    @Test
    void aPolicyIsWrittenListedCheckedAndCompared() throws IOException {
        own.close();
        own = new OwnFiles(temporary.resolve("new"));
        String file = own.folder.resolve("my-policy.py").toString();
        Run.egoist("init", file).expect(0);
        assertTrue(Run.egoist("init", file).expect(2).err().contains("already exists"));
        assertTrue(Run.egoist("list", "policies", file)
                .expect(0)
                .out()
                .contains("number of random links (a whole number from 0 to 64, default 1)"));
        assertTrue(Run.egoist("check", file).expect(0).out().contains("1,000 peers: "));
        String java = own.folder.resolve("MyPolicy.java").toString();
        Run.egoist("init", java).expect(0);
        assertTrue(Run.egoist("list", "policies", java)
                .expect(0)
                .out()
                .contains("number of random links (a whole number, default 1)"));
        run("best-response, my-policy.py, {policy: my-policy.py, lots: 2, as: two lots}, MyPolicy.java")
                .expect(0);
        assertEquals(2, lines("my-policy.py").size());
        assertNotEquals(lines("my-policy.py"), lines("two lots"));
        assertTrue(run("{policy: my-policy.py, lots: 65}")
                .expect(2)
                .err()
                .contains("policies[0].lots: must be a whole number from 0 to 64, not 65"));
    }

    @Test
    void aTerminalGetsNoTableIfAllSimulationsFail() throws IOException {
        own.write("broken.py", "def choose(problem):\n    return problem.neerest()\n");
        own.write("small.yaml", "peers: 12\nk: 2\nseeds: 1\npolicies: [broken.py]\n");
        String screen = Run.inTerminal(
                        80, "run", own.folder.resolve("small.yaml").toString(), "--out=" + results())
                .expect(2)
                .out();
        assertTrue(screen.contains("no attribute 'neerest'") && !screen.contains("is better)"), screen);
    }

    @Test
    void theSameErrorInEverySimulationIsReportedOnce() throws IOException {
        own.write("broken.py", "def choose(problem):\n    return problem.neerest()\n");
        Run run = run("k-closest, broken.py, {policy: broken.py, as: again}", "-j", "2", "--allow-programs")
                .expect(4);
        assertEquals(2, run.err().split("no attribute 'neerest'", -1).length - 1, run.err());
        assertTrue(run.err().contains("3 more failed in the same way: broken.py line 2: AttributeError"), run.err());
        assertTrue(run.err().contains(" --allow-programs --only policy=broken.py"), run.err());
    }

    @Test
    void whatAScriptPrintsIsForItsAuthor() throws IOException {
        own.write(
                "loud.py",
                "def choose(problem):\n    print('peer', problem.self)\n    return problem.nearest()[:problem.k]\n");
        run("k-closest, loud.py").expect(0);
        assertEquals(lines("k-closest"), lines("loud.py"));
        List<String> log = Files.readAllLines(results().resolve("loud.py.log"));
        assertTrue(log.contains("peer 3"));
        assertTrue(log.stream().filter("peer 11"::equals).count() >= 2 * 40, "the last decisions are missing");
    }

    @Test
    void aLogLastsAsLongAsTheSimulationsThatWroteIt() throws IOException {
        String loud = CLOSEST.replace("    return", "    print('decided')\n    return");
        String policies = "k-closest, loud.py";
        Path log = results().resolve("loud.py.log");
        own.write("loud.py", loud);
        run(policies, "--only", "policy=loud.py").expect(0);
        Files.writeString(log, "first run\n", StandardOpenOption.APPEND);
        run(policies, "--only", "policy=k-closest", "--force").expect(0);
        run(policies).expect(0);
        run(policies, "--set", "seeds=3").expect(0);
        assertTrue(Files.readString(log).contains("decided\nfirst run\ndecided"), "reused and added cells");
        run(policies, "--force").expect(0);
        assertEquals(
                List.of("decided"), Files.readAllLines(log).stream().distinct().toList());

        own.write("loud.py", loud.replace("decided", "corrected"));
        run(policies).expect(0);
        assertEquals(
                List.of("corrected"),
                Files.readAllLines(log).stream().distinct().toList());
        run("k-closest").expect(0);
        assertTrue(Files.notExists(log));
    }
}
