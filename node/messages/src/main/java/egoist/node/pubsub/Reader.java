package egoist.node.pubsub;

import egoist.node.topic.CatchUp;
import egoist.node.topic.TopicGap;
import egoist.node.topic.TopicItem;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One open subscription on a node, with its topic filters and its queue of unread messages. For a persistent
 * subscription, it merges the messages in memory with those on disk, in their order of arrival. The methods of
 * {@link SubscriptionFeed} take the lock of {@link Subscriptions} themselves. Callers of the other methods must already
 * hold that lock.
 */
final class Reader implements SubscriptionFeed {
    /** Beyond this many pending gaps, discarded messages are counted for the subscription and not for their topics. */
    private static final int MAX_GAPS = 64;

    /** Whether the subscription ends when the rules stop covering one of its filters. */
    final boolean needsRules;

    final Map<String, Subscriptions.Binding> bindings = new LinkedHashMap<>();

    /** Identifies the last message that matched, so that overlapping filters yield it once. */
    long lastMatch;

    /** Identifies the last durable message that matched a filter with which the session must not lose it. */
    long lastClaim;

    /** The persistent session whose items this reader yields, besides those in its own queue. */
    @Nullable
    StoredSession session;

    /** The position of the last item read that was only in memory. */
    long unstoredPosition;

    final MemoryQueue queue;

    private final Subscriptions owner;

    private final Binder binder;
    private final Condition changed;
    /** What was discarded from the head of the queue, and therefore precedes all that remains in it. */
    private final Map<GapKey, Delivery> gaps = new LinkedHashMap<>();

    private Runnable ready = () -> {};
    private boolean keepsRead;
    private boolean woken;

    private long position;
    private String ending = "";

    /** Adds filters to a subscription, with the earlier messages that they ask for. */
    interface Binder {
        void bind(Reader reader, List<String> filters, CatchUp catchUp);
    }

    private record GapKey(String source, String topic, TopicGap.Reason reason) {}

    Reader(Subscriptions owner, SubscriberMemory memory, Binder binder, boolean needsRules) {
        this.owner = owner;
        this.queue = new MemoryQueue(memory);
        this.binder = binder;
        this.needsRules = needsRules;
        this.changed = owner.lock.newCondition();
    }

    boolean hasEnded() {
        return !ending.isEmpty();
    }

    /** Returns whether this is the subscription of an MQTT client. */
    boolean isClient() {
        return session == null ? !needsRules : session.isMqtt();
    }

    void append(Delivery item) {
        append(item, false);
    }

    /** @param claimed whether the item is a durable message that its source must keep until this session has it */
    void append(Delivery item, boolean claimed) {
        if (!isClient() && owner.isOnlyForClients(item)) {
            return;
        }
        if (session == null) {
            enqueue(item);
        } else if (claimed) {
            session.backlog.offer(item);
        } else if (!session.queue.offer(item)) {
            enqueue(session.queue.plain.place(item));
        }
    }

    /** Queues an item of a session in memory, to be read after its stored items up to an id. */
    void appendUnstored(Delivery item, long afterId) {
        item.placeAfter(afterId);
        enqueue(item);
    }

    private void enqueue(Delivery item) {
        boolean first = queue.oldestUnread() == null;
        queue.append(item);
        if (first) {
            signal();
        }
    }

    void signal() {
        changed.signalAll();
        ready.run();
    }

    /** Gives up an item that was read but not acknowledged, for lack of memory. */
    void forgetOldestKept() {
        Delivery item = queue.oldestKept();
        if (session != null && item != null && item.isUnsaved()) {
            session.queue.markIncomplete();
        }
        releaseOldestKept();
    }

    private void releaseOldestKept() {
        Delivery item = queue.removeOldestKept();
        if (session != null) {
            session.queue.unsaved.forgot(item);
        }
    }

    void discardOldest() {
        Delivery oldest = queue.oldestUnread();
        if (session != null && oldest != null && oldest.isUnsaved() && oldest.gap() == null) {
            session.backlog.dropUnsaved(0);
            return;
        }
        Delivery item = queue.removeOldestUnread();
        TopicGap gap = item.gap();
        GapKey key =
                new GapKey(item.source(), item.topic(), gap == null ? TopicGap.Reason.SLOW_SUBSCRIBER : gap.reason());
        if (gaps.size() >= MAX_GAPS && !gaps.containsKey(key)) {
            key = new GapKey(key.source, bindings.size() == 1 ? topic() : "#", key.reason);
        }
        Delivery earlier = gaps.get(key);
        long before = earlier == null ? 0 : earlier.entry.number();
        long added = gap == null ? 1 : gap.missed();
        long missed = before == TopicGap.UNKNOWN || added == TopicGap.UNKNOWN ? TopicGap.UNKNOWN : before + added;
        Delivery replacement = Delivery.ofGap(item.origin, key.topic, missed, key.reason);
        replacement.placeAfter(item.placedAfter());
        gaps.put(key, replacement);
        if (gap == null) {
            owner.discarded(item.topic());
        }
    }

    /** Returns whether any item is in memory, unread or kept. */
    boolean holdsItems() {
        return !gaps.isEmpty() || queue.oldestUnread() != null || queue.keptCount() > 0;
    }

    /** Removes and returns the unread items that were never meant for the disk. */
    List<Delivery> takePlain() {
        List<Delivery> items = Stream.concat(
                        gaps.values().stream(), queue.unread().filter(item -> !item.isUnsaved()))
                .toList();
        gaps.clear();
        queue.removeUnread(new HashSet<>(items));
        return items;
    }

