package egoist.node.pubsub;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import egoist.node.identity.GlobalId;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.topic.Filters;
import egoist.node.topic.TopicGap;
import egoist.node.wire.DurableWire.Mark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the retained message of each topic in memory, so that a new subscriber can be given the topic's current value,
 * as in MQTT. If several nodes retain a message on the same topic, the message with the highest timestamp wins. A
 * deleted or expired message leaves a tombstone, so that another node's older message does not reappear. When the store
 * exceeds its memory limit, tombstones are discarded first. Not thread-safe.
 */
final class RetainedStore {
    /** How a message compares with the stored one of its topic. */
    enum Change {
        /** It is the first of its topic, or follows its source's earlier one. */
        NEW,
        /** It was withdrawn, and its source retains it again. */
        RETURNED,
        /** Subscribers may have had it, but before the one that it replaces. */
        CORRECTION,
        /** It is known, or changes nothing that subscribers see. */
        NO_NEWS,
        /** It is a will that this node has already delivered for its source. */
        ANTICIPATED,
        /** It is older than the stored one. */
        OUTDATED;

        boolean isVisible() {
            return this == NEW || this == RETURNED || this == CORRECTION;
        }
    }

    /** The memory of a stored message apart from its topic, payload and attributes. */
    private static final int OVERHEAD_BYTES = 280;

    /** The time for this node to find the members after its start, and to fetch their messages. */
    private static final int OUTDATED_SECONDS = 30;

    private final long maxBytes;
    private final Runnable overflow;
    private final Consumer<String> changing;
    private final NavigableMap<String, Value> values = new TreeMap<>();
    private final Map<GlobalId, Share> shares = new HashMap<>();
    private final Map<String, Value> tombstones = new LinkedHashMap<>();
    private final Set<Value> expiring = new HashSet<>();
    private Set<String> changed = new HashSet<>();
    private long bytes;

    /** Whether a message has ended that may have hidden older ones of other sources. */
    private boolean exposed;

    private boolean distrustsLoaded;
    private boolean loading;
    private int outdatedSeconds;

    /** A value for the disk. A withdrawn one is stored too, because it still shows that an older one must not return. */
    record Saved(Delivery message, boolean withdrawn) {}

    private static final class Value {
        private Delivery message;
        /** The {@link Subscriptions#version} at which the message was withdrawn, or -1. */
        private long withdrawn = -1;

        private boolean confirmed = true;

        /** Whether the message is from the disk. */
        private boolean loaded;

        /** Whether this tombstone stands for a later message, which the disk lacks. */
        private boolean outdated;

        /** The stamp up to which a message is then certainly not that later one. */
        private long outdatedUpTo;

        private Value(Delivery message) {
            this.message = message;
        }

        private boolean isTombstone() {
            return message.payload().isEmpty();
        }
    }

    /** The messages of one source, oldest first. */
    private static final class Share {
        private final Map<String, Value> values = new LinkedHashMap<>();
        private long bytes;
        /** The source, if one of its messages was discarded for lack of room. */
        private @Nullable Origin truncated;

        /** The source's store has missed some of its incarnations below this one. */
        private long restored;
    }

    /**
     * Creates an empty store.
     *
     * @param overflow runs for each message that is discarded for lack of room
     * @param changing takes each topic whose message is about to differ from that on the disk
     */
    RetainedStore(long maxBytes, Runnable overflow, Consumer<String> changing) {
        this.changing = changing;
        this.maxBytes = maxBytes;
        this.overflow = overflow;
    }

    static long bytes(Body.Entry entry) {
        return OVERHEAD_BYTES + entry.contentBytes();
    }

    /** Returns whether a message replaces that of another source. All nodes decide alike. */
    static boolean replaces(Delivery message, long otherStamp, String otherSource) {
        long stamp = message.entry.stamp();
        return stamp > otherStamp || (stamp == otherStamp && message.source().compareTo(otherSource) > 0);
    }

    /**
     * Stores a message unless a newer one is known. A source's own later statement always holds.
     *
     * @param replayed whether later messages of the source may have come first
     */
    Change put(Delivery message, boolean replayed) {
        Value old = find(message.topic(), message.origin.member());
        boolean invisible = message.payload().isEmpty() && (old == null || old.isTombstone());
        Change result = old == null ? Change.NEW : compare(message, old, replayed);
        if (old == null) {
            add(message);
        } else if (result == Change.NO_NEWS || result == Change.OUTDATED) {
            return result;
        } else {
            exposed |= old.withdrawn < 0 && message.entry.stamp() < old.message.entry.stamp();
            replace(old, message, -1);
        }
        trim();
        return invisible && result != Change.ANTICIPATED ? Change.NO_NEWS : result;
    }

