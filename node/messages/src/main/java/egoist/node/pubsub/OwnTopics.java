package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.message.RecentTopics;
import egoist.node.wire.DurableWire.RetainedValues;
import egoist.protocol.forwarding.dissemination.Interest;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two things for each topic on which this node publishes: a sequence number, and the <em>retained message</em>,
 * which is stored for future subscribers as in MQTT. Other nodes can request the retained messages.
 *
 * <p>Callers must hold the lock of {@link PublishQueue}, because this class may publish a retained message again, and
 * that copy must not be queued behind a newer message on the same topic.
 *
 * <p>A node announces to the other nodes that it has retained messages. Another node normally gets them when it fetches
 * the messages that it has missed: they are included in the last reply of that exchange. They may take up to 32 KiB if
 * the reply is sent directly to that node, or 2 KiB if it is forwarded through the overlay.
 *
 * <p>If the retained messages do not fit, this class publishes all of them again, which is called a
 * <em>restatement</em>. One restatement reaches all nodes that want those topics. A receiver deletes its copy of any
 * retained message of this node that the restatement omits. A node that misses the restatement requests another.
 */
final class OwnTopics {
    /** After a topic was forgotten, new ones count from a multiple of this, so that no number is ever used twice. */
    private static final long NUMBER_STEP = 1_000_000_000;

    private static final int NUMBER_BYTES = 112;

    /** The payload of the {@code BEGIN} before a source's first retained message, which no backlog can precede. */
    private static final ByteString FIRST = ByteString.copyFrom(new byte[1]);

    /** A restatement takes at most {@code 1 / RESTATING_SHARE} of the source's rate, and of its time. */
    private static final int RESTATING_SHARE = 4;

    private final RecentTopics<String, Long> numbers;
    private final Map<String, Body.Entry> retained = new HashMap<>();
    /** The order of a restatement, in which adjacent topics tend to have the same subscribers and can share a batch. */
    private final TreeSet<String> sorted = new TreeSet<>();
    /** The topics whose retained message is a deletion, oldest first. It may have to cancel another source's message. */
    private final Set<String> deleted = new LinkedHashSet<>();

    private final Set<String> expiring = new HashSet<>();

    /** The {@link Revision#incarnation} of each retained message of an earlier run. */
    private final Map<String, Long> earlier = new HashMap<>();

    private final MessageClock clock;
    private final Consumer<String> changing;
    private Map<String, Change> changes = new HashMap<>();

    private final long maxBytes;
    private final long bytesPerSecond;
    private long bytes;
    private long numberBase;

    /** The incarnation that has last found the store to be older than its last run, or 0. */
    private long restored;

    private boolean retains;
    private boolean yielded;

    private boolean requested;

    /** Whether the retained messages of the previous run are unknown, so that a restatement is never complete. */
    private boolean doubted;
    /** The last topic that the current restatement has covered; null between restatements. */
    private @Nullable String restated;

    private long allowanceBytes;
    private long pauseSeconds;

    /**
     * A retained message that the disk lacks, or must no longer have.
     *
     * @param incarnation the one that has published it; 0 for this one
     */
    record Change(Body.Entry entry, long incarnation, boolean removed) {}

    /** @param changing takes each topic whose retained message is about to differ from that on the disk */
    OwnTopics(long maxBytes, long sourceBytesPerSecond, MessageClock clock, Consumer<String> changing) {
        this.changing = changing;
        this.clock = clock;
        this.maxBytes = maxBytes;
        this.bytesPerSecond = sourceBytesPerSecond / RESTATING_SHARE;
        this.allowanceBytes = bytesPerSecond;
        this.numbers =
                new RecentTopics<>(maxBytes / 2, topic -> NUMBER_BYTES + Body.topicBytes(topic), this::forgotten);
    }

    private void forgotten(long number) {
        if (number > numberBase) {
            numberBase = (number / NUMBER_STEP + 1) * NUMBER_STEP;
        }
    }

    /** Takes a retained message of the previous run. Its topic's numbers go on. */
    void restore(Body.Entry entry, long incarnation) {
        retains = true;
        if (!retained.containsKey(entry.topic())) { // the disk may have become readable only now
            numbers.put(
                    entry.topic(),
                    Math.max(entry.number(), Objects.requireNonNullElse(numbers.get(entry.topic()), 0L)));
            putSaved(entry, Math.max(Revision.UNKNOWN, incarnation));
        }
    }

