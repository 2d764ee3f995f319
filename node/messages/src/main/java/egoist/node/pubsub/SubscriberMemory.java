package egoist.node.pubsub;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Enforces one memory limit for the messages of all subscriptions on a node. The limit covers unread messages, messages
 * that were read but not yet acknowledged, and recent messages that are kept for new subscribers. When memory is full,
 * unread messages are the last to be discarded. Callers must hold the lock of {@link Subscriptions}.
 */
final class SubscriberMemory {
    private static final int REFERENCE_BYTES = 8;
    private static final int WRAPPER_BYTES = 40;

    /** The recent items take at most {@code 1 / RECENT_SHARE} of the memory. */
    private static final int RECENT_SHARE = 4;

    /** A reader loses up to {@code 1 / TURN_SHARE} of the memory before all readers are compared again. */
    private static final int TURN_SHARE = 256;

    private final long maxBytes;
    private final Collection<Reader> readers;
    private final ArrayDeque<Recent> recent = new ArrayDeque<>();
    private final Largest keepsMost = new Largest(reader -> reader.queue.keptBytes());
    private final Largest furthestBehind = new Largest(reader -> reader.queue.unreadBytes());
    private long bytes;
    private long unreadBytes;
    private long recentBytes;
    private long keptItems;

    /** An item with the time of its arrival, and the {@link Subscriptions#version} at that time. */
    record Recent(Delivery item, long millis, long version) {}

    SubscriberMemory(long maxBytes, Collection<Reader> readers) {
        this.maxBytes = maxBytes;
        this.readers = readers;
    }

    /** Finds the reader with about the most bytes, without comparing all of them for each item. */
    private final class Largest {
        private final ToLongFunction<Reader> size;
        private @Nullable Reader reader;
        private long floor;
        private long turnBytes;

        private Largest(ToLongFunction<Reader> size) {
            this.size = size;
        }

        private void shrink(Consumer<Reader> removeOne) {
            if (reader == null || turnBytes <= 0 || size.applyAsLong(reader) <= floor) {
                reader = Collections.max(readers, Comparator.comparingLong(size));
                turnBytes = maxBytes / TURN_SHARE;
                floor = Math.max(size.applyAsLong(reader) / 2, size.applyAsLong(reader) - turnBytes);
            }
            long before = size.applyAsLong(reader);
            removeOne.accept(reader);
            turnBytes -= before - size.applyAsLong(reader);
        }
    }

    /** Counts one unread reference more (1) or less (-1). */
    void unread(Delivery item, int change) {
        unreadBytes += cost(item, item.content.unreadReferences, change);
        item.content.unreadReferences += change;
        count(item, change);
    }

    /** Counts one kept reference more (1) or less (-1). */
    void kept(Delivery item, int change) {
        keptItems += change;
        count(item, change);
    }

    private void count(Delivery item, int change) {
        bytes += cost(item, item.content.references, change);
        item.content.references += change;
    }

    private static long cost(Delivery item, int references, int change) {
        long content = references == 0 || references + change == 0 ? item.bytes() : 0;
        return change
                * (content
                        + REFERENCE_BYTES
                        + (item.storedFor().isEmpty() && item.placedAfter() <= 0 ? 0 : WRAPPER_BYTES));
    }

    long unreadBytes() {
        return unreadBytes;
    }

    void remember(Recent arrived) {
        recent.add(arrived);
        countRecent(arrived, 1);
    }

    private void countRecent(Recent one, int change) {
        recentBytes += change * (one.item.bytes() + WRAPPER_BYTES);
        bytes += (long) change * WRAPPER_BYTES;
        count(one.item, change);
    }

    void forgetBefore(long millis) {
        while (!recent.isEmpty() && recent.element().millis < millis) {
            countRecent(recent.remove(), -1);
        }
    }

    List<Recent> recent() {
        return List.copyOf(recent);
    }

    /** Releases items until the limit holds. */
    void trim() {
        while (recentBytes > maxBytes / RECENT_SHARE) {
            countRecent(recent.remove(), -1);
        }
        while (bytes > maxBytes) {
            // Kept items fill any free memory, so they displace recent ones only when unread items leave little.
            if (!recent.isEmpty() && (keptItems == 0 || unreadBytes > maxBytes / 2)) {
                countRecent(recent.remove(), -1);
            } else if (keptItems > 0) {
                keepsMost.shrink(Reader::forgetOldestKept);
            } else {
                furthestBehind.shrink(Reader::discardOldest);
            }
        }
    }
}
