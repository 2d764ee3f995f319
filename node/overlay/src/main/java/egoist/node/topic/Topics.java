package egoist.node.topic;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The publish-subscribe API of a node. An application uses it to publish messages on named topics, and to subscribe to
 * the messages of the overlay's members. Thread-safe.
 *
 * <p>A subscriber receives each message once, or a {@link TopicGap} that reports the message as missed. The messages of
 * one publishing node arrive in order, but those of different nodes have no common order. Ordinary messages are kept
 * only in memory, for the time {@link MessageSettings#retention}. Messages that are
 * {@linkplain #publishDurably published durably} also survive outages and restarts.
 */
public interface Topics {
    /** The maximum size of a message. */
    int MAX_MESSAGE_BYTES = 4 << 20;

    /** The topics of a node that carries no messages. Publishing and subscribing fail. */
    @SuppressWarnings("ClassInitializationDeadlock") // only this line initializes NoTopics
    Topics NONE = new NoTopics();

    /**
     * Publishes a message. Blocks while this node publishes faster than its rate limit or its links allow.
     *
     * @return the message's {@link TopicMessage#number}
     * @throws IllegalArgumentException if the topic's name is invalid, or the message is too large
     * @throws IllegalStateException if the node is stopping or is a bootstrap node
     */
    long publish(String topic, byte[] payload) throws InterruptedException;

    /** Publishes a message like {@link #publish(String, byte[])}. Returns false, without publishing, on a timeout. */
    boolean publish(String topic, byte[] payload, Duration timeout) throws InterruptedException;

    /**
     * Publishes a message like {@link #publish(String, byte[])}, and makes it the topic's <em>retained</em> message, which
     * later subscribers get first. It lasts until another replaces it, or this node is removed from the overlay. An
     * empty payload is delivered too, and deletes the retained message.
     *
     * @throws IllegalArgumentException also if this node's retained messages fill {@link MessageSettings#retainedBytes}
     */
    default long retain(String topic, byte[] payload) throws InterruptedException {
        throw new IllegalStateException("this node retains no messages");
    }

    /** Retains a message like {@link #retain(String, byte[])}. Returns false, without publishing, on a timeout. */
    default boolean retain(String topic, byte[] payload, Duration timeout) throws InterruptedException {
        throw new IllegalStateException("this node retains no messages");
    }

    /** Publishes a durable message that is not retained and has no key; see the other method of this name. */
    default CompletableFuture<Void> publishDurably(String topic, byte[] payload) throws InterruptedException {
        return publishDurably(topic, payload, false, null);
    }

    /**
     * Publishes a <em>durable</em> message, which members get after any outage or restart. The node keeps it until they
     * have it, and refuses new messages if those that it keeps fill its {@link StoreLimits}. Blocks like
     * {@link #publish(String, byte[])}, but not for the disk: messages that are under way together share one sync.
     *
     * @param key identifies the message among those of its topic, so that a repeated attempt publishes nothing. Reusing
     *     a key with another payload fails. Null for no key.
     * @return completes when the message is on this node's disk. If it fails with an {@link java.io.IOException},
     *     nobody gets the message. Dependent actions run on the node's threads and must not block.
     * @throws IllegalArgumentException also if the store is off
     */
    default CompletableFuture<Void> publishDurably(String topic, byte[] payload, boolean retain, @Nullable String key)
            throws InterruptedException {
        throw new IllegalStateException("this node stores no messages");
    }

    /**
     * Waits until another member has everything that this node has published so far, so that the messages spread even
     * if this node stops. Returns false on a timeout, which also happens if the node has published but has no neighbour
     * that forwards messages. Also returns false if this node has discarded an unconfirmed message since the previous
     * call.
     */
    boolean flush(Duration timeout) throws InterruptedException;

    /** Returns the position of this node's next message. Read it before publishing, to pass it to {@link #confirmation}. */
    default long position() {
        return 0;
    }

    /**
     * Returns the confirmation of the messages that were published since a {@link #position}, without blocking. It
     * becomes true when another member has them. It becomes false if the node stops first, or discards one of them after
     * {@link MessageSettings#retention}. Dependent actions run on the node's threads and must not block.
     */
    default CompletableFuture<Boolean> confirmation(long since) {
        return CompletableFuture.completedFuture(false);
    }

    /** Returns whether this node can exchange messages with other members now. */
    default Connectivity connectivity() {
        return Connectivity.CUT_OFF;
    }

    /**
     * Adds a listener for changes of {@link #connectivity}. It runs on the node's threads and must return quickly.
     *
     * @return an action that removes the listener
     */
    default Runnable watchConnectivity(Consumer<Connectivity> listener) {
        return () -> {};
    }

    /** Subscribes to one topic or filter, with {@link CatchUp#RETAINED}; see {@link #subscribe(List, CatchUp)}. */
    Subscription subscribe(String filter);

    /**
     * Subscribes to the messages that match any of some filters, as far as the rules in the node's setting
     * {@code topics} accept them. In a filter, {@code +} stands for one level of a topic, and a final {@code #} for any
     * number. The caller must close the subscription. It ends by itself if the node stops, or if one of its filters
     * matches no topic of new rules.
     *
     * @throws IllegalArgumentException if a filter is invalid, or matches no topic of the rules
     * @throws IllegalStateException if the node has stopped, is a bootstrap node, or has too many subscriptions
     */
    default Subscription subscribe(List<String> filters, CatchUp catchUp) {
        if (filters.size() != 1) {
            throw new IllegalStateException("this node has no subscriptions with several filters");
        }
        return subscribe(filters.get(0));
    }

    /**
     * Subscribes through a <em>session</em>, which goes on collecting messages after the subscription is closed,
     * also across restarts of the node. The subscription starts with the durable messages and the gaps that an earlier one
     * has not {@linkplain Subscription#acknowledge acknowledged}. The filters replace the session's earlier ones.
     *
     * @param catchUp applies to the filters that are new to the session
     * @throws IllegalArgumentException also if the name is invalid or the store is off
     * @throws IllegalStateException also if the session is in use, or the disk refuses a new session or new filters
     */
    default Subscription subscribe(String session, List<String> filters, CatchUp catchUp) {
        throw new IllegalStateException("this node has no sessions");
    }

    /**
     * Deletes a session with its messages, if it exists.
     *
     * @throws IllegalStateException if it is in use, or the disk refuses the change
     */
    default void endSession(String name) {}

    /** Returns the current counters. */
    MessageTraffic traffic();

    /**
     * Returns the rate of this node's uplink by which members plan their trees: {@link
     * MessageSettings#uplinkBitsPerSecond} if that is set, or else what the node has learnt, or 0 while it is unknown.
     */
    default long uplinkBitsPerSecond() {
        return 0;
    }

    /**
     * Adds a listener for the batches that this node publishes, receives or misses, on any topic. The listener runs on
     * the node's threads and must return quickly.
     *
     * @return an action that removes the listener
     */
    Runnable watch(Consumer<MessageEvent> listener);
}
