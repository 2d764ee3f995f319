package egoist.sim.engine;

import java.util.Arrays;

/**
 * Stores the pending events of one level of the simulator's hierarchical timing wheel ({@link EventQueue}). Time is
 * divided into equal intervals, called <em>buckets</em>, and each bucket has a FIFO list of events, which are encoded
 * as longs.
 *
 * <p>Callers number the buckets consecutively, without wrapping around. This class has only {@value #SIZE} lists, and
 * selects one by the bucket's number modulo {@value #SIZE}. Callers must therefore keep all non-empty buckets within a
 * window of {@value #SIZE} consecutive numbers.
 *
 * <p>Each list is a chain of fixed-size chunks in one shared array, so appending an event allocates nothing once that
 * array is large enough.
 */
final class BucketRing {
    /** Number of buckets in the ring. */
    static final int SIZE = 4096;

    private static final int MASK = SIZE - 1;
    private static final int CHUNK_BITS = 6;
    private static final int CHUNK = 1 << CHUNK_BITS;
    private static final int NONE = -1;
    /** The pool grows by 1/{@code GROWTH_DIVISOR} of its size. Doubling would waste megabytes with thousands of peers. */
    private static final int GROWTH_DIVISOR = 4;
    /** Minimum capacity of the pool, in chunks. */
    private static final int MIN_CHUNKS = 16;

    /** The pool of chunks. Chunk c occupies the indexes from c * CHUNK to (c + 1) * CHUNK - 1. */
    private long[] pool = new long[MIN_CHUNKS * CHUNK];
    /** For each chunk, the next chunk of its bucket's list or of the free list. */
    private int[] following = new int[MIN_CHUNKS];

    private int firstFree = NONE;
    private int chunksFree;
    /** Number of chunks allocated so far, including those on the free list. Higher chunks are untouched. */
    private int chunksUsed;

    private final int[] firstChunk = new int[SIZE];
    /**
     * For each list, the pool index of its next value. A multiple of {@code CHUNK} means that the list needs a new
     * chunk.
     */
    private final int[] end = new int[SIZE];
    /** One bit per list, set if the list is not empty. */
    private final long[] occupied = new long[SIZE / Long.SIZE];

    private long[] drained = new long[CHUNK];

    BucketRing() {
        Arrays.fill(firstChunk, NONE);
    }

    /** Appends {@code value} to the list of {@code bucket}. */
    void append(long bucket, long value) {
        int list = (int) bucket & MASK;
        int at = end[list];
        if ((at & (CHUNK - 1)) == 0) {
            at = extend(list, at);
        }
        pool[at] = value;
        end[list] = at + 1;
    }

    /** Returns the first non-empty bucket from {@code from} (inclusive) to {@code limit} (exclusive), or -1. */
    long next(long from, long limit) {
        for (long bucket = from; bucket < limit; bucket = (bucket | (Long.SIZE - 1)) + 1) {
            long word = occupied[((int) bucket & MASK) >> 6] >>> bucket;
            if (word != 0) {
                return bucket + Long.numberOfTrailingZeros(word);
            }
        }
        return -1;
    }

    /** Moves the values of {@code bucket} to {@link #drained()} and returns their number. */
    int drain(long bucket) {
        int list = (int) bucket & MASK;
        int chunk = firstChunk[list];
        if (chunk == NONE) {
            return 0;
        }
        int last = (end[list] - 1) >> CHUNK_BITS;
        int count = 0;
        while (true) {
            if (count + CHUNK > drained.length) {
                drained = Arrays.copyOf(drained, drained.length * 2);
            }
            int values = chunk == last ? end[list] - (chunk << CHUNK_BITS) : CHUNK;
            System.arraycopy(pool, chunk << CHUNK_BITS, drained, count, values);
            count += values;
            if (chunk == last) {
                break;
            }
            chunk = following[chunk];
        }
        chunksFree += chunksOf(count);
        following[last] = firstFree;
        firstFree = firstChunk[list];
        firstChunk[list] = NONE;
        end[list] = 0;
        occupied[list >> 6] &= ~(1L << list);
        return count;
    }

    private static int chunksOf(int values) {
        return (values + CHUNK - 1) / CHUNK;
    }

    /**
     * Shrinks the array of chunks if most of it is free. This saves memory after the start of a simulation, when the
     * joining peers queue several times as many events as later traffic does.
     */
    void trim() {
        int needed = chunksUsed - chunksFree;
        int chunks = needed + needed / GROWTH_DIVISOR + MIN_CHUNKS;
        if (following.length <= 2 * chunks) {
            return;
        }
        long[] moved = new long[chunks * CHUNK];
        int[] next = new int[chunks];
        int used = 0;
        for (int list = 0; list < SIZE; list++) {
            int chunk = firstChunk[list];
            if (chunk == NONE) {
                continue;
            }
            int last = (end[list] - 1) >> CHUNK_BITS;
            int inLast = end[list] - (last << CHUNK_BITS);
            firstChunk[list] = used;
            while (true) {
                System.arraycopy(pool, chunk << CHUNK_BITS, moved, used << CHUNK_BITS, CHUNK);
                used++;
                if (chunk == last) {
                    break;
                }
                next[used - 1] = used;
                chunk = following[chunk];
            }
            end[list] = ((used - 1) << CHUNK_BITS) + inLast;
        }
        pool = moved;
        following = next;
        chunksUsed = used;
        chunksFree = 0;
        firstFree = NONE;
    }

    /** Returns the values removed by the last {@link #drain}, in insertion order. The next drain overwrites them. */
    long[] drained() {
        return drained;
    }

    /** Returns the memory used by the arrays, in bytes. */
    long bytes() {
        return 8L * (pool.length + drained.length + occupied.length)
                + 4L * (following.length + firstChunk.length + end.length);
    }

    /**
     * Adds a chunk to {@code list}, whose values end at pool index {@code at}, and returns the chunk's first index.
     */
    private int extend(int list, int at) {
        int chunk = allocate();
        if (firstChunk[list] == NONE) {
            firstChunk[list] = chunk;
            occupied[list >> 6] |= 1L << list;
        } else {
            following[(at - 1) >> CHUNK_BITS] = chunk;
        }
        return chunk << CHUNK_BITS;
    }

    private int allocate() {
        if (firstFree != NONE) {
            int chunk = firstFree;
            firstFree = following[chunk];
            chunksFree--;
            return chunk;
        }
        if (chunksUsed == following.length) {
            int chunks = chunksUsed + chunksUsed / GROWTH_DIVISOR;
            following = Arrays.copyOf(following, chunks);
            pool = Arrays.copyOf(pool, chunks * CHUNK);
        }
        return chunksUsed++;
    }
}
