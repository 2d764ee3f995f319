package egoist.node.pubsub;

import static egoist.node.pubsub.Machine.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SourceLagsTest extends StoreFixture {
    private SubscriptionFeed feed;

    @BeforeEach
    void followTheSensor() {
        feed = hub.subscribe("#");
        sensor.publish(durable("meter", "1"));
        fleet.run(3);
        assertEquals("meter=1", read(feed));
    }

    private List<String> lags() {
        return hub.state.deliveries.lags().stream()
                .map(lag -> lag.name() + " " + lag.state().label())
                .toList();
    }

    @Test
    void aSourceThatIsQuietOrHasLeftInOrderIsNotListed() {
        fleet.run(130);
        assertEquals(List.of(), lags());
        sensor.leave();
        fleet.run(10);
        assertEquals(List.of(), lags());
    }

    @Test
    void aRunningSourceIsStuckAfterTwoMinutesWithoutProgress() {
        Instant cut = Instant.ofEpochMilli(hub.stampMillis());
        hub.cut = true;
        sensor.publish(durable("meter", "2"));
        fleet.run(200);
        assertEquals(List.of("n2 away"), lags());
        sensor.diskStalls = true;
        hub.cut = false;
        fleet.run(115);
        assertEquals(List.of("n2 fetching"), lags());
        fleet.run(10);
        assertEquals(List.of("n2 stuck"), lags());
        assertEquals(cut.plusSeconds(5), hub.state.deliveries.lags().get(0).since());
        sensor.diskStalls = false;
        fleet.run(60);
        assertEquals(List.of(), lags());
        assertTrue(read(feed).endsWith("meter=2"));
    }

    @Test
    @Tag("slow")
    void aLargeMessageOnASlowLineIsProgress() {
        hub.cut = true;
        sensor.publish(durable("meter", "2" + " ".repeat(2_000_000)));
        fleet.run(70);
        sensor.uplinkBitsPerSecond = 64_000;
        hub.cut = false;
        fleet.run(200);
        assertEquals(List.of("n2 fetching"), lags());
        fleet.run(90);
        assertEquals("meter=2", read(feed));
    }
}
