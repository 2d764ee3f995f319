package egoist.node.topic.internal;

import egoist.node.topic.CatchUp;
import egoist.node.topic.TopicGap;
import egoist.node.topic.TopicItem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queue and the filters of one subscription. The methods of {@link Feed} take the lock of {@link Subscriptions}, and
 * the others need it.
 */
final class Reader implements Feed {
    /** Beyond this many pending gaps, discarded messages are counted for the subscription and not for their topics. */
    private static final int MAX_GAPS = 64;

    private static final int SMALL_QUEUE = 64;

    /** Whether the subscription ends when the rules stop covering one of its filters. */
    final boolean needsRules;

    final Map<String, Subscriptions.Binding> bindings = new LinkedHashMap<>();

    /** Identifies the last message that matched, so that overlapping filters yield it once. */
    long lastMatch;

    /** The persistent session whose items this reader yields, besides those in its own queue. */
    @Nullable
    StoredSession session;

    /** The position of the last item read that was only in memory. */
    long unstoredPosition;

    /** Whether the items that could not be stored are kept after they are read. It excludes {@link #keepRead}. */
    boolean keepsUnsaved;

    private final Subscriptions owner;
    private final SubscriberMemory memory;
    private final Binder binder;
    private final Condition changed;
    /** What was discarded from the head of the queue, and therefore precedes all that remains in it. */
    private final Map<GapKey, Delivery> gaps = new LinkedHashMap<>();

    private ArrayDeque<Delivery> queue = new ArrayDeque<>();
    private ArrayDeque<Delivery> kept = new ArrayDeque<>();
    private Runnable ready = () -> {};
    private boolean keepsRead;
    private boolean woken;
    private int longestQueue;
    private long unreadBytes;
    private long keptBytes;
    private long position;
    private String ending = "";

    /** Adds filters to a subscription, with the earlier messages that they ask for. */
    interface Binder {
        void bind(Reader reader, List<String> filters, CatchUp catchUp);
    }

    private record GapKey(String source, String topic, TopicGap.Reason reason) {}

    Reader(Subscriptions owner, SubscriberMemory memory, Binder binder, boolean needsRules) {
        this.owner = owner;
        this.memory = memory;
        this.binder = binder;
        this.needsRules = needsRules;
        this.changed = owner.lock.newCondition();
    }

    long unreadBytes() {
        return unreadBytes;
    }

    long keptBytes() {
        return keptBytes;
    }

    boolean hasEnded() {
        return !ending.isEmpty();
    }

    void append(Delivery item) {
        if (session == null) {
            enqueue(item);
        } else if (!session.queue.offer(item)) {
            appendUnstored(item, session.queue.lastIdOfAll());
        }
    }

    /** Queues an item of a session in memory, to be read after its stored items up to an id. */
    void appendUnstored(Delivery item, long afterId) {
        item.placeAfter(afterId);
        enqueue(item);
    }

    /** Queues items that could not be stored, in the order of their ids. Later items may be in memory already. */
    void insertUnsaved(List<Delivery> items) {
        ArrayDeque<Delivery> later = new ArrayDeque<>();
        while (!queue.isEmpty() && queue.getLast().placedAfter() >= items.get(0).placedAfter()) {
            later.push(queue.removeLast());
        }
        for (Delivery item : items) {
            while (!later.isEmpty() && later.element().placedAfter() < item.placedAfter()) {
                queue.add(later.pop());
            }
            enqueue(item);
        }
        queue.addAll(later);
        signal();
    }

    /** Returns the items that could not be stored, if they are unread or {@linkplain #keepsUnsaved kept}. */
    List<Delivery> unsaved() {
        return Stream.concat(keepsUnsaved ? kept.stream() : Stream.empty(), queue.stream())
                .filter(Delivery::isUnsaved)
                .toList();
    }

    /** Drops the items up to an id that could not be stored. They must have been read at some time. */
    void releaseUnsaved(long id) {
        while (keepsUnsaved && !kept.isEmpty() && kept.element().placedAfter() <= id) {
            countKept(kept.remove(), -1);
        }
        while (!queue.isEmpty()
                && queue.element().isUnsaved()
                && queue.element().placedAfter() <= id) {
            removeOldest();
        }
    }

