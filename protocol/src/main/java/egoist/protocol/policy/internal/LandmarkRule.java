package egoist.protocol.policy.internal;

/**
 * A policy that judges candidates by their distances to a few landmarks. A game computes those distances once in each
 * epoch for all peers whose rules are equal, instead of once for each decision.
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
