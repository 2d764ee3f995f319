package egoist.protocol.partialview;

/**
 * Loads an array into the CPU cache by reading from it. A large simulation does this for many peers just before it
 * handles their events, so that the cache misses overlap.
 */
final class Prefetch {
    private static final int LONGS_PER_LINE = 8;

    private Prefetch() {}

    /** Reads each cache line of an array, and returns a meaningless number. */
    static long of(long[] array) {
        long read = 0;
        for (int i = 0; i < array.length; i += LONGS_PER_LINE) {
            read += array[i];
        }
        return read;
    }
}
