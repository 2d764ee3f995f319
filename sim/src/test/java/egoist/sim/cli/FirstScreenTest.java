package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.report.NumberText;
import egoist.sim.report.Summary;
import egoist.sim.report.compare.BriefNotes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.StoredNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a terminal shows of the quickstart, which has fewer peers and seeds here. */
@Tag("slow")
class FirstScreenTest {
    @TempDir
    private static Path folder;

    private static String screen;

    private static String[] quickstart(String... more) {
        return Stream.concat(
                        Stream.of(
                                "run",
                                "../scenarios/quickstart.yaml",
                                "--set=peers=16",
                                "--set=seeds=2",
                                "--out",
                                folder.toString()),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    private static String shown(int columns, String... arguments) {
        String text = Run.inTerminal(columns, arguments).out().replace(folder.toString(), "r");
        assertTrue(text.lines().count() > 5 && text.lines().allMatch(line -> line.length() <= columns), text);
        return text;
    }

    @BeforeAll
    static void run() {
        // A slow machine adds lines of progress. A resumed run has none, and differs only by one sentence.
        Run.egoist(quickstart()).expect(0);
        screen = shown(80, quickstart()).replaceFirst("(?sm)^70 of 70 simulations are already.*?again\n", "");
    }

    @Test
    void itFitsAndEndsWithTheTableAndTheReport() {
        assertTrue(screen.lines().count() <= 24, screen);
        assertTrue(screen.matches("(?s).*\nPath delay [^\n]*\n\npolicy .*\nreport: r/report.html\n"), screen);
        assertFalse(screen.matches("(?s).*(BR|at rest|bound).*"), screen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            peers: 8                                           | mode game, 8 peers, up to 40 epochs
            peers: [6, 8], game: {epochs: 1}                   | mode game, 6 to 8 peers, 1 epoch
            peers: 8, churn: exponential                       | mode protocol, 8 peers, 1 h of simulated time
            peers: 8, mode: protocol, sweep: {duration: [2m, 3m]} | mode protocol, 8 peers, 2 min to 3 min of simulated time
            peers: 8, mode: [game, protocol], duration: 2m     | mode game, 8 peers, up to 40 epochs; mode protocol, 8 peers, 2 min of simulated time
            """)
    void theFirstLineSaysWhatRuns(String keys, String said, @TempDir Path study) throws IOException {
        Path file = Files.writeString(study.resolve("s.yaml"), "{k: 2, seeds: 1, policies: [k-random], " + keys + "}");
        String err = Run.egoist("run", file.toString(), "--out=" + study.resolve("out"))
                .expect(0)
                .err();
        assertTrue(err.replaceAll("\\s+", " ").startsWith("s: " + said + " egoist "), err);
    }

    @Test
    void theGridHasTheMeanOfEachPolicyAndK() {
        List<Summary.Row> rows = new ResultFolder(folder).summary();
        assertEquals(35, rows.size());
        for (Summary.Row row : rows) {
            String line = screen.lines()
                    .filter(each -> each.startsWith(row.policy()))
                    .findFirst()
                    .orElseThrow();
            assertEquals(NumberText.fixed(row.cost().mean(), 1), line.split("[ *?^]+", -1)[row.degree() - 1], screen);
        }
    }

    @Test
    void detailsAddColumnsAndExplainThem() {
        Run run = Run.egoist(Stream.concat(Stream.of(quickstart()), Stream.of("--details"))
                        .toArray(String[]::new))
                .expect(0);
        for (String term : List.of("ratio to BR", "links", "at rest", "bound")) {
            assertTrue(run.out().matches("(?s).*  " + term + "\\s.*\n" + term + ": .*"), run.out());
        }
        assertTrue(run.err().endsWith("report.html\n") && !run.out().contains("report.html"), run.err());
    }

    @Test
    void otherTablesFitTooAndDataStayAsTheyAre() {
        assertTrue(shown(60, quickstart("--details")).contains("ratio to BR"));
        shown(60, "compare", folder.toString(), "--against=k-random");
        shown(40, "compare", folder.toString(), "--ranking");
        assertTrue(shown(80, "list", "policies").lines().count() <= 24);
        assertTrue(Run.egoist("list").expect(2).err().contains("policies, metrics, models, faults, scenarios, rules"));
        String[] json = {"compare", folder.toString(), "--ranking", "--format=json"};
        assertTrue(Run.inTerminal(40, json)
                .out()
                .startsWith(Run.egoist(json).expect(0).out()));
    }

    @Test
    void onePolicyInTwoModesIsNoContest(@TempDir Path out) {
        String text = Run.inTerminal(
                        80,
                        "run",
                        "../scenarios/quickstart.yaml",
                        "--set=peers=8",
                        "--set=seeds=1",
                        "--set=k=2",
                        "--set=policies=k-random",
                        "--set=mode=game,protocol",
                        "--out=" + out)
                .out();
        assertTrue(text.contains("\npolicy \\ mode ") && !text.matches("(?s).*(winner|best|leads).*"), text);
    }

    @Test
    void notesThatDifferOnlyInAShareTakeOneLine() {
        assertEquals(
                List.of(
                        "note: 61 to 70 % of the links of a are old",
                        "note: 65 % of the links of b are old", "note: a loses 9 to 16 % of its links"),
                BriefNotes.lines(Note.merged(List.of(
                        StoredNotes.ofOldText("62 to 70 % of the links of a are old", List.of()),
                        NoteKind.OTHER.note("", 65, " % of the links of b are old"),
                        NoteKind.LOST_LINKS.note("a loses ", 16, " % of its links"),
                        NoteKind.OTHER.note("", 61, " % of the links of a are old"),
                        NoteKind.LOST_LINKS.note("a loses ", 9, " % of its links")))));
    }

    @Test
    void oneLinkCannotBeHalved(@TempDir Path out) {
        for (int k = 1; k <= 2; k++) {
            String text = Run.inTerminal(
                            80,
                            "run",
                            "../scenarios/quickstart.yaml",
                            "--set=peers=8",
                            "--set=seeds=1",
                            "--set=k=" + k,
                            "--set=policies=k-random,x-bot",
                            "--out=" + out)
                    .out();
            assertEquals(k == 1, text.contains("half as many, which it cannot at k = 1"), text);
            assertEquals(k == 1, text.contains("both ways"), text);
        }
    }
}
