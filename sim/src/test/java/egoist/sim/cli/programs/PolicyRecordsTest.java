package egoist.sim.cli.programs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import egoist.sim.cli.PolicyRuns;
import egoist.sim.cli.PolicyRuns.Kind;
import egoist.sim.cli.Run;
import egoist.sim.report.figure.Figure;
import egoist.sim.report.figure.Figures;
import egoist.sim.report.figure.PolicyStyle;
import egoist.sim.report.figure.RankedSeries;
import egoist.sim.report.results.ResultFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a script records reaches the results, and its timers arrive. */
@Tag("slow")
class PolicyRecordsTest {
    /** Numbers a peer's calls, so that a lost or repeated record shows. */
    private static final String COUNTING = """
        import random
        reads = ["time"]
        def choose(problem):
            problem.tell(problem.self, problem.time, [problem.self], after=7.5)
            for peer in problem.candidates[:1]:
                problem.tell(peer, None)
            return problem.current or problem.candidates[:problem.k], count(problem)
        def receive(problem, sender, value, peers):
            if sender == problem.self:
                assert peers == [sender]
                problem.record("waited", problem.time - value)
            return problem.current, count(problem)
        def count(problem):
            calls = (problem.memory or 0) + 1
            problem.record("calls", calls)
            if random.random() < 0.2:
                problem.record("rare", random.gauss(0, 1))
            return calls
        """;

    /** Computes Egoist's figures again from the history, at descending times. */
    private static final String AGAIN = """
        from statistics import fmean, pstdev
        def measure(history):
            joins = [(event.time, event.peer, 0) for event in history.events if event.event == "join"]
            calls = {}
            for _, peer, value in sorted([*joins, *history.records("calls")]):
                assert value == 0 or value == calls[peer] + 1
                calls[peer] = value
            assert not history.records("absent") and not history.values("absent", 0)
            late = [record.value for record in history.records("rare") if record.time >= history.warmup]
            series = lambda f: {time: f(history.values("rare", time).values()) for time in reversed(history.times)}
            return {"py": fmean(late), "py.count": len(late), "py.mean": series(fmean), "py.sd": series(pstdev),
                    "py.min": series(min), "py.max": series(max)}
        """;

    private static final String IN_JAVA = """
        import egoist.sim.history.*;
        import java.util.*;
        public record Again() implements Measure {
            public List<Result> measure(History history) {
                Map<Double, Double> means = new HashMap<>();
                for (double time : new double[] {180, 60, 120, 240}) {
                    means.put(time, history.values("rare", time).values().stream().mapToDouble(x -> x).average().orElseThrow());
                }
                int count = 0;
                for (History.Value value : history.records("rare")) {
                    count += value.time() >= history.warmup() ? 1 : 0;
                }
                return List.of(Result.of("java.mean", means), Result.of("java.count", count));
            }
        }
        """;

    @TempDir
    private Path folder;

    private PolicyRuns runs;

    @BeforeEach
    void prepare() {
        Programs.assumeInstalled("python3");
        runs = new PolicyRuns(folder);
    }

