package egoist.node.monitor;

import egoist.node.view.NodeEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a node's latest events, such as opened links and lost members, in a bounded buffer from which the HTTP API
 * serves them. The events are numbered, so that a client can resume after an interruption. A reader can also wait for
 * the next event.
 */
public final class EventFeed {
    private final int capacity;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long next = 1;
    private boolean closed;

    /**
     * One event.
     *
     * @param sequence the event's number, which increases by one per entry
     * @param kind the kind of event, such as {@code link-opened}
     * @param subject the global id of the node that the event is about, or empty
     * @param name the name of that node, or empty
     * @param gained the global ids of the neighbours that a change of links has added
     * @param lost the global ids of the neighbours that a change of links has removed
     * @param text a one-line description
     * @param reason the event's {@link NodeEvent#reason}, or empty
     * @param detail the event's {@link NodeEvent#detail}, or empty
     */
    public record Entry(
            long sequence,
            Instant at,
            String kind,
            String subject,
            String name,
            List<String> gained,
            List<String> lost,
            String text,
            String reason,
            String detail) {
        /** Creates an entry with an empty reason and detail. */
        Entry(
                long sequence,
                Instant at,
                String kind,
                String subject,
                String name,
                List<String> gained,
                List<String> lost,
                String text) {
            this(sequence, at, kind, subject, name, gained, lost, text, "", "");
        }
    }

    /** Creates a feed that keeps the latest {@code capacity} entries. */
    public EventFeed(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an entry and wakes waiting readers. */
    synchronized void add(
            Instant at, String kind, String subject, String name, List<String> gained, List<String> lost, String text) {
        append(new Entry(next++, at, kind, subject, name, List.copyOf(gained), List.copyOf(lost), text));
    }

    /** Adds an event of the node. */
    synchronized void add(Instant at, NodeEvent event, String name, String text) {
        append(new Entry(
                next++,
                at,
                event.kind().label(),
                event.peer(),
                name,
                List.of(),
                List.of(),
                text,
                event.reason(),
                event.detail()));
    }

    private void append(Entry entry) {
        entries.addLast(entry);
        if (entries.size() > capacity) {
            entries.removeFirst();
        }
        notifyAll();
    }

    void add(Instant at, String kind, String subject, String name, String text) {
        add(at, kind, subject, name, List.of(), List.of(), text);
    }

    /**
     * Returns the stored entries numbered above {@code sequence}, oldest first. If there are more than {@code limit},
     * returns only the newest.
     */
    public synchronized List<Entry> after(long sequence, int limit) {
        List<Entry> found = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.sequence() > sequence) {
                found.add(entry);
            }
        }
        return found.size() <= limit ? found : List.copyOf(found.subList(found.size() - limit, found.size()));
    }

    /** Waits until there is an entry after that number. Returns false on a timeout, or if the feed is closed. */
    public synchronized boolean await(long sequence, long timeoutMillis) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
        while (newest() <= sequence) {
            long millis = (deadline - System.nanoTime()) / 1_000_000;
            if (millis <= 0 || closed) {
                return false;
            }
            wait(millis);
        }
        return true;
    }

    /** Wakes all waiting readers because the node is stopping. The entries remain readable. */
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Returns whether {@link #close} was called. */
    public synchronized boolean isClosed() {
        return closed;
    }

    /** Returns the number of the newest entry, or 0 if there is none. */
    public synchronized long newest() {
        return next - 1;
    }
}
