package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /** Runs a scenario, and returns its note with some words; empty if there is none. */
    private String note(List<String> lines, String words) throws IOException {
        String out = Run.egoist("run", scenario(lines), "--allow-programs", "--out", folder + "/r")
                .expect(0)
                .out();
        List<String> notes = out.replace("\n  ", " ")
                .lines()
                .filter(line -> line.startsWith("note: "))
                .toList();
        notes.forEach(note -> assertTrue(note.matches("note: [^A-Z].*; .*[^.]") && !note.contains(". "), note));
        return notes.stream().filter(note -> note.contains(words)).findAny().orElse("");
    }

    private static Stream<String> settings(String text) {
        return SETTING.matcher(text).results().map(match -> match.group(1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "not settled|seeds: 3; game.epochs: 4; policies: [{policy: sampled-best-response, sample: 3, epsilon: 0}]",
                "not settled|mode: protocol; warmup: 0s; duration: 2m; sample: 10s; protocol.epoch: 30s; policies: [best-response]",
                "is unclear|seeds: 2; policies: [k-random, k-regular, best-response]",
                "a ring|k: 2; policies: [k-closest]",
                "to compare how many|k: 2; policies: [{policy: k-closest, ring: false}]",
                "joined earlier|peers: 40; mode: protocol; protocol.view: partial; warmup: 1m; duration: 2m",
                "is too small|k: 2; game.epochs: 2; policies: [close-random]",
                "fills every peer|k: 6; game.epochs: 2; policies: [{policy: close-random, most-links: 5}]",
                "between two samples|peers: 5; mode: protocol; speed-up: 2; warmup: 1m; duration: 3m; "
                        + "faults: [{fault: slow, peers: 0-2, by: 1ms, from: 122s, until: 128s}]",
                "cannot keep up|peers: 5; k: 2; warmup: 10s; duration: 13s; sample: 1s; "
                        + "messages: {repair: false, deadline: 1s, kbytes: 50, uplink-mbps: 1}; messages.classes.big.rate: 20",
                "deadline cut off the|peers: 5; k: 2; warmup: 10s; duration: 13s; sample: 1s; "
                        + "messages: {repair: false, rate: 2}; messages.deadline: 50ms; compare.by: messages-p90-ms",
                "sources skipped|peers: 5; k: 2; warmup: 10s; duration: 13s; sample: 1s; mode: protocol; join-over: 1s; "
                        + "messages: {sources: 1, deadline: 1s, kbytes: 500}; messages.rate: 40; compare.by: messages-delivered-share",
                "verdict is on the cost|applications: [propagation]"
            })
    void followingTheAdviceEndsTheNote(String words, String start) throws IOException {
        List<String> lines = new ArrayList<>(List.of(start.split("; ", -1)));
        String note = note(lines, words);
        assertFalse(note.isEmpty(), words);
        for (int round = 0; round < 5 && !note.isEmpty(); round++) {
            settings(note)
                    .forEach(setting -> lines.add(setting.startsWith("{") ? "policies: [" + setting + "]" : setting));
            note = note(lines, words);
        }
        assertEquals("", note, lines::toString);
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
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            for (Path source : sources.filter(
                            file -> file.toString().matches(".*(Notes|Limits|UnusedRules|Repeats)\\.java"))
                    .toList()) {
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
