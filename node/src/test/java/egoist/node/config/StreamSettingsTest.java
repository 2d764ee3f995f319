package egoist.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.GivenSetting;
import egoist.config.InvalidConfigException;
import egoist.node.Endpoint;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.StreamRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stream rules can be set equally in the file, by environment variables and by flags. */
class StreamSettingsTest {
    @TempDir
    private Path directory;

    @Test
    void fileVariablesAndFlagsAreEquivalent() throws IOException {
        String expose = "5432 to n1 n2, 80=8080 to all";
        String forward = "127.0.0.1:5433 -> db1:5432";
        Path file = Files.writeString(
                directory.resolve("node.yaml"),
                "expose: " + expose + "\nforward: " + forward + "\nrelay: n3\nlimits: {streams: 9}\n");
        NodeConfig written =
                new NodeConfigReader(Map.of()).read(file, List.of()).orThrow();
        NodeConfig variables = new NodeConfigReader(Map.of(
                        "EGOIST_EXPOSE",
                        expose,
                        "EGOIST_FORWARD",
                        forward,
                        "EGOIST_RELAY",
                        "n3",
                        "EGOIST_LIMITS_STREAMS",
                        "9"))
                .read(null, List.of())
                .orThrow();
        NodeConfig flags = new NodeConfigReader(Map.of())
                .read(
                        null,
                        List.of(
                                GivenSetting.flag("--expose", "expose", expose),
                                GivenSetting.flag("--forward", "forward", forward),
                                GivenSetting.flag("--relay", "relay", "n3"),
                                GivenSetting.flag("--limits.streams", "limits.streams", "9")))
                .orThrow();
        assertEquals(written.streams(), variables.streams());
        assertEquals(written.streams(), flags.streams());
        assertEquals(2, written.streams().expose().size());
        assertEquals(9, written.streams().limits().streams());
    }

    @Test
    void theManualsExampleIsValid() throws IOException {
        StringBuilder manual = new StringBuilder();
        for (String page : List.of("services", "routes", "nat", "messages", "mqtt")) {
            manual.append(Files.readString(Path.of("docs", page + ".md")));
        }
        List<StreamRules> examples = new ArrayList<>();
        Matcher blocks = Pattern.compile("(?s)```yaml\n(.*?)```").matcher(manual);
        while (blocks.find()) {
            examples.add(read(blocks.group(1)).orThrow().streams());
        }
        assertEquals(2, examples.get(0).expose().size());
        assertEquals(StreamRules.proxy("1080"), examples.get(1).socks());
    }

    private Checked<NodeConfig> read(String text) throws IOException {
        return new NodeConfigReader(Map.of()).read(Files.writeString(directory.resolve("node.yaml"), text), List.of());
    }

    private List<String> settings(String text) throws IOException {
        return read(text).orThrow().settings().stream()
                .map(setting -> setting.path() + "=" + setting.value())
                .toList();
    }

    @Test
    void listsAndDottedKeysMeanTheSameAsTextAndMaps() throws IOException {
        assertEquals(settings("""
                advertise: 192.0.2.1:1, 192.0.2.2:1
                overlay: {name: o, bootstrap: 'a:1, b:2'}
                links: {exclude: '0123, 12e4', bias: 'n3=+20ms, n5=x1.5'}
                expose: 5432 to n1 n2, 22 to all
                forward: 8080 -> n1:80
                relay: n1, n2
                api: {names: 'a, b'}
                """), settings("""
                advertise: [192.0.2.1:1, 192.0.2.2:1]
                overlay.bootstrap: [a:1, b:2]
                overlay: {name: o}
                links.exclude: [0123, 12e4]
                links.bias: [n3=+20ms, n5=x1.5]
                expose:
                  - 5432 to n1 n2
                  - 22 to all
                forward:
                  - 8080 -> n1:80
                relay: [n1, n2]
                api.names: [a, b]
                """));
    }

    @Test
    void everyKeyCanBeWrittenWithDots() throws IOException {
        StringBuilder text = new StringBuilder();
        for (NodeFormat.Setting setting : NodeFormat.settings()) {
            if (setting.path().contains(".") && !setting.defaultValue().isEmpty()) {
                text.append(setting.path() + ": " + setting.defaultValue() + "\n");
            }
        }
        assertEquals(settings("k: 6"), settings(text.toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "false", "[]"})
    void aNodeCanDeclineToRelay(String value) throws IOException {
        assertEquals(
                Audience.NOBODY,
                read("socks: 1080\nrelay: " + value).orThrow().streams().relay());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{links.exclude: a, links: {exclude: b}}|'links.exclude' is given twice",
                "policy: localSearch|did you mean 'best-response-one-swap'",
                "protocol.PING_PERIOD: 35s|did you mean 'ping'",
                "rewiring-period: 60s|you may mean 'epoch', which belongs under 'protocol'",
                "BOOTSTRAP_PORT: 61223|you may mean 'bootstrap', which belongs under 'overlay'",
                "links.exclud: a|did you mean 'exclude'",
                "expose: [{22: n1}]|each item of the list must be text, not a map",
                "expose: 22|names no members",
                "expose: [22 to n1, n2]|'n2' names no members"
            })
    void errorsInListsAndDottedKeysAreExplained(String text, String expected) throws IOException {
        String message = InvalidConfigException.text(read(text).problems());
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mqtt.listen=1883", "relay=01234567", "relay=123456e8"})
    void setReadsANumberAsTheFileDoes(String set) throws IOException {
        NodeConfig written = read(set.replace("=", ": ")).orThrow();
        NodeConfig given = new NodeConfigReader(Map.of())
                .read(null, GivenSetting.sets(List.of(set)))
                .orThrow();
        assertEquals(written.streams(), given.streams());
        assertEquals(written.mqtt(), given.mqtt());
    }

    @Test
    void aBarePortMeansLoopback() throws IOException {
        Path file = Files.writeString(directory.resolve("node.yaml"), "socks: 1080\n");
        NodeConfigReader reader = new NodeConfigReader(Map.of("EGOIST_SOCKS", "1081"));
        assertEquals(
                new Endpoint("127.0.0.1", 1080),
                new NodeConfigReader(Map.of())
                        .read(file, List.of())
                        .orThrow()
                        .streams()
                        .socks());
        assertEquals(
                new Endpoint("127.0.0.1", 1081),
                reader.read(file, List.of()).orThrow().streams().socks());
        Files.writeString(file, "socks: 70000\n");
        Checked<NodeConfig> read = new NodeConfigReader(Map.of()).read(file, List.of());
        String told = InvalidConfigException.text(read.problems());
        assertTrue(told.contains("1 to 65535"), told);
    }

    @Test
    void thereAreNoRulesByDefault() {
        assertEquals(
                StreamRules.NONE,
                new NodeConfigReader(Map.of()).read(null, List.of()).orThrow().streams());
    }

    @Test
    void anErrorNamesItsKey() {
        Checked<NodeConfig> read =
                new NodeConfigReader(Map.of()).read(null, List.of(GivenSetting.flag("--expose", "expose", "5432")));
        assertFalse(read.ok());
        String told = InvalidConfigException.text(read.problems());
        assertTrue(told.contains("expose") && told.contains("names no members"), told);
    }
}
