package egoist.node.view;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The latest events with numbers, so that a reader can continue after an interruption. It keeps a bounded number. */
public final class Feed {
    private final int capacity;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long next = 1;
    private boolean closed;

    /**
     * One event.
     *
     * @param sequence increases by one from entry to entry
     * @param kind words joined by dashes
     * @param subject global id of the node that the event is about, or empty
     * @param name name of that node, or empty
     * @param gained global ids of new neighbours after a rewiring
     * @param lost global ids of removed neighbours
     * @param text one line for people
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
        /** An entry without reason and detail. */
        public Entry(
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

    /** @param capacity number of entries to keep */
    public Feed(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an entry and wakes waiting readers. */
    public synchronized void add(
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

    public void add(Instant at, String kind, String subject, String name, String text) {
        add(at, kind, subject, name, List.of(), List.of(), text);
    }

    /** Stored entries after that number, oldest first. If there are more than {@code limit}, it returns the newest. */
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

    /** Ends all waiting, because the node stops. The entries stay readable. */
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Returns whether {@link #close} was called. */
    public synchronized boolean isClosed() {
        return closed;
    }

    /** Number of the newest entry; 0 if there is none. */
    public synchronized long newest() {
        return next - 1;
    }
}
