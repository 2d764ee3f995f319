package egoist.sim.experiment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** A value that is computed on a background thread. */
final class BackgroundValue<T> {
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
