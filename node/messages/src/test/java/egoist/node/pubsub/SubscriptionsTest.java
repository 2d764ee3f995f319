package egoist.node.pubsub;

import static egoist.node.pubsub.Receiver.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
    private static final int MEMORY = 100_000;
    private static final String PADDING = " ".repeat(9000);

    private final Receiver node = new Receiver("+/# from n1, open/# from all, secret/# from nobody", MEMORY);
    private final TestPublisher n1 = new TestPublisher(1, 1, MEMORY);

    @Test
    void overlappingFiltersYieldAMessageOnceAndCanChange() throws Exception {
        SubscriptionFeed feed = node.subscribe("a/+", "a/#");
        n1.publish("a/b", "1").publish("a", "2").publish("/Küche 1/", "3").sendTo(node);
        assertTrue(feed.remove("a/#"));
        feed.add("/+/", CatchUp.NONE);
        n1.publish("a/b", "4").publish("a", "5").publish("/Küche 1/", "6").sendTo(node);
        assertEquals("a/b=1, a=2, a/b=4, /Küche 1/=6", read(feed));
        assertEquals(List.of("a/+", "/+/"), feed.filters());
    }

    @Test
    void aWildcardGetsOnlyWhatTheRulesAccept() throws Exception {
        SubscriptionFeed feed = node.subscribe("#");
        n1.retain("secret/x", "1").retain("x", "2").sendTo(node);
        new TestPublisher(2, 1, MEMORY).retain("x", "3").retain("open/x", "4").sendTo(node);
        assertEquals("x=2, open/x=4", read(feed));
        node.deliveries.follow(TopicRules.parse("x from all, secret/# from all"));
        assertEquals("x=2", read(node.subscribe(CatchUp.RECENT, "#")));
        assertThrows(IllegalArgumentException.class, () -> feed.add("open/+", CatchUp.NONE));
    }

    @Test
    void aLossIsReportedOnItsTopicOrElseOnTheFilter() throws Exception {
        SubscriptionFeed feed = node.subscribe("a/+");
        n1.publish("a/1", "1").sendTo(node);
        n1.publish("a/1", "2").sendTo();
        n1.publish("a/1", "3").sendTo(node);
        n1.publish("a/2", "4").sendTo();
        n1.publish("a/1", "5").sendTo(node);
        String expected = "a/1=1, a/1 LOST 1, a/1=3, a/+ LOST -1, a/1=5";
        assertEquals(expected, read(feed));
        assertEquals(expected, read(node.subscribe(CatchUp.RECENT, "a/+")));
    }

    @Test
    void aReplayEndsWithTheRetentionTimeAndRepeatsNothing() throws Exception {
        n1.retain("a", "1").publish("b", "2").sendTo(node);
        node.nanos += Duration.ofSeconds(61).toNanos();
        n1.publish("a", "3").retain("b", "4").retain("b", "5").sendTo(node);
        SubscriptionFeed feed = node.subscribe(CatchUp.RECENT, "b");
        feed.add("#", CatchUp.RECENT);
        n1.publish("a", "6").sendTo(node);
        assertEquals("b=4, b=5, a=1*, a=3, a=6", read(feed));
        node.removed.add(n1.id);
        assertEquals("", read(node.subscribe(CatchUp.RECENT, "#")));
    }

    @Test
    void readItemsAreKeptUntilUnreadOnesNeedTheMemory() throws Exception {
        SubscriptionFeed feed = node.subscribe("a");
        SubscriptionFeed slow = node.subscribe("b");
        feed.keepRead();
        n1.publish("a", 1 + PADDING)
                .publish("a", 2 + PADDING)
                .publish("a", 3 + PADDING)
                .sendTo(node);
        assertEquals("a=1, a=2, a=3", read(feed));
        feed.acknowledge(1);
        assertFalse(feed.rewind(0));
        assertEquals("a=2, a=3", read(feed));
        for (int i = 0; i < 9; i++) {
            n1.publish("b", PADDING).sendTo(node);
        }
        assertFalse(feed.rewind(1));
        assertTrue(feed.rewind(2));
        assertEquals("a=3", read(feed));
        assertEquals("b=" + ", b=".repeat(8), read(slow));
    }

    @Test
    void manyTopicsLeaveFewGapsThatCountEveryMessage() throws Exception {
        SubscriptionFeed slow = node.subscribe("d/+");
        SubscriptionFeed first = node.subscribe("d/0");
        for (int i = 0; i < 2000; i++) {
            n1.publish("d/" + i, "x");
        }
        n1.sendTo(node);
        long messages = 0;
        int gaps = 0;
        for (Delivery item = slow.next(); item != null; item = slow.next()) {
            messages += item.gap() == null ? 1 : item.gap().missed();
            gaps += item.gap() == null ? 0 : 1;
        }
        assertEquals("2000 in 65", messages + " in " + gaps);

        // The source has forgotten the topic's number. It must neither use it again nor cause a wrong count.
        n1.publish("d/0", "lost").sendTo();
        n1.publish("d/0", "y").sendTo(node);
        assertEquals("d/0=x, d/0 LOST -1, d/0=y", read(first));
    }

    @Test
    void filtersHaveALimitThatClosingFrees() {
        String[] filters = IntStream.range(0, 300).mapToObj(i -> "f" + i).toArray(String[]::new);
        SubscriptionFeed feed = node.subscribe(filters);
        assertThrows(IllegalStateException.class, () -> node.subscribe(filters));
        feed.close();
        assertEquals(300, node.subscribe(filters).filters().size());
    }
}
