package egoist.node.pubsub;

import egoist.node.pubsub.store.StoreHolder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Reports, for a node's status, that the node may not have received all durable messages of one publishing node. It
 * names that publisher, and says why and since when the node has been behind.
 *
 * @param name the source's name if that refers to it, otherwise its id
 * @param since when the node has fallen behind, by the machine's clock
 * @param duration the time since then
 */
public record SourceLag(String id, String name, State state, Instant since, Duration duration) {
    /** A node's topics, if they follow the logs of sources. */
    public interface Reporter {
        /** Returns the sources of which the node may lack durable messages, the longest lag first. */
        List<SourceLag> lags();

        /** Returns the members and sessions that each hold back at least half of their part of the store. */
        List<StoreHolder> holders();
    }

    /** Why the node is still behind. */
    public enum State {
        /** The source is running, and pages arrive or were requested lately. */
        FETCHING,
        /** The source is running, but nothing of its log has arrived for two minutes. */
        STUCK,
        /** A session of this node has had no room for some of the source's messages, and has yet to catch up. */
        PAUSED,
        /** The source is not running or out of reach, so nobody can say whether it has more. */
        AWAY;

        /** Returns the name that users see. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
