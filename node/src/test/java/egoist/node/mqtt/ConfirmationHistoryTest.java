package egoist.node.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.node.http.LoneNode;
import egoist.node.http.Token;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.StoredSession;
import egoist.node.pubsub.store.NotStored;
import egoist.node.rig.Effort;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Subscription;
import java.io.EOFException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories of a real node whose disk fails at times, and which restarts. Whatever it has confirmed over MQTT, HTTP
 * or its Java API must hold after a restart, and messages with QoS 2 must arrive once. {@code -Degoist.history.seed=N}
 * repeats one history.
 */
@Tag("slow")
@Timeout(3600)
class ConfirmationHistoryTest {
    private static final int STEPS = 120;
    private static final List<String> FILTERS = List.of("news", "weather");

    @TempDir
    private Path directory;

    private final Set<String> confirmedKinds = new TreeSet<>();
    private final Set<String> refusedKinds = new TreeSet<>();

    @Test
    void whatTheNodeHasConfirmedSurvivesARestart() throws Exception {
        Integer only = Integer.getInteger("egoist.history.seed");
        int first = only == null ? 0 : only;
        for (int seed = first; seed < first + (only == null ? Effort.cases(4, 200) : 1); seed++) {
            try (History history = new History(Files.createDirectory(directory.resolve("seed" + seed)), seed)) {
                history.check();
            } catch (AssertionError | IOException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
        assertTrue(
                only != null || (confirmedKinds.size() >= 8 && refusedKinds.size() >= 8),
                "most kinds of request must meet both states of the disk: " + confirmedKinds + refusedKinds);
    }

    private final class History implements AutoCloseable {
        private final SplittableRandom random;
        private final LoneNode lone;
        private final Path file;
        private final Path away;
        private MqttRig rig;

        /** Whether a session, or a session's filter, must exist. A refused request leaves that open. */
        private final Map<String, Boolean> promised = new HashMap<>();

        private final List<String> published = new ArrayList<>();
        private final List<String> received = new ArrayList<>();

        /** The packet ids for which the subscriber with QoS 2 awaits PUBREL. */
        private final Set<String> unreleased = new HashSet<>();

        private boolean publisherAwaitsPubComp;
        private boolean mayRefuse;

        History(Path folder, int seed) throws Exception {
            random = new SplittableRandom(seed);
            lone = new LoneNode(folder);
            file = lone.node().settings().dataDirectory().resolve("messages.db");
            away = folder.resolve("away");
            serve();
        }

        private void serve() throws IOException {
            lone.node().follow(TopicRules.parse("news from n1, weather from n1"));
            rig = new MqttRig(lone.node());
        }

        void check() throws Exception {
            rig.resume("valve", false).subscribe("command", 2).close();
            for (int step = 0; step < STEPS; step++) {
                act(FILTERS.get(random.nextInt(FILTERS.size())));
            }
            restart();
            try (RawClient valve = rig.resume("valve", true)) {
                while (received.size() < published.size()) {
                    answer(valve, valve.read());
                }
                receiveWhatIsReady(valve);
            }
            assertEquals(published, received);
        }

        private void act(String filter) throws Exception {
            switch (random.nextInt(19)) {
                case 0, 1 -> toggleDisk();
                case 2 -> restart();
                case 3, 4, 5, 6 -> publishOrRelease();
                case 7, 8 -> request("delivery", () -> receiveWhatIsReady(connect("valve", true)));
                case 9 ->
                    change(
                            "CONNECT",
                            "mqtt/a",
                            Map.of(),
                            () -> connect("a", true).ping() != null);
                case 10 ->
                    change("SUBSCRIBE", "mqtt/a", Map.of(filter, true), () -> ask("82 0001 00 '" + filter + "' 01"));
                case 11 ->
                    change("UNSUBSCRIBE", "mqtt/a", Map.of(filter, false), () -> ask("a2 0001 00 '" + filter + "'"));
                case 12 ->
                    end("clean start", "mqtt/a", () -> connect("a", false).ping() != null);
                case 13 -> openOverHttp(filter);
                case 14 -> change("Java session", "api/c", only(filter), () -> subscribeInJava(filter));
                case 15 -> endThroughApi();
                case 16 -> {
                    if (request("HTTP publish", () -> http("POST", "publish?topic=command&durable=true"))) {
                        published.add("");
                    }
                }
                case 17 -> {
                    if (openOverHttpAndSometimesFail(filter)) {
                        end("consumers --end", "api/b", () -> http("POST", "consumers/end?name=session:b"));
                    }
                }
                default -> {
                    if (openOverHttpAndSometimesFail(filter)) {
                        request("acknowledge", () -> http("POST", "acknowledge?session=b&id=00000000-s1-1"));
                    }
                }
            }
        }

        @CanIgnoreReturnValue
        private boolean openOverHttp(String filter) throws Exception {
            boolean confirmed = request("HTTP session", () -> http("GET", "subscribe?session=b&topic=" + filter));
            promise("api/b", true, only(filter), confirmed);
            return confirmed;
        }

        private boolean openOverHttpAndSometimesFail(String filter) throws Exception {
            boolean confirmed = openOverHttp(filter);
            if (random.nextInt(3) == 0 && Files.exists(file)) {
                toggleDisk();
            }
            return confirmed;
        }

        private void toggleDisk() throws IOException {
            mayRefuse = true;
            if (Files.exists(file)) {
                Files.move(file, away); // the store then fails each transaction, as on a full disk
            } else {
                Files.move(away, file);
            }
        }

        private void restart() throws Exception {
            close();
            if (Files.exists(away)) {
                Files.move(away, file);
            }
            mayRefuse = false;
            lone.start();
            NodeTopics topics = (NodeTopics) lone.node().topics();
            Set<String> found = new HashSet<>();
            for (String name : topics.sessionNames("")) {
                StoredSession session = topics.session(name);
                found.add(name);
                session.feed().filters().forEach(filter -> found.add(name + " " + filter));
                session.detach();
            }
            promised.forEach((fact, holds) -> assertEquals(holds, found.contains(fact), fact));
            serve();
        }

        /** Returns whether the node has confirmed a request, which it must unless its disk has failed in this run. */
        @CanIgnoreReturnValue
        private boolean request(String kind, Callable<Boolean> request) throws Exception {
            boolean confirmed;
            try {
                confirmed = request.call();
            } catch (EOFException | SocketException | NotStored e) {
                confirmed = false;
            }
            assertTrue(confirmed || mayRefuse, () -> kind + " was refused: " + rig.log);
            (confirmed ? confirmedKinds : refusedKinds).add(kind);
            return confirmed;
        }

        private void change(String kind, String session, Map<String, Boolean> filters, Callable<Boolean> request)
                throws Exception {
            promise(session, true, filters, request(kind, request));
        }

        private void end(String kind, String session, Callable<Boolean> request) throws Exception {
            promise(session, false, only(""), request(kind, request));
        }

        private void promise(String session, boolean exists, Map<String, Boolean> filters, boolean confirmed) {
            Map<String, Boolean> facts = new HashMap<>(Map.of(session, exists));
            filters.forEach((filter, holds) -> facts.put(session + " " + filter, holds));
            if (confirmed) {
                promised.putAll(facts);
            } else {
                facts.forEach((fact, holds) -> promised.remove(fact, !holds));
            }
        }

        private Map<String, Boolean> only(String filter) {
            Map<String, Boolean> filters = new HashMap<>();
            FILTERS.forEach(one -> filters.put(one, one.equals(filter)));
            return filters;
        }

        private boolean subscribeInJava(String filter) {
            try (Subscription session = lone.node().topics().subscribe("c", FILTERS.subList(0, 1), CatchUp.NONE)) {
                if (!filter.equals(FILTERS.get(0))) {
                    promised.keySet().removeIf(fact -> fact.startsWith("api/c "));
                    session.add(filter, CatchUp.NONE);
                    session.remove(FILTERS.get(0));
                }
            } catch (NotStored e) {
                promised.keySet().removeIf(fact -> fact.startsWith("api/c "));
                throw e;
            }
            return true;
        }

        private void endThroughApi() throws Exception {
            if (random.nextBoolean()) {
                end("HTTP end", "api/c", () -> http("POST", "acknowledge?session=c&end=true"));
            } else {
                end("Java end", "api/c", () -> {
                    lone.node().topics().endSession("c");
                    return true;
                });
            }
        }

        private boolean http(String method, String route) throws IOException {
            URI uri = URI.create("http://" + lone.api + "/v1/" + route);
            HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
            try {
                request.setRequestMethod(method);
                request.setRequestProperty(
                        "Authorization", Token.read(lone.tokenFile).header());
                int status = request.getResponseCode();
                assertTrue(status == 200 || status == 503 || status == 507, route + ": " + status);
                if (status == 503
                        && new String(request.getErrorStream().readAllBytes(), StandardCharsets.UTF_8)
                                .contains("another subscriber")) {
                    return http(method, route); // on a busy machine, the previous response ends late
                }
                return status == 200;
            } finally {
                request.disconnect();
            }
        }

        /** Connects with MQTT 5, except for the subscriber with QoS 2. */
        private RawClient connect(String id, boolean persistent) throws Exception {
            String rest = id.equals("valve")
                    ? "04 c0 0000 'valve' 'u'"
                    : "05 " + (persistent ? "40 0000 05 1100000e10 '" : "42 0000 00 '") + id + "'";
            RawClient client = rig.open().send("10 'MQTT' " + rest + " 'secret'");
            if (client.read()[2] != 0) {
                throw new EOFException();
            }
            return client;
        }

        private boolean ask(String packet) throws Exception {
            byte[] reply = connect("a", true).send(packet).read();
            return reply[0] != (byte) 0xe0 && reply[reply.length - 1] >= 0;
        }

        /** All messages have one packet id, and many the same payload, so a release that is lost would lose the next. */
        private void publishOrRelease() throws Exception {
            if (publisherAwaitsPubComp) {
                publisherAwaitsPubComp = !request(
                        "PUBCOMP", () -> connect("till", true).send("62 0001").read()[0] == 0x70);
                return;
            }
            String payload = Integer.toString(published.size() / 3);
            publisherAwaitsPubComp = request("PUBREC", () -> {
                byte[] reply = connect("till", true)
                        .send("34 'command' 0001 00 <" + payload + ">")
                        .read();
                return reply[0] == 0x50 && reply.length == 3;
            });
            if (publisherAwaitsPubComp) {
                published.add(payload);
            }
        }

        private boolean receiveWhatIsReady(RawClient valve) throws IOException {
            try (valve) {
                for (int round = 0; round < 5; round++) {
                    valve.send("c0");
                    for (byte[] packet = valve.read(); packet[0] != (byte) 0xd0; packet = valve.read()) {
                        answer(valve, packet);
                    }
                }
            }
            return true;
        }

        /** Follows section 4.3.3 of MQTT 3.1.1. */
        private void answer(RawClient valve, byte[] packet) throws IOException {
            if (packet[0] == 0x62) {
                String id = HexFormat.of().formatHex(packet, 1, 3);
                unreleased.remove(id);
                valve.send("70 " + id);
                return;
            }
            int start = 3 + "command".length();
            String id = HexFormat.of().formatHex(packet, start, start + 2);
            if (unreleased.add(id)) {
                received.add(new String(packet, start + 2, packet.length - start - 2, StandardCharsets.UTF_8));
            }
            valve.send("50 " + id);
        }

        @Override
        public void close() throws IOException {
            try {
                rig.close();
            } finally {
                lone.close();
            }
        }
    }
}
