package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FailingDiskTest extends StoreFixture {
    @Test
    void aFailingDiskAcknowledgesNothingUntilItWorksAgain() {
        SubscriptionFeed feed = hub.subscribe("#");
        hub.diskFails = true;
        CompletableFuture<Void> refused = hub.publish(durable("a", "1").retained(true));
        hub.publish(draft("b", "2"));
        fleet.run(1);
        assertTrue(refused.isCompletedExceptionally());
        assertTrue(hub.problem.endsWith("messages.db: No space left on device"), hub.problem);
        hub.diskFails = false;
        fleet.run(6);
        assertEquals("", hub.problem);
        assertEquals("b=2", read(feed));
        assertEquals("", read(other.subscribe("#")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSubscriberWithQos2WaitsForTheDiskRatherThanGetAMessageTwice(boolean restarts) {
        StoredSession session = session(hub);
        session.setExactlyOnce("#", true);
        fleet.run(1);
        hub.diskFails = true;
        sensor.publish(durable("a", "1")); // its write shows the failure
        fleet.run(1);
        sensor.publish(durable("a", "2"));
        fleet.run(10);
        assertEquals("", read(session.feed()));
        hub.diskFails = false;
        if (restarts) {
            hub.restart();
            session = session(hub);
        }
        fleet.run(10);
        assertEquals("a=1, a=2", drain(session));
    }

    @Test
    void aSessionKeepsItsOrderThroughAFailingDiskAndIsStoredAfterTheRepair() {
        for (boolean stopsAtOnce : List.of(true, false)) {
            session(hub);
            fleet.run(1);
            hub.diskFails = true;
            for (int i = 1; i <= 4; i++) {
                sensor.publish(durable("a", "" + i));
                sensor.runStore();
                sensor.send();
                hub.receive(sensor);
                if (i == 2) {
                    hub.runStore();
                }
            }
            hub.diskFails = false;
            if (stopsAtOnce) {
                hub.restart();
            } else {
                fleet.run(7);
                hub.crash();
                hub.start();
            }
            fleet.run(5); // what the disk has refused comes from the publisher again
            StoredSession back = session(hub);
            assertEquals("a=1, a=2, a=3, a=4", drain(back));
            back.discard();
        }
    }

    @Test
    void aMessageThatTheDiskRefusesStaysAheadOfLaterOnesInMemory() {
        StoredSession session = session(hub);
        fleet.run(1);
        hub.diskFails = true;
        sensor.publish(durable("a", "1"));
        sensor.publish(draft("a", "2"));
        sensor.publish(durable("a", "3"));
        sensor.publish(draft("a", "4"));
        assertEquals("a=1, a=2, a=3, a=4", drain(session));
        hub.diskFails = false;
        fleet.run(7);
        hub.restart();
        fleet.run(15);
        assertEquals("", drain(session(hub)), "nothing was lost, and nothing comes twice");
    }

    private StoredSession acknowledgingSession() {
        StoredSession session = session(hub);
        session.keepUnsaved();
        return session;
    }

    @Test
    void aMessageThatWasReadFromMemoryIsFetchedAgainIfMemoryRunsOut() {
        StoredSession session = acknowledgingSession();
        fleet.run(1);
        hub.diskFails = true;
        sensor.publish(durable("a", "1"));
        assertEquals("a=1", drain(session));
        session.detach();
        ByteString large = ByteString.copyFrom(new byte[4 << 20]);
        for (int i = 0; i < 8; i++) {
            hub.publish(new Draft("b", large));
            hub.send();
        }
        hub.diskFails = false;
        fleet.run(15);
        assertEquals(
                List.of("a=1"),
                Stream.of(drain(acknowledgingSession()).split(", "))
                        .filter(item -> !item.startsWith("b"))
                        .toList());
    }

    @Test
    void messagesThatWereReadFromMemoryStayUntilTheyAreAcknowledged() {
        StoredSession session = acknowledgingSession();
        fleet.run(1);
        hub.diskFails = true;
        sensor.publish(durable("a", "1"));
        assertEquals("a=1", drain(session));
        long first = session.readId();
        sensor.publish(durable("a", "2"));
        assertEquals("a=2", drain(session));
        session.detach();
        assertEquals("a=1, a=2", drain(acknowledgingSession()));
        session.detach();
        acknowledgingSession().resumeAfter(first);
        assertFalse(session.hasReadUnstoredAfter(1));
        assertEquals("a=2", drain(session));
        hub.diskFails = false;
        fleet.run(7);
        sensor.publish(durable("a", "3"));
        assertEquals("a=3", drain(session));
        session.detach();
        assertEquals("a=2, a=3", drain(acknowledgingSession()));
        hub.restart();
        fleet.run(5);
        assertEquals("a=2, a=3", drain(acknowledgingSession()));
    }

    @Test
    void unacknowledgedMessagesThatDoNotFitInMemoryBecomeAGap() {
        StoredSession session = acknowledgingSession();
        fleet.run(1);
        hub.diskFails = true;
        sensor.publish(durable("a", "1"));
        sensor.publish(durable("a", "2"));
        assertEquals("a=1, a=2", drain(session));
        hub.state.sessions.subscriptions.run(((Reader) session.feed())::forgetOldestKept);
        session.detach();
        hub.diskFails = false;
        fleet.run(7);
        assertEquals("# LOST -1, a=2", drain(acknowledgingSession()));
    }

    @RepeatedTest(10)
    void aSessionAlwaysContinuesAfterItsLastAcknowledgement(RepetitionInfo repetition) {
        StoredSession session = acknowledgingSession();
        fleet.run(1);
        Random random = new Random(repetition.getCurrentRepetition());
        int published = 0;
        int read = 0;
        int acknowledged = 0;
        for (int step = 0; step < 1000; step++) {
            switch (random.nextInt(12)) {
                case 0, 1 -> {
                    sensor.publish(durable("a", "" + ++published));
                    sensor.runStore();
                    sensor.send();
                    hub.receive(sensor);
                }
                case 2 -> hub.diskFails = random.nextInt(3) == 0;
                case 3 -> hub.stepStore();
                case 4 -> hub.state.store.retry();
                case 5 -> hub.state.deliveries.poll();
                case 6 -> {
                    long id = session.readId();
                    int choice = random.nextInt(6);
                    if (choice == 0) {
                        session.releaseUpTo(id);
                    } else {
                        session.detach();
                        acknowledgingSession();
                        if (choice == 1) {
                            session.resumeAfter(id);
                        }
                    }
                    acknowledged = choice <= 1 ? read : acknowledged;
                    read = acknowledged;
                }
                default -> {
                    Delivery item = session.feed().next();
                    if (item != null) {
                        int number = Integer.parseInt(item.payload().toStringUtf8());
                        // While the disk fails, it also keeps messages that have been acknowledged.
                        assertTrue(
                                number == read + 1 || (read == acknowledged && number <= read),
                                number + " after " + read);
                        read = Math.max(read, number);
                    }
                }
            }
        }
        hub.diskFails = false;
        fleet.run(7);
        session.detach();
        fleet.settle();
        assertEquals(
                IntStream.rangeClosed(acknowledged + 1, published)
                        .mapToObj(i -> "a=" + i)
                        .collect(Collectors.joining(", ")),
                drain(acknowledgingSession()));
    }

    @Test
    void aSeriesEndsAtItsFirstFailure() {
        SubscriptionFeed feed = hub.subscribe("#");
        AtomicBoolean series = new AtomicBoolean();
        sensor.diskFails = true;
        sensor.publish(durable("a", "1").series(series));
        sensor.runStore();
        sensor.diskFails = false;
        CompletableFuture<Void> later = sensor.publish(durable("a", "2").series(series));
        sensor.publish(durable("b", "3"));
        fleet.run(1);
        assertTrue(later.isCompletedExceptionally());
        assertEquals("b=3", read(feed));
    }

    @Test
    void aDeletedFileAcknowledgesNothing() throws IOException {
        sensor.publish(durable("a", "1"));
        fleet.run(1);
        Files.delete(file(sensor));
        CompletableFuture<Void> refused = sensor.publish(durable("a", "2"));
        fleet.run(1);
        assertTrue(refused.isCompletedExceptionally() && sensor.problem.contains("deleted"), sensor.problem);
    }

    @Test
    void aDamagedFileIsLeftAloneAndMembersKeepItsRetainedMessages() throws IOException {
        sensor.publish(durable("a", "1").retained(true));
        fleet.run(2);
        sensor.crash();
        Files.writeString(file(sensor), "damaged".repeat(1000));
        sensor.start();
        CompletableFuture<Void> refused = sensor.publish(durable("b", "2"));
        sensor.publish(draft("c", "3").retained(true));
        fleet.run(20);
        assertTrue(refused.isCompletedExceptionally());
        assertTrue(sensor.problem.contains("the file is damaged"), sensor.problem);
        assertEquals("damaged".repeat(1000), Files.readString(file(sensor)));
        assertEquals("a=1*, c=3*", read(hub.subscribe("#")));
    }

    @Test
    void whatTheDiskHasRefusedIsWrittenAfterTheRepair() {
        StoredSession session = session(hub);
        fleet.run(1);
        hub.diskFails = true;
        session.put("note", ByteString.copyFromUtf8("kept"));
        hub.publish(draft("own", "1").retained(true));
        connect(sensor);
        fleet.run(3);
        hub.diskFails = false;
        fleet.run(7);
        hub.crash();
        sensor.crash();
        hub.start();
        SubscriptionFeed feed = hub.subscribe("#");
        fleet.run(40);
        assertEquals(Set.of("note"), session(hub).notes().keySet());
        assertEquals("own=1*, plug=online*, plug=offline", read(feed));
    }
}
