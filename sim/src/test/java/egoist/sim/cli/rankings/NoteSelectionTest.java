package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.io.TextWidth;
import egoist.sim.cli.Run;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Remedy;
import egoist.sim.result.StoredNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Notes are selected by their kind and scope, whatever their text is, and every form of output has the same ones. */
@Tag("slow")
class NoteSelectionTest {
    private static final List<String> PLAIN = List.of("P0", "P1", "P2");

    private static final String GAME = """
            {peers: 16, k: [2, 3], seeds: 2, game: {epochs: 3}, compare: {by: cost}, policies:
             [{policy: k-closest, ring: false, as: "%s"}, {policy: perigee-subset, as: "%s"}, {policy: k-closest, as: "%s"}]}
            """;

    @TempDir
    private Path folder;

    private Run run(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), scenario);
        return Run.egoist(Stream.concat(
                                Stream.of("run", file.toString(), "--out=" + folder.resolve("r")), Stream.of(options))
                        .toArray(String[]::new))
                .expect(0);
    }

    private RankingNotes notes() {
        return new RankingNotes(FolderComparisons.stored(new ResultFolder(folder.resolve("r")), ignored -> {})
                .orElseThrow());
    }

    private static String flat(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private static List<String> relabelled(List<Note> notes, List<String> labels) {
        List<String> summaries =
                new ArrayList<>(notes.stream().map(Note::summary).toList());
        PLAIN.forEach(plain -> summaries.replaceAll(note -> note.replace(plain, labels.get(PLAIN.indexOf(plain)))));
        return summaries.stream().sorted().toList();
    }

    /**
     * Notes list their policies in alphabetical order, so each case has its labels in that order. The second run reuses
     * the simulations of the first.
     */
    @ParameterizedTest
    @ValueSource(strings = {"Mao et al. 2020|loses|東京", "Warning|a peer knows|a ring that keeps"})
    void labelsChangeNoNote(String names) throws IOException {
        List<String> labels = List.of(names.split("\\|", -1));
        run(GAME.formatted(PLAIN.toArray()));
        RankingNotes plain = notes();
        String out = run(GAME.formatted(labels.toArray())).out();

        assertTrue(plain.brief().size() > 2 && !plain.further().isEmpty(), out);
        assertEquals(relabelled(plain.brief(), labels), relabelled(notes().brief(), labels));
        assertEquals(relabelled(plain.further(), labels), relabelled(notes().further(), labels));
        // A terminal may leave a remedy to --details.
        relabelled(plain.brief(), labels)
                .forEach(note -> assertTrue(flat(out).contains("note: " + note.split(";", 2)[0]), out));
        assertEquals(
                1,
                run(GAME.formatted(labels.toArray()), "--details")
                        .out()
                        .lines()
                        .skip(2)
                        .takeWhile(line -> !line.isEmpty())
                        .map(TextWidth::of)
                        .distinct()
                        .count(),
                out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compare: {by: cost},", ""})
    void everyFormHasEachNoteOnce(String question) throws IOException {
        String scenario = GAME.formatted(PLAIN.toArray()).replace("compare: {by: cost},", question);
        String brief = flat(run(scenario).out());
        Run details = run(scenario, "--details");
        JsonNode data = JsonMapper.shared()
                .readTree(run(scenario, "--format=json").out())
                .findPath(RankingNotes.FIELD);
        String report = Files.readString(folder.resolve("r/report.html"));
        JsonNode page = JsonMapper.shared()
                .readTree(report.split("id=\"data\">", 2)[1].split("</script>", 2)[0])
                .path("notes");

        assertTrue(data.size() > 4, data::toString);
        for (JsonNode note : data) {
            String text = note.path("note").asString();
            String start = text.split("; ", 2)[0];
            boolean matters = note.path("matters").asBoolean();
            assertEquals(matters, brief.contains(start), text);
            assertTrue(page.path(matters ? "open" : "folded").toString().contains(text), text);
            for (String form : List.of(report, flat(details.out() + details.err()))) {
                assertEquals(2, form.split(Pattern.quote(start), -1).length, text);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3m, 33 % of the peers never join", "100s, 30 % of the peers have not joined", "70s,"})
    void peersThatJoinTooLateAreCounted(String period, String note) throws IOException {
        String out =
                run("{mode: protocol, peers: 8, k: 2, seeds: 1, policies: [k-random], warmup: 1m, duration: 2m, sample: 10s, join-over: "
                                + period + "}")
                        .out();

        for (String form :
                List.of(out, Run.egoist("validate", folder + "/s.yaml").out())) {
            assertTrue(note == null ? !form.contains("join-over") : flat(form).contains(note), form);
        }
    }

    @Test
    void aNoteOnSeveralPoliciesKeepsWhatDiffers() {
        Note small = NoteKind.SMALL_DEGREE
                .note("k = ", 2, " is too small for " + Note.POLICY)
                .atDegrees(List.of(2));
        List<Note> merged = Note.merged(List.of(
                small.onPolicies(List.of("a")).advising(Remedy.set("k", 10)),
                small.onPolicies(List.of("b")).advising(Remedy.set("k", 6)),
                NoteKind.LOST_LINKS
                        .note(Note.POLICY + " loses ", 7, " %")
                        .onPolicies(List.of("a"))
                        .advising("wait"),
                NoteKind.LOST_LINKS
                        .note(Note.POLICY + " loses ", 9, " %")
                        .onPolicies(List.of("b"))
                        .advising("skip")));
        assertEquals(
                List.of(
                        "k = 2 is too small for each of a, b; set 'k: 10'",
                        "each of a, b loses 7 to 9 %; wait (a), and skip (b). For a: 7 %. For b: 9 %."),
                Note.texts(merged));
    }

    @Test
    void aStoredNoteComesBackWhole() {
        for (NoteKind kind : NoteKind.values()) {
            Note note = kind.note("at k = ", 3, " Mao et al. 2020 loses")
                    .advising(
                            NoteKind.WITH_SETTINGS.contains(kind)
                                    ? Remedy.set("k", 4).and("seeds", 9)
                                    : Remedy.NONE)
                    .withDetail("More.")
                    .onFigures(List.of("cost"))
                    .onPolicies(List.of("東京"))
                    .atDegrees(List.of(3))
                    .atPoints(List.of("a = 1"))
                    .along("a");

            assertEquals(note, StoredNotes.read(JsonMapper.shared().valueToTree(StoredNotes.entry(note))));
        }
    }

    @Test
    void anOldNoteKeepsItsTextAndGetsAScope() {
        String summary = "k = 2 is too small for Mao et al. 2020 to work as designed; set 'k: 6'";
        Note note = StoredNotes.ofOldText("Warning: " + summary + ". More.", List.of("Mao et al. 2020", "other"));

        assertEquals(summary, note.summary());
        assertEquals(summary + ". More.", note.text());
        assertEquals(new Note.Scope(List.of(), List.of("Mao et al. 2020"), List.of(2), List.of(), ""), note.scope());
        assertEquals(
                NoteKind.KNOWLEDGE,
                StoredNotes.ofOldText("a peer knows more with a than with b", List.of())
                        .kind());
    }
}
