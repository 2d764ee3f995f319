package egoist.node.topic;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * A null object for a node that has no publish-subscribe messaging. Publishing and subscribing throw an
 * {@link IllegalStateException}, and all statistics are zero.
 */
final class NoTopics implements Topics {
    private static IllegalStateException unavailable() {
        return new IllegalStateException("this node carries no messages");
    }

    @Override
    public long publish(String topic, byte[] payload) {
        throw unavailable();
    }

    @Override
    public boolean publish(String topic, byte[] payload, Duration timeout) {
        throw unavailable();
    }

    @Override
    public boolean flush(Duration timeout) {
        return true;
    }

    @Override
    public Subscription subscribe(String topic) {
        throw unavailable();
    }

    @Override
    public MessageTraffic traffic() {
        return MessageTraffic.NONE;
    }

    @Override
    public Runnable watch(Consumer<MessageEvent> listener) {
        return () -> {};
    }
}
