package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.pubsub.forwarding.Acceptance;
import egoist.node.pubsub.store.StoreConsumer;
import egoist.node.pubsub.store.StoreHolder;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a store of 5 MiB keeps, deletes and refuses. */
@Tag("slow")
class FullStoreTest extends StoreFixture {
    private static final String SNAPSHOT = " ".repeat(500_000);

    /** As many pictures as leave room for other topics. */
    private static final int FITTING = 9;

    private String refusal = "";

    @BeforeEach
    void keepForever() {
        hub.rules = "meter from all, camera from all";
        other.rules = "meter from all";
        for (Fleet.Member node : fleet.nodes) {
            node.limits = new StoreLimits(MessageSettings.MIN_BYTES, StoreLimits.FOREVER);
            node.restart();
        }
        fleet.run(3);
    }

    private boolean accepts(Fleet.Member node, Draft draft) {
        CompletableFuture<Void> stored = node.publish(draft);
        fleet.run(2);
        refusal = stored.handle((none, failure) -> failure == null ? "" : failure.getMessage())
                .join();
        return refusal.isEmpty();
    }

    /** Publishes numbered pictures until one is refused, and returns how many were not. */
    private int film(Fleet.Member node, int most) {
        int count = 0;
        while (count < most && accepts(node, durable("camera", (count + 1) + SNAPSHOT))) {
            count++;
        }
        return count;
    }

    private static String snapshots(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(i -> "camera=" + i).collect(Collectors.joining(", "));
    }

    private static StoredSession recorder(Fleet.Member node, String topic) {
        StoredSession session = node.state.deliveries.session(StoredSessions.API + topic);

        session.feed().add(topic, CatchUp.NONE);
        return session;
    }

    private static List<String> holders(Fleet.Member node) {
        return node.state.room.largeHolders().stream().map(StoreHolder::name).toList();
    }

    @Test
    void noAgeEndsAMessageOrASession() {
        recorder(hub, "meter").detach();
        recorder(other, "meter").keepFor(Duration.ofDays(1)); // as a store may hold it
        fleet.run(1);
        other.stop();
        assertTrue(accepts(sensor, durable("meter", "1")));
        fleet.skip(Duration.ofDays(400));
        fleet.run(130);
        assertTrue(accepts(sensor, durable("meter", "2")));
        other.start();
        fleet.skip(Duration.ofDays(2));
        fleet.run(5);
        assertEquals("meter=1, meter=2", drain(recorder(hub, "meter")));
        assertEquals("meter=1, meter=2", drain(recorder(other, "meter")));
    }

    @Test
    void aCameraIsRefusedBeforeAMeterAndTheAbsentMemberIsNamed() {
        SubscriptionFeed feed = hub.subscribe("meter", "camera");
        assertTrue(accepts(sensor, durable("meter", "1").attempt("first")));
        hub.cut = true;
        assertEquals(4, film(sensor, 4));
        assertEquals(List.of(), holders(sensor));
        sensor.restart();
        sensor.members.clear();
        assertEquals(FITTING - 4, film(sensor, 20));
        assertTrue(refusal.contains("'camera': the member 'n1' has yet to receive messages that take 86 %"), refusal);
        assertEquals(List.of("n1"), holders(sensor));
        assertTrue(accepts(sensor, durable("meter", "2")));
        hub.cut = false;
        fleet.run(40);
        assertEquals("meter=1, " + snapshots(1, 4) + ", " + snapshots(1, FITTING - 4) + ", meter=2", read(feed));
        assertEquals(List.of(), holders(sensor));
        assertEquals(20, film(sensor, 20));
    }

    @Test
    void aRepeatedAttemptSucceedsInAFullStore() {
        hub.cut = true;
        assertTrue(accepts(sensor, durable("camera", SNAPSHOT).attempt("first")));
        film(sensor, 20);
        assertTrue(accepts(sensor, durable("camera", SNAPSHOT).attempt("first")));
        assertFalse(accepts(sensor, durable("camera", SNAPSHOT).attempt("second")));
    }

