package egoist.sim.engine;

/**
 * Gives a simulated {@linkplain egoist.sim.application.Application application}, such as a broadcast, what it needs to
 * send messages over the overlay: which peers are online, which links each peer has, and how long a message takes or
 * whether it is lost.
 *
 * <p>Links and delays may change over time, so the caller passes the time that it asks about. The same arguments always
 * give the same result, whatever the order of the calls.
 */
public interface Carriage {
    /** Returned in place of a delay if the message is lost. */
    long LOST = SimulatedNetwork.LOST;

    /** Returns the number of peer ids. */
    int peers();

    /** Returns the earliest time that may be passed to the other methods. */
    long nowMicros();

    /** Returns the peers that {@code peer} has links to at the given time; empty if it is offline. */
    int[] neighbours(int peer, long atMicros);

    /** Returns the delay of a message sent at the given time, or {@link #LOST}. */
    long delayMicros(int from, int to, long atMicros);

    /** Returns whether a peer is online at the given time. */
    default boolean isOnline(int peer, long atMicros) {
        return true;
    }
}
