package egoist.node.pubsub;

import egoist.node.topic.Subscription;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Extends {@link Subscription} with what the node's HTTP and MQTT servers need to stream messages to a client: reading
 * without blocking, a callback for new messages, and rereading messages that the client has not acknowledged. Only one
 * thread may read at a time.
 */
public interface SubscriptionFeed extends Subscription {
    /**
     * Waits for the next item, and returns the most bytes that its payload has, so that the reader can reserve memory for
     * its copy. Returns -1 on a timeout, after {@link #wake} or at the end.
     */
    int awaitSize(Duration timeout) throws InterruptedException;

    /** Ends the current wait of {@link #awaitSize} or {@link #poll}, or else the next one. */
    void wake();

    /** Sets an action that runs when the feed stops being empty, or ends. It runs under a lock, and may only signal. */
    void onReady(Runnable action);

    /** Returns the next item without reading it, or null. A gap may take its place before it is read. */
    @Nullable
    Delivery peek();

    /** Reads the next item, or returns null at once. */
    @Nullable
    Delivery next();

    /** Keeps items after they are read, until they are acknowledged or unread ones need the memory. */
    void keepRead();

    /** Returns the number of the last item read. Items are numbered from 1. */
    long position();

    /** Returns a kept item by its number, or null if it has been released. */
    @Nullable
    Delivery kept(long number);

    /** Releases the kept items up to a number. */
    void acknowledge(long number);

    /** Makes the kept items after a number unread. Returns whether that number is now the position. */
    boolean rewind(long number);
}
