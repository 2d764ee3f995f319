package egoist.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.forwarding.HeapShare;
import egoist.node.pubsub.message.Bodies;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.Content;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.Subscription;
import egoist.node.topic.TopicGap;
import egoist.node.topic.TopicItem;
import egoist.node.topic.TopicMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveriesTest {
    private static final GlobalId N1 = new GlobalId(0, 1);
    private static final GlobalId N2 = new GlobalId(0, 2);
    private static final int MEMORY = 12_000;

    private final Receiver node = new Receiver("news from all, logs from n1", MEMORY);
    private final Deliveries deliveries = node.deliveries;
    private final Subscription news = node.subscribe("news");
    private final Subscription logs = node.subscribe("logs");

    private void deliver(GlobalId source, long first, String topic, long number) {
        deliveries.streams.deliver(source, 1, first, body(topic, number), 0);
    }

    private static Body body(String topic, long number) {
        return Bodies.of(List.of(new Body.Entry(topic, number, ByteString.copyFrom(new byte[3000]))));
    }

    private static String read(Subscription subscription) throws InterruptedException {
        List<String> items = new ArrayList<>();
        for (TopicItem item = subscription.poll(Duration.ZERO); item != null; item = subscription.poll(Duration.ZERO)) {
            items.add(item.sourceName() + " "
                    + (item instanceof TopicGap gap
                            ? gap.reason() + " " + gap.missed()
                            : ((TopicMessage) item).number()));
        }
        return String.join(", ", items);
    }

    @Test
    void onlyNamedSourcesAreDeliveredAndOnlyOnce() throws Exception {
        deliver(N2, 0, "logs", 1);
        deliver(N1, 0, "logs", 1);
        deliver(N1, 0, "logs", 1);
        deliveries.streams.deliver(N1, 2, 0, body("logs", 1), 0);
        deliver(N1, 1, "logs", 2);
        assertEquals("n1 1, n1 1", read(logs));
    }

    @Test
    void aGapIsCountedOnItsTopicIfTheNextBatchShowsThat() throws Exception {
        deliver(N1, 0, "news", 1);
        deliveries.streams.missed(N1, 1, 1, 4, Content.PLAIN);
        deliver(N1, 4, "news", 5);
        assertEquals("n1 1, n1 LOST 3, n1 5", read(news));
        assertEquals("", read(logs));

        deliveries.streams.missed(N1, 1, 5, 7, Content.PLAIN);
        deliver(N1, 7, "news", 7);
        assertEquals("n1 LOST 1, n1 7", read(news));
        assertEquals("n1 LOST -1", read(logs));
    }

    @Test
    void skippedMessagesAreNoGapAndDoNotChangeTheCountOfOne() throws Exception {
        deliveries.streams.skipped(N1, 1, 0, 10);
        deliver(N1, 10, "news", 1);
        deliveries.streams.skipped(N1, 1, 11, 20);
        deliveries.streams.missed(N1, 1, 20, 22, Content.PLAIN);
        deliveries.streams.skipped(N1, 1, 22, 30);
        deliver(N1, 30, "news", 4);
        assertEquals("n1 1, n1 LOST 2, n1 4", read(news));
        assertEquals("", read(logs));
    }

    @Test
    void aGapThatNothingFollowsIsReportedOnce() throws Exception {
        deliveries.streams.missed(N2, 1, 0, 2, Content.PLAIN);
        deliveries.streams.settle();
        assertEquals("n2 LOST -1", read(news));
        assertEquals("", read(logs));
        deliver(N2, 2, "news", 3);
        assertEquals("n2 3", read(news));
    }

    @Test
    void aSlowSubscriberLosesOnlyItsOwnMessagesAndIsTold() throws Exception {
        List<SubscriptionFeed> fast =
                IntStream.range(0, 20).mapToObj(i -> node.subscribe("news")).toList();
        for (int number = 1; number <= 10; number++) {
            deliver(N1, number - 1, "news", number);
            for (Subscription subscription : fast) {
                assertEquals("n1 " + number, read(subscription));
            }
        }
        assertEquals("n1 SLOW_SUBSCRIBER 7, n1 8, n1 9, n1 10", read(news));
        assertEquals(7, deliveries.rules().matching("news").get(0).discarded().sum());
    }

    @Test
    void anEndedSubscriptionYieldsWhatItHolds() throws Exception {
        deliver(N1, 0, "logs", 1);
        deliveries.follow(TopicRules.parse("news from all"));
        assertTrue(logs.isOpen());
        assertEquals("n1 1", read(logs));
        assertEquals("the topic is no longer in this node's setting 'topics'", logs.endReason());
        node.subscriptions.stop("stopped");
        assertEquals("stopped", news.endReason());
        assertThrows(IllegalStateException.class, () -> node.subscribe("news"));
    }

    @Test
    void theLimitsShrinkWithTheHeap() {
        assertEquals(MessageSettings.DEFAULT, HeapShare.fit(MessageSettings.DEFAULT, 185 << 20));
        MessageSettings small = HeapShare.fit(MessageSettings.DEFAULT, 48 << 20);
        assertEquals(
                List.of(9L, 19L, 9L),
                List.of(small.sourceBytes() >> 20, small.totalBytes() >> 20, small.subscriberBytes() >> 20));
    }
}
