package egoist.protocol.policy;

/** The order in which a local search tries swaps. */
public enum SwapOrder {
    /** Always makes the best of all swaps (steepest descent). */
    STEEPEST,
    /**
     * Divides the peer ids into 32 blocks and cycles through them, making the best swap that brings in a peer from the
     * current block, until no swap helps. Peers that are reached better through another first hop than by a direct
     * link are not candidates. Each swap needs fewer comparisons, which saves time if there are many swaps: for
     * newcomers, and above a few thousand peers. The result is a local optimum of the same quality, but often a
     * different one.
     */
    BLOCK
}
