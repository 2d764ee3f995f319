package egoist.node.pubsub.message;

import java.util.List;

/** Creates the bodies of batches for tests. */
public final class Bodies {
    private Bodies() {}

    public static Body of(List<Body.Entry> entries) {
        return new Body(entries, entries.stream().mapToInt(Body.Entry::slots).sum());
    }
}
