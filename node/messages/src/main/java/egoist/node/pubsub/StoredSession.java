package egoist.node.pubsub;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.NotStored;
import egoist.node.pubsub.store.QueueTable;
import egoist.node.pubsub.store.SessionTable;
import egoist.node.pubsub.store.Store;
import egoist.node.topic.CatchUp;
import egoist.node.topic.StoreLimits;
import egoist.node.wire.DurableWire.SavedSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A persistent subscription, like an MQTT session: it has a name, collects messages while its subscriber is away, and
 * survives restarts of the node. Thread-safe.
 *
 * <p>Messages that their publisher has marked as durable stay on disk until the subscriber acknowledges them. So do the
 * notices that tell the subscriber of missed messages. All other messages wait in memory (see {@link PlainItems}).
 * Changes are written to disk in the background, in order. Call {@link #awaitSync} before confirming one to a client.
 */
public final class StoredSession {
    final long id;
    final SessionQueue queue;
    final SessionBacklog backlog;

    /** Whether the session is from an earlier run, and therefore wants the messages from before this one. */
    final boolean restored;

    private final StoredSessions owner;
    private final Store store;
    private final Subscriptions subscriptions;
    private final Reader reader;
    private final Map<String, ByteString> notes = new ConcurrentHashMap<>();
    private final boolean mqtt;
    private volatile boolean discarded;

    /** The released items that the store has not taken yet. They are deleted together. */
    @GuardedBy("this")
    private @Nullable List<Long> releasing;

    /** Counts the changes that a subscriber relies on: the session's creation, its filters and its notes. */
    private final AtomicLong promised = new AtomicLong();

    /** The number up to which all those changes are on the disk. */
    private final AtomicLong synced = new AtomicLong();

    // Guarded by the lock of the subscriptions.
    private final Set<String> atMostOnce;
    private final Set<String> exactlyOnce = new HashSet<>();
    private SavedSession saved;
    private boolean attached;
    private long detachedMillis;

    StoredSession(StoredSessions owner, long id, SavedSession saved, boolean restored, Reader reader) {
        this.owner = owner;
        this.store = owner.store;
        this.subscriptions = owner.subscriptions;
        this.id = id;
        this.saved = saved;
        this.mqtt = saved.getName().startsWith(StoredSessions.MQTT);
        this.restored = restored;
        this.reader = reader;
        this.queue = new SessionQueue(owner, this, reader);
        this.backlog = new SessionBacklog(owner, this, reader);
        this.atMostOnce = new LinkedHashSet<>(saved.getAtMostOnceList());
        this.detachedMillis = owner.clock.steadyMillis();
    }

    /** Returns the session's items. Changes of its filters are stored. It must not be closed. */
    public SubscriptionFeed feed() {
        return reader;
    }

    /** Adds filters, with each retained message once. */
    void addAll(List<String> filters, CatchUp catchUp) {
        reader.addAll(filters, catchUp);
    }

    /** Gives a session of the HTTP and Java APIs exactly these filters, or else detaches it and throws. */
    void replaceFilters(List<String> filters, CatchUp catchUp) {
        try {
            List<String> present = reader.filters();
            keepUnsaved();
            present.stream().filter(filter -> !filters.contains(filter)).forEach(reader::remove);
            addAll(
                    filters.stream()
                            .filter(filter -> !present.contains(filter))
                            .distinct()
                            .toList(),
                    catchUp);
        } catch (RuntimeException e) {
            detach();
            throw e;
        }
    }

    void append(Delivery item) {
        reader.append(item);
    }

    SavedSession saved() {
        return subscriptions.get(() -> saved);
    }

    /** Sets how long the session lasts while it is detached. A restart of the node begins that time again. */
    public void keepFor(Duration time) {
        subscriptions.run(
                () -> save(saved.toBuilder().setKeepMillis(time.toMillis()).build()));
    }

    /** Notes whether a subscriber uses the session. */
    public void setAway(boolean yes) {
        subscriptions.run(() -> {
            if (yes != (saved.getAwayMillis() != 0)) {
                save(saved.toBuilder()
                        .setAwayMillis(yes ? owner.clock.stamp() : 0)
                        .build());
            }
        });
    }

    /** Needs the lock of the subscriptions. */
    boolean isAway() {
        return saved.getAwayMillis() != 0;
    }

    /** Sets whether a filter has MQTT's QoS 0. Such a filter loses messages rather than make their publisher keep them. */
    public void setAtMostOnce(String filter, boolean yes) {
        subscriptions.run(() -> {
            if (yes ? atMostOnce.add(filter) : atMostOnce.remove(filter)) {
                save(saved.toBuilder()
                        .clearAtMostOnce()
                        .addAllAtMostOnce(atMostOnce)
                        .build());
            }
        });
    }

    /** Sets whether a filter has MQTT's QoS 2. This is not stored, because it matters only while a client is connected. */
    public void setExactlyOnce(String filter, boolean yes) {
        subscriptions.run(() -> {
            var unused = yes ? exactlyOnce.add(filter) : exactlyOnce.remove(filter);
        });
    }

    /** Returns whether the subscriber would rather wait for a message than get it twice. Needs the lock of the subscriptions. */
    boolean avoidsDuplicates() {
        return !exactlyOnce.isEmpty();
    }

    /** Returns whether publishers must keep the durable messages of a filter for the session. Needs the lock of the subscriptions. */
    boolean claims(String filter) {
        return !atMostOnce.contains(filter);
    }

    List<String> claimingFilters() {
        return subscriptions.get(
                () -> reader.bindings.keySet().stream().filter(this::claims).toList());
    }

    /** Queues a gap, once, if an operator has ended an earlier session with this name. */
    public void reportEarlierEnd() {
        subscriptions.run(() -> {
            if (owner.ended.take(saved.getName())) {
                append(owner.unknownGap());
            }
        });
    }

    /** Returns the unread and the unacknowledged items that are only in memory. Needs the lock of the subscriptions. */
    List<Delivery> inMemory() {
        return Stream.concat(reader.queue.kept(), reader.queue.unread())
                .filter(item -> item.storedId() == 0)
                .toList();
    }

    boolean isMqtt() {
        return mqtt;
    }

    /** Returns the name that its subscriber has chosen. */
    String shortName() {
        String name = saved().getName();
        return name.substring(name.indexOf('/') + 1);
    }

    /** Returns whether the disk or a publisher may have items that the subscriber has not read. */
    public boolean hasUnread() {
        return subscriptions.get(
                () -> queue.hasUnread(Long.MAX_VALUE) || !backlog.sources().isEmpty());
    }

    /** Keeps the items that the disk has refused until {@link #releaseUpTo} covers them. This replaces {@link SubscriptionFeed#keepRead}. */
    void keepUnsaved() {
        subscriptions.run(queue.unsaved::keepRead);
    }

    /** Stores the current filters. */
    void filtersChanged() {
        SavedSession.Builder next = saved.toBuilder().clearFilters();
        reader.bindings.forEach((filter, binding) ->
                next.addFiltersBuilder().setText(filter).setWantsRetained(binding.wantsRetained()));
        if (!next.build().equals(saved)) {
            saved = next.build();
            write();
        }
    }

    /** Records whether the disk lacks messages of the session, which the next run would report as a gap. */
    void setIncomplete(boolean yes) {
        save(saved.toBuilder().setIncomplete(yes).build());
    }

    private void save(SavedSession next) {
        if (!next.equals(saved)) {
            saved = next;
            change(database -> SessionTable.put(database, id, next));
        }
    }

    /** Stores the session with its filters. */
    void write() {
        SavedSession current = saved;
        promise(database -> SessionTable.put(database, id, current));
    }

    private synchronized void change(Store.Work work) {
        store.insist(inOrder(work));
    }

    private synchronized void promise(Store.Work work) {
        long number = promised.incrementAndGet();
        store.promise(inOrder(work), () -> synced.compareAndSet(number - 1, number));
    }

    @GuardedBy("this")
    private Store.Work inOrder(Store.Work work) {
        releasing = null; // a later release must not reach the disk before this change
        return database -> {
            if (!discarded) {
                work.run(database);
            }
        };
    }

    /** Returns the key-value pairs that the session's owner has attached to it. */
    public Map<String, ByteString> notes() {
        return Map.copyOf(notes);
    }

    public void put(String key, ByteString value) {
        noted(key, value);
        promise(database -> writeNote(database, key, value));
    }

    public void remove(String key) {
        notes.remove(key);
        promise(database -> SessionTable.deleteNote(database, id, key));
    }

    /** Removes a note whose return after a restart would do no harm, so {@link #awaitSync} does not wait for that. */
    public void removeLazily(String key) {
        notes.remove(key);
        change(database -> SessionTable.deleteNote(database, id, key));
    }

    void noted(String key, ByteString value) {
        notes.put(key, value);
    }

    void writeNote(Database database, String key, ByteString value) throws SQLException {
        if (!discarded) {
            SessionTable.putNote(database, id, key, value);
        }
    }

    /** Deletes the item with a {@link Delivery#storedId}. */
    public synchronized void release(long storedId) {
        if (releasing == null) {
            List<Long> ids = new ArrayList<>();
            change(database -> new QueueTable(database, id).delete(seal(ids)));
            releasing = ids;
        }
        releasing.add(storedId);
        queue.released(storedId);
    }

    /** Returns the ids, and makes later releases begin another list. */
    private synchronized List<Long> seal(List<Long> ids) {
        releasing = null;
        return ids;
    }

    /** Deletes the items up to a {@link Delivery#storedId}. */
    void releaseUpTo(long storedId) {
        subscriptions.run(() -> queue.unsaved.release(storedId));
        change(database -> new QueueTable(database, id).deleteBetween(0, storedId));
        queue.released(storedId);
    }

    /** Makes the stored items that were not released unread again, as after a restart. */
    public void redeliver() {
        subscriptions.run(() -> queue.rewind(0));
    }

    /** Releases the items up to a {@link Delivery#storedId}, and makes the later ones unread again. */
    public void resumeAfter(long storedId) {
        subscriptions.run(() -> {
            queue.unsaved.release(storedId);
            queue.rewindUnsaved();
            releaseUpTo(queue.rewind(storedId));
        });
    }

    /** Returns the {@link Delivery#storedId} up to which items were read, including those that are yet to be stored. */
    public long readId() {
        return subscriptions.get(queue::readId);
    }

    /** Returns whether an item after a {@link SubscriptionFeed#position} was read that cannot be delivered again. */
    public boolean hasReadUnstoredAfter(long position) {
        return subscriptions.get(() -> reader.unstoredPosition > position);
    }

    /** Returns whether a restart would undo the session's creation, or a change of its filters or notes. */
    public boolean needsSync() {
        return synced.get() < promised.get();
    }

    /** Waits until those changes are on the disk, or throws {@link NotStored}. */
    public void awaitSync() {
        long wanted;
        synchronized (this) { // a change is counted before it is queued
            wanted = promised.get();
        }
        if (synced.get() < wanted) {
            store.awaitSync(StoreLimits.FOREVER);
        }
        if (synced.get() < wanted) {
            throw new NotStored(Database.NAME + " has refused a change of this session; restart the node");
        }
    }

    boolean isAttached() {
        return attached;
    }

    /** Returns whether the session has ended, which an operator can cause while it is in use. */
    public boolean isDiscarded() {
        return discarded;
    }

    void attach() {
        if (attached) {
            throw new IllegalStateException("another subscriber is using the session");
        }
        attached = true;
        if (!mqtt) { // the MQTT server also attaches the sessions of absent clients
            setAway(false);
            reportEarlierEnd();
        }
    }

    /** Gives up the session, which goes on collecting messages. */
    public void detach() {
        subscriptions.run(() -> {
            if (discarded) {
                return;
            }
            attached = false;
            setAway(true);
            detachedMillis = owner.clock.steadyMillis();
            reader.onReady(() -> {});
            queue.rewindUnsaved();
            if (queue.plain.isUnacknowledged()) {
                append(owner.unknownGap());
            }
            reader.acknowledge(reader.position());
            queue.rewind(0);
        });
    }

    boolean hasExpired() {
        return !attached && owner.clock.steadyMillis() - detachedMillis >= saved.getKeepMillis();
    }

    /** Ends the session, and deletes all that it holds. */
    public void discard() {
        subscriptions.run(() -> {
            if (!discarded) {
                discarded = true;
                queue.rewind(Long.MAX_VALUE);
                reader.close();
                owner.discarded(this);
            }
        });
    }
}
