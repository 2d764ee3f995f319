package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.pubsub.store.Store;
import egoist.node.topic.CatchUp;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that are older than their node's last run, or that belong to another node. */
@Tag("slow")
class RestoredStoreTest extends StoreFixture {
    private Map<String, byte[]> backUp(Fleet.Member node) throws IOException {
        fleet.run(3);
        node.crash();
        Map<String, byte[]> files = node.backUp();
        node.start();
        fleet.run(3);
        return files;
    }

    @Test
    void aSourceKeepsItsUnchangedValuesAndRestatesNoOthers() throws IOException {
        List.of("alarm", "name", "set")
                .forEach(topic -> sensor.publish(draft(topic, "old").retained(true)));
        Map<String, byte[]> backup = backUp(sensor);
        other.cut = true;
        sensor.publish(draft("alarm", "").retained(true));
        sensor.publish(draft("later", "new").retained(true));
        sensor.publish(draft("set", "new").retained(true));
        fleet.run(3);
        SubscriptionFeed feed = hub.subscribe(CatchUp.NONE, "#");
        sensor.restore(backup);
        fleet.run(10);
        other.cut = false;
        fleet.run(10);
        assertEquals("# LOST -1", read(feed));
        assertEquals("later=new*, name=old*, set=new*", read(hub.subscribe("#")));
        assertEquals("name=old*", read(other.subscribe("#")));
        assertEquals(1, sensor.warnings.size(), sensor.warnings::toString);
    }

    @Test
    void aPositionShowsThatACopyOfARunningSourceIsOld() throws IOException {
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        Map<String, byte[]> copy = sensor.backUp();
        sensor.publish(durable("later", "2").retained(true));
        fleet.run(3);
        sensor.restore(copy);
        fleet.run(10);
        assertEquals("later=2*", read(hub.subscribe("#")));
    }

    @Test
    void aReceiverRepeatsNeitherItsQueueNorWhatItHadSince() throws IOException {
        session(hub);
        sensor.publish(durable("a", "queued"));
        Map<String, byte[]> backup = backUp(hub);
        sensor.publish(durable("a", "since"));
        assertEquals("a=queued, a=since", drain(session(hub)));
        fleet.run(1);
        hub.restore(backup);
        StoredSession session = session(hub);
        assertEquals("", drain(session), "it waits for a member");
        sensor.publish(durable("a", "new"));
        fleet.run(3);
        assertEquals("# LOST -1, a=new", drain(session));
        session.releaseUpTo(session.readId());
        hub.restart();
        fleet.run(15);
        assertEquals("", drain(session(hub)));
    }

    @Test
    void anUpgradeKeepsTheQueuesAlthoughTheLastRunOfTheEarlierVersionStoredNothing() throws SQLException {
        session(hub);
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        hub.crash();
        execute(hub, "DELETE FROM fact WHERE key LIKE 'runs%'"); // as in a store of version 2
        fleet.run(3);

        hub.start();
        fleet.run(3);
        hub.restart();
        fleet.run(3);
        assertEquals("a=1", drain(session(hub)));
    }

    @Test
    void aQueueIsDeliveredAfterTenSecondsWithoutAMember() {
        session(hub);
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        hub.cut = true;
        hub.restart();
        fleet.run(10);
        assertEquals("a=1", drain(session(hub)));
    }

    @Test
    void aLogThatReturnsIsNotDeliveredAgain() throws IOException {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1"));
        Map<String, byte[]> older = backUp(sensor);
        sensor.publish(durable("a", "2"));
        Map<String, byte[]> newer = backUp(sensor);
        sensor.restore(older);
        fleet.run(5);
        sensor.restore(newer);
        fleet.run(5);
        assertEquals("a=1, a=2, # LOST -1, # LOST -1, a LOST -1", read(feed));
    }

    @Test
    void aStoreOfAnotherIdentityOrOverlayIsSetAside() {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1"));
        fleet.run(2);
        sensor.rejoin();
        sensor.publish(durable("a", "2"));
        fleet.run(5);
        sensor.overlay = "elsewhere";
        sensor.restart();
        assertEquals("a=1, a=2, # LOST -1", read(feed), "the first identity has crashed, and can never return");
        assertFalse(Files.exists(file(sensor)));
        assertTrue(Files.exists(sensor.directory.resolve("messages-earlier.db")));
        assertTrue(sensor.warnings.get(1).endsWith("messages-earlier-2.db"), sensor.warnings::toString);
    }

