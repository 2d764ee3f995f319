package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.Will;
import egoist.node.pubsub.store.NotStored;
import egoist.node.rig.Effort;
import egoist.node.topic.CatchUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After a write has failed, nothing older than what the node has confirmed or passed on becomes current again. The hub's
 * disk fails. Each payload is a number that grows, so that an older state can be told from a newer one.
 *
 * <p>{@link Operation} lists the kinds of stored state and what changes them. The store also holds the log, which only
 * durable messages change, and the sessions' queues and positions, whose return repeats a message and replaces no state.
 * {@link FailingDiskTest} and {@link DurableHistoryTest} cover those.
 */
@Tag("slow")
class FullDiskHistoryTest extends StoreFixture {
    private enum Operation {
        OWN_RETAINED_REPLACED,
        OWN_RETAINED_DELETED,
        OWN_RETAINED_REPLACED_DURABLY,
        OWN_RETAINED_DELETED_DURABLY,
        OWN_RETAINED_REPLACED_BY_ONE_THAT_EXPIRES,
        OWN_RETAINED_REPLACED_BY_A_MEMBER,
        OWN_RETAINED_REPLACED_BY_A_WILL,
        MEMBERS_RETAINED_REPLACED,
        MEMBERS_RETAINED_REPLACED_DURABLY,
        MEMBERS_RETAINED_DELETED,
        MEMBERS_RETAINED_REPLACED_BY_OWN,
        OWN_WILL_REPLACED,
        OWN_WILL_CANCELLED,
        MEMBERS_WILL_REPLACED,
        MEMBERS_WILL_CANCELLED,
        SESSION_ENDED,
        SESSION_EXPIRED,
        SESSION_CREATED,
        SESSION_FILTER_AND_NOTE_CHANGED
    }

    private static final String OWN = "own";
    private static final String THEIRS = "theirs";
    private static final String DELETED = "";

    private int number;

    /** The last value of each topic that has been passed on. */
    private final Map<String, String> latest = new HashMap<>();

    /** The topics whose last value may be gone, because the hub has restarted before it could store a change. */
    private final Set<String> unsaved = new HashSet<>();

    private final Set<String> mayLack = new HashSet<>();
    private final Map<Fleet.Member, Will> wills = new HashMap<>();
    private final Map<Fleet.Member, String> willTexts = new HashMap<>();
    private final Set<String> cancelledWills = new HashSet<>();
    private final Set<String> endedSessions = new HashSet<>();
    private final Map<Fleet.Member, SubscriptionFeed> watchers = new HashMap<>();
    private final Map<String, Integer> seen = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    private String sessionName = "";
    private int confirmedNote;

    @BeforeEach
    void storeEveryKindOfState() {
        watchers.put(hub, hub.subscribe("#"));
        watchers.put(other, other.subscribe("#"));
        fleet.run(2);
        retain(hub, durable("steady", next()));
        retain(hub, durable(OWN, next()));
        retain(sensor, draft(THEIRS, next()));
        register(hub);
        register(sensor);
        apply(Operation.SESSION_CREATED);
        fleet.run(3);
    }

    private String next() {
        return Integer.toString(++number);
    }

    private void retain(Fleet.Member node, Draft draft) {
        CompletableFuture<Void> stored = node.publish(draft.retained(true));
        fleet.settle();
        if (!stored.isCompletedExceptionally()) {
            passedOn(draft.topic, draft.payload.toStringUtf8());
        }
    }

    private void passedOn(String topic, String value) {
        latest.put(topic, value);
        mayLack.remove(topic);
        if (hub.diskFails) {
            unsaved.add(topic);
        }
    }

    private void register(Fleet.Member node) {
        cancelledWills.add(willTexts.getOrDefault(node, ""));
        willTexts.put(node, next());
        wills.put(node, node.state.wills.register("c" + node.id, durable("will", willTexts.get(node)), Duration.ZERO));
    }

    private void cancel(Fleet.Member node) {
        if (wills.containsKey(node)) {
            wills.remove(node).cancel();
            cancelledWills.add(willTexts.remove(node));
        }
    }

    private StoredSession find(String name) {
        return hub.state
                .subscriptions
                .get(() -> Optional.ofNullable(hub.state.sessions.find(name)))
                .orElse(null);
    }

