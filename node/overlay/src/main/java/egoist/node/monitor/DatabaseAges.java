package egoist.node.monitor;

import egoist.node.view.Announced;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks how old the announcements in a node's link-state database are, for the metric that reports the oldest one. The
 * caller passes in the database periodically, and an announcement's age counts from the first call that included it.
 * This class is thread-safe.
 */
public final class DatabaseAges {
    private Map<String, Seen> seen = Map.of();

    private record Seen(long epoch, long sequence, long atMillis) {}

    /** Records the time of each announcement that is new since the last call. */
    public synchronized void look(List<Announced> database, long nowMillis) {
        Map<String, Seen> now = new HashMap<>();
        for (Announced announced : database) {
            Seen before = seen.get(announced.origin());
            boolean same =
                    before != null && before.epoch == announced.epoch() && before.sequence == announced.sequence();
            now.put(announced.origin(), same ? before : new Seen(announced.epoch(), announced.sequence(), nowMillis));
        }
        seen = now;
    }

    /** Returns the age of the oldest announcement in milliseconds, or 0 if there is none. */
    public synchronized long oldestMillis(long nowMillis) {
        return seen.values().stream()
                .mapToLong(one -> nowMillis - one.atMillis)
                .max()
                .orElse(0);
    }
}
