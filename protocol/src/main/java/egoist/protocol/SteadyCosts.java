package egoist.protocol;

import egoist.protocol.metric.SmoothedCosts;
import egoist.protocol.metric.Smoothing;

/**
 * Holds each link's cost until its moving average has moved by more than the noise (a dead band). The average changes
 * with every ping, so two links of nearly equal value keep trading places, and a policy would swap them forever. With
 * constant input, every policy comes to rest where it would on a network without noise.
 */
final class SteadyCosts {
    /** The band is at least this fraction of the cost, because long paths vary more than the median link does. */
    private static final int LEAST_DIVISOR = 100;

    private final PingNoise noise;
    private final SmoothedCosts held = new SmoothedCosts();

    SteadyCosts(PingNoise noise) {
        this.noise = noise;
    }

    /** Returns the held {@link Smoothing} state of a link that has a moving average. */
    int state(int id) {
        return held.get(id);
    }

    /**
     * Follows a new state of a link's moving average.
     *
     * @param first whether the link had no average before
     */
    void follow(int id, int state, boolean first, int ids) {
        int cost = Smoothing.value(state);
        int moved = Math.abs(cost - Smoothing.value(held.get(id)));
        if (first || (moved > cost / LEAST_DIVISOR && moved > noise.level())) {
            held.set(id, state, ids);
        }
    }
}
