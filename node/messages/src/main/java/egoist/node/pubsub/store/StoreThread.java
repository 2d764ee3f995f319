package egoist.node.pubsub.store;

import egoist.node.runtime.NodeThreads;
import egoist.node.transport.MessageLinks;
import egoist.node.view.NodeProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Provides the background thread on which a node reads and writes its message database, and passes the database's
 * failures on to the node's status. The thread starts when the {@link Store} queues its first operation. Thread-safe.
 */
public final class StoreThread implements Store.Host {
    public final Store store;

    private final MessageLinks links;
    private final Semaphore work = new Semaphore(0);
    private final NodeThreads.Standing thread;
    private boolean started;

    public StoreThread(Path directory, boolean enabled, String overlay, MessageLinks links, NodeThreads threads) {
        this.links = links;
        this.store = new Store(directory, enabled, links.self() + " in the overlay '" + overlay + "'", this);
        this.thread = threads.standing("store", this::round);
    }

    private void round() throws InterruptedException {
        work.acquire();
        work.drainPermits();
        store.runPending();
    }

    @Override
    public synchronized void wake() {
        work.release();
        if (!started) {
            thread.start();
            started = true;
        }
    }

    /** Stored times and ids come from the node's clock, so the next run's must be later. */
    @Override
    public void changed() {
        links.clock().evidence().used(links.clock().micros());
    }

    @Override
    public void problem(String text) {
        links.problems(
                Database.NAME, text.isEmpty() ? List.of() : List.of(NodeProblem.warning(NodeProblem.Cause.DISK, text)));
    }

    @Override
    public void notice(String text) {
        links.warn("", "store", text);
    }

    public void close() {
        store.close();
        thread.end();
    }
}
