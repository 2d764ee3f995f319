package egoist.node.pubsub;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.message.Body;
import egoist.node.pubsub.message.MessageClock;
import egoist.node.pubsub.store.Store;
import egoist.node.stream.rule.TopicRules;
import egoist.node.topic.Topics;
import egoist.node.wire.DurableWire;
import egoist.node.wire.DurableWire.Mark;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A message that an application wants to publish, together with its options, such as whether to store it on disk and
 * when it expires. The options are set through chained calls. Not thread-safe.
 */
public final class Draft {
    private static final int MAX_ATTEMPT_LENGTH = 128;

    final String topic;
    final ByteString payload;
    boolean retained;
    boolean durable;
    boolean confirmed;

    @Nullable
    String attempt;

    /** What is written in the same transaction as a durable message. */
    Store.Work alongside = database -> {};

    /** Runs when the work of {@link #alongside} is on the disk. */
    Runnable noted = () -> {};

    /** Whether an earlier message of the same {@link #series} has failed. */
    AtomicBoolean broken = new AtomicBoolean();

    private ByteString attributes = ByteString.EMPTY;
    private Mark mark = Body.NO_MARK;

    /** The failure of a message whose key an earlier message with another payload has. */
    public static final class KeyInUse extends IOException {
        KeyInUse() {
            super(
                    "an earlier message on this topic had the same key, but another payload; use a new key for each input");
        }
    }

    /** The failure of a message for which the store has no room. */
    public static final class StoreFull extends IOException {
        StoreFull(String reason) {
            super(reason);
        }
    }

    public Draft(String topic, ByteString payload) {
        this.topic = topic;
        this.payload = payload;
    }

    /** Returns the draft of a will. */
    static Draft of(DurableWire.Testament will) {
        Body.Entry entry = Body.Entry.of(will.getMessage());
        Draft draft = new Draft(entry.topic(), entry.payload())
                .retained(entry.isRetained())
                .attributes(entry.attributes());
        draft.mark = entry.mark().toBuilder()
                .setWill(will.getKey())
                .setWillSince(will.getSince())
                .build();
        return draft;
    }

    public Draft retained(boolean yes) {
        retained = yes;
        return this;
    }

    /** Attaches up to 8 KiB of {@link Delivery#attributes}. */
    public Draft attributes(ByteString bytes) {
        attributes = bytes;
        return this;
    }

    /** Lets the message expire this long after its publication. */
    public Draft lifetime(Duration time) {
        mark = mark.toBuilder().setLifetimeMillis(time.toMillis()).build();
        return this;
    }

    public Draft durable(boolean yes) {
        durable = yes;
        return this;
    }

    /** States that the publisher will ask for a confirmation, so the message must be able to reach a neighbour. */
    public Draft confirmed(boolean yes) {
        confirmed = yes;
        return this;
    }

    /**
     * Makes this durable message fail if an earlier one with the same flag has failed. Otherwise a publisher that
     * repeats everything from the first failure would change the order of its messages.
     */
    public Draft series(AtomicBoolean failed) {
        broken = failed;
        return this;
    }

    /** Identifies a durable message among those of its topic, so that it is published only once however often it is sent. */
    public Draft attempt(@Nullable String key) {
        attempt = key;
        return this;
    }

    /** Returns the key of one of several messages that share a key. The first has that key itself. */
    public static String attemptOf(String key, long index) {
        return index == 0 ? key : key + "\n" + index;
    }

    /** Sets a note of a session in the transaction that stores this durable message. */
    public Draft noting(StoredSession session, String key, ByteString value) {
        noted = () -> session.noted(key, value);
        alongside = database -> session.writeNote(database, key, value);
        return this;
    }

    /** Refuses a message that can never be published. */
    void check() {
        TopicRules.checkTopic(topic);
        if (payload.size() > Topics.MAX_MESSAGE_BYTES) {
            throw new IllegalArgumentException("the message has " + payload.size() + " bytes; at most "
                    + Topics.MAX_MESSAGE_BYTES + " (4 MiB) are allowed");
        }
        if (attributes.size() > Body.MAX_ATTRIBUTES) {
            throw new IllegalArgumentException("the message's properties have " + attributes.size() + " bytes; at most "
                    + Body.MAX_ATTRIBUTES + " are allowed");
        }
        if (attempt != null && (attempt.isEmpty() || attempt.length() > MAX_ATTEMPT_LENGTH)) {
            throw new IllegalArgumentException("the key of a message has 1 to " + MAX_ATTEMPT_LENGTH + " characters");
        }
    }

    /** Returns about the space that the message takes in the store. */
    long bytes() {
        return (long) Delivery.OVERHEAD_BYTES + topic.length() + payload.size() + attributes.size();
    }

    /** Returns the message without a number. */
    Body.Entry entry(long stamp, MessageClock clock) {
        boolean marked = durable || !mark.equals(Body.NO_MARK);
        return new Body.Entry(
                Body.Kind.MESSAGE,
                topic,
                0,
                payload,
                stamp,
                attributes,
                marked ? mark.toBuilder().setMillis(clock.wallMillis()).build() : Body.NO_MARK);
    }
}
