package egoist.node;

import egoist.node.state.internal.DataDirectory;
import egoist.node.state.internal.StoredTime;
import egoist.node.transport.WallClock;
import java.io.IOException;
import java.util.Optional;

/**
 * Does the periodic disk work of a running node, on a separate thread so that a slow disk cannot block the protocol.
 * Once a second, it makes sure that the node holds the lock on its data directory, and lets the code for published
 * messages update its files in that directory.
 *
 * <p>It also creates the node's clock, and keeps an upper bound of the node's timestamps on disk ({@link StoredTime}).
 * After a restart, the node can therefore continue with later timestamps, even if the system clock was set back.
 */
final class Lifetime {
    private static final long POLL_MILLIS = 1000;

    private final DataDirectory data;
    private final StoredTime.Run run;
    private final NodeThreads.Standing saver;
    private volatile Runnable saveMore = () -> {};

    Lifetime(NodeSettings settings, DataDirectory data, NodeThreads threads, Announcer announcer) {
        this.data = data;
        this.run =
                data.time().begin(() -> settings.underlay().wallMillis(settings.listen()), System::nanoTime, announcer);
        this.saver = threads.standing("life", "file", this::poll);
    }

    private void poll() throws IOException, InterruptedException {
        data.lock();
        run.poll();
        saveMore.run();
        Thread.sleep(POLL_MILLIS);
    }

    WallClock clock() {
        return run.clock();
    }

    Optional<String> restartReason() {
        return run.restartReason();
    }

    /** Starts the thread, which also runs {@code save} once a second. */
    void begin(Runnable save) {
        saveMore = save;
        saver.start();
    }

    /** Stores the time for the next run. No write follows, so the lock on the data directory can be released. */
    void end() {
        saver.end();
        saver.join();
        run.end();
    }
}
