package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.pubsub.message.Will;
import egoist.node.rig.Effort;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories of four nodes, one of which has no rules. Each step is one action of one node, such as one commit, so a
 * crash can come between any two. A crash is a power cut: every commit is synced, and all else is lost. The histories also
 * have outages, failing disks, wrong and jumping clocks, wills and a removal. {@code -Degoist.history.seed=N} repeats one.
 */
@Tag("slow")
class DurableHistoryTest {
    private static final String ALL = "+/# from all";
    private static final int STEPS = 400;

    @TempDir
    Path directory;

    @Test
    void nothingAcknowledgedIsLostOrRepeatedAndRetainedMessagesConverge() throws Exception {
        Integer only = Integer.getInteger("egoist.history.seed");
        int first = only == null ? 0 : only;
        for (int seed = first; seed < first + (only == null ? Effort.cases(3, 1000) : 1); seed++) {
            Duration age = seed % 3 == 2 ? Duration.ofMinutes(5) : Duration.ofDays(1);
            StoreLimits limits = new StoreLimits(8 << 20, age);
            try (Fleet fleet = new Fleet(directory.resolve("seed" + seed), limits, ALL, ALL, ALL, "")) {
                fleet.hideSome(seed);
                new History(fleet, seed).check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
    }

    /** The programs on one node: a publisher that repeats what is not acknowledged, and two subscribers. */
    private static final class Programs {
        final Fleet.Member node;
        final Map<Integer, CompletableFuture<Void>> unacknowledged = new LinkedHashMap<>();
        final List<Integer> acknowledged = new ArrayList<>();
        final List<Integer> acknowledgedInBursts = new ArrayList<>();
        final Map<String, List<Integer>> got = new HashMap<>();
        final Map<String, Long> missed = new HashMap<>();

        /** The topics whose queued messages were discarded when they might have been sent. */
        final Set<String> uncounted = new HashSet<>();

        final Map<String, String> lastValues = new TreeMap<>();
        StoredSession session;
        SubscriptionFeed watcher;
        Will will;
        long readId;
        int next;
        int burstNumber;
        boolean diskHasFailed;
        boolean hadUnknownGap;

        Programs(Fleet.Member node) {
            this.node = node;
        }

        String topic() {
            return "log/" + node.verifiedName(node.id);
        }

        void attach() {
            will = null;
            lastValues.clear();
            if (!node.rules.isEmpty()) {
                session = node.state.deliveries.session("recorder");
                session.feed().add("log/#", CatchUp.NONE);
                session.resumeAfter(readId);
                watcher = node.subscribe("state/#");
            }
        }

        /** Sends one message at a time, because a repetition would otherwise change their order. */
        void publish() {
            collect();
            int number = unacknowledged.isEmpty()
                    ? ++next
                    : unacknowledged.keySet().iterator().next();
            unacknowledged.put(
                    number,
                    node.publish(draft(topic(), "" + number).durable(true).attempt("attempt " + number)));
        }

        /** Sends messages that share rows of the store. A crash may come before any of them is stored, or after all. */
        void publishBurst(int count) {
            for (int i = 0; i < count; i++) {
                int number = ++burstNumber;
                var unused = node.publish(draft(burstTopic(), "" + number).durable(true))
                        .thenRun(() -> acknowledgedInBursts.add(number));
            }
        }

        String burstTopic() {
            return topic() + "/bursts";
        }

        void collect() {
            unacknowledged
                    .entrySet()
                    .removeIf(sent -> sent.getValue().isDone()
                            && !sent.getValue().isCompletedExceptionally()
                            && acknowledged.add(sent.getKey()));
        }

        boolean read() {
            for (Delivery value = watcher.next(); value != null; value = watcher.next()) {
                if (value.gap() == null) {
                    lastValues.put(value.topic(), value.payload().toStringUtf8());
                }
            }
            Delivery item = session.feed().next();
            if (item == null) {
                return false;
            }
            TopicGap gap = item.gap();
            if (gap == null) {
                got.computeIfAbsent(item.topic(), topic -> new ArrayList<>())
                        .add(Integer.parseInt(item.payload().toStringUtf8()));
            } else if (gap.missed() == TopicGap.UNKNOWN) {
                hadUnknownGap = true;
                if (gap.reason() == TopicGap.Reason.SLOW_SUBSCRIBER) {
                    uncounted.add(item.topic());
                }
            } else {
                missed.merge(item.topic(), gap.missed(), Long::sum);
            }
            if (item.storedId() > 0) {
                readId = item.storedId();
                session.release(readId);
            }
            return true;
        }
    }

    private static final class History {
        private final Fleet fleet;
        private final SplittableRandom random;
        private final List<Programs> all = new ArrayList<>();
        private final boolean disksFail;
        private final boolean discards;
        private Programs removed;
        private int values;

        History(Fleet fleet, int seed) {
            this.fleet = fleet;
            this.random = new SplittableRandom(seed);
            this.disksFail = seed % 3 == 1;
            this.discards = seed % 3 == 2;
        }

        void check() {
            for (Fleet.Member node : fleet.nodes) {
                all.add(new Programs(node));
                all.get(all.size() - 1).attach();
                node.wallMillis += random.nextInt(-120_000, 120_000);
                all.get(all.size() - 1).publish(); // a first position does not depend on any clock
            }
            fleet.run(3);
            for (int step = 0; step < STEPS; step++) {
                Programs one = all.get(random.nextInt(all.size()));
                if (one.node.up) {
                    act(one);
                } else if (random.nextInt(4) == 0) {
                    one.node.wallMillis += random.nextInt(-60_000, 60_000);
                    start(one);
                }
            }
            heal();
            all.remove(removed);
            List<Programs> subscribers =
                    all.stream().filter(one -> one.session != null).toList();
            for (Programs subscriber : subscribers) {
                all.forEach(source -> checkLog(subscriber, source.topic(), source.acknowledged));
                all.forEach(source -> checkLog(subscriber, source.burstTopic(), source.acknowledgedInBursts));
            }
            checkValues(subscribers);
            for (Programs writer : subscribers) { // each follows the previous one, whatever its clock says
                writer.node.publish(draft("state/0", writer.topic()).retained(true));
                fleet.run(1);
                subscribers.forEach(
                        one -> assertEquals(writer.topic(), retained(one).get("state/0")));
            }
        }

        private void start(Programs one) {
            one.node.start();
            one.attach();
        }

        private void act(Programs one) {
            Fleet.Member node = one.node;
            switch (random.nextInt(26)) {
                case 0, 1, 2, 3 -> one.publish();
                case 4, 5 -> {
                    String value = random.nextInt(5) == 0 ? "" : "v" + ++values;
                    node.publish(draft("state/" + random.nextInt(4), value)
                            .retained(true)
                            .durable(random.nextBoolean()));
                }
                case 6, 7, 8, 9 -> node.state.store.runPending();
                case 10, 11, 12 -> node.send();
                case 13, 14, 15 -> node.receive(fleet.node(1 + random.nextInt(all.size())));
                case 16, 17 -> {
                    if (one.session != null) {
                        one.read();
                    }
                }
                case 18 -> fleet.tick();
                case 19 -> fleet.run(random.nextInt(9));
                case 20 -> {
                    one.collect();
                    node.crash();
                }
                case 21 -> node.cut = !node.cut && random.nextBoolean();
                case 22 -> fleet.skip(Duration.ofSeconds(random.nextInt(150)));
                case 23 -> changeWill(one);
                case 24 -> one.publishBurst(random.nextInt(2, 60));
                default -> harm(one);
            }
        }

        private void changeWill(Programs one) {
            if (one.will == null) {
                String topic = "state/device" + random.nextInt(2);
                Draft will = draft(topic, "offline").retained(true).durable(random.nextBoolean());
                one.will = one.node.state.wills.register("device", will, Duration.ZERO);
                one.node.publish(
                        draft(topic, "online" + ++values).retained(true).durable(true));
                return;
            } else if (random.nextBoolean()) {
                one.will.cancel();
            } else {
                one.will.publish(Duration.ofSeconds(random.nextInt(20)));
            }
            one.will = null;
        }

        private void harm(Programs one) {
            if (disksFail) {
                one.node.diskFails = !one.node.diskFails;
                one.diskHasFailed = true;
            } else if (removed == null && random.nextInt(12) == 0) {
                removed = one;
                fleet.nodes.stream().filter(node -> node != one.node).forEach(node -> node.removed.add(one.node.id));
            } else {
                long jumpMillis = random.nextInt(100_000);
                one.node.wallMillis += jumpMillis;
            }
        }

        private void heal() {
            for (Programs one : all) {
                one.node.cut = false;
                one.node.diskFails = false;
                if (!one.node.up) {
                    start(one);
                }
            }
            fleet.run(120);
            all.forEach(Programs::publish);
            fleet.run(2);
            for (Programs one : all) {
                one.collect();
                assertEquals(Set.of(), one.unacknowledged.keySet());
                assertEquals("", one.node.problem);
                while (one.session != null && (one.read() || one.node.state.store.runPending())) {}
            }
        }

        private void checkLog(Programs subscriber, String topic, List<Integer> acknowledged) {
            List<Integer> got = subscriber.got.getOrDefault(topic, List.of());
            String what = topic + " at " + subscriber.topic() + ": " + got;
            if (subscriber.diskHasFailed) { // it delivers from memory then, and fetches that again after a crash
                assertTrue(subscriber.hadUnknownGap || got.containsAll(acknowledged), what);
            } else if (discards) {
                assertEquals(got.stream().sorted().distinct().toList(), got, what);
                long missed = subscriber.missed.getOrDefault(topic, 0L);
                long unexplained = acknowledged.size() - got.size() - missed;
                assertTrue(subscriber.uncounted.contains(topic) ? unexplained >= 0 : unexplained == 0, what);
            } else {
                assertEquals(acknowledged, got, what);
                assertFalse(subscriber.missed.containsKey(topic), what);
            }
        }

        private void checkValues(List<Programs> subscribers) {
            Set<Map<String, String>> sets = new HashSet<>();
            for (Programs one : subscribers) {
                Map<String, String> retained = retained(one);
                sets.add(retained);
                retained.forEach(
                        (topic, value) -> assertEquals(value, one.lastValues.get(topic), topic + " at " + one.topic()));
            }
            // A value that its source could not store before a crash stays only on the members that have it.
            boolean dropped = disksFail && all.stream().anyMatch(one -> one.node.state.deliveries.restored() != 0);
            assertTrue(dropped || sets.size() == 1, sets.toString());
            Map<String, String> agreed = new HashMap<>();
            sets.forEach(set -> set.forEach((topic, value) ->
                    assertEquals(agreed.computeIfAbsent(topic, same -> value), value, sets.toString())));
        }

        private static Map<String, String> retained(Programs one) {
            Map<String, String> values = new TreeMap<>();
            try (SubscriptionFeed feed = one.node.subscribe("state/#")) {
                for (Delivery item = feed.next(); item != null; item = feed.next()) {
                    if (item.gap() == null) {
                        values.put(item.topic(), item.payload().toStringUtf8());
                    }
                }
            }
            return values;
        }
    }
}
