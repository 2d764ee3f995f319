package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.pubsub.message.Will;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.StoreConsumer;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with stores: a hub that wants everything, a sensor without rules, and a second hub. */
abstract class StoreFixture {
    private static final String ALL = "+/# from all";

    Fleet fleet;
    Fleet.Member hub;
    Fleet.Member sensor;
    Fleet.Member other;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, new StoreLimits(5 << 20, Duration.ofDays(1)), ALL, "", ALL);
        hub = fleet.node(1);
        sensor = fleet.node(2);
        other = fleet.node(3);
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    static Draft durable(String topic, String text) {
        return draft(topic, text).durable(true);
    }

    static Path file(Fleet.Member node) {
        return node.directory.resolve(Database.NAME);
    }

    static StoredSession session(Fleet.Member node) {
        StoredSession session = node.state.deliveries.session("s");
        session.feed().add("#", CatchUp.NONE);
        return session;
    }

    String drain(StoredSession session) {
        List<String> parts = new ArrayList<>();
        for (int idle = 0; idle < 2; fleet.settle()) {
            String part = read(session.feed());
            idle = part.isEmpty() ? idle + 1 : 0;
            parts.addAll(part.isEmpty() ? List.of() : List.of(part));
        }
        return String.join(", ", parts);
    }

    static List<StoreConsumer> consumers(Fleet.Member node) {
        CompletableFuture<List<StoreConsumer>> list = node.state.consumers.list();
        node.runStore();
        return list.join();
    }

    /** Does what {@code egoist node consumers --end} does. */
    static void end(Fleet.Member node, String name) {
        node.state.consumers.end(List.of(StoreConsumers.find(consumers(node), name)));
        node.runStore();
    }

    /** Changes the file of a node that has stopped. */
    static void execute(Fleet.Member node, String sql) throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + file(node));
                Statement statement = file.createStatement()) {
            assertTrue(statement.executeUpdate(sql) > 0, sql);
        }
    }

    static Will connect(Fleet.Member node) {
        Will will = node.state.wills.register("plug", durable("plug", "offline").retained(true), Duration.ZERO);
        node.publish(durable("plug", "online").retained(true));
        return will;
    }
}
