package egoist.node.pubsub;

import static egoist.node.pubsub.StoreFixture.durable;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.node.topic.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker reads photos slowly while its node, which has 32 MiB for its subscribers, fetches a backlog. */
@Tag("slow")
class BacklogPaceTest {
    private static final String PAYLOAD = " ".repeat(200_000);

    private Fleet fleet;
    private Fleet.Member hub;
    private SubscriptionFeed photos;
    private SubscriptionFeed meter;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, StoreLimits.DEFAULT, "+/# from all", "");
        hub = fleet.node(1);
        photos = hub.subscribe("photos");
        meter = hub.subscribe("meter");
        publish("other", 1);
        fleet.run(3);
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    private void publish(String topic, int count) {
        for (int i = 0; i < count; i++) {
            fleet.node(2).publish(durable(topic, PAYLOAD));
            fleet.settle();
        }
    }

    private void miss(Runnable publishing) {
        hub.cut = true;
        publishing.run();
        fleet.run(65);
        hub.cut = false;
    }

    /** Lets the worker take one photo a second, and returns how many readings arrive meanwhile. */
    private int readings(int seconds) {
        int count = 0;
        for (int second = 0; second < seconds; second++) {
            fleet.run(1);
            photos.next();
            assertTrue(hub.state.subscriptions.unreadBytes() <= 32 << 20);
            for (Delivery item = meter.next(); item != null; item = meter.next()) {
                assertNull(item.gap());
                count++;
            }
        }
        return count;
    }

    @Test
    void theBacklogOfAnotherTopicDoesNotWait() {
        publish("photos", 110);
        miss(() -> publish("meter", 40));
        assertEquals(40, readings(4));
    }

    @Test
    void anotherTopicBehindTheWorkersBacklogDoesNotWait() {
        miss(() -> {
            publish("photos", 200);
            publish("meter", 1);
        });
        assertEquals(1, readings(4));
    }

    @Test
    void theWorkersOwnBacklogWaitsForIt() {
        miss(() -> publish("photos", 200));
        int count = 0;
        for (int second = 0; second < 60; second++) {
            fleet.run(1);
            for (int i = 0; i < 5 && photos.peek() != null; i++) {
                assertNull(photos.next().gap());
                count++;
            }
        }
        assertEquals(200, count);
    }
}
