package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.stream.rule.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides in which order a new connection tries the destinations of a forwarded port that has fallbacks, such as
 * {@code db1:5432 or db2:5432}. Each destination is a service on a member of the overlay. The configured order applies,
 * except that a destination comes last if its member is known to be down or has recently timed out. This saves most
 * clients the wait for a timeout.
 *
 * <p>A destination that refuses a connection keeps its place, because a refusal costs only one round trip. A service
 * that has restarted is therefore used again at once.
 */
final class Fallbacks {
    /** How long a connection waits for a member's answer before it tries the next member. */
    static final long TIMEOUT_MILLIS = 5000;

    /** How long a member that did not answer is tried last. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final List<Target> targets;
    private final Predicate<Target> failed;
    private final LongSupplier nanos;

    @GuardedBy("this")
    private final Map<Target, Long> pausedSince = new HashMap<>();

    /**
     * Creates the state of one forward.
     *
     * @param failed tests whether the failure detector has declared a service's member failed
     */
    Fallbacks(List<Target> targets, Predicate<Target> failed, LongSupplier nanos) {
        this.targets = List.copyOf(targets);
        this.failed = failed;
        this.nanos = nanos;
    }

    /** Returns the services in the order in which a new connection tries them. */
    synchronized List<Target> order() {
        if (targets.size() == 1) {
            return targets;
        }
        List<Target> first = new ArrayList<>();
        List<Target> last = new ArrayList<>();
        for (Target target : targets) {
            (failed.test(target) || isPaused(target) ? last : first).add(target);
        }
        first.addAll(last);
        return first;
    }

    /** Renews a pause that has ended, so that only one connection finds out whether the member is back. */
    @GuardedBy("this")
    private boolean isPaused(Target target) {
        Long since = pausedSince.get(target);
        long now = nanos.getAsLong();
        if (since != null && now - since >= PAUSE_NANOS) {
            pausedSince.put(target, now);
            return false;
        }
        return since != null;
    }

    /** Records that a service's member did not answer. */
    synchronized void silent(Target target) {
        pausedSince.put(target, nanos.getAsLong());
    }

    /** Records that a service's member answered, whether it accepted the stream or not. */
    synchronized void answered(Target target) {
        pausedSince.remove(target);
    }
}
