package egoist.node.stream.relay;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the number of relayed connections. One requesting node may use at most a quarter of the limit.
 *
 * @param <K> identifies a requesting node
 */
final class RelayPermits<K> {
    private static final int SHARE = 4;

    @GuardedBy("this")
    private final Map<K, Integer> taken = new HashMap<>();

    @GuardedBy("this")
    private int all;

    /** Takes a permit. Returns false if the total limit or the requesting node's share is reached. */
    synchronized boolean take(K entry, int limit) {
        int own = taken.getOrDefault(entry, 0);
        if (all >= limit || own >= Math.max(1, limit / SHARE)) {
            return false;
        }
        taken.put(entry, own + 1);
        all++;
        return true;
    }

    synchronized void release(K entry) {
        taken.computeIfPresent(entry, (key, own) -> own == 1 ? null : own - 1);
        all--;
    }

    synchronized int taken() {
        return all;
    }
}
