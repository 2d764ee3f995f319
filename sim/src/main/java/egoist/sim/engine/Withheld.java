package egoist.sim.engine;

import egoist.protocol.Peer;

/**
 * News that peers are still to note, and the law of the quick engine: an input may be withheld from a peer if the peer would send
 * nothing, decide nothing and arm nothing because of it before its next input. All that is withheld is handed over, in order,
 * before the peer's next input or anybody's look at it.
 *
 * <p>{@link Population} keeps the law, as no one gets at a peer but through it.
 */
final class Withheld {
    /** News that wait for a peer at most. */
    private static final int ROOM = 128;

    /** What all peers have, with what waits for them. */
    private final LinkStateTable table;

    /** The origins of the announcements that a peer is to note; the complement for the first one of an origin. */
    private final int[] waiting;

    private final int[] count;

    Withheld(int peers) {
        this.table = new LinkStateTable(peers);
        this.waiting = new int[peers * ROOM];
        this.count = new int[peers];
    }

    LinkStateTable table() {
        return table;
    }

    /** Whether no more can wait for that peer. */
    boolean full(int id) {
        return count[id] == ROOM;
    }

    /** The peer is to note the announcement of that origin. */
    void add(int id, int origin) {
        waiting[id * ROOM + count[id]++] = origin;
    }

    /** The same where the peer had none of that origin. */
    void addFirst(int id, int origin) {
        add(id, ~origin);
    }

    /** Hands over what waits for a peer that is about to have an input, or to be looked at. */
    void handOver(int id, Peer peer) {
        int end = id * ROOM + count[id];
        count[id] = 0;
        for (int i = id * ROOM; i < end; i++) {
            boolean first = waiting[i] < 0;
            peer.note(first ? ~waiting[i] : waiting[i], first);
        }
    }

    /** The peer is gone. */
    void drop(int id) {
        count[id] = 0;
    }
}
