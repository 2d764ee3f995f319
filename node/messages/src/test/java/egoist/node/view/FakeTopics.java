package egoist.node.view;

import egoist.node.pubsub.SourceLag;
import egoist.node.pubsub.store.StoreHolder;
import egoist.node.topic.MessageEvent;
import egoist.node.topic.MessageTraffic;
import egoist.node.topic.Subscription;
import egoist.node.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The topics of a {@link FakeNode}, which have only counters. */
final class FakeTopics implements Topics, SourceLag.Reporter {
    private volatile MessageTraffic traffic = MessageTraffic.NONE;

    private volatile List<SourceLag> lags = List.of();

    @Override
    public List<SourceLag> lags() {
        return lags;
    }

    @Override
    public List<StoreHolder> holders() {
        return lags.isEmpty()
                ? List.of()
                : List.of(new StoreHolder(StoreHolder.Kind.MEMBER, "n3", "03", 3 << 20, 5 << 20));
    }

    void carry(String from, String to) {
        Instant since = Instant.parse("2027-01-03T12:00:00Z");
        lags = List.of(
                new SourceLag(from, "n2", SourceLag.State.STUCK, since, Duration.ofSeconds(150)),
                new SourceLag(to, "n3", SourceLag.State.AWAY, since, Duration.ofSeconds(150)));
        traffic = new MessageTraffic(
                42,
                4200,
                0,
                3405,
                850_000,
                7,
                901_000,
                802_000,
                310,
                280,
                3,
                2,
                50_000,
                Map.of("bad-signature", 1L),
                List.of(
                        new MessageTraffic.Topic("news", 12, 3400, 5, 0, 1),
                        new MessageTraffic.Topic("logs", 30, 0, 0, 0, 0)),
                List.of(
                        new MessageTraffic.Partner(from, true, 900_000, 2000, 0),
                        new MessageTraffic.Partner(to, true, 1000, 800_000, 16_000)));
    }

    @Override
    public long uplinkBitsPerSecond() {
        return traffic.bytesOut() > 0 ? 4_730_000 : 0;
    }

    @Override
    public MessageTraffic traffic() {
        return traffic;
    }

    @Override
    public long publish(String topic, byte[] payload) throws InterruptedException {
        return NONE.publish(topic, payload);
    }

    @Override
    public boolean publish(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        return NONE.publish(topic, payload, timeout);
    }

    @Override
    public boolean flush(Duration timeout) throws InterruptedException {
        return NONE.flush(timeout);
    }

    @Override
    public Subscription subscribe(String topic) {
        return NONE.subscribe(topic);
    }

    @Override
    public Runnable watch(Consumer<MessageEvent> listener) {
        return NONE.watch(listener);
    }
}
