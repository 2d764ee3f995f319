package egoist.node.mqtt.internal;

import com.google.protobuf.ByteString;
import egoist.node.internal.Filters;
import egoist.node.mqtt.internal.MqttWire.Attributes;
import egoist.node.mqtt.internal.Rejection.Reason;
import egoist.node.mqtt.internal.SessionFilters.Options;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.CatchUp;
import egoist.node.topic.TopicGap;
import egoist.node.topic.internal.Delivery;
import egoist.node.topic.internal.Feed;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption.RetainedHandlingPolicy;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of one client that can outlast a connection: its subscription on the node, and the packet ids in use. An
 * unacknowledged message is only a position in the subscription, from which a new connection reads it again. Thread-safe.
 */
final class Session {
    private static final int MAX_PACKET_ID = 65_535;

    private final String clientId;
    private final long tag;
    private final ServerContext context;
    private final Feed feed;
    private final SessionFilters filters = new SessionFilters();

    /** The messages whose exchange with the client is incomplete, by packet id, in the order of sending. */
    private final Map<Integer, InFlight> inFlight = new LinkedHashMap<>();

    /** Those of {@link #inFlight} that the current connection has yet to send. */
    private final ArrayDeque<InFlight> toRepeat = new ArrayDeque<>();

    /** The ids of the QoS 2 messages for which the client has sent PUBREC. */
    private final Set<Integer> awaitingPubComp = new LinkedHashSet<>();

    private final PublishedIds published = new PublishedIds();

    /** Reports on the reserved topics that are not items of the subscription. */
    private final ArrayDeque<Outgoing> reports = new ArrayDeque<>();

    /** The copies of the last item read that have yet to be sent. */
    private final ArrayDeque<Options> copies = new ArrayDeque<>();

    private @Nullable Delivery copied;
    private int lastPacketId;
    private int window;
    private boolean keepsRead;
    private volatile Runnable wakeSender = () -> {};

    private record InFlight(int packetId, long position, String topic, Options options) {}

    /**
     * Opens a session without filters.
     *
     * @throws IllegalStateException if the node accepts no further subscription
     */
    Session(String clientId, ServerContext context) {
        this.clientId = clientId;
        this.tag = context.tag(clientId);
        this.context = context;
        this.feed = context.topics.open();
        feed.onReady(() -> wakeSender.run());
    }

    String clientId() {
        return clientId;
    }

    /** Returns the tag for this session's messages. */
    long tag() {
        return tag;
    }

    /** Prepares to repeat what is unacknowledged (MQTT-4.4.0-1), and returns the ids that need their PUBREL again. */
    synchronized List<Integer> attach(ConnectRequest request, Runnable wake) {
        window = request.window();
        wakeSender = wake;
        if (request.expirySeconds() > 0 && !keepsRead) {
            keepsRead = true;
            feed.keepRead();
        }
        toRepeat.clear();
        toRepeat.addAll(inFlight.values());
        return List.copyOf(awaitingPubComp);
    }

    void detach() {
        wakeSender = () -> {};
    }

    synchronized void subscribe(String filter, Options options, RetainedHandlingPolicy retained) throws Rejection {
        Rejection.require(
                !filter.startsWith("$share/"), Reason.SHARED_SUBSCRIPTION, "shared subscriptions are not supported");
        boolean catchUp = retained == RetainedHandlingPolicy.SEND_AT_SUBSCRIBE
                || (retained == RetainedHandlingPolicy.SEND_AT_SUBSCRIBE_IF_NOT_YET_EXISTS
                        && !filters.contains(filter));
        Reason failure = Reason.FILTER;
        try {
            TopicRules.checkFilter(filter);
            failure = Reason.NOT_ALLOWED;
            if (!filter.startsWith("$")) {
                feed.add(filter, catchUp ? CatchUp.RETAINED : CatchUp.NONE);
            } else if (!SystemTopics.matchesAny(filter)) {
                throw new Rejection(
                        failure,
                        "the only topics with $ are " + SystemTopics.GAP + " and " + SystemTopics.CONNECTIVITY);
            }
        } catch (IllegalArgumentException e) {
            throw new Rejection(failure, e.getMessage());
        } catch (IllegalStateException e) {
            throw new Rejection(Reason.LIMIT, e.getMessage());
        }
        filters.put(filter, options);
        if (catchUp && Filters.matches(filter, SystemTopics.CONNECTIVITY)) {
            reportConnectivity(true);
        }
    }

    /** Returns whether the session had the filter. */
    synchronized boolean unsubscribe(String filter) {
        return filters.remove(filter) && (filter.startsWith("$") || feed.remove(filter));
    }

    synchronized void reportConnectivity(boolean retained) {
        reports.removeIf(report -> report.topic().equals(SystemTopics.CONNECTIVITY));
        report(SystemTopics.CONNECTIVITY, context.topics.connectivity().label(), retained);
    }

    private void report(String topic, String text, boolean retained) {
        for (Options options : filters.match(topic, "", false)) {
            MqttProperties properties = Publication.properties(Attributes.getDefaultInstance(), options.id());
            reports.add(new Outgoing(topic, ByteString.copyFromUtf8(text), 0, retained, 0, false, properties));
            wakeSender.run();
        }
    }

