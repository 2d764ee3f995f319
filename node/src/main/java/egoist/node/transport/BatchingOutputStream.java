package egoist.node.transport;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Output that can hold back what TLS writes record by record, so that several leave together. */
final class BatchingOutputStream extends OutputStream {
    /** Four records. */
    private static final int ROOM = 66_000;

    private static final int SMALL = 512;

    private final OutputStream out;
    private byte @Nullable [] held;
    private int length;
    private boolean gathering;

    BatchingOutputStream(OutputStream out) {
        this.out = out;
    }

    /** Holds back what is written from now on. */
    synchronized void gather() {
        gathering = true;
        if (held == null) {
            held = new byte[ROOM];
        }
    }

    /** Sends what was held back. */
    synchronized void send() throws IOException {
        gathering = false;
        pass();
    }

    private void pass() throws IOException {
        int size = length;
        length = 0;
        if (held != null && size > 0) {
            out.write(held, 0, size);
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] data, int offset, int size) throws IOException {
        if (!gathering && size < SMALL) {
            held = null; // a leg at rest needs no room
        }
        if (held != null && size > held.length - length) {
            pass();
        }
        if (!gathering || held == null || size > held.length) {
            out.write(data, offset, size);
        } else {
            System.arraycopy(data, offset, held, length, size);
            length += size;
        }
    }

    @Override
    public void close() throws IOException {
        out.close(); // without the lock, which a writer may have who waits for the other end
    }
}
