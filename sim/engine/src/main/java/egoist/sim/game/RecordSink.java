package egoist.sim.game;

/**
 * Receives the custom measurements that a user's neighbour selection policy records during a simulation in mode
 * {@code game} ({@link WiringGame}), in which peers choose their links in turn. Each measurement is a
 * named number, together with the peer that recorded it and the simulated time. Calls never overlap, so an
 * implementation needs no locking.
 */
@FunctionalInterface
public interface RecordSink {
    RecordSink NONE = (peer, atMicros, name, value) -> {};

    /** @param atMicros the time of the turn, or that at which a timer was due */
    void recorded(int peer, long atMicros, String name, double value);
}
