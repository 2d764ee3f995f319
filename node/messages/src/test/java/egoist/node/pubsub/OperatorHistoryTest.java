package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Filters;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random histories of three nodes in which an operator acts, beside crashes and outages. No message may come twice or from before its
 * rule, none may be missing without a gap, and no replaced value may return. {@code -Degoist.history.seed=N} repeats one.
 */
@Tag("slow")
class OperatorHistoryTest {
    private static final String BASE = "log/# from all, state/# from all";
    private static final String MORE = BASE + ", cmd/# from all";
    private static final int STEPS = 150;

    /** After this time without failures, every member has caught up. */
    private static final int CONVERGED_SECONDS = 60;

    @TempDir
    Path directory;

    enum Action {
        RESTORE,
        NEW_TOKEN,
        COPY,
        NO_STORE,
        RULES,
        STALL,
        CLOCK,
        ALL
    }

    @ParameterizedTest
    @EnumSource
    void thePastNeverReplacesThePresent(Action action) throws Exception {
        Integer only = Integer.getInteger("egoist.history.seed");
        int first = only == null ? 0 : only;
        for (int seed = first; seed < first + (only == null ? Effort.cases(2, 100) : 1); seed++) {
            try (Fleet fleet = new Fleet(directory.resolve("seed" + seed), StoreLimits.DEFAULT, BASE, MORE, "")) {
                fleet.hideSome(seed);
                new History(fleet, action, seed).check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(action + ", seed " + seed + ": " + e, e);
            }
        }
    }

    /** These histories restore several backups in a row, or restart a source with its clock set back. */
    @ParameterizedTest
    @CsvSource({
        "RESTORE, 29",
        "RESTORE, 51",
        "RESTORE, 61",
        "ALL, 41",
        "ALL, 49",
        "ALL, 113",
        "ALL, 400",
        "ALL, 659",
        "ALL, 771",
        "CLOCK, 159"
    })
    void rareHistories(Action action, int seed) throws Exception {
        try (Fleet fleet = new Fleet(directory, StoreLimits.DEFAULT, BASE, MORE, "")) {
            new History(fleet, action, seed).check();
        }
    }

    /** A published message, with the nodes whose rules accepted it then. Its number orders all messages. */
    private record Sent(int number, String topic, Set<Recorder> ruled, CompletableFuture<Void> stored) {}

    private record Backup(Map<String, byte[]> files, Map<String, String> values) {}

    /** What a subscription has yielded. */
    private static final class Received {
        final Set<Integer> got = new HashSet<>();

        /** For each topic or filter with a gap, the number of the last message that was published before that gap. */
        final Map<String, Integer> gaps = new HashMap<>();

        void add(Delivery item, List<Sent> sent, Recorder reader) {
            if (item.gap() != null) {
                gaps.put(item.topic(), sent.size());
                return;
            }
            Sent message = sent.get(Integer.parseInt(item.payload().toStringUtf8()));
            assertTrue(got.add(message.number), () -> message + " came twice to " + reader);
            assertTrue(
                    message.ruled.contains(reader) || reader.ruledWhenStored.contains(message.number),
                    () -> message + " is from before the rule of " + reader);
        }

        boolean hasGapFor(Sent message) {
            return gaps.entrySet().stream()
                    .anyMatch(gap -> Filters.matches(gap.getKey(), message.topic) && gap.getValue() > message.number);
        }
    }

    /** The subscriber on a node. Like a device, it cannot tell a repetition. */
    private static final class Recorder {
        final Fleet.Member node;
        final List<Backup> backups = new ArrayList<>();
        final Received bySession = new Received();

        /** The messages that a rule accepted when they were acknowledged, even if none did when they were published. */
        final Set<Integer> ruledWhenStored = new HashSet<>();

        StoredSession session;
        SubscriptionFeed feed;

        /** An ordinary subscription to the topics of all rules, which begins with each run. */
        SubscriptionFeed live;

        Received byLive;
        int firstLive;

        Recorder(Fleet.Member node) {
            this.node = node;
        }

        void attach(int nextNumber) {
            if (node.rules.isEmpty()) {
                return;
            }
            session = node.limits.bytes() == 0 ? null : node.state.deliveries.session("recorder");
            feed = session == null ? node.state.deliveries.subscribe(List.of(), CatchUp.NONE, false) : session.feed();
            List.of("log/#", "cmd/#").forEach(filter -> feed.add(filter, CatchUp.NONE));
            live = node.subscribe(CatchUp.NONE, "log/#");
            byLive = new Received();
            firstLive = nextNumber;
            node.runStore();
        }

