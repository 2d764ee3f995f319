package egoist.node.topic.internal;

import egoist.node.NodeSettings;
import egoist.node.NodeThreads;
import egoist.node.driver.internal.PacketObserver;
import egoist.node.identity.GlobalId;
import egoist.node.stream.Streams;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.MessageEvent;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.MessageTraffic;
import egoist.node.topic.Subscription;
import egoist.node.topic.Topics;
import egoist.node.transport.MessageLinks;
import egoist.protocol.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The topics of a running node. Thread-safe. */
public final class NodeTopics implements Topics, AutoCloseable {
    private final MessageCounters counters = new MessageCounters();
    private final MessageLinks links;
    private final Subscriptions subscriptions;
    private final Deliveries deliveries;
    private final Outcomes outcomes;
    private final Engine engine;
    private volatile TopicRules rules = TopicRules.NONE;

    /**
     * Creates the component without starting anything.
     *
     * @param onPeerThread runs an action on the peer's thread, without waiting for it
     * @param streams resolves the names in rules
     */
    public NodeTopics(
            NodeSettings settings,
            MessageLinks links,
            NodeThreads threads,
            Consumer<Consumer<Peer>> onPeerThread,
            List<PacketObserver> observers,
            Streams streams) {
        MessageSettings fitted =
                HeapShare.fit(settings.messages(), Runtime.getRuntime().maxMemory());
        this.links = links;
        this.subscriptions = new Subscriptions(fitted.subscriberBytes());
        this.deliveries = new Deliveries(
                subscriptions,
                new StreamNames(streams, links),
                counters,
                settings.limits().members(),
                links.clock()::nanos);
        this.outcomes = new Outcomes(links, deliveries, counters, observers);
        this.engine = new Engine(settings, fitted, links, threads, onPeerThread, outcomes, counters);
        if (settings.role() == NodeSettings.Role.BOOTSTRAP) {
            stop("a bootstrap node has no links, so it carries no messages; use a member");
        } else {
            links.accept(engine.lanes()::accepted);
        }
    }

    private record StreamNames(Streams streams, MessageLinks links) implements Deliveries.Names {
        @Override
        public boolean admits(Audience audience, GlobalId member) {
            return streams.admitsSource(audience, member, links.claimedName(member));
        }

        @Override
        public String verifiedName(GlobalId member) {
            return streams.sourceName(member, links.claimedName(member));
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
        long number = engine.queue().add(topic, payload, timeoutNanos);
        engine.start(); // in case no thread could be created for an earlier message
        return number;
    }

    @Override
    public boolean flush(Duration timeout) throws InterruptedException {
        return engine.receipts().await(engine.queue().added(), TimeUnit.NANOSECONDS.convert(timeout));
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
        Map<String, Long> dropped = counters.dropped();
        long throttled = engine.read(Core::throttled);
        if (throttled > 0) {
            dropped.put("source-rate", throttled);
        }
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
                engine.read(Core::storedBytes),
                dropped,
                names.stream().map(this::traffic).toList(),
                engine.lanes().traffic());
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
        return outcomes.watch(listener);
    }

    /** Must be called on the peer's thread after each input. */
    public void afterInput() {
        engine.checkForNewPartners();
    }

    /** Refuses further messages, and waits for the partners to receive the published ones. */
    public void leave(Duration timeout) throws InterruptedException {
        engine.queue().stop("the node is leaving");
        if (engine.read(core -> core.hasPartners() ? 0 : 1) == 0 && !flush(timeout)) {
            links.warn("", "leave", "no partner has confirmed the last published messages, which may be lost");
        }
    }

    private void stop(String reason) {
        engine.queue().stop(reason);
        subscriptions.stop(reason);
    }

    @Override
    public void close() {
        stop("the node has stopped");
        engine.close();
    }
}
