package egoist.node.pubsub;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory queue of one subscription. It holds the unread messages, and can also keep messages that were read but
 * not yet acknowledged. Both kinds count towards the node's limit in {@link SubscriberMemory}. Callers must hold the
 * lock of {@link Subscriptions}.
 */
final class MemoryQueue {
    private static final int SMALL_QUEUE = 64;

    private final SubscriberMemory memory;
    private ArrayDeque<Delivery> unread = new ArrayDeque<>();
    private ArrayDeque<Delivery> kept = new ArrayDeque<>();
    private int longestQueue;
    private long unreadBytes;
    private long keptBytes;
    private long unsavedBytes;

    MemoryQueue(SubscriberMemory memory) {
        this.memory = memory;
    }

    long unreadBytes() {
        return unreadBytes;
    }

    long keptBytes() {
        return keptBytes;
    }

    /** Returns the size of the unread and kept items that are {@linkplain Delivery#isUnsaved unsaved}. */
    long unsavedBytes() {
        return unsavedBytes;
    }

    int keptCount() {
        return kept.size();
    }

    Stream<Delivery> unread() {
        return unread.stream();
    }

    Stream<Delivery> kept() {
        return kept.stream();
    }

    @Nullable
    Delivery oldestUnread() {
        return unread.peek();
    }

    @Nullable
    Delivery oldestKept() {
        return kept.peek();
    }

    void append(Delivery item) {
        unread.add(item);
        countUnread(item, 1);
        longestQueue = Math.max(longestQueue, unread.size());
    }

    void prepend(Delivery item) {
        unread.addFirst(item);
        countUnread(item, 1);
    }

    /** Merges items into the unread ones. Both are in the order of {@link Delivery#placedAfter}. */
    void insert(List<Delivery> items) {
        ArrayDeque<Delivery> later = new ArrayDeque<>();
        while (!unread.isEmpty()
                && unread.getLast().placedAfter() >= items.get(0).placedAfter()) {
            later.push(unread.removeLast());
        }
        for (Delivery item : items) {
            while (!later.isEmpty() && later.element().placedAfter() < item.placedAfter()) {
                unread.add(later.pop());
            }
            append(item);
        }
        unread.addAll(later);
    }

    @CanIgnoreReturnValue
    Delivery removeOldestUnread() {
        Delivery item = unread.remove();
        countUnread(item, -1);
        if (unread.isEmpty() && longestQueue > SMALL_QUEUE) {
            unread = new ArrayDeque<>(); // a deque never shrinks
            longestQueue = 0;
        }
        return item;
    }

    /** Removes those of the items that are unread, and leaves the others in the set. */
    void removeUnread(Set<Delivery> items) {
        List<Delivery> found = unread.stream().filter(items::contains).toList();
        unread.removeIf(items::contains);
        for (Delivery item : found) {
            items.remove(item);
            countUnread(item, -1);
        }
    }

    void keep(Delivery item) {
        kept.add(item);
        countKept(item, 1);
    }

    @CanIgnoreReturnValue
    Delivery removeOldestKept() {
        Delivery item = kept.remove();
        countKept(item, -1);
        if (kept.isEmpty()) {
            kept = new ArrayDeque<>();
        }
        return item;
    }

    void unreadLastKept() {
        Delivery item = kept.removeLast();
        countKept(item, -1);
        prepend(item);
    }

    private void countUnread(Delivery item, int change) {
        unreadBytes += change * item.bytes();
        unsavedBytes += item.isUnsaved() ? change * item.bytes() : 0;
        memory.unread(item, change);
    }

    private void countKept(Delivery item, int change) {
        keptBytes += change * item.bytes();
        unsavedBytes += item.isUnsaved() ? change * item.bytes() : 0;
        memory.kept(item, change);
    }
}
