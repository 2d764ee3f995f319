package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import egoist.node.mqtt.Rejection.Reason;
import egoist.node.pubsub.Delivery;
import egoist.node.pubsub.SubscriptionFeed;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Filters;
import egoist.node.topic.TopicGap;
import egoist.node.wire.MqttWire.Attributes;
import egoist.node.wire.MqttWire.FilterNote;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption.RetainedHandlingPolicy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The server's state for one MQTT client, which can outlast the client's connection. It holds the client's topic
 * filters, the queue of matching messages from the overlay, and the packet ids of unfinished QoS 1 and QoS 2 exchanges.
 * It also decides which message is sent to the client next. This class is thread-safe.
 */
final class MqttSession {
    final SessionStore store;
    final PublishedIds published;
    private final String clientId;
    private final long tag;
    private final ServerContext context;
    private final SubscriptionFeed feed;
    private final SessionFilters filters = new SessionFilters();
    private final Window window;

    /** The pending reports on the {@code $SYS} topics that do not come from the node's subscription. */
    private final ArrayDeque<OutgoingMessage> reports = new ArrayDeque<>();

    /** The attributes that were decoded last. Each item needs them twice, and most items have the same. */
    private ByteString encoded = ByteString.EMPTY;

    private Attributes decoded = Attributes.getDefaultInstance();
    private boolean paused;
    private volatile boolean waitsForDisk;
    private volatile long expirySeconds;
    private volatile Runnable wakeSender = () -> {};

    /**
     * Opens a session with the state that its store has.
     *
     * @throws IllegalStateException if that state is damaged
     */
    MqttSession(String clientId, SessionStore store, ServerContext context) {
        this.clientId = clientId;
        this.tag = context.tag(clientId);
        this.context = context;
        this.store = store;
        this.feed = store.feed;
        this.published = new PublishedIds(store);
        this.window = new Window(store);
        this.expirySeconds = store.expirySeconds();
        store.filters().forEach((filter, options) -> {
            filters.put(filter, options);
            store.setQos(filter, options.getQos());
        });
        // A crash may have come between storing a filter and storing its options.
        feed.filters().stream().filter(filter -> !filters.contains(filter)).forEach(feed::remove);
        feed.onReady(() -> wakeSender.run());
    }

    String clientId() {
        return clientId;
    }

    /** Returns the number that marks the messages that this session publishes, for the subscription option No Local. */
    long tag() {
        return tag;
    }

    /**
     * Returns whether a filter has used No Local, so that even unretained messages with QoS 0 need the {@link #tag}.
     */
    synchronized boolean usesNoLocal() {
        return filters.usesNoLocal();
    }

    /** Returns how long the client wants the session to outlast its connection. */
    long expirySeconds() {
        return expirySeconds;
    }

    void expireAfter(long seconds) {
        if (seconds != expirySeconds) {
            expirySeconds = seconds;
            store.putExpiry(seconds);
        }
    }

    /** Begins a connection, and returns the packet ids that need their PUBREL again. */
    synchronized List<Integer> attach(ConnectRequest request, Runnable wake) {
        wakeSender = wake;
        store.setAway(false);
        return window.attach(request);
    }

    void detach() {
        wakeSender = () -> {};
        store.setAway(true);
    }

    /** Returns whether the client has yet to get or to acknowledge a message or a gap. */
    synchronized boolean holdsMessages() {
        return !window.isEmpty() || store.hasUnread();
    }

    /** Returns whether the session counts towards {@code mqtt.sessions}. */
    synchronized boolean needsPlace() {
        return !filters.isEmpty() || holdsMessages();
    }

