package egoist.node.pubsub;

import egoist.node.pubsub.message.MessageClock;
import egoist.node.topic.CatchUp;
import egoist.node.topic.FilterIndex;
import egoist.node.topic.Filters;
import egoist.node.topic.TopicGap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds a node's open subscriptions, indexed by their topic filters, and appends each incoming message to the queues of
 * the matching ones. Appending never waits for a slow subscriber, and takes time only for the subscriptions that match.
 * Thread-safe.
 */
final class Subscriptions {
    /** The limit for the persistent subscriptions, and separately for the others. */
    static final int MAX_SUBSCRIPTIONS = 4096;

    /** The memory of a filter without its text, and of each level of a filter with wildcards. */
    private static final int FILTER_BYTES = 200;

    /** Also guards the readers and their memory. */
    final ReentrantLock lock = new ReentrantLock();

    private final Set<Reader> readers = new LinkedHashSet<>();
    private final FilterIndex<Binding> index = new FilterIndex<>();
    private final SubscriberMemory memory;
    private final long maxFilterBytes;
    private final Duration retention;
    final MessageClock clock;
    private volatile RuleIndex rules = RuleIndex.NONE;
    private volatile long version;
    /** The filters up to this version are those of an earlier run's sessions. */
    private long restoredVersion;

    private Predicate<Delivery> onlyForClients = item -> false;
    private long filterBytes;
    private long matches;
    private int storedReaders;
    private String stopped = "";

    /**
     * One filter of a subscription.
     *
     * @param since the filter has had the messages that arrived at this {@link #version} or later
     */
    record Binding(Reader reader, String filter, boolean wantsRetained, long since) {}

    Subscriptions(long maxBytes, Duration retention, MessageClock clock) {
        this.memory = new SubscriberMemory(maxBytes, readers);
        this.maxFilterBytes = maxBytes;
        this.retention = retention;
        this.clock = clock;
    }