    private static Change compare(Delivery message, Value old, boolean replayed) {
        Body.Entry entry = message.entry;
        Body.Entry known = old.message.entry;
        boolean sameSource = old.message.source().equals(message.source());
        if (old.outdated && (replayed || entry.kind() != Body.Kind.MESSAGE) && entry.stamp() <= old.outdatedUpTo) {
            old.confirmed = true;
            return Change.NO_NEWS;
        } else if (sameSource && known.mark().getPresumed()) {
            return anticipates(known.mark(), entry.mark()) && old.withdrawn < 0
                    ? Change.ANTICIPATED
                    : Change.CORRECTION;
        } else if (!sameSource) {
            return old.withdrawn >= 0 || replaces(message, known.stamp(), old.message.source())
                    ? Change.CORRECTION
                    : Change.OUTDATED;
        } else if (isSame(old, entry)) {
            old.confirmed = true;
            return old.withdrawn < 0 ? Change.NO_NEWS : Change.RETURNED;
        } else if (replayed && Revision.of(old.message).isAfter(Revision.of(message))) {
            return known.isDurable() ? Change.NO_NEWS : Change.OUTDATED; // a durable one is replayed after this message
        }
        return entry.stamp() >= known.stamp() ? Change.NEW : Change.CORRECTION;
    }

    /** Expiry and withdrawal empty a message. After a crash, its source may use its stamp and number again. */
    private static boolean isSame(Value old, Body.Entry entry) {
        Body.Entry known = old.message.entry;
        return known.stamp() == entry.stamp()
                && known.number() == entry.number()
                && (old.isTombstone()
                        || known.mark().hasLifetimeMillis()
                        || known.payload().equals(entry.payload()));
    }

    /** Returns whether a topic's value is a will that this node has delivered for its source. */
    boolean anticipates(String topic, Mark will) {
        Value value = values.get(topic);
        return value != null && value.withdrawn < 0 && anticipates(value.message.entry.mark(), will);
    }

    private static boolean anticipates(Mark known, Mark will) {
        return known.getPresumed() && known.getWill() == will.getWill() && known.getWillSince() == will.getWillSince();
    }

    /**
     * Takes the incarnation in which a source last found its store to be outdated, from the field {@code restored} of
     * its page.
     */
    void protect(GlobalId source, long incarnation) {
        share(source).restored = incarnation;
    }

    /** Returns whether the source of a value may have forgotten it, so that its silence does not end it. */
    private boolean isProtected(Value value) {
        return value.message.origin.incarnation() < share(value.message.origin.member()).restored;
    }

    /**
     * If a restated message is older than the one known from the same source, confirms the known one and returns its
     * revision. Otherwise returns null.
     */
    @Nullable
    Revision outdates(Delivery restated) {
        Value value = values.get(restated.topic());
        if (value == null
                || !value.message.source().equals(restated.source())
                || (value.message.entry.mark().getPresumed() && !isProtected(value))) {
            return null;
        }
        Mark mark = restated.entry.mark();
        Revision known = Revision.of(value.message);
        // A source cannot always tell that it was restored, but the places in its log still show the order.
        boolean newer = mark.getPublishedIn() != 0
                ? known.isAfter(Revision.of(restated)) && !isSame(value, restated.entry)
                : share(restated.origin.member()).restored == 0
                        && restated.entry.isDurable()
                        && value.message.entry.mark().getSequence() > mark.getSequence();
        value.confirmed |= newer;
        return newer ? known : null;
    }

    /** Returns whether a message is the current one of its topic. */
    boolean holds(Delivery message) {
        Value value = values.get(message.topic());
        return value != null
                && value.message.entry.stamp() == message.entry.stamp()
                && value.message.source().equals(message.source());
    }

    /** Turns the messages that have expired into tombstones. */
    void expire(MessageClock clock) {
        expiring.stream()
                .filter(value -> value.message.isExpired(clock))
                .toList()
                .forEach(value -> replace(value, value.message.emptied(), -1));
    }

    /** Returns, once, whether this node must fetch the messages of all sources again. */
    boolean takeExposed() {
        boolean was = exposed;
        exposed = false;
        return was;
    }

    boolean hasChanges() {
        return !changed.isEmpty();
    }

