package egoist.sim.engine;

import egoist.protocol.message.Announcement;
import egoist.protocol.overlay.AnnouncementColumns;
import egoist.protocol.overlay.AnnouncementStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The announcements that all peers have of all origins, in place of a reference for each pair.
 *
 * <p>Nearly everybody has one of the last two announcements of an origin, and two bits tell which. So a peer that gets the latest by
 * {@link #advance} is not touched. What others have is in one of a few places for each origin.
 */
final class LinkStateTable {
    private static final int BITS = 4;
    private static final int MASK = (1 << BITS) - 1;
    private static final int PER_LONG = Long.SIZE / BITS;

    /** What stands for no announcement. */
    private static final int NONE = 0;
    /** What stands for one that found no place, as so many others of its origin are in use. */
    private static final int APART = MASK;
    /** What stands for one of the last two. */
    private static final int RECENT = MASK - 1;
    /** Places for older announcements of an origin; the first one's is 1. */
    private static final int PLACES = RECENT - 1;

    private final int peers;
    /** The last two announcements of every origin. */
    private final @Nullable Announcement[] latest;

    private final @Nullable Announcement[] before;
    private final int words;
    /** A row of bits for each origin: the peers that have its latest announcement, and those that have the one before. */
    private final long[] haveLatest;

    private final long[] haveBefore;
    /** For each word of these bits a row: the origins where it is not 0. Mostly it is, and a peer's view is read without them. */
    private final boolean[] behind;
    /** The peers that {@link #advance} gave an announcement of that origin in their present generation. */
    private final long[] renewed;
    /** By how much the latest announcement's digest is greater than that of the one before. */
    private final long[] growth;
    /** The sum of that over all that a peer was given, and how many these were. */
    private final long[] renewedDigest;

    private final long[] renewals;
    private final int longs;
    /** A row for each peer: the place of each origin's announcement. */
    private final long[] rows;
    /** The older announcements in use, those of one origin side by side. */
    private final @Nullable Announcement[] older;
    /** How many peers have each of them. */
    private final int[] holders;
    /** Announcements without a place, by peer and origin; null for peers that never had any. */
    private final @Nullable Announcement[] @Nullable [] apart;

    private final AnnouncementColumns columns;

    LinkStateTable(int peers) {
        this.peers = peers;
        this.columns = new AnnouncementColumns(peers);
        this.latest = new @Nullable Announcement[peers];
        this.before = new @Nullable Announcement[peers];
        this.words = (peers + Long.SIZE - 1) / Long.SIZE;
        this.haveLatest = new long[peers * words];
        this.haveBefore = new long[peers * words];
        this.behind = new boolean[words * peers];
        this.renewed = new long[peers * words];
        this.growth = new long[peers];
        this.renewedDigest = new long[peers];
        this.renewals = new long[peers];
        this.longs = (peers + PER_LONG - 1) / PER_LONG;
        this.rows = new long[Math.multiplyExact(peers, longs)];
        this.older = new @Nullable Announcement[peers * PLACES];
        this.holders = new int[peers * PLACES];
        this.apart = new @Nullable Announcement[peers][];
    }

    /** What that peer has. */
    AnnouncementStore row(int peer) {
        return new Row(this, peer);
    }

    @Nullable
    Announcement latest(int origin) {
        return latest[origin];
    }

    @Nullable
    Announcement before(int origin) {
        return before[origin];
    }

    /** An announcement is sent for the first time. If it is newer than all before it, it is the latest of its origin from now on. */
    void appear(Announcement announcement) {
        int origin = announcement.origin();
        Announcement known = latest[origin];
        if (known != null && !announcement.isNewerThan(known)) {
            return;
        }
        Announcement last = before[origin];
        int first = origin * words;
        for (int word = 0; word < words && last != null; word++) {
            for (long rest = haveBefore[first + word]; rest != 0; rest &= rest - 1) {
                int peer = word * Long.SIZE + Long.numberOfTrailingZeros(rest);
                setPlace(peer, origin, take(origin, last), last);
            }
        }
        System.arraycopy(haveLatest, first, haveBefore, first, words);
        Arrays.fill(haveLatest, first, first + words, 0);
        for (int word = 0; word < words; word++) {
            behind[word * peers + origin] = haveBefore[first + word] != 0;
        }
        before[origin] = known;
        latest[origin] = announcement;
        growth[origin] = known == null ? 0 : announcement.digest() - known.digest();
        if (get(origin, origin) == announcement) {
            put(origin, origin, announcement);
        }
    }

    /** Gives a peer the latest announcement of an origin if it has the one before, or returns false. */
    boolean advance(int peer, int origin) {
        int at = origin * words + (peer >> 6);
        long bit = 1L << peer;
        if ((haveBefore[at] & bit) == 0) {
            return false;
        }
        dropBefore(peer, origin);
        haveLatest[at] |= bit;
        renewed[at] |= bit;
        renewedDigest[peer] += growth[origin];
        renewals[peer]++;
        return true;
    }

    private void dropBefore(int peer, int origin) {
        int at = origin * words + (peer >> 6);
        if (haveBefore[at] == 1L << peer) {
            behind[(peer >> 6) * peers + origin] = false;
        }
        haveBefore[at] &= ~(1L << peer);
    }

    /** Gives a peer the latest announcement of an origin if it has none, or returns false. */
    boolean introduce(int peer, Announcement announcement) {
        int origin = announcement.origin();
        if (place(peer, origin) != NONE) {
            return false;
        }
        put(peer, origin, announcement);
        renewed[origin * words + (peer >> 6)] |= 1L << peer;
        renewedDigest[peer] += announcement.digest();
        renewals[peer]++;
        return true;
    }

    /** Adds to {@code bits} everybody who has none of the last two announcements of that origin. */
    void addStrangers(int origin, long[] bits) {
        for (int word = 0; word < words; word++) {
            bits[word] |= ~(haveLatest[origin * words + word] | haveBefore[origin * words + word]);
        }
    }

    /** Adds to {@code bits} everybody who has the announcement before the latest of that origin. */
    void addHoldersBefore(int origin, long[] bits) {
        for (int word = 0; word < words; word++) {
            bits[word] |= haveBefore[origin * words + word];
        }
    }

    /** The peer is gone. */
    void forget(int peer) {
        for (int origin = 0; origin < peers; origin++) {
            put(peer, origin, null);
        }
        apart[peer] = null;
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
        int place = place(peer, origin);
        if (place == NONE) {
            return null;
        }
        if (place == RECENT) {
            boolean last = !behind[(peer >> 6) * peers + origin]
                    || (haveLatest[origin * words + (peer >> 6)] >>> peer & 1) != 0;
            return last ? latest[origin] : before[origin];
        }
        @Nullable Announcement[] own = place == APART ? apart[peer] : null;
        return own == null ? older[origin * PLACES + place - 1] : own[origin];
    }

    private void put(int peer, int origin, @Nullable Announcement announcement) {
        int at = origin * words + (peer >> 6);
        long bit = 1L << peer;
        dropBefore(peer, origin);
        haveLatest[at] &= ~bit;
        int place = RECENT;
        if (announcement == null) {
            place = NONE;
        } else if (announcement == latest[origin]) {
            haveLatest[at] |= bit;
        } else if (announcement == before[origin]) {
            haveBefore[at] |= bit;
            behind[(peer >> 6) * peers + origin] = true;
        } else {
            place = take(origin, announcement);
        }
        setPlace(peer, origin, place, announcement);
    }

    private void setPlace(int peer, int origin, int place, @Nullable Announcement announcement) {
        int earlier = place(peer, origin);
        rows[peer * longs + origin / PER_LONG] ^= (long) (earlier ^ place) << shift(origin);
        if (earlier != NONE && earlier < RECENT && --holders[origin * PLACES + earlier - 1] == 0) {
            older[origin * PLACES + earlier - 1] = null;
        }
        @Nullable Announcement[] own = apart[peer];
        if (place == APART && own == null) {
            own = new @Nullable Announcement[peers];
            apart[peer] = own;
        }
        if (own != null) {
            own[origin] = place == APART ? announcement : null;
        }
    }

    private int place(int peer, int origin) {
        return (int) (rows[peer * longs + origin / PER_LONG] >>> shift(origin)) & MASK;
    }

    private static int shift(int origin) {
        return origin % PER_LONG * BITS;
    }

    /** Finds the place of an older announcement that one more peer has. */
    private int take(int origin, Announcement announcement) {
        int free = APART;
        int first = origin * PLACES;
        for (int place = 1; place <= PLACES; place++) {
            Announcement other = older[first + place - 1];
            if (other == null) {
                free = Math.min(free, place);
            } else if (other == announcement || isSameTombstone(other, announcement)) {
                holders[first + place - 1]++;
                return place;
            }
        }
        if (free != APART) {
            older[first + free - 1] = announcement;
            holders[first + free - 1] = 1;
        }
        return free;
    }

    /** Each peer that forgets an origin makes a tombstone of its own. */
    private static boolean isSameTombstone(Announcement other, Announcement put) {
        return put.departed() && other.departed() && put.epoch() == other.epoch() && put.sequence() == other.sequence();
    }

    /** The store of one peer. */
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