    void run(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    <T> T get(Supplier<T> value) {
        lock.lock();
        try {
            return value.get();
        } finally {
            lock.unlock();
        }
    }

    /** Returns a number that grows with each new filter, and so shows whether a filter is older than a message. */
    long version() {
        return version;
    }

    Reader open(Reader.Binder binder, boolean needsRules) {
        return get(() -> {
            requireOpen();
            if (readers.size() - storedReaders >= MAX_SUBSCRIPTIONS) {
                throw new IllegalStateException(
                        "this node already has " + MAX_SUBSCRIPTIONS + " subscriptions; close one");
            }
            Reader reader = new Reader(this, memory, binder, needsRules);
            readers.add(reader);
            return reader;
        });
    }

    /** Opens the subscription of a session. Needs the lock. */
    Reader openStored(Reader.Binder binder) {
        Reader reader = new Reader(this, memory, binder, false);
        readers.add(reader);
        storedReaders++;
        return reader;
    }

    /** Releases items until the limit on memory holds. Needs the lock. */
    void trim() {
        memory.trim();
    }

    void requireOpen() {
        if (!stopped.isEmpty()) {
            throw new IllegalStateException(stopped);
        }
    }

    /** Sets which items only MQTT clients get. */
    void hideFromOthers(Predicate<Delivery> items) {
        run(() -> onlyForClients = items);
    }

    boolean isOnlyForClients(Delivery item) {
        return onlyForClients.test(item);
    }

    /** Returns whether an MQTT client has subscribed to a topic. */
    boolean hasClient(String topic) {
        List<Reader> matching = new ArrayList<>();
        run(() -> index.match(topic, binding -> matching.add(binding.reader)));
        return matching.stream().anyMatch(Reader::isClient);
    }

    void endRestoring() {
        run(() -> restoredVersion = version);
    }

    long restoredVersion() {
        return get(() -> restoredVersion);
    }

    /** Returns whether the unread items leave little room for a backlog. */
    boolean isCrowded() {
        return unreadBytes() > maxFilterBytes / 2;
    }

    /** Returns whether the unread items are halfway to {@link #isCrowded}. */
    boolean isFilling() {
        return unreadBytes() > maxFilterBytes / 4;
    }

    /** Returns whether some of the topics have readers, and each of those has one with a large share of the unread items. */
    boolean areAllReadSlowly(Collection<String> topics) {
        return get(() -> {
            long behind = readers.stream()
                    .filter(reader -> reader.queue.unreadBytes() > 0)
                    .count();
            long slowBytes = memory.unreadBytes() / Math.max(1, 2 * behind);
            boolean any = false;
            for (String topic : topics) {
                List<Reader> matching = new ArrayList<>();
                index.match(topic, binding -> matching.add(binding.reader));
                if (!matching.isEmpty()
                        && matching.stream().allMatch(reader -> reader.queue.unreadBytes() < slowBytes)) {
                    return false;
                }
                any |= !matching.isEmpty();
            }
            return any;
        });
    }

    long unreadBytes() {
        return get(memory::unreadBytes);
    }

    /** Returns the stored sessions that must not lose the durable messages on a topic. Needs the lock. */
    List<StoredSession> sessions(String topic) {
        Set<StoredSession> matching = new LinkedHashSet<>();
        index.match(topic, binding -> {
            if (binding.reader.session != null && binding.reader.session.claims(binding.filter)) {
                matching.add(binding.reader.session);
            }
        });
        return List.copyOf(matching);
    }

    void closed(Reader reader) {
        if (readers.remove(reader) && reader.session != null) {
            storedReaders--;
        }
    }

    /** Adds filters to a subscription that has not ended, and queues the earlier items for them. */
    void bind(Reader reader, List<String> filters, CatchUp catchUp, ReplayedItems earlier) {
        run(() -> {
            if (reader.hasEnded()) {
                return;
            }
            long next = version + 1;
            version = next;
            for (String filter : filters) {
                Binding old = reader.bindings.get(filter);
                if (old != null) {
                    unbind(old);
                } else if (filterBytes + bytes(filter) > maxFilterBytes) {
                    throw new IllegalStateException("the subscriptions of this node have too many filters;"
                            + " replace some by a wildcard, or raise messages.subscriber-memory");
                }
                long since = Math.min(old == null ? next : old.since, earlier.since());
                Binding binding = new Binding(reader, filter, catchUp != CatchUp.NONE, since);
                reader.bindings.put(filter, binding);
                index.add(filter, binding);
                filterBytes += bytes(filter);
            }
            reader.filtersChanged();
            earlier.items().forEach(reader::append);
            memory.trim();
        });
    }

    void unbind(Binding binding) {
        index.remove(binding.filter, binding);
        filterBytes -= bytes(binding.filter);
    }

    private static long bytes(String filter) {
        long levels = Filters.hasWildcard(filter) ? filter.split("/", -1).length : 0;
        return FILTER_BYTES * (1 + levels) + 2L * filter.length();
    }

    /** Adds items under one lock, so that a waiting reader wakes once for all of them. */
    void add(List<Delivery> items) {
        if (items.isEmpty()) {
            return;
        }
        long now = clock.millis();
        run(() -> {
            for (Delivery item : items) {
                begin(item);
                index.match(item.topic(), binding -> appendOnce(binding.reader, item));
                memory.remember(new SubscriberMemory.Recent(item, now, version));
                memory.trim();
            }
        });
    }

    /**
     * Adds items from before this run for the sessions of an earlier run.
     *
     * @param gaps for the other subscriptions, in place of the items that may have been for them too
     * @param values the retained messages that result, for the other subscriptions
     * @param changed the topics that have had a value before
     */
    void addEarlier(List<Delivery> items, List<Delivery> gaps, Collection<Delivery> values, Set<String> changed) {
        Predicate<Binding> restored = binding -> binding.since <= restoredVersion && binding.reader.session != null;
        run(() -> {
            items.forEach(item -> addFor(restored, item));
            gaps.forEach(gap -> addFor(restored.negate(), gap));
            values.forEach(
                    value -> addRetained(value, restoredVersion, changed.contains(value.topic()) ? version : -1));
        });
    }

    /** Begins to match an item, and marks the sessions that must not lose it. */
    private void begin(Delivery item) {
        matches++;
        if (storedReaders > 0 && item.isLogged()) {
            index.match(item.topic(), binding -> {
                if (binding.reader.session != null && binding.reader.session.claims(binding.filter)) {
                    binding.reader.lastClaim = matches;
                }
            });
        }
    }

    private void addFor(Predicate<Binding> wanted, Delivery item) {
        begin(item);
        index.match(item.topic(), binding -> {
            if (wanted.test(binding)) {
                appendOnce(binding.reader, item);
            }
        });
        memory.trim();
    }

    /** Adds a fetched retained message that replaces another source's or a will, whatever the subscribers have had. */
    void addCorrection(Delivery item) {
        run(() -> {
            matches++;
            index.match(item.topic(), binding -> appendOnce(binding.reader, item.retainedFor(binding.filter, true)));
            memory.trim();
        });
    }

    private void appendOnce(Reader reader, Delivery item) {
        if (reader.lastMatch != matches) {
            reader.lastMatch = matches;
            reader.append(item, reader.lastClaim == matches);
        }
    }

    /**
     * Adds a retained message that the node has fetched.
     *
     * @param seen the last version at which subscribers got this message or a later one of its topic, or -1
     * @param changedFor the last version of the filters for which it is an {@linkplain Delivery#isUpdate update}
     */
    void addRetained(Delivery item, long seen, long changedFor) {
        run(() -> {
            matches++;
            index.match(item.topic(), binding -> {
                if (binding.since <= seen) {
                    binding.reader.lastMatch = matches;
                }
            });
            index.match(item.topic(), binding -> {
                if (binding.wantsRetained) {
                    appendOnce(binding.reader, item.retainedFor(binding.filter, binding.since <= changedFor));
                }
            });
            memory.trim();
        });
    }

    /** Reports a loss on unknown topics for each filter that it may affect. Only {@code #} can have a count. */
    void addGap(Origin origin, long missed, Predicate<String> affects) {
        Map<String, Delivery> gaps = new HashMap<>();
        Function<String, Delivery> gap = filter ->
                Delivery.ofGap(origin, filter, filter.equals("#") ? missed : TopicGap.UNKNOWN, TopicGap.Reason.LOST);
        run(() -> {
            for (Reader reader : readers) {
                for (String filter : reader.bindings.keySet()) {
                    if (!reader.hasEnded() && affects.test(filter)) {
                        reader.append(gaps.computeIfAbsent(filter, gap));
                    }
                }
            }
            for (RuleIndex.Rule rule : rules.all()) {
                if (affects.test(rule.filter())) {
                    memory.remember(new SubscriberMemory.Recent(gap.apply(rule.filter()), clock.millis(), version));
                }
            }
            memory.trim();
        });
    }

    /** Releases the recent items that are older than the retention time. */
    void expire() {
        run(() -> memory.forgetBefore(clock.olderThan(retention.toMillis())));
    }

    List<SubscriberMemory.Recent> recent() {
        expire();
        return get(memory::recent);
    }

    void discarded(String topic) {
        rules.matching(topic).forEach(rule -> rule.discarded().increment());
    }

    /** Ends the subscriptions that have a filter which the new rules do not cover. */
    void follow(RuleIndex next) {
        rules = next;
        run(() -> readers.stream()
                .filter(reader ->
                        reader.needsRules && !reader.bindings.keySet().stream().allMatch(next::overlaps))
                .forEach(reader -> reader.end("the topic is no longer in this node's setting 'topics'")));
    }

    /** Ends all subscriptions. Their readers still get what is queued. */
    void end(String reason) {
        run(() -> readers.forEach(reader -> reader.end(reason)));
    }

    /** Ends all subscriptions, and refuses new ones. */
    void stop(String reason) {
        run(() -> {
            stopped = reason;
            end(reason);
        });
    }

    /** Returns the filters of each subscription that has not ended. */
    List<List<String>> filters() {
        return get(() -> readers.stream()
                .filter(reader -> !reader.hasEnded())
                .map(Reader::filters)
                .toList());
    }
}
