package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.stream.tcp.ServiceShare;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Shares a relay's limited number of connections among the nodes that want to use the relay. A node that holds n
 * connections gets another one only if the relay has more than n / 8 free connections. One node can therefore take at
 * most about eight ninths of the limit. If this rule would refuse a request, the relay tries to make room by closing an
 * idle connection of any node. It never closes a connection that is in use.
 *
 * @param <K> identifies a requesting node
 */
final class RelayPermits<K> {
    /** The silence that shows a circuit to carry no stream. One with a stream has a keep-alive every 5 s. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(8);

    @GuardedBy("this")
    private final Map<K, Set<Permit>> taken = new HashMap<>();

    /** The right to one circuit. */
    static final class Permit {
        private final Runnable revoke;

        /** When the circuit last carried something. */
        volatile long usedNanos;

        /** The number of directions whose data wait to be passed on. Such a circuit is silent, but not idle. */
        final AtomicInteger waiting = new AtomicInteger();

        /**
         * Creates a permit that is not granted yet.
         *
         * @param revoke closes the circuit
         */
        Permit(Runnable revoke, long nowNanos) {
            this.revoke = revoke;
            this.usedNanos = nowNanos;
        }
    }

    /** Grants a permit, unless the node has its share and no circuit is idle. */
    boolean take(K entry, Permit permit, int limit) {
        Permit revoked = null;
        synchronized (this) {
            if (taken.getOrDefault(entry, Set.of()).size() >= ServiceShare.PER_FREE_PLACE * (limit - taken())) {
                revoked = removeIdle(permit.usedNanos);
                if (revoked == null) {
                    return false;
                }
            }
            taken.computeIfAbsent(entry, key -> new LinkedHashSet<>()).add(permit);
        }
        if (revoked != null) {
            revoked.revoke.run();
        }
        return true;
    }

    @GuardedBy("this")
    private @Nullable Permit removeIdle(long nowNanos) {
        for (Set<Permit> own : taken.values()) {
            for (Permit permit : own) {
                if (nowNanos - permit.usedNanos > IDLE_NANOS && permit.waiting.get() == 0) {
                    own.remove(permit);
                    return permit;
                }
            }
        }
        return null;
    }

    synchronized void release(K entry, Permit permit) {
        taken.computeIfPresent(entry, (key, own) -> {
            own.remove(permit);
            return own.isEmpty() ? null : own;
        });
    }

    synchronized int taken() {
        return taken.values().stream().mapToInt(Set::size).sum();
    }
}
