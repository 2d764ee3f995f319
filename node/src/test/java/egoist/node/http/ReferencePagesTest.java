package egoist.node.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Key;
import egoist.node.Endpoint;
import egoist.node.config.NodeFormat;
import egoist.node.view.FakeNode;
import egoist.protocol.PeerConfig;
import egoist.protocol.PeerRecipe;
import egoist.protocol.parameter.Parameter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node's reference pages agree with its declarations. {@code -Degoist.golden=write} regenerates their tables. */
class ReferencePagesTest {
    private static final Path DOCS = Path.of("docs/reference");
    private static final String MARKER = "<!-- ReferencePagesTest generates the rest of this page. -->\n";

    /** A node still accepts this policy, but cannot form its rings, so the page does not offer it. */
    private static final String RETIRED_POLICY = "short-random-rings";

    private static final List<Section> SETTINGS = List.of(
            new Section("Node and overlay", ".*"),
            new Section("Links", "k|policy|metric|links\\..*"),
            new Section("Services and relays", "expose|forward|socks|relay|allow-tests"),
            new Section("Messages and MQTT", "topics|(messages|mqtt)\\..*"),
            new Section("Security and limits", "(security|limits)\\..*"),
            new Section("HTTP API and log", "(api|log)\\..*"));
    private static final List<Section> METRICS = List.of(
            new Section("Node and overlay", ".*"),
            new Section("Streams, UDP flows and routes", "egoist_(circuits|flows?|route|streams?)(_.*)?"),
            new Section("Messages and MQTT", "egoist_(messages?|mqtt|topics?)_.*"));

    @TempDir
    private Path directory;

    /** A part of a page. A name belongs to the last section whose pattern matches it. */
    private record Section(String heading, String names) {}

    /** A setting or a metric, with the Markdown of the cells after its name. */
    private record Entry(String name, String cells) {}

    @Test
    void settings() throws IOException {
        List<Entry> settings = NodeFormat.settings().stream()
                .filter(setting -> !isProtocol(setting))
                .map(setting -> new Entry(
                        setting.path(),
                        row(
                                shorten(setting.expects().replace(", " + RETIRED_POLICY, "")),
                                setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`",
                                NodeFormat.isReloaded(setting.path()) ? "yes" : "",
                                setting.description())))
                .toList();
        assertGenerated(
                "settings.md",
                sections(SETTINGS, header("key", "value", "default", "reloaded", "meaning"), settings) + protocol());
    }

    private static boolean isProtocol(NodeFormat.Setting setting) {
        return setting.path().startsWith("protocol.");
    }

    /** Returns the section on {@code protocol}, after checking that only the defaults differ from a scenario's keys. */
    private static String protocol() {
        List<NodeFormat.Setting> settings = NodeFormat.settings().stream()
                .filter(ReferencePagesTest::isProtocol)
                .toList();
        List<Parameter> shared = PeerConfig.parameters();
        assertEquals(shared.size(), settings.size());
        StringBuilder text = new StringBuilder("""

            ## Protocol

            A node accepts all [keys of `protocol`](../../../sim/docs/reference/protocol-keys.md) except `defaults` and `real-sizes`.
            It refuses `upkeep: none`. A change needs a restart, and all members need the same [`view`](../views.md).
            These defaults differ from the simulator's:

            """).append(header("key", "node", "simulator"));
        for (int i = 0; i < shared.size(); i++) {
            NodeFormat.Setting setting = settings.get(i);
            Key key = Key.of(shared.get(i));
            assertEquals(
                    List.of("protocol." + key.name(), key.shape().expects(), key.description(), false),
                    List.of(
                            setting.path(),
                            setting.expects(),
                            setting.description(),
                            NodeFormat.isReloaded(setting.path())));
            if (!setting.defaultValue().equals(String.valueOf(key.defaultValue()))) {
                text.append(row(
                        "`" + setting.path() + "`",
                        "`" + setting.defaultValue() + "`",
                        "`" + key.defaultValue() + "`"));
            }
        }
        return text.toString();
    }

    /** Converts the values that a key expects to the wording of the tables of scenario keys. */
    private static String shorten(String expected) {
        if (expected.startsWith("one of ")) {
            return "`" + expected.substring("one of ".length()).replace(", ", "`, `") + "`";
        }
        return expected.replace("a whole number from ", "integer ")
                .replaceAll("a (number|duration) from ", "")
                .replace("the path of a file", "file path");
    }

    @Test
    void metrics() throws Exception {
        List<Entry> metrics = Pattern.compile("# HELP (egoist_\\w+) (.*)\n# TYPE \\1 (\\w+)")
                .matcher(get("/metrics"))
                .results()
                .map(metric -> new Entry(metric.group(1), row(metric.group(3), metric.group(2))))
                .sorted(Comparator.comparing(Entry::name))
                .collect(Collectors.toCollection(ArrayList::new));
        // The page states once that every histogram has a maximum.
        for (Entry metric : List.copyOf(metrics)) {
            if (metric.cells.startsWith("| histogram ")) {
                assertTrue(metrics.removeIf(other -> other.name.equals(metric.name + "_max")), metric.name);
            }
        }
        assertGenerated("metrics.md", sections(METRICS, header("metric", "type", "description"), metrics));
    }

    private static String sections(List<Section> sections, String header, List<Entry> entries) {
        List<Entry> left = new ArrayList<>(entries);
        StringBuilder page = new StringBuilder();
        for (int i = sections.size() - 1; i >= 0; i--) {
            Section section = sections.get(i);
            List<Entry> own = left.stream()
                    .filter(entry -> entry.name.matches(section.names))
                    .toList();
            left.removeAll(own);
            page.insert(
                    0,
                    own.stream()
                            .map(entry -> "| `" + entry.name + "` " + entry.cells)
                            .collect(Collectors.joining("", "\n## " + section.heading + "\n\n" + header, "")));
        }
        return page.toString();
    }

    /** The error for an unknown route lists all routes. The files of the live map are not part of the API. */
    @Test
    void httpRoutes() throws Exception {
        Set<String> served = matches(" (/[\\w/]*(?:\\.pac)?)(?=[ \"])", get("/unknown"));
        assertEquals(served, matches("(?m)^\\| `(/[\\w/.]*)", Files.readString(DOCS.resolve("http-api.md"))));
    }

    private static Set<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private String get(String path) throws Exception {
        About about = new About(
                "1.2.3",
                List::of,
                AdminOperations.NONE,
                PeerRecipe.bestResponse(2).config());
        Token token = Token.keptIn(directory.resolve("api.token"));
        FakeNode node = FakeNode.ring(6);
        node.measureRoutes(2, 4);
        node.carryMessages();
        node.lose(9, "n9");
        try (StatusServer server = StatusServer.start(new Endpoint("127.0.0.1", 0), node, about, token)) {
            URI uri = URI.create("http://127.0.0.1:" + server.port() + path);
            return HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static String header(String... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static void assertGenerated(String name, String table) throws IOException {
        Path page = DOCS.resolve(name);
        String text = Files.readString(page);
        String expected = text.substring(0, text.indexOf(MARKER)) + MARKER + table;
        if ("write".equals(System.getProperty("egoist.golden"))) {
            Files.writeString(page, expected);
        }
        assertEquals(expected, Files.readString(page), "regenerate " + page + " with -Degoist.golden=write");
    }
}
