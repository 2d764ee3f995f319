package egoist.node.topic;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one topic for one reader. A reader whose unread messages exceed {@link MessageSettings#subscriberBytes}
 * loses the oldest messages and gets a {@link TopicGap} in their place; it delays nobody else. Thread-safe.
 */
public interface Subscription extends AutoCloseable {
    String topic();

    /** Waits for the next message or gap. Returns null if the subscription has ended. */
    @Nullable
    TopicItem take() throws InterruptedException;

    /** Waits for the next message or gap. Returns null on a timeout, or if the subscription has ended. */
    @Nullable
    TopicItem poll(Duration timeout) throws InterruptedException;

    /** Returns why the subscription has ended, or an empty string while it can still yield something. */
    String endReason();

    default boolean isOpen() {
        return endReason().isEmpty();
    }

    /** Ends the subscription, discards what has not been read, and wakes the threads that wait for it. */
    @Override
    void close();
}
