package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import egoist.node.pubsub.Draft;
import egoist.node.pubsub.NodeTopics;
import egoist.node.pubsub.StoredSession;
import egoist.node.pubsub.SubscriptionFeed;
import egoist.node.pubsub.store.NotStored;
import egoist.node.topic.StoreLimits;
import egoist.node.wire.MqttWire.CopyNote;
import egoist.node.wire.MqttWire.ExpiryNote;
import egoist.node.wire.MqttWire.FilterNote;
import egoist.node.wire.MqttWire.PublishedNote;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Saves one MQTT client's session in the node's message database, so that the session survives a restart. Beside the
 * client's queue of messages, it stores the topic filters, the session's expiry interval and the packet ids of
 * unfinished QoS 2 exchanges. The code calls these stored values notes, and {@code mqtt.proto} defines their format. A
 * session that is not persistent has only a queue in memory.
 *
 * <p>Changes reach the disk in the order in which they were made. The connection calls {@link #awaitSync} before it
 * writes to the client, so that it does not confirm a change that a restart could undo. This class is thread-safe.
 */
final class SessionStore {
    private static final String NAMES = NodeTopics.MQTT_SESSIONS;
    private static final String EXPIRY = "expiry";
    private static final String FILTER = "filter/";
    private static final String IN = "in/";
    private static final String OUT = "out/";

    final SubscriptionFeed feed;
    private final @Nullable StoredSession stored;
    private final NodeTopics topics;
    private final String name;

    /**
     * Opens or creates the state of a client. Throws {@link IllegalStateException} if the node accepts no further one.
     */
    SessionStore(NodeTopics topics, String clientId, boolean persistent) {
        this.topics = topics;
        this.name = NAMES + clientId;
        this.stored = persistent && topics.stores() ? topics.session(name) : null;
        this.feed = stored == null ? topics.open() : stored.feed();
    }

    /** Returns the client ids of the sessions that an earlier listener has left. */
    static List<String> clientIds(NodeTopics topics) {
        return topics.stores()
                ? topics.sessionNames(NAMES).stream()
                        .map(name -> name.substring(NAMES.length()))
                        .toList()
                : List.of();
    }

    boolean isStored() {
        return stored != null;
    }

    /** Returns whether an operator has ended the session. */
    boolean hasEnded() {
        return stored != null && stored.isDiscarded();
    }

    /** Queues a gap if an operator has ended this client's previous session. */
    void reportEarlierEnd() {
        if (stored != null) {
            stored.reportEarlierEnd();
        }
    }

    /** Tells the node whether the messages of a filter may be lost, or may arrive twice. */
    void setQos(String filter, int qos) {
        if (stored != null) {
            stored.setAtMostOnce(filter, qos == 0);
            stored.setExactlyOnce(filter, qos == 2);
        }
    }

    void setAway(boolean yes) {
        if (stored != null) {
            stored.setAway(yes);
        }
    }

    boolean hasUnread() {
        return feed.peek() != null || (stored != null && stored.hasUnread());
    }

    long expirySeconds() {
        return read(EXPIRY, Function.identity(), ExpiryNote.parser())
                .getOrDefault("", ExpiryNote.getDefaultInstance())
                .getSeconds();
    }

    Map<String, FilterNote> filters() {
        return read(FILTER, Function.identity(), FilterNote.parser());
    }

    /**
     * Returns the packet ids of the client's unreleased messages, with their digests. A store of format 2 has empty
     * ones.
     */
    Map<Integer, ByteString> publishedIds() {
        Map<Integer, ByteString> digests = new HashMap<>();
        read(IN, Integer::valueOf, PublishedNote.parser()).forEach((id, note) -> digests.put(id, note.getDigest()));
        return digests;
    }

    /** Returns the unfinished copies in the order in which they were sent (MQTT-4.6.0-4). */
    Map<Integer, CopyNote> copies() {
        Map<Integer, CopyNote> sorted = new LinkedHashMap<>();
        read(OUT, Integer::valueOf, CopyNote.parser()).entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<Integer, CopyNote> copy) ->
                                copy.getValue().getOrder())
                        .thenComparingLong(copy -> copy.getValue().getStoredId())
                        .thenComparing(Map.Entry::getKey))
                .forEach(copy -> sorted.put(copy.getKey(), copy.getValue()));
        return sorted;
    }

    private <K, V> Map<K, V> read(String prefix, Function<String, K> key, Parser<V> parser) {
        Map<K, V> found = new HashMap<>();
        Map<String, ByteString> notes = stored == null ? Map.of() : stored.notes();
        notes.forEach((note, value) -> {
            try {
                if (note.startsWith(prefix)) {
                    found.put(key.apply(note.substring(prefix.length())), parser.parseFrom(value));
                }
            } catch (InvalidProtocolBufferException | NumberFormatException e) {
                throw new IllegalStateException("its note '" + note + "' is damaged", e);
            }
        });
        return found;
    }

    void putExpiry(long seconds) {
        change(session -> session.put(
                EXPIRY, ExpiryNote.newBuilder().setSeconds(seconds).build().toByteString()));
    }

    void putFilter(String filter, FilterNote options) {
        setQos(filter, options.getQos());
        change(session -> session.put(FILTER + filter, options.toByteString()));
    }

    void removeFilter(String filter) {
        change(session -> {
            session.setAtMostOnce(filter, false);
            session.setExactlyOnce(filter, false);
            session.remove(FILTER + filter);
        });
    }

    /** Adds the packet id of a QoS 2 message to the transaction that stores the message. */
    Draft withPublishedId(Draft message, int packetId, ByteString digest) {
        return stored == null
                ? message
                : message.noting(
                        stored,
                        IN + packetId,
                        PublishedNote.newBuilder().setDigest(digest).build().toByteString());
    }

    void removePublishedId(int packetId) {
        change(session -> session.remove(IN + packetId));
    }

    void putCopy(int packetId, CopyNote copy) {
        change(session -> session.put(OUT + packetId, copy.toByteString()));
    }

    /** Needs no sync, because a crash would only repeat a PUBREL. */
    void removeCopy(int packetId) {
        if (stored != null) {
            stored.removeLazily(OUT + packetId);
        }
    }

    /** Deletes a message, if it is stored. Needs no sync, because a copy with QoS 2 has its note. */
    void release(long storedId) {
        if (stored != null && storedId != 0) {
            stored.release(storedId);
        }
    }

    /** Makes the stored messages that have not been released unread. */
    void redeliver() {
        if (stored != null) {
            stored.redeliver();
        }
    }

    private void change(Consumer<StoredSession> action) {
        if (stored != null) {
            action.accept(stored);
        }
    }

    /** Returns whether a restart would undo a change, or bring back the session that a clean start has ended. */
    boolean needsSync() {
        return stored == null ? topics.isEnding(name) : stored.needsSync();
    }

    /** Waits until those changes are on disk, or throws {@link NotStored}. */
    void awaitSync() {
        if (stored == null) {
            topics.store().awaitSync(StoreLimits.FOREVER);
        } else {
            stored.awaitSync();
        }
    }

    /** Leaves a stored session to collect messages for a later listener. */
    void keep(Duration time) {
        if (stored != null) {
            stored.keepFor(time);
            stored.detach();
        }
    }

    void discard() {
        if (stored == null) {
            feed.close();
        } else {
            stored.discard();
        }
    }
}
