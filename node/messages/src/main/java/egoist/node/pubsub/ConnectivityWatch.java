package egoist.node.pubsub;

import egoist.node.topic.Connectivity;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Remembers whether a node can currently exchange messages with the rest of its overlay, and notifies listeners when
 * that changes. Only one thread may update the state, but any thread may read it.
 */
final class ConnectivityWatch {
    private final List<Consumer<Connectivity>> listeners = new CopyOnWriteArrayList<>();
    private final Consumer<String> warnings;
    private volatile Connectivity current = Connectivity.CUT_OFF;

    ConnectivityWatch(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    Connectivity current() {
        return current;
    }

    Runnable watch(Consumer<Connectivity> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    void update(Connectivity next) {
        if (next == current) {
            return;
        }
        current = next;
        for (Consumer<Connectivity> listener : listeners) {
            try {
                listener.accept(next);
            } catch (RuntimeException e) {
                warnings.accept("a listener for connectivity failed: " + e);
            }
        }
    }
}
