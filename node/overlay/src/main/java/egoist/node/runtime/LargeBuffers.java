package egoist.node.runtime;

/**
 * Computes how many of a node's connections may use large I/O buffers at the same time, given the size of the Java
 * heap. Large buffers make a transfer much faster, but giving them to every connection could exhaust the heap.
 */
public final class LargeBuffers {
    private static final int MIN_PERMITS = 16;

    /** The heap for each permit, of which the buffers of both directions take a seventh. */
    private static final long HEAP_BYTES = 2560 * 1024;

    private LargeBuffers() {}

    /** Returns the number of permits in each direction. A paused transfer keeps its permit, so there must be many. */
    public static int permits(long heapBytes) {
        return (int) Math.max(MIN_PERMITS, Math.min(Integer.MAX_VALUE, heapBytes / HEAP_BYTES));
    }
}
