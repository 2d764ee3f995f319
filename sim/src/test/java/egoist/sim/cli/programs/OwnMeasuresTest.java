package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.Run;
import egoist.sim.history.HistoryRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's measure is as good as a built-in one. */
@Tag("scripts")
class OwnMeasuresTest {
    private static final String SCENARIO = """
        peers: 12
        k: 2
        seeds: 3
        policies: [k-random, best-response]
        game: {epochs: 3, start: joins}
        history: true
        """;

    private static final String PYTHON = """
        unit = {"length": "ms"}
        better = {"length": "more"}

        def measure(history, factor=1):
            links = history.links(history.end)
            return {
                "length": factor * sum(history.cost(a, b, history.end) for a, b in links),
                "open": [(time, len(history.links(time))) for time in (180, 0, 30)],
                "reached": sum(map(len, history.neighbours(history.end).values())),
                "closed": sum(event.event == "close" for event in history.events),
                "who": len(history.online(30)) + history.peers[3].k + history.peers[3].key % 1000 + history.warmup,
            }
        """;

    private static final String JAVA = """
        import egoist.protocol.overlay.OverlayEvent;
        import egoist.sim.history.*;
        import java.util.*;

        public record Same() implements Measure {
            public List<Result> measure(History history) {
                double end = history.end();
                double length = 0;
                for (History.Link link : history.links(end)) length += history.cost(link.peer(), link.other(), end);
                Map<Double, Double> open = new HashMap<>();
                for (double time : new double[] {180, 0, 30}) open.put(time, (double) history.links(time).size());
                int closed = 0;
                for (OverlayEvent event : history.events()) closed += event.kind() == OverlayEvent.Kind.CLOSE ? 1 : 0;
                History.Peer peer = history.peers().get(3);
                return List.of(
                        Result.of("length", length).in("ms").withMoreIsBetter(true),
                        Result.of("open", open),
                        Result.of("reached", history.neighbours(end).values().stream().mapToInt(List::size).sum()),
                        Result.of("closed", closed),
                        Result.of("who", history.online(30).length + peer.k() + (peer.key() & (1L << 53) - 1) % 1000 + history.warmup()));
            }
        }
        """;

    @TempDir
    private Path folder;

    private PolicyRuns runs;