    private void writePlain(String statement) throws IOException {
        runs.write("p.py", "def choose(problem, level=1):\n " + statement + "\n return problem.nearest()[:problem.k]");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("scripts")
    void eachCallCountsOnceAndTheHistoryGivesTheSameFigures(Kind kind) throws IOException {
        runs.write("p.py", COUNTING);
        runs.write("again.py", AGAIN);
        runs.write("Again.java", IN_JAVA);
        boolean game = kind == Kind.GAME || kind == Kind.LARGE_GAME;
        String setting = game ? "game.warmup-epochs=2" : "churn={model: exponential, session: 1m, absence: 15s}";
        runs.run(kind, "p.py", setting).expect(0);
        Map<String, Double> own = runs.measures("p.py");
        runs.run(kind, "p.py", setting, "measures=" + List.of(folder.resolve("again.py"), folder.resolve("Again.java")))
                .expect(0);
        Map<String, Double> all = runs.measures("p.py");

        List<String> again = all.keySet().stream()
                .filter(name -> name.matches("(py|java).*"))
                .toList();
        assertEquals(2 + 4 * 4 + 5, again.size(), again::toString);
        for (String name : again) {
            assertEquals(
                    all.get(name), own.get(name.replaceFirst("py|java", "rare").replace(".mean", "")), 1e-7, name);
        }
        assertTrue(own.get("waited.count") > 10);
        if (!game) {
            assertEquals(7.5, own.get("waited"), 0.5);
        }
    }

    /** The 24 peers set their first timers at 0 s, and the game has four epochs of 60 s. */
    @ParameterizedTest
    @CsvSource({"7, 2, random", "25, 3, joins", "60, 1, random", "97, 0, joins"})
    void aTimerInAGameRecordsAtTheTimeAtWhichItWasDue(int period, int warmup, String start) throws IOException {
        runs.write("p.py", """
            reads = ["time"]
            ring = False
            def choose(problem):
                if problem.memory is None:
                    problem.tell(problem.self, 0, after=PERIOD)
                problem.record("either", 0)
                return problem.candidates[:problem.k], 1
            def receive(problem, sender, value, peers):
                problem.record("clock", problem.time)
                problem.record("either", 1)
                problem.tell(problem.self, 0, after=PERIOD)
                return [], 1
            """.replace("PERIOD", "" + period));
        runs.write("m.py", """
            def measure(history):
                assert all(record.time == record.value for record in history.records("clock"))
                times = [record.time for record in history.records("either")]
                assert times == sorted(times)
                assert len(history.values("either", 60)) == 24
                return {"final": len(history.links(history.end))}
            """);
        runs.run(
                        Kind.GAME,
                        "p.py",
                        "game.warmup-epochs=" + warmup,
                        "game.start=" + start,
                        "measures=" + folder.resolve("m.py"))
                .expect(0);

        Map<String, Double> measures = runs.measures("p.py");
        IntSummaryStatistics due = IntStream.iterate(period, time -> time <= 240, time -> time + period)
                .filter(time -> time >= 60 * warmup)
                .summaryStatistics();
        assertEquals(due.getAverage(), measures.get("clock"), 1e-6);
        assertEquals(24.0 * due.getCount(), measures.get("clock.count"));
        assertEquals(120 - 120 % period, measures.get("clock:120"));
        assertEquals(due.getMax(), measures.get("clock:240"));
        assertEquals(Files.readAllLines(folder.resolve("out/wirings.csv")).size() - 1, measures.get("final"));
    }

    @ParameterizedTest
    @CsvSource({"ratio, fine", "messages-sent, fine", "fine, cost", "fine, lost-letters"})
    void checkRefusesTheNamesThatARunRefuses(String inChoose, String inReceive) throws IOException {
        runs.write("p.py", """
            reads = []
            def choose(problem):
                problem.record("%s", 1)
                problem.tell(problem.self, 0, after=1)
                return problem.candidates[:problem.k]
            def receive(problem, sender, value, peers):
                problem.record("%s", 1)
                return problem.current
            """.formatted(inChoose, inReceive));
        for (Run refused : List.of(
                runs.run(Kind.GAME, "p.py"),
                Run.egoist("check", folder.resolve("p.py").toString()))) {
            assertTrue(PolicyRuns.text(refused.expect(2)).contains("belongs to Egoist's own results"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "protocol, 10, time, false, true", "protocol, 10, link_ages, false, true", "protocol, 10, keys, true, true",
        "protocol, 10, keys, false, false", "protocol, 1, time, true, false", "game, 10, time, true, false"
    })
    void aSpeedUpIsNotedIfAPolicyCanTimeTheNetwork(String mode, int factor, String input, boolean talks, boolean noted)
            throws IOException {
        runs.write(
                "p.py",
                "reads = ['" + input + "']\ndef choose(problem): return problem.candidates[:problem.k]\n"
                        + (talks ? "def receive(problem, sender, value, peers): return problem.current" : ""));
        String text = PolicyRuns.text(runs.run(Kind.GAME, "p.py", "peers=6", "mode=" + mode, "speed-up=" + factor)
                .expect(0));
        assertEquals(noted, text.contains("times as long"), text);
    }

    @Test
    void aRecordIsRankedInEitherDirectionAndCharted() throws IOException {
        writePlain("problem.record('hops', level * problem.self)");
        String policies = "{policy: p.py, as: low}, {policy: p.py, level: 2, as: high}";
        String less =
                PolicyRuns.text(runs.run(Kind.GAME, policies, "compare.by=hops").expect(0));
        String more = PolicyRuns.text(runs.run(Kind.GAME, policies, "compare={by: hops, more-is-better: true}")
                .expect(0));

        assertTrue(isAbove(less, "low", "high") && less.contains("less is better"), less);
        assertTrue(isAbove(more, "high", "low") && more.contains("more is better"), more);
        assertEquals(11.5, runs.measures("low").get("hops"));
        assertEquals(Math.sqrt((24 * 24 - 1) / 12.0), runs.measures("low").get("hops.sd:240"), 1e-7);
        Map<String, PolicyStyle> styles = PolicyStyle.all(new ResultFolder(folder.resolve("out")));
        assertEquals(styles.get("high").color(), styles.get("high, min").color());
        Figure chart = Figures.ofAllPoints(new ResultFolder(folder.resolve("out")), RankedSeries.NONE).stream()
                .filter(figure -> figure.id().equals("measure-hops-time"))
                .findAny()
                .orElseThrow();
        assertEquals(
                List.of(11.5, 23.0, 0.0, 23.0, 46.0, 0.0),
                chart.series().stream().map(curve -> curve.y()[3]).toList());
    }

    @Test
    @Tag("scripts")
    void aMisspeltFigureCostsNoRunUnlessThePolicyRecords() throws IOException {
        writePlain("pass");
        runs.run(Kind.GAME, "p.py", "compare.by=cots").expect(2);
        assertFalse(Files.exists(folder.resolve("out/runs.csv")));
        writePlain("problem.record('cots', 1)");
        runs.run(Kind.GAME, "p.py, k-random", "compare.by=cots").expect(0);
        String text =
                PolicyRuns.text(runs.run(Kind.GAME, "p.py", "compare.by=ccots").expect(2));
        assertTrue(text.contains("did you mean 'cots'"), text);
    }

    @Test
    @Tag("scripts")
    void aSimulationWhoseRecordsAreLostRunsAgain() throws IOException {
        writePlain("problem.record('third', 1 / 3)");
        runs.run(Kind.GAME, "p.py", "history=true").expect(0);
        Path out = folder.resolve("out");
        byte[] before = Files.readAllBytes(out.resolve("records.csv.gz"));
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file :
                    files.filter(each -> each.endsWith("records.csv.gz")).toList()) {
                Files.delete(file);
            }
        }
        assertTrue(PolicyRuns.text(Run.egoist("verify", out.toString(), "--allow-programs"))
                .contains("records.csv.gz differs"));
        Run.egoist(
                        "run",
                        folder.resolve("s.yaml").toString(),
                        "--set",
                        "history=true",
                        "--allow-programs",
                        "--out",
                        out.toString())
                .expect(0);
        assertArrayEquals(before, Files.readAllBytes(out.resolve("records.csv.gz")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        problem.record('=<b>', 1)                          | cannot name a recorded number
        problem.record(3, 1)                               | must be a string
        problem.record('x', float('nan'))                  | line 3: ValueError: 'x' must be a finite number
        problem.record('x', '1')                           | must be a finite number
        problem.record('cost', 1)                          | belongs to Egoist's own results
        problem.record('ring-links', 1)                    | belongs to Egoist's own results
        problem.record('clustering', 1)                    | belongs to Egoist's own results
        [problem.record(f'x{i}', 1) for i in range(33)]    | 32
        problem.current or problem.record('x', 1)          | recorded only during the warm-up
        problem.tell(problem.candidates[0], 0, after=1)    | 'after' sets a timer
        problem.tell(problem.self, 0, after=-1)            | the delay of a timer
        """)
    @Tag("scripts")
    void aMistakeIsExplained(String statement, String expected) throws IOException {
        runs.write("p.py", """
            reads = []
            def choose(problem):
                %s
                return problem.candidates[:problem.k]
            def receive(problem, sender, value, peers):
                return problem.current
            """.formatted(statement));
        String text = PolicyRuns.text(runs.run(
                Kind.GAME, "p.py", "game.warmup-epochs=2", "applications={application: graph, measures: clustering}"));
        assertTrue(text.contains(expected), text);
    }

    private static boolean isAbove(String table, String upper, String lower) {
        return table.matches(".* " + upper + " .* " + lower + " .*");
    }
}
