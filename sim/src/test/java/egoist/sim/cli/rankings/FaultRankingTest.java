package egoist.sim.cli.rankings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a ranking briefly reports the effect of each fault. */
@Tag("slow")
class FaultRankingTest {
    private static final String SMALL = "peers: 10, k: 2, seeds: 2, policies: [k-random], ";

    @TempDir
    private Path folder;

    private String[] run(String keys, String... options) throws IOException {
        Path file = Files.writeString(
                folder.resolve("s.yaml"), "{mode: protocol, join-over: 1s, warmup: 1m, duration: 3m, " + keys + "}");
        return Stream.concat(
                        Stream.of("run", file.toString(), "--quiet", "--out=" + folder.resolve("r")),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    private JsonNode answer(String keys) throws IOException {
        return JsonMapper.shared()
                .readTree(Run.egoist(run(keys, "--format=json")).expect(0).out())
                .path("answer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            crash, peers: 30%                       | 3 of 10 peers crashed
            crash, peers: 7                         | 1 of 10 peers crashed (number 7)
            crash, peers: busiest 2, until: 150s    | 2 of 10 peers crashed until 150s (the busiest)
            partition, peers: 4 peers               | 4 of 10 peers were split from the rest
            loss, peers: 0-1, to: 5-9               | 2 of 10 peers lost 10 % of their messages to '5-9'
            """)
    void everyFormSaysWhatAFaultDid(String fault, String effect) throws IOException {
        String keys = SMALL + "faults: [{fault: drift}, {from: 2m, fault: " + fault + "}]";
        String line = "faults[1]: at 2m, " + effect;
        assertEquals(List.of(line), answer(keys).path("faults").findValuesAsString("text"));
        String results = folder.resolve("r").toString();
        for (String text : List.of(
                Run.egoist(run(keys)).out(),
                Run.egoist(run(keys, "--details")).out(),
                Run.egoist(run(keys, "--format=markdown")).out().replace("\\", ""),
                Run.egoist("compare", results).out(),
                Run.egoist("compare", results, results).out())) {
            assertTrue(text.replaceAll("\\s+", " ").contains(line), line);
        }
        assertTrue(Files.readString(folder.resolve("r/report.html")).contains("fault 2: at 2m, " + effect));
    }

    @Test
    void longListsAndSweepsAreSummarised() throws IOException {
        String waves = IntStream.range(0, 8)
                .mapToObj(wave -> "{fault: crash, peers: 1 peer, from: " + (70 + wave) + "s}")
                .collect(Collectors.joining(", ", "faults: [", "]"));
        String out = Run.egoist(run(SMALL + waves)).expect(0).out();
        assertTrue(
                out.contains("at 71s, 1 of 10 peers crashed\n... 5 more, which --details lists\nfaults[7]: at 77s"),
                out);
        out = Run.egoist(run(SMALL + "faults: {fault: crash, from: 2m}, sweep: {faults.peers: [10%, 50%]}"))
                .out();
        assertTrue(out.contains("faults[0]: at 2m, 1 to 5 of 10 peers crashed\n"), out);
    }

    @ParameterizedTest
    @CsvSource({"crash, true", "crash, false", "pause, true"})
    void theMessagesOfAFailedSourceAreSkipped(String fault, boolean repair) throws IOException {
        JsonNode answer =
                answer(SMALL + "groups: {one: {names: [0]}}, faults: {fault: " + fault + ", peers: 0, from: 115s},"
                        + " messages: {from: 60s, rate: 1, spacing: even, deadline: 10s, source-group: one, repair: "
                        + repair + "},"
                        + " compare: {by: messages-delivered-share}");
        assertEquals(50, answer.at("/values/0/skipped_percent").asDouble(), 1);
        assertEquals(0.5, answer.at("/values/0/mean").asDouble(), 0.02);
        List<String> kinds = answer.path("note_data").findValuesAsString("kind");
        assertTrue(kinds.contains("source-down") && !kinds.contains("skipped-messages"), kinds::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash, peers: 30%", "partition, peers: 50%"})
    void fivePoliciesGetOneTableAndAtMostTwoNotes(String fault) throws IOException {
        String out = Run.inTerminal(
                        80,
                        run(
                                "peers: 14, k: 2, seeds: 2, faults: {from: 2m, fault: " + fault + "},"
                                        + " policies: [best-response-both-ways, balanced-best-response, k-closest, scramble, gossipsub]"))
                .expect(0)
                .out();
        assertEquals(
                1, out.lines().filter(line -> line.matches("\\W*policy .*")).count(), out);
        assertTrue(out.lines().filter(line -> line.startsWith("note:")).count() <= 2, out);
        assertTrue(out.contains("peak no") && out.contains("recovery") && out.contains("--details prints"), out);
        assertTrue(out.lines().allMatch(line -> line.length() <= 80), out);
    }

    @Test
    void aWorseFileOfLinksFailsAComparison() throws IOException {
        Path study = Files.writeString(
                folder.resolve("g.yaml"),
                "{peers: 12, k: 3, seeds: 5, policies: [{policy: wirings, file: links.csv}]}");
        for (int links : new int[] {3, 1}) {
            Files.writeString(
                    folder.resolve("links.csv"),
                    IntStream.range(0, 12 * links)
                            .mapToObj(link -> link % 12 + "," + (link % 12 + 1 + link / 12) % 12)
                            .collect(Collectors.joining("\n", "from,to\n", "\n")));
            Run.egoist("run", study.toString(), "--quiet", "--out=" + folder.resolve("k" + links))
                    .expect(0);
        }
        String out =
                Run.egoist("compare", folder + "/k3", folder + "/k1").expect(3).out();
        assertTrue(out.contains("paired seed by seed"), out);
    }

    @Test
    void missingFiguresAreExplained() throws IOException {
        String out = Run.egoist(run(SMALL + "churn: exponential, faults: {fault: slow, by: 1ms, until: 2m}"))
                .expect(0)
                .out();
        assertTrue(out.contains("are left out, because too few checks"), out);
        assertFalse(out.contains("recovery takes"), out);
    }

    /** Failures that are spread over minutes are no mass failure, and leave a cost that has not settled. */
    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void noAdviceMovesTheFailuresOfATraceIntoTheWarmup(int spacing) throws IOException {
        Files.writeString(
                folder.resolve("t.csv"),
                IntStream.range(0, 20)
                        .mapToObj(node -> "n" + node + ",0," + (node < 14 ? 250 + 2 * spacing * node : 5000))
                        .collect(Collectors.joining("\n", "node,up_s,down_s\n", "\n")));
        String keys = "peers: 20, k: 2, seeds: 5, policies: [k-random], churn: {model: trace, file: t.csv, crashes: 1}";
        JsonNode notes = JsonMapper.shared()
                .readTree(Run.egoist(run(keys, "--format=json", "--set=duration=9m", "--set=sample=20s"))
                        .expect(0)
                        .out())
                .path("note_data");
        assertEquals(List.of(), notes.findValuesAsString("warmup"));
        assertEquals(spacing > 0, notes.findValuesAsString("kind").contains("unsettled"), notes::toString);
    }
}
