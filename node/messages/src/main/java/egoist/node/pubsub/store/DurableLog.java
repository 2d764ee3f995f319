package egoist.node.pubsub.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import egoist.node.pubsub.message.Age;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.GapCounts;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.topic.StoreLimits;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Ask;
import egoist.node.wire.DurableWire.Bundle;
import egoist.node.wire.DurableWire.Item;
import egoist.node.wire.DurableWire.Mark;
import egoist.node.wire.DurableWire.Page;
import egoist.protocol.forwarding.dissemination.Interest;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk log of the durable messages that this node has published. Other nodes read this log to get the messages
 * that they have missed, even after an outage. A message stays until it exceeds the age limit, or until
 * {@link LogSpace} deletes it to make room. Only the database thread may use this class.
 *
 * <p>Each message has a sequence number. When the node starts, the numbering jumps ahead to the current time in
 * microseconds. No number is therefore used twice, even if the log was lost or restored from a backup.
 */
public final class DurableLog {
    /** The memory of a message apart from its item and its topic, which the log holds twice. */
    private static final int ROW_BYTES = 64;

    /** The log remembers the topic of one discarded message for this many bytes of its size. */
    private static final int BYTES_PER_DISCARDED = 1024;

    /** Limits the time for which reading one page, a reply to another node, keeps publishers from the disk. */
    private static final int MAX_SCANNED = 20_000;

    /** The most {@linkplain Page#getLaterTopicsList later topics} in a page. */
    public static final int MAX_LATER_TOPICS = 64;

    /** Separates the topics of a bundle. No topic contains it. */
    private static final String SEPARATOR = "#";

    public final LogSpace space;
    private final StoreLimits bounds;
    private final MessageClock clock;

    private long firstOfRun;
    private volatile long tail;
    private long bytes;

    /** The last result of {@link #firstKept}, so that an idle node does not pass the same old rows again. */
    private long first;

    /** How many more messages may be discarded before the rows of discarded messages are counted again. */
    private long untilForgetting;

    /** The appended messages that are to share the next row, with their encodings and their size. */
    private final List<Body.Entry> pending = new ArrayList<>();

    private final List<ByteString> pendingItems = new ArrayList<>();
    private long pendingBytes;

    public DurableLog(StoreLimits bounds, MessageClock clock) {
        this.bounds = bounds;
        this.clock = clock;
        this.space = new LogSpace(bounds.bytes(), clock);
    }

    /** Reads the end of the log, and returns whether it has ever had a message. Must begin each use. */
    public boolean begin(Database database) throws SQLException {

        try (ResultSet last =
                database.query("SELECT sequence, bytes_before + bytes FROM log ORDER BY sequence DESC LIMIT 1")) {
            boolean found = last.next();
            tail = found ? last.getLong(1) : 0;
            long storedBytes = found ? last.getLong(2) : 0;
            if (storedBytes != bytes || !pending.isEmpty()) { // a transaction has failed
                space.doubt();
                first = 0;
            }
            bytes = storedBytes;
        }
        clearPending();
        if (firstOfRun == 0) {
            firstOfRun = Math.max(tail + 1, clock.firstNumber());
        }
        space.review(database, firstKept(database));
        return tail > 0;
    }

    /**
     * Adds a message, and returns it with its sequence. {@link #end} must follow the last one.
     *
     * @param attempt the publisher's idempotency key, which identifies the message among those of its topic; null for
     *     none
     * @return null if the log has had a message with that key
     */
    public Body.@Nullable Entry append(Database database, Body.Entry entry, long incarnation, @Nullable String attempt)
            throws SQLException {
        long sequence = Math.max(tail + 1, firstOfRun);
        Body.Entry logged = entry.with(
                entry.mark().toBuilder().setSequence(sequence).setPrevious(tail).build());
        ByteString item = logged.item().setIncarnation(incarnation).build().toByteString();
        long size = size(entry.topic(), item.size());
        if (attempt != null
                || pendingBytes + size > Database.BUNDLE_BYTES
                || (!pending.isEmpty()
                        && !space.haveSameAudience(entry.topic(), pending.get(0).topic()))) {
            writePending(database, null);
        }
        pending.add(logged);
        pendingItems.add(item);
        pendingBytes += size;
        if (attempt != null && !writePending(database, attempt)) {
            return null;
        }
        tail = sequence;
        space.added(entry.topic(), sequence, size);
        return logged;
    }

