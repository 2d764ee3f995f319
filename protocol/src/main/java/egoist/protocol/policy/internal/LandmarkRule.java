package egoist.protocol.policy.internal;

/**
 * The parameters of a policy that rates possible neighbours by their distances to a few reference peers, called
 * <em>landmarks</em>, instead of to all peers. The policy {@code bounded-best-response} works this way. The simulator's
 * mode {@code game} recognises such a policy by this interface. It then computes the distances to the landmarks once
 * per round for all peers with the same parameters, instead of once for each peer.
 */
public interface LandmarkRule {
    /** Returns the number of peers whose distances stand for the distances to all peers. */
    int landmarks();

    /** Returns the number of candidates drawn for a decision. */
    int probes();

    /** Returns the share of its cost that a peer must save to swap a link. */
    double epsilon();

    /** Returns the share of its cost that a peer gives up to be another peer's only in-link. */
    double redundancy();
}
