package egoist.sim.harness;

import egoist.protocol.Timer;
import egoist.protocol.metric.PathAlgebra;
import egoist.sim.network.NetworkInstance;

/**
 * The simulator's model of the physical network below the overlay, and of the hosts on which the peers run. It gives
 * the delay and bandwidth between any two peers, the probability of loss, and the CPU load of each host.
 *
 * <p>Every method must be a pure function of its arguments, so that its result does not depend on the order in which
 * the simulator handles events.
 */
public interface Underlay {
    /**
     * Returns the delay of a message sent at {@code atMicros}, or {@link PathAlgebra#NO_LINK} if it cannot be
     * delivered.
     */
    int oneWayMicros(int from, int to, long atMicros);

    /** Returns whether {@link #oneWayMicros} is the same at all times. */
    default boolean steady() {
        return false;
    }

    /** Returns the probability that a message is lost, from 0 to 1. */
    default double lossProbability() {
        return 0;
    }

    /** Returns the available bandwidth in kbit/s, or {@link PathAlgebra#NO_LINK}. */
    default int bandwidthKbps(int from, int to, long atMicros) {
        return PathAlgebra.NO_LINK;
    }

    /** Returns the load of a peer's host, in thousandths. */
    default int loadThousandths(int peer, long atMicros) {
        return 0;
    }

    /**
     * Returns when a timer that is due at {@code dueMicros} actually fires: at that time, later, or never
     * ({@link Long#MAX_VALUE}).
     */
    default long wakeMicros(int peer, Timer timer, long dueMicros) {
        return dueMicros;
    }

    /** Returns the underlay for the network generated from one seed. */
    static Underlay of(NetworkInstance network) {
        return new Underlay() {
            @Override
            public int oneWayMicros(int from, int to, long atMicros) {
                return network.oneWayMicros(from, to, atMicros);
            }

            @Override
            public boolean steady() {
                return network.steady();
            }

            @Override
            public double lossProbability() {
                return network.lossProbability();
            }

            @Override
            public int bandwidthKbps(int from, int to, long atMicros) {
                return network.bandwidthKbps(from, to, atMicros);
            }

            @Override
            public int loadThousandths(int peer, long atMicros) {
                return network.loadThousandths(peer, atMicros);
            }
        };
    }
}
