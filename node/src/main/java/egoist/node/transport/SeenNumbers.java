package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** The numbers that members' requests had lately, so that a repeated one is not served twice. */
public final class SeenNumbers {
    private static final int MOST = 100_000;

    private final long keptNanos;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<Numbered, Long> seen = new LinkedHashMap<>();

    private record Numbered(GlobalId from, long number) {}

    /** @param kept how long a number is remembered, unless very many come */
    public SeenNumbers(Duration kept, LongSupplier nanoClock) {
        this.keptNanos = kept.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Records that number. Returns whether it is new. */
    public synchronized boolean isNew(GlobalId from, long number) {
        long now = nanoClock.getAsLong();
        Iterator<Long> oldest = seen.values().iterator();
        while (oldest.hasNext() && (now - oldest.next() > keptNanos || seen.size() >= MOST)) {
            oldest.remove();
        }
        return seen.putIfAbsent(new Numbered(from, number), now) == null;
    }
}
