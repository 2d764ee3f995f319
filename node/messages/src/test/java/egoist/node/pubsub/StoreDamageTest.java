package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged rows, failing writes, a store that cannot be opened at first, and the size of the file. */
@Tag("slow")
class StoreDamageTest extends StoreFixture {
    @Test
    void aDamagedRowOfAQueueIsAGapAndCanBeReleased() throws SQLException {
        session(hub);
        hub.publish(durable("a", "1"));
        hub.publish(durable("a", "2"));
        fleet.run(1);
        hub.publish(durable("a", "3"));
        fleet.settle();
        hub.crash();
        execute(hub, "UPDATE queue SET item = x'ffffffffffff' WHERE items > 1");
        hub.start();
        fleet.run(1);
        StoredSession session = session(hub);
        assertEquals("# LOST -1, a=3", drain(session));
        session.releaseUpTo(session.readId());
        hub.publish(durable("b", "4"));
        assertEquals("b=4", drain(session));
        assertEquals("", hub.problem);
    }

    @Test
    void aDamagedRowOfTheLogIsAGapBetweenTheOthers() throws SQLException {
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(1);
        sensor.cut = true;
        for (String topic : List.of("a", "b", "c")) {
            sensor.publish(durable(topic, "1"));
            fleet.run(1);
        }
        sensor.crash();
        execute(
                sensor,
                "UPDATE content SET item = x'ff' WHERE sequence = (SELECT sequence FROM log WHERE topic = 'b')");
        sensor.cut = false;
        sensor.start();
        fleet.run(5);
        assertEquals("a=1, b LOST 1, c=1", read(feed));
    }

    @Test
    void otherDamagedRowsAreLeftOutAndMembersKeepTheValues() throws SQLException {
        session(hub);
        hub.publish(durable("a", "1").retained(true));
        hub.publish(durable("b", "2").retained(true));
        fleet.run(3);
        hub.crash();
        execute(hub, "UPDATE own_retained SET item = x'ff' WHERE topic = 'a'");
        execute(hub, "UPDATE session SET saved = x'ff'");
        hub.start();
        fleet.run(10);
        assertEquals("b=2*", read(hub.subscribe("#")));
        assertEquals("a=1*, b=2*", read(other.subscribe("#")));
        assertTrue(hub.warnings.get(0).contains("[own_retained, session]"), hub.warnings::toString);
    }

    @Test
    void anErrorFailsOneWriteAndStaysVisible() {
        SubscriptionFeed feed = hub.subscribe("#");
        List<IOException> failures = new ArrayList<>();
        hub.state.store.write(
                database -> {
                    throw new OutOfMemoryError("simulated");
                },
                failures::add);
        hub.state.store.write(database -> {}, failure -> {
            throw new StackOverflowError("simulated");
        });
        hub.publish(durable("a", "1"));
        fleet.run(20);
        assertEquals("a=1", read(feed));
        assertTrue(failures.get(0).getMessage().contains("OutOfMemoryError"), failures::toString);
        assertTrue(hub.problem.contains("StackOverflowError"), hub.problem);
    }

    @Test
    void theNextFormatIsLeftAlone() throws SQLException {
        hub.publish(durable("a", "1"));
        fleet.settle();
        hub.crash();
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + file(hub));
                Statement statement = file.createStatement()) {
            statement.execute("PRAGMA user_version = 5");
        }
        hub.start();
        assertTrue(hub.problem.contains("format 5 of a later Egoist"), hub.problem);
    }

    @Test
    void aRepairedDiskDoesNotHideAnEarlierError() {
        hub.state.store.insist(database -> {
            throw new OutOfMemoryError("simulated");
        });
        fleet.settle();
        hub.diskFails = true;
        hub.publish(durable("a", "1"));
        fleet.run(1);
        hub.diskFails = false;
        fleet.run(6);
        assertTrue(hub.problem.contains("OutOfMemoryError"), hub.problem);
    }

    @Test
    void aStoreThatWasLockedAtTheStartOpensByItself() throws SQLException {
        session(hub);
        hub.publish(durable("own", "1").retained(true));
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        hub.crash();
        SubscriptionFeed live;
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + file(hub));
                Statement statement = file.createStatement()) {
            statement.execute("BEGIN EXCLUSIVE");
            hub.start();
            live = hub.subscribe("#");
            fleet.run(1);
            sensor.publish(durable("a", "2"));
            fleet.run(6);
            assertTrue(hub.problem.endsWith("another program has locked it"), hub.problem);
            assertThrows(IllegalStateException.class, () -> session(hub));
        }
        fleet.run(8);
        hub.publish(durable("own", "2"));
        assertEquals("", hub.problem);
        assertEquals("own=1, a=1, a=2, own=2", drain(session(hub)));
        assertEquals("a=2, own=1*, own=2", read(live));
    }

    @Test
    void sessionsShareALargePayloadUntilTheLastHasReleasedIt() throws IOException {
        List<StoredSession> sessions = IntStream.range(0, 20)
                .mapToObj(i -> hub.state.deliveries.session("s" + i))
                .toList();
        sessions.forEach(session -> session.feed().add("#", CatchUp.NONE));
        for (int round = 0; round < 7; round++) {
            sensor.publish(durable("image", round + " ".repeat(1 << 20)));
            for (StoredSession session : sessions) {
                assertEquals("image=" + round, drain(session));
                session.releaseUpTo(session.readId());
            }
        }
        hub.crash();
        assertTrue(Files.size(file(hub)) < 3 << 20, "" + Files.size(file(hub)));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 12})
    void theFileShrinksWhenItsBoundIsLowered(int mebibytes) throws IOException {
        StoreLimits low = sensor.limits;
        sensor.limits = StoreLimits.DEFAULT;
        sensor.cut = true;
        sensor.restart();
        for (int i = 0; i < mebibytes; i++) {
            sensor.publish(durable("a", " ".repeat(1 << 20)));
            fleet.settle();
        }
        sensor.limits = low;
        sensor.restart();
        sensor.crash();
        assertTrue(Files.size(file(sensor)) < low.bytes() * 5 / 4, "" + Files.size(file(sensor)));
    }
}
