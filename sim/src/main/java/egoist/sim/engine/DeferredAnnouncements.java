package egoist.sim.engine;

import egoist.protocol.Peer;

/**
 * Remembers, for each simulated peer, the link-state announcements about which the peer still has to be notified. To
 * save time, the simulator stores and forwards most announcements on a peer's behalf, without calling the peer
 * ({@link FastPathFlooding}).
 *
 * <p>This shortcut is correct only under two conditions:
 *
 * <ol>
 *   <li>A notification may be deferred only if it would not make the peer send another message, choose links or set a
 *       timer before the peer's next input.
 *   <li>All deferred notifications are delivered, in order, before the peer receives another input or is inspected.
 *       {@link Population} enforces this condition, because all access to peers goes through it.
 * </ol>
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
