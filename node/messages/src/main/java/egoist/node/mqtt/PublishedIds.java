package egoist.node.mqtt;

import com.google.protobuf.ByteString;
import egoist.node.pubsub.Draft;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the packet ids of the messages that an MQTT client has published, so that a retransmitted message is not
 * published twice. An id with QoS 1 is kept until the server sends PUBACK. An id with QoS 2 is kept until the client
 * sends PUBREL (statement MQTT-4.3.3-2 of the specification), and survives a restart of the node if the session is
 * stored on disk. This class is thread-safe.
 */
final class PublishedIds {
    private final SessionStore store;

    /** The digests of the messages with QoS 2. */
    private final Map<Integer, ByteString> unreleased;

    /** The reason codes of the messages whose acknowledgement has not been sent. */
    private final Map<Integer, CompletableFuture<Integer>> unanswered = new HashMap<>();

    PublishedIds(SessionStore store) {
        this.store = store;
        this.unreleased = store.publishedIds();
    }

    /** Returns whether the client has released all its messages with QoS 2. */
    synchronized boolean isEmpty() {
        return unreleased.isEmpty();
    }

    /** Returns what tells a repetition from another message with the same packet id. */
    static ByteString digest(MqttPublication message) {
        CRC32C sum = new CRC32C();
        sum.update((message.topic() + "\0").getBytes(StandardCharsets.UTF_8));
        sum.update(message.payload().asReadOnlyByteBuffer());
        return ByteString.copyFrom(
                ByteBuffer.allocate(Integer.BYTES).putInt((int) sum.getValue()).array());
    }

    /**
     * Returns the reason code of an earlier attempt, or null if there was none or it has failed. Another message with
     * the same id is new, as in mosquitto: its client has lost its state.
     */
    synchronized @Nullable CompletableFuture<Integer> earlierAttempt(
            int id, int qos, boolean duplicate, ByteString digest) {
        ByteString earlier = unreleased.get(id);
        CompletableFuture<Integer> code = unanswered.get(id);
        if (qos == 2 ? earlier == null || !(earlier.isEmpty() || earlier.equals(digest)) : !duplicate) {
            return null;
        } else if (code == null) {
            return qos == 2 ? Sender.SUCCESS : null;
        }
        return code.getNow(0) == 0 ? code : null;
    }

    /** Returns a message that is stored together with its packet id, if that is needed. */
    Draft note(Draft message, int id, int qos, ByteString digest) {
        return qos == 2 ? store.withPublishedId(message, id, digest) : message;
    }

    synchronized void add(int id, int qos, ByteString digest, CompletableFuture<Integer> code) {
        unreleased.compute(id, (key, earlier) -> qos == 2 ? digest : null);
        unanswered.put(id, code);
    }

    /** Records that PUBACK or PUBREC is being sent. After a failure, the id is free (MQTT 5, section 4.3.3). */
    synchronized void answered(int id, int code) {
        unanswered.remove(id);
        if (code != 0) {
            unreleased.remove(id);
        }
    }

    /** Records a PUBREL. */
    void release(int id) {
        synchronized (this) {
            unreleased.remove(id);
        }
        store.removePublishedId(id);
    }
}