    /** Sets whether some retained messages of the previous run are unknown. */
    void doubt(boolean yes) {
        retains |= yes;
        doubted = yes;
    }

    void restored(long incarnation) {
        restored = incarnation;
    }

    /** Returns the {@link Revision#incarnation} of a message from before the store was restored, or 0 for a later one. */
    private long past(String topic) {
        long incarnation = earlier.getOrDefault(topic, 0L);
        return incarnation < restored ? incarnation : 0;
    }

    /**
     * Deletes a message that this node has replaced in a run which its store has missed, and returns whether it has. The deletion
     * comes just before the replacement, so that members keep that one, and no earlier one.
     */
    boolean giveUp(String topic, Revision reported) {
        Body.Entry own = retained.get(topic);
        if (own == null || past(topic) == 0) {
            return false;
        }
        // The deletion must count as past too, and the disk takes no lower stamp.
        Revision replacement = new Revision(Math.min(reported.incarnation(), restored - 1), reported.stamp());
        Revision deletion = replacement.before(own.stamp());
        boolean outdated =
                (own.payload().isEmpty() ? deletion : replacement).isAfter(new Revision(past(topic), own.stamp()));
        if (outdated) {
            put(own.emptied().stamped(deletion.stamp()), deletion.incarnation());
        }
        return outdated;
    }

    /**
     * Numbers a message.
     *
     * @throws IllegalArgumentException if it is to be retained, and there is no room
     */
    Body.Entry number(Body.Entry draft) {
        if (draft.isRetained() && !draft.payload().isEmpty() && !makeRoom(draft)) {
            throw new IllegalArgumentException("no room to retain a message on '" + draft.topic() + "': this node's "
                    + retained.size() + " retained messages fill " + (maxBytes >> 20)
                    + " MiB; delete some by retaining an empty message, or raise messages.retained-memory");
        }
        long number = Objects.requireNonNullElse(numbers.get(draft.topic()), numberBase) + 1;
        numbers.put(draft.topic(), number);
        return draft.numbered(number);
    }

    /** Retains a numbered message, after passing to the queue what must come before it. */
    void retain(Body.Entry entry, Consumer<Body.Entry> queue) {
        if (!retains) { // an empty restatement spares the present members a request
            retains = true;
            queue.accept(Body.Entry.control(Body.Kind.BEGIN, FIRST));
            queue.accept(Body.Entry.control(Body.Kind.END, ByteString.EMPTY));
        }
        // Messages that were waiting for the disk together may exceed the limit, by at most the queue.
        if (makeRoom(entry) || !entry.payload().isEmpty() || retained.containsKey(entry.topic())) {
            Body.Entry kept = entry.payload().isEmpty() ? entry.emptied() : entry;
            if (entry.isDurable()) { // it was written with the log
                putSaved(kept, 0);
            } else {
                put(kept, 0);
            }
        }
    }

    private boolean makeRoom(Body.Entry entry) {
        if (!fits(entry)) {
            expire();
        }
        while (!fits(entry) && !deleted.isEmpty()) {
            remove(deleted.iterator().next());
        }
        return fits(entry);
    }

    private void put(Body.Entry entry, long incarnation) {
        changing.accept(entry.topic());
        hold(entry, incarnation);
        changes.put(entry.topic(), new Change(entry, incarnation, false));
    }

    private void putSaved(Body.Entry entry, long incarnation) {
        hold(entry, incarnation);
        changes.remove(entry.topic());
    }

    private void hold(Body.Entry entry, long incarnation) {
        String topic = entry.topic();
        if (incarnation == 0) {
            earlier.remove(topic);
        } else {
            earlier.put(topic, incarnation);
        }
        Body.Entry old = retained.put(topic, entry);
        bytes += RetainedStore.bytes(entry) - (old == null ? 0 : RetainedStore.bytes(old));
        if (old == null) {
            sorted.add(topic);
        }
        deleted.remove(topic);
        expiring.remove(topic);
        if (entry.payload().isEmpty()) {
            deleted.add(topic);
        } else if (entry.mark().hasLifetimeMillis()) {
            expiring.add(topic);
        }
    }

