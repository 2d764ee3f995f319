package egoist.node.stream.tcp;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * Keeps the latest bytes that a local application has sent on a forwarded TCP connection. If the connection moves to
 * another route, the node sends the unacknowledged bytes again from this buffer.
 */
final class ReplayBuffer {
    /**
     * The memory overhead in bytes of each chunk, the object that stores the data of one read from the application.
     */
    private static final int CHUNK_OVERHEAD = 64;

    private final StreamMemory memory;
    private final Deque<Chunk> chunks = new ArrayDeque<>();
    private long heldBytes;
    private long end;

    /** The result of one read from the application. */
    static final class Chunk {
        private final byte[] bytes;
        private final long start;
        private final int length;
        /**
         * The number of writes of this chunk that are in progress outside the lock. The chunk's array must not be
         * reused until they finish.
         */
        private int writers;

        private Chunk(byte[] bytes, long start, int length) {
            this.bytes = bytes;
            this.start = start;
            this.length = length;
        }

        long end() {
            return start + length;
        }

        /** Returns the data from that position on. {@link #endWrite} must follow when they are written. */
        Output beginWrite(long position) {
            writers++;
            int skip = (int) (position - start);
            return new Output(FrameType.DATA, bytes, skip, length - skip);
        }

        void endWrite() {
            writers--;
        }
    }

    ReplayBuffer(StreamMemory memory) {
        this.memory = memory;
    }

    /** Returns the position of the oldest byte that is kept. */
    long start() {
        return chunks.isEmpty() ? end : chunks.getFirst().start;
    }

    /** Returns the number of bytes appended so far. */
    long end() {
        return end;
    }

    /** Appends data and takes ownership of the array. */
    void append(byte[] bytes, int length) {
        chunks.addLast(new Chunk(bytes, end, length));
        end += length;
        charge(bytes.length + CHUNK_OVERHEAD);
    }

    /** Returns the chunk that contains a position between {@link #start} and {@link #end}. */
    Chunk at(long position) {
        for (Iterator<Chunk> newestFirst = chunks.descendingIterator(); newestFirst.hasNext(); ) {
            Chunk chunk = newestFirst.next();
            if (chunk.start <= position) {
                return chunk;
            }
        }
        throw new IllegalStateException("position " + position + " is no longer kept");
    }

    /** Drops the chunks that end at or before that position. */
    void dropBefore(long position) {
        while (startsBefore(position)) {
            dropOldest();
        }
    }

    /** Returns the memory that the chunks occupy. */
    long heldBytes() {
        return heldBytes;
    }

    /** Returns whether a whole chunk lies before that position. */
    boolean startsBefore(long position) {
        return !chunks.isEmpty() && chunks.getFirst().end() <= position;
    }

    void dropOldest() {
        Chunk chunk = chunks.removeFirst();
        charge(-(chunk.bytes.length + CHUNK_OVERHEAD));
        if (chunk.writers == 0) {
            memory.recycle(chunk.bytes);
        }
    }

    private void charge(long bytes) {
        heldBytes += bytes;
        memory.charge(bytes);
    }
}
