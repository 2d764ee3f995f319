package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.store.Database;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Topics;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import egoist.protocol.forwarding.dissemination.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single cases for the store. */
@Tag("slow")
class StoreTest extends StoreFixture {
    @Test
    void plainMessagesCreateNoFileAndAnIdleNodeWritesNothing() throws IOException {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(draft("a", "1"));
        fleet.run(2);
        assertEquals("a=1", read(feed));
        assertFalse(Files.exists(file(hub)) || Files.exists(file(sensor)));

        session(hub);
        sensor.publish(durable("a", "2").retained(true));
        sensor.state.wills.register("c", durable("w", "gone"), Duration.ZERO);
        fleet.run(70);
        for (Fleet.Member node : fleet.nodes) {
            Path log = node.directory.resolve(Database.NAME + "-wal");
            byte[] before = Files.readAllBytes(log);
            int changes = node.changes;
            fleet.run(130);
            assertArrayEquals(before, Files.readAllBytes(log));
            assertTrue(changes > 0);
            assertEquals(changes, node.changes, "the node would raise its stored time");
        }
    }

    @Test
    void anOutageWithARestartLosesNothingAndCausesNoGap() {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1"));
        fleet.run(2);
        sensor.cut = true;
        sensor.publish(durable("a", "2").retained(true));
        fleet.run(1);
        sensor.restart();
        sensor.publish(durable("a", "3").retained(true));
        sensor.publish(new Draft("large", ByteString.copyFromUtf8(" ".repeat(Topics.MAX_MESSAGE_BYTES))).durable(true));
        fleet.run(100);
        sensor.cut = false;
        fleet.run(15);
        assertEquals("a=1, a=2, a=3, large=", read(feed));
    }

    @Test
    void aLostPlainMessageIsAGapBesideDurableOnes() {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1"));
        fleet.run(2);
        sensor.cut = true;
        sensor.publish(draft("a", "2"));
        sensor.publish(durable("a", "3"));
        fleet.run(100);
        sensor.cut = false;
        fleet.run(2);
        assertEquals("a=1, # LOST -1, a=3", read(feed));
    }

    @Test
    void acknowledgingADiscardedMessageKeepsTheGapForTheLaterOnes() {
        StoredSession session = session(hub);
        session.keepFor(Duration.ofDays(7));
        List.of("a", "b", "a", "c", "b").forEach(topic -> hub.publish(durable(topic, "")));
        fleet.settle();
        List<Long> ids = Stream.generate(session.feed()::next)
                .limit(5)
                .map(Delivery::storedId)
                .toList();
        session.detach();
        fleet.skip(Duration.ofDays(2));
        fleet.run(1);
        StoredSession back = session(hub);
        back.resumeAfter(ids.get(2));
        assertEquals(
                "c SLOW_SUBSCRIBER -1, b SLOW_SUBSCRIBER -1", drain(back), "they were sent, so a count might be false");
    }

    @Test
    void settingTheClockForwardDiscardsNoBacklog() {
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(1);
        sensor.cut = true;
        sensor.publish(durable("a", "1"));
        fleet.run(70);
        sensor.wallMillis += Duration.ofDays(3).toMillis();
        sensor.cut = false;
        fleet.run(5);
        assertEquals("a=1", read(feed));
    }

    @Test
    void onlySessionsGetWhatWasPublishedWhileTheirNodeWasDown() {
        session(hub);
        fleet.run(1);
        hub.crash();
        sensor.publish(durable("a", "1").retained(true));
        sensor.publish(durable("a", "2").retained(true));
        sensor.publish(durable("b", "3"));
        fleet.run(30);
        hub.start();
        SubscriptionFeed fresh = hub.subscribe("#");
        fleet.run(3);
        assertEquals("a=1, a=2, b=3", drain(session(hub)));
        assertEquals("a=2*", read(fresh));
    }

    @Test
    void aLogThatWasRestoredFromABackupGivesAGapAndGoesOn() throws IOException {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1"));
        fleet.run(2);
        sensor.crash();
        byte[] backup = Files.readAllBytes(file(sensor));
        sensor.start();
        sensor.publish(durable("a", "2"));
        fleet.run(2);
        sensor.crash();
        Files.write(file(sensor), backup);
        sensor.start();
        sensor.publish(durable("a", "3"));
        fleet.run(5);
        assertEquals("a=1, a=2, # LOST -1, a=3", read(feed));
    }

