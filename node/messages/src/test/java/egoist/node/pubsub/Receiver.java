package egoist.node.pubsub;

import egoist.node.topic.StoreLimits;
import java.nio.file.Path;

/** A node without a store, to which a {@link TestPublisher} delivers. */
final class Receiver extends Machine {
    final Subscriptions subscriptions;
    final Deliveries deliveries;

    Receiver(String rules, long memory) {
        super(99);
        start(Path.of("unused"), StoreLimits.OFF, memory, rules);
        subscriptions = state.subscriptions;
        deliveries = state.deliveries;
    }
}