    @Test
    void whatAllHaveReceivedIsDeletedAlsoBehindAMessageThatIsHeld() throws IOException {
        SubscriptionFeed meter = other.subscribe("meter");
        assertTrue(accepts(sensor, durable("meter", "1")));
        other.cut = true;
        assertTrue(accepts(sensor, durable("meter", "2")));
        fleet.skip(Duration.ofDays(30));
        fleet.run(130);
        assertEquals(40, film(sensor, 40));
        assertTrue(Files.size(file(sensor)) < 7 << 20);
        other.cut = false;
        fleet.run(5);
        assertEquals("meter=1, meter=2", read(meter));
    }

    @Test
    void onlyAnOperatorEndsTheWaitForAMemberWhichThenGetsAGap() {
        SubscriptionFeed feed = hub.subscribe("camera");
        SubscriptionFeed meter = other.subscribe("meter");
        assertTrue(accepts(sensor, durable("meter", "1")));
        hub.cut = true;
        fleet.run(10);
        assertEquals(FITTING, film(sensor, 20));
        fleet.skip(Duration.ofDays(90));
        sensor.restart();
        other.cut = true;
        assertTrue(accepts(sensor, durable("meter", "2")));
        fleet.run(130);
        assertEquals(0, film(sensor, 1));
        assertTrue(refusal.endsWith("egoist node consumers --end member:" + hub.id), refusal);
        StoreConsumer absent = consumers(sensor).get(0);
        assertEquals("n1", absent.holder().name());
        assertEquals(FITTING + 2, absent.messages(), "it has sent no receipt for either reading");
        assertEquals(90, absent.away().toDays());

        end(sensor, "n1");
        sensor.restart();
        assertEquals(14, film(sensor, 14));
        hub.cut = false;
        other.cut = false;
        fleet.run(10);
        assertEquals("camera LOST 9, camera LOST 4, " + snapshots(5, 14), read(feed));
        assertEquals("meter=1, meter=2", read(meter));
        hub.cut = true;
        assertEquals(FITTING, film(sensor, 20), "it counts again after its return");
    }

