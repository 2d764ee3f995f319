package egoist.node.stream;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A pool of threads that write to other nodes on behalf of threads that must not block, such as those that read from
 * the network or run timers. A stalled connection occupies at most one thread of the pool, so the limit on connections
 * also limits the pool's size.
 */
final class WriterPool {
    private static final long IDLE_SECONDS = 7;
    private static final int STACK_BYTES = 256 * 1024;

    private final ThreadPoolExecutor executor;
    /** The tasks that are postponed because the system could not create a thread for them. */
    private final Queue<Runnable> postponed = new ConcurrentLinkedQueue<>();

    WriterPool(String nodeName) {
        executor = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(null, task, "egoist " + nodeName + " circuit writer", STACK_BYTES);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            postponed.add(task);
        }
    }

    void retryPostponed() {
        for (int left = postponed.size(); left > 0; left--) {
            Runnable task = postponed.poll();
            if (task != null) {
                execute(task);
            }
        }
    }

    void close() {
        executor.shutdown();
    }
}
