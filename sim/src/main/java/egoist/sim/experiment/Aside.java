package egoist.sim.experiment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** A value that a thread of its own computes while the caller goes on. */
final class Aside<T> {
    private final CompletableFuture<T> value;

    /** @param name of the thread */
    Aside(String name, Supplier<T> work) {
        this.value = CompletableFuture.supplyAsync(work, task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Waits for the value. A failure is thrown as the work threw it, so that a lack of memory is still told as one. */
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