    @Test
    void aDeletionOutlastsRestartsEvenIfTheRulesDoNotAcceptTheNodeItself() {
        hub.rules = "a from n2";
        hub.restart();
        sensor.publish(draft("a", "1").retained(true));
        fleet.run(3);
        hub.publish(draft("a", "").retained(true));
        fleet.run(1);
        hub.restart();
        sensor.restart();
        fleet.run(10);
        assertEquals("", read(hub.subscribe("a")) + read(other.subscribe("a")));
    }

    @Test
    void anOutdatedRetainedMessageBecomesAGap() {
        SubscriptionFeed valve = hub.subscribe("#");
        other.cut = true;
        other.publish(durable("valve", "open").retained(true));
        fleet.run(5);
        hub.publish(durable("valve", "closed").retained(true));
        fleet.run(5);
        other.cut = false;
        fleet.run(5);
        assertEquals("valve=closed, valve LOST 1", read(valve));
        assertEquals("valve=closed*", read(other.subscribe("#")));
    }

    @Test
    void expiryCountsFromPublicationAndFreesTheMemory() {
        hub.cut = true;
        SubscriptionFeed late = hub.subscribe("#");
        sensor.wallMillis += 100_000;
        sensor.publish(durable("door", "unlock").retained(true).lifetime(Duration.ofSeconds(5)));
        sensor.publish(draft("bell", "ring").lifetime(Duration.ofSeconds(5)));
        sensor.publish(draft("lamp", "on").retained(true).lifetime(Duration.ofSeconds(30)));
        fleet.run(10);
        hub.cut = false;
        fleet.run(3);
        assertEquals("lamp=on", read(late));
        hub.restart();
        assertEquals("lamp=on*", read(hub.subscribe("#")));
        fleet.run(20);
        assertEquals(0, hub.state.deliveries.retainedMessages());
    }

