package egoist.node.stream.tcp;

import egoist.node.runtime.LargeBuffers;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Divides a node's heap among its forwarded TCP connections. Every connection gets a fixed amount for its buffers, so
 * the heap's size limits the number of connections. That amount suffices even if the connection is stalled in both
 * directions, and includes a send window of 32 KiB for unacknowledged data. A limited number of connections may also
 * use large buffers for bulk transfers.
 *
 * <p>A send window can borrow memory to grow by about as much as its connection sends in a second. The total that all
 * windows borrow must fit into two budgets. The first is the unused heap, up to half of the whole heap. The second is a
 * fixed 112 MiB, and protects kernel memory: when a receiving application stops reading, a whole window of data fills
 * the socket buffers of the machines along the route.
 *
 * <p>A connection whose receiver has stopped reading cannot give memory back. So that a few such connections cannot use
 * up a budget, two thirds of each budget are divided into small portions, and a connection may borrow only one portion.
 *
 * <p>When a node has more than half of its maximum number of connections, it sends data in pieces of at most 4 KiB,
 * which keeps the buffers of TLS small.
 */
public final class StreamMemory {
    /** Size of a bulk stream's read buffer: seven frames, whose TLS records the JDK writes in one system call (at most 128 KiB). */
    static final int LARGE_BUFFER = 7 * FrameType.MAX_BODY;

    /** Size of the read buffer on a crowded node, which has more than half as many circuits as fit into its heap. */
    public static final int SHORT_BUFFER = 4 * 1024;

    /** The window that a stream has even if no memory is left to borrow: two frames. */
    static final long OWN_WINDOW = 32 * 1024;

    /** The window that a stream has beyond the budget for the kernel's buffers, if its route is direct or the heap has room. */
    static final long SMALL_WINDOW = 128 * 1024;

    private static final long MIB = 1 << 20;

    /**
     * The budget for what this node's windows may leave in the kernels' buffers. It is the same for any heap, and lets
     * a single window grow to about 19 MiB.
     */
    private static final long KERNEL_BYTES = 112 * MIB;

    /**
     * The heap reserved for each connection: its frame, TLS and read buffers when it is stalled in both directions.
     */
    private static final long CIRCUIT_BYTES = 128 * 1024;
    /**
     * The heap reserved for the rest of the node, for relayed connections and for the large buffers of bulk transfers.
     */
    private static final long RESERVED_BYTES = 48 * MIB;

    private static final long MIN_REPLAY_BYTES = 4 * MIB;

    /** The number of equal slices of the budget. Two thirds of the budget are lent only as one slice to a stream. */
    private static final int SLICES = 128;

    /** A slice takes at most one part in this many of the free memory, so that later streams find some too. */
    private static final int LAST_SLICES = 8;

    /**
     * The number of calls of {@link #maintain} without a bulk stream after which spare buffers are dropped; about a
     * minute.
     */
    private static final int SPARE_TICKS = 240;

    private final long heapBytes;
    private final Deque<byte[]> spare = new ArrayDeque<>();
    private long replayLimit;
    long replayBytes;
    private int bulkStreams;
    private int ticksWithoutBulk;
    private volatile boolean crowded;

    public StreamMemory(long heapBytes) {
        this.heapBytes = heapBytes;
        maintain(0);
    }

    private long availableBytes() {
        return heapBytes - Math.min(RESERVED_BYTES, heapBytes / 2);
    }

    /**
     * Returns the number of streams that fit into the heap even if all of them are blocked with full buffers. Needs no
     * lock.
     */
    public int capacity() {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, (availableBytes() - MIN_REPLAY_BYTES) / CIRCUIT_BYTES));
    }

    /** Adapts the memory budget for retransmission data to the number of connections, and drops unused buffers. */
    public void maintain(int circuits) {
        crowded = circuits > capacity() / 2;
        replayLimit = Math.max(0, Math.min(heapBytes / 2, availableBytes() - circuits * CIRCUIT_BYTES));
        ticksWithoutBulk = bulkStreams > 0 ? 0 : Math.min(SPARE_TICKS, ticksWithoutBulk + 1);
        while (!spare.isEmpty() && (ticksWithoutBulk == SPARE_TICKS || !spareFits(0))) {
            spare.pop();
        }
    }

    /**
     * Returns whether that many more spare buffers fit into the memory budget. Spare buffers may use only the part of
     * the budget that streams do not need for retransmission data.
     */
    private boolean spareFits(int more) {
        return replayBytes + (long) (spare.size() + more) * LARGE_BUFFER <= replayLimit;
    }

    /** Returns the largest window of a stream that holds that many bytes now. */
    long allowance(long heldBytes) {
        long loan = Math.min(loan(replayLimit, heldBytes), Math.max(SMALL_WINDOW, loan(KERNEL_BYTES, heldBytes)));
        return Math.max(OWN_WINDOW, loan);
    }

    /**
     * Returns what a budget lends to a stream. Paused streams do not return what they have borrowed, so only a third of
     * the budget goes to whichever streams ask first, and each gets half of its remainder.
     */
    private long loan(long budget, long heldBytes) {
        long free = budget - (replayBytes - heldBytes);
        long slice = Math.min(budget / SLICES, free / LAST_SLICES);
        long surplus = Math.max(0, free - budget / 3 * 2) / 2;
        return slice + surplus;
    }

    /**
     * Returns whether a stream must give up its oldest bytes, because windows hold memory that the buffers of newer
     * circuits may need. Loans go first. Near the limit on streams, even the streams' own windows exceed the heap, and only
     * the few bytes of interactive streams stay.
     */
    boolean reclaims(long heldBytes) {
        return (replayBytes > replayLimit && heldBytes > 2 * OWN_WINDOW)
                || (replayBytes > replayLimit + MIN_REPLAY_BYTES && heldBytes > OWN_WINDOW / 8);
    }

    /**
     * Adds to the total of bytes that streams keep for retransmission.
     *
     * @param bytes the number of bytes; negative to release them
     */
    void charge(long bytes) {
        replayBytes += bytes;
    }

    /**
     * Returns how much a stream without a permit for large buffers reads at once. The JDK's TLS keeps four times a circuit's
     * longest frame for good, so a crowded node sends short ones. Needs no lock.
     */
    public int readBytes() {
        return crowded ? SHORT_BUFFER : FrameType.MAX_BODY;
    }

    /**
     * Takes one of the limited permits that let a stream use large buffers for a bulk transfer. Returns false if no
     * permit is left, or if the node is crowded or windows are too small for such buffers.
     */
    public boolean beginBulk() {
        boolean granted =
                !crowded && bulkStreams < LargeBuffers.permits(heapBytes) && allowance(0) >= 2L * LARGE_BUFFER;
        bulkStreams += granted ? 1 : 0;
        return granted;
    }

    public void endBulk() {
        bulkStreams--;
    }

    /**
     * Returns a large buffer. Large buffers are reused, because they live long enough to reach the garbage collector's
     * old generation.
     */
    public byte[] largeBuffer() {
        return spare.isEmpty() ? new byte[LARGE_BUFFER] : spare.pop();
    }

    void recycle(byte[] buffer) {
        if (buffer.length == LARGE_BUFFER && spareFits(1)) {
            spare.push(buffer);
        }
    }
}
