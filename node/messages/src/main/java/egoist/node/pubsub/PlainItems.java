package egoist.node.pubsub;

import java.util.List;

/**
 * Protects the unread messages of a persistent subscription, which is one that survives restarts of the node. Messages
 * that were published as durable are on disk anyway. This class handles the other messages, which wait only in memory,
 * and saves them to disk when the node shuts down normally.
 *
 * <p>A crash loses these messages. This class therefore keeps a flag on disk while any of them may be waiting, so that
 * the subscriber can be told of a possible loss after the restart. Callers must hold the lock of {@link Subscriptions}.
 */
final class PlainItems {
    /** The disk learns only after this long that none is left, so that steady traffic causes no writes. */
    private static final int QUIET_SECONDS = 60;

    private final StoredSessions owner;
    private final SessionQueue queue;
    private final Reader reader;
    private int heldSeconds;

    PlainItems(StoredSessions owner, SessionQueue queue, Reader reader) {
        this.owner = owner;
        this.queue = queue;
        this.reader = reader;
    }

    boolean mayExist() {
        return heldSeconds > 0;
    }

    /** Returns a copy of an item with a place of its own among the stored ones, at which it can be saved. */
    Delivery place(Delivery item) {
        Delivery copy = item.storedAs(0);
        copy.placeAfter(owner.nextId());
        added();
        return copy;
    }

    /** Notes that an item waits in memory because it could not be written. */
    void added() {
        holdFor(QUIET_SECONDS);
    }

    private void holdFor(int seconds) {
        boolean existed = mayExist();
        heldSeconds = seconds;
        if (mayExist() != existed) {
            queue.noteCompleteness();
        }
    }

    /** Must be called once a second. */
    void poll() {
        if (mayExist()) {
            holdFor(reader.holdsItems() ? QUIET_SECONDS : heldSeconds - 1);
        }
    }

    /** Returns whether a non-durable item was sent but not acknowledged. Sending it after a restart could repeat it. */
    boolean isUnacknowledged() {
        return reader.queue.kept().anyMatch(item -> item.storedId() == 0 && !item.isUnsaved());
    }

    /**
     * Writes the unread non-durable items at the end of a run if they fit into {@code freeBytes}, and returns the space
     * that they take. Durable messages are among them only if their filters have QoS 0, which gets less space.
     */
    long save(long freeBytes) {
        List<Delivery> items = reader.takePlain();
        long bytes = items.stream().mapToLong(Delivery::bytes).sum();
        long room = items.stream().anyMatch(Delivery::isLogged) ? owner.space.spareBytes(freeBytes) : freeBytes;
        boolean fits = bytes <= room && items.stream().allMatch(item -> item.placedAfter() > 0);
        if (!items.isEmpty()) {
            queue.end(fits ? items : List.of());
        }
        holdFor((fits || items.isEmpty()) && !isUnacknowledged() ? 0 : QUIET_SECONDS);
        return fits ? bytes : 0;
    }
}