    synchronized void subscribe(String filter, FilterNote options, RetainedHandlingPolicy retained) throws Rejection {
        Rejection.require(
                !filter.startsWith("$share/"), Reason.SHARED_SUBSCRIPTION, "shared subscriptions are not supported");
        boolean catchUp = retained == RetainedHandlingPolicy.SEND_AT_SUBSCRIBE
                || (retained == RetainedHandlingPolicy.SEND_AT_SUBSCRIBE_IF_NOT_YET_EXISTS
                        && !filters.contains(filter));
        try {
            if (!TopicRules.checkFilter(filter).startsWith("$")) {
                feed.add(filter, catchUp ? CatchUp.RETAINED : CatchUp.NONE);
                context.warnIfUnlisted(clientId, filter);
            } else if (!SystemTopics.matchesAny(filter)) {
                throw new Rejection(
                        Reason.NOT_ALLOWED,
                        "the only topics with $ are " + SystemTopics.GAP + " and " + SystemTopics.CONNECTIVITY);
            }
        } catch (IllegalArgumentException e) {
            throw new Rejection(Reason.FILTER, e.getMessage());
        } catch (IllegalStateException e) {
            throw new Rejection(Reason.LIMIT, e.getMessage());
        }
        if (!Objects.equals(options, filters.put(filter, options))) {
            store.putFilter(filter, options);
        }
        if (Filters.matches(filter, SystemTopics.GAP)) {
            store.reportEarlierEnd();
        }
        if (catchUp && Filters.matches(filter, SystemTopics.CONNECTIVITY)) {
            reportConnectivity(true);
        }
    }

    /** Returns whether the session had the filter. */
    synchronized boolean unsubscribe(String filter) {
        boolean found = filters.remove(filter);
        if (found) {
            store.removeFilter(filter);
            feed.remove(filter);
        }
        return found;
    }

    synchronized void reportConnectivity(boolean retained) {
        reports.removeIf(report -> report.topic().equals(SystemTopics.CONNECTIVITY));
        report(SystemTopics.CONNECTIVITY, context.topics.connectivity().label(), retained);
    }

    private void report(String topic, String text, boolean retained) {
        for (FilterNote options : filters.match(topic, "", false)) {
            MqttProperties properties =
                    MqttPublication.properties(Attributes.getDefaultInstance(), options.getSubscriptionId());
            reports.add(new OutgoingMessage(topic, ByteString.copyFromUtf8(text), 0, retained, 0, false, properties));
            wakeSender.run();
        }
    }

    /** Returns the size of the next item's payload, or -1 if nothing can be sent now. */
    synchronized int nextSize() {
        if (!reports.isEmpty()) {
            return 0;
        } else if (window.isFull() || paused) {
            return -1;
        }
        Window.Copy copy = window.peek();
        Delivery item = copy == null ? feed.peek() : window.item(copy);
        if (item == null) {
            return copy == null ? -1 : 0;
        }
        waitsForDisk = copy == null
                && store.isStored()
                && context.topics.store().isFailing()
                && copies(item).stream().anyMatch(options -> options.getQos() == 2);
        return waitsForDisk ? -1 : item.payload().size();
    }

    /** Returns whether the next message has QoS 2, and was held back because its delivery could not be recorded. */
    boolean waitsForDisk() {
        return waitsForDisk;
    }

    /**
     * Takes the item that {@link #nextSize} has announced. Returns null if it is not for the client.
     *
     * @param release takes the packet ids whose PUBREL must precede it
     */
    synchronized @Nullable OutgoingMessage next(IntConsumer release) {
        OutgoingMessage message = next();
        window.takeAbandoned().forEach(release::accept);
        return message;
    }

    private @Nullable OutgoingMessage next() {
        if (!reports.isEmpty()) {
            return reports.remove();
        }
        Delivery read = window.peek() == null ? feed.next() : null;
        if (read != null && !window.addRepeated(read)) {
            TopicGap gap = read.gap();
            if (gap != null) {
                countGap(SystemTopics.gap(gap));
            }
            window.add(read, copies(read));
        }
        Window.Copy copy = window.peek();
        Delivery item = copy == null ? null : window.item(copy);
        if (copy != null && item != null && window.isFull()) {
            return null; // abandoned copies have taken the room
        } else if (copy != null && item != null) {
            OutgoingMessage message = outgoing(item, copy);
            window.sent(copy);
            return message;
        } else if (copy != null && !window.readAgain(copy)) {
            window.abandon(copy);
            reportGap(copy.topic(), "unacknowledged");
        }
        return null;
    }

