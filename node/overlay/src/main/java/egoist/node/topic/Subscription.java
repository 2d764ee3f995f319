package egoist.node.topic;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue from which an application reads the published messages whose topics match its filters. A message that matches
 * several filters appears only once. Thread-safe.
 *
 * <p>A slow reader delays nobody else. If unread messages exceed {@link MessageSettings#subscriberBytes}, the reader
 * loses its oldest messages and gets a {@link TopicGap}, a report of the loss, in their place.
 */
public interface Subscription extends AutoCloseable {
    /** Returns the first filter, or an empty string if there is none. */
    String topic();

    /** Returns the filters in the order of their addition. */
    default List<String> filters() {
        return List.of(topic());
    }

    /**
     * Adds a filter. If the filter is already present, no message is lost, and its retained messages are delivered
     * again if {@code catchUp} asks for them.
     *
     * @throws IllegalArgumentException if the filter is invalid, or matches no topic that the node's setting
     *     {@code topics} lists
     * @throws IllegalStateException if the node has too many filters, or the disk refuses the change of a session
     */
    default void add(String filter, CatchUp catchUp) {
        throw new UnsupportedOperationException("this subscription has a fixed filter");
    }

    /**
     * Removes a filter, and returns whether it was present. Its unread messages remain.
     *
     * @throws IllegalStateException if the disk refuses the change of a session
     */
    default boolean remove(String filter) {
        throw new UnsupportedOperationException("this subscription has a fixed filter");
    }

    /** Waits for the next message or gap. Returns null if the subscription has ended. */
    @Nullable
    TopicItem take() throws InterruptedException;

    /** Waits for the next message or gap. Returns null on a timeout, or if the subscription has ended. */
    @Nullable
    TopicItem poll(Duration timeout) throws InterruptedException;

    /**
     * Lets a session, a persistent subscription, delete everything that has been read so far. Without a session, this
     * has no effect. It does not wait for the disk, so the items come again if the node restarts before recording it.
     */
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
