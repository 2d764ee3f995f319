package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.topic.CatchUp;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories with the smallest store, full disks, absences of months, crashes and a busy topic. Every acknowledged
 * message must arrive once and in order, unless an operator has ended its consumer, which then gets a gap. A connected
 * subscriber must get it while other sessions are full. {@code -Degoist.history.seed=N} repeats one history.
 */
@Tag("slow")
class FullStoreHistoryTest {
    private static final StoreLimits LIMITS = new StoreLimits(MessageSettings.MIN_BYTES, StoreLimits.FOREVER);

    private static final String SNAPSHOT = " ".repeat(300_000);
    private static final int STEPS = 70;

    @TempDir
    private Path directory;

    private int refusals;
    private int losses;
    private int overtaken;

    @Test
    @Tag("long")
    void everyAcknowledgedMessageArrivesUnlessAnOperatorHasEndedItsConsumer() throws IOException {
        Integer only = Integer.getInteger("egoist.history.seed");
        int first = only == null ? 0 : only;
        for (int seed = first; seed < first + (only == null ? Effort.cases(6, 600) : 1); seed++) {
            try (Fleet fleet = new Fleet(
                    directory.resolve("seed" + seed),
                    LIMITS,
                    "meter/# from all, camera/# from all",
                    "camera/# from all, meter/# from n1",
                    "",
                    "+/# from stranger")) {
                fleet.hideSome(seed);
                new History(fleet, seed).check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
        assertTrue(only != null || (refusals > 0 && losses > 0 && overtaken > 0), "no history has reached the limits");
    }

    private static int number(Delivery message) {
        return Integer.parseInt(message.payload().toStringUtf8().strip());
    }

    /** A subscriber with a session. */
    private static final class Recorder {
        final Fleet.Member node;
        final String name;
        final String kind;
        final Map<String, List<Integer>> got = new HashMap<>();
        final Map<String, Long> countedAsMissed = new HashMap<>();
        StoredSession session;
        long readId;
        boolean hadGap;
        boolean wasEnded;

        /** Whether the subscriber stays connected without reading. */
        boolean hangs;

        /** The messages up to this number may come again, because the node stopped before its disk took their acknowledgement. */
        int repeatable;

        Recorder(Fleet.Member node, String name, String kind) {
            this.name = name;
            this.node = node;
            this.kind = kind;
        }

        void attach() {
            session = node.state.deliveries.session(StoredSessions.API + name);
            session.keepUnsaved();
            session.feed().add(kind + "/#", CatchUp.NONE);
            session.resumeAfter(readId);
        }

        void read() {
            do {
                for (Delivery item = session.feed().next();
                        item != null;
                        item = session.feed().next()) {
                    hadGap |= item.gap() != null;
                    if (item.gap() == null) {
                        List<Integer> numbers = got.computeIfAbsent(item.topic(), topic -> new ArrayList<>());
                        int number = number(item);
                        if (number > repeatable || !numbers.contains(number)) {
                            numbers.add(number);
                        }
                    } else if (item.gap().missed() != TopicGap.UNKNOWN) {
                        countedAsMissed.merge(item.topic(), item.gap().missed(), Long::sum);
                    }
                    readId = session.readId();
                    session.releaseUpTo(readId);
                }
            } while (node.stepStore());
        }
    }

    private final class History {
        private final Fleet fleet;
        private final SplittableRandom random;
        private final List<Recorder> recorders;
        private final List<Fleet.Member> sources;
        private final Map<String, List<Integer>> acknowledged = new HashMap<>();

        /** The nodes whose disks may lack acknowledgements. */
        private final Set<Fleet.Member> unsaved = new HashSet<>();

        private final boolean failsDisks;
        private final boolean ends;
        private int number;

        History(Fleet fleet, int seed) {
            this.fleet = fleet;
            this.random = new SplittableRandom(seed);
            this.failsDisks = seed % 3 != 0;
            this.ends = seed % 2 == 1;
            this.sources = List.of(fleet.node(1), fleet.node(3));
            this.recorders = List.of(
                    new Recorder(fleet.node(1), "a", "meter"),
                    new Recorder(fleet.node(1), "b", "camera"),
                    new Recorder(fleet.node(1), "c", "camera"),
                    new Recorder(fleet.node(2), "d", "camera"));
        }

        void check() throws IOException {
            recorders.forEach(Recorder::attach);
            run(3);
            leave(recorders.get(1));
            // Neither this session nor this member ever returns, and neither may hold anything back.
            StoredSession atMostOnce = fleet.node(2).state.deliveries.session(StoredSessions.MQTT + "e");
            atMostOnce.feed().add("camera/#", CatchUp.NONE);
            atMostOnce.setAtMostOnce("camera/#", true);
            atMostOnce.detach();
            fleet.settle();
            fleet.node(4).crash();
            for (int step = 0; step < STEPS; step++) {
                act(fleet.node(1 + random.nextInt(3)), recorders.get(random.nextInt(recorders.size())));
            }
            repair();
            // This message is larger than the space that an absent session leaves.
            sources.forEach(source -> publish(source, "meter", SNAPSHOT.repeat(5)));
            // The absent recorders return one at a time, so that each must catch up while the others are still behind.
            for (int index : List.of(0, 2, 3, 1)) {
                Recorder recorder = recorders.get(index);
                if (recorder.session == null) {
                    recorder.attach();
                }
                run(100);
                checkMessages(recorder);
                overtaken += recorder.node
                        .state
                        .subscriptions
                        .get(recorder.node.state.sessions.backlogs::sources)
                        .size();
            }
            for (Fleet.Member source : sources) {
                int refused = refusals;
                for (int i = 0; i < 20; i++) {
                    publish(source, "camera", SNAPSHOT);
                    run(2);
                }
                assertEquals(refused, refusals, "the store is still full");
            }
            if (failsDisks) {
                failJustBeforeARestart(recorders.get(3), fleet.node(3));
            } else if (ends) {
                endWhileBehind(recorders.get(3), fleet.node(3));
            }
            // Every history also has a member that is away for months from a busy source.
            fleet.node(2).cut = true;
            for (int month = 0; month < 3; month++) {
                film(fleet.node(3), 10);
                fleet.skip(Duration.ofDays(30));
            }
            fleet.node(2).cut = false;
            run(70);
            for (Fleet.Member node : fleet.nodes.subList(0, 3)) {
                assertTrue(Files.size(StoreFixture.file(node)) < 3 * LIMITS.bytes());
                assertEquals("", node.problem);
                assertEquals(List.of(), node.state.room.largeHolders());
                node.state.deliveries.lags().forEach(lag -> assertEquals("n4", lag.name()));
            }
            recorders.forEach(this::checkMessages);
        }

        private void repair() {
            for (Fleet.Member node : fleet.nodes.subList(0, 3)) {
                node.cut = false;
                node.diskFails = false;
                if (!node.up) {
                    node.start();
                }
            }
        }

        /** Restarts a recorder's node while messages have yet to reach its disk, once for each way in which that happens. */
        private void failJustBeforeARestart(Recorder recorder, Fleet.Member source) {
            Fleet.Member node = recorder.node;
            List<Runnable> troubles = new ArrayList<>(List.of(
                    () -> node.diskFails = true, () -> node.diskStalls = true, () -> failOneCommit(node, source)));
            Collections.shuffle(troubles, new Random(random.nextLong()));
            for (Runnable trouble : troubles) {
                recorder.hangs = true;
                trouble.run();
                if (node.diskFails || node.diskStalls) {
                    film(source, 20 + random.nextInt(5));
                }
                node.diskFails = false;
                if (node.diskStalls || random.nextBoolean()) {
                    node.crash();
                } else {
                    node.stop();
                }
                node.start();
                recorder.hangs = false;
                recorder.attach();
                run(30);
                checkMessages(recorder);
            }
        }

        /** Fails the transaction of one message, during which the next message arrives. */
        private void failOneCommit(Fleet.Member node, Fleet.Member source) {
            node.diskStalls = true;
            node.diskFails = true;
            node.state.store.write(
                    unused -> {
                        node.diskStalls = true;
                        publish(source, "camera", "");
                        node.diskStalls = false;
                    },
                    failure -> node.diskFails = false);
            publish(source, "camera", "");
            node.diskStalls = false;
            node.runStore();
        }

        /** Makes a source delete messages that a session is behind on, and further ones that its whole node lacks. */
        private void endWhileBehind(Recorder recorder, Fleet.Member source) {
            // Earlier gaps without a count must not leave room for a wrong one.
            String topic = "camera/" + source.id.low();
            recorder.countedAsMissed.put(
                    topic,
                    (long) acknowledged.get(topic).size()
                            - recorder.got.get(topic).size());
            leave(recorder);
            film(source, 20 + random.nextInt(5));
            recorder.node.cut = true;
            run(10);
            StoreFixture.end(source, "n" + recorder.node.id.low());
            recorder.wasEnded = true;
            film(source, 20 + random.nextInt(5));
            fleet.skip(Duration.ofDays(1));
            recorder.node.cut = false;
            recorder.attach();
            run(30);
        }

        private void film(Fleet.Member source, int pictures) {
            for (int i = 0; i < pictures; i++) {
                publish(source, "camera", SNAPSHOT);
                run(1);
            }
        }

        private void checkMessages(Recorder recorder) {
            for (Fleet.Member source : sources) {
                String topic = recorder.kind + "/" + source.id.low();
                List<Integer> expected = new ArrayList<>(acknowledged.getOrDefault(topic, List.of()));
                List<Integer> got = recorder.got.getOrDefault(topic, List.of());
                assertTrue(
                        recorder.repeatable > 0
                                || recorder.countedAsMissed.getOrDefault(topic, 0L) <= expected.size() - got.size(),
                        "the gaps of the session " + recorder.name + " count more than it has missed of " + topic);
                if (recorder.wasEnded && recorder.hadGap && expected.retainAll(got)) {
                    losses++;
                }
                assertEquals(expected, got, topic + " in the session " + recorder.name);
            }
        }

        private void act(Fleet.Member node, Recorder recorder) {
            Fleet.Member source = sources.get(random.nextInt(2));
            switch (random.nextInt(15)) {
                case 0, 1 -> publish(source, "meter", "");
                case 2, 3, 4, 5 -> {
                    for (int i = random.nextInt(20); i > 0; i--) {
                        publish(source, "camera", SNAPSHOT);
                        publish(source, "meter", "");
                        run(random.nextInt(2));
                    }
                }
                case 6 -> node.cut = !node.cut && random.nextBoolean();
                case 7, 8 -> startOrStop(node);
                case 9, 10 -> {
                    if (recorder.session != null) {
                        leave(recorder);
                    } else if (recorder.node.up) {
                        recorder.attach();
                    }
                }
                case 11 -> {
                    run(40);
                    unsaved.removeIf(one -> !one.diskFails);
                }
                case 12 -> {
                    node.diskFails = failsDisks && !node.diskFails;
                    if (node.diskFails) {
                        unsaved.add(node);
                    }
                }
                case 13 -> end(source, recorder);
                default -> {
                    run(10);
                    fleet.skip(Duration.ofDays(random.nextInt(100)));
                    run(10);
                }
            }
        }

        private void leave(Recorder recorder) {
            recorder.session.detach();
            recorder.session = null;
        }

        /** Ends a recorder's session on its node, or its whole node at a source. */
        private void end(Fleet.Member source, Recorder recorder) {
            boolean asMember = random.nextBoolean() && source != recorder.node;
            Fleet.Member node = asMember ? source : recorder.node;
            String name = asMember ? "n" + recorder.node.id.low() : recorder.name;
            if (ends
                    && node.up
                    && !unsaved.contains(node)
                    && StoreFixture.consumers(node).stream()
                            .anyMatch(one -> one.holder().name().equals(name))) {
                StoreFixture.end(node, name);
                recorders.forEach(one -> one.wasEnded |= asMember ? one.node == recorder.node : one == recorder);
                recorder.session = asMember ? recorder.session : null;
            }
        }

        private void startOrStop(Fleet.Member node) {
            if (!node.up) {
                node.start();
                return;
            } else if (random.nextBoolean()) {
                node.crash();
            } else {
                node.stop();
            }
            recorders.stream().filter(one -> one.node == node).forEach(one -> {
                one.session = null;
                one.repeatable = unsaved.contains(node) ? number : one.repeatable;
            });
        }

        private void publish(Fleet.Member source, String kind, String padding) {
            if (source.up) {
                String topic = kind + "/" + source.id.low();
                int sent = ++number;
                Throwable[] failure = new Throwable[1];
                var unused = source.publish(StoreFixture.durable(topic, sent + padding))
                        .whenComplete((none, cause) -> failure[0] = cause);
                fleet.settle();
                if (failure[0] == null) {
                    acknowledged
                            .computeIfAbsent(topic, key -> new ArrayList<>())
                            .add(sent);
                } else if (!source.diskFails) {
                    assertInstanceOf(Draft.StoreFull.class, failure[0]);
                    refusals++;
                }
            }
        }

        private void run(int seconds) {
            for (int i = 0; i < seconds; i++) {
                fleet.run(1);
                recorders.stream()
                        .filter(one -> one.session != null && !one.hangs)
                        .forEach(Recorder::read);
            }
        }
    }
}
