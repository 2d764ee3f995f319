package egoist.node.pubsub;

import java.util.concurrent.CompletableFuture;

/** Observes a node's message store. */
public final class StoreProbes {
    private StoreProbes() {}

    /** Returns a future that completes when all changes of sessions so far are on the disk. */
    public static CompletableFuture<Void> sync(NodeTopics topics) {
        return topics.state.store.sync();
    }
}
