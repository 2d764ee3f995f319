package egoist.sim.history;

/**
 * Receives the named numbers that the peers' neighbour selection policies report during a simulation for later
 * analysis. Calls are never concurrent, and their timestamps never decrease.
 */
public interface RecordListener {
    RecordListener NONE = new RecordListener() {};

    default void recorded(int peer, long atMicros, String name, double value) {}

    /** Reports a departure or a crash, with which the peer's values end. */
    default void left(int peer, long atMicros) {}
}
