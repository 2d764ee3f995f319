package egoist.node.transport.peer;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.TokenBucket;
import egoist.node.runtime.WallClock;
import egoist.protocol.PeerConfig;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits how often this node accepts a link-state announcement from any one node. Every member verifies and forwards
 * each announcement, so a node that announced continuously could overload the whole overlay. The limit is twice the
 * rate at which this node itself may announce, and at least one per second. A dropped announcement is made up for by a
 * later one, or when neighbours synchronise their link-state databases.
 */
final class ArrivalRate {
    private static final double MICROS = 1e6;
    private static final int MIN_BURST = 10;

    private final WallClock clock;
    private final double perSecond;
    private final int burst;
    private final boolean unlimited;
    private final Map<GlobalId, TokenBucket> origins = new ConcurrentHashMap<>();

    ArrivalRate(PeerConfig.Announcing config, WallClock clock) {
        this.clock = clock;
        long interval = config.when() == PeerConfig.Announce.PERIODIC ? config.periodMicros() : config.intervalMicros();
        this.unlimited = interval == 0;
        this.perSecond = Math.max(1, unlimited ? 1 : 2 * MICROS / interval);
        this.burst = Math.max(MIN_BURST, 2 * config.burst());
    }

    /** Returns whether the origin is within its rate limit. If not, the caller skips the signature check. */
    boolean mayCome(GlobalId origin) {
        TokenBucket bucket = origins.get(origin);
        return bucket == null || bucket.has(1);
    }

    /**
     * Counts an announcement with a valid signature. Forged announcements are not counted, so they cannot use up their
     * victim's allowance.
     */
    void came(GlobalId origin) {
        if (!unlimited) {
            origins.computeIfAbsent(origin, id -> new TokenBucket(perSecond, burst, clock::nanos))
                    .tryTake(1);
        }
    }

    void forget(GlobalId origin) {
        origins.remove(origin);
    }
}
