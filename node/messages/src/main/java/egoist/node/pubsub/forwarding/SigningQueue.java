package egoist.node.pubsub.forwarding;

import egoist.node.pubsub.message.Body;
import egoist.protocol.forwarding.dissemination.Profiles;
import org.jspecify.annotations.Nullable;

/**
 * The queue of messages that this node has published but has not yet signed and sent. {@link Engine} takes messages
 * from it in batches, and signs each batch as a whole. Thread-safe.
 */
public interface SigningQueue {
    /** Sets what runs when the queue stops being empty, and when it begins to fill a batch. It must not block. */
    void onReady(Runnable action);

    /** Takes the interests of the members. */
    void follow(Profiles profiles);

    /** Notes that the queue waits for slow neighbours, or for the overlay, and not just for the rate limit. */
    void stalled();

    boolean isEmpty();

    /** Returns whether the next batch is large enough to be signed whatever the {@link BatchPace}. */
    boolean fillsBatch();

    /** Removes one large message, or as many as fit in {@code maxBytes}, or returns null if there are none. */
    @Nullable
    Body poll(int maxBytes);
}