    void filtersChanged() {
        if (session != null) {
            session.filtersChanged();
        }
    }

    /** Ends the subscription. It still yields what is queued. */
    void end(String reason) {
        if (!hasEnded()) {
            ending = reason;
            bindings.values().forEach(owner::unbind);
            signal();
        }
    }

    @Override
    public String topic() {
        return owner.get(
                () -> bindings.isEmpty() ? "" : bindings.keySet().iterator().next());
    }

    @Override
    public List<String> filters() {
        return owner.get(() -> List.copyOf(bindings.keySet()));
    }

    @Override
    public void add(String filter, CatchUp catchUp) {
        addAll(List.of(filter), catchUp);
    }

    void addAll(List<String> filters, CatchUp catchUp) {
        binder.bind(this, filters, catchUp);
    }

    @Override
    public boolean remove(String filter) {
        return owner.get(() -> {
            Subscriptions.Binding binding = bindings.remove(filter);
            if (binding != null && !hasEnded()) {
                owner.unbind(binding);
                filtersChanged();
            }
            return binding != null;
        });
    }

    @Override
    public @Nullable TopicItem take() throws InterruptedException {
        return read(Long.MAX_VALUE);
    }

    @Override
    public @Nullable TopicItem poll(Duration timeout) throws InterruptedException {
        return read(TimeUnit.NANOSECONDS.convert(timeout));
    }

    private @Nullable TopicItem read(long timeoutNanos) throws InterruptedException {
        Delivery item;
        owner.lock.lockInterruptibly();
        try {
            await(timeoutNanos);
            item = next();
        } finally {
            owner.lock.unlock();
        }
        return item == null ? null : item.item(); // copies up to 4 MB, so not under the lock
    }

    @Override
    public int awaitSize(Duration timeout) throws InterruptedException {
        owner.lock.lockInterruptibly();
        try {
            await(TimeUnit.NANOSECONDS.convert(timeout));
            Delivery item = peek();
            return item == null ? -1 : item.payload().size();
        } finally {
            owner.lock.unlock();
        }
    }

    private void await(long timeoutNanos) throws InterruptedException {
        for (long left = timeoutNanos; left > 0 && isEmpty() && !hasEnded(); left = changed.awaitNanos(left)) {
            if (woken) {
                woken = false;
                return;
            }
        }
    }

    private boolean isEmpty() {
        return head() == null;
    }

    /** Returns the session's queue if the next item is there, or else null. */
    private @Nullable SessionQueue storedFirst() {
        Delivery first = queue.oldestUnread();
        return session != null && session.queue.hasUnread(first == null ? Long.MAX_VALUE : first.placedAfter())
                ? session.queue
                : null;
    }

    /** Returns the next item that has not expired. */
    private @Nullable Delivery head() {
        while (gaps.isEmpty()) {
            SessionQueue stored = storedFirst();
            Delivery item = stored == null ? queue.oldestUnread() : stored.peek();
            if (item == null || !item.isExpired(owner.clock)) {
                return item;
            }
            removeHead();
            if (session != null && stored != null) {
                session.release(item.storedId());
            }
        }
        return gaps.values().iterator().next();
    }

    private void removeHead() {
        SessionQueue stored = storedFirst();
        if (stored == null) {
            queue.removeOldestUnread();
        } else {
            stored.remove();
        }
    }

    @Override
    public @Nullable Delivery peek() {
        owner.lock.lock();
        try {
            return head();
        } finally {
            owner.lock.unlock();
        }
    }

    @Override
    public @Nullable Delivery next() {
        owner.lock.lock();
        try {
            Delivery item = peek();
            if (item == null) {
                return null;
            }
            if (gaps.isEmpty()) {
                removeHead();
            } else {
                gaps.values().remove(item);
            }
            position++;
            boolean repeatable = session != null && session.queue.unsaved.read(item);
            if (!repeatable && item.storedId() == 0) {
                unstoredPosition = position;
            }
            if (keepsRead || repeatable) {
                queue.keep(item);
            }
            return item;
        } finally {
            owner.lock.unlock();
        }
    }

    @Override
    public void wake() {
        owner.run(() -> {
            woken = true;
            changed.signalAll();
        });
    }

    @Override
    public void onReady(Runnable action) {
        owner.run(() -> {
            ready = action;
            if (!isEmpty() || hasEnded()) {
                action.run();
            }
        });
    }

    @Override
    public void keepRead() {
        owner.run(() -> keepsRead = true);
    }

    @Override
    public long position() {
        return owner.get(() -> position);
    }

    @Override
    public @Nullable Delivery kept(long number) {
        owner.lock.lock();
        try {
            long index = number - (position - queue.keptCount()) - 1;
            return index < 0 ? null : queue.kept().skip(index).findFirst().orElse(null);
        } finally {
            owner.lock.unlock();
        }
    }

    @Override
    public void acknowledge(long number) {
        owner.run(() -> {
            while (queue.keptCount() > 0 && position - queue.keptCount() < number) {
                releaseOldestKept();
            }
        });
    }

    @Override
    public boolean rewind(long number) {
        return owner.get(() -> {
            for (; position > number && queue.keptCount() > 0; position--) {
                queue.unreadLastKept();
            }
            signal();
            return position == number;
        });
    }

    @Override
    public String endReason() {
        return owner.get(() -> hasEnded() && isEmpty() ? ending : "");
    }

    @Override
    public void close() {
        owner.run(() -> {
            while (queue.oldestUnread() != null) {
                queue.removeOldestUnread();
            }
            gaps.clear();
            acknowledge(position);
            end("the subscription was closed");
            owner.closed(this);
        });
    }
}
