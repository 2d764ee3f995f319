package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Modules;
import egoist.sim.Programs;
import egoist.sim.cli.Run;
import egoist.sim.report.compare.ComparisonResult;
import egoist.sim.report.compare.Comparisons;
import egoist.sim.report.compare.FolderComparisons;
import egoist.sim.report.compare.Ranking;
import egoist.sim.report.compare.RankingNotes;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.result.ComparisonSettings;
import egoist.sim.result.Note;
import egoist.sim.result.NoteKind;
import egoist.sim.result.Outcomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings that notes advise can be pasted into a scenario, and then help. */
@Tag("slow")
class AdviceTest {
    private static final Pattern SETTING = Pattern.compile("'(\\{?[a-z][a-z.-]*: [^'\"]+)'");

    /** What a scenario has where a note names these keys. */
    private static final Map<String, String> BLOCKS = Map.of(
            "ring",
            "policies: [{policy: k-closest, %s}]",
            "outburst",
            "policies: [{policy: mercury, %s}]",
            "network.latency.after",
            "%s\nnetwork.latency.model: snapshots",
            "preferences.model",
            "%s\npreferences.file: stakes.csv",
            "repair",
            "messages: {rate: 1, %s}");

    @TempDir
    private Path folder;

    /** Writes a scenario in which each line replaces an earlier one with the same key. */
    private String scenario(List<String> lines) throws IOException {
        List<String> all = new ArrayList<>(List.of("peers: 20", "k: 4", "seeds: 1", "policies: [k-random]"));
        for (String line : lines) {
            all.removeIf(old -> old.startsWith(line.substring(0, line.indexOf(':') + 1)));
            all.add(line);
        }
        return Files.write(folder.resolve("s.yaml"), all).toString();
    }

    /** Runs a scenario, and returns its ranking. */
    private ComparisonResult result(List<String> lines, String out) throws IOException {
        Run.egoist("run", scenario(lines), "--allow-programs", "--out", folder + "/" + out)
                .expect(0);
        ResultFolder results = new ResultFolder(folder.resolve(out));
        return FolderComparisons.stored(results, ignored -> {})
                .orElseGet(() -> Comparisons.byCost(results))
                .noting(FolderComparisons.hint(results).stream().toList());
    }

    /** Returns the notes on the compared figure, whether or not they matter. */
    private static Stream<Note> notes(ComparisonResult result) {
        RankingNotes notes = new RankingNotes(result);
        return Stream.concat(notes.brief().stream(), notes.further().stream())
                .filter(note -> note.scope().includes(result.outcome().name()));
    }

    /** Runs a scenario, and returns its note with some words; empty if there is none. */
    private String note(List<String> lines, String words) throws IOException {
        return notes(result(lines, "r"))
                .map(note -> "note: " + note.summary())
                .filter(note -> note.contains(words))
                .findAny()
                .orElse("");
    }

    private static Optional<Note> advice(ComparisonResult result, NoteKind kind) {
        notes(result)
                .map(Note::summary)
                .forEach(note -> assertTrue(note.matches("[^A-Z].*; .*[^.]") && !note.contains(". "), note));
        return notes(result)
                .filter(note -> note.kind() == kind && !note.remedy().settings().isEmpty())
                .findAny();
    }

    private static Stream<String> settings(String text) {
        return SETTING.matcher(text).results().map(match -> match.group(1));
    }

