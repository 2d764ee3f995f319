package egoist.sim.harness;

/**
 * Read-only access to the current links, online peers and network delays of a running simulation. It is needed when a
 * scenario sets {@code messages.repair: false}, so that peers do not fetch broadcast messages that they have missed. A
 * separate, simpler model ({@link egoist.sim.messages.UnrepairedMessages}) then spreads those messages, and reads the
 * overlay through this interface.
 */
public interface RunningLinks {
    /** Returns the peers to which a peer has links, or had when it left. */
    int[] neighbours(int peer);

    boolean isOnline(int peer);

    /** Returns whether a peer is online, is not about to leave, and is not paused. */
    boolean canPublish(int peer);

    /**
     * Returns the time until a packet is handled by its receiver, who may be paused, or {@code Carriage.LOST}.
     *
     * @param resent whether it travels on a connection, which sends it again if it is lost
     */
    long delayMicros(int from, int to, long atMicros, boolean resent);
}
