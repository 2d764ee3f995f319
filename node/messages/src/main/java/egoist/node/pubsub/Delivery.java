package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.topic.TopicGap;
import egoist.node.topic.TopicItem;
import egoist.node.topic.TopicMessage;
import org.jspecify.annotations.Nullable;

/**
 * One item in a subscriber's queue: either a published message, or a <em>gap</em>, which reports missed messages. If
 * several subscriptions match a message, their queues share its content in memory.
 */
public final class Delivery {
    /** The memory of a delivery apart from its topic, payload and attributes. */
    static final int OVERHEAD_BYTES = 192;

    final Origin origin;
    /** The message. For a gap, it holds the topic and the count. */
    final Body.Entry entry;

    private final TopicGap.@Nullable Reason reason;
    private final String storedFor;
    private final long publishedMillis;

    /** The id in a session's queue; for an item that is only in memory, the negated id of the last stored one before it. */
    private long id;

    private boolean unsaved;
    private boolean update;

    /** The delivery that is charged for the content: this one, or the retained message that it repeats. */
    final Delivery content;

    // The references to the content, which SubscriberMemory counts.
    int references;
    int unreadReferences;

    private Delivery(
            Origin origin,
            Body.Entry entry,
            TopicGap.@Nullable Reason reason,
            String storedFor,
            long publishedMillis,
            @Nullable Delivery content) {
        this.origin = origin;
        this.entry = entry;
        this.reason = reason;
        this.storedFor = storedFor;
        this.publishedMillis = publishedMillis;
        this.content = content == null ? this : content;
    }

    static Delivery ofMessage(Origin origin, Body.Entry entry, long publishedMillis) {
        return new Delivery(origin, entry, null, "", publishedMillis, null);
    }

    static Delivery ofGap(Origin origin, String topic, long missed, TopicGap.Reason reason) {
        return new Delivery(origin, new Body.Entry(topic, missed, ByteString.EMPTY), reason, "", 0, null);
    }

    /** Returns this message as a retained one that a filter has asked for. */
    Delivery retainedFor(String filter, boolean isUpdate) {
        Delivery copy = new Delivery(origin, entry, null, filter, publishedMillis, content);
        copy.update = isUpdate;
        return copy;
    }

    /** Returns whether this retained message was fetched, but has changed while the subscription existed. A broker would have sent it at once. */
    public boolean isUpdate() {
        return update;
    }

    /** Returns a copy with an id, or with 0 for one that is only in memory. */
    Delivery storedAs(long storedId) {
        Delivery copy = new Delivery(origin, entry, reason, storedFor, publishedMillis, content);
        copy.id = storedId;
        copy.update = update;
        return copy;
    }

    /** Returns a copy that is only in memory, because it could not be stored with an id. */
    Delivery unsavedAs(long storedId) {
        Delivery copy = storedAs(-storedId);
        copy.unsaved = true;
        return copy;
    }

    /** Returns whether the item waits in memory in place of the disk, with the id {@link #placedAfter}. */
    boolean isUnsaved() {
        return unsaved;
    }

    /** Returns the item's id in a {@link StoredSession}, or 0 if it is only in memory. Ids rise, also across restarts. */
    public long storedId() {
        return Math.max(0, id);
    }

    /** Places an item that is only in memory after the stored items up to an id, unless it has a place. */
    void placeAfter(long storedId) {
        id = id == 0 ? -storedId : id;
    }

    long placedAfter() {
        return -id;
    }

    /** Returns whether this is a durable message as its source has published it, and not a retained copy. */
    boolean isLogged() {
        return entry.isDurable() && storedFor.isEmpty();
    }

    Delivery emptied() {
        return ofMessage(origin, entry.emptied(), publishedMillis);
    }

    /** Returns whether the message has expired by the machine's clock. */
    boolean isExpired(MessageClock clock) {
        return entry.mark().hasLifetimeMillis()
                && clock.wallMillis() - publishedMillis >= entry.mark().getLifetimeMillis();
    }

    long bytes() {
        return OVERHEAD_BYTES + entry.contentBytes();
    }

    public String topic() {
        return entry.topic();
    }

    /** Returns the gap, or null if this is a message. */
    public @Nullable TopicGap gap() {
        return reason == null ? null : new TopicGap(topic(), origin.id(), origin.name(), entry.number(), reason);
    }

    public ByteString payload() {
        return entry.payload();
    }

    /** Returns the bytes that the source attached. They are signed, but may be malformed. */
    public ByteString attributes() {
        return entry.attributes();
    }

    public boolean publishedRetained() {
        return entry.isRetained();
    }

    /** Returns when the message was published, as far as this node can tell, by the machine's clock. */
    public long publishedMillis() {
        return publishedMillis;
    }

    /** Returns the id of the source. */
    String source() {
        return origin.id();
    }

    /** Returns the filter for which this message was taken from the retained ones, or else an empty string. */
    public String storedFor() {
        return storedFor;
    }

    /** Returns the item as the Java API presents it, with a copy of the payload. */
    public TopicItem item() {
        TopicGap gap = gap();
        return gap != null
                ? gap
                : new TopicMessage(
                        topic(),
                        origin.id(),
                        origin.name(),
                        origin.incarnation(),
                        entry.number(),
                        payload().toByteArray(),
                        !storedFor.isEmpty());
    }
}
