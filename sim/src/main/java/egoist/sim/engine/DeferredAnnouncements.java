package egoist.sim.engine;

import egoist.protocol.Peer;

/**
 * Queues, for each peer, the announcements that the fast path has stored and forwarded on its behalf but has not yet
 * reported to it.
 *
 * <p><b>Invariant of the fast path:</b> an input may be deferred only if it would not make the peer send a message,
 * start a decision or set a timer before its next input, apart from what the engine does on its behalf. All deferred
 * inputs are delivered, in order, before the peer receives another input or is inspected.
 *
 * <p>{@link Population} enforces the second part, because all access to peers goes through it.
 */
final class DeferredAnnouncements {
    /** Maximum number of deferred announcements per peer. */
    private static final int CAPACITY = 128;

    /** The link-state databases of all peers. They already contain the deferred announcements. */
    private final LinkStateTable table;

    /**
     * For each deferred announcement, its origin (the peer that created it), with {@code CAPACITY} entries per
     * receiving peer. An entry is {@code ~origin} if the receiver had no earlier announcement from that origin.
     */
    private final int[] waiting;

    private final int[] count;

    DeferredAnnouncements(int peers) {
        this.table = new LinkStateTable(peers);
        this.waiting = new int[peers * CAPACITY];
        this.count = new int[peers];
    }

    LinkStateTable table() {
        return table;
    }

    /** Returns whether the peer already has the maximum number of announcements waiting to be delivered to it. */
    boolean full(int id) {
        return count[id] == CAPACITY;
    }

    /**
     * Queues an announcement for later delivery to a peer that already held an earlier announcement from the same
     * announcing peer.
     */
    void add(int id, int origin) {
        waiting[id * CAPACITY + count[id]++] = origin;
    }

    /**
     * Queues an announcement for later delivery to a peer that held no earlier announcement from the same announcing
     * peer.
     */
    void addFirst(int id, int origin) {
        add(id, ~origin);
    }

    /** Delivers a peer's deferred announcements. Must be called before the peer receives an input or is inspected. */
    void flush(int id, Peer peer) {
        int end = id * CAPACITY + count[id];
        count[id] = 0;
        for (int i = id * CAPACITY; i < end; i++) {
            boolean first = waiting[i] < 0;
            peer.note(first ? ~waiting[i] : waiting[i], first);
        }
    }

    /** Discards the deferred announcements of a peer that left. */
    void drop(int id) {
        count[id] = 0;
    }
}
