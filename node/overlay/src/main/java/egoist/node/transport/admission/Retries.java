package egoist.node.transport.admission;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import egoist.node.transport.member.KnownNode;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Decides when to repeat a message to a node that has not confirmed it, such as a revocation list or a request for a
 * new certificate. The pause between two attempts grows, separately for each node. Not thread-safe.
 */
final class Retries {
    private final Backoff pauseNanos;
    private final Map<GlobalId, Attempt> latest = new HashMap<>();

    /** The last attempt for a node. {@code issuedMicros} is the timestamp of the record that the node had then. */
    private record Attempt(long issuedMicros, long sentNanos, long pauseNanos, int number) {}

    Retries(Backoff pauseNanos) {
        this.pauseNanos = pauseNanos;
    }

    /** Counts an attempt if one is due, and returns its number, which starts at 0. */
    OptionalInt attempt(KnownNode node, long nowNanos) {
        Attempt last = latest.get(node.id());
        // A node with a new record may have restarted, so its pause starts again.
        long pause = last == null || last.issuedMicros != node.issuedMicros() ? pauseNanos.first() : last.pauseNanos;
        if (last != null && nowNanos - last.sentNanos < pause) {
            return OptionalInt.empty();
        }
        int number = last == null ? 0 : last.number + 1;
        latest.put(node.id(), new Attempt(node.issuedMicros(), nowNanos, pauseNanos.after(pause), number));
        return OptionalInt.of(number);
    }

    void forget(GlobalId id) {
        latest.remove(id);
    }

    void clear() {
        latest.clear();
    }
}
