package egoist.sim.application.propagation;

import egoist.sim.group.Membership;
import egoist.sim.network.Place;
import egoist.sim.network.transfer.Rates;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The upload bandwidths of simulated peers in Mbit/s, as a default value with exceptions for named regions or places.
 * They determine how long a peer takes to transmit a broadcast message.
 *
 * @param mbps bandwidth of peers whose location is not listed
 * @param named bandwidths by region or place; a place takes precedence over its region
 */
public record Uplinks(double mbps, Map<String, Double> named) {
    private static final double KBYTE_PER_MBPS_MICROS = 8_000;

    /**
     * Returns the time that each peer needs to transmit one copy, indexed by id; empty if all uplinks are equal. The
     * rate of a peer's group takes precedence over that of its location.
     */
    long[] copyMicros(double kbytes, int peers, IntFunction<Place> places, Membership groups) {
        long[] micros = new long[named.isEmpty() && groups.isEmpty() ? 0 : peers];
        for (int peer = 0; peer < micros.length; peer++) {
            double own = groups.uplinkMbps(peer);
            micros[peer] = copyMicros(kbytes, Double.isNaN(own) ? at(places.apply(peer)) : own);
        }
        return micros;
    }

    static long copyMicros(double kbytes, double mbps) {
        return Math.round(kbytes * KBYTE_PER_MBPS_MICROS / mbps);
    }

    private double at(Place place) {
        return new Rates(mbps, named).at(place);
    }
}
