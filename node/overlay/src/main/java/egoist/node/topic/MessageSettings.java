package egoist.node.topic;

import egoist.protocol.forwarding.ForwardingRule;
import egoist.protocol.forwarding.ForwardingRules;
import java.time.Duration;
import java.util.Map;
import org.immutables.value.Value;

/**
 * Configures publish-subscribe messaging on a node: how the node forwards messages, and how much memory and bandwidth
 * they may use. Start from {@link #DEFAULT}. All nodes of an overlay should set the same limits per publishing node
 * ({@code sourceBytes} and {@code sourceBitsPerSecond}), because a node discards messages that exceed its own limits.
 *
 * @param forwarding decides which neighbours get each message from this node; see {@link ForwardingRules}
 * @param retention how long a message is kept for neighbours that have missed it
 * @param sourceBytes the memory for the kept messages of one source, that is, one publishing node; the oldest are
 *     discarded first
 * @param totalBytes the memory for the kept messages of all sources
 * @param sourceBitsPerSecond the sustained rate at which one source, also this node, may publish
 * @param totalBitsPerSecond the sustained rate at which this node accepts messages from all neighbours together
 * @param uplinkBitsPerSecond the rate at which this node sends to all neighbours together, or 0 to learn the rate and
 *     set no limit. A rate a little below the real uplink's keeps the router's queue empty, and sends chunks in the
 *     forwarding rule's order.
 * @param subscriberBytes the memory for the unread messages of all subscriptions. When it is full, the subscription
 *     that is furthest behind loses its oldest messages.
 * @param declinesToRelay whether this node forwards the messages of others only when no other member can
 * @param retainedBytes the memory for the {@linkplain Topics#retain retained} messages that this node delivers. The
 *     same amount is available for those that it publishes
 */
@Value.Builder
public record MessageSettings(
        ForwardingRule forwarding,
        Duration retention,
        long sourceBytes,
        long totalBytes,
        long sourceBitsPerSecond,
        long totalBitsPerSecond,
        long uplinkBitsPerSecond,
        long subscriberBytes,
        boolean declinesToRelay,
        long retainedBytes) {
    private static final long DEFAULT_RETAINED_BYTES = 32 << 20;

    /** The smallest limit on memory, which holds the largest message with its signatures. */
    public static final long MIN_BYTES = 5 << 20;

    /** The smallest limit on a rate. */
    public static final long MIN_BITS_PER_SECOND = 100_000;

    /** The default settings. */
    public static final MessageSettings DEFAULT = new MessageSettings(
            ForwardingRules.registry().get(ForwardingRules.DEFAULT).create(Map.of()),
            Duration.ofSeconds(60),
            32 << 20,
            64 << 20,
            50_000_000,
            400_000_000,
            0,
            32 << 20);

    public MessageSettings {
        require(
                forwarding.pieces() == null,
                "a node cannot run a forwarding rule with pieces; only the simulator's application propagation can");
        require(
                retention.compareTo(Duration.ofSeconds(1)) >= 0 && retention.compareTo(Duration.ofHours(1)) <= 0,
                "messages must be retained for 1 s to 1 h");
        require(
                sourceBytes >= MIN_BYTES && subscriberBytes >= MIN_BYTES && retainedBytes >= MIN_BYTES,
                "the memory for one publishing node, for subscribers and for retained messages must be at least 5 MiB,"
                        + " to hold the largest message");
        require(totalBytes >= sourceBytes, "the memory for all publishing nodes must be at least that for one");
        require(
                sourceBitsPerSecond >= MIN_BITS_PER_SECOND,
                "the rate of one publishing node must be at least 100 kbit/s");
        require(
                totalBitsPerSecond >= sourceBitsPerSecond,
                "the rate of all publishing nodes must be at least that of one");
        require(
                uplinkBitsPerSecond == 0 || uplinkBitsPerSecond >= MIN_BITS_PER_SECOND,
                "the uplink's rate must be at least 100 kbit/s, or 0 if it is unknown");
    }

    /** Creates the settings of a node that relays, with the default memory for retained messages. */
    public MessageSettings(
            ForwardingRule forwarding,
            Duration retention,
            long sourceBytes,
            long totalBytes,
            long sourceBitsPerSecond,
            long totalBitsPerSecond,
            long uplinkBitsPerSecond,
            long subscriberBytes) {
        this(
                forwarding,
                retention,
                sourceBytes,
                totalBytes,
                sourceBitsPerSecond,
                totalBitsPerSecond,
                uplinkBitsPerSecond,
                subscriberBytes,
                false,
                DEFAULT_RETAINED_BYTES);
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(rule);
        }
    }

    public MessageSettings withForwarding(ForwardingRule rule) {
        return new MessageSettingsBuilder().from(this).forwarding(rule).build();
    }

    public MessageSettings withRetention(Duration time) {
        return new MessageSettingsBuilder().from(this).retention(time).build();
    }

    /** Returns a copy with different limits on the kept bytes of one source and of all. */
    public MessageSettings withMemory(long ofSource, long ofAll) {
        return new MessageSettingsBuilder()
                .from(this)
                .sourceBytes(ofSource)
                .totalBytes(ofAll)
                .build();
    }

    /** Returns a copy with different limits on the bits per second of one source and of all. */
    public MessageSettings withRates(long ofSource, long ofAll) {
        return new MessageSettingsBuilder()
                .from(this)
                .sourceBitsPerSecond(ofSource)
                .totalBitsPerSecond(ofAll)
                .build();
    }

    public MessageSettings withUplink(long bitsPerSecond) {
        return new MessageSettingsBuilder()
                .from(this)
                .uplinkBitsPerSecond(bitsPerSecond)
                .build();
    }

    public MessageSettings withRetainedBytes(long bytes) {
        return new MessageSettingsBuilder().from(this).retainedBytes(bytes).build();
    }

    public MessageSettings withSubscriberBytes(long bytes) {
        return new MessageSettingsBuilder().from(this).subscriberBytes(bytes).build();
    }

    /** Returns a copy for a node that is willing, or that declines, to forward the messages of others. */
    public MessageSettings withRelaying(boolean relays) {
        return new MessageSettingsBuilder().from(this).declinesToRelay(!relays).build();
    }
}