    /** Returns the topics that have changed since the last call, with their messages or tombstones. */
    Map<String, Optional<Saved>> takeChanges() {
        Map<String, Optional<Saved>> changes = new HashMap<>();
        for (String topic : changed) {
            Value value = values.get(topic);
            changes.put(topic, Optional.ofNullable(value).map(one -> new Saved(one.message, one.withdrawn >= 0)));
        }
        changed = new HashSet<>();
        return changes;
    }

    /** Takes a withdrawn message from the disk, unless this run has one already. */
    void restoreWithdrawn(Delivery message) {
        if (!values.containsKey(message.topic())) {
            add(message).withdrawn = 0;
            trim();
        }
    }

    /** Takes another member's message from the disk that a later one has replaced, unless this run has one already. */
    void restoreOutdated(Delivery message) {
        if (!values.containsKey(message.topic())) {
            Value value = add(message.emptied());
            value.withdrawn = 0;
            value.outdated = true;
            value.outdatedUpTo = message.entry.stamp();
            outdatedSeconds = OUTDATED_SECONDS;
            trim();
        }
    }

    /** Returns whether the topic's last message is not on the disk, and a member may be about to send it. */
    boolean isAwaited(String topic) {
        Value value = values.get(topic);
        return value != null && value.outdated && outdatedSeconds > 0;
    }

    /**
     * Withdraws a fetched message until its source restates it, because it need not be the awaited one.
     *
     * @param version the last one of the filters that have had it
     */
    void keepAwaiting(Delivery fetched, long version) {
        Value value = values.get(fetched.topic());
        if (value != null && !value.outdated) {
            replace(value, value.message.emptied(), version);
            value.outdated = true;
            value.outdatedUpTo = value.message.entry.stamp() - 1;
        }
    }

    /** Notes that a source's deletion stands for a message that was lost. Returns its gap, unless the topic has a later one. */
    Optional<Delivery> showAsGap(String topic, GlobalId source) {
        Value value = values.get(topic);
        if (value == null
                || !value.isTombstone()
                || !value.message.origin.member().equals(source)) {
            return Optional.empty();
        }
        value.outdated = true;
        value.outdatedUpTo = value.message.entry.stamp();
        outdatedSeconds = OUTDATED_SECONDS;
        return Optional.of(gapFor(value.message));
    }

    /** Must be called once a second. If no member has sent the replacement of an outdated message, all are asked again. */
    void pollOutdated() {
        if (outdatedSeconds > 0 && --outdatedSeconds == 0) {
            for (Value value : tombstones.values()) {
                exposed |= value.outdated && value.withdrawn >= 0;
                value.outdated &= value.withdrawn < 0;
            }
        }
    }

    /** Returns the topics that this run has changed before the disk was readable. Call {@link #loadedExcept} next. */
    Set<String> beginLoading() {
        loading = true;
        return takeChanges().keySet();
    }

    /** Marks the values as read from the disk, except on the topics that this run had changed before the disk was readable. */
    void loadedExcept(Set<String> topics) {
        loading = false;
        values.forEach((topic, value) -> value.loaded = !topics.contains(topic));
        changed = new HashSet<>(topics);
    }

    /** Notes that the disk was older than the last run, so that its values last only if their sources confirm them. */
    void distrustLoaded() {
        distrustsLoaded = true;
    }

    void unsaved(Set<String> topics) {
        changed.addAll(topics);
    }

    private void trim() {
        while (bytes > maxBytes) {
            if (tombstones.isEmpty()) {
                Share largest = Collections.max(shares.values(), Comparator.comparingLong(share -> share.bytes));
                Value oldest = largest.values.values().iterator().next();
                largest.truncated = oldest.message.origin;
                remove(oldest);
                overflow.run();
            } else {
                remove(tombstones.values().iterator().next());
            }
        }
    }

    private Share share(GlobalId source) {
        return shares.computeIfAbsent(source, id -> new Share());
    }

    /** Returns the value of a topic, in constant time if it is from the expected source. */
    private @Nullable Value find(String topic, GlobalId expected) {
        Share share = shares.get(expected);
        Value value = share == null ? null : share.values.get(topic);
        return value != null ? value : values.get(topic);
    }

    @CanIgnoreReturnValue
    private Value add(Delivery message) {
        Value value = new Value(message);
        values.put(message.topic(), value);
        count(value, 1).put(message.topic(), value);
        return value;
    }

