package egoist.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import egoist.program.Executables;
import egoist.protocol.policy.Reads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a policy is told is true. {@code probe.py} declares every input and writes it down, and the measure {@code truth.py} compares that
 * with the history and the raw deliveries. A new input needs a row there.
 */
class PolicyInputsTest {
    private static final String MESSAGES =
            "messages: {rate: 0.3, sources: 4, forwarding: flood, deadline: 5s, deliveries: true}\n";

    /** A third of the absences are over before any partner has noticed them. */
    private static final String CHURN = "churn: {model: exponential, session: 5m, absence: 20s, begin: 20s}\n";

    private static final String TIMING = "join-over: 10s\nwarmup: 0s\nduration: 6m\n";

    private static final Map<String, String> KINDS = Map.of(
            "game",
            "game: {epochs: 4}\n",
            "large-game",
            "game: {epochs: 4, exact-up-to: 10}\n",
            "full",
            "mode: protocol\nfaults: {fault: hidden, peers: 12-13}\n" + TIMING + CHURN + MESSAGES,
            "pinged",
            "mode: protocol\nprotocol: {link-ping: 1s}\n" + TIMING + CHURN + MESSAGES,
            "partial",
            "mode: protocol\nprotocol: {view: partial}\n" + TIMING + CHURN + MESSAGES);

    @TempDir
    private Path folder;

    private boolean talks;

    @BeforeEach
    void needsPython() {
        assumeTrue(Executables.find("python3", System.getenv("PATH")).isPresent(), "needs python3");
    }

    /** @return the inputs that were checked */
    private Set<String> check(String kind, boolean bothWays, boolean lean, int speedUp, boolean timed, String settings)
            throws IOException {
        return compare(run(kind, bothWays, lean, speedUp, settings), kind, speedUp, timed);
    }

    private String log() {
        return "log: '" + folder.resolve("told.log") + "'";
    }

    private Study run(String kind, boolean bothWays, boolean lean, int speedUp, String settings) throws IOException {
        Path resources = Path.of("src/test/resources/inputs");
        Files.copy(resources.resolve("truth.py"), folder.resolve("truth.py"));
        Files.writeString(
                folder.resolve("probe.py"),
                Files.readString(resources.resolve("probe.py"))
                        .replace("TALKS = False", talks ? "TALKS = True" : "TALKS = False")
                        .replace("on_letter", talks ? "receive" : "on_letter")
                        .replace("both_ways = False", "both_ways = " + (bothWays ? "True" : "False")));
        String probe =
                "{policy: probe.py, " + log() + ", lean: " + lean + ", live: " + kind.equals("live") + ", most-links: ";
        Study study = Study.in(
                folder,
                settings
                        + String.join(
                                "\n",
                                "k: " + (bothWays ? 4 : 2),
                                "seeds: 1",
                                "seed: " + Integer.getInteger("egoist.inputs.seed", 1),
                                "history: true",
                                "speed-up: " + speedUp,
                                "network: {latency: euclidean}",
                                "policies: [" + probe + "8}]",
                                "groups: {hubs: {count: 1, weight: 3, k: " + (kind.equals("live") ? 4 : 12)
                                        + ", policy: " + probe + "40}}}"));
        study.run(0, "--allow-programs", "-j", "1");
        return study;
    }

