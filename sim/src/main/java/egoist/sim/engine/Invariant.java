package egoist.sim.engine;

import egoist.protocol.annotation.Internal;

/**
 * A condition that must hold after every event of a simulation. Tests register it with {@link Simulator#check}.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Invariant {
    /**
     * Checks the condition after an event.
     *
     * @param peer the event's target: a peer, possibly offline, or {@link Simulator#MAX_PEERS} for the roster
     * @throws AssertionError if the condition is violated
     */
    void check(Simulator simulator, int peer);
}
