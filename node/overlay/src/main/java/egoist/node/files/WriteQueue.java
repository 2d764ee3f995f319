package egoist.node.files;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the writes to a log file or pipe in order on a background thread, so that a stalled disk or reader blocks no
 * other thread. When the queue is full, it drops the oldest writes, because the newest ones may explain why the process
 * is about to end. This class is thread-safe.
 */
public final class WriteQueue implements AutoCloseable {
    /** The approximate heap that a write takes beside its data. */
    private static final int OVERHEAD_BYTES = 64;

    private final long maxBytes;
    private final LongConsumer onGap;
    private final Deque<Write> waiting = new ArrayDeque<>();
    private long bytes;
    private long dropped;
    private boolean writing;
    private boolean closed;

    private record Write(long bytes, Runnable action) {}

    /**
     * Starts the thread.
     *
     * @param onGap runs in place of the dropped writes, and receives their number
     */
    public WriteQueue(String threadName, long maxBytes, LongConsumer onGap) {
        this.maxBytes = maxBytes;
        this.onGap = onGap;
        Thread thread = new Thread(this::run, threadName);
        thread.setDaemon(true);
        thread.start();
    }

    /** Queues a write of so many bytes, and returns false if that has dropped older ones. Never blocks. */
    public synchronized boolean add(int length, Runnable action) {
        waiting.add(new Write((long) length + OVERHEAD_BYTES, action));
        bytes += waiting.getLast().bytes;
        notifyAll();
        long before = dropped;
        trimTo(maxBytes);
        return dropped == before;
    }

    /** Drops the oldest writes above a size, but never the newest. */
    public synchronized void trimTo(long keptBytes) {
        while (bytes > keptBytes && waiting.size() > 1) {
            bytes -= waiting.remove().bytes;
            dropped++;
        }
    }

    /** Waits until all writes have ended, and returns whether they have. */
    public synchronized boolean awaitEmpty(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        while ((writing || !waiting.isEmpty()) && deadline - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true; // a stopping thread is often interrupted, but must not lose the last lines
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return !writing && waiting.isEmpty();
    }

    private void run() {
        while (true) {
            try {
                Runnable action = next();
                if (action == null) {
                    return;
                }
                action.run();
            } catch (InterruptedException | RuntimeException | OutOfMemoryError e) {
                // This thread cannot log, and must survive a shortage of memory, so the write counts as dropped.
                synchronized (this) {
                    dropped++;
                }
            }
        }
    }

    private synchronized @Nullable Runnable next() throws InterruptedException {
        writing = false;
        notifyAll();
        while (waiting.isEmpty()) {
            if (closed) {
                return null;
            }
            wait();
        }
        writing = true;
        Write write = waiting.remove();
        bytes -= write.bytes;
        long gap = dropped;
        dropped = 0;
        return () -> {
            if (gap > 0) {
                onGap.accept(gap);
            }
            write.action.run();
        };
    }

    /** Lets the thread end after the remaining writes. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
