package egoist.sim.engine;

import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.AnnouncementColumns;
import egoist.protocol.overlay.AnnouncementStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Stores the link-state databases of all simulated peers in one compact table. Each peer keeps one announcement from
 * every other peer, so separate databases would need n * n references for n peers. This table needs less than a byte
 * per database entry.
 *
 * <p>The table exploits that nearly all databases hold one of the same two announcements from a given peer: its newest,
 * or the one before. These two are stored once, each with a bit set of the databases that hold it. {@link #advance} can
 * therefore move a database to the newest announcement by changing bits, without loading any object of the simulated
 * peer. Older announcements are rare, and are stored separately (see {@link #rows}).
 */
final class LinkStateTable {
    private static final int BITS = 4;
    private static final int MASK = (1 << BITS) - 1;
    private static final int PER_LONG = Long.SIZE / BITS;

    /** The four-bit code that means that a peer holds no announcement from a given announcing peer. */
    private static final int NONE = 0;
    /**
     * The four-bit code that means that a peer's announcement is stored in {@link #overflow}, because the shared
     * storage for the announcing peer's older announcements was full.
     */
    private static final int OVERFLOW = MASK;
    /** The four-bit code that means that a peer holds one of the announcing peer's last two announcements. */
    private static final int RECENT = MASK - 1;
    /**
     * The number of older announcements per announcing peer that the shared table can store. The four-bit codes that
     * refer to them start at 1.
     */
    private static final int OLDER_SLOTS = RECENT - 1;

    private final int peers;
    /** For each announcing peer, its latest announcement and the one before that. */
    private final @Nullable Announcement[] latest;

    private final @Nullable Announcement[] previous;
    private final int words;
    /**
     * Two bit sets for each announcing peer: the peers that hold its latest announcement, and those that hold the one
     * before that.
     */
    private final long[] haveLatest;

    private final long[] havePrevious;
    /**
     * For each group of 64 peers and each announcing peer, whether any peer of the group holds the announcement before
     * the latest (see {@link #havePrevious}). This is rarely so, which lets a peer's database be scanned without
     * loading the bit sets.
     */
    private final boolean[] behind;
    /**
     * One bit set per origin (announcing peer): the peers for which the fast path has stored an announcement of that
     * origin in the peer's current generation. Generations are the periods by which a peer's database ages and expires
     * announcements.
     */
    private final long[] renewed;
    /**
     * For each origin (announcing peer), the hash of its latest announcement minus that of the previous one. This is
     * the change in the digest (summary hash) of a database that replaces the previous announcement by the latest.
     */
    private final long[] digestDelta;
    /**
     * For each peer, the total change of its database's digest (summary hash) caused by the announcements that the
     * fast path stored for it, and the number of those announcements.
     */
    private final long[] renewedDigest;

    private final long[] renewals;
    private final int longs;
    /**
     * One row per peer, with a four-bit code for each origin (announcing peer). The code says which announcement of
     * that origin the peer holds: none, one of the two newest, one in the shared array {@link #older}, or one in the
     * peer's own array in {@link #overflow}.
     */
    private final long[] rows;
    /**
     * The stored announcements that are older than their announcing peer's last two, with {@code OLDER_SLOTS} entries
     * per announcing peer.
     */
    private final @Nullable Announcement[] older;
    /** For each stored older announcement, the number of peers that still hold it. */
    private final int[] holders;
    /**
     * The older announcements that did not fit into the shared storage, indexed by holding peer and announcing peer. A
     * peer's array is null until it is needed.
     */
    private final @Nullable Announcement[] @Nullable [] overflow;

    private final AnnouncementColumns columns;

    LinkStateTable(int peers) {
        this.peers = peers;
        this.columns = new AnnouncementColumns(peers);
        this.latest = new @Nullable Announcement[peers];
        this.previous = new @Nullable Announcement[peers];
        this.words = (peers + Long.SIZE - 1) / Long.SIZE;
        this.haveLatest = new long[peers * words];
        this.havePrevious = new long[peers * words];
        this.behind = new boolean[words * peers];
        this.renewed = new long[peers * words];
        this.digestDelta = new long[peers];
        this.renewedDigest = new long[peers];
        this.renewals = new long[peers];
        this.longs = (peers + PER_LONG - 1) / PER_LONG;
        this.rows = new long[Math.multiplyExact(peers, longs)];
        this.older = new @Nullable Announcement[peers * OLDER_SLOTS];
        this.holders = new int[peers * OLDER_SLOTS];
        this.overflow = new @Nullable Announcement[peers][];
    }

    /** Returns a view of one peer's announcements. */
    AnnouncementStore row(int peer) {
        return new Row(this, peer);
    }

    @Nullable
    Announcement latest(int origin) {
        return latest[origin];
    }

    @Nullable
    Announcement previous(int origin) {
        return previous[origin];
    }

    /**
     * Registers an announcement when it starts to be flooded. If no newer announcement of the same origin is known,
     * this one is stored as the origin's latest.
     */
    void appear(Announcement announcement) {
        int origin = announcement.origin();
        Announcement known = latest[origin];
        if (known != null && !announcement.isNewerThan(known)) {
            return;
        }
        Announcement last = previous[origin];
        int first = origin * words;
        for (int word = 0; word < words && last != null; word++) {
            for (long rest = havePrevious[first + word]; rest != 0; rest &= rest - 1) {
                int peer = word * Long.SIZE + Long.numberOfTrailingZeros(rest);
                setCode(peer, origin, acquireSlot(origin, last), last);
            }
        }
        System.arraycopy(haveLatest, first, havePrevious, first, words);
        Arrays.fill(haveLatest, first, first + words, 0);
        for (int word = 0; word < words; word++) {
            behind[word * peers + origin] = havePrevious[first + word] != 0;
        }
        previous[origin] = known;
        latest[origin] = announcement;
        digestDelta[origin] = known == null ? 0 : announcement.digest() - known.digest();
        if (get(origin, origin) == announcement) {
            put(origin, origin, announcement);
        }
    }

    /**
     * Stores the latest announcement of {@code origin} in a peer's database if that database currently holds
     * the previous announcement of {@code origin}. Otherwise changes nothing and returns false.
     */
    boolean advance(int peer, int origin) {
        int at = origin * words + (peer >> 6);
        long bit = 1L << peer;
        if ((havePrevious[at] & bit) == 0) {
            return false;
        }
        dropPrevious(peer, origin);
        haveLatest[at] |= bit;
        renewed[at] |= bit;
        renewedDigest[peer] += digestDelta[origin];
        renewals[peer]++;
        return true;
    }

    private void dropPrevious(int peer, int origin) {
        int at = origin * words + (peer >> 6);
        if (havePrevious[at] == 1L << peer) {
            behind[(peer >> 6) * peers + origin] = false;
        }
        havePrevious[at] &= ~(1L << peer);
    }

    /**
     * Stores an announcing peer's latest announcement in another peer's database if that database holds none from
     * the announcing peer; otherwise returns false.
     */
    boolean introduce(int peer, Announcement announcement) {
        int origin = announcement.origin();
        if (code(peer, origin) != NONE) {
            return false;
        }
        put(peer, origin, announcement);
        renewed[origin * words + (peer >> 6)] |= 1L << peer;
        renewedDigest[peer] += announcement.digest();
        renewals[peer]++;
        return true;
    }

    /** Sets in {@code bits} the peers that hold neither of the origin's last two announcements. */
    void addPeersWithoutRecent(int origin, long[] bits) {
        for (int word = 0; word < words; word++) {
            bits[word] |= ~(haveLatest[origin * words + word] | havePrevious[origin * words + word]);
        }
    }

    /** Sets in {@code bits} the peers that hold the origin's previous announcement. */
    void addHoldersOfPrevious(int origin, long[] bits) {
        for (int word = 0; word < words; word++) {
            bits[word] |= havePrevious[origin * words + word];
        }
    }

    /** Clears the database of a peer that left. */
    void forget(int peer) {
        for (int origin = 0; origin < peers; origin++) {
            put(peer, origin, null);
        }
        overflow[peer] = null;
        endGeneration(peer);
        renewedDigest[peer] = 0;
        renewals[peer] = 0;
    }

    private void endGeneration(int peer) {
        long others = ~(1L << peer);
        for (int at = peer >> 6; at < renewed.length; at += words) {
            renewed[at] &= others;
        }
    }

    private @Nullable Announcement get(int peer, int origin) {
        int code = code(peer, origin);
        if (code == NONE) {
            return null;
        }
        if (code == RECENT) {
            boolean last = !behind[(peer >> 6) * peers + origin]
                    || (haveLatest[origin * words + (peer >> 6)] >>> peer & 1) != 0;
            return last ? latest[origin] : previous[origin];
        }
        @Nullable Announcement[] own = code == OVERFLOW ? overflow[peer] : null;
        return own == null ? older[origin * OLDER_SLOTS + code - 1] : own[origin];
    }

    private void put(int peer, int origin, @Nullable Announcement announcement) {
        int at = origin * words + (peer >> 6);
        long bit = 1L << peer;
        dropPrevious(peer, origin);
        haveLatest[at] &= ~bit;
        int code = RECENT;
        if (announcement == null) {
            code = NONE;
        } else if (announcement == latest[origin]) {
            haveLatest[at] |= bit;
        } else if (announcement == previous[origin]) {
            havePrevious[at] |= bit;
            behind[(peer >> 6) * peers + origin] = true;
        } else {
            code = acquireSlot(origin, announcement);
        }
        setCode(peer, origin, code, announcement);
    }

    private void setCode(int peer, int origin, int code, @Nullable Announcement announcement) {
        int earlier = code(peer, origin);
        rows[peer * longs + origin / PER_LONG] ^= (long) (earlier ^ code) << shift(origin);
        if (earlier != NONE && earlier < RECENT && --holders[origin * OLDER_SLOTS + earlier - 1] == 0) {
            older[origin * OLDER_SLOTS + earlier - 1] = null;
        }
        @Nullable Announcement[] own = overflow[peer];
        if (code == OVERFLOW && own == null) {
            own = new @Nullable Announcement[peers];
            overflow[peer] = own;
        }
        if (own != null) {
            own[origin] = code == OVERFLOW ? announcement : null;
        }
    }

    private int code(int peer, int origin) {
        return (int) (rows[peer * longs + origin / PER_LONG] >>> shift(origin)) & MASK;
    }

    private static int shift(int origin) {
        return origin % PER_LONG * BITS;
    }

    /**
     * Records that one more peer holds an announcement that is older than its origin's last two. Allocates a slot for
     * the announcement if necessary, and returns the four-bit code that refers to it.
     */
    private int acquireSlot(int origin, Announcement announcement) {
        int free = OVERFLOW;
        int first = origin * OLDER_SLOTS;
        for (int code = 1; code <= OLDER_SLOTS; code++) {
            Announcement other = older[first + code - 1];
            if (other == null) {
                free = Math.min(free, code);
            } else if (other == announcement || isSameTombstone(other, announcement)) {
                holders[first + code - 1]++;
                return code;
            }
        }
        if (free != OVERFLOW) {
            older[first + free - 1] = announcement;
            holders[first + free - 1] = 1;
        }
        return free;
    }

    /**
     * Returns whether two announcements are equal tombstones, which are the records kept for departed or expired
     * peers. They are compared by value, because each peer that expires an origin creates its own tombstone object.
     */
    private static boolean isSameTombstone(Announcement other, Announcement put) {
        return put.departed() && other.departed() && put.epoch() == other.epoch() && put.sequence() == other.sequence();
    }

    /** One peer's view of the table. */
    static final class Row implements AnnouncementStore {
        private final LinkStateTable table;
        private final int peer;

        private Row(LinkStateTable table, int peer) {
            this.table = table;
            this.peer = peer;
        }

        @Override
        public int ids() {
            return table.peers;
        }

        @Override
        public void resize(int ids) {
            if (ids > table.peers) {
                throw new IllegalArgumentException(ids + " ids in a table of " + table.peers);
            }
        }

        @Override
        public @Nullable Announcement get(int origin) {
            return table.get(peer, origin);
        }

        @Override
        public void put(int origin, @Nullable Announcement announcement) {
            table.put(peer, origin, announcement);
        }

        @Override
        public boolean has(int origin, long epoch, long sequence) {
            Announcement known = get(origin);
            table.columns.put(origin, known);
            return known != null && table.columns.epoch(origin) == epoch && table.columns.sequence(origin) == sequence;
        }

        @Override
        public AnnouncementColumns columns() {
            return table.columns.read(this);
        }

        @Override
        public boolean renewed(int origin) {
            return (table.renewed[origin * table.words + (peer >> 6)] >>> peer & 1) != 0;
        }

        @Override
        public void endGeneration() {
            table.endGeneration(peer);
        }

        @Override
        public long renewals() {
            return table.renewals[peer];
        }

        @Override
        public long renewedDigest() {
            return table.renewedDigest[peer];
        }
    }
}
