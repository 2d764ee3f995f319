package egoist.node.stream.relay;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Shares a limited number of circuits among the nodes that ask for them. One node may take all. At the limit, idle circuits
 * give way first. Then a node that has fewer than its share gets a permit from the node that has the most.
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

    /** Grants a permit, unless the limit is reached and the node has its share. */
    boolean take(K entry, Permit permit, int limit) {
        Permit revoked = null;
        synchronized (this) {
            if (taken() >= limit) {
                revoked = removeIdle(permit.usedNanos);
                revoked = revoked != null
                        ? revoked
                        : removeSurplus(taken.getOrDefault(entry, Set.of()).size() + 1);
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

    /** Removes the longest unused permit of the node that has the most, if it has more than that many. */
    @GuardedBy("this")
    private @Nullable Permit removeSurplus(int share) {
        Set<Permit> most =
                taken.values().stream().max(Comparator.comparingInt(Set::size)).orElse(Set.of());
        if (most.size() <= share) {
            return null;
        }
        Permit oldest = most.stream()
                .min((a, b) -> Long.signum(a.usedNanos - b.usedNanos))
                .orElseThrow();
        most.remove(oldest);
        return oldest;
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
