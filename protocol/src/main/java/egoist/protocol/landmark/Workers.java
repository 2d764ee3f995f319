package egoist.protocol.landmark;

import java.util.function.IntConsumer;

/**
 * Lets a computation in the {@code protocol} module run its parts in parallel, on threads that the caller supplies. The
 * module never starts threads itself. The simulator can pass an implementation that uses several threads, for example
 * to speed up {@link LandmarkVectors} in a large overlay. {@link #ONE} runs all the work on the calling thread.
 */
public interface Workers {
    /** Runs everything on the calling thread. */
    Workers ONE = new Workers() {
        @Override
        public int count() {
            return 1;
        }

        @Override
        public void run(IntConsumer part) {
            part.accept(0);
        }
    };

    /** Returns the number of parts, which never changes. */
    int count();

    /** Calls {@code part} with each number from 0 to {@code count() - 1}, and returns when all calls have ended. */
    void run(IntConsumer part);
}
