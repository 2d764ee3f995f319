package egoist.node.pubsub;

import egoist.node.pubsub.store.NotStored;
import egoist.node.pubsub.store.Store;
import egoist.node.topic.CatchUp;
import egoist.node.topic.Subscription;
import egoist.node.topic.TopicItem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Subscription} through which a Java application reads a persistent subscription ({@link StoredSession}).
 * Closing this object only detaches the application: the persistent subscription remains, and goes on collecting
 * messages. Thread-safe.
 */
final class SessionSubscription implements Subscription {
    private final StoredSession session;
    private final SubscriptionFeed feed;
    private final Store store;
    private volatile boolean closed;

    private SessionSubscription(StoredSession session, Store store) {
        this.store = store;
        this.session = session;
        this.feed = session.feed();
    }

    /** Waits until an attached session is on the disk, or else detaches it and throws {@link NotStored}. */
    static SessionSubscription open(StoredSession session, Store store) {
        try {
            session.awaitSync();
        } catch (NotStored e) {
            session.detach();
            throw e;
        }
        return new SessionSubscription(session, store);
    }

    @Override
    public String topic() {
        return feed.topic();
    }

    @Override
    public List<String> filters() {
        return feed.filters();
    }

    @Override
    public void add(String filter, CatchUp catchUp) {
        if (!closed) {
            store.requireWritable();
            feed.add(filter, catchUp);
            session.awaitSync();
        }
    }

    @Override
    public boolean remove(String filter) {
        if (closed) {
            return false;
        }
        store.requireWritable();
        boolean found = feed.remove(filter);
        session.awaitSync();
        return found;
    }

    @Override
    public @Nullable TopicItem take() throws InterruptedException {
        return poll(Duration.ofNanos(Long.MAX_VALUE));
    }

    @Override
    public @Nullable TopicItem poll(Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        Delivery item = next();
        while (item == null && isOpen()) {
            long left = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - began);
            if (left <= 0) {
                break;
            }
            // Closing wakes one waiting thread at once, and this limit the others.
            feed.awaitSize(Duration.ofNanos(Math.min(left, TimeUnit.SECONDS.toNanos(1))));
            item = next();
        }
        return item == null ? null : item.item();
    }

    private synchronized @Nullable Delivery next() {
        return closed ? null : feed.next();
    }

    @Override
    public synchronized void acknowledge() {
        if (!closed) {
            session.releaseUpTo(session.readId());
        }
    }

    @Override
    public String endReason() {
        return closed ? "the subscription was closed" : feed.endReason();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            session.detach();
            feed.wake();
        }
    }
}