    @Test
    void aSessionWhoseRuleIsWithdrawnGetsAGap() {
        StoredSession session = hub.state.deliveries.session("s");
        session.feed().add("plant/#", CatchUp.NONE);
        hub.state.deliveries.follow(TopicRules.parse("plnat/# from all"));
        sensor.publish(durable("plant/a", "1"));
        fleet.run(2);
        assertEquals("plant/# LOST -1", drain(session));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "t/# from all | t/# from n1 | true",
                "t/# from n1 n2 | t/# from n1 | true",
                "t/# from all | t/a from all | true",
                "t/# from all | t/+ from all | true",
                "t/# from all | t/# from all, t/a from nobody | true",
                "t/# from all | '' | true",
                "t/# from n1 | t/# from n2 n1 | false",
                "t/a from n1 | +/# from all | false",
                "+/# from all | t/# from all | false",
                "t/a from n1 n2 | t/+ from n1, t/# from n2 | false",
                "t/# from all, u from all | t/# from all, u from nobody | false",
                "t/# from n1, t/a from nobody | t/# from all, t/a from nobody | false"
            })
    void aSessionGetsAGapIfTheRulesAcceptLessOfItsFilter(String before, String after, boolean gap) {
        hub.state.deliveries.follow(TopicRules.parse(before));
        StoredSession session = hub.state.deliveries.session("s");
        session.feed().add("t/#", CatchUp.NONE);
        hub.state.deliveries.follow(TopicRules.parse(after));
        assertEquals(gap ? "t/# LOST -1" : "", drain(session));
        session.discard();

        hub.rules = before;
        hub.restart();
        hub.state.deliveries.session("s").feed().add("t/#", CatchUp.NONE);
        hub.rules = after;
        hub.restart();
        hub.restart();
        fleet.run(10);
        assertEquals(gap ? "t/# LOST -1" : "", drain(hub.state.deliveries.session("s")), "changed while stopped");
    }

    @Test
    void aKeyIsRefusedForAnotherPayload() {
        SubscriptionFeed feed = hub.subscribe("#");
        sensor.publish(durable("a", "1").attempt("key"));
        CompletableFuture<Void> other = sensor.publish(durable("a", "2").attempt("key"));
        CompletableFuture<Void> same = sensor.publish(durable("a", "1").attempt("key"));
        fleet.run(2);
        assertTrue(other.isCompletedExceptionally() && !same.isCompletedExceptionally());
        assertEquals("a=1", read(feed));
    }

    @Test
    void aBacklogOfManyPagesMeetsTheLiveMessagesInOrder() {
        StoredSession session = session(hub);
        fleet.run(1);
        hub.crash();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            if (i == 250) {
                hub.start();
                session = session(hub);
            }
            sensor.publish(durable("a", i + " ".repeat(10_000)));
            expected.add("a=" + i);
            sensor.runStore();
            sensor.send();
            if (hub.up) {
                hub.receive(sensor);
                hub.send();
                sensor.receive(hub);
            }
        }
        assertEquals(String.join(", ", expected), drain(session));
    }

    @Test
    void aFullQueueHoldsUpOnlyTheTopicThatFillsIt() throws InterruptedException {
        SubscriptionFeed feed = hub.subscribe("light", "snapshot");
        hub.state.queue.audiences.follow(new Profiles(
                List.of(MemberProfile.UNKNOWN, MemberProfile.of(0, true, Interest.of(List.of("video", "light"))))));
        String large = " ".repeat(300_000);
        hub.publish(draft("video", large));
        hub.state.queue.stalled();
        assertNull(hub.state.publishing.publish(draft("video", large), 0));
        hub.publish(draft("light", "on"));
        hub.publish(draft("snapshot", large));
        assertEquals("light=on, snapshot=", read(feed));
    }

    @Test
    void anItemCannotBeReadBeforeItIsStored() {
        StoredSession session = session(hub);
        fleet.run(1);
        hub.diskStalls = true;
        sensor.publish(durable("a", "1"));
        assertEquals("", drain(session));
        hub.diskStalls = false;
        assertEquals("a=1", drain(session));
    }

    @Test
    void aValueThatChangesDuringAnOutageIsAnUpdateOnlyForEarlierSubscribers() {
        sensor.publish(draft("a", "1").retained(true));
        fleet.run(3);
        SubscriptionFeed feed = hub.subscribe("#");
        assertFalse(feed.next().isUpdate());
        sensor.cut = true;
        sensor.publish(draft("a", "2").retained(true));
        sensor.publish(draft("b", "3").retained(true));
        fleet.run(1);
        sensor.restart();
        fleet.run(10);
        SubscriptionFeed later = hub.subscribe("b");
        sensor.cut = false;
        fleet.run(10);
        assertEquals(
                List.of(true, true, false),
                Stream.of(feed.next(), feed.next(), later.next())
                        .map(Delivery::isUpdate)
                        .toList());
    }

    @Test
    void onlyADetachedSessionExpiresAndItTakesItsQueueWithIt() throws SQLException {
        StoredSession session = session(hub);
        session.keepFor(Duration.ofSeconds(5));
        hub.publish(durable("a", "1"));
        fleet.run(10);
        assertEquals("a=1", drain(session));
        session.detach();
        fleet.run(6);
        hub.crash();
        execute(
                hub,
                "INSERT INTO fact SELECT 'empty', 0 WHERE NOT EXISTS (SELECT 1 FROM queue UNION SELECT 1 FROM session)");
    }

    @Test
    void aDetachedSessionKeepsAPlainRetainedMessageThroughARestart() {
        session(hub).detach();
        hub.publish(draft("a", "1").retained(true));
        hub.restart();
        assertEquals("a=1", drain(session(hub)));
    }

    @Test
    void aLateWriteOfAPlainValueLeavesADurableOne() {
        hub.publish(draft("a", "1").retained(true));
        hub.publish(durable("a", "2").retained(true));
        hub.state.publishing.saveRetained();
        hub.runStore();
        hub.crash();
        hub.start();
        assertEquals("a=2*", read(hub.subscribe("a")));
    }

    @Test
    void equalStampsAreDecidedAlikeEverywhere() {
        hub.publish(draft("a", "hub").retained(true));
        other.publish(draft("a", "other").retained(true));
        fleet.run(5);
        assertEquals("a=other*a=other*", read(hub.subscribe("a")) + read(other.subscribe("a")));
    }
}
