package egoist.node.pubsub.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.RecentTopics;
import egoist.protocol.forwarding.dissemination.Interest;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Manages the disk space of the {@link DurableLog}, in which a node keeps messages that it has published so that other
 * nodes can fetch them later. A message is <em>held</em>, which protects it from deletion, until every node that
 * subscribes to its topic is known to have received it.
 * When space is needed, the oldest messages that are not held are deleted.
 *
 * <p>Only the database thread may call the methods that take a {@link Database}. The other methods are thread-safe.
 *
 * <p>A message that is not held can be deleted even if an older message is still held, so the log can have holes.
 */
public final class LogSpace {
    /** One topic or session may take this many times the space that is still free, so that it leaves room for the others. */
    private static final int FREE_FACTOR = 16;

    /** Messages are deleted, and receipts requested, whenever {@code 1 / STEPS} of the space has been written. */
    private static final int STEPS = 32;

    /** A count of this many rows delays the next one by a millisecond, which leaves most of the disk's time to publishers. */
    private static final int ROWS_PER_MILLI = 100;

    /** A topic that is not among this many recent ones cannot be what fills the log. */
    private static final int MAX_TOPICS = 4096;

    /** The amount by which the log shrinks at a time on a full disk. Its deletion must fit into SQLite's journal. */
    private static final long SHRINK_BYTES = 2 << 20;

    private final long maxBytes;
    private final MessageClock clock;
    private volatile List<Recipient> recipients = List.of();

    // Guarded by this.
    private Tally tally = new Tally(List.of());
    private long addedBytes;

    /** The size of the messages that have not been deleted, or -1 if it must be read from the disk. */
    private long keptBytes = -1;

    // Only for the store's thread.
    private long sweepBytes;

    /** The size to which a sweep cuts the log. It is below {@link #maxBytes} once the disk has proved to be smaller. */
    private long targetBytes;

    private long countedFirst;
    private long nextCountMillis;

    /**
     * A member that wants some of the log.
     *
     * @param after the sequence up to which it has received what it wants, except for its sessions that are behind
     * @param backlogAfter the same for those sessions, which want the topics of {@code backlog}
     */
    public record Recipient(GlobalId id, long after, Interest interest, long backlogAfter, Interest backlog) {
        /** Returns the sequence after which it lacks the messages on a topic. */
        private long after(String topic) {
            return Math.min(
                    interest.wants(topic) ? after : Long.MAX_VALUE,
                    backlog.wants(topic) ? backlogAfter : Long.MAX_VALUE);
        }
    }

    /** What a recipient may lack. */
    public record Lack(long messages, long bytes) {
        public static final Lack NONE = new Lack(0, 0);
    }

    /** The index of a recipient that wants a topic, and the sequence after which it lacks that topic's messages. */
    private record Claim(int index, long after) {}

    /** The bytes that some recipients lack: in total, by topic and by recipient. Not thread-safe. */
    private static final class Tally {
        private final List<Recipient> recipients;
        private final long[] byRecipient;
        private final long[] messagesByRecipient;
        private final RecentTopics<String, Long> byTopic = new RecentTopics<>(MAX_TOPICS, topic -> 1, unused -> {});
        private final RecentTopics<String, List<Claim>> audiences =
                new RecentTopics<>(MAX_TOPICS, topic -> 1, unused -> {});
        private long heldBytes;

        private Tally(List<Recipient> recipients) {
            this.recipients = recipients;
            this.byRecipient = new long[recipients.size()];
            this.messagesByRecipient = new long[recipients.size()];
        }

        private List<Claim> audience(String topic) {
            List<Claim> audience = audiences.get(topic);
            if (audience == null) {
                audience = IntStream.range(0, recipients.size())
                        .mapToObj(
                                index -> new Claim(index, recipients.get(index).after(topic)))
                        .filter(claim -> claim.after != Long.MAX_VALUE)
                        .toList();
                audiences.put(topic, audience);
            }
            return audience;
        }

        private long ofTopic(String topic) {
            return Objects.requireNonNullElse(byTopic.get(topic), 0L);
        }

        /** Adds a message, and returns whether it is held. */
        @CanIgnoreReturnValue
        private boolean add(String topic, long sequence, long bytes) {
            boolean held = false;
            for (Claim claim : audience(topic)) {
                if (claim.after < sequence) {
                    byRecipient[claim.index] += bytes;
                    messagesByRecipient[claim.index]++;
                    held = true;
                }
            }
            if (held) {
                heldBytes += bytes;
                byTopic.put(topic, ofTopic(topic) + bytes);
            }
            return held;
        }

        /** Adds a row that starts with the columns sequence, topic and bytes, and returns whether it is held. */
        @CanIgnoreReturnValue
        private boolean add(ResultSet row) throws SQLException {
            List<String> topics = DurableLog.topics(row, 0);
            long sequence = row.getLong(1) - topics.size();
            long bytes = row.getLong(3) / topics.size();
            boolean held = false;
            for (String topic : topics) {
                held |= add(topic, ++sequence, bytes);
            }
            return held;
        }
    }

    LogSpace(long maxBytes, MessageClock clock) {
        this.maxBytes = maxBytes;
        this.clock = clock;
        this.sweepBytes = maxBytes;
        this.targetBytes = maxBytes;
    }

    /** Returns whether a topic or a session that holds {@code ownBytes} may add some more. */
    public static boolean fits(long bytes, long ownBytes, long freeBytes) {
        return ownBytes + bytes <= FREE_FACTOR * (freeBytes - bytes);
    }

    public void follow(List<Recipient> next) {
        recipients = next;
    }

