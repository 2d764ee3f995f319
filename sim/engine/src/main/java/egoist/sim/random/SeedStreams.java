package egoist.sim.random;

import egoist.protocol.random.SplitMix64;

/**
 * Derives independent, named random number generators from one seed, so that each part of a simulation has its own.
 * Drawing more numbers in one part then never changes the numbers of another part. Simulations that compare policies
 * use the same seed and names, and so get the same network and the same joins and departures (common random numbers).
 *
 * <p>Each generator's seed is a 64-bit hash of the common seed, the name and an index, so it is the same on every
 * machine and JDK.
 */
public final class SeedStreams {
    private final long seed;

    public SeedStreams(long seed) {
        this.seed = seed;
    }

    /**
     * Returns the random streams of one replication, which is one of the scenario's repetitions with different random
     * numbers.
     */
    public SeedStreams replication(int index) {
        return new SeedStreams(mix(seed, "replication", index));
    }

    /** Returns a new generator for the stream with this name. */
    public SplitMix64 random(String name) {
        return random(name, -1);
    }

    /** Returns a new generator for one of several streams with this name. */
    public SplitMix64 random(String name, long index) {
        return new SplitMix64(seed(name, index));
    }

    /** Returns the seed of a stream, for code that has its own generator or hash function. */
    public long seed(String name, long index) {
        return mix(seed, name, index);
    }

    private static long mix(long seed, String name, long index) {
        long hash = SplitMix64.mix(seed + 0x9E3779B97F4A7C15L);
        for (int i = 0; i < name.length(); i++) {
            hash = SplitMix64.mix(hash * 31 + name.charAt(i));
        }
        return SplitMix64.mix(hash + index * 0xD1342543DE82EF95L);
    }
}
