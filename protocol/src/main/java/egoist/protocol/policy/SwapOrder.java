package egoist.protocol.policy;

/**
 * Selects how the local search of {@link BestResponse} picks its next step. Each step, called a <em>swap</em>, replaces
 * one of a peer's links with a link to another peer. The search can compare all possible new neighbours for each swap,
 * or only those in one range of peer ids at a time, which is faster if many swaps are needed.
 */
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