    private static long size(String topic, int itemBytes) {
        return (long) ROW_BYTES + itemBytes + topic.length();
    }

    /**
     * Writes the pending messages as one row, and returns false if there are none or the log has had their idempotency
     * key.
     */
    private boolean writePending(Database database, @Nullable String attempt) throws SQLException {
        if (pending.isEmpty()) {
            return false;
        }
        Mark last = pending.get(pending.size() - 1).mark();
        String topics = pending.stream().map(Body.Entry::topic).collect(Collectors.joining(SEPARATOR));
        @Nullable
        Object[] row = {
            last.getSequence(), topics, last.getMillis(), clock.stamp(), bytes, pendingBytes, attempt, pending.size()
        };
        boolean fresh = database.update("INSERT OR IGNORE INTO log VALUES (?, ?, ?, ?, ?, ?, ?, ?)", row) > 0;
        if (fresh) {
            byte[] content = pending.size() == 1
                    ? pendingItems.get(0).toByteArray()
                    : Bundle.newBuilder().addAllItems(pendingItems).build().toByteArray();
            database.update("INSERT INTO content VALUES (?, ?)", last.getSequence(), content);
            bytes += pendingBytes;
            untilForgetting -= pending.size() - 1; // the row will count as one when it is discarded
        }
        clearPending();
        return fresh;
    }

    private void clearPending() {
        pending.clear();
        pendingItems.clear();
        pendingBytes = 0;
    }

    /** Returns whether the log has had a message with an idempotency key. */
    public boolean hasHad(Database database, String topic, @Nullable String attempt) throws SQLException {
        return attempt != null
                && database.number("SELECT 1 FROM log WHERE attempt = ? AND topic = ?", 0, attempt, topic) != 0;
    }

    /**
     * Returns whether the log has a different payload for an idempotency key. It cannot tell once it has discarded that
     * payload.
     */
    public boolean contradicts(Database database, Body.Entry entry, String attempt) throws SQLException, IOException {
        return database.list(
                        "SELECT item FROM log JOIN content USING (sequence) WHERE attempt = ? AND topic = ?",
                        row -> parse(List.of(Contents.bytes(row, 1))).stream()
                                .allMatch(item -> item.getPayload().equals(entry.payload())),
                        attempt,
                        entry.topic())
                .contains(false);
    }

    /** Returns the last sequence at the latest use, or 0. */
    public long tail() {
        return tail;
    }

    /** Writes the appended messages, and deletes those that are too old or must make room. */
    public void end(Database database) throws SQLException {
        writePending(database, null);
        long remembered = Math.max(1, bounds.bytes() / BYTES_PER_DISCARDED);
        untilForgetting -= space.trim(database, firstKept(database), remembered);
        if (untilForgetting < 0) {
            long kept = firstKept(database);
            untilForgetting = remembered / 8;
            long excess = database.number("SELECT sum(items) FROM log WHERE sequence < ?", 0, kept) - remembered;
            // A running sum is slow, so it starts with the few rows to delete.
            database.update("""
                    DELETE FROM log WHERE sequence < (SELECT sequence FROM
                      (SELECT sequence, sum(items) OVER (ORDER BY sequence) AS total FROM log) WHERE total >= ? LIMIT 1)""", excess);
        }
    }

    /** Returns the sequence before which all messages are deleted or too old. An idle node does not delete the latter. */
    private long firstKept(Database database) throws SQLException {
        first = database.number(
                "SELECT sequence - items + 1 FROM log WHERE sequence >= max(?, (SELECT min(sequence) FROM content))"
                        + " AND steady_millis >= ? ORDER BY sequence LIMIT 1",
                tail + 1,
                first,
                clock.olderThan(bounds.age().toMillis()));
        return first;
    }

