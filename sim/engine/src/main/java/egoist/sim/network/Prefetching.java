package egoist.sim.network;

/**
 * Implemented by simulated networks that can load the data of several peers into the CPU cache before their delays are
 * computed. With very many peers, that data does not fit into the cache, and loading it in one batch lets the cache
 * misses overlap.
 */
public interface Prefetching {
    /** See {@link LinkCosts#prefetch}. */
    int prefetch(int from, int[] others, int count);
}
