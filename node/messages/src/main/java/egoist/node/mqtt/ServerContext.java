package egoist.node.mqtt;

import egoist.node.pubsub.Draft;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.store.NotStored;
import egoist.node.runtime.EventSink;
import egoist.node.runtime.NodeCounters;
import egoist.node.runtime.NodeThreads;
import egoist.node.view.NodeProblem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Holds what all connections and sessions of a node's MQTT server share: the settings, clocks, counters and memory
 * limits. Through it, they also publish clients' messages to the overlay, and log refusals. This class is thread-safe.
 */
final class ServerContext {
    private static final int LARGE_READ_BUFFERS = 8;
    private static final int HEAP_DIVISOR = 16;
    private static final Duration NO_TIMEOUT = Duration.ofNanos(Long.MAX_VALUE);

    final NodeTopics topics;
    final NodeThreads threads;
    final Acknowledger acknowledger;
    final LongSupplier nanoClock;

    /** The machine's clock, by which messages expire. */
    final LongSupplier wallClock;

    final NodeCounters counters = new NodeCounters();
    final LongAdder received = new LongAdder();
    final LongAdder sent = new LongAdder();
    final LongAdder gaps = new LongAdder();
    final Semaphore largeReadBuffers = new Semaphore(LARGE_READ_BUFFERS);

    /** The bytes that large packets may take while they are read and published. */
    final PacketMemory inputMemory;

    /** The bytes that large packets may take while they are written. */
    final PacketMemory outputMemory;

    volatile MqttSettings settings;
    volatile boolean leaving;
    private final String nodeId;
    private final EventSink reporter;

    ServerContext(
            String nodeId,
            MqttSettings settings,
            NodeTopics topics,
            EventSink reporter,
            LongSupplier nanoClock,
            LongSupplier wallClock,
            long heapBytes) {
        this.nodeId = nodeId;
        this.settings = settings;
        this.topics = topics;
        this.reporter = reporter;
        this.nanoClock = nanoClock;
        this.wallClock = wallClock;
        this.threads = new NodeThreads("mqtt", counters, reporter);
        this.acknowledger = new Acknowledger(threads);
        int share = (int)
                Math.min(Integer.MAX_VALUE, Math.max(2L * ClientSocket.MAX_PUBLISH_BYTES, heapBytes / HEAP_DIVISOR));
        this.inputMemory = new PacketMemory(share);
        this.outputMemory = new PacketMemory(share);
    }

    /**
     * Publishes a client's message, and waits while the node's queue is full. The result completes when it is stored.
     */
    CompletableFuture<Void> publish(MqttPublication message, Draft draft) throws InterruptedException, Rejection {
        requireOpen();
        try {
            CompletableFuture<Void> stored = Objects.requireNonNull(topics.submit(draft, NO_TIMEOUT));
            received.increment();
            return stored;
        } catch (IllegalArgumentException e) {
            message.check();
            throw new Rejection(Rejection.Reason.LIMIT, e.getMessage());
        } catch (NotStored e) {
            throw new Rejection(Rejection.Reason.NOT_STORED, e.getMessage());
        } catch (IllegalStateException e) {
            throw new Rejection(Rejection.Reason.STOPPING, e.getMessage());
        }
    }

    /** Returns the number by which a client's sessions on this node recognize its messages, also after a restart. */
    long tag(String clientId) {
        return UUID.nameUUIDFromBytes((nodeId + clientId).getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
    }

    void requireOpen() throws Rejection {
        Rejection.require(!leaving, Rejection.Reason.STOPPING, "the listener is closing");
    }

    /** Counts and logs a refusal. The log is the only place where a client before MQTT 5 finds the explanation. */
    void reject(String client, Rejection rejection) {
        counters.rejected(rejection.reason().label());
        reporter.rejected("", "mqtt-" + rejection.reason().label(), "MQTT client " + client + ": " + rejection.text());
    }

    /**
     * Explains why a filter gets nothing from other members. It is not refused, because few clients would subscribe
     * again after a reload.
     */
    void warnIfUnlisted(String client, String filter) {
        if (!topics.rules().overlaps(filter)) {
            warn(
                    "filter",
                    client,
                    "it gets only this node's own messages, because "
                            + topics.rules().unlisted(filter));
        }
    }

    /** Replaces the limits that the node's status names as problems. */
    void reportLimits(List<String> texts) {
        reporter.problems(
                "mqtt-limits",
                texts.stream()
                        .map(text -> NodeProblem.warning(NodeProblem.Cause.RESOURCES, text))
                        .toList());
    }

    void warn(String reason, String client, String text) {
        reporter.warn("mqtt-" + reason, "MQTT client " + client + ": " + text);
    }
}