        /** Reads what there is, and completes each delivery. */
        void read(List<Sent> sent) {
            if (feed == null || node.diskStalls || !node.up) {
                return;
            }
            do {
                for (Delivery item = feed.next(); item != null; item = feed.next()) {
                    bySession.add(item, sent, this);
                    if (item.storedId() > 0) {
                        session.release(item.storedId());
                    }
                }
            } while (node.stepStore());

            for (Delivery item = live.next(); item != null; item = live.next()) {
                byLive.add(item, sent, this);
            }
        }

        @Override
        public String toString() {
            return node.verifiedName(node.id);
        }
    }

    private static final class History {
        private final Fleet fleet;
        private final Action action;
        private final SplittableRandom random;
        private final List<Recorder> all;
        private final List<Sent> sent = new ArrayList<>();
        private final ExpectedValues values = new ExpectedValues();

        /** A member that stays down while the others converge. */
        private Recorder absent;

        History(Fleet fleet, Action action, int seed) {
            this.fleet = fleet;
            this.action = action;
            this.random = new SplittableRandom(seed);
            this.all = fleet.nodes.stream().map(Recorder::new).toList();
        }

        void check() throws IOException {
            all.forEach(one -> one.attach(0));
            fleet.run(random.nextInt(2)); // the nodes may not have met
            for (int step = 0; step < STEPS; step++) {
                fleet.skip(Duration.ofMillis(10));
                Recorder one = all.get(random.nextInt(all.size()));
                if (one.node.up) {
                    act(one);
                } else if (random.nextInt(3) == 0) {
                    start(one);
                }
            }
            calm(CONVERGED_SECONDS);
        }

        private void checkMessages(Recorder one) {
            for (Sent message : sent) {
                if (message.ruled.contains(one)
                        && message.stored.isDone()
                        && !message.stored.isCompletedExceptionally()) {
                    assertTrue(covers(one.bySession, message), () -> one + " lacks " + message);
                    boolean live = message.number >= one.firstLive && message.topic.startsWith("log/");
                    assertTrue(
                            !live || covers(one.byLive, message), () -> "a subscriber of " + one + " lacks " + message);
                }
            }
        }

        private boolean covers(Received received, Sent message) {
            return received.got.contains(message.number) || (action != Action.STALL && received.hasGapFor(message));
        }

        /** An operator's action can end a value, but cannot bring back an earlier one. */
        private void checkValues(Recorder one) {
            Map<String, String> retained = new TreeMap<>();
            try (SubscriptionFeed feed = one.node.subscribe("state/#")) {
                for (Delivery item = feed.next(); item != null; item = feed.next()) {
                    retained.put(item.topic(), item.payload().toStringUtf8());
                }
            }
            boolean lasting = Set.of(Action.RULES, Action.STALL, Action.CLOCK).contains(action);
            values.latest()
                    .forEach((topic, value) -> assertEquals(
                            value, retained.getOrDefault(topic, lasting ? "" : value), topic + " at " + one));
            values.caughtUp(one);
        }

        private void start(Recorder one) {
            fleet.skip(Duration.ofMillis(10));
            if (action == Action.CLOCK || action == Action.ALL) {
                one.node.wallMillis = 1_800_000_000_000L + random.nextInt(-140_000, 140_000);
            }
            one.node.start();
            one.attach(sent.size());
        }

        /** Ends all failures, and lets every member learn what has happened. */
        private void calm(int seconds) {
            for (Recorder one : all) {
                one.node.cut = false;
                one.node.diskStalls = false;
                if (!one.node.up && one != absent) {
                    start(one);
                }
            }
            fleet.run(seconds);
            all.forEach(one -> one.read(sent));
            if (seconds >= CONVERGED_SECONDS && absent == null) {
                assertTrue(
                        fleet.nanos - fleet.sentNanos > Duration.ofSeconds(5).toNanos(), "the nodes never fall silent");
                for (Recorder one : all.subList(0, 2)) {
                    checkMessages(one);
                    checkValues(one);
                }
            }
        }

