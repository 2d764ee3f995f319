package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.NodeSettings;
import egoist.node.identity.Credentials;
import egoist.node.identity.DenyList;
import egoist.node.identity.Identity;
import egoist.node.identity.OverlayKeys;
import egoist.node.monitor.Problems;
import egoist.node.pubsub.NodeTopics;
import egoist.node.rig.Await;
import egoist.node.rig.Loopback;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageSettings;
import egoist.protocol.PeerRecipe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A real node with an MQTT server whose clock only the test advances. */
final class MqttRig implements AutoCloseable {
    static final String PASSWORD = "secret";

    final Node node;
    final ServerContext context;
    final MqttServer server;
    final List<String> log = new CopyOnWriteArrayList<>();
    final Problems problems = new Problems(event -> log.add(event.detail()));
    private final AtomicLong nanos = new AtomicLong(System.nanoTime());
    private final AtomicLong advancedMillis = new AtomicLong();
    private final List<RawClient> clients = new ArrayList<>();

    /** Starts a server with memory for two packets of the largest size. */
    MqttRig(Node node) throws IOException {
        this.node = node;
        MqttSettings settings = settings(1024, false);
        context = new ServerContext(
                node.id().toString(),
                settings,
                (NodeTopics) node.topics(),
                problems,
                nanos::get,
                () -> System.currentTimeMillis() + advancedMillis.get(),
                0);
        server = MqttServer.start(
                settings.listen().resolve(),
                given -> PASSWORD.equals(new String(given, StandardCharsets.UTF_8)),
                context);
    }

    static Node startNode(Path folder, String name, MessageSettings messages, Endpoint... bootstraps)
            throws IOException, GeneralSecurityException {
        return startNode(nodeSettings(folder, name, messages, bootstraps));
    }

    static NodeSettings nodeSettings(Path folder, String name, MessageSettings messages, Endpoint... bootstraps)
            throws IOException, GeneralSecurityException {
        Credentials credentials = Credentials.sharedKey(
                Identity.selfSigned(name, "mqtt"), OverlayKeys.of("a key for MQTT tests"), DenyList.empty());
        return NodeSettings.of(
                        "mqtt",
                        new Endpoint(Loopback.HOST, 0),
                        folder.resolve(name),
                        credentials,
                        PeerRecipe.bestResponse(2))
                .withBootstraps(List.of(bootstraps))
                .withMessages(messages);
    }

    static Node startNode(NodeSettings settings) throws IOException {
        return withTopics(Node.start(settings));
    }

    static Node withTopics(Node node) {
        node.follow(TopicRules.parse("t from all, home/# from all, sensors/# from all, orders from boss"));
        return node;
    }

    static MqttSettings settings(int clients, boolean confirm) {
        return new MqttSettings(
                new Endpoint(Loopback.HOST, 0), Path.of("unused"), clients, clients, Duration.ofDays(1), confirm);
    }

    int port() {
        return server.status().listen().port();
    }

    RawClient open() throws IOException {
        RawClient client = new RawClient(port());
        clients.add(client);
        return client;
    }

    /** Connects with MQTT 3.1.1, a clean session and no keep-alive. */
    RawClient connect(String id) throws IOException {
        return open().send("10 'MQTT' 04 c2 0000 '" + id + "' 'u' 'secret'").expect("20 00 00");
    }

    /** Connects with MQTT 3.1.1 and a persistent session. */
    RawClient resume(String id, boolean present) throws IOException {
        return open().send("10 'MQTT' 04 c0 0000 '" + id + "' 'u' 'secret'").expect(present ? "20 01 00" : "20 00 00");
    }

    /** Connects with MQTT 5 and without Clean Start. */
    RawClient connect5(String id, String properties) throws IOException {
        RawClient client = open().send("10 'MQTT' 05 40 0000 " + properties + " '" + id + "' 'secret'");
        assertEquals(0, client.read()[2]);
        return client;
    }

    void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
        advancedMillis.addAndGet(time.toMillis());
        server.poll();
    }

    void awaitClients(int count) throws Exception {
        Await.until(count + " clients", () -> server.status().clients() == count, server::status);
    }

    /** Closes the clients and the server, but not the node. */
    @Override
    public void close() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        server.close();
        assertNull(server.status().rejected().get("thread-failed"), log::toString);
    }
}
