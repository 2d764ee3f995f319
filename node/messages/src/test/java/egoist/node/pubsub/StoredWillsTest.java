package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.Will;
import egoist.node.pubsub.store.Tables;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Testament;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StoredWillsTest extends StoreFixture {
    @Test
    void membersDeliverAWillOnceAndTheTrueStateReturns() {
        SubscriptionFeed feed = hub.subscribe("#");
        connect(sensor);
        fleet.run(3);
        sensor.cut = true;
        fleet.run(10);
        sensor.cut = false;
        fleet.run(10);
        assertEquals("plug=online, plug=offline, plug=online*", read(feed));
        sensor.crash();
        fleet.run(10);
        assertEquals("plug=offline", read(feed));
        sensor.start();
        fleet.run(20);
        assertEquals("", read(feed));
        assertEquals("plug=offline*", read(hub.subscribe("#")));
    }

    @Test
    void aMessageFromBeforeTheCrashDoesNotRepeatTheWill() {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.state.wills.register("plug", durable("plug", "offline").retained(true), Duration.ZERO);
        fleet.run(3);
        sensor.publish(durable("plug", "online").retained(true));
        sensor.runStore();
        sensor.crash();
        fleet.run(10);
        sensor.start();
        fleet.run(20);
        assertEquals("plug=offline, plug LOST 1", read(feed));
    }

    @ParameterizedTest
    @CsvSource({"0", "10"})
    void membersDeliverAWillThatARestoredSourceHasForgotten(int secondsOff) throws IOException {
        sensor.publish(durable("plug", "online").retained(true));
        fleet.run(3);
        Map<String, byte[]> backup = sensor.backUp();
        sensor.restart();
        connect(sensor);
        fleet.run(3);
        sensor.crash();
        fleet.run(secondsOff);
        sensor.restore(backup);
        fleet.run(30);
        assertEquals("plug=offline*", read(hub.subscribe("#")));
    }

    @Test
    void aValueThatAWillHasHiddenFollowsTheOlderOnesOfTheLog() {
        connect(sensor);
        session(hub).detach();
        fleet.run(3);
        hub.stop();
        sensor.publish(durable("plug", "old").retained(true));
        fleet.run(1);
        sensor.diskStalls = true;
        hub.start();
        SubscriptionFeed watcher = hub.subscribe("plug");
        fleet.run(2);
        sensor.publish(draft("plug", "new").retained(true));
        fleet.run(2);
        hub.cut = true;
        fleet.run(50);
        assertEquals("plug=online*, plug=new, plug=offline", read(watcher));
        hub.cut = false;
        sensor.diskStalls = false;
        fleet.run(70);
        assertEquals("plug=old*, plug=new*", read(watcher));
    }

    @Test
    void aWillOutlastsAPowerCutOfAllMachines() {
        connect(sensor);
        fleet.run(3);
        fleet.running().forEach(Fleet.Member::crash);
        hub.start();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(40);
        assertEquals("plug=online*, plug=offline", read(feed));
    }

    @Test
    void aClientThatMovesDoesNotEndOffline() {
        SubscriptionFeed feed = hub.subscribe("#");
        Will old = connect(sensor);
        fleet.run(3);
        connect(other);
        fleet.run(3);
        old.publish(Duration.ofSeconds(4));
        fleet.run(3);
        assertEquals("plug=online, plug=online", read(feed));
    }

    @Test
    void aWillThatIsNotRetainedArrivesOnce() {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.state.wills.register("plug", durable("plug", "gone"), Duration.ZERO);
        fleet.run(3);
        sensor.crash();
        fleet.run(10);
        assertEquals("plug=gone", read(feed));
        sensor.start();
        fleet.run(10);
        assertEquals("", read(feed));
    }

    @Test
    void deletingAWillLeavesItsSuccessorOnTheDisk() {
        Testament later = Testament.newBuilder()
                .setSince(2)
                .setMessage(Item.newBuilder().setTopic("plug").setPayload(ByteString.copyFromUtf8("gone")))
                .build();
        StoredSession session = session(hub);
        hub.state.store.insist(database -> {
            Tables.putWill(database, hub.id, later);
            Tables.deleteWill(database, hub.id, later.toBuilder().setSince(1).build());
        });
        session.detach();
        hub.restart();
        fleet.run(1);
        assertEquals("plug=gone", drain(session(hub)));
    }

    @ParameterizedTest
    @CsvSource({"plug, false", "plug, true", "other, false"})
    void aPlainValueThatFollowsAStoredMessageOutlastsARestartToo(String storedTopic, boolean read) {
        StoredSession session = session(hub);
        fleet.run(1);
        sensor.publish(durable(storedTopic, "offline").retained(true));
        fleet.settle();
        if (read) {
            assertEquals("plug=offline", drain(session));
        }
        sensor.publish(draft("plug", "online").retained(true));
        fleet.run(2);
        hub.crash();
        hub.start();
        fleet.run(5);
        assertEquals(storedTopic + "=offline, plug=online", drain(session(hub)));
    }

    @Test
    void aPlainValueIsNotStoredForASessionThatKeepsUp() {
        StoredSession session = session(hub);
        fleet.run(1);
        sensor.publish(durable("plug", "offline").retained(true));
        fleet.settle();
        session.release(session.feed().next().storedId());
        sensor.publish(draft("plug", "online").retained(true));
        fleet.settle();
        assertEquals(0, session.feed().next().storedId());
    }
}
