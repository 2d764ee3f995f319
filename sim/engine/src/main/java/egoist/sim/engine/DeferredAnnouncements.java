package egoist.sim.engine;

import egoist.protocol.fullview.Peer;

/**
 * Remembers which link-state announcements each simulated peer has not been told about yet. To save time, the simulator
 * handles most announcements without running the receiving peer's code: it updates the peer's link-state database and
 * forwards the announcement itself ({@link FastPathFlooding}). The peer is notified later.
 *
 * <p>The simulation's results stay the same only under two conditions:
 *
 * <ol>
 *   <li>The peer would not have reacted to the announcement, apart from storing and forwarding it. Sending another
 *       message, choosing links and setting a timer all count as reactions.
 *   <li>The peer gets all its pending notifications, in order, before it handles any other input and before other code
 *       reads its state. {@link Population} ensures this, because all access to peers goes through it.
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