    /** Returns lines with a kind of note and a scenario that gets it. */
    static Stream<String> studies() {
        return Stream.of(
                "UNSETTLED|seeds: 3; game.epochs: 4; policies: [{policy: sampled-best-response, sample: 3, epsilon: 0}]",
                "UNSETTLED|game.epochs: 1; policies: [best-response]",
                "UNSETTLED|game.epochs: 2; policies: [best-response]",
                "UNSETTLED|mode: protocol; warmup: 0s; duration: 2m; sample: 10s; protocol.epoch: 30s; policies: [best-response]",
                "FEW_SEEDS|seeds: 2; policies: [k-random, k-regular, best-response]",
                "RING|k: 2; policies: [k-closest]",
                "NO_PATH|k: 2; policies: [{policy: k-closest, ring: false}]",
                "JOIN_ORDER|peers: 40; mode: protocol; protocol.view: partial; warmup: 1m; duration: 2m",
                "SMALL_DEGREE|k: 2; game.epochs: 2; policies: [close-random]",
                "FULL_PEERS|k: 6; game.epochs: 2; policies: [{policy: close-random, most-links: 5}]",
                "UNSEEN_FAULT|peers: 5; mode: protocol; speed-up: 2; warmup: 1m; duration: 3m; "
                        + "faults: [{fault: slow, peers: 0-2, by: 1ms, from: 122s, until: 128s}]",
                "UNSEEN_FAULT|peers: 5; mode: protocol; warmup: 1m; duration: 3m; "
                        + "faults: [{fault: slow, peers: 0-2, by: 1ms, from: 120s, until: 125s}]",
                "UNSEEN_FAULT|peers: 5; mode: protocol; warmup: 3m; duration: 4m; faults: {fault: crash, peers: 0-1, from: 2m}",
                "SHORT_TIMEOUT|peers: 5; mode: protocol; warmup: 1m; duration: 2m; network.latency: {model: euclidean, side: 2s}",
                "SHORT_TIMEOUT|peers: 5; mode: protocol; speed-up: 5; warmup: 5m; duration: 10m; network.latency: {model: euclidean, side: 5s}",
                "OVERLOAD|peers: 5; k: 2; warmup: 10s; duration: 13s; sample: 1s; "
                        + "messages: {repair: false, deadline: 1s, kbytes: 50, uplink-mbps: 1}; messages.classes.big.rate: 20; compare.by: big/messages-copies",
                "CUT_OFF|peers: 5; k: 2; warmup: 10s; duration: 13s; sample: 1s; "
                        + "messages: {repair: false, rate: 2}; messages.deadline: 50ms; compare.by: messages-p90-ms",
                "SKIPPED_MESSAGES|peers: 5; k: 2; warmup: 10s; duration: 13s; sample: 1s; mode: protocol; join-over: 1s; "
                        + "messages: {sources: 1, deadline: 1s, kbytes: 500}; messages.rate: 40; compare.by: messages-delivered-share",
                "NO_QUESTION|applications: [propagation]",
                "NO_PATH|k: 2; policies: [{policy: k-closest, ring: false}, k-regular]; compare.by: links; compare.more-is-better: true",
                "SMALL_PENALTY|k: 2; penalty: 1; policies: [{policy: k-closest, ring: false}, k-regular]",
                "LATE_JOINS|peers: 8; mode: protocol; join-over: 3m; warmup: 1m; duration: 2m",
                "LATE_JOINS|peers: 8; mode: protocol; speed-up: 2; join-over: 3m; warmup: 0s; duration: 4m",
                "SLOW_DECISION|peers: 5; mode: protocol; protocol.epoch: 10s; decision: 10s; warmup: 1m; duration: 2m; policies: [{policy: Cyclon.java, as: cyclon}]",
                "RELAY_LIMIT|policies: [one-relay]; applications: [propagation]; compare.by: propagation-reached; compare.more-is-better: true",
                "UNLISTED_MESH|peers: 101; game.epochs: 1; policies: [full-mesh]");
    }

    @Test
    void everyKindWithSettingsIsApplied() {
        Set<NoteKind> applied = EnumSet.of(NoteKind.DIFFERENT_RUNS);
        studies().forEach(study -> applied.add(NoteKind.valueOf(study.split("\\|", 2)[0])));
        assertEquals(NoteKind.WITH_SETTINGS, applied);
    }

    @ParameterizedTest
    @MethodSource("studies")
    void followingTheAdviceEndsTheNoteAndKeepsTheDirection(String study) throws IOException {
        Files.copy(Path.of("../scenarios/examples/talking/Cyclon.java"), folder.resolve("Cyclon.java"));
        List<String> lines = new ArrayList<>(List.of(study.split("\\||; ", -1)));
        NoteKind kind = NoteKind.valueOf(lines.remove(0));
        Optional<Note> note = advice(result(lines, "r"), kind);
        assertTrue(note.isPresent(), study);
        for (int round = 0; round < 5 && note.isPresent(); round++) {
            apply(note.get(), lines);
            ComparisonResult result = result(lines, "r");
            assertBestIsFirst(result);
            note = advice(result, kind);
        }
        assertEquals(Optional.empty(), note, lines::toString);
    }

    /** Pastes what a note quotes into a scenario, and checks that programs get the same settings. */
    private static void apply(Note note, List<String> lines) {
        List<String> quoted = settings(note.remedy().text()).toList();
        assertEquals(note.remedy().settings().size(), quoted.size(), note::text);
        note.remedy()
                .settings()
                .forEach((key, value) ->
                        assertTrue(quoted.toString().replace(": {", ".").contains(key + ": " + value), note::text));
        quoted.forEach(setting -> lines.add(setting.startsWith("{") ? "policies: [" + setting + "]" : setting));
    }

    /** Checks the order against the direction that the figure declares, whatever the scenario says. */
    private static void assertBestIsFirst(ComparisonResult result) {
        boolean more = Outcomes.column(result.comparison().by(), false).moreIsBetter();
        assertEquals(more, result.outcome().moreIsBetter());
        List<Double> losses = result.entries()
                .filter(ComparisonResult.Entry::competes)
                .map(entry -> (more ? -1 : 1) * entry.mean().mean())
                .toList();
        assertEquals(losses.stream().sorted().toList(), losses);
    }

    @Test
    void twoRunsCanGetTheSameDefaults() throws IOException {
        List<String> lines = new ArrayList<>(List.of("peers: 5", "mode: protocol", "warmup: 1m", "duration: 2m"));
        result(
                Stream.concat(lines.stream(), Stream.of("protocol.defaults: node"))
                        .toList(),
                "node");
        apply(adviceBesideNode(lines).orElseThrow(), lines);
        assertEquals(Optional.empty(), adviceBesideNode(lines));
    }

