package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The single lock that guards the state machines of a node's TCP forwarding, which are in the package
 * {@code egoist.node.stream.tcp}. Threads hold this lock while they call those state machines. Nothing may block under
 * the lock. Work that can block is therefore queued, and the calling thread runs it after releasing the lock.
 */
final class CoreLock {
    @GuardedBy("this")
    private final List<Runnable> deferred = new ArrayList<>();

    /**
     * Whether the thread that holds the lock may block after releasing it, and can therefore write a circuit's pending
     * frames itself.
     */
    @GuardedBy("this")
    private boolean volunteering;

    @GuardedBy("this")
    private @Nullable SocketCircuit assigned;

    <T extends @Nullable Object> T call(Supplier<T> action) {
        List<Runnable> after = List.of();
        try {
            synchronized (this) {
                try {
                    return action.get();
                } finally {
                    after = deferred.isEmpty() ? after : List.copyOf(deferred);
                    deferred.clear();
                }
            }
        } finally {
            after.forEach(Runnable::run);
        }
    }

    void run(Runnable action) {
        call(() -> {
            action.run();
            return true;
        });
    }

    /**
     * Runs an action under the lock for a thread that may block afterwards. Returns the circuit whose pending frames
     * this thread must then write, if any. Writing on the same thread saves a thread switch for every piece of data.
     */
    @Nullable
    SocketCircuit runAsWriter(Runnable action) {
        return this.<@Nullable SocketCircuit>call(() -> volunteer(action));
    }

    private synchronized @Nullable SocketCircuit volunteer(Runnable action) {
        volunteering = true;
        assigned = null;
        try {
            action.run();
            return assigned;
        } finally {
            volunteering = false;
            assigned = null;
        }
    }

    /**
     * Assigns the calling thread to write the pending frames of a circuit after it has released the lock. Returns false
     * if the thread did not call {@link #runAsWriter}, or was already assigned a circuit.
     */
    synchronized boolean assignWriter(SocketCircuit circuit) {
        boolean accepted = volunteering && assigned == null;
        assigned = accepted ? circuit : assigned;
        return accepted;
    }

    /** Queues a task that the calling thread runs after it has released the lock in {@link #call}. */
    synchronized void defer(Runnable task) {
        deferred.add(task);
    }
}
