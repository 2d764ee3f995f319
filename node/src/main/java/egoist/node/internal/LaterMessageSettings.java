package egoist.node.internal;

import java.time.Duration;

/**
 * The settings for messages since version 0.6. They are one component of {@code MessageSettings}, so that a new setting
 * needs no further constructor there.
 *
 * @param storeBytes bounds the node's own durable messages, and again the queues of its sessions; 0 turns the store off
 * @param storeAge bounds the age of both
 */
public record LaterMessageSettings(long storeBytes, Duration storeAge) {
    public static final LaterMessageSettings DEFAULT = new LaterMessageSettings(256 << 20, Duration.ofDays(1));
}