    /** @return the inputs that were checked */
    private Set<String> compare(Study study, String kind, int speedUp, boolean timed) throws IOException {
        assertHistoryEndsInTheWirings(study);
        Path deliveries = study.results().resolve("deliveries.csv.gz");
        String raw = Files.exists(deliveries)
                ? Files.copy(deliveries, folder.resolve("raw.gz")).toString()
                : "";

        study.run(
                0,
                "--allow-programs",
                "--quiet",
                "--format",
                "csv",
                "--set",
                "measures={measure: '" + folder.resolve("truth.py") + "', " + log() + ", kind: "
                        + kind.replace("pinged", "full") + ", speed_up: " + speedUp + ", link_ping: "
                        + (kind.matches("pinged|live") ? 1 : 0) + ", timed: " + timed + ", raw: '" + raw + "'}");

        return study.rows("measures.csv").stream()
                .map(row -> row.text("measure"))
                .filter(name -> name.startsWith("checked-"))
                .map(name -> name.substring("checked-".length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void assertHistoryEndsInTheWirings(Study study) throws IOException {
        try (InputStream in =
                new GZIPInputStream(Files.newInputStream(study.results().resolve("history.csv.gz")))) {
            Files.copy(in, study.results().resolve("events.csv"));
        }
        Set<String> open = new TreeSet<>();
        for (Study.Row row : study.rows("events.csv")) {
            String link = row.text("peer") + " to " + row.text("other");
            assertTrue(!row.text("event").equals("open") || open.add(link), link);
            assertTrue(!row.text("event").equals("close") || open.remove(link), link);
        }
        Files.delete(study.results().resolve("events.csv"));
        assertEquals(
                study.rows("wirings.csv").stream()
                        .map(row -> row.text("peer") + " to " + row.text("neighbour"))
                        .collect(Collectors.toSet()),
                open);
    }

    private static Set<String> allInputsBut(String... absent) {
        Set<String> labels =
                Stream.of(Reads.Input.values()).map(Reads.Input::label).collect(Collectors.toCollection(TreeSet::new));
        List.of(absent).forEach(labels::remove);
        return labels;
    }

    @ParameterizedTest
    @CsvSource({
        "game, false, 1",
        "game, true, 10",
        "full, false, 1",
        "full, true, 3",
        "pinged, true, 1",
        "partial, false, 3",
        "partial, true, 1"
    })
    @Tag("scripts")
    void everyInputIsTrue(String kind, boolean bothWays, int speedUp) throws IOException {
        assertEquals(allInputsBut(), check(kind, bothWays, false, speedUp, true, "peers: 16\n" + KINDS.get(kind)));
    }

    @ParameterizedTest
    @CsvSource({"large-game, false, 10", "large-game, true, 1", "partial, true, 1"})
    @Tag("scripts")
    void soAreThoseOfAPolicyThatReadsLittle(String kind, boolean bothWays, int speedUp) throws IOException {
        assertEquals(
                allInputsBut("view", "foremost", "links", "deliveries"),
                check(kind, bothWays, true, speedUp, true, "peers: 30\n" + KINDS.get(kind)));
    }

    @ParameterizedTest
    @CsvSource({
        "game, false, false",
        "large-game, true, true",
        "full, true, false",
        "partial, false, false",
        "partial, true, true"
    })
    @Tag("scripts")
    void soAreThoseOfAPolicyThatTalksAndItsLetters(String kind, boolean bothWays, boolean lean) throws IOException {
        talks = true;
        Set<String> expected = lean ? allInputsBut("view", "foremost", "links", "deliveries") : allInputsBut();
        expected.add("letters");
        assertEquals(expected, check(kind, bothWays, lean, 1, true, "peers: 16\n" + KINDS.get(kind)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(600)
    @Tag("scripts")
    void onRealNodesAsFarAsNoTimeMatters(boolean talking) throws IOException {
        talks = talking;
        String settings = "mode: live\npeers: 5\njoin-over: 0s\nwarmup: 0s\nsample: 10s\nduration: %ds\n";
        Study study = run("live", true, false, 10, settings.formatted(40));
        // That run takes four real seconds, in which a busy machine may not complete a single handshake.
        for (int seconds = 160; study.rows("wirings.csv").isEmpty(); seconds *= 2) {
            folder = Files.createDirectory(folder.resolve("longer"));
            study = run("live", true, false, 10, settings.formatted(seconds));
        }
        // Whether a decision falls into the short run depends on the machine, but each request for a link is screened.
        Set<String> checked = compare(study, "live", 10, false);
        assertTrue(
                checked.containsAll(Set.of("keys", "time", "in_links", "link_ages", "known_for")), checked::toString);
        Study.egoist(0, "verify", folder.resolve("results").toString(), "--quiet", "--allow-programs");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    @Tag("live")
    void onRealNodes(boolean bothWays, boolean talking) throws IOException {
        talks = talking;
        String settings = "mode: live\npeers: 8\nfaults: {fault: hidden, peers: 7}\n" + TIMING + CHURN
                + MESSAGES.replace(", deliveries: true", "");
        Set<String> checked = check("live", bothWays, false, 6, true, settings);
        assertEquals(talks, checked.remove("letters"));
        assertEquals(allInputsBut("groups"), checked);
    }
}
