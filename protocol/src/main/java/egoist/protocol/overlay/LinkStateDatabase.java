package egoist.protocol.overlay;

import egoist.protocol.message.Announcement;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The newest announcement of every origin. An announcement is newer if its (epoch, sequence) is greater. An
 * older one is never accepted, not even after its origin was forgotten.
 *
 * <p>The papers do not say how departed peers are removed. Here an origin without a new announcement for two full generations is
 * forgotten. A tombstone keeps its (epoch, sequence) for two more generations, so that a late copy cannot bring it back. An
 * origin that announces its departure is forgotten in the same way, so its tombstone outlives all copies of its earlier
 * announcements.
 */
public final class LinkStateDatabase {
    /** The result of offering an announcement. */
    public enum Verdict {
        /** It was accepted, as the first one of an unknown or departed origin. */
        FIRST,
        /** It was accepted, and replaces an older one. */
        NEWER,
        /** The database has it already. */
        DUPLICATE,
        /** The database has a newer one. */
        STALE
    }

    /** When the array grows, it grows by one part in so many. The references are most of a peer's memory. */
    private static final int SPARE = 16;

    private final AnnouncementStore newest;
    /** One bit per origin that announced itself in this generation; as long as {@link #newest}. */
    private long[] heard;
    /** Origins without an announcement in the generation before, of those known when it ended. */
    private IdSet silentBefore = new IdSet();
    /** Origins whose tombstone was made here, because they stopped announcing themselves. */
    private final IdSet forgotten = new IdSet();

    private int live;
    private long digest;

    /** @param ids number of peer ids to make room for at first; the database grows when needed */
    public LinkStateDatabase(int ids) {
        this(new AnnouncementArray(ids));
    }

    /** An empty database that keeps its announcements in that store, which is empty too. */
    public LinkStateDatabase(AnnouncementStore store) {
        newest = store;
        heard = new long[words(store.ids())];
    }

    private static int words(int ids) {
        return (ids + Long.SIZE - 1) / Long.SIZE;
    }

    private void resize(int ids) {
        newest.resize(ids);
        heard = Arrays.copyOf(heard, words(newest.ids()));
    }

    /** Accepts an announcement if it is the newest of its origin. */
    public Verdict offer(Announcement announcement) {
        int origin = announcement.origin();
        if (origin >= newest.ids()) {
            resize(origin + 1 + origin / SPARE);
        }
        Announcement known = newest.get(origin);
        if (known == announcement) {
            return Verdict.DUPLICATE;
        }
        if (known != null && !announcement.isNewerThan(known)) {
            return known.isNewerThan(announcement) ? Verdict.STALE : Verdict.DUPLICATE;
        }
        newest.put(origin, announcement);
        forgotten.clear(origin);
        heard[origin >> 6] |= 1L << origin;
        Announcement replaced = known == null || known.departed() ? null : known;
        if (replaced != null) {
            live--;
            digest -= replaced.digest();
        }
        if (!announcement.departed()) {
            live++;
            digest += announcement.digest();
        }
        return replaced != null ? Verdict.NEWER : Verdict.FIRST;
    }

    /** The newest announcement of an origin, its tombstone, or null. */
    public @Nullable Announcement newest(int origin) {
        return origin >= 0 && origin < newest.ids() ? newest.get(origin) : null;
    }

    /** Whether that origin was forgotten. Its tombstone was made here and must not be sent to others. */
    public boolean forgotten(int origin) {
        return forgotten.get(origin);
    }

    /** The newest announcement of an origin that has neither departed nor been forgotten, or null. */
    public @Nullable Announcement live(int origin) {
        Announcement announcement = newest(origin);
        return announcement == null || announcement.departed() ? null : announcement;
    }

    /** Whether the newest announcement of an origin has that epoch and sequence number. */
    public boolean has(int origin, long epoch, long sequence) {
        return origin >= 0 && origin < newest.ids() && newest.has(origin, epoch, sequence);
    }

    /** The announcements for those who read them all at once; they must not be kept. */
    public AnnouncementColumns columns() {
        return newest.columns();
    }

    /** Whether that origin leaves soon. */
    public boolean draining(int origin) {
        Announcement announcement = newest(origin);
        return announcement != null && announcement.draining();
    }

    /** One more than the greatest id this database has room for. */
    public int ids() {
        return newest.ids();
    }

    /** Announcements that a driver put into the store itself and sent on. */
    public long renewals() {
        return newest.renewals();
    }

    /** One of the {@link #renewals} was of an origin that the store had nothing of. */
    public void countIntroduced() {
        live++;
    }

    /** Number of live origins. */
    public int size() {
        return live;
    }

    /** Equal for equal sets of live announcements, and practically never for different ones. */
    public long digest() {
        return digest + newest.renewedDigest();
    }

    /** Announcements of all live origins, in order of id. */
    public Announcement[] all() {
        Announcement[] all = new Announcement[live];
        int count = 0;
        for (int origin = 0; count < live; origin++) {
            Announcement announcement = newest.get(origin);
            if (announcement != null && !announcement.departed()) {
                all[count++] = announcement;
            }
        }
        return all;
    }

    /**
     * Begins a new generation: forgets origins without an announcement in the last two.
     *
     * @param self never forgotten
     * @return ids of the origins forgotten
     */
    public int[] age(int self) {
        int[] lost = new int[newest.ids()];
        int count = 0;
        IdSet silent = new IdSet();
        for (int origin = 0; origin < newest.ids(); origin++) {
            Announcement announcement = newest.get(origin);
            if (announcement == null) {
                continue;
            }
            if (origin == self || heardLately(origin)) {
                if (!heard(origin)) {
                    silent.set(origin);
                }
            } else if (forgotten.get(origin)) {
                newest.put(origin, null);
                forgotten.clear(origin);
            } else if (announcement.departed()) {
                forgotten.set(origin);
            } else {
                newest.put(origin, Announcement.departure(origin, announcement.epoch(), announcement.sequence()));
                live--;
                forgotten.set(origin);
                digest -= announcement.digest();
                lost[count++] = origin;
            }
        }
        silent.trim();
        silentBefore = silent;
        Arrays.fill(heard, 0);
        newest.endGeneration();
        return Arrays.copyOf(lost, count);
    }

    /** Frees the memory behind the greatest id in use. */
    public void trim() {
        int used = newest.ids();
        while (used > 0 && newest.get(used - 1) == null) {
            used--;
        }
        if (used < newest.ids()) {
            resize(used);
        }
        forgotten.trim();
    }

    private boolean heard(int origin) {
        return (heard[origin >> 6] >>> origin & 1) != 0 || newest.renewed(origin);
    }

    private boolean heardLately(int origin) {
        return heard(origin) || !silentBefore.get(origin);
    }
}