    private void replace(Value value, Delivery message, long withdrawn) {
        String topic = value.message.topic(); // the maps and the message share this copy
        count(value, -1).remove(topic);
        value.message = Delivery.ofMessage(message.origin, message.entry.on(topic), message.publishedMillis());
        value.withdrawn = withdrawn;
        value.confirmed = true;
        value.loaded = false;
        value.outdated &= value.isTombstone() && message.entry.kind() != Body.Kind.MESSAGE;
        count(value, 1).put(topic, value);
    }

    private void remove(Value value) {
        values.remove(value.message.topic());
        count(value, -1).remove(value.message.topic());
    }

    /** Adds (1) or subtracts (-1) the memory of a value, and returns the map to which it belongs. */
    private Map<String, Value> count(Value value, int sign) {
        long change = sign * bytes(value.message.entry);
        bytes += change;
        changed.add(value.message.topic());
        if (!loading) {
            changing.accept(value.message.topic());
        }
        if (sign < 0) {
            expiring.remove(value);
        } else if (value.message.entry.mark().hasLifetimeMillis()) {
            expiring.add(value);
        }
        if (value.isTombstone()) {
            return tombstones;
        }
        Share share = share(value.message.origin.member());
        share.bytes += change;
        return share.values;
    }

    /** Returns the messages and tombstones of a source. */
    private List<Value> of(GlobalId source) {
        Stream<Value> deleted = tombstones.values().stream()
                .filter(value ->
                        value.withdrawn < 0 && value.message.origin.member().equals(source));
        return Stream.concat(share(source).values.values().stream(), deleted).toList();
    }

    /** Marks the messages of a source as unconfirmed until {@link #put} sees them again. */
    void doubt(GlobalId source) {
        share(source).truncated = null;
        of(source).forEach(value -> value.confirmed = false);
    }

    /** Withdraws what a source no longer retains. That includes deletions, which a node that starts later would lack. */
    void withdrawUnconfirmed(GlobalId source, long version) {
        for (Value value : of(source)) {
            if (!value.confirmed && (!isProtected(value) || (value.loaded && distrustsLoaded))) {
                withdraw(value, version);
            }
        }
    }

    void withdraw(GlobalId source, long version) {
        of(source).forEach(value -> withdraw(value, version));
        shares.remove(source);
    }

    private void withdraw(Value value, long version) {
        replace(value, value.message.emptied(), version);
        exposed = true;
    }

    /** Removes messages without a tombstone. */
    void removeIf(Predicate<Delivery> unwanted) {
        values.values().stream()
                .filter(value -> unwanted.test(value.message))
                .toList()
                .forEach(this::remove);
    }

    /** Returns the message or the deletion that is current on a topic, or null. */
    @Nullable
    Delivery current(String topic) {
        Value value = values.get(topic);
        return value == null || value.withdrawn >= 0 ? null : value.message;
    }

    /** Returns the stamp that a message must exceed to replace the known one. */
    long stamp(String topic) {
        Value value = values.get(topic);
        return value == null ? 0 : value.message.entry.stamp();
    }

    /** Returns the {@link Subscriptions#version} at which the message of a topic was withdrawn, or -1. */
    long withdrawnAt(String topic) {
        Value value = values.get(topic);
        return value == null ? -1 : value.withdrawn;
    }

    /** Returns each message that matches a filter once, after a gap for each source whose messages did not all fit. An outdated one becomes a gap. */
    List<Delivery> matching(List<String> filters) {
        List<Delivery> found = new ArrayList<>();
        Set<Value> seen = new HashSet<>();
        for (String filter : filters) {
            boolean wildcard = Filters.hasWildcard(filter);
            for (Share share : shares.values()) {
                if (share.truncated != null && (wildcard || !values.containsKey(filter))) {
                    found.add(Delivery.ofGap(share.truncated, filter, TopicGap.UNKNOWN, TopicGap.Reason.LOST));
                }
            }
            String from = Filters.prefix(filter);
            for (Value value : values.subMap(from, true, wildcard ? from + Character.MAX_VALUE : from, true)
                    .values()) {
                boolean shown = value.outdated || !value.isTombstone();
                if (shown && Filters.matches(filter, value.message.topic()) && seen.add(value)) {
                    found.add(value.outdated ? gapFor(value.message) : value.message.retainedFor(filter, false));
                }
            }
        }
        return found;
    }

    private static Delivery gapFor(Delivery outdated) {
        return Delivery.ofGap(outdated.origin, outdated.topic(), TopicGap.UNKNOWN, TopicGap.Reason.LOST);
    }

    int size() {
        return values.size() - tombstones.size();
    }
}
