package egoist.node.pubsub;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects that messages which this node has missed are lost for good, because their publisher has lost its database. A
 * publisher keeps its <em>durable</em> messages in a log on disk, from which other nodes fetch those that they have
 * missed. Not thread-safe.
 *
 * <p>A <em>run</em> is the time from one start of the publisher to the next. When this node misses durable messages,
 * this class remembers the run in which they were sent. It then waits for any message of that run to be fetched from
 * the log. It signals a permanent loss after ten seconds in which the publisher is alive but has no further messages to
 * offer.
 *
 * <p>This class ignores a run if this node has already fetched one of its messages from the log, or has learnt the
 * log's position during that run. In that case, {@link LostLogs} and {@link RunHistory} detect a lost database.
 */
final class LoggedRuns {
    /** Well above the number of a source's runs for which the core can report losses. */
    private static final int MAX_RUNS = 16;

    /** How long a running source may seem to have no log, as it does at its start. */
    private static final int WAIT_SECONDS = 10;

    private final TreeSet<Long> read = new TreeSet<>();
    private final Set<Long> awaited = new HashSet<>();
    private int waitedSeconds;

    /** Notes that this node has read a message of a run in the log, or has had the log's position from that run. */
    void read(long incarnation) {
        if (read.add(incarnation) && read.size() > MAX_RUNS) {
            read.pollFirst();
        }
        awaited.remove(incarnation);
    }

    /** Notes that the stream has lost durable messages of a run. */
    void lost(long incarnation) {
        if (!read.contains(incarnation) && awaited.size() < MAX_RUNS) {
            waitedSeconds = awaited.isEmpty() ? 0 : waitedSeconds;
            awaited.add(incarnation);
        }
    }

    boolean isAwaited() {
        return !awaited.isEmpty();
    }

    /** Counts a second in which no page was to be expected. Returns, once, whether the awaited messages are lost for good. */
    boolean givesUp() {
        boolean over = ++waitedSeconds > WAIT_SECONDS;
        if (over) {
            awaited.clear();
        }
        return over;
    }
}
