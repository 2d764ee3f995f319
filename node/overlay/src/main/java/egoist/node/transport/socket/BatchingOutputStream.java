package egoist.node.transport.socket;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * An output stream below TLS that collects encrypted TLS records in a buffer, so that several of them are sent in one
 * system call.
 *
 * <p>Buffering starts when the connection's owner calls {@link #hold}. From then on, a write only appends to the buffer
 * and never blocks, and the owner calls {@link #send} to pass the buffer to the socket.
 *
 * <p>Writes must not block, or a deadlock could occur. With the JDK's TLS, the thread that reads a connection also
 * writes to it when the keys are updated. That write would block if the socket's send buffer were full, and the send
 * buffer drains only when the other end reads. If the reading threads of both ends blocked in this way, neither would
 * ever read again.
 */
public final class BatchingOutputStream extends OutputStream {
    /**
     * The maximum size of a batch, in bytes. After {@link #hold}, only a peer that requests TLS key updates without
     * reading the answers can fill it.
     */
    private static final int MAX_BYTES = 256 * 1024;
    /**
     * The batch size in bytes below which the connection counts as quiet. A large buffer is released after such a
     * batch.
     */
    private static final int SMALL = 512;

    private static final byte[] EMPTY = new byte[0];

    private final OutputStream out;

    @GuardedBy("this")
    private byte[] batch = EMPTY;

    @GuardedBy("this")
    private int length;

    @GuardedBy("this")
    private boolean collecting;

    public BatchingOutputStream(OutputStream out) {
        this.out = out;
    }

    /** Collects all further writes in the batch. When the batch is full, a write throws instead of blocking. */
    public synchronized void hold() {
        collecting = true;
    }

    /** Writes the collected bytes, without holding the lock. Only one thread at a time may call it. */
    public void send() throws IOException {
        byte[] bytes;
        int size;
        synchronized (this) {
            bytes = batch;
            size = length;
            batch = EMPTY;
            length = 0;
        }
        if (size > 0) {
            out.write(bytes, 0, size);
        }
        synchronized (this) {
            if (length == 0 && (size >= SMALL || bytes.length <= 2 * SMALL)) {
                batch = bytes;
            }
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int size) throws IOException {
        if (!append(data, offset, size)) {
            out.write(data, offset, size);
        }
    }

    private synchronized boolean append(byte[] data, int offset, int size) throws IOException {
        if (!collecting) {
            return false;
        }
        if (length + size > MAX_BYTES) {
            throw new IOException("too much unsent output");
        }
        if (length + size > batch.length) {
            batch = Arrays.copyOf(batch, length + size + SMALL);
        }
        System.arraycopy(data, offset, batch, length, size);
        length += size;
        return true;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
