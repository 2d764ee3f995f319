package egoist.sim.network;

import egoist.protocol.random.SplitMix64;

/**
 * Produces pseudo-random numbers by hashing a seed together with a few integers, such as the ids of two peers. Unlike a
 * random number generator, it has no state. A simulated network can therefore compute a pair's random properties on
 * demand and in any order, and always gets the same result.
 */
public final class PairHash {
    private PairHash() {}

    /** Returns a random value for an ordered pair of peers, so the two directions have independent values. */
    public static long of(long seed, int from, int to) {
        return SplitMix64.mix(seed + (((long) from << 32) | to) * 0x9E3779B97F4A7C15L);
    }

    /** Returns a random value for an unordered pair of peers, so both directions have the same value. */
    public static long ofBoth(long seed, int a, int b) {
        return of(seed, Math.min(a, b), Math.max(a, b));
    }

    /** Derives a new random value by hashing an earlier random value together with a number. */
    public static long then(long hash, long number) {
        return SplitMix64.mix(hash + number * 0xD1342543DE82EF95L + 0x9E3779B97F4A7C15L);
    }

    /** Converts a hash to a uniform number in [0, 1) with 53 bits. */
    public static double unit(long hash) {
        return (hash >>> 11) * 0x1.0p-53;
    }
}
