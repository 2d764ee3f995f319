package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.protocol.PeerConfig;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the announcements of one origin. All members verify and forward them, so an origin that announces without pause would
 * keep the whole overlay busy. An honest peer announces changes at most once in an interval. The limit is twice the rate of
 * this node's own settings, and at least one a second. Later announcements, or the comparison of databases, make up for dropped
 * ones.
 */
final class ArrivalRate {
    private static final double MICROS = 1e6;
    private static final int LEAST_BURST = 10;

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
        this.burst = Math.max(LEAST_BURST, 2 * config.burst());
    }

    /** Whether another announcement of that origin is permitted. If not, its signature is not checked. */
    boolean mayCome(GlobalId origin) {
        TokenBucket bucket = origins.get(origin);
        return bucket == null || bucket.has(1);
    }

    /** Counts an announcement with a valid signature. Forged ones do not reduce the share of their victim. */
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