    public synchronized boolean hasRoom(String topic, long bytes) {
        return fits(bytes, tally.ofTopic(topic), maxBytes - tally.heldBytes);
    }

    /** Returns what each recipient may lack. It is current only if {@link #isHalfFull} or after {@link #doubt}, and otherwise too high. */
    public synchronized Map<GlobalId, Lack> lacked() {
        Map<GlobalId, Lack> lacked = new HashMap<>();
        for (int i = 0; i < tally.byRecipient.length; i++) {
            lacked.put(tally.recipients.get(i).id, new Lack(tally.messagesByRecipient[i], tally.byRecipient[i]));
        }
        return lacked;
    }

    public synchronized boolean isHalfFull() {
        return Math.max(keptBytes, tally.heldBytes) >= maxBytes / 2;
    }

    /** Returns the size of all messages that this run has added. */
    public synchronized long addedBytes() {
        return addedBytes;
    }

    /** Returns how much may be added without news from the recipients. It shrinks with the free space. */
    public synchronized long stepBytes() {
        return Math.max(1, Math.min(maxBytes / STEPS, (maxBytes - tally.heldBytes) / 4));
    }

    /** Returns whether the same members want two topics. A row is deleted as a whole, so only such topics should share one. */
    synchronized boolean haveSameAudience(String topic, String other) {
        return tally.audience(topic).equals(tally.audience(other));
    }

    synchronized void added(String topic, long sequence, long bytes) {
        tally.add(topic, sequence, bytes);
        addedBytes += bytes;
        keptBytes += bytes;
    }

    /** Makes the next use of the log count everything again, as it must after a failed transaction. */
    public synchronized void doubt() {
        keptBytes = -1;
    }

    /** Makes the next {@link #trim} free some space on a disk that is full. Only for the store's thread. */
    public void shrink() {
        targetBytes = Math.max(0, Math.min(targetBytes, keptBytes() - SHRINK_BYTES));
        sweepBytes = 0;
    }

    /** Counts the held messages again if that is due. Those before the sequence {@code first} have ended. */
    void review(Database database, long first) throws SQLException {
        List<Recipient> current = recipients;
        boolean unknown;
        synchronized (this) {
            unknown = keptBytes < 0;
            boolean changed = first != countedFirst || !current.equals(tally.recipients);
            boolean matters = isHalfFull() || current.size() != tally.recipients.size();
            if (!unknown && !(changed && matters && clock.steadyMillis() >= nextCountMillis)) {
                return;
            }
        }
        long kept = unknown ? bytesBefore(database, Long.MAX_VALUE) : 0;
        long earliest = current.stream()
                .mapToLong(one -> Math.min(one.after, one.backlogAfter))
                .min()
                .orElse(Long.MAX_VALUE);
        Tally next = new Tally(current);
        long rows = 0;
        try (ResultSet row = database.query(
                "SELECT sequence, topic, bytes FROM log WHERE sequence > ? AND bytes > 0 ORDER BY sequence",
                Math.max(earliest, first - 1))) {
            for (; row.next(); rows++) {
                next.add(row);
            }
        }
        countedFirst = first;
        nextCountMillis = clock.steadyMillis() + rows / ROWS_PER_MILLI;
        synchronized (this) {
            tally = next;
            keptBytes = unknown ? kept : keptBytes;
        }
    }

    private static long bytesBefore(Database database, long sequence) throws SQLException {
        return database.number(
                "SELECT sum(bytes) FROM log WHERE sequence >= (SELECT min(sequence) FROM content) AND sequence < ? AND bytes > 0",
                0,
                sequence);
    }

    /**
     * Deletes the messages before a sequence, and then those whose room is needed. Returns the number of their rows.
     *
     * @param remembered how many rows outlast their content
     */
    long trim(Database database, long first, long remembered) throws SQLException {
        deleted(bytesBefore(database, first));
        long rows = database.update("DELETE FROM content WHERE sequence < ?", first);
        // A sweep passes all held rows, so it must be rare.
        long step = targetBytes < maxBytes ? SHRINK_BYTES / 4 : maxBytes / STEPS;
        if (keptBytes() > sweepBytes) {
            long horizon =
                    database.number("SELECT sequence FROM log ORDER BY sequence DESC LIMIT 1 OFFSET ?", 0, remembered);
            rows += sweep(database, horizon);
            sweepBytes = keptBytes() + step;
        }
        sweepBytes = Math.max(targetBytes, Math.min(sweepBytes, keptBytes() + step));

        return rows;
    }

    /** Deletes the content of the oldest rows that are not held. The last row stays whole, because it ends every page. */
    private long sweep(Database database, long horizon) throws SQLException {
        Tally needs = new Tally(recipients);
        long rows = 0;
        try (ResultSet row = database.query("""
                SELECT sequence, topic, bytes FROM log WHERE sequence >= (SELECT min(sequence) FROM content)
                  AND sequence < (SELECT max(sequence) FROM log) ORDER BY sequence""")) {
            while (keptBytes() > targetBytes && row.next()) {
                long sequence = row.getLong(1);
                long bytes = row.getLong(3);
                boolean held = needs.add(row);
                if (bytes > 0 && !held) {
                    database.update("DELETE FROM content WHERE sequence = ?", sequence);
                    database.update("UPDATE log SET bytes = -bytes WHERE sequence = ?", sequence);
                    deleted(bytes);
                    rows++;
                } else if (bytes < 0 && !held && sequence <= horizon) {
                    database.update("DELETE FROM log WHERE sequence = ?", sequence); // it follows a held message
                }
            }
        }
        return rows;
    }

    private synchronized long keptBytes() {
        return keptBytes;
    }

    private synchronized void deleted(long bytes) {
        keptBytes -= bytes;
    }
}
