package egoist.node.pubsub;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.GapCounts;
import egoist.node.pubsub.store.Database;
import egoist.node.pubsub.store.QueueTable;
import egoist.node.wire.DurableWire.Item;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk queue of unread messages of one persistent subscription ({@link StoredSession}). The first messages of
 * the queue are also cached in memory. A subscriber gets a message from this queue only after the message is on disk,
 * so that the message keeps its id after a crash. Callers must hold the lock of {@link Subscriptions}.
 */
final class SessionQueue {
    private static final int CACHE_BYTES = 128 << 10;

    final UnsavedItems unsaved;
    final PlainItems plain;

    private final StoredSessions owner;
    private final StoredSession session;
    private final Reader reader;

    /** The items after {@link #readId}, up to {@link #cachedId}. */
    private ArrayDeque<Delivery> cache = new ArrayDeque<>();

    private long cacheBytes;
    private long readId;
    private long cachedId;

    /** The items up to this id are stored, or could not be. */
    private long writtenId;

    private long lastId;

    /** The items up to this id are from an earlier run. */
    private long restoredId;

    /** The items up to this id may have reached a subscriber, although it has not acknowledged them. */
    private volatile long sentId;

    private boolean loading;

    /** The id of the last retained message that was read, or 0 once it is released. Releasing needs no lock. */
    private final AtomicLong unreleasedValueId = new AtomicLong();

    /** The size of the items that are being written. */
    private long unwrittenBytes;

    /** Whether a message is gone that was neither stored nor acknowledged. */
    private boolean incomplete;

    private boolean ended;

    SessionQueue(StoredSessions owner, StoredSession session, Reader reader) {
        this.owner = owner;
        this.session = session;
        this.reader = reader;
        this.unsaved = new UnsavedItems(reader.queue);
        this.plain = new PlainItems(owner, this, reader);
    }

    void restore(long id) {
        lastId = id;
        writtenId = id;
        restoredId = id;
        sentId = id;
    }

    void countAsRestored() {
        restoredId = lastId;
    }

    /** Deletes the items of earlier runs. */
    void dropRestored() {
        session.releaseUpTo(restoredId);
        rewind(Math.max(readId, restoredId));
    }

    /** Takes an item that its source does not keep for this session, if it is to be stored. Otherwise it belongs in the reader's own queue. */
    boolean offer(Delivery item) {
        // After a restart, a session must not end with an older retained message than the node has.
        boolean needed = item.entry.isDurable()
                || item.gap() != null
                || item.entry.mark().getWill() != 0
                || (item.publishedRetained() && (!session.isAttached() || mayEndWithOldValue()));
        boolean stored = needed
                && !owner.store.isFailing()
                && !owner.isStalled()
                && (!item.isLogged() || item.bytes() <= owner.space.spareBytes(owner.space.freeBytes()));
        if (stored) {
            write(item, false);
        }
        return stored;
    }

