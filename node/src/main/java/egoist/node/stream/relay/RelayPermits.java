package egoist.node.stream.relay;

import java.util.HashMap;
import java.util.Map;

/**
 * Places for relayed circuits: so many in all, and a quarter of them for one entry.
 *
 * @param <K> an entry
 */
final class RelayPermits<K> {
    private static final int SHARE = 4;

    private final Map<K, Integer> taken = new HashMap<>();
    private int all;

    /** @param most in all */
    synchronized boolean take(K entry, int most) {
        int own = taken.getOrDefault(entry, 0);
        if (all >= most || own >= Math.max(1, most / SHARE)) {
            return false;
        }
        taken.put(entry, own + 1);
        all++;
        return true;
    }

    synchronized void giveBack(K entry) {
        taken.computeIfPresent(entry, (key, own) -> own == 1 ? null : own - 1);
        all--;
    }

    synchronized int taken() {
        return all;
    }
}