    @Test
    void aRestoredReceiverKeepsNoValueThatItsRestoredSourceHasForgotten() throws IOException {
        sensor.publish(draft("name", "old").retained(true));
        Map<String, byte[]> ofSensor = backUp(sensor);
        sensor.publish(draft("set", "60").retained(true));
        Map<String, byte[]> ofHub = backUp(hub);
        sensor.publish(draft("set", "20").retained(true));
        fleet.run(3);
        sensor.restore(ofSensor);
        fleet.run(10);
        hub.restore(ofHub);
        fleet.run(10);
        assertEquals("name=old*", read(hub.subscribe("#")));
    }

    @Test
    void aMemberThatReturnsLateShowsNoSecondRestore() throws IOException {
        sensor.publish(durable("a", "1"));
        Map<String, byte[]> backup = backUp(sensor);
        sensor.publish(durable("a", "2"));
        fleet.run(3);
        other.cut = true;
        sensor.restore(backup);
        fleet.run(5);
        sensor.restart();
        other.cut = false;
        fleet.run(10);
        assertEquals(1, sensor.warnings.size(), sensor.warnings::toString);
    }

    @Test
    void aRestoredReceiverTakesNothingFromTheStreamBeforeItsSourceHasAnswered() throws IOException {
        session(hub);
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        hub.restart();
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "2"));
        sensor.runStore();
        sensor.send();
        hub.receive(sensor);
        assertEquals("", read(feed));
        fleet.settle();
        assertEquals("a=2", read(feed));
    }

    @Test
    void aRestoredNodeDoesNotRepeatItsOwnLog() throws IOException {
        session(hub).detach();
        fleet.run(3);
        hub.publish(durable("a", "1"));
        hub.stepStore(); // the log has the message, and the session does not yet
        Map<String, byte[]> copy = hub.backUp();
        fleet.settle();
        assertEquals("a=1", drain(session(hub)));
        backUp(hub);
        hub.restore(copy);
        fleet.run(5);
        assertEquals("# LOST -1", drain(session(hub)));
    }

    @Test
    void aStoreRecordsARunBeforeAnyOtherThreadCanTellAMemberOfIt() {
        hub.publish(durable("a", "1"));
        fleet.settle();
        hub.crash();
        hub.diskFails = false;
        Store store = new Store(hub.directory, true, hub.id + " in " + hub.overlay, hub);
        store.load(contents -> {}, () -> {});
        assertTrue(store.exists() && store.recordsRun());
        store.close();
    }

    @Test
    void aValueThatEndedWithItsStoreStillOutdatesABackup() throws IOException {
        sensor.publish(draft("set", "60").retained(true));
        Map<String, byte[]> backup = backUp(sensor);
        sensor.publish(draft("set", "20").retained(true));
        fleet.run(3);
        sensor.restore(Map.of());
        fleet.run(10);
        hub.restart();
        other.restart();
        assertEquals("", read(hub.subscribe("#")));
        sensor.restore(backup);
        fleet.run(10);
        assertEquals("", read(hub.subscribe("#")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueOfALaterRunOutdatesABackupWhateverTheClocksSay(boolean membersRestart) throws IOException {
        sensor.wallMillis += 120_000;
        sensor.publish(draft("set", "60").retained(true));
        Map<String, byte[]> backup = backUp(sensor);
        sensor.wallMillis -= 120_000;
        sensor.restore(Map.of());
        sensor.publish(draft("set", "20").retained(true));
        fleet.run(3);
        sensor.crash();
        if (membersRestart) {
            hub.restart();
            other.restart();
        }
        sensor.restore(backup);
        fleet.run(10);
        sensor.restart();
        fleet.run(10);
        assertEquals("set=20*", read(hub.subscribe("#")));
        assertTrue(sensor.state.queue.own.retained().stream()
                .allMatch(value -> value.payload().isEmpty()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueFromAfterARestoreReplacesOneWithALaterStamp(boolean durable) throws IOException {
        sensor.publish(durable("a", "1"));
        Map<String, byte[]> backup = backUp(sensor);
        sensor.wallMillis += 200_000;
        sensor.publish(durable("set", "60").retained(true));
        fleet.run(3);
        hub.cut = true;
        sensor.wallMillis -= 200_000;
        sensor.restore(backup);
        fleet.run(5);
        sensor.publish(draft("set", "20").retained(true).durable(durable));
        fleet.run(70);
        sensor.restart();
        hub.cut = false;
        fleet.run(10);
        assertEquals("set=20*", read(hub.subscribe("set")));
    }

    @Test
    void aValueThatAnOlderBackupHasRestatedYieldsToANewerBackup() throws IOException {
        other.cut = true;
        sensor.publish(draft("set", "60").retained(true));
        Map<String, byte[]> older = backUp(sensor);
        hub.cut = true;
        sensor.publish(draft("set", "20").retained(true));
        Map<String, byte[]> newer = backUp(sensor);
        sensor.restore(older);
        other.cut = false;
        fleet.run(10);
        other.restart();
        fleet.run(10);
        assertEquals("set=60*", read(other.subscribe("#")), "no member can tell");
        sensor.restore(newer);
        fleet.run(10);
        assertEquals("set=20*", read(other.subscribe("#")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatWasAwayGetsOneGapForWhatARestoreHasLost(boolean hasPosition) throws IOException {
        session(hub);
        hub.runStore();
        hub.cut = !hasPosition;
        fleet.run(1);
        sensor.publish(durable("a", "1"));
        Map<String, byte[]> backup = backUp(sensor);
        hub.crash();
        sensor.publish(durable("a", "2"));
        fleet.run(3);
        sensor.restore(backup);
        fleet.run(3);
        sensor.publish(durable("a", "3"));
        fleet.run(3);
        hub.cut = false;
        hub.start();
        fleet.run(3);
        hub.restart();
        sensor.restart();
        fleet.run(3);
        assertEquals(hasPosition ? "a=1, # LOST -1, a=3" : "# LOST -1, a=1, a=3", drain(session(hub)));
    }

    @Test
    void aMemberGetsAGapIfAnotherShowsTheRestoreLater() throws IOException {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        hub.cut = true;
        Map<String, byte[]> backup = backUp(sensor);
        sensor.publish(durable("a", "2"));
        fleet.run(3);
        other.cut = true;
        sensor.restore(backup);
        hub.cut = false;
        fleet.run(5);
        other.cut = false;
        fleet.run(5);
        assertEquals("a=1, # LOST -1", read(feed));
    }

    @Test
    void aMemberThatStartsAfterARestoreGetsNoGap() throws IOException {
        sensor.publish(durable("a", "1"));
        sensor.restore(backUp(sensor));
        fleet.run(3);
        hub.restore(Map.of());
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(3);
        assertEquals("", read(feed));
    }

    @Test
    void aSourceThatHasLostItsLogCausesOneGapAlthoughItPublishesNothing() throws IOException {
        session(hub);
        sensor.publish(durable("a", "1"));
        fleet.run(3);
        hub.crash();
        sensor.publish(durable("a", "2"));
        fleet.run(3);
        sensor.restore(Map.of());
        hub.start();
        fleet.run(15);
        hub.restart();
        fleet.run(15);
        assertEquals("a=1, # LOST -1", drain(session(hub)));
    }

    @Test
    void eachLossOfALogCausesAGapButAStartOfSomeSecondsDoesNot() throws IOException {
        SubscriptionFeed feed = hub.subscribe("#");
        for (int loss = 0; loss < 2; loss++) {
            sensor.publish(durable("a", "1"));
            fleet.run(3);
            assertTrue(read(feed).endsWith("a=1"));
            sensor.restore(Map.of());
            fleet.run(5);
            assertEquals("", read(feed));
            fleet.run(10);
            assertEquals("# LOST -1", read(feed));
        }
    }

    @Test
    void aDurableValueOutdatesACopyThatItsSourceTakesForCurrent() throws IOException {
        sensor.publish(durable("set", "60").retained(true));
        fleet.run(3);
        Map<String, byte[]> copy = sensor.backUp();
        sensor.publish(durable("set", "20").retained(true));
        fleet.run(3);
        sensor.crash();
        hub.restart(); // without a session, it forgets its position
        other.crash();
        sensor.restore(copy);
        fleet.run(10);
        assertEquals(List.of(), sensor.warnings);
        assertEquals("set=20*", read(hub.subscribe("set")));
    }

    /** A crash loses the last second of plain values. What the disk has then holds, unless it is from before a restore. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCrashAfterARestoreBringsBackNoValueOfTheBackup(boolean replacedOnDisk) throws IOException {
        sensor.publish(draft("set", "60").retained(true));
        sensor.restore(backUp(sensor));
        fleet.run(5);
        if (replacedOnDisk) {
            sensor.publish(draft("set", "40").retained(true));
            fleet.run(3);
        }
        sensor.publish(draft("set", "20").retained(true));
        fleet.settle();
        sensor.crash();
        sensor.start();
        fleet.run(20);
        assertEquals(replacedOnDisk ? "set=40*" : "set=20*", read(hub.subscribe("set")));
        long sentNanos = fleet.sentNanos;
        fleet.run(70);
        assertEquals(sentNanos, fleet.sentNanos, "the nodes fall silent");
    }
}
