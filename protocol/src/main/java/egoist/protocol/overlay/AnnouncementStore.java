package egoist.protocol.overlay;

import egoist.protocol.message.Announcement;
import org.jspecify.annotations.Nullable;

/**
 * Where a {@link LinkStateDatabase} keeps one announcement of each origin. Drivers of many peers may keep an announcement once for
 * all of them.
 */
public interface AnnouncementStore {
    /** Number of ids there is room for. */
    int ids();

    /** Makes room for that many ids, or gives back the room above them, of which none is in use. A store may have more room. */
    void resize(int ids);

    /** The announcement kept for an origin below {@link #ids}, or null. */
    @Nullable
    Announcement get(int origin);

    /** Keeps an announcement for an origin below {@link #ids}, or none. */
    void put(int origin, @Nullable Announcement announcement);

    /** Whether the announcement of an origin below {@link #ids} has that epoch and sequence number. */
    default boolean has(int origin, long epoch, long sequence) {
        Announcement known = get(origin);
        return known != null && known.epoch() == epoch && known.sequence() == sequence;
    }

    /** All announcements; valid until this store changes or another one of its driver is used. */
    default AnnouncementColumns columns() {
        return new AnnouncementColumns(ids()).read(this);
    }

    /** Whether a driver has put the newest announcement of that origin here itself in this generation. */
    default boolean renewed(int origin) {
        return false;
    }

    /** A new generation begins. */
    default void endGeneration() {}

    /** How often a driver has done so. */
    default long renewals() {
        return 0;
    }

    /** By how much the sum of all {@link Announcement#digest} has grown by that. */
    default long renewedDigest() {
        return 0;
    }
}
