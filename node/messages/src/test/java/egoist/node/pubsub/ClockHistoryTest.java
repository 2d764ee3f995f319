package egoist.node.pubsub;

import static egoist.node.pubsub.Fleet.draft;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories of three nodes that sleep, are killed, reboot with an old clock, and have their clocks set in both directions.
 * What subscribers get is judged by the true time. {@code -Degoist.history.seed=N} repeats one.
 */
@Tag("slow")
class ClockHistoryTest {
    private static final String ALL = "+/# from all";
    private static final Duration STORE_AGE = Duration.ofHours(6);
    private static final int STEPS = 120;

    @TempDir
    Path directory;

    @Test
    void onlyWhatIsTooOldIsDiscardedAndEveryGapIsTrue() throws Exception {
        Integer only = Integer.getInteger("egoist.history.seed");
        int first = only == null ? 0 : only;
        for (int seed = first; seed < first + (only == null ? Effort.cases(6, 1000) : 1); seed++) {
            StoreLimits limits = new StoreLimits(8 << 20, STORE_AGE);
            try (Fleet fleet = new Fleet(directory.resolve("seed" + seed), limits, ALL, ALL, "")) {
                fleet.hideSome(seed);
                new History(fleet, seed).check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
    }

    /** A machine, with the true times of its latest events. */
    private static final class Host {
        final Fleet.Member node;
        final long rightMillis;
        long forwardNanos = -1;
        long backNanos = -1;

        /** When the node has last lost count of the time, as in a reboot. */
        long doubtNanos = -1;

        Host(Fleet.Member node) {
            this.node = node;
            this.rightMillis = node.wallMillis;
        }

        void step(long millis) {
            node.wallMillis += millis;
            forwardNanos = millis > 0 ? node.nanos : forwardNanos;
            backNanos = millis < 0 ? node.nanos : backNanos;
            doubtNanos = node.linux ? doubtNanos : node.nanos;
        }
    }

    /** An acknowledged message. Without a lifetime, its topic is its source's log; otherwise it has one of its own. */
    private record Sent(int number, Host source, String topic, long nanos, Duration lifetime) {
        boolean expires() {
            return !lifetime.isZero();
        }

        boolean mustBeValidAt(Host host) {
            return host.node.nanos - nanos < lifetime.toNanos()
                    && Math.max(source.forwardNanos, host.forwardNanos) < nanos;
        }

        boolean mustHaveExpiredAt(Host host) {
            return host.node.nanos - nanos > lifetime.toNanos() && Math.max(source.backNanos, host.backNanos) < nanos;
        }

        @Override
        public String toString() {
            return number + " on " + topic;
        }
    }

    /** A program that subscribes again in each run of its node, with or without a session. */
    private static final class Subscriber {
        final Host host;
        final boolean persistent;
        final Set<Sent> got = new HashSet<>();

        /** The true time of the last gap on each topic or filter. */
        final Map<String, Long> gapNanos = new HashMap<>();

        /** What the gaps have counted on each topic since its last message. */
        final Map<String, Long> counted = new HashMap<>();

        StoredSession session;
        SubscriptionFeed feed;
        long sinceNanos;

        Subscriber(Host host, boolean persistent) {
            this.host = host;
            this.persistent = persistent;
        }

        void attach() {
            if (persistent) {
                session = host.node.state.deliveries.session("recorder");
                session.keepFor(Duration.ofDays(1000));
                feed = session.feed();
                feed.add("#", CatchUp.NONE);
            } else {
                feed = host.node.subscribe(CatchUp.NONE, "#");
                sinceNanos = host.node.nanos;
                gapNanos.clear();
                counted.clear();
            }
            host.node.runStore();
        }

        void read(Map<Integer, Sent> sent) {
            do {
                for (Delivery item = feed.next(); item != null; item = feed.next()) {
                    if (item.gap() != null) {
                        takeGap(item.gap());
                    } else if (!item.publishedRetained()) {
                        take(sent.get(Integer.valueOf(item.payload().toStringUtf8())), sent);
                    }
                    if (persistent && item.storedId() > 0) {
                        session.release(item.storedId());
                    }
                }
            } while (host.node.stepStore());
        }

        private void takeGap(TopicGap gap) {
            gapNanos.put(gap.topic(), host.node.nanos);
            if (gap.missed() != TopicGap.UNKNOWN) {
                counted.merge(gap.topic(), gap.missed(), Long::sum);
            }
        }

        private void take(Sent message, Map<Integer, Sent> sent) {
            boolean early = message.nanos < sinceNanos;
            assertTrue(
                    !early || message.source.doubtNanos >= message.nanos, () -> this + " got the earlier " + message);
            assertTrue(got.add(message) || early, () -> this + " got twice " + message);
            assertFalse(
                    message.expires() && message.mustHaveExpiredAt(host), () -> this + " got the expired " + message);
            long missed = 0;
            for (int number = 0; number < message.number; number++) {
                Sent earlier = sent.get(number);
                if (earlier != null && earlier.topic.equals(message.topic)) {
                    missed = got.contains(earlier) ? 0 : missed + 1;
                }
            }
            assertTrue(
                    counted.getOrDefault(message.topic, 0L) <= missed,
                    () -> this + " had a false count before " + message);
            counted.remove(message.topic);
        }

        /** @param certain whether its place in the source's log needs no clock */
        void checkHas(Sent message, boolean certain) {
            if (message.nanos < sinceNanos
                    || got.contains(message)
                    || (message.expires() && !message.mustBeValidAt(host))) {
                return;
            }
            long reported = Math.max(gapNanos.getOrDefault(message.topic, -1L), gapNanos.getOrDefault("#", -1L));
            assertTrue(reported >= message.nanos, () -> this + " silently lacks " + message);
            boolean doubted = !certain && (message.source.doubtNanos >= message.nanos || host.doubtNanos > sinceNanos);
            assertTrue(
                    doubted || reported - message.nanos >= STORE_AGE.toNanos(),
                    () -> this + " lacks the fresh " + message);
        }

        @Override
        public String toString() {
            return (persistent ? "the session on n" : "the subscriber on n") + host.node.id.low();
        }
    }

    private static final class History {
        private final Fleet fleet;
        private final SplittableRandom random;
        private final List<Host> hosts;
        private final List<Subscriber> subscribers = new ArrayList<>();
        private final Map<Integer, Sent> sent = new HashMap<>();
        private final boolean meetFirst;
        private int next;

        History(Fleet fleet, int seed) {
            this.fleet = fleet;
            this.random = new SplittableRandom(seed);
            this.hosts = fleet.nodes.stream().map(Host::new).toList();
            this.meetFirst = seed % 2 == 0;
            if (seed % 3 == 2) {
                Fleet.Member node = fleet.node(1 + random.nextInt(3));
                node.linux = false;
                node.restart();
            }
            subscribers.add(new Subscriber(hosts.get(0), true));
            subscribers.add(new Subscriber(hosts.get(0), false));
            subscribers.add(new Subscriber(hosts.get(1), false));
        }

        void check() {
            subscribers.forEach(Subscriber::attach);
            fleet.skip(Duration.ofMillis(10));
            if (meetFirst) {
                hosts.forEach(host -> publish(host, "log", Duration.ZERO));
                fleet.run(3);
            }
            for (int step = 1; step <= STEPS; step++) {
                fleet.skip(Duration.ofMillis(10));
                Host host = hosts.get(random.nextInt(hosts.size()));
                if (host.node.up) {
                    act(host);
                } else if (random.nextBoolean()) {
                    start(host);
                }
                if (step % 40 == 0) {
                    converge();
                }
            }
        }

        /** Returns between a second and a day, with each order of magnitude equally likely. */
        private Duration anyTime() {
            return Duration.ofSeconds((long) Math.pow(86_400, random.nextDouble()));
        }

        private void act(Host host) {
            Fleet.Member node = host.node;
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> publish(host, "log", Duration.ZERO);
                case 3 -> publish(host, "command", anyTime());
                case 4 -> publish(host, "value", anyTime());
                case 5 -> on(host).forEach(one -> one.read(sent));
                case 6, 7 -> fleet.run(random.nextInt(10));
                case 8 -> node.crash();
                case 9 -> node.stop();
                case 10 -> node.cut = !node.cut;
                case 11 -> host.step(anyTime().toMillis() * random.nextInt(-30, 31));
                case 12 -> host.step(host.rightMillis - node.wallMillis);
                case 13 -> sleep(host);
                case 14 -> reboot(host);
                default -> fleet.skip(anyTime());
            }
        }

        private List<Subscriber> on(Host host) {
            return subscribers.stream().filter(one -> one.host.equals(host)).toList();
        }

        private void publish(Host host, String kind, Duration lifetime) {
            int number = next++;
            String topic = kind + "/" + (lifetime.isZero() ? "n" + host.node.id.low() : number);
            Sent message = new Sent(number, host, topic, fleet.nanos, lifetime);
            Draft draft = draft(topic, "" + number).durable(true).retained(kind.equals("value"));
            var unused = host.node
                    .publish(message.expires() ? draft.lifetime(lifetime) : draft)
                    .thenRun(() -> sent.put(number, message));
            host.node.runStore();
            host.node.send(); // a node may get what is signed just after its start
        }

        private void sleep(Host host) {
            host.node.sleep(() -> {
                hosts.stream().filter(other -> other.node.up).forEach(other -> publish(other, "log", Duration.ZERO));
                fleet.run(7);
                fleet.skip(anyTime());
            });
            host.step(0);
        }

        /** A machine without a clock chip starts with the time at which it was switched off. */
        private void reboot(Host host) {
            host.node.crash();
            Duration off = anyTime();
            fleet.skip(off);
            host.node.switchOff();
            host.doubtNanos = fleet.nanos;
            host.step(random.nextBoolean() ? -off.toMillis() : 0);
            start(host);
        }

        private void start(Host host) {
            fleet.skip(Duration.ofMillis(10));
            host.step(0);
            host.node.start();
            on(host).forEach(Subscriber::attach);
        }

        private void converge() {
            for (Host host : hosts) {
                host.node.cut = false;
                if (!host.node.up) {
                    start(host);
                }
            }
            fleet.run(70);
            for (Subscriber one : subscribers) {
                one.read(sent);
                for (Sent message : sent.values()) {
                    if (message.topic.startsWith("value/")) {
                        checkValue(one.host, message);
                    } else {
                        one.checkHas(message, meetFirst && one.persistent);
                    }
                }
            }
        }

        private void checkValue(Host host, Sent value) {
            try (SubscriptionFeed feed = host.node.subscribe(value.topic)) {
                boolean present = feed.next() != null;
                assertFalse(
                        present ? value.mustHaveExpiredAt(host) : value.mustBeValidAt(host),
                        () -> value + " is present: " + present);
            }
        }
    }
}