    /** Queues an item for the disk. For {@code claimed}, see {@link Reader#append(Delivery, boolean)}. */
    void write(Delivery item, boolean claimed) {
        Delivery stored = owner.store(session, item, claimed);
        if (cachedId >= lastId && session.isAttached() && cacheBytes < CACHE_BYTES && owner.mayCache()) {
            add(stored);
        }
        lastId = stored.storedId();
        unwrittenBytes += stored.bytes();
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    long readId() {
        return Math.max(readId, unsaved.readId());
    }

    /** Makes the unsaved items that were not acknowledged unread, with a gap for those that are gone. */
    void rewindUnsaved() {
        long forgottenId = unsaved.rewind();
        if (forgottenId != 0 && !session.isDiscarded()) {
            reader.queue.prepend(owner.unknownGap().unsavedAs(forgottenId));
        }
    }

    /** Returns whether a value that is only in memory would wait behind the disk, or a restart would repeat an earlier one. */
    private boolean mayEndWithOldValue() {
        return hasUnread(Long.MAX_VALUE) || unreleasedValueId.get() != 0;
    }

    /** Notes that the deletion of an item has been given to the store. */
    void released(long id) {
        unreleasedValueId.updateAndGet(last -> last <= id ? 0 : last);
    }

    /** Records whether the next run must report a gap. */
    void noteCompleteness() {
        session.setIncomplete(incomplete || plain.mayExist());
    }

    void markIncomplete() {
        incomplete = true;
        noteCompleteness();
    }

    /** Writes items from memory, and yields no further ones, which would overtake them. */
    void end(List<Delivery> items) {
        ended = true;
        owner.store.insist(database -> insert(database, items));
    }

    private void insert(Database database, List<Delivery> items) throws SQLException, IOException {
        IdentityHashMap<ByteString, Long> payloads = new IdentityHashMap<>();
        QueueTable table = new QueueTable(database, session.id);
        for (Delivery item : session.isDiscarded() ? List.<Delivery>of() : items) {
            table.insertAmong(owner.encode(database, item.storedAs(item.placedAfter()), owner.clock.stamp(), payloads));
        }
    }

    private void add(Delivery item) {
        cache.add(item);
        cachedId = item.storedId();
        count(item.bytes());
    }

    private void count(long bytes) {
        cacheBytes += bytes;
        owner.cached(bytes);
    }

    /** Takes the outcome of writing items. Those that have failed are delivered from memory, or fetched again for QoS 2. */
    void written(List<StoredSessions.Row> rows, boolean success) {
        writtenId = rows.get(rows.size() - 1).item().storedId();
        rows.forEach(row -> unwrittenBytes -= row.item().bytes());
        if (!success) {
            rows.stream().map(StoredSessions.Row::item).filter(cache::remove).forEach(item -> count(-item.bytes()));
            keepInMemory(rows.stream().map(this::unwritten).toList());
            if (session.avoidsDuplicates()) {
                session.backlog.dropUnsaved(unsaved.sentId());
            }
        } else if (cache.isEmpty()
                || cache.element().storedId() >= rows.get(0).item().storedId()) {
            reader.signal();
        }
    }

    private Delivery unwritten(StoredSessions.Row row) {
        long id = row.item().storedId();
        if (row.claimed()) {
            return row.item().unsavedAs(id);
        }
        plain.added();
        return row.item().storedAs(-id);
    }

    void keepInMemory(List<Delivery> items) {
        reader.queue.insert(items);
        reader.signal();
        owner.backlogs.changed(session);
    }

    /** Returns whether an unread item has an id of at most {@code id}, or may have. */
    boolean hasUnread(long id) {
        return cache.isEmpty()
                ? cachedId < Math.min(id, lastId)
                : cache.element().storedId() <= id;
    }

    /** Returns the next item, or null if it is not ready. The reader then gets a signal when it is. */
    @Nullable
    Delivery peek() {
        if (ended || (readId < restoredId && owner.holds())) {
            return null;
        }
        Delivery first = cache.peek();
        if (first == null && cachedId < writtenId && !loading && owner.mayCache()) {
            load();
        }
        return first != null && first.storedId() <= writtenId ? first : null;
    }

    void remove() {
        Delivery item = cache.remove();
        readId = item.storedId();
        sentId = Math.max(sentId, readId);
        if (item.publishedRetained()) {
            unreleasedValueId.set(readId);
        }
        count(-item.bytes());
        if (cache.isEmpty()) {
            cache = new ArrayDeque<>(); // a deque never shrinks
        }
    }

    /** Empties the cache, and continues after an id. Returns that id, or a lower one if it is not stored yet. */
    long rewind(long id) {
        cache = new ArrayDeque<>();
        count(-cacheBytes);
        readId = session.isDiscarded() ? lastId : Math.min(id, writtenId);
        cachedId = readId;
        reader.signal();
        return readId;
    }

    /** Empties the cache, and returns the id of the last item read. */
    long dropCache() {
        return rewind(readId);
    }

    private void load() {
        loading = true;
        long after = cachedId;
        List<Delivery> items = new ArrayList<>();
        boolean[] ran = {false};
        owner.store.read(
                database -> ran[0] = owner.mayCache() && read(database, after, items),
                failure -> owner.subscriptions.run(() -> {
                    loading = false;
                    if (cachedId == after && cache.isEmpty()) {
                        loaded(items, ran[0], failure != null);
                    }
                    reader.signal();
                }));
    }

    private boolean read(Database database, long after, List<Delivery> items) throws SQLException, IOException {
        long[] bytes = {0};
        QueueTable table = new QueueTable(database, session.id);
        table.scan(after, stored -> {
            Item item = owner.decode(table, stored);
            Delivery delivery = Items.delivery(item, Items.origin(item)).storedAs(stored.id());
            items.add(delivery);
            bytes[0] += delivery.bytes();
            return bytes[0] < CACHE_BYTES;
        });
        return true;
    }

    private void loaded(List<Delivery> items, boolean ran, boolean failed) {
        items.forEach(this::add);
        if (items.isEmpty() && (ran || failed)) {
            cachedId = Math.max(cachedId, writtenId);
            if (failed) {
                reader.appendUnstored(owner.unknownGap(), 0);
            }
        }
    }

    /**
     * Replaces the oldest messages on the disk by gaps, on the store's thread.
     *
     * @param millis older messages are discarded
     */
    void trim(Database database, long millis) throws SQLException, IOException {
        long read = owner.subscriptions.get(this::dropCache);
        // The reader must get the gaps for unread items, and no gap for those that it has read.
        if (!trim(database, 0, read, millis)) {
            trim(database, read, Long.MAX_VALUE, millis);
        }
    }

    @CanIgnoreReturnValue
    private boolean trim(Database database, long after, long upTo, long millis) throws SQLException, IOException {
        GapCounts counts = new GapCounts();
        // A gap takes the id of its last item, so that acknowledging an earlier one does not release it.
        Map<Item, Long> ids = new HashMap<>();
        long[] freed = {0};
        QueueTable table = new QueueTable(database, session.id);
        table.scan(after, stored -> {
            boolean needless = stored.millis() != null && stored.millis() >= millis;
            if (stored.id() > upTo || needless) {
                return false;
            }
            Item item = owner.decode(table, stored);
            ids.put(counts.add(item, Item.Gap.SLOW_SUBSCRIBER, stored.id() > sentId), stored.id());
            freed[0] += stored.millis() != null ? item.getSerializedSize() : 0;
            return true;
        });
        if (freed[0] > 0) {
            table.deleteBetween(after, Collections.max(ids.values()));
            table.insert(counts.gaps().stream()
                    .map(gap -> new QueueTable.Stored(
                            Objects.requireNonNull(
                                    ids.get(gap.toBuilder().clearNumber().build())),
                            null,
                            gap.toByteString()))
                    .sorted(Comparator.comparingLong(QueueTable.Stored::id))
                    .iterator());
        }
        return freed[0] > 0;
    }
}