        private void act(Recorder one) throws IOException {
            Fleet.Member node = one.node;
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> publish(one);
                case 3, 4 -> retain(one);
                case 5 -> node.stepStore();
                case 6, 7 -> one.read(sent);
                case 8, 9 -> fleet.run(random.nextInt(15));
                case 10 -> node.crash();
                case 11 -> node.cut = !node.cut && random.nextBoolean();
                case 12 -> one.backups.add(new Backup(node.backUp(), values.backUp(one)));
                default ->
                    operate(one, action == Action.ALL ? Action.values()[random.nextInt(Action.ALL.ordinal())] : action);
            }
        }

        private void publish(Recorder source) {
            String topic = (random.nextBoolean() ? "log/" : "cmd/") + source;
            int number = sent.size();
            CompletableFuture<Void> stored =
                    source.node.publish(draft(topic, "" + number).durable(true));
            sent.add(new Sent(number, topic, ruled(topic), stored));
            var unused = stored.thenRun(() -> ruled(topic).forEach(one -> one.ruledWhenStored.add(number)));
        }

        private Set<Recorder> ruled(String topic) {
            return all.stream()
                    .filter(one -> TopicRules.parse(one.node.rules).overlaps(topic))
                    .collect(Collectors.toSet());
        }

        private void retain(Recorder source) {
            String topic = "state/" + source + "/" + random.nextInt(2);
            String value = random.nextInt(4) == 0 ? "" : "v" + fleet.nanos;
            var unused = source.node
                    .publish(draft(topic, value).retained(true).durable(true))
                    .thenRun(() -> values.put(topic, value));
        }

        private void operate(Recorder one, Action chosen) throws IOException {
            Fleet.Member node = one.node;
            switch (chosen) {
                case RESTORE -> restore(one);
                case NEW_TOKEN, COPY -> rejoin(one, chosen == Action.COPY);
                case NO_STORE -> runWithoutStore(one);
                case RULES -> changeRules(one);
                case STALL -> node.diskStalls = !node.diskStalls;
                default -> {
                    long jumpMillis = random.nextInt(100_000);
                    node.wallMillis += jumpMillis;
                }
            }
        }

        /** Members can tell only of a run that they have seen, so one follows the backup. */
        private void restore(Recorder one) throws IOException {
            if (!one.backups.isEmpty()) {
                calm(0);
                if (one.node.rules.isEmpty() && sent.size() % 2 == 1) {
                    leaveBehind(all.get(0), one);
                }
                one.node.crash();
                calm(CONVERGED_SECONDS);
                Backup backup = one.backups.get(random.nextInt(one.backups.size()));
                one.node.restore(backup.files);
                values.restore(one, "state/" + one, backup.values);
                one.attach(sent.size());
                calm(15);
                absent = null;
            }
        }

        /** Lets a member that knows a source's log miss the next message, and the restore after it. */
        private void leaveBehind(Recorder member, Recorder source) throws IOException {
            publish(source);
            calm(CONVERGED_SECONDS);
            source.backups.add(new Backup(source.node.backUp(), values.backUp(source)));
            absent = member;
            member.node.crash();
            publish(source);
            calm(1);
        }

        /** Gives a node a new identity, with its own files or with a copy of another node's. */
        private void rejoin(Recorder one, boolean copied) throws IOException {
            calm(CONVERGED_SECONDS);
            Map<String, byte[]> files = all.get(random.nextInt(all.size())).node.backUp();
            one.node.rejoin();
            if (copied) {
                one.node.restore(files);
            }
            one.backups.clear();
            values.restore(one, "state/" + one, Map.of());
            one.attach(sent.size());
            calm(5);
        }

        private void runWithoutStore(Recorder one) {
            calm(CONVERGED_SECONDS);
            one.node.crash();
            one.node.limits = StoreLimits.OFF;
            calm(5);
            all.stream().filter(other -> other != one).forEach(this::publish);
            String topic = "state/" + one + "/0";
            String value = "v" + fleet.nanos;
            values.put(topic, value);
            one.node.publish(draft(topic, value).retained(true));
            calm(15);
            all.subList(0, 2).stream().filter(other -> other != one).forEach(values::caughtUp);
            values.restore(one, "state/" + one, values.backUp(one));
            one.node.crash();
            one.node.limits = StoreLimits.DEFAULT;
            calm(15);
        }

        private void changeRules(Recorder one) {
            if (one.feed == null || one.node.diskStalls) {
                return;
            }
            one.node.rules = one.node.rules.equals(BASE) ? MORE : BASE;
            if (random.nextBoolean()) {
                one.node.state.deliveries.follow(TopicRules.parse(one.node.rules));
                one.node.runStore();
            } else {
                one.node.crash();
                start(one);
            }
        }
    }
}