    /**
     * Fills in a page, the reply to another node's request. A page has either messages, or gaps that report discarded
     * ones.
     *
     * @param startMillis the {@linkplain MessageClock#millis time} at which the page starts if the asker has no
     *     position
     */
    public void read(Database database, Ask ask, long startMillis, int maxBytes, Page.Builder page)
            throws SQLException, IOException {
        begin(database);
        long after = ask.hasAfter()
                ? ask.getAfter()
                : database.number(
                        "SELECT sequence FROM log WHERE steady_millis < ? ORDER BY sequence DESC LIMIT 1",
                        0,
                        startMillis);
        if (!ask.hasAfter() && after > 0) {
            long millis = database.number("SELECT steady_millis FROM log WHERE sequence = ?", 0, after);
            page.setSkippedAgeMillis(clock.age(millis).leastMillis());
        }
        boolean known = after == 0
                ? database.number("SELECT bytes_before FROM log ORDER BY sequence LIMIT 1", 0) == 0
                : database.number(
                                "SELECT sequence - items FROM log WHERE sequence >= ? ORDER BY sequence LIMIT 1",
                                after,
                                after)
                        < after;
        if (!known && !isForgotten(database, after)) {
            page.addGaps(unknownGap());
        }
        Interest interest = new Interest(ask.getInterestList());
        long kept = firstKept(database);
        long end = countDiscarded(database, after, kept, interest, page);
        if (page.getGapsCount() == 0) {
            end = readMessages(database, end, interest, maxBytes, page);
        }
        page.setEnd(Math.min(end, tail)).setLast(end >= tail && page.getGapsCount() == 0);
        if (ask.getWantsLaterTopics()) {
            List<List<String>> rows = database.list(
                    "SELECT sequence, topic FROM log WHERE sequence > ? ORDER BY sequence LIMIT ?",
                    row -> topics(row, page.getEnd()),
                    end,
                    MAX_SCANNED);
            rows.stream()
                    .flatMap(List::stream)
                    .distinct()
                    .filter(interest::wants)
                    .limit(MAX_LATER_TOPICS)
                    .forEach(page::addLaterTopics);
        }
    }

    /** Returns whether a sequence lies where the log has forgotten rows that no member needed, between two that it still has. */
    private static boolean isForgotten(Database database, long sequence) throws SQLException {
        return database.number("""
                SELECT (SELECT bytes_before FROM log WHERE sequence > ?1 ORDER BY sequence LIMIT 1)
                  - (SELECT bytes_before + abs(bytes) FROM log WHERE sequence < ?1 ORDER BY sequence DESC LIMIT 1)""", 0, sequence) > 0;
    }

    public static Item unknownGap() {
        return Item.newBuilder()
                .setTopic("#")
                .setNumber(TopicGap.UNKNOWN)
                .setGap(Item.Gap.LOST)
                .build();
    }

    /** Adds the gaps for the wanted messages between two sequences, and returns the last sequence that it has covered. */
    private long countDiscarded(Database database, long after, long kept, Interest interest, Page.Builder page)
            throws SQLException {
        GapCounts counts = new GapCounts();
        long end = after;
        try (ResultSet row = database.query(
                "SELECT sequence, topic, steady_millis FROM log WHERE sequence > ? AND sequence < ? ORDER BY sequence",
                after,
                kept)) {
            while (row.next()) {
                if (end == after) {
                    page.setDiscardedAgeMillis(age(row, 3).mostMillis());
                }
                end = row.getLong(1);
                topics(row, after).stream()
                        .filter(interest::wants)
                        .forEach(topic ->
                                counts.add(Item.newBuilder().setTopic(topic).build(), Item.Gap.LOST, true));
            }
        }
        page.addAllGaps(counts.gaps());
        // The asker's next position must be one that the log knows.
        return end > after || page.getGapsCount() == 0
                ? end
                : database.number("SELECT max(sequence) FROM log WHERE sequence <= ?", 0, after);
    }

