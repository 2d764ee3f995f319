package egoist.sim.network.synthetic;

import egoist.protocol.parameter.RefusalException;

/** Limits the number of peers in a generated network. */
public final class PeerLimit {
    /** The limit can be high because generated networks store no delay for each pair of peers. */
    public static final int MAX_PEERS = 1_000_000;

    private PeerLimit() {}

    /** Throws an exception if a generated network is asked to place more than {@link #MAX_PEERS} peers. */
    public static void requireRoom(int peers) {
        if (peers > MAX_PEERS) {
            throw new RefusalException("a network has at most " + MAX_PEERS + " peers, not " + peers);
        }
    }
}
