package egoist.node.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.UserError;
import egoist.config.GivenSetting;
import egoist.node.Endpoint;
import egoist.node.NodeSettings;
import egoist.node.client.ApiAccess;
import egoist.node.client.ApiClient;
import egoist.node.client.NodePresence;
import egoist.node.client.Reconnection;
import egoist.node.client.TopicFollower;
import egoist.node.config.NodeConfigReader;
import egoist.node.http.Token;
import egoist.node.mqtt.RawClient;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.state.StoredTime;
import egoist.node.topic.CatchUp;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import egoist.protocol.policy.WiringProblem;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Starts real nodes despite a problem, ends the problem, and counts the supervisor's seconds without waiting for them. */
@Timeout(600)
@Tag("slow")
class NodeSupervisorTest {
    @TempDir
    private Path directory;

    private final List<NodeSupervisor> started = new ArrayList<>();
    private final Endpoint listen = Loopback.freeEndpoint();

    @AfterEach
    void stop() {
        started.forEach(NodeSupervisor::close);
    }

    private NodeSupervisor start(String name, String... settings) throws IOException {
        Path file = Files.writeString(
                directory.resolve(name + ".yaml"),
                "name: " + name + "\ndata-dir: " + name + "\nlisten: " + listen
                        + "\napi.listen: 127.0.0.1:0\nlog.level: error\nprotocol.drain: 0s\nsecurity.overlay-key-file: key\n");
        NodeConfigReader reader = new NodeConfigReader(Map.of());
        List<GivenSetting> given = GivenSetting.sets(List.of(settings), directory);
        Supplier<StartConfig> read = () -> StartConfig.read(reader, file, given);
        NodeSupervisor supervisor = new NodeSupervisor(
                read.get(),
                read,
                () -> reader.read(file, given),
                new StartSummary(NodeSettings.Role.MEMBER, new PrintWriter(new StringWriter())),
                restarts -> {});
        started.add(supervisor);
        supervisor.start();
        return supervisor;
    }

    private void writeKey() throws IOException {
        Files.writeString(directory.resolve("key"), "a secret that is long enough\n");
    }

    private static void retry(NodeSupervisor supervisor) {
        for (int second = 0; second < NodeSupervisor.PROGRAM_RETRY_SECONDS; second++) {
            supervisor.poll();
        }
    }

    private Endpoint api() {
        return NodePresence.apiAddress(directory.resolve("n1")).orElseThrow();
    }

