package egoist.node.pubsub;

import static egoist.node.pubsub.StoreFixture.durable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members fetch a backlog over their source's slow uplink, on virtual time. */
@Tag("slow")
class CatchUpTest {
    private static final double MAX_COPIES = 1.3;
    private static final int BACKLOG_BYTES = 300_000;
    private static final int[] KBITS = {64, 256, 2_000, 100_000};

    @TempDir
    private Path directory;

    private Fleet fleet;
    private Fleet.Member source;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<String> published = new ArrayList<>();

    private record Subscriber(Fleet.Member node, SubscriptionFeed feed, List<String> items) {}

    /** Publishes the backlog while the receivers are cut off, for longer than the stream keeps it. */
    private void start(int receivers, int kbits, int messageBytes) throws IOException {
        String[] rules = new String[1 + receivers];
        Arrays.setAll(rules, i -> i == 0 ? "" : "+/# from all");
        fleet = new Fleet(directory, new StoreLimits(5 << 20, Duration.ofDays(1)), rules);
        source = fleet.node(1);
        fleet.nodes.stream()
                .skip(1)
                .forEach(node -> subscribers.add(new Subscriber(node, node.subscribe("p"), new ArrayList<>())));
        publish(10);
        fleet.run(3);
        subscribers.forEach(one -> one.node.cut = true);
        for (int i = 0; i < BACKLOG_BYTES / messageBytes; i++) {
            publish(messageBytes);
            if (i % (BACKLOG_BYTES / messageBytes / 3) == 0) {
                fleet.settle();
            }
        }
        fleet.run(65);
        source.uplinkBitsPerSecond = 1000L * kbits;
        source.sentBytes = 0;
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    private void publish(int bytes) {
        String number = String.valueOf(published.size());
        source.publish(durable("p", number + " ".repeat(bytes - number.length())));
        published.add("p=" + number);
    }

    /** Lets the receivers return one after the other, and runs until all have every message once and in order. */
    private void catchUp(int secondsApart, Runnable eachSecond) {
        for (int second = 0;
                second < 600 && subscribers.stream().anyMatch(one -> one.items.size() < published.size());
                second++) {
            eachSecond.run();
            fleet.run(1);
            for (int i = 0; i < subscribers.size(); i++) {
                Subscriber one = subscribers.get(i);
                one.node.cut = second < i * secondsApart;
                for (Delivery item = one.feed.next(); item != null; item = one.feed.next()) {
                    one.items.add(Machine.text(item));
                }
            }
        }
        subscribers.forEach(one -> assertEquals(published, one.items));
    }

    private void assertFewCopies() {
        fleet.run(10);
        double copies = (double) source.sentBytes / BACKLOG_BYTES / subscribers.size();
        assertTrue(copies >= 1 && copies <= MAX_COPIES, copies + " copies for each receiver");
    }

    static IntStream seeds() {
        return IntStream.range(0, Effort.cases(10, 200));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachByteCrossesAboutOnceForEachReceiver(int seed) throws IOException {
        Random random = new Random(seed);
        start(
                1 + seed % 5,
                KBITS[seed < 5 ? 0 : seed % KBITS.length],
                new int[] {1000, 10_000, 100_000}[random.nextInt(3)]);
        catchUp(random.nextInt(3) * random.nextInt(20), () -> {});
        assertFewCopies();
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 100_000})
    void withoutADirectConnectionRepeatedRequestsBringNoCopies(int messageBytes) throws IOException {
        start(1, 64, messageBytes);
        source.hidden = true;
        catchUp(0, () -> {});
        assertFewCopies();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void brokenConnectionsAndNewMessagesCauseNoLossOrDisorder(int seed) throws IOException {
        Random random = new Random(seed);
        start(2, 256, 10_000);
        catchUp(3, () -> {
            source.roomForPage = random.nextInt(5) > 0;
            switch (random.nextInt(11)) {
                case 0 -> source.reconnections++;
                case 1 -> source.hidden = !source.hidden;
                case 2, 3, 4 -> publish(1000);
                default -> {}
            }
        });
    }

    @Test
    void aRequestThatFindsNoMemoryIsAnsweredAsSoonAsThereIsSome() throws IOException {
        start(1, 100_000, 10_000);
        source.uplinkBitsPerSecond = Long.MAX_VALUE;
        subscribers.get(0).node.cut = false;
        source.roomForPage = false;
        fleet.run(10);
        assertTrue(source.sentBytes < 10_000);
        source.roomForPage = true;
        fleet.run(1);
        assertTrue(source.sentBytes > BACKLOG_BYTES);
    }

    @Test
    void aMemberDoesNotAskAgainWhileRestatedMessagesArrive() throws IOException {
        fleet = new Fleet(directory, new StoreLimits(5 << 20, Duration.ofDays(1)), "");
        var id = fleet.node(1).id;
        var holders = Map.of(id, new RetainedSources.Holder(1, true, Set.of()));
        RetainedSources sources = new RetainedSources(new RetainedStore(1 << 20, () -> {}, topic -> {}), () -> 0);
        List<Integer> asked = new ArrayList<>();
        for (int second = 0; second < 78; second++) {
            if (!sources.poll(holders, member -> false, () -> {}).isEmpty()) {
                asked.add(second);
            }
            if (second <= 60 && second % 10 == 0) {
                sources.sawRestated(id);
            }
        }
        assertEquals(List.of(0, 76), asked);
    }
}
