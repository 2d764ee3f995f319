package egoist.node.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.config.Checked;
import egoist.config.GivenSetting;
import egoist.config.InvalidConfigException;
import egoist.node.Endpoint;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.protocol.PeerConfig;
import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigReaderTest {
    @TempDir
    private Path directory;

    private Checked<NodeConfig> read(String yaml, Map<String, String> environment, GivenSetting... flags)
            throws IOException {
        Path file = Files.writeString(directory.resolve("node.yaml"), yaml);
        return new NodeConfigReader(environment).read(file, List.of(flags));
    }

    private static String told(Checked<NodeConfig> checked) {
        assertFalse(checked.ok(), "accepted");
        return InvalidConfigException.text(checked.problems());
    }

    @Test
    void needsNoFile() {
        NodeConfig config = new NodeConfigReader(Map.of()).read(null, List.of()).orThrow();
        assertEquals(61223, config.listen().port());
        assertEquals(new Endpoint("127.0.0.1", 61224), config.api().listen());
        assertEquals("balanced-best-response", config.recipe().policy());
        assertEquals("delay", config.recipe().metric());
        assertEquals(6, config.recipe().degree());
    }

    @Test
    void topicsAreATextAListOrAFlag() throws IOException {
        TopicRules expected = TopicRules.parse("news from n1 n2, metrics from all");
        assertEquals(
                expected,
                read("topics: [news from n1 n2, metrics from all]", Map.of())
                        .orThrow()
                        .topics());
        assertEquals(
                expected,
                read("topics: []", Map.of(), GivenSetting.flag("--topics", "topics", expected.toString()))
                        .orThrow()
                        .topics());
        assertEquals(
                List.of("+/#", "Küche, 1/+", "#"),
                List.copyOf(read("topics:\n- +/# from n1\n- '\"Küche, 1/+\" from n2'\n- '\"#\" from n3'", Map.of())
                        .orThrow()
                        .topics()
                        .sources()
                        .keySet()));
        assertEquals(TopicRules.NONE, read("k: 2", Map.of()).orThrow().topics());
        assertTrue(told(read("topics: [news from n1, metrics]", Map.of())).contains("'metrics' is not a topic with"));
    }

    @Test
    void theKeysOfTheStoreMakeItsLimits() throws IOException {
        assertEquals(StoreLimits.DEFAULT, read("k: 2", Map.of()).orThrow().store());
        assertEquals(
                StoreLimits.OFF,
                read("messages.store: false", Map.of()).orThrow().store());
        assertEquals(
                StoreLimits.OFF,
                read("messages: {store: False}", Map.of()).orThrow().store());
        assertEquals(
                StoreLimits.OFF,
                read("k: 2", Map.of("EGOIST_MESSAGES_STORE", "false")).orThrow().store());
        assertEquals(
                new StoreLimits(4096L << 20, Duration.ofDays(7)),
                read("messages: {store-size: 0x1000, store-age: 7d}", Map.of())
                        .orThrow()
                        .store());
    }

    @Test
    void theKeysOfMessagesMakeTheirSettings() throws IOException {
        MessageSettings usual = read("k: 2", Map.of()).orThrow().messages();
        assertEquals(MessageSettings.DEFAULT.withForwarding(usual.forwarding()), usual);
        assertTrue(usual.forwarding().needsOverlay());
        MessageSettings given = read(
                        "messages: {forwarding: {rule: gossip, mesh: 3}, retention: 5m, source-memory: 8, memory: 9,"
                                + " subscriber-memory: 7, source-rate: 200, rate: 300, uplink: 400}",
                        Map.of())
                .orThrow()
                .messages();
        assertEquals(3, given.forwarding().meshDegree());
        assertEquals(
                usual.withForwarding(given.forwarding())
                        .withRetention(Duration.ofMinutes(5))
                        .withMemory(8 << 20, 9 << 20)
                        .withSubscriberBytes(7 << 20)
                        .withRates(200_000, 300_000)
                        .withUplink(400_000),
                given);
        Map.of(
                        "memory: 16",
                        "must not exceed",
                        "rate: 100",
                        "must not exceed",
                        "uplink: 5",
                        "at least 100",
                        "forwarding: tre",
                        "tree",
                        "memory: x, rate: []",
                        "memory")
                .forEach((keys, error) -> assertTrue(
                        told(assertDoesNotThrow(() -> read("messages: {" + keys + "}", Map.of())))
                                .contains(error),
                        keys));
    }

    @Test
    void anAddressInBracketsMeansTheSameHoweverItIsGiven() throws IOException {
        Endpoint address = new Endpoint("fd00:2::1", 7001);
        for (String text : List.of("[fd00:2::1]:7001", "[fd00:2::1]:7001, 192.0.2.1")) {
            List<GivenSetting> given = List.of(
                    GivenSetting.flag("--overlay.bootstrap", "overlay.bootstrap", text),
                    GivenSetting.environment("EGOIST_OVERLAY_BOOTSTRAP", "overlay.bootstrap", text),
                    GivenSetting.sets(List.of("overlay.bootstrap=" + text)).get(0));
            for (GivenSetting one : given) {
                NodeConfig config =
                        read("overlay: {bootstrap: other}", Map.of(), one).orThrow();
                assertEquals(address, config.bootstraps().get(0));
            }
        }
    }

    @Test
    void flagsOverrideTheEnvironmentWhichOverridesTheFile() throws IOException {
        String yaml = "k: 2\nlisten: 127.0.0.1:1\nprotocol: {ping: 7s, epoch: 9s}\n";
        NodeConfig config = read(
                        yaml, Map.of("EGOIST_K", "3", "EGOIST_PROTOCOL_PING", "8s"), GivenSetting.flag("--k", "k", "4"))
                .orThrow();
        assertEquals(4, config.recipe().degree());
        assertEquals(
                Map.ofEntries(
                        Map.entry("epoch", "9s"),
                        Map.entry("path-probe", "10s"),
                        Map.entry("drain", "2s"),
                        Map.entry("ignore-noise", "true"),
                        Map.entry("smoothing-reset", "true"),
                        Map.entry("steady-costs", "true"),
                        Map.entry("link-ping", "3s"),
                        Map.entry("retry-links", "true"),
                        Map.entry("decision-pause", "200ms"),
                        Map.entry("epoch-jitter", "0.1"),
                        Map.entry("ping", "8s"),
                        Map.entry("repair", "immediate")),
                config.recipe().protocol());
        assertEquals(1, config.listen().port());
        Map<String, String> origins = config.settings().stream()
                .filter(setting -> List.of("k", "protocol.ping", "protocol.epoch", "log.level")
                        .contains(setting.path()))
                .collect(Collectors.toMap(
                        setting -> setting.path(),
                        setting -> setting.origin().text().replaceFirst("^.*/", "")));
        assertEquals(
                Map.of(
                        "k", "--k",
                        "protocol.ping", "$EGOIST_PROTOCOL_PING",
                        "protocol.epoch", "node.yaml:3:29",
                        "log.level", "default"),
                origins);
    }

    @Test
    void theProtocolBlockIsTheScenarios() throws IOException {
        NodeConfig config = read("""
            policy: {policy: epsilon-best-response, epsilon: 0.2}
            metric: load
            k: 3
            protocol: {keep-alive: 2s, repair: immediate}
            """, Map.of()).orThrow();
        PeerConfig peer = config.recipe().config();
        assertEquals(2_000_000, peer.partnership().keepAliveMicros());
        assertEquals(PeerConfig.Repair.IMMEDIATE, peer.rewiring().repair());
        assertEquals(Map.of("epsilon", "0.2"), config.recipe().policyParameters());
        TreeSet<String> keys = new TreeSet<>();
        NodeFormat.settings().stream()
                .map(NodeFormat.Setting::path)
                .filter(path -> path.startsWith("protocol."))
                .forEach(path -> keys.add(path.substring("protocol.".length())));
        TreeSet<String> parameters = new TreeSet<>();
        PeerConfig.parameters().forEach(parameter -> parameters.add(parameter.name()));
        assertEquals(parameters, keys);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "lissten: x | unknown key 'lissten' | listen",
                "k: 0 | E014 k | 1 to 64",
                "listen: 'a b:1' | E021 listen | is not a host name or address",
                "listen: 'host:70000' | E021 listen | 65535",
                "overlay: {bootstrap: 'a:1, b:x'} | overlay.bootstrap | host:port",
                "overlay: {name: 'a b'} | overlay.name | letters",
                "policy: best-responce | E013 policy | best-response",
                "api: {listen: '10.0.0.1:61224'} | api.listen | api.remote: true",
                "security: {keystore: /nowhere.p12} | E019 security.keystore | no such file",
                "protocol: {ping: 1s, ping-timeout: 3s} | E021 protocol | 'ping-timeout' must not be longer than"
                        + " 'ping'",
                "protocol: {refresh: 400s} | E021 protocol | at least three times 'refresh'",
                "log: {format: xml} | E013 log.format | text, json",
                "name: \"a\\nb\" | E021 name | one line"
            })
    void errorsStateWhatIsWrongAndWhatIsAllowed(String yaml, String what, String allowed) throws IOException {
        String told = told(read(yaml, Map.of()));
        assertTrue(told.contains(what), told);
        assertTrue(allowed == null || told.contains(allowed), told);
    }

    @Test
    void secretsMustGoTogether() throws IOException {
        Path key = Files.writeString(directory.resolve("k.p12"), "x");
        String told = told(read("security: {keystore: " + key + "}", Map.of()));
        assertTrue(told.contains("needs 'truststore'"), told);
        told = told(read("security: {keystore: k.p12, truststore: k.p12}", Map.of()));
        assertTrue(told.contains("needs 'password-file'"), told);
        told = told(read("security: {overlay-key-file: k.p12, insecure: true}", Map.of()));
        assertTrue(told.contains("choose one"), told);
    }

    @Test
    void errorsInVariablesNameTheVariable() throws IOException {
        String told = told(read("k: 2", Map.of("EGOIST_LIMITS_JOINS", "many")));
        assertTrue(told.contains("$EGOIST_LIMITS_JOINS: E012 limits.joins"), told);
        NodeConfigReader reader = new NodeConfigReader(
                Map.of("EGOIST_LISTN", "x", "EGOIST_DATA_MIRROR", "off", "EGOIST_API", "y", "PATH", "z"));
        assertEquals(List.of("EGOIST_LISTN"), reader.strayVariables());
    }

    @Test
    void filesAreRelativeToTheFileThatNamesThem() throws IOException {
        Files.writeString(directory.resolve("overlay.key"), "0123456789abcdef0123456789abcdef");
        NodeConfig config = read("data-dir: data\nsecurity: {overlay-key-file: overlay.key}", Map.of())
                .orThrow();
        assertEquals(directory.resolve("data"), config.dataDirectory());
        assertEquals(directory.resolve("overlay.key"), config.security().overlayKeys());
        assertEquals(directory.resolve("data/api.token"), config.api().tokenFile());
    }

    @Test
    void aNodeRefusesRulesWithPieces() {
        assertFalse(new NodeConfigReader(Map.of("EGOIST_MESSAGES_FORWARDING", "gossipsub"))
                .read(null, List.of())
                .ok());
        ForwardingRule rule = ForwardingRules.withPieceRules().get("gossipsub").create(Map.of());
        Exception error =
                assertThrows(IllegalArgumentException.class, () -> MessageSettings.DEFAULT.withForwarding(rule));
        assertTrue(String.valueOf(error.getMessage()).contains("propagation"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EGOIST_", "EGOIST_SEEDS_", "EGOIST_API_", "EGOIST_SERVICE_"})
    void theVariablesOfAKubernetesServiceAreNoTypos(String service) {
        Map<String, String> variables = new HashMap<>(Map.of("EGOIST_LISTN", "x", "EGOIST_MQTT_PORT", "1883"));
        List.of("SERVICE_HOST", "SERVICE_PORT", "SERVICE_PORT_LINKS", "PORT", "PORT_61223_UDP", "PORT_61223_TCP_ADDR")
                .forEach(name -> variables.put(service + name, "x"));
        assertEquals(List.of("EGOIST_LISTN", "EGOIST_MQTT_PORT"), new NodeConfigReader(variables).strayVariables());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"log.format: json\nk: [", "k: x\nlog:\n  level: y\n  format: json", "{k: x, log: {format: json}}"
            })
    void theFormatOfTheLogIsKnownDespiteOtherErrors(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("log.yaml"), text);
        NodeConfigReader reader = new NodeConfigReader(Map.of("EGOIST_K", "x"));
        assertTrue(reader.logsJson(file, GivenSetting.sets(List.of("k=x"))));
        assertFalse(reader.logsJson(file, GivenSetting.sets(List.of("log.format=text"))));
        assertTrue(reader.logsJson(null, GivenSetting.sets(List.of("log.format=json"))));
        assertTrue(new NodeConfigReader(Map.of("EGOIST_LOG_FORMAT", "json")).logsJson(null, List.of()));
        Files.writeString(file, "name: silent-about-its-log");
        assertTrue(reader.logsJson(file, GivenSetting.sets(List.of("log.format=json"))));
    }
}
