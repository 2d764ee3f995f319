package egoist.node.topic.internal;

import egoist.node.NodeSettings;
import egoist.node.identity.GlobalId;
import egoist.node.stream.Streams;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageEvent;
import egoist.node.topic.MessageTraffic;
import egoist.node.topic.Subscription;
import egoist.node.topic.Topics;
import egoist.node.transport.WallClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The topics of a running node. Thread-safe. */
public final class NodeTopics implements Topics, AutoCloseable {
    private final MessageCounters counters = new MessageCounters();
    private final List<Consumer<MessageEvent>> listeners = new CopyOnWriteArrayList<>();
    private final Subscriptions subscriptions;
    private final PublishQueue queue;
    private final Deliveries deliveries;
    private final GlobalId self;
    private final long incarnation;
    private volatile TopicRules rules = TopicRules.NONE;

    /**
     * Creates the component without starting anything.
     *
     * @param streams resolves the names in rules
     */
    public NodeTopics(NodeSettings settings, WallClock clock, Streams streams) {
        this.subscriptions = new Subscriptions(settings.messages().subscriberBytes());
        this.queue = new PublishQueue(16_384, counters, clock::nanos);
        this.deliveries = new Deliveries(subscriptions, new StreamNames(streams), counters, clock::nanos);
        this.self = settings.credentials().identity().id();
        this.incarnation = clock.startMicros();
        if (settings.role() == NodeSettings.Role.BOOTSTRAP) {
            stop("a bootstrap node has no links, so it carries no messages; use a member");
        }
    }

    private record StreamNames(Streams streams) implements Deliveries.Names {
        @Override
        public boolean admits(Audience audience, GlobalId member) {
            return streams.admits(audience, member);
        }

        @Override
        public String verifiedName(GlobalId member) {
            return streams.verifiedName(member);
        }
    }

    @Override
    public long publish(String topic, byte[] payload) throws InterruptedException {
        return add(topic, payload, Long.MAX_VALUE);
    }

    @Override
    public boolean publish(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        return add(topic, payload, TimeUnit.NANOSECONDS.convert(timeout)) != PublishQueue.NOT_ADDED;
    }

    private long add(String topic, byte[] payload, long timeoutNanos) throws InterruptedException {
        TopicRules.checkTopic(topic);
        if (payload.length > MAX_MESSAGE_BYTES) {
            throw new IllegalArgumentException("the message has " + payload.length + " bytes; at most "
                    + MAX_MESSAGE_BYTES + " (4 MiB) are allowed");
        }
        long number = queue.add(topic, payload, timeoutNanos);
        synchronized (this) {
            for (Body body = queue.poll(); body != null; body = queue.poll()) {
                deliveries.deliver(self, incarnation, body);
            }
        }
        return number;
    }

    @Override
    public boolean flush(Duration timeout) {
        return queue.added() == 0;
    }

    @Override
    public synchronized Subscription subscribe(String topic) {
        if (rules.from(TopicRules.checkTopic(topic)).isEmpty()) {
            throw new IllegalArgumentException(rules.unlisted(topic));
        }
        return subscriptions.open(topic);
    }

    /** Replaces the rules. Subscriptions to topics that the new rules do not name end. */
    public synchronized void follow(TopicRules next) {
        rules = next;
        deliveries.follow(next);
    }

    public TopicRules rules() {
        return rules;
    }

    @Override
    public MessageTraffic traffic() {
        Set<String> names = new TreeSet<>(counters.topics());
        names.addAll(rules.sources().keySet());
        return new MessageTraffic(
                counters.published.sum(),
                counters.publishedBytes.sum(),
                TimeUnit.NANOSECONDS.toMicros(counters.publishWaitNanos.sum()),
                counters.received.sum(),
                counters.receivedBytes.sum(),
                counters.missed.sum(),
                counters.bytesIn.sum(),
                counters.bytesOut.sum(),
                counters.chunksIn.sum(),
                counters.chunksOut.sum(),
                counters.duplicates.sum(),
                counters.requestsOut.sum(),
                0,
                counters.dropped(),
                names.stream().map(this::traffic).toList(),
                List.of());
    }

    private MessageTraffic.Topic traffic(String topic) {
        MessageCounters.OfTopic counts = counters.topic(topic);
        return new MessageTraffic.Topic(
                topic,
                counts.published().sum(),
                counts.delivered().sum(),
                counts.refused().sum(),
                subscriptions.discarded(topic),
                subscriptions.subscribers(topic));
    }

    @Override
    public Runnable watch(Consumer<MessageEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Refuses further messages, and waits for the partners to receive the published ones. */
    public void leave(Duration timeout) throws InterruptedException {
        queue.stop("the node is leaving");
        flush(timeout);
    }

    private void stop(String reason) {
        queue.stop(reason);
        subscriptions.stop(reason);
    }

    @Override
    public void close() {
        stop("the node has stopped");
    }
}
