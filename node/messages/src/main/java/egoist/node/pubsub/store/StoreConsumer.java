package egoist.node.pubsub.store;

import egoist.node.pubsub.message.MessageClock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One row of {@code egoist node consumers}: a session or a member for which a node keeps durable messages.
 *
 * @param messages how many of those messages it has yet to acknowledge
 * @param away how long it has been absent, or null if it is connected or running
 * @param behind for a session, the publishers that keep further messages for it, because it had no room for them
 */
public record StoreConsumer(
        StoreHolder holder, long messages, @Nullable Duration away, List<String> behind) {
    /** Returns the time that has certainly passed since a {@link MessageClock#stamp}, or null for 0. */
    public static @Nullable Duration away(long sinceMillis, MessageClock clock) {
        return sinceMillis == 0
                ? null
                : Duration.ofMillis(clock.age(sinceMillis).leastMillis());
    }
}