    @Test
    void aRunningMemberThatIsEndedCountsAgainForLaterMessages() {
        assertTrue(accepts(sensor, durable("meter", "1")));
        end(sensor, "member:n1");
        fleet.run(5);
        hub.cut = true;
        assertEquals(FITTING, film(sensor, 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "N*"})
    void aForgottenMemberHoldsNothingBackEvenBeforeTheFirstMessage(String word) {
        assertFalse(sensor.state.consumers.forget(word), "it is running");
        hub.crash();
        fleet.run(10);
        assertTrue(sensor.state.consumers.forget(word));
        sensor.restart();
        assertEquals(20, film(sensor, 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+/# from n3", "meter from n2, camera from n3"})
    void aMemberHoldsBackOnlyWhatItAcceptsFromTheSource(String rules) {
        hub.rules = rules;
        hub.restart();
        fleet.run(2);
        hub.stop();
        assertEquals(20, film(sensor, 20));
    }

    @Test
    void aMemberThatWidensItsRulesWhileTheSourceIsStoppedCountsAfterwards() {
        hub.hidden = true;
        hub.state.deliveries.follow(TopicRules.parse("meter from n2, camera from n3"));
        assertTrue(accepts(sensor, durable("meter", "1")));
        fleet.run(10);
        sensor.stop();
        fleet.run(10);
        hub.state.deliveries.follow(TopicRules.parse("meter from n2, camera from all"));
        fleet.run(2);
        sensor.start();
        fleet.run(10);
        hub.cut = true;
        assertEquals(FITTING, film(sensor, 20));
    }

    @Test
    void aRemovedMemberHoldsNothingBack() {
        hub.cut = true;
        assertEquals(FITTING, film(sensor, 20));
        sensor.removed.add(hub.id);
        fleet.run(2);
        assertEquals(20, film(sensor, 20));
    }

    @Test
    void aMemberThatStartsKeepsItsClaimAlthoughItAnnouncesNoTopicsAtFirst() {
        recorder(hub, "camera");
        fleet.run(1);
        hub.stop();
        assertEquals(FITTING, film(sensor, 20));
        sensor.interests.put(hub.id, Acceptance.NONE);
        assertEquals(0, film(sensor, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"camera from n3", ""})
    void aRunningMemberThatAcceptsNothingFromTheSourceHoldsNothingBack(String rules) {
        assertTrue(accepts(sensor, durable("meter", "1")));
        hub.rules = rules;
        hub.restart();
        fleet.run(130);
        assertEquals(20, film(sensor, 20));
        hub.stop();
        assertEquals(20, film(sensor, 20));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullSessionFallsBehindAloneAndCatchesUp(boolean hidden) throws SQLException {
        hub.hidden = hidden;
        recorder(hub, "camera").detach();
        StoredSession meter = recorder(hub, "meter");
        SubscriptionFeed viewer = hub.subscribe("camera");
        assertEquals(2 * FITTING, film(sensor, 30));
        assertTrue(refusal.contains("the member 'n1'"), refusal);
        assertEquals(snapshots(1, 2 * FITTING), read(viewer));
        fleet.run(130);
        assertEquals(List.of("camera"), holders(hub));
        assertEquals(List.of("n2"), consumers(hub).get(0).behind());
        assertEquals(FITTING, consumers(hub).get(0).messages());
        assertEquals(
                List.of(SourceLag.State.PAUSED),
                hub.state.deliveries.lags().stream().map(SourceLag::state).toList());
        // Together, the readings exceed what the pictures have left of either store.
        for (int i = 0; i < 20; i++) {
            assertTrue(accepts(sensor, durable("meter", i + " ".repeat(100_000))), refusal);
            assertEquals("meter=" + i, drain(meter));
            meter.releaseUpTo(meter.readId());
        }

        hub.stop();
        assertEquals(4, version(hub), "an earlier Egoist must refuse the file");
        assertTrue(accepts(sensor, durable("meter", "last")));
        hub.start();
        fleet.run(15);
        assertEquals("meter=last", drain(recorder(hub, "meter")));
        StoredSession camera = recorder(hub, "camera");
        assertEquals(snapshots(1, FITTING), drain(camera));
        camera.releaseUpTo(camera.readId());
        fleet.run(5);
        assertEquals(snapshots(FITTING + 1, 2 * FITTING), drain(camera));
        assertEquals(List.of(), hub.state.deliveries.lags());
        hub.stop();
        assertEquals(3, version(hub));
    }

    private static int version(Fleet.Member node) throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + file(node));
                Statement statement = file.createStatement()) {
            return statement.executeQuery("PRAGMA user_version").getInt(1);
        }
    }

    @Test
    void aConnectedSessionHasRoomWhenOthersHaveFilledTheStore() {
        recorder(hub, "camera").detach();
        assertEquals(FITTING, film(hub, 20));
        StoredSession meter = recorder(hub, "meter");
        for (Fleet.Member source : List.of(hub, sensor)) {
            assertTrue(accepts(source, durable("meter", "large" + SNAPSHOT.repeat(4))), refusal);
            assertEquals("meter=large", drain(meter));
            meter.releaseUpTo(meter.readId());
            fleet.run(1);
        }
    }

    @Test
    void aSessionThatCatchesUpEndsWithTheCurrentRetainedValue() {
        recorder(hub, "camera").detach();
        assertEquals(FITTING + 1, film(sensor, FITTING + 1));
        assertTrue(accepts(sensor, durable("camera", "old").retained(true)));
        assertTrue(accepts(sensor, Fleet.draft("camera", "new").retained(true)));
        StoredSession camera = recorder(hub, "camera");
        assertEquals(snapshots(1, FITTING) + ", camera=new", drain(camera));
        camera.releaseUpTo(camera.readId());
        fleet.run(5);
        assertEquals("camera=10, camera=old, camera=new*", drain(camera));
    }

    @Test
    void aSessionThatIsBehindARemovedSourceGetsAGap() {
        recorder(hub, "camera").detach();
        assertEquals(FITTING + 1, film(sensor, FITTING + 1));
        sensor.leave();
        hub.removed.add(sensor.id);
        fleet.run(3);
        assertTrue(drain(recorder(hub, "camera")).endsWith("# LOST -1"));
        assertEquals(List.of(), consumers(hub).get(0).behind());
    }

    @Test
    void aSessionThatIsBehindCountsNoLostMessageTwice() {
        recorder(hub, "camera").detach();
        assertEquals(FITTING + 2, film(sensor, FITTING + 2));
        hub.stop();
        fleet.run(10);
        end(sensor, "n1");
        assertEquals(14, film(sensor, 14));
        hub.start();
        fleet.run(15);
        StoredSession camera = recorder(hub, "camera");
        assertEquals(snapshots(1, FITTING) + ", camera LOST 4, camera LOST -1", drain(camera));
    }

    @Test
    void aClientIdWithControlCharactersIsShownAsTextThatEndsIt() {
        for (String id : List.of("a\r\u001b", "a%0D%1B")) {
            StoredSession session = hub.state.deliveries.session(StoredSessions.MQTT + id);
            session.feed().add(id.contains("%") ? "meter" : "camera", CatchUp.NONE);
            session.detach();
        }
        assertEquals(FITTING, film(hub, 20));
        assertTrue(refusal.matches("\\P{Cc}*'a%0D%1B'\\P{Cc}*--end \\W*mqtt-client:a\\W+0D\\W+1B\\W*"), refusal);
        end(hub, "mqtt-client:a%0D%1B");
        assertEquals(1, film(hub, 1));
        end(hub, "mqtt-client:a%250D%251B");
    }

    @Test
    void aSubscriptionWithQos0NeverMakesAPublisherWait() {
        StoredSession camera = recorder(hub, "camera");
        camera.setAtMostOnce("camera", true);
        camera.detach();
        recorder(hub, "meter").detach();
        assertEquals(25, film(sensor, 25));
        hub.restart();
        assertEquals(15, film(hub, 15));
        assertTrue(accepts(hub, durable("meter", SNAPSHOT.repeat(4))), refusal);
        assertTrue(drain(recorder(hub, "camera")).startsWith(snapshots(1, 5) + ", # LOST -1, camera=1, "));
    }

    @Test
    void aFullSessionOfThePublishersOwnNodeRefusesItsTopicUntilItIsEnded() {
        recorder(hub, "camera").detach();
        StoredSession meter = recorder(hub, "meter");
        assertEquals(FITTING, film(hub, 20));
        assertTrue(refusal.endsWith("egoist node consumers --end session:camera"), refusal);
        assertTrue(accepts(hub, durable("meter", "1")));
        assertEquals("meter=1", drain(meter));
        fleet.skip(Duration.ofDays(400));
        hub.restart();
        fleet.run(130);
        assertEquals(0, film(hub, 1));
        end(hub, "camera");
        assertEquals(20, film(hub, 20));
        hub.restart();
        StoredSession again = recorder(hub, "camera");
        assertEquals("# LOST -1", drain(again));
        again.discard();
        assertEquals("", drain(recorder(hub, "camera")));
    }

    @Test
    void aMemberWithAFullDiskLeavesItsMessagesWithThePublisher() {
        recorder(hub, "camera").detach();
        assertTrue(accepts(sensor, durable("meter", "1")));
        hub.diskFails = true;
        assertEquals(FITTING, film(sensor, 20));
        hub.diskFails = false; // the last, small checkpoint succeeds
        hub.restart();
        fleet.run(15);
        assertEquals(snapshots(1, FITTING), drain(recorder(hub, "camera")));
    }

    @Test
    void aCheckpointFailsWithTheOneBeforeIt() {
        recorder(hub, "camera").detach();
        assertTrue(accepts(sensor, durable("meter", "1")));
        hub.diskFails = true;
        hub.state.store.write(
                unused -> {
                    // The second message arrives while the transaction of the first is running.
                    hub.diskStalls = true;
                    sensor.publish(durable("camera", "2"));
                    fleet.settle();
                    hub.diskStalls = false;
                },
                failure -> hub.diskFails = false);
        sensor.publish(durable("camera", "1"));
        sensor.runStore();
        sensor.send();
        assertTrue(hub.receive(sensor));
        hub.runStore();
        hub.crash();
        hub.start();
        fleet.run(15);
        assertEquals(snapshots(1, 2), drain(recorder(hub, "camera")));
    }

    @Test
    void aMemberClaimsNothingThatIsNotOnItsDiskYet() {
        recorder(hub, "camera");
        assertTrue(accepts(sensor, durable("meter", "1")));
        hub.diskStalls = true;
        assertEquals(FITTING, film(sensor, 20));
        hub.crash();
        hub.start();
        fleet.run(15);
        assertEquals(snapshots(1, FITTING), drain(recorder(hub, "camera")));
    }
}
