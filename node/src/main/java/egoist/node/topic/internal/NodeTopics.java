package egoist.node.topic.internal;

import com.google.protobuf.ByteString;
import egoist.node.NodeSettings;
import egoist.node.NodeThreads;
import egoist.node.driver.internal.PacketObserver;
import egoist.node.identity.GlobalId;
import egoist.node.stream.Streams;
import egoist.node.stream.rule.Audience;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Connectivity;
import egoist.node.topic.MessageEvent;
import egoist.node.topic.MessageSettings;
import egoist.node.topic.MessageTraffic;
import egoist.node.topic.Topics;
import egoist.node.transport.MessageLinks;
import egoist.node.transport.WallClock;
import egoist.node.view.Member;
import egoist.protocol.Peer;
import egoist.protocol.forwarding.internal.Interest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The topics of a running node. Thread-safe. */
public final class NodeTopics implements Topics, AutoCloseable {
    private static final long POLL_MILLIS = 1000;

    private final MessageCounters counters = new MessageCounters();
    private final Subscriptions subscriptions;
    private final Deliveries deliveries;
    private final Outcomes outcomes;
    private final WallClock clock;
    private final Engine engine;
    private final Handover handover;
    private final ConnectivityWatch connectivity;
    private final RetainedExchange retained;
    private final NodeThreads.Standing poller;
    private boolean polls;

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
            Streams streams,
            Supplier<List<Member>> members) {
        MessageSettings fitted =
                HeapShare.fit(settings.messages(), Runtime.getRuntime().maxMemory());
        this.poller = threads.standing("topics", this::poll);
        this.clock = links.clock();
        LongSupplier ageClock = () -> clock.nanos() + sleptNanos();
        this.subscriptions = new Subscriptions(fitted.subscriberBytes(), fitted.retention(), ageClock);
        StreamNames names = new StreamNames(streams, links);
        this.retained = new RetainedExchange(links, names, members, this::queue);
        this.deliveries = new Deliveries(
                subscriptions,
                new RetainedStore(fitted.retainedBytes(), () -> counters.dropped("retained-memory")),
                names,
                retained,
                settings.limits().members(),
                ageClock);
        this.outcomes = new Outcomes(links, deliveries, counters, observers);
        this.engine = new Engine(settings, fitted, links, threads, onPeerThread, outcomes, counters);
        this.handover = new Handover(settings, links, engine);
        this.connectivity = new ConnectivityWatch(text -> links.warn("", "message-listener", text));
        if (settings.role() == NodeSettings.Role.BOOTSTRAP) {
            stop("a bootstrap node has no links, so it carries no messages; use a member");
        } else {
            links.accept(engine.lanes()::accepted);
            engine.want(Interest.NONE);
        }
    }

    private record StreamNames(Streams streams, MessageLinks links) implements Deliveries.Names {
        @Override
        public boolean isMember(GlobalId id) {
            return links.admits(id);
        }

        @Override
        public boolean admits(Audience audience, GlobalId member) {
            return streams.admitsSource(audience, member, links.claimedName(member));
        }

        @Override
        public String verifiedName(GlobalId member) {
            return streams.sourceName(member, links.claimedName(member));
        }
    }

    private PublishQueue queue() {
        return engine.queue();
    }

    @Override
    public long publish(String topic, byte[] payload) throws InterruptedException {
        return add(topic, ByteString.copyFrom(payload), false, ByteString.EMPTY, Long.MAX_VALUE);
    }

    @Override
    public boolean publish(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        return publish(topic, ByteString.copyFrom(payload), false, ByteString.EMPTY, timeout);
    }

    @Override
    public long retain(String topic, byte[] payload) throws InterruptedException {
        return add(topic, ByteString.copyFrom(payload), true, ByteString.EMPTY, Long.MAX_VALUE);
    }

    @Override
    public boolean retain(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        return publish(topic, ByteString.copyFrom(payload), true, ByteString.EMPTY, timeout);
    }

    /** Publishes or retains a message with up to 8 KiB of {@link Delivery#attributes}. Returns false on a timeout. */
    public boolean publish(String topic, ByteString payload, boolean retain, ByteString attributes, Duration timeout)
            throws InterruptedException {
        return add(topic, payload, retain, attributes, TimeUnit.NANOSECONDS.convert(timeout)) != PublishQueue.NOT_ADDED;
    }

    private long add(String topic, ByteString payload, boolean retain, ByteString attributes, long timeoutNanos)
            throws InterruptedException {
        TopicRules.checkTopic(topic);
        if (payload.size() > MAX_MESSAGE_BYTES) {
            throw new IllegalArgumentException("the message has " + payload.size() + " bytes; at most "
                    + MAX_MESSAGE_BYTES + " (4 MiB) are allowed");
        }
        if (attributes.size() > Body.MAX_ATTRIBUTES) {
            throw new IllegalArgumentException("the message's properties have " + attributes.size() + " bytes; at most "
                    + Body.MAX_ATTRIBUTES + " are allowed");
        }
        long stamp = retain ? retained.nextStamp(topic, deliveries) : 0;
        long number =
                queue().add(new Body.Entry(Body.Kind.MESSAGE, topic, 0, payload, stamp, attributes), timeoutNanos);
        if (number != PublishQueue.NOT_ADDED) {
            published(topic, retain);
        }
        engine.start(); // in case no thread could be created for an earlier message
        handover.accepted();
        return number;
    }

    private void published(String topic, boolean retain) {
        List<RuleIndex.Rule> matching = deliveries.rules().matching(topic);
        matching.forEach(rule -> rule.published().increment());
        if (matching.isEmpty()) {
            counters.publishedUnlisted(topic);
        }
        if (retain) {
            retained.announce();
            startPolling();
        }
    }

    @Override
    public boolean flush(Duration timeout) throws InterruptedException {
        return handover.flush(timeout);
    }

    @Override
    public long position() {
        return engine.queue().added();
    }

    @Override
    public CompletableFuture<Boolean> confirmation(long since) {
        return handover.confirmation(since);
    }

    @Override
    public Connectivity connectivity() {
        return connectivity.current();
    }

    @Override
    public Runnable watchConnectivity(Consumer<Connectivity> listener) {
        return connectivity.watch(listener);
    }

    @Override
    public Feed subscribe(String filter) {
        return subscribe(List.of(filter), CatchUp.RETAINED);
    }

    @Override
    public Feed subscribe(List<String> filters, CatchUp catchUp) {
        return deliveries.subscribe(filters, catchUp, true);
    }

    /** Opens a subscription without filters, which a change of the rules does not end. */
    public Feed open() {
        return deliveries.subscribe(List.of(), CatchUp.NONE, false);
    }

    /** Replaces the rules. A subscription ends if one of its filters matches none of their topics. */
    public synchronized void follow(TopicRules next) {
        engine.want(Interest.of(next.sources().keySet())); // first, so that nothing is skipped which a rule accepts
        deliveries.follow(next);
        if (!next.sources().isEmpty()) {
            startPolling();
        }
    }

    /** Returns how long the machine has slept, which counts towards the age of a message. */
    public long sleptNanos() {
        return TimeUnit.MICROSECONDS.toNanos(clock.sleptMicros());
    }

    public TopicRules rules() {
        return deliveries.rules().setting();
    }

    private void startPolling() {
        synchronized (poller) {
            if (!polls) {
                poller.start();
                polls = true;
            }
        }
    }

    /** Releases old messages, and follows the sources of retained ones. */
    private void poll() throws InterruptedException {
        Thread.sleep(POLL_MILLIS);
        subscriptions.expire();
        retained.poll(deliveries);
    }

    @Override
    public MessageTraffic traffic() {
        List<List<String>> open = subscriptions.filters();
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
                deliveries.rules().traffic(counters.unlisted(), open),
                engine.lanes().traffic(),
                open.size(),
                deliveries.retainedMessages());
    }

    @Override
    public long uplinkBitsPerSecond() {
        return engine.lanes().uplinkBitsPerSecond();
    }

    @Override
    public Runnable watch(Consumer<MessageEvent> listener) {
        return outcomes.watch(listener);
    }

    /** Must be called when the peer has started, before the first message. */
    public void start() {
        handover.start();
    }

    /** Updates the data directory. Must be called about once a second. */
    public void save() {
        handover.poll();
    }

    /** Must be called on the peer's thread after each input. */
    public void afterInput(Connectivity current) {
        connectivity.update(current);
        engine.checkForNewPartners();
    }

    /** Refuses further messages, and waits for the partners to receive the published ones. */
    public void leave(Duration timeout) {
        engine.queue().stop("the node is leaving");
        handover.finish(timeout);
    }

    private void stop(String reason) {
        engine.queue().stop(reason);
        subscriptions.stop(reason);
    }

    @Override
    public void close() {
        stop("the node has stopped");
        engine.close();
        handover.close();
        poller.end();
    }
}
