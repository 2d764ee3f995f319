package egoist.node.topic;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that match some filters, each once, for one reader.
 * A reader whose unread messages exceed {@link MessageSettings#subscriberBytes}
 * loses the oldest messages and gets a {@link TopicGap} in their place; it delays nobody else. Thread-safe.
 */
public interface Subscription extends AutoCloseable {
    /** Returns the first filter, or an empty string if there is none. */
    String topic();

    /** Returns the filters in the order of their addition. */
    default List<String> filters() {
        return List.of(topic());
    }

    /**
     * Adds a filter. Adding one again repeats its retained messages, if they are asked for, and loses nothing.
     *
     * @throws IllegalArgumentException if the filter is invalid, or matches no topic of the rules
     * @throws IllegalStateException if the node has too many filters
     */
    default void add(String filter, CatchUp catchUp) {
        throw new UnsupportedOperationException("this subscription has a fixed filter");
    }

    /** Removes a filter, and returns whether it was present. Its unread messages remain. */
    default boolean remove(String filter) {
        throw new UnsupportedOperationException("this subscription has a fixed filter");
    }

    /** Waits for the next message or gap. Returns null if the subscription has ended. */
    @Nullable
    TopicItem take() throws InterruptedException;

    /** Waits for the next message or gap. Returns null on a timeout, or if the subscription has ended. */
    @Nullable
    TopicItem poll(Duration timeout) throws InterruptedException;

    /** Lets a session delete all that this subscription has yielded so far. Without a session, it has no effect. */
    default void acknowledge() {}

    /** Returns why the subscription has ended, or an empty string while it can still yield something. */
    String endReason();

    default boolean isOpen() {
        return endReason().isEmpty();
    }

    /** Ends the subscription, discards what has not been read, and wakes the threads that wait for it. */
    @Override
    void close();
}
