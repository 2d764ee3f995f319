package egoist.sim.input;

/**
 * Says how to interpret a number that identifies a simulated peer in a user's file or setting. The number can be the
 * peer's own id, or it can identify the measured host on which the simulator has placed the peer.
 */
public enum NumberMeaning {
    /** The numbers identify measured hosts if they fit the network's data, and otherwise peers. */
    AUTO,
    /**
     * The numbers identify measured hosts: by name if the hosts' names are numbers, and otherwise by matrix row,
     * counted from 0.
     */
    NODES,
    /** The numbers are ids of peers. Each random seed may place a peer on a different host. */
    PEERS
}
