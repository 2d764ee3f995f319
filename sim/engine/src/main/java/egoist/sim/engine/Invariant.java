package egoist.sim.engine;

/**
 * A condition that must hold after every event of a simulation, such as a limit on the number of a peer's links. A test
 * registers the condition with {@link Simulator#check}. The simulator then calls it after each event, so the test fails
 * at the first event that violates the condition.
 */
@FunctionalInterface
public interface Invariant {
    /**
     * Checks the condition after an event.
     *
     * @param peer the event's target: a peer, possibly offline, or {@link Simulator#MAX_PEERS} for the bootstrap server
     * @throws AssertionError if the condition is violated
     */
    void check(Simulator simulator, int peer);
}
