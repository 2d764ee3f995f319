package egoist.node.pubsub;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the durable messages of a persistent subscription that could not be written to disk, and that wait in its
 * {@link MemoryQueue} instead. If the subscriber acknowledges messages by id, they are kept in memory after it has read
 * them, so that they can be delivered again just like stored messages. Callers must hold the lock of
 * {@link Subscriptions}.
 */
final class UnsavedItems {
    private final MemoryQueue queue;
    private boolean keeps;

    /** The id of the last kept item that the current subscriber has read. */
    private long readId;

    /** The highest such id of any subscriber. No acknowledgement can cover a later item. */
    private long sentId;

    /** The id of the last kept item that was discarded for lack of memory, or 0 if it is acknowledged. */
    private long forgottenId;

    UnsavedItems(MemoryQueue queue) {
        this.queue = queue;
    }

    /** Keeps read items until {@link #release} covers them. Nothing else may then keep items in the queue. */
    void keepRead() {
        keeps = true;
    }

    long readId() {
        return readId;
    }

    long sentId() {
        return sentId;
    }

    /** Takes any item that has been read, and returns whether it is one to keep. */
    boolean read(Delivery item) {
        if (!keeps || !item.isUnsaved()) {
            return false;
        }
        readId = item.placedAfter();
        sentId = Math.max(sentId, readId);
        return true;
    }

    /** Takes a kept item that has left the queue without an acknowledgement. */
    void forgot(Delivery item) {
        if (keeps) {
            forgottenId = item.placedAfter();
        }
    }

    /** Takes an acknowledgement of the items up to an id. */
    void release(long id) {
        long last = Math.min(id, sentId);
        while (keeps && isUpTo(queue.oldestKept(), last)) {
            queue.removeOldestKept();
        }
        while (isUpTo(queue.oldestUnread(), last)) {
            queue.removeOldestUnread();
        }
        forgottenId = forgottenId <= id ? 0 : forgottenId;
    }

    private static boolean isUpTo(@Nullable Delivery item, long id) {
        return item != null && item.isUnsaved() && item.placedAfter() <= id;
    }

    /** Makes the kept items unread. Returns the id of the last one that is gone without an acknowledgement, or 0. */
    long rewind() {
        while (keeps && queue.keptCount() > 0) {
            queue.unreadLastKept();
        }
        long gone = forgottenId;
        forgottenId = 0;
        readId = 0;
        return gone;
    }
}
