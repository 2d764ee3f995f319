package egoist.sim.application;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.WiringPolicy;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes how peers route traffic over the overlay at the end of a simulation, and which peer opened each link.
 * Measurements of the overlay's graph use this to follow the paths that the peers would really take.
 *
 * @param algebra how link costs combine along a path
 * @param mostRelays the maximum number of intermediate peers on a route
 * @param wirings the links that each peer opened; empty if each link was opened by the peer that it starts at
 * @param views the overlay as each peer believes it to be, if some peers lie; otherwise null
 * @param pulls whether a link carries data to the peer that chose it
 */
public record Routing(
        PathAlgebra algebra,
        int mostRelays,
        Wiring[] wirings,
        @Nullable IntFunction<Overlay> views,
        boolean pulls) {
    /** Honest peers with one-way links that take the paths with the least sum of costs. */
    static final Routing SHORTEST =
            new Routing(PathAlgebra.ADDITIVE, WiringPolicy.ANY_RELAYS, new Wiring[0], null, false);

    /** Returns whether a route may have any number of relays. */
    public boolean allowsAnyPath() {
        return mostRelays == WiringPolicy.ANY_RELAYS;
    }

    /** Returns whether the overlay's link from {@code peer} to {@code target} was opened by {@code peer}. */
    public boolean opened(int peer, int target) {
        return wirings.length == 0 || wirings[peer].contains(target);
    }
}
