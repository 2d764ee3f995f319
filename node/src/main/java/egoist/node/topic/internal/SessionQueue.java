package egoist.node.topic.internal;

import egoist.node.topic.internal.DurableWire.Item;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The unread items of a {@link StoredSession} on the disk, of which the first are also in memory. An item can be read only
 * when it is stored, so that it keeps its id after a crash. Guarded by the lock of {@link Subscriptions}.
 */
final class SessionQueue {
    private static final int CACHE_BYTES = 128 << 10;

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
    private boolean loading;

    SessionQueue(StoredSessions owner, StoredSession session, Reader reader) {
        this.owner = owner;
        this.session = session;
        this.reader = reader;
    }

    void restore(long id) {
        lastId = id;
        writtenId = id;
    }

    /** Takes an item if it is to be stored. Otherwise it belongs in the reader's own queue. */
    boolean offer(Delivery item) {
        Delivery stored = owner.store(session, item);
        if (stored == null) {
            return false;
        }
        if (cachedId >= lastId && session.isAttached() && cacheBytes < CACHE_BYTES && owner.mayCache()) {
            add(stored);
        }
        lastId = stored.storedId();
        return true;
    }

    long readId() {
        return readId;
    }

    long lastIdOfAll() {
        return owner.lastId();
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

    /** Takes the outcome of writing an item. One that has failed is delivered from memory. */
    void written(Delivery item, boolean success) {
        writtenId = item.storedId();
        if (!success) {
            session.setIncomplete(true);
            if (cache.remove(item)) {
                count(-item.bytes());
            }
            reader.appendUnstored(item.storedAs(0), item.storedId());
        }
        if (cache.isEmpty() || cache.element().storedId() == writtenId) {
            reader.signal();
        }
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
        Delivery first = cache.peek();
        if (first == null && cachedId < writtenId && !loading && owner.mayCache()) {
            load();
        }
        return first != null && first.storedId() <= writtenId ? first : null;
    }

    void remove() {
        Delivery item = cache.remove();
        readId = item.storedId();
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
        new QueueTable(database, session.id).scan(after, stored -> {
            Item item = Item.parseFrom(stored.item());
            Delivery delivery =
                    Items.delivery(item, Items.origin(item), owner.clock).storedAs(stored.id());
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
     * @param bytes how much to free at least
     * @param millis older messages are discarded in any case
     * @return whether any was discarded
     */
    boolean trim(Database database, long bytes, long millis) throws SQLException, IOException {
        long read = owner.subscriptions.get(this::dropCache);
        // The reader must get the gaps for unread items, and no gap for those that it has read.
        return trim(database, 0, read, bytes, millis) || trim(database, read, Long.MAX_VALUE, bytes, millis);
    }

    private boolean trim(Database database, long after, long upTo, long bytes, long millis)
            throws SQLException, IOException {
        GapCounts counts = new GapCounts();
        // A gap takes the id of its last item, so that acknowledging an earlier one does not release it.
        Map<Item, Long> ids = new HashMap<>();
        long[] freed = {0};
        QueueTable table = new QueueTable(database, session.id);
        table.scan(after, stored -> {
            boolean needless = freed[0] >= bytes && stored.millis() != null && stored.millis() >= millis;
            if (stored.id() > upTo || needless) {
                return false;
            }
            Item item = Item.parseFrom(stored.item());
            ids.put(counts.add(item, Item.Gap.SLOW_SUBSCRIBER), stored.id());
            freed[0] += item.getGap() == Item.Gap.NONE ? item.getSerializedSize() : 0;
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