    private Attributes attributes(Delivery item) {
        if (!item.attributes().equals(encoded)) {
            encoded = item.attributes();
            decoded = MqttPublication.decode(encoded);
        }
        return decoded;
    }

    /** Returns the options with which the client gets a new item, once for each copy. */
    private List<FilterNote> copies(Delivery item) {
        Attributes attributes = attributes(item);
        if (item.gap() != null) {
            return filters.match(SystemTopics.GAP, "", false);
        } else if (attributes.getExpirySeconds() != 0 && secondsLeft(item, attributes) == 0) {
            return List.of();
        }
        List<FilterNote> copies = filters.match(item.topic(), askedFor(item), attributes.getSession() == tag);
        copies.replaceAll(options -> attributes.hasQos() && attributes.getQos() < options.getQos() // MQTT-3.8.4-6
                ? options.toBuilder().setQos(attributes.getQos()).build()
                : options);
        return copies;
    }

    /**
     * Returns the new filter for which a retained message is sent, or an empty string. Any other message goes out as if
     * just published (MQTT-3.3.1-9).
     */
    private static String askedFor(Delivery item) {
        return item.isUpdate() ? "" : item.storedFor();
    }

    private long secondsLeft(Delivery item, Attributes attributes) {
        long waited = TimeUnit.MILLISECONDS.toSeconds(context.wallClock.getAsLong() - item.publishedMillis());
        return Math.max(0, Integer.toUnsignedLong(attributes.getExpirySeconds()) - Math.max(0, waited));
    }

    private OutgoingMessage outgoing(Delivery item, Window.Copy copy) {
        Attributes attributes = attributes(item);
        MqttProperties properties = MqttPublication.properties(attributes, copy.options.getSubscriptionId());
        if (attributes.hasExpirySeconds()) {
            properties.add(new IntegerProperty(
                    MqttProperties.PUBLICATION_EXPIRY_INTERVAL, (int) secondsLeft(item, attributes)));
        }
        TopicGap gap = item.gap();
        return new OutgoingMessage(
                gap == null ? item.topic() : SystemTopics.GAP,
                gap == null ? item.payload() : ByteString.copyFromUtf8(SystemTopics.gap(gap)),
                copy.options.getQos(),
                !askedFor(item).isEmpty() || (copy.options.getRetainAsPublished() && item.publishedRetained()),
                copy.packetId,
                copy.isRepeated(),
                properties);
    }

    /** Gives up on a message, and reports a gap in its place. */
    synchronized void skip(int packetId, String topic, String reason) {
        acknowledged(packetId);
        reportGap(topic, reason);
    }

    private void reportGap(String topic, String reason) {
        if (!topic.startsWith("$")) {
            String gap = SystemTopics.gap(topic, reason);
            countGap(gap);
            report(SystemTopics.GAP, gap, false);
        }
    }

    private void countGap(String description) {
        context.gaps.increment();
        context.warn("gap", clientId, "has missed messages: " + description);
    }

    /** Ends the exchange of a message after PUBACK or PUBCOMP. */
    synchronized void acknowledged(int packetId) {
        if (window.isFull()) {
            wakeSender.run();
        }
        window.acknowledged(packetId);
    }

    /** Records a PUBREC. */
    synchronized void received(int packetId) {
        window.received(packetId);
    }

    /**
     * Stops sending to a session that is stored on disk, because a restart would repeat the messages that the client
     * has no time to acknowledge. Returns whether the connection can now end without causing such a repetition.
     */
    synchronized boolean pause() {
        paused = store.isStored();
        return !paused || window.isSettled();
    }
}