    private void apply(Operation operation) {
        history.add(operation.name());
        StoredSession session = find(sessionName);
        switch (operation) {
            case OWN_RETAINED_REPLACED -> retain(hub, draft(OWN, next()));
            case OWN_RETAINED_DELETED -> retain(hub, draft(OWN, DELETED));
            case OWN_RETAINED_REPLACED_DURABLY -> retain(hub, durable(OWN, next()));
            case OWN_RETAINED_DELETED_DURABLY -> retain(hub, durable(OWN, DELETED));
            case OWN_RETAINED_REPLACED_BY_ONE_THAT_EXPIRES -> {
                retain(hub, draft(OWN, next()).lifetime(Duration.ofSeconds(1)));
                fleet.run(3);
                passedOn(OWN, DELETED);
            }
            case OWN_RETAINED_REPLACED_BY_A_MEMBER -> retain(other, draft(OWN, next()));
            case OWN_RETAINED_REPLACED_BY_A_WILL -> {
                hub.state
                        .wills
                        .register("last", durable(OWN, next()).retained(true), Duration.ZERO)
                        .publish(Duration.ZERO);
                passedOn(OWN, Integer.toString(number));
            }
            case MEMBERS_RETAINED_REPLACED -> retain(other, draft(THEIRS, next()));
            case MEMBERS_RETAINED_REPLACED_DURABLY -> retain(other, durable(THEIRS, next()));
            case MEMBERS_RETAINED_DELETED -> retain(other, draft(THEIRS, DELETED));
            case MEMBERS_RETAINED_REPLACED_BY_OWN -> retain(hub, draft(THEIRS, next()));
            case OWN_WILL_REPLACED -> register(hub);
            case OWN_WILL_CANCELLED -> cancel(hub);
            case MEMBERS_WILL_REPLACED -> register(sensor);
            case MEMBERS_WILL_CANCELLED -> cancel(sensor);
            case SESSION_ENDED, SESSION_EXPIRED -> end(session, operation == Operation.SESSION_EXPIRED);
            case SESSION_CREATED -> {
                sessionName = "s" + next();
                confirmedNote = 0;
                StoredSession created = hub.state.deliveries.session(sessionName);
                created.feed().add("#", CatchUp.NONE);
                created.detach();
            }
            case SESSION_FILTER_AND_NOTE_CHANGED -> change(session);
        }
        fleet.settle();
    }

    private void end(StoredSession session, boolean byExpiry) {
        if (session != null && byExpiry) {
            session.keepFor(Duration.ZERO);
            fleet.run(2);
        } else if (session != null) {
            session.discard();
        }
        endedSessions.add(sessionName);
    }

    private void change(StoredSession session) {
        if (session != null) {
            session.put("note", ByteString.copyFromUtf8(next()));
            session.feed().add("filter/" + number, CatchUp.NONE);
            fleet.settle();
            confirmedNote = session.needsSync() ? confirmedNote : number;
        }
    }

    /** A crash loses the last second's changes even on a healthy disk, so it waits until a write has been tried. */
    private void restart(boolean crashes, boolean staysFull) {
        history.add((crashes ? "crash" : "stop") + (staysFull ? " and stay full" : ""));
        if (crashes && !hub.state.store.isFailing()) {
            fleet.run(1);
        }
        check();
        if (crashes) {
            hub.crash();
        } else {
            hub.stop();
        }
        wills.remove(hub);
        willTexts.remove(hub);
        mayLack.addAll(unsaved);
        fleet.skip(Duration.ofSeconds(2));
        hub.startsFull = staysFull;
        hub.start();
        watchers.put(hub, hub.subscribe("#"));
        check();
        fleet.run(12);
    }

    private void repair() {
        history.add("repair");
        hub.diskFails = false;
        fleet.run(7);
        unsaved.clear();
    }

    private static Map<String, String> values(Fleet.Member node) {
        Map<String, String> values = new HashMap<>();
        try (SubscriptionFeed feed = node.subscribe("#")) {
            for (Delivery item = feed.next(); item != null; item = feed.next()) {
                if (item.gap() == null) {
                    values.put(item.topic(), item.payload().toStringUtf8());
                }
            }
        }
        return values;
    }