    /** Returns the size of the next item's payload, or -1 if nothing can be sent now. */
    synchronized int nextSize() {
        if (!reports.isEmpty()) {
            return 0;
        } else if (isWindowFull()) {
            return -1;
        } else if (!toRepeat.isEmpty()) {
            Delivery kept = feed.kept(toRepeat.element().position);
            return kept == null ? 0 : kept.payload().size();
        }
        Delivery next = copied != null ? copied : feed.peek();
        return next == null ? -1 : next.payload().size();
    }

    private boolean isWindowFull() {
        return inFlight.size() - toRepeat.size() + awaitingPubComp.size() >= window;
    }

    /** Takes the item that {@link #nextSize} has announced. Returns null if it is not for the client. */
    synchronized @Nullable Outgoing next() {
        if (!reports.isEmpty()) {
            return reports.remove();
        } else if (!toRepeat.isEmpty()) {
            return repeat(toRepeat.remove());
        }
        Delivery item = copied != null ? copied : feed.next();
        Outgoing message = item == null ? null : firstAttempt(item);
        copied = copies.isEmpty() ? null : item;
        releaseAcknowledged();
        return message;
    }

    private @Nullable Outgoing repeat(InFlight earlier) {
        Delivery item = feed.kept(earlier.position);
        if (item == null) {
            skip(earlier.packetId, earlier.topic, "unacknowledged");
            return null;
        }
        return outgoing(item, Publication.decode(item.attributes()), earlier.options, earlier.packetId, true);
    }

    private @Nullable Outgoing firstAttempt(Delivery item) {
        Attributes attributes = Publication.decode(item.attributes());
        TopicGap gap = item.gap();
        if (copied == null && gap != null) {
            countGap(SystemTopics.gap(gap));
            copies.addAll(filters.match(SystemTopics.GAP, "", false));
        } else if (copied == null) {
            copies.addAll(filters.match(item.topic(), item.storedFor(), attributes.getSession() == tag));
        }
        Options options = copies.poll();
        if (options == null || (attributes.getExpirySeconds() != 0 && secondsLeft(item, attributes) == 0)) {
            return null;
        }
        int packetId = 0;
        if (qos(attributes, options) > 0) {
            packetId = freePacketId();
            inFlight.put(packetId, new InFlight(packetId, feed.position(), item.topic(), options));
        }
        return outgoing(item, attributes, options, packetId, false);
    }

    private int freePacketId() {
        do {
            lastPacketId = lastPacketId % MAX_PACKET_ID + 1;
        } while (inFlight.containsKey(lastPacketId) || awaitingPubComp.contains(lastPacketId));
        return lastPacketId;
    }

    private static int qos(Attributes attributes, Options options) {
        return attributes.hasQos() ? Math.min(attributes.getQos(), options.qos()) : options.qos(); // MQTT-3.8.4-6
    }

    private long secondsLeft(Delivery item, Attributes attributes) {
        long waited = TimeUnit.NANOSECONDS.toSeconds(
                context.nanoClock.getAsLong() + context.topics.sleptNanos() - item.arrivedNanos());
        return Math.max(0, Integer.toUnsignedLong(attributes.getExpirySeconds()) - Math.max(0, waited));
    }

    private Outgoing outgoing(Delivery item, Attributes attributes, Options options, int packetId, boolean repeated) {
        MqttProperties properties = Publication.properties(attributes, options.id());
        if (attributes.hasExpirySeconds()) {
            properties.add(new IntegerProperty(
                    MqttProperties.PUBLICATION_EXPIRY_INTERVAL, (int) secondsLeft(item, attributes)));
        }
        TopicGap gap = item.gap();
        return new Outgoing(
                gap == null ? item.topic() : SystemTopics.GAP,
                gap == null ? item.payload() : ByteString.copyFromUtf8(SystemTopics.gap(gap)),
                qos(attributes, options),
                !item.storedFor().isEmpty() || (options.retainAsPublished() && item.publishedRetained()),
                packetId,
                repeated,
                properties);
    }

    /** Gives up on a message, and reports a gap in its place. */
    synchronized void skip(int packetId, String topic, String reason) {
        acknowledged(packetId);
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
        if (isWindowFull()) {
            wakeSender.run();
        }
        awaitingPubComp.remove(packetId);
        toRepeat.remove(inFlight.remove(packetId));
        releaseAcknowledged();
    }

    /** Records a PUBREC, after which the message must not be sent again (MQTT-4.3.3-1). */
    synchronized void received(int packetId) {
        if (inFlight.containsKey(packetId)) {
            acknowledged(packetId);
            awaitingPubComp.add(packetId);
        }
    }

    private void releaseAcknowledged() {
        if (keepsRead) {
            feed.acknowledge(
                    inFlight.isEmpty()
                            ? feed.position() - (copied == null ? 0 : 1)
                            : inFlight.values().iterator().next().position - 1);
        }
    }

    PublishedIds published() {
        return published;
    }

    /** Closes a session that its client has not given up, and logs if messages are lost with it. */
    synchronized void abandon() {
        if (feed.peek() != null) {
            context.warn("session", clientId, "its session has ended with undelivered messages");
        }
        close();
    }

    void close() {
        feed.close();
    }
}
