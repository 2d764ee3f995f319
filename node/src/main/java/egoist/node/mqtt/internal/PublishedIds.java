package egoist.node.mqtt.internal;

import egoist.node.topic.internal.Draft;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The packet ids of a client's messages that must not be published again if the client repeats them: with QoS 2 until PUBREL
 * (MQTT-4.3.3-2), also after a restart, and with QoS 1 until PUBACK is sent. Thread-safe.
 */
final class PublishedIds {
    private final SessionStore store;
    private final BitSet unreleased = new BitSet();

    /** The reason codes of the messages whose acknowledgement has not been sent. */
    private final Map<Integer, CompletableFuture<Integer>> unanswered = new HashMap<>();

    PublishedIds(SessionStore store) {
        this.store = store;
        store.publishedIds().forEach(unreleased::set);
    }

    /** Returns the reason code of an earlier attempt, or null if there was none or it has failed. */
    synchronized @Nullable CompletableFuture<Integer> earlierAttempt(int id, int qos, boolean duplicate) {
        CompletableFuture<Integer> code = unanswered.get(id);
        if (qos == 2 ? !unreleased.get(id) : !duplicate) {
            return null;
        } else if (code == null) {
            return qos == 2 ? Sender.SUCCESS : null;
        }
        return code.getNow(0) == 0 ? code : null;
    }

    /** Returns a message that is stored together with its packet id, if that is needed. */
    Draft note(Draft message, int id, int qos) {
        return qos == 2 ? store.withPublishedId(message, id) : message;
    }

    synchronized void add(int id, int qos, CompletableFuture<Integer> code) {
        unreleased.set(id, qos == 2);
        unanswered.put(id, code);
    }

    /** Records that PUBACK or PUBREC is being sent. After a failure, the id is free (MQTT 5, section 4.3.3). */
    synchronized void answered(int id, int code) {
        unanswered.remove(id);
        if (code != 0) {
            unreleased.clear(id);
        }
    }

    /** Records a PUBREL. */
    void release(int id) {
        synchronized (this) {
            unreleased.clear(id);
        }
        store.removePublishedId(id);
    }
}
