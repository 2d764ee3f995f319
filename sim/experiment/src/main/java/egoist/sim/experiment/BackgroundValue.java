package egoist.sim.experiment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes a value on a new daemon thread, and lets the caller wait for it. Unlike with a plain future, the caller can
 * give a condition on which it stops waiting, for example that the user has pressed Ctrl-C. The computation is then
 * left running, and its result is ignored. If the computation fails, the caller gets the original exception without a
 * wrapper.
 */
final class BackgroundValue<T extends @Nullable Object> {
    private static final long POLL_MILLIS = 50;

    private final CompletableFuture<T> value;

    /**
     * Starts the computation.
     *
     * @param name the name of the thread
     */
    BackgroundValue(String name, Supplier<T> work) {
        this.value = CompletableFuture.supplyAsync(work, task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        });
    }

    /**
     * Waits for the value, but returns null as soon as {@code stopped} is true or the thread is interrupted. The
     * computation is then abandoned, not ended.
     */
    @Nullable
    T takeUnless(BooleanSupplier stopped) {
        while (!value.isDone()) {
            if (stopped.getAsBoolean()) {
                return null;
            }
            try {
                value.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return null;
            } catch (ExecutionException | TimeoutException e) {
                // The loop waits again after a timeout, and take() rethrows a failure.
            }
        }
        return take();
    }

    /**
     * Waits for the value. A failure is rethrown unwrapped, so that an {@code OutOfMemoryError} is still reported as
     * one.
     */
    T take() {
        try {
            return value.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