    private String get(String path) {
        try (InputStream in = URI.create("http://" + api() + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String settings() throws IOException {
        return new ApiClient(api(), Await.DEADLINE)
                .get("/v1/config", Token.read(directory.resolve("n1/api.token")).header())
                .toString();
    }

    private JsonNode status() {
        return JsonMapper.shared().readTree(get("/v1/status"));
    }

    private List<String> causes() {
        return status().path("problems").findValuesAsString("cause");
    }

    private static ServerSocket occupy(Endpoint port) throws IOException {
        return new ServerSocket(port.port(), 1, InetAddress.getByName(port.host()));
    }

    private static RawClient mqtt(Endpoint address, String password) throws IOException {
        return new RawClient(address.port()).send("10 'MQTT' 04 c2 0000 '' 'u' '" + password.strip() + "'");
    }

    private void reloadWith(NodeSupervisor supervisor, String line) throws IOException {
        Files.writeString(directory.resolve("n1.yaml"), line + "\n", StandardOpenOption.APPEND);
        supervisor.reload();
    }

    @Test
    void aReloadNoticesDeletedSettingsAndRefusesAFileThatCannotStart() throws Exception {
        writeKey();
        Files.writeString(directory.resolve("short"), "x\n");
        NodeSupervisor supervisor = start("n1");
        Path file = directory.resolve("n1.yaml");
        String valid = Files.readString(file);
        for (String security : List.of("", "security.overlay-key-file: short\n")) {
            Files.writeString(file, valid.replace("security.overlay-key-file: key\n", security));
            supervisor.reload();
            retry(supervisor);
            assertTrue(status().path("problems").toString().contains("until the file is valid"), security);
        }
        Files.writeString(file, valid.replace("overlay-key-file: key", "insecure: true"));
        supervisor.reload();
        assertTrue(status().path("problems").toString().contains("removing it needs a restart"), status()::toString);
        Files.writeString(file, valid);
        supervisor.reload();
        assertEquals(List.of(), causes());
    }

    @Test
    void reloadsOpenChangeAndCloseTheMqttListener() throws Exception {
        writeKey();
        NodeSupervisor supervisor = start("n1");
        String withoutMqtt = Files.readString(directory.resolve("n1.yaml"));
        Path token = directory.resolve("n1/mqtt.token");
        assertFalse(Files.exists(token) || status().has("mqtt"));
        Endpoint address = Loopback.freeEndpoint();
        try (ServerSocket broker = occupy(address)) {
            reloadWith(supervisor, "mqtt.listen: " + broker.getLocalPort());
            assertEquals(List.of("port"), causes());
        }
        retry(supervisor);
        assertEquals(List.of(), causes());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(token)));

        String apiToken = Files.readString(directory.resolve("n1/api.token"));
        mqtt(address, apiToken).expect("20 00 04").close();
        try (RawClient client = mqtt(address, Files.readString(token)).expect("20 00 00")) {
            reloadWith(supervisor, "topics: t from all");
            client.subscribe("t", 0).send("30 't' <a>").expect("30 't' <a>");
            assertEquals(1, status().path("mqtt").path("clients").asInt());
            assertTrue(get("/metrics").contains("egoist_mqtt_rejected_total{reason=\"password\"} 1"));
            Files.writeString(token, apiToken);
            supervisor.reload();
            assertTrue(status().path("problems").toString().contains("holds the API's token"));
            Files.writeString(token, "another");
            supervisor.reload();
            client.expectClosed();
        }
        try (RawClient client = mqtt(address, "another").expect("20 00 00")) {
            try (ServerSocket broker = occupy(Loopback.freeEndpoint())) {
                Files.writeString(directory.resolve("n1.yaml"), withoutMqtt);
                reloadWith(supervisor, "mqtt.listen: " + broker.getLocalPort());
                assertTrue(status().path("problems").toString().contains(address + " stays open"));
                client.ping();
            }
            Files.writeString(directory.resolve("n1.yaml"), withoutMqtt);
            supervisor.reload();
            client.expectClosed();
        }
        assertFalse(status().has("mqtt"));
    }

    @Test
    void busyPortsAreOpenedOnceTheyAreFree() throws Exception {
        writeKey();
        Endpoint api = Loopback.freeEndpoint();
        Endpoint forward = Loopback.freeEndpoint();
        NodeSupervisor node;
        ServerSocket one = occupy(api);
        ServerSocket other = occupy(forward);
        try (one;
                other) {
            node = start("n1", "api.listen=" + api, "forward=" + forward + " -> n2:22");
            retry(node);
            assertTrue(get("/metrics").contains("egoist_problems{cause=\"port\"} 2.0"), status()::toString);
        }
        retry(node);
        assertEquals(List.of("rule"), causes(), "n2 has not joined");
        assertEquals(api, api());
        assertThrows(IOException.class, () -> occupy(forward));
    }

    @Test
    void nobodyIsServedUntilTheKeyAndTheDenyListCanBeRead() throws Exception {
        NodeSupervisor node = start("n1", "security.deny-list=denied");
        assertTrue(get("/metrics").contains("egoist_problems{cause=\"secrets\"} 2.0"));
        writeKey();
        retry(node);
        assertTrue(status().path("notReady").asString().contains("'denied': no such file"), status()::toString);
        Files.writeString(directory.resolve("denied"), "half an i");
        retry(node);
        assertTrue(status().path("notReady").asString().contains("denied line 1"), status()::toString);
        occupy(listen).close();

        Files.writeString(directory.resolve("denied"), "");
        retry(node);
        assertEquals(List.of(), causes());
        assertThrows(IOException.class, () -> occupy(listen));
    }

    @ParameterizedTest
    @CsvSource({"k=2, best-response", "metric=load, best-response", "protocol.view=partial, bounded-best-response"})
    void thePolicyThatStandsInSuitsTheOtherSettings(String setting, String policy) throws Exception {
        writeKey();
        start("n1", "policy=Late.java", "messages.forwarding=never.py", setting);
        assertEquals(policy, status().path("policy").asString());
    }

    @Test
    void theDefaultPolicyStandsInAndRulesCanStillBeReloaded() throws Exception {
        writeKey();
        NodeSupervisor node = start("n1", "policy=Late.java", "messages.forwarding=never.py");
        assertEquals(List.of("policy", "policy"), causes());
        assertEquals("balanced-best-response", status().path("policy").asString());
        Files.writeString(directory.resolve("n1.yaml"), "expose: 22 to n9\n", StandardOpenOption.APPEND);
        node.reload();
        assertTrue(settings().contains("22 to n9"));

        Files.writeString(directory.resolve("Late.java"), """
            public class Late implements %s {
                public %s choose(%s problem) { return %2$s.EMPTY; }
            }
            """.formatted(
                        WiringPolicy.class.getName(), Wiring.class.getName(), WiringProblem.class.getName()));
        retry(node);
        // The node has not restarted, so it has had the time to find that there is no member n9.
        assertEquals(List.of("rule", "policy"), causes(), status()::toString);
        assertEquals("Late.java", status().path("policy").asString());
    }

    @Test
    void aMissingRuleDoesNotLetAReloadReplaceThePolicyByAStandIn() throws Exception {
        writeKey();
        NodeSupervisor node = start("n1", "messages.forwarding=never.py");
        reloadWith(node, "policy: k-closest");
        assertEquals("k-closest", status().path("policy").asString());
        Path file = directory.resolve("n1.yaml");
        Files.writeString(file, Files.readString(file).replace("k-closest", "Missing.java"));
        node.reload();
        assertEquals("k-closest", status().path("policy").asString());
        assertTrue(status().path("problems").toString().contains("until the file is valid"), status()::toString);
    }

    @Test
    void aStoredTimeThatIsDaysAheadIsGivenUpWhenAMemberAnswers() throws Exception {
        writeKey();
        Path data = Files.createDirectory(directory.resolve("n1"));
        Instant ahead = Instant.now().plus(Duration.ofDays(3));
        Files.writeString(data.resolve("life"), ahead.toEpochMilli() + "000\n");
        Endpoint member = Loopback.freeEndpoint();
        start("n2", "listen=" + member);
        NodeSupervisor node = start("n1", "overlay.bootstrap=" + member);
        Await.until(
                "its admission",
                () -> {
                    node.poll();
                    return status().path("members").asInt() == 2;
                },
                this::status);
        assertEquals(List.of(), causes());
        assertTrue(StoredTime.in(data).isBefore(ahead.minus(Duration.ofDays(2))));
    }

    @Test
    void aRefusedReloadIsAProblemUntilTheFileIsValidAndThenTakesEffect() throws Exception {
        writeKey();
        NodeSupervisor node = start("n1");
        Path file = directory.resolve("n1.yaml");
        reloadWith(node, "expose: 22 too all");
        retry(node);
        assertTrue(get("/metrics").contains("egoist_problems{cause=\"configuration\"} 1.0"), status()::toString);

        Files.writeString(file, Files.readString(file).replace(" too ", " to "));
        retry(node);
        assertEquals(List.of("configuration"), causes(), "one read may meet half a file");
        retry(node);
        assertEquals(List.of(), causes());
        assertTrue(settings().contains("22 to all"));

        reloadWith(node, "protocol.ping: 9s\ntopics: news from n9");
        assertEquals(List.of("configuration", "rule"), causes(), status()::toString);
    }

    @Test
    void aWaitingNodeAsksSubscribersToReturn() throws Exception {
        start("n1", "topics=news from all");
        HttpURLConnection request = (HttpURLConnection) URI.create("http://" + api() + "/v1/subscribe?topic=news")
                .toURL()
                .openConnection();
        request.setRequestProperty(
                "Authorization", Token.read(directory.resolve("n1/api.token")).header());
        request.setRequestProperty("Last-Event-ID", "earlier");
        try (InputStream in = request.getInputStream()) {
            assertTrue(new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("id: earlier"));
        }
    }

    @Test
    void aFollowerWaitsForANodeThatHasNeverAnswered() throws Exception {
        start("n1", "topics=news from all");
        ApiAccess access = new ApiAccess(
                api(), Token.read(directory.resolve("n1/api.token")).header(), Await.DEADLINE);
        List<String> notes = new ArrayList<>();
        TopicFollower follower = new TopicFollower(
                () -> access, List.of("news"), CatchUp.RETAINED, null, new Reconnection(() -> {}, notes::add));
        UserError last = assertThrows(
                UserError.class,
                () -> follower.follow(new TopicFollower.Reader() {
                    @Override
                    public boolean event(JsonNode data, String id) {
                        return true;
                    }

                    @Override
                    public String doneId() {
                        return "";
                    }

                    @Override
                    public boolean idle() {
                        return true;
                    }
                }));
        assertEquals(1, notes.size(), "it has tried again");
        assertTrue(last.getMessage().contains("'key': no such file"), last::toString);
    }

    @Test
    void oneEditIsOneProblemAlthoughParametersComeAndGoWithIt() throws Exception {
        writeKey();
        NodeSupervisor supervisor = start("n1");
        Path file = directory.resolve("n1.yaml");
        String before = Files.readString(file);
        for (String edit : List.of("messages.forwarding: gossip", "metric: load")) {
            Files.writeString(file, before + "\n" + edit + "\n");
            supervisor.reload();
            String problems = status().path("problems").toString();
            assertEquals(1, causes().size(), problems);
            assertTrue(problems.contains("needs a restart"), problems);
        }
    }
}