    private void check() {
        watchers.forEach((node, feed) -> {
            Map<String, String> values = values(node);
            latest.forEach((topic, value) -> {
                String current = values.getOrDefault(topic, DELETED);
                if (!(current.equals(DELETED) && mayLack.contains(topic))) {
                    assertEquals(value, current, topic + " on " + node.id + " after " + history);
                }
            });
            for (Delivery item = feed.next(); item != null; item = feed.next()) {
                checkNews(node, item);
            }
        });
        endedSessions.forEach(name -> assertNull(find(name), name + " after " + history));
        StoredSession session = find(sessionName);
        if (confirmedNote > 0 && !endedSessions.contains(sessionName)) {
            assertTrue(Integer.parseInt(session.notes().get("note").toStringUtf8()) >= confirmedNote);
            assertTrue(session.feed().filters().contains("filter/" + confirmedNote));
        }
    }

    private void checkNews(Fleet.Member node, Delivery item) {
        String text = item.gap() == null ? item.payload().toStringUtf8() : DELETED;
        if (text.equals(DELETED)) {
            return;
        }
        if (item.topic().equals("will")) {
            assertFalse(cancelledWills.contains(text), "will " + text + " after " + history);
        } else {
            int value = Integer.parseInt(text);
            int highest = seen.merge(node.id + item.topic(), value, Math::max);
            assertEquals(highest, value, item.topic() + " on " + node.id + " after " + history);
        }
    }

    /** Lets the sensor fail while the hub is off, so that the hub can only rely on the wills on its disk. */
    private void finish(boolean crashes) {
        fleet.run(1);
        check();
        sensor.crash();
        restart(crashes, false);
        fleet.run(40);
        check();
    }

    @ParameterizedTest
    @EnumSource(Operation.class)
    void theFirstFailedWriteRevivesNothing(Operation operation) {
        hub.diskFails = true;
        apply(operation);
        finish(operation.ordinal() % 2 == 0);
    }

    @ParameterizedTest
    @EnumSource(Operation.class)
    void aCrashRightAfterAChangeOnAFullDiskRevivesNothingInTwoRuns(Operation operation) {
        hub.diskFails = true;
        hub.publish(durable("refused", next()));
        fleet.settle();
        apply(operation);
        sensor.crash();
        restart(true, true);
        restart(true, false);
        fleet.run(40);
        check();
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.cases(120, 1000));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void noHistoryRevivesAnything(int seed) {
        Random random = new Random(seed * 7919L);
        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(10)) {
                case 0 -> {
                    history.add("full");
                    fleet.run(1);
                    hub.diskFails = true;
                }
                case 1 -> repair();
                case 2 -> restart(random.nextBoolean(), hub.diskFails && random.nextBoolean());
                case 3 -> fleet.run(random.nextInt(4));
                default -> apply(Operation.values()[random.nextInt(Operation.values().length)]);
            }
            check();
        }
        finish(random.nextBoolean());
    }

    @Test
    void aDroppedMessageBecomesAGapUntilItsTopicHasAnother() {
        hub.diskFails = true;
        apply(Operation.OWN_RETAINED_REPLACED);
        restart(false, false);
        assertEquals("own LOST -1", read(hub.subscribe(OWN)));
        assertEquals("own=" + number + "*", read(other.subscribe(OWN)));
        assertTrue(hub.warnings.toString().contains("such as that on 'own'"), hub.warnings.toString());
        hub.publish(draft(OWN, "new").retained(true));
        hub.restart();
        assertEquals("own=new*", read(hub.subscribe(OWN)));
    }

    @Test
    void aDiskThatTakesNoMarkRefusesRetainedMessages() {
        hub.diskFails = true;
        hub.readOnly = true;
        hub.publish(durable("refused", next()));
        fleet.settle();
        assertThrows(NotStored.class, () -> apply(Operation.OWN_RETAINED_REPLACED));
        assertThrows(NotStored.class, () -> apply(Operation.OWN_RETAINED_DELETED));
        restart(true, false);
        check();
    }

    @Test
    void aShortenedFileDropsAllButTheSessions() throws IOException {
        hub.stop();
        Files.write(Path.of(file(hub) + "-outdated"), new byte[0]);
        hub.start();
        assertEquals(Map.of(), values(hub));
        fleet.run(40);
        assertEquals(Map.of(THEIRS, latest.get(THEIRS)), values(hub));
        assertEquals(List.of("#"), find(sessionName).feed().filters());
    }
}
