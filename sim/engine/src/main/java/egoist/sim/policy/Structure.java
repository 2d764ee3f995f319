package egoist.sim.policy;

/**
 * The layout of a structured overlay, such as Chord's ring of keys, with the algorithm by which each peer derives its
 * links from that layout. All peers of a simulation share one instance, so implementations must be thread-safe.
 */
interface Structure {
    /** Adds the deciding peer's neighbours. */
    void pick(Picks picks);
}