    @BeforeEach
    void prepare() throws IOException {
        Programs.assumeInstalled("python3");
        runs = new PolicyRuns(folder);
        runs.write("mine.py", PYTHON);
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private String run(int code, String more, String... options) throws IOException {
        runs.write("s.yaml", SCENARIO + more);
        Stream<String> out = List.of(options).contains("--out") ? Stream.empty() : Stream.of("--out", path("out"));
        return egoist(
                code,
                Stream.of(Stream.of("run", path("s.yaml"), "--allow-programs"), out, Stream.of(options))
                        .flatMap(each -> each)
                        .toArray(String[]::new));
    }

    private static String egoist(int code, String... arguments) {
        return PolicyRuns.text(Run.egoist(arguments).expect(code));
    }

    private List<String> values(String name) throws IOException {
        return runs.rows("measures.csv").stream()
                .filter(row -> row.get("measure").equals(name))
                .map(row -> row.get("at") + "=" + row.get("value"))
                .toList();
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> "no '" + part + "' in " + text));
    }

    @Test
    void pythonAndJavaAgreeWithEachOtherAndWithTheFinalLinks() throws IOException {
        runs.write("Same.java", JAVA);
        run(
                0,
                "measures: [mine.py, {measure: Same.java, as: java}]\nnetwork: {jitter: heavy-tailed}",
                "--set",
                "policies=[bitcoin, best-response]",
                "--set",
                "seeds=1");

        for (String name : List.of("length", "open", "reached", "closed", "who")) {
            assertEquals(name.equals("open") ? 6 : 2, values(name).size());
            assertEquals(values(name), values("java/" + name), name);
        }
        double length = runs.rows("wirings.csv").stream()
                .filter(row -> row.get("policy").equals("bitcoin"))
                .mapToDouble(row -> Double.parseDouble(row.get("link_cost")))
                .sum();
        assertEquals(length, Double.parseDouble(values("length").get(0).substring(1)), 1e-6);
        assertEquals(
                values("directed-links").stream()
                        .map(value -> value.replace("all", ""))
                        .toList(),
                values("reached"));
    }

    @Test
    void itIsRankedAssertedPlottedAndVerified() throws IOException {
        String output = run(
                0,
                "measures: [mine.py]\ncompare: {by: length}\nassert: measure(length).k-random > measure(length).best-response");

        assertHas(output, "Value of length: ", "k-random leads, but not significantly.", "mean (ms)", "more is better");
        assertHas(
                Files.readString(folder.resolve("out/measures-summary.csv")),
                "k-random,2,12,delay,open,180,3,24,0,1,0");
        assertHas(
                Files.readString(folder.resolve("out/report.html")),
                "measure-length-policy",
                "open over time",
                "length (ms)");
        assertHas(egoist(0, "compare", path("out"), "--measure", "open:30", "--ranking"), "Value of open at 30 s");
        assertHas(egoist(0, "verify", path("out"), "--allow-programs"), "same: 6 simulations");

        runs.write("mine.py", "def measure(history): return 1");
        assertHas(egoist(0, "verify", path("out"), "--allow-programs"), "mine.py has changed since");
        Files.write(folder.resolve("out/history.csv.gz"), new byte[] {31, -117});
        assertHas(egoist(3, "verify", path("out"), "--allow-programs"), "history.csv.gz differs");
    }

    @Test
    void shardsMergeToTheSameFiles() throws IOException {
        String more = "measures: [{measure: mine.py, factor: 2}]\nsweep: {'measures[0].factor': [1, 2]}";
        run(0, more, "--set", "seeds=1");
        List<String> lengths = values("length");
        assertEquals(
                2 * Double.parseDouble(lengths.get(0).substring(1)),
                Double.parseDouble(lengths.get(2).substring(1)),
                1e-6);
        run(0, more, "--set", "seeds=1", "--shard", "1/2", "--out", path("a"));
        run(0, more, "--set", "seeds=1", "--shard", "2/2", "--out", path("b"));

        egoist(0, "merge", path("a"), path("b"), "--out", path("whole"));

        Run.assertSameCsv(folder.resolve("out"), folder.resolve("whole"));
        assertEquals(HistoryRows.text(folder.resolve("out")), HistoryRows.text(folder.resolve("whole")));
    }

    @Test
    void seedsAreAddedUntilItIsPrecise() throws IOException {
        runs.write("noisy.py", "import random\ndef measure(history): return 10 + random.random()");
        run(
                0,
                "measures: [noisy.py]\ncompare: {by: noisy}",
                "--until-ci",
                "3%",
                "--max-seeds",
                "30",
                "--set",
                "policies=[k-random]");

        Map<String, String> row = runs.rows("measures-summary.csv").stream()
                .filter(each -> each.get("measure").equals("noisy"))
                .findAny()
                .orElseThrow();
        assertTrue(
                Integer.parseInt(row.get("seeds")) > 3
                        && Double.parseDouble(row.get("ci95")) < 0.03 * Double.parseDouble(row.get("mean")),
                row::toString);
    }

    @Test
    void addingFailingOrEditingSimulatesNothingAgain() throws IOException {
        run(0, "");
        String times = Files.readString(folder.resolve("out/cells/times.txt"));
        String results = Files.readString(folder.resolve("out/runs.csv"));

        runs.write("bad.py", "def measure(history):\n    return 1 / len(history.links(0))\n");
        String output = run(4, "measures: [bad.py, mine.py]");
        assertHas(
                output,
                "a measure failed in best-response k=2 n=12 delay seed 0 and 2 more simulations: bad.py line 2: ZeroDivisionError");
        assertEquals(results, Files.readString(folder.resolve("out/runs.csv")));
        assertEquals(
                List.of(3, 6), List.of(values("bad").size(), values("length").size()));

        runs.write("bad.py", "def measure(history):\n    return 1 if history.links(0) else float('nan')\n");
        assertHas(
                run(0, "measures: [bad.py]\ncompare: {by: bad}"),
                "the ranking leaves out best-response, because some seeds have no value");
        assertEquals(
                List.of("=1", "=1", "=1", "=", "=", "="),
                values("bad").stream().sorted(Comparator.reverseOrder()).toList());

        runs.write("bad.py", "def measure(history):\n    return 1 if history.links(0) else float('inf')\n");
        assertHas(
                run(0, "measures: [bad.py]\ncompare: {by: bad}"),
                "ranked last: best-response, because the result is infinite");
        assertHas(run(2, "measures: [bad.py]\ncompare: {by: bed}"), "did you mean 'bad'?");
        assertEquals(times, Files.readString(folder.resolve("out/cells/times.txt")));
    }

    @Test
    void negativeValuesAreDrawnAndLateFilesAreReadAgain() throws IOException {
        runs.write("late.py", "def measure(history): return {'late': int(open('value').read()), 'none': None}");
        runs.write("value", "5");
        String output = run(0, "measures: [late.py]\ncompare: {by: none}", "--until-ci", "5%");
        assertHas(output, "--until-ci added no seeds for 2 of 2 means");

        runs.write("value", "-50");
        run(0, "measures: [late.py]\ncompare: {by: late}");
        assertEquals(Collections.nCopies(6, "=-50"), values("late"));
        assertHas(
                Files.readString(folder.resolve("out/report.html")),
                "\"ruler\":[-50,0,10]",
                "\"ruler\":[-50,0,10],\"rows\"",
                "\"mean\":-50,");
    }

    /** With quick restarts, a link may lead to a peer that no longer knows it. */
    @Test
    void neighboursReachThePairsThatTheSimulatorReaches() throws IOException {
        runs.write("apart.py", """
    def apart(neighbours, source):
        reached = [source]
        for peer in reached:
            reached += [other for other in neighbours[peer] if other not in reached]
        return len(neighbours) - len(reached)
    def measure(history):
        graphs = {time: history.neighbours(time) for time in reversed(history.times)}
        return {"apart": {time: sum(apart(graph, peer) for peer in graph) for time, graph in graphs.items()},
                "sends": {time: sum(map(len, graph.values())) for time, graph in graphs.items()}}
    """);
        runs.write("Sends.java", """
    import egoist.sim.history.*;
    import java.util.*;
    public record Sends() implements Measure {
        public List<Result> measure(History history) {
            Map<Double, Double> sends = new HashMap<>();
            for (double time : history.times()) sends.put(time, history.neighbours(time).values().stream().mapToDouble(List::size).sum());
            return List.of(Result.of("in-java", sends));
        }
    }
    """);
        runs.run(
                        PolicyRuns.Kind.FULL_VIEWS,
                        "bitcoin",
                        "peers=10",
                        "sample=1s",
                        "churn={model: exponential, session: 1m, absence: 3s}",
                        "measures=[" + path("apart.py") + ", " + path("Sends.java") + "]")
                .expect(0);

        List<String> expected = runs.rows("timeseries.csv").stream()
                .map(row -> row.get("time_s") + "=" + row.get("unreachable_pairs"))
                .toList();
        assertEquals(240, expected.size());
        assertEquals(expected, values("apart"));
        assertEquals(values("sends"), values("in-java"));
    }

    @Test
    void aDamagedHistoryIsRecordedAgain() throws IOException {
        run(0, "");
        String history = HistoryRows.text(folder.resolve("out"));
        try (Stream<Path> files = Files.walk(folder.resolve("out/cells"))) {
            Path file = files.filter(each -> each.endsWith("history.csv.gz"))
                    .findFirst()
                    .orElseThrow();
            Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 60));
        }
        run(0, "");
        assertEquals(history, HistoryRows.text(folder.resolve("out")));
    }

    @Test
    void mistakesAreNamed() throws IOException {
        Map<String, String> mistakes = Map.of(
                "return history.link(0)",
                        "line 2: AttributeError: a history has no attribute 'link'; did you mean 'links'?",
                "return history.links(1e9)", "is outside the run, which lasts from 0 to 180.0 s",
                "return history.cost(0, 12, 0)", "there is no pair 0, 12",
                "return [1, 2]", "must be a list of pairs (time, value)",
                "return {'a': 'text'}", "'a' has the value 'text'",
                "return {'a:b': 1}", "'a:b' cannot be the name of a result",
                "return {'cost': 1}", "the name 'cost' belongs to Egoist's own results",
                "return {'stretch': 1}", "another measure has the name 'stretch'");
        List<String> files = new ArrayList<>();
        for (String code : mistakes.keySet()) {
            files.add("m" + files.size() + ".py");
            runs.write(files.get(files.size() - 1), "def measure(history):\n    " + code);
        }
        runs.write("Same.java", JAVA.replace("peers().get(3)", "peers().get(12)"));

        String output =
                run(4, "measures: [Same.java, " + String.join(", ", files) + "]", "--only", "policy=k-random,seed=0");

        assertHas(output, mistakes.values().toArray(String[]::new));
        assertHas(output, "Same.java line 14: java.lang.ArrayIndexOutOfBoundsException");
    }

    @Test
    void itNeedsPermissionLikeAPolicy() throws IOException {
        runs.write("s.yaml", SCENARIO + "measures: [mine.py]");
        assertHas(egoist(2, "run", path("s.yaml"), "--out", path("out")), "egoist sim allow");
    }
}
