package egoist.node.topic;

import java.time.Duration;

/**
 * The limits of the store in which a node keeps durable and retained messages, sessions and wills.
 *
 * @param bytes the disk space for the node's own durable messages, and again for the queues of its sessions; with 0, the
 *     node writes no messages to its disk
 * @param age how long a durable message is kept for members and sessions that have missed it
 */
public record StoreLimits(long bytes, Duration age) {
    /** The default limits: 256 MiB and a day. */
    public static final StoreLimits DEFAULT = new StoreLimits(256 << 20, Duration.ofDays(1));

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