    /** Returns the topics of the messages after a sequence, in a row that starts with the columns sequence and topic. */
    static List<String> topics(ResultSet row, long after) throws SQLException {
        List<String> topics = List.of(row.getString(2).split(SEPARATOR, -1));
        return topics.subList((int) Math.max(0, topics.size() - (row.getLong(1) - after)), topics.size());
    }

    private long readMessages(Database database, long after, Interest interest, int maxBytes, Page.Builder page)
            throws SQLException, IOException {
        long end = after;
        long size = 0;
        try (ResultSet row = database.query(
                "SELECT sequence, topic, items, steady_millis, item FROM log LEFT JOIN content USING (sequence) WHERE sequence > ? ORDER BY sequence",
                after)) {
            for (int scanned = 0; scanned < MAX_SCANNED && row.next(); scanned += row.getInt(3)) {
                List<String> wanted =
                        topics(row, after).stream().filter(interest::wants).toList();
                List<Item> items = wanted.isEmpty() ? List.of() : items(row);
                if (items.isEmpty() && !wanted.isEmpty()) { // it is deleted or damaged, and begins a page of gaps
                    return page.getItemsCount() > 0
                            ? end
                            : countDiscarded(
                                    database, end, nextWanted(database, row.getLong(1), interest), interest, page);
                }
                Age age = age(row, 4);
                for (Item item : items) {
                    if (item.getMark().getSequence() > after && interest.wants(item.getTopic())) {
                        size += size(item.getTopic(), item.getSerializedSize());
                        if (size > maxBytes && page.getItemsCount() > 0) {
                            return item.getMark().getPrevious();
                        }
                        page.addItems(aged(item, age));
                    }
                }
                end = row.getLong(1);
            }
        }
        return end;
    }

    /** Returns the sequence of the next row that has a wanted message, or else of a row that is far enough. */
    private long nextWanted(Database database, long after, Interest interest) throws SQLException {
        try (ResultSet row = database.query(
                "SELECT sequence, topic FROM log WHERE sequence > ? AND bytes > 0 ORDER BY sequence", after)) {
            for (int scanned = 0; row.next(); scanned++) {
                if (scanned == MAX_SCANNED || topics(row, after).stream().anyMatch(interest::wants)) {
                    return row.getLong(1);
                }
            }
        }
        return tail + 1;
    }

    /** Returns the age of a row that starts with its sequence. */
    private Age age(ResultSet row, int timeColumn) throws SQLException {
        long millis = row.getLong(timeColumn);
        return clock.age(row.getLong(1) < firstOfRun ? clock.earlier(millis) : millis);
    }

    /**
     * Adds the age to a message. If the system does not report sleep, a jump of the clock counts as sleep, which is
     * likelier than a step.
     */
    private Item.Builder aged(Item item, Age age) {
        long byClock =
                clock.countsSleep() ? 0 : clock.wallMillis() - item.getMark().getMillis();
        return item.toBuilder()
                .setLeastAgeMillis(age.leastMillis())
                .setAgeMillis(Math.max(age.likelyMillis(), byClock));
    }

    /** Returns the messages of a row, or none if it is damaged. */
    private static List<Item> items(ResultSet row) throws SQLException {
        ByteString content = Contents.bytes(row, 5);
        List<Item> items = parse(
                row.getInt(3) == 1
                        ? List.of(content)
                        : QueueTable.parseBundle(content).getItemsList());
        boolean whole = items.stream().map(Item::getTopic).toList().equals(topics(row, 0))
                && items.get(items.size() - 1).getMark().getSequence() == row.getLong(1);
        return whole ? items : List.of();
    }

    private static List<Item> parse(List<ByteString> encoded) {
        List<Item> items = new ArrayList<>(encoded.size());
        try {
            for (ByteString one : encoded) {
                items.add(Item.parseFrom(one));
            }
        } catch (InvalidProtocolBufferException e) {
            items.clear();
        }
        return items;
    }
}
