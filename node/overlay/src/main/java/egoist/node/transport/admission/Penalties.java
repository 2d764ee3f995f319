package egoist.node.transport.admission;

import egoist.node.identity.GlobalId;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Counts penalty points for nodes that send invalid input, and bans a node for five minutes if it has too many. The
 * points fade over ten minutes. Reconnecting does not reset them.
 */
public final class Penalties {
    /** A node with more points than this is banned for {@link #BAN_NANOS}. */
    private static final double LIMIT = 100;

    private static final double FADE_NANOS = 600e9;
    private static final long BAN_NANOS = 300_000_000_000L;
    private static final int MAX_NODES = 8192;

    private final ConcurrentHashMap<GlobalId, Score> penalties = new ConcurrentHashMap<>();

    private final LongSupplier nanoClock;

    private record Score(double lost, long atNanos, long bannedUntilNanos) {}

    public Penalties(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Adds penalty points to a node. Returns true if the node is now banned. */
    public boolean penalise(GlobalId id, int points) {
        if (penalties.size() > MAX_NODES) {
            penalties.clear();
        }
        long now = nanoClock.getAsLong();
        Score score = penalties.merge(id, new Score(points, now, now), (old, added) -> {
            double left = Math.max(0, old.lost * (1 - (now - old.atNanos) / FADE_NANOS));
            double lost = left + added.lost;
            return new Score(lost, now, lost > LIMIT ? now + BAN_NANOS : old.bannedUntilNanos);
        });
        return score.bannedUntilNanos - now > 0;
    }

    /** Returns a node's current penalty points, or 0 if it has none. */
    public double lost(GlobalId id) {
        Score score = penalties.get(id);
        return score == null ? 0 : Math.max(0, score.lost * (1 - (nanoClock.getAsLong() - score.atNanos) / FADE_NANOS));
    }

    public boolean isBanned(GlobalId id) {
        Score score = penalties.get(id);
        return score != null && score.bannedUntilNanos - nanoClock.getAsLong() > 0;
    }
}
