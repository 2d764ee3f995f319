package egoist.node.topic;

import java.time.Duration;

/**
 * Limits the size and age of the data in a node's message database. That database holds the messages that must survive
 * a restart, the queues of persistent subscriptions, and MQTT's retained and last-will messages.
 *
 * @param bytes the disk space for the node's own durable messages. The same amount is available for the queues of its
 *     persistent subscriptions (sessions). With 0, the node writes no messages to its disk
 * @param age how long a durable message is kept at most, even if members or sessions have not received it
 */
public record StoreLimits(long bytes, Duration age) {
    /** An age that nothing reaches. */
    public static final Duration FOREVER = Duration.ofDays(200 * 365);

    /** The default limits: 256 MiB, and no limit on the age. */
    public static final StoreLimits DEFAULT = new StoreLimits(256 << 20, FOREVER);

    /** No store. */
    public static final StoreLimits OFF = new StoreLimits(0, DEFAULT.age);

    public StoreLimits {
        if (bytes != 0 && bytes < MessageSettings.MIN_BYTES) {
            throw new IllegalArgumentException("the store needs at least 5 MiB");
        }
        if (age.toSeconds() < 1) {
            throw new IllegalArgumentException("the store must keep messages for at least 1 s");
        }
    }
}
