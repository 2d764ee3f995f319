package egoist.node.pubsub;

import static egoist.node.pubsub.Receiver.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.rig.Effort;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RetainedTest {
    private static final int MEMORY = 100_000;
    private static final String ALL = "+/# from all";

    private final Receiver node = new Receiver(ALL, MEMORY);
    private final TestPublisher n1 = new TestPublisher(1, 1, MEMORY);
    private final TestPublisher n2 = new TestPublisher(2, 1, MEMORY);

    private String retained() {
        return read(node.subscribe("#"));
    }

    @Test
    void aLaterSubscriberGetsTheNewestOfEachTopicUnlessItWasDeleted() throws Exception {
        SubscriptionFeed live = node.subscribe("b");
        n1.retain("a", "1")
                .retain("a", "2")
                .publish("a", "3")
                .retain("b", "4")
                .retain("b", "")
                .retain("a/😀", "5")
                .sendTo(node);
        assertEquals("b=4, b=", read(live));
        assertEquals("a=2*, a/😀=5*", read(node.subscribe("a/#", "+")));
        assertEquals("", read(node.subscribe(CatchUp.NONE, "#")));
        assertTrue(n1.tick(node).queue.isEmpty(), "a node that has seen everything asks for nothing");
    }

    @Test
    void aFetchedMessageNeverFollowsALaterOne() throws Exception {
        n1.retain("a", "1").retain("b", "2").sendTo();
        SubscriptionFeed early = node.subscribe("#");
        n1.publish("a", "3").sendTo(node);
        SubscriptionFeed late = node.subscribe("#");
        n1.tick(node).sendTo(node);
        n1.tick(node).restate().sendTo(node);
        assertEquals("a=3, b=2*", read(early));
        assertEquals("a=1*, b=2*", read(late));
    }

    @Test
    void nodesAgreeOnTheNewestOfSeveralSourcesInAnyOrder() throws Exception {
        n2.millis++;
        n2.retain("a", "new").retain("b", "").sendTo(node);
        n1.retain("a", "old").retain("b", "old").sendTo(node);
        assertEquals("a=new*", retained());
        Receiver other = new Receiver(ALL, MEMORY);
        n1.restate().sendTo(other);
        n2.restate().sendTo(other);
        assertEquals("a=new*", read(other.subscribe("#")));
    }

    @Test
    void messagesEndWhenTheirSourceIsRemovedOrReturnsWithoutThem() throws Exception {
        SubscriptionFeed present = node.subscribe("#");
        n1.retain("a", "1").tick(node).sendTo(node);
        node.members.clear();
        node.deliveries.poll();
        assertEquals("a=1*", retained());
        node.removed.add(n1.id);
        node.deliveries.poll();
        node.removed.clear();
        SubscriptionFeed meanwhile = node.subscribe("#");
        assertEquals("", read(meanwhile));
        n1.tick(node).sendTo(node);
        assertEquals(
                "a=1, # LOST -1", read(present), "the source vanished unannounced, and may have gone on publishing");
        assertEquals("a=1*", read(meanwhile));
        new TestPublisher(1, 2, MEMORY).retain("b", "2").sendTo(node);
        assertEquals("b=2*", retained());
    }

    @Test
    void widerRulesFetchWhatTheyAdd() throws Exception {
        node.deliveries.follow(TopicRules.parse("a from all"));
        n1.retain("a", "1").retain("b", "2").sendTo(node);
        SubscriptionFeed feed = node.subscribe("#");
        node.deliveries.follow(TopicRules.parse(ALL));
        n1.tick(node).sendTo(node);
        assertEquals("a=1*, b=2*", read(feed));
    }

    @Test
    void aFullSourceRefusesAndAFullNodeReportsAGap() throws Exception {
        String large = " ".repeat(40_000);
        n2.retain("c", large).sendTo(node);
        n1.retain("a", large).retain("b", large).retain("b", large).sendTo(node);
        assertThrows(IllegalArgumentException.class, () -> n1.retain("d", large));
        assertEquals("# LOST -1, b=*, c=*", retained());
        for (int i = 0; i < 400; i++) {
            n1.retain("job/" + i, "x").retain("job/" + i, "").sendTo(node);
        }
        assertEquals(2, node.deliveries.retainedMessages());
    }

    @Test
    void afterRandomLossesValuesNeverGoBackAndTheNodeCatchesUp() throws Exception {
        for (int seed = 0; seed < Effort.cases(10, 3000); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Receiver lossy = new Receiver(ALL, 1 << 24);
            TestPublisher source = new TestPublisher(1, 1, MEMORY);
            Map<String, String> expected = new TreeMap<>();
            List<SubscriptionFeed> feeds = new ArrayList<>();
            for (int step = 0; step < 100; step++) {
                String topic = "t" + random.nextInt(6);
                switch (random.nextInt(9)) {
                    case 0, 1 -> {
                        source.retain(topic, step + " ".repeat(random.nextInt(8000)));
                        expected.put(topic, topic + "=" + step + "*");
                    }
                    case 2 -> {
                        source.retain(topic, "");
                        expected.remove(topic);
                    }
                    case 3 -> source.publish(topic, "x");
                    case 4 -> source.tick(lossy);
                    case 5 -> feeds.add(lossy.subscribe(CatchUp.values()[random.nextInt(3)], "#"));
                    case 6 -> source.sendBatchTo();
                    default -> source.sendBatchTo(lossy);
                }
            }
            source.publish("end", "");
            for (int second = 0; second < 100; second++) {
                source.tick(lossy).sendTo(lossy);
            }
            assertEquals(String.join(", ", expected.values()), read(lossy.subscribe("#")), "seed " + seed);
            for (SubscriptionFeed feed : feeds) {
                assertIncreasing(feed, seed);
            }
        }
    }

    private static void assertIncreasing(SubscriptionFeed feed, int seed) {
        Map<String, Long> last = new HashMap<>();
        for (Delivery item = feed.next(); item != null; item = feed.next()) {
            if (item.gap() == null) {
                assertTrue(item.entry.number() > last.getOrDefault(item.topic(), 0L), "seed " + seed);
                last.put(item.topic(), item.entry.number());
            }
        }
    }
}
