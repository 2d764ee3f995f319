package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Remembers the nonces of members' recent requests, so that a replayed request is not served twice.
 */
public final class SeenNumbers {
    private static final int MAX_ENTRIES = 100_000;

    private final long keptNanos;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<Numbered, Long> seen = new LinkedHashMap<>();

    private record Numbered(GlobalId from, long number) {}

    /**
     * Creates an empty set.
     *
     * @param kept how long a nonce is remembered, unless the size limit evicts it earlier
     */
    public SeenNumbers(Duration kept, LongSupplier nanoClock) {
        this.keptNanos = kept.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Records a member's nonce and returns whether it is new. */
    public synchronized boolean isNew(GlobalId from, long number) {
        long now = nanoClock.getAsLong();
        Iterator<Long> oldest = seen.values().iterator();
        while (oldest.hasNext() && (now - oldest.next() > keptNanos || seen.size() >= MAX_ENTRIES)) {
            oldest.remove();
        }
        return seen.putIfAbsent(new Numbered(from, number), now) == null;
    }
}