    private void expire() {
        long now = clock.wallMillis();
        expiring.stream()
                .map(topic -> Objects.requireNonNull(retained.get(topic)))
                .filter(entry -> entry.expiryMillis() <= now)
                .toList()
                .forEach(entry -> put(entry.emptied(), earlier.getOrDefault(entry.topic(), 0L)));
    }

    long stamp(String topic) {
        Body.Entry entry = retained.get(topic);
        return entry == null ? 0 : entry.stamp();
    }

    Collection<Body.Entry> retained() {
        return Collections.unmodifiableCollection(retained.values());
    }

    List<Change> takeChanges() {
        List<Change> taken = List.copyOf(changes.values());
        changes = new HashMap<>();
        return taken;
    }

    /** Takes back changes that could not be written. */
    void unsaved(List<Change> failed) {
        failed.forEach(change -> changes.putIfAbsent(change.entry.topic(), change));
    }

    private boolean fits(Body.Entry entry) {
        Body.Entry old = retained.get(entry.topic());
        return bytes + RetainedStore.bytes(entry) - (old == null ? 0 : RetainedStore.bytes(old)) <= maxBytes;
    }

    private void remove(String topic) {
        Body.Entry old = retained.remove(topic);
        if (old != null) {
            bytes -= RetainedStore.bytes(old);
            deleted.remove(topic);
            sorted.remove(topic);
            expiring.remove(topic);
            earlier.remove(topic);
            changing.accept(topic);
            changes.put(topic, new Change(old.emptied(), 0, true));
        }
    }

    /** Gives up this node's retained message on a topic if that of another source is newer. */
    void yieldTo(Delivery other, String self) {
        Body.Entry own = retained.get(other.topic());
        if (own != null && RetainedStore.replaces(other, own.stamp(), self)) {
            remove(own.topic());
            yielded = true;
        }
    }

    /** Returns whether this node has given up a message since the last call. */
    boolean takeYielded() {
        boolean was = yielded;
        yielded = false;
        return was;
    }

    void requestRestatement() {
        requested = true;
    }

    /** Must be called once a second. */
    void tick() {
        expire();
        allowanceBytes = Math.min(0, allowanceBytes) + bytesPerSecond;
        pauseSeconds = restated == null ? Math.max(0, pauseSeconds - 1) : pauseSeconds + RESTATING_SHARE - 1;
    }

    /** Returns the next entry of a restatement, or null if none is due. */
    Body.@Nullable Entry restate() {
        if (allowanceBytes <= 0 || (restated == null && (!requested || pauseSeconds > 0))) {
            return null;
        }
        if (restated == null) {
            requested = false;
            pauseSeconds = 1;
            restated = "";
            return Body.Entry.control(Body.Kind.BEGIN, ByteString.EMPTY);
        }
        String next = sorted.higher(restated);
        if (next != null) {
            Body.Entry entry = restated(next);
            restated = next;
            allowanceBytes -= entry.maxEncodedBytes();
            return entry;
        }
        restated = null;
        return doubted ? null : Body.Entry.control(Body.Kind.END, ByteString.EMPTY);
    }

    private Body.Entry restated(String topic) {
        Body.Entry entry = Objects.requireNonNull(retained.get(topic));
        if (past(topic) != 0) {
            entry = entry.with(
                    entry.mark().toBuilder().setPublishedIn(past(topic)).build());
        }
        boolean last = Objects.equals(numbers.get(topic), entry.number());
        return entry.as(last ? Body.Kind.RESTATED_LAST : Body.Kind.RESTATED);
    }

    /** Returns the wanted retained messages for a page. If they exceed a size or some are unknown, it requests a restatement instead. */
    RetainedValues valuesOrRestatement(Interest interest, int limitBytes) {
        RetainedValues.Builder values = RetainedValues.newBuilder();
        long size = 0;
        for (Iterator<String> topics = sorted.iterator(); topics.hasNext() && size <= limitBytes; ) {
            String topic = topics.next();
            if (interest.wants(topic)) {
                Body.Entry entry = restated(topic);
                size += entry.maxEncodedBytes();
                values.addItems(entry.item().setLatest(entry.kind() == Body.Kind.RESTATED_LAST));
            }
        }
        if (doubted || size > limitBytes) {
            requestRestatement();
            values.clearItems().setFollow(true);
        }
        return values.build();
    }
}
