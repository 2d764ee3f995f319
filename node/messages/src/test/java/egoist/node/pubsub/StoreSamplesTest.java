package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.ByteString;
import egoist.node.wire.DurableWire;
import egoist.protocol.forwarding.dissemination.Interest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens a sample of each format of {@code messages.db}. {@code -Degoist.golden=write} writes a missing one; none ever changes. */
class StoreSamplesTest extends StoreFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aSampleOpens(int version) throws IOException {
        String name = "messages-" + version + ".db";
        if ("write".equals(System.getProperty("egoist.golden")) && getClass().getResource(name) == null) {
            writeSample(name);
            return;
        }
        hub.crash();
        try (InputStream sample = getClass().getResourceAsStream(name)) {
            Files.copy(sample, file(hub));
        }
        hub.start();
        hub.state.subscriptions.run(() -> hub.state.sessions.hold(false)); // its members are gone
        SubscriptionFeed remote = other.subscribe("#");
        StoredSession session = hub.state.deliveries.session("s");
        String bundle = version == 1 ? "" : "a=1, b=2, ";
        assertEquals(Map.of("note", ByteString.copyFromUtf8("kept")), session.notes());
        assertEquals("own=1, " + bundle + "plug=online, own-will=gone", drain(session));
        assertEquals("own=1*, plug=online*", read(hub.subscribe("#")));
        hub.publish(durable("own", "1").attempt("key"));
        sensor.crash();
        fleet.run(40);
        assertEquals("plug=offline", drain(session));
        assertEquals("own=1, " + bundle + "own-will=gone", read(remote));
        assertEquals(version == 1 ? List.of("own", "own-will") : List.of("own", "a", "b", "own-will"), loggedTopics());
    }

    private List<String> loggedTopics() {
        DurableWire.Ask ask = DurableWire.Ask.newBuilder()
                .setAfter(0)
                .addAllInterest(Interest.ALL.patterns())
                .build();
        DurableWire.Page.Builder page = DurableWire.Page.newBuilder();
        hub.state.store.read(
                database -> hub.state.log.read(database, ask, 0, 1 << 20, page), failure -> assertNull(failure));
        hub.runStore();
        return page.getItemsList().stream().map(DurableWire.Item::getTopic).toList();
    }

    private void writeSample(String name) throws IOException {
        session(hub).put("note", ByteString.copyFromUtf8("kept"));
        hub.publish(durable("own", "1").retained(true).attempt("key"));
        hub.publish(durable("a", "1"));
        hub.publish(durable("b", "2"));
        hub.state.wills.register("client", durable("own-will", "gone"), Duration.ZERO);
        fleet.settle();
        connect(sensor);
        fleet.run(3);
        hub.crash();
        Path folder = Files.createDirectories(Path.of("src/test/resources/egoist/node/pubsub"));
        Files.copy(file(hub), folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }

    /** In this sample, a session was behind by two readings, which only their publisher has. */
    @Test
    void aSessionInASampleOfVersion4IsStillBehind() throws IOException {
        String name = "messages-4.db";
        session(hub).detach();
        sensor.publish(durable("meter", "1"));
        fleet.run(2);
        hub.diskFails = true;
        sensor.publish(durable("meter", "2"));
        fleet.run(2);
        sensor.publish(durable("meter", "3"));
        fleet.run(2);
        sensor.cut = true;
        hub.diskFails = false;
        hub.stop();
        if ("write".equals(System.getProperty("egoist.golden")) && getClass().getResource(name) == null) {
            Files.copy(file(hub), Path.of("src/test/resources/egoist/node/pubsub", name));
            return;
        }
        try (InputStream sample = getClass().getResourceAsStream(name)) {
            hub.restore(Map.of("messages.db", sample.readAllBytes()));
        }
        assertEquals(List.of("n2"), consumers(hub).get(0).behind());
        sensor.cut = false;
        fleet.run(15);
        assertEquals("meter=1, meter=2, meter=3", drain(session(hub)));
    }

    /** The files of two real nodes of version 0.6. The source was killed, so its file is empty but for its write-ahead log. */
    @Test
    void theStoresOfVersion06OpenWhole() throws IOException {
        hub.crash();
        hub.endedMillis = 0;
        hub.wallMillis = 1_798_570_400_000L; // just after they were written
        hub.start();
        hub.restore(released("server", "messages.db"));
        hub.cut = true;
        StoredSession session = hub.state.deliveries.session("mqtt/recorder");
        assertEquals(Set.of("expiry", "filter/meter/energy"), session.notes().keySet());
        assertEquals("meter/energy=1, meter/energy=2, meter/energy=3", drain(session));
        assertEquals("meter/unit=kWh*", read(hub.subscribe("#")));
        hub.restore(released("sensor", "messages.db", "messages.db-wal"));
        assertEquals("meter/unit=kWh*", read(hub.subscribe("#")));
        assertEquals(Collections.nCopies(5, "meter/energy"), loggedTopics().subList(1, 6));
        assertEquals(List.of(), hub.warnings);
    }

    private Map<String, byte[]> released(String node, String... names) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        for (String name : names) {
            try (InputStream sample = getClass().getResourceAsStream(node + "-0.6-" + name)) {
                files.put(name, sample.readAllBytes());
            }
        }
        return files;
    }
}