    /** Makes the kept items that could not be stored unread. */
    void rewindUnsaved() {
        while (keepsUnsaved && !kept.isEmpty()) {
            unreadLastKept();
        }
    }

    private void unreadLastKept() {
        Delivery item = kept.removeLast();
        countKept(item, -1);
        prepend(item);
    }

    void prepend(Delivery item) {
        queue.addFirst(item);
        countUnread(item, 1);
    }

    /** Removes those of the items that {@link #unsaved} would return, and leaves the others in the set. */
    void removeAll(Set<Delivery> items) {
        while (keepsUnsaved && !kept.isEmpty() && items.remove(kept.element())) {
            countKept(kept.remove(), -1);
        }
        List<Delivery> unread = queue.stream().filter(items::contains).toList();
        queue.removeIf(items::contains);
        for (Delivery item : unread) {
            items.remove(item);
            countUnread(item, -1);
        }
    }

    private void enqueue(Delivery item) {
        queue.add(item);
        countUnread(item, 1);
        longestQueue = Math.max(longestQueue, queue.size());
        if (queue.size() == 1) {
            signal();
        }
    }

    void signal() {
        changed.signalAll();
        ready.run();
    }

    private void countUnread(Delivery item, int change) {
        unreadBytes += change * item.bytes();
        memory.unread(item, change);
    }

    private void countKept(Delivery item, int change) {
        keptBytes += change * item.bytes();
        memory.kept(item, change);
    }

    private Delivery removeOldest() {
        Delivery item = queue.remove();
        countUnread(item, -1);
        if (queue.isEmpty() && longestQueue > SMALL_QUEUE) {
            queue = new ArrayDeque<>(); // a deque never shrinks
            longestQueue = 0;
        }
        return item;
    }

    void releaseOldestKept() {
        Delivery item = kept.remove();
        countKept(item, -1);
        if (keepsUnsaved && session != null) {
            session.queue.forgotUnsaved(item);
        }
        if (kept.isEmpty()) {
            kept = new ArrayDeque<>();
        }
    }

    void discardOldest() {
        Delivery item = removeOldest();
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
        gaps.put(key, Delivery.ofGap(item.origin, key.topic, missed, key.reason));
        if (gap == null) {
            owner.discarded(item.topic());
        }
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
        Delivery first = queue.peek();
        return session != null && session.queue.hasUnread(first == null ? Long.MAX_VALUE : first.placedAfter())
                ? session.queue
                : null;
    }

    /** Returns the next item that has not expired. */
    private @Nullable Delivery head() {
        while (gaps.isEmpty()) {
            SessionQueue stored = storedFirst();
            Delivery item = stored == null ? queue.peek() : stored.peek();
            if (item == null || !owner.isExpired(item)) {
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
            removeOldest();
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
            boolean repeatable = keepsUnsaved && item.isUnsaved();
            if (repeatable && session != null) {
                session.queue.readUnsaved(item);
            } else if (item.storedId() == 0) {
                unstoredPosition = position;
            }
            if (keepsRead || repeatable) {
                kept.add(item);
                countKept(item, 1);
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
            long index = number - (position - kept.size()) - 1;
            return index < 0 ? null : kept.stream().skip(index).findFirst().orElse(null);
        } finally {
            owner.lock.unlock();
        }
    }

    @Override
    public void acknowledge(long number) {
        owner.run(() -> {
            while (!kept.isEmpty() && position - kept.size() < number) {
                releaseOldestKept();
            }
        });
    }

    @Override
    public boolean rewind(long number) {
        return owner.get(() -> {
            for (; position > number && !kept.isEmpty(); position--) {
                unreadLastKept();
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
            while (!queue.isEmpty()) {
                removeOldest();
            }
            gaps.clear();
            acknowledge(position);
            end("the subscription was closed");
            owner.closed(this);
        });
    }
}
