package egoist.node.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The single lock of the stream core. Every call into {@link egoist.node.stream.internal} goes through it. Nothing that can block
 * runs under it: such work is deferred until the caller has released the lock.
 */
final class CoreLock {
    @GuardedBy("this")
    private final List<Runnable> deferred = new ArrayList<>();

    /** Whether the thread that holds the lock offers to write to a circuit itself. */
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
     * Runs an action for a thread that may block, and returns the circuit that this thread must then write to, if any. That saves
     * a switch to another thread for every piece of data.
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

    /** Makes the calling thread that circuit's writer. Returns false if it has not offered to be one. */
    synchronized boolean assignWriter(SocketCircuit circuit) {
        boolean accepted = volunteering && assigned == null;
        assigned = accepted ? circuit : assigned;
        return accepted;
    }

    /** Runs the task on the calling thread after it has left {@link #call}. */
    synchronized void defer(Runnable task) {
        deferred.add(task);
    }
}