    private Optional<Note> adviceBesideNode(List<String> lines) throws IOException {
        result(lines, "r");
        ComparisonResult both = FolderComparisons.between(
                new ResultFolder(folder.resolve("node")),
                new ResultFolder(folder.resolve("r")),
                ComparisonSettings.DEFAULT,
                Ranking.LEVEL,
                0);
        assertBestIsFirst(both);
        return advice(both, NoteKind.DIFFERENT_RUNS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "churn: {model: exponential, session: 5h}",
                "groups: {few: {count: 2, churn: exponential}}",
                "faults: {fault: loss, probability: 0.01}",
                "policies: [{policy: k-random, budget-kbps: 2}]"
            })
    void aGameIsNotAdvisedWhereItIsRefused(String setting) throws IOException {
        List<String> lines =
                List.of("peers: 40", "mode: protocol", "protocol.view: partial", "warmup: 1m", "duration: 2m", setting);
        Run.egoist("validate", scenario(lines), "--set=mode=game").expect(2);
        String note = note(lines, "joined earlier");
        assertTrue(note.endsWith("part of this study"), note);
    }

    @Test
    void joinsThatCutPeersOffAreNamedBesideAGame() throws IOException {
        List<String> lines = List.of(
                "peers: 40",
                "mode: [game, protocol]",
                "protocol.view: partial",
                "warmup: 1m",
                "duration: 2m",
                "policies: [{policy: k-random, ring: false}]");
        Run run = Run.egoist(
                        "run", scenario(lines), "--out", folder.resolve("modes").toString())
                .expect(0);
        assertTrue(run.out().replaceAll("\\s+", " ").contains("joined earlier"), run.out());
    }

    @Test
    void skippingInLinksKeepsTwoWayLinks() throws IOException {
        Programs.assumeInstalled("python3");
        String script = """
                reads = ["costs"]
                both_ways = True
                def choose(problem):
                    peers = problem.nearest()
                    return (peers[-1:] + peers[:-1])[:problem.k]
                """;
        List<String> lines = List.of("k: 6", "game.epochs: 2", "policies: [mine.py, close-random]");
        Files.writeString(folder.resolve("mine.py"), script);
        String note = note(lines, "choose each other");
        assertTrue(note.matches("note: mine.py loses \\d+ % .*problem.in_links"), note);
        Files.writeString(
                folder.resolve("mine.py"),
                script.replace("[\"costs\"]", "[\"costs\", \"in_links\"]")
                        .replace("problem.nearest()", "[p for p in problem.nearest() if p not in problem.in_links]"));
        assertEquals("", note(lines, " %"));
    }

    @Test
    void aShortGameWhoseLinksHaveStoppedChangingHasSettled() throws IOException {
        assertEquals("", note(List.of("game.epochs: 1"), "not settled"));
        assertEquals("", note(List.of("game.epochs: 2", "policies: [k-closest]"), "not settled"));
    }

    @Test
    void anOverlayThatOnlyClosesLinksHasNotSettled() throws IOException {
        Programs.assumeInstalled("python3");
        Files.writeString(folder.resolve("decay.py"), """
                reads = ["time"]
                ring = False
                def choose(problem):
                    return [peer for peer in problem.candidates if peer >= problem.time // 120]
                """);
        String note = note(
                List.of("peers: 10", "k: 9", "seeds: 2", "game.epochs: 14", "policies: [decay.py]"), "not settled");
        assertTrue(note.contains("'game.epochs: 28'"), note);
    }

    @Test
    void everyFixedSettingInANoteIsKnown() throws IOException {
        Set<String> advised = new TreeSet<>();
        for (Path source : Modules.mainSources("sim")) {
            if (source.toString().matches(".*(Notes|Limits|UnusedRules|Repeats)\\.java")) {
                // These are no advice: they name what the scenario already has.
                settings(Files.readString(source))
                        .filter(setting -> !setting.matches("opens: all|protocol.upkeep: none"))
                        .forEach(advised::add);
            }
        }
        assertTrue(advised.size() > 10, advised::toString);
        Files.writeString(folder.resolve("d1.csv"), ",a,b,c\na,0,9,9\nb,9,0,9\nc,9,9,0\n");
        Files.copy(folder.resolve("d1.csv"), folder.resolve("d2.csv"));
        Files.writeString(folder.resolve("stakes.csv"), "name,stake\na,1\nb,2\nc,3\n");
        StringBuilder errors = new StringBuilder();
        for (String setting : advised) {
            String line = BLOCKS.getOrDefault(setting.split(":", 2)[0], "%s").replace("%s", setting);
            Run run = Run.egoist(
                    "validate",
                    scenario(List.of("peers: 3", "k: 2", "mode: protocol", "network.latency.file: d1.csv", line)));
            errors.append(run.code() == 0 ? "" : run.err());
        }
        assertEquals("", errors.toString());
    }
}
