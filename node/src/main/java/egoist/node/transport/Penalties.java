package egoist.node.transport;

import egoist.node.identity.GlobalId;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Penalty points of nodes for invalid input. They fade over ten minutes and survive reconnecting. A node with too many is shut
 * out.
 */
final class Penalties {
    /** A node with more points than this is refused for {@link #SHUT_OUT_NANOS}. */
    private static final double LIMIT = 100;

    private static final double FADE_NANOS = 600e9;
    private static final long SHUT_OUT_NANOS = 300_000_000_000L;
    private static final int MAX_NODES = 8192;

    private final ConcurrentHashMap<GlobalId, Score> penalties = new ConcurrentHashMap<>();

    private final LongSupplier nanoClock;

    private record Score(double lost, long atNanos, long shutUntilNanos) {}

    Penalties(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Adds points to a node. True if that shuts it out. */
    boolean penalise(GlobalId id, int points) {
        if (penalties.size() > MAX_NODES) {
            penalties.clear();
        }
        long now = nanoClock.getAsLong();
        Score score = penalties.merge(id, new Score(points, now, now), (old, added) -> {
            double left = Math.max(0, old.lost * (1 - (now - old.atNanos) / FADE_NANOS));
            double lost = left + added.lost;
            return new Score(lost, now, lost > LIMIT ? now + SHUT_OUT_NANOS : old.shutUntilNanos);
        });
        return score.shutUntilNanos - now > 0;
    }

    /** The present points of a node; 0 for one that behaved. */
    double lost(GlobalId id) {
        Score score = penalties.get(id);
        return score == null ? 0 : Math.max(0, score.lost * (1 - (nanoClock.getAsLong() - score.atNanos) / FADE_NANOS));
    }

    boolean isShutOut(GlobalId id) {
        Score score = penalties.get(id);
        return score != null && score.shutUntilNanos - nanoClock.getAsLong() > 0;
    }
}
