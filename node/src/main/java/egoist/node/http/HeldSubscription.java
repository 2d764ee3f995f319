package egoist.node.http;

import egoist.node.topic.Subscription;
import egoist.node.topic.TopicItem;
import egoist.node.topic.TopicMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A subscription that outlasts the HTTP responses that carry it. It numbers its items from 1, and keeps the latest ones,
 * because a broken connection loses what was written last. Only one thread reads it at a time.
 */
final class HeldSubscription {
    private static final long REPLAY_BYTES = 512 << 10;
    /** The approximate memory of an item without its payload. */
    private static final int ITEM_BYTES = 128;

    private final Subscription subscription;
    private final Deque<TopicItem> latest = new ArrayDeque<>();
    private long latestBytes;
    private long count;

    HeldSubscription(Subscription subscription) {
        this.subscription = subscription;
    }

    Subscription subscription() {
        return subscription;
    }

    /** Returns the number of the newest item. */
    long count() {
        return count;
    }

    /** Returns the items after a number that are still kept. The last of them has the number {@link #count}. */
    List<TopicItem> after(long number) {
        return latest.stream()
                .skip(Math.max(0, latest.size() - (count - number)))
                .toList();
    }

    /** Returns the next item, or null after the timeout or the subscription's end. */
    @Nullable
    TopicItem poll(Duration timeout) throws InterruptedException {
        TopicItem item = subscription.poll(timeout);
        if (item != null) {
            count++;
            latest.add(item);
            latestBytes += bytes(item);
        }
        // A large message is kept until the connection has been idle.
        int spared = item == null && !timeout.isZero() ? 0 : 1;
        while (latestBytes > REPLAY_BYTES && latest.size() > spared) {
            latestBytes -= bytes(latest.remove());
        }
        return item;
    }

    private static long bytes(TopicItem item) {
        return ITEM_BYTES + (item instanceof TopicMessage message ? message.payload().length : 0L);
    }
}
