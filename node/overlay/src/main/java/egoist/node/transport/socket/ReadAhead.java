package egoist.node.transport.socket;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Buffers the input of a TLS connection to save system calls, because TLS reads twice for each of its records. The
 * buffer grows while reads fill it, and shrinks when they do not. Only a limited number of connections may have the
 * largest buffer, so that many stalled connections cannot exhaust the heap.
 */
public final class ReadAhead extends InputStream {
    private static final int SMALL = 512;
    private static final int MEDIUM = 8 * 1024;
    private static final int LARGE = 128 * 1024;
    /** The buffer shrinks when a read fills less than 1/{@code SHRINK_SHARE} of it. */
    private static final int SHRINK_SHARE = 32;

    private final InputStream in;
    private final Semaphore largeBuffers;
    private final AtomicBoolean hasPermit = new AtomicBoolean();
    private final AtomicBoolean arrived = new AtomicBoolean();
    private volatile boolean closed;
    private byte[] buffer = new byte[SMALL];
    private int at;
    private int end;

    public ReadAhead(InputStream in, Semaphore largeBuffers) {
        this.in = in;
        this.largeBuffers = largeBuffers;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (at == end) {
            if (length >= buffer.length) {
                return receive(into, offset, length);
            }
            int read = receive(buffer, 0, buffer.length);
            if (read < 0) {
                return -1;
            }
            at = 0;
            end = read;
        }
        int given = Math.min(length, end - at);
        System.arraycopy(buffer, at, into, offset, given);
        at += given;
        if (at == end) {
            fit();
        }
        return given;
    }

    private int receive(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        arrived.setRelease(true);
        return read;
    }

    /** Returns whether a read from the network has returned since the previous call. Any thread may call it. */
    public boolean pollArrival() {
        return arrived.getAndSet(false);
    }

    /**
     * Resizes the buffer, which must be empty: enlarges it if the last read filled it, and shrinks it if that read
     * used little of it.
     */
    private void fit() {
        if (end == SMALL && buffer.length == SMALL) {
            buffer = new byte[MEDIUM];
        } else if (end == MEDIUM && buffer.length == MEDIUM && largeBuffers.tryAcquire()) {
            hasPermit.set(true);
            buffer = new byte[LARGE];
            if (closed) {
                releasePermit();
            }
        } else if (end < buffer.length / SHRINK_SHARE && buffer.length > SMALL) {
            buffer = new byte[SMALL];
            releasePermit();
        }
        at = 0;
        end = 0;
    }

    /** Returns the number of bytes that can be read without a system call. */
    public int buffered() {
        return end - at;
    }

    public boolean isLarge() {
        return hasPermit.get();
    }

    private void releasePermit() {
        if (hasPermit.getAndSet(false)) {
            largeBuffers.release();
        }
    }

    /** Releases the permit for a large buffer. Does not close the underlying stream, which belongs to the socket. */
    @Override
    public void close() {
        closed = true;
        releasePermit();
    }

    @Override
    public int available() throws IOException {
        return end - at + in.available();
    }
}
