package egoist.node.transport.socket;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.runtime.NodeThreads;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An output stream that emulates a wide-area network on a local TCP connection, for tests and experiments. It delivers
 * each write after the emulated delay. While the emulated path is cut, it holds the data back.
 */
public final class HeldBackOutput extends OutputStream {
    private static final int MAX_BYTES = 4 << 20;
    private static final long CUT_MILLIS = 20;

    private final OutputStream out;
    private final LongSupplier nanoClock;
    private final LongSupplier delayMicros;
    private final BooleanSupplier passes;

    @GuardedBy("this")
    private final Deque<Held> held = new ArrayDeque<>();

    @GuardedBy("this")
    private int bytes;

    @GuardedBy("this")
    private @Nullable IOException failed;

    @GuardedBy("this")
    private boolean closed;

    private record Held(byte[] data, long dueNanos) {}

    public HeldBackOutput(
            OutputStream out,
            NodeThreads threads,
            LongSupplier nanoClock,
            LongSupplier delayMicros,
            BooleanSupplier passes)
            throws IOException {
        this.out = out;
        this.nanoClock = nanoClock;
        this.delayMicros = delayMicros;
        this.passes = passes;
        if (!threads.begin("held-back output", this::carry)) {
            throw new IOException("no thread is left");
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] data, int offset, int length) throws IOException {
        try {
            while (bytes > MAX_BYTES && failed == null && !closed) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (failed != null || closed) {
            throw new IOException("the stream connection is closed", failed);
        }
        long due = nanoClock.getAsLong() + 1000 * delayMicros.getAsLong();
        held.add(new Held(Arrays.copyOfRange(data, offset, offset + length), due));
        bytes += length;
        notifyAll();
    }

    private synchronized @Nullable Held next() throws InterruptedException {
        while (held.isEmpty() && !closed) {
            wait();
        }
        return held.peek();
    }

    private void carry() {
        try {
            for (Held next = next(); next != null; next = next()) {
                long early = next.dueNanos - nanoClock.getAsLong();
                if (early > 0) {
                    Thread.sleep(early / 1_000_000, (int) (early % 1_000_000));
                }
                while (!passes.getAsBoolean() && !isClosed()) {
                    Thread.sleep(CUT_MILLIS);
                }
                out.write(next.data);
                synchronized (this) {
                    held.poll();
                    bytes -= next.data.length;
                    notifyAll();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            synchronized (this) {
                failed = e;
                notifyAll();
            }
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        held.clear();
        notifyAll();
    }
}
