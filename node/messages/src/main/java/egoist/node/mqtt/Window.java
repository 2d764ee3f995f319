package egoist.node.mqtt;

import egoist.node.pubsub.Delivery;
import egoist.node.wire.MqttWire.CopyNote;
import egoist.node.wire.MqttWire.FilterNote;
import io.netty.handler.codec.mqtt.MqttVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the PUBLISH packets that the MQTT server has prepared for one client and that the client has not yet
 * acknowledged. It assigns their packet ids, and limits how many are in flight.
 *
 * <p>After a packet has been sent, only its message's position in the client's queue is kept. If the client reconnects,
 * the message is read from that position again. The packet ids of QoS 2 messages are saved on disk with a persistent
 * session, so that they survive a restart. Callers must hold the lock of the {@link MqttSession}.
 */
final class Window {
    private static final int MAX_PACKET_ID = 65_535;
    /**
     * Before MQTT 5 a client cannot state its limit. A bridged mosquitto loses messages beyond this many with QoS 2.
     */
    private static final int ASSUMED_QOS_2_WINDOW = 20;

    private static final long NOT_READ = Long.MAX_VALUE;

    private final SessionStore store;

    /** The copies that wait for PUBACK or PUBREC, by packet id, in the order of sending. */
    private final Map<Integer, Copy> unacknowledged = new LinkedHashMap<>();

    /** The copies that the current connection has yet to send. */
    private final ArrayDeque<Copy> unsent = new ArrayDeque<>();

    /** The messages that the store will yield again, by their stored ids. */
    private final TreeMap<Long, Message> expected = new TreeMap<>();

    private final Set<Integer> awaitingPubComp = new LinkedHashSet<>();

    /**
     * The ids in {@code awaitingPubComp} whose PUBREL the current connection has yet to send, although no PUBREC has
     * arrived.
     */
    private final List<Integer> abandoned = new ArrayList<>();

    /** The packet ids that count against the client's Receive Maximum. */
    private final Set<Integer> outstanding = new HashSet<>();

    private int lastPacketId;
    private long lastOrder;
    private int size;
    /** The limit on packets in flight that applies from the first message with QoS 2 on. */
    private int sizeWithQos2;

    private boolean keepsRead;

    private static final class Message {
        private final long storedId;
        private final List<Copy> copies = new ArrayList<>(1);
        private long position = NOT_READ;
        private String topic = "#";
        private boolean noted;
        private boolean discarded;

        private Message(long storedId) {
            this.storedId = storedId;
        }
    }

    /** One PUBLISH packet. Its id is 0 for QoS 0. */
    static final class Copy {
        final int packetId;
        final FilterNote options;
        private final Message message;
        private @Nullable Delivery item;
        private boolean attempted;

        private Copy(int packetId, FilterNote options, Message message) {
            this.packetId = packetId;
            this.options = options;
            this.message = message;
        }

        String topic() {
            return message.topic;
        }

        boolean isRepeated() {
            return attempted;
        }
    }

    /** Restores the unfinished exchanges that were saved with the session. */
    Window(SessionStore store) {
        this.store = store;
        store.copies().forEach((packetId, note) -> {
            lastPacketId = packetId;
            lastOrder = note.getOrder();
            Message message = expected.computeIfAbsent(note.getStoredId(), Message::new);
            message.noted = true;
            if (note.getReceived()) {
                awaitingPubComp.add(packetId);
            } else {
                addCopy(packetId, note.getOptions(), message).attempted = true;
            }
        });
    }

    private Copy addCopy(int packetId, FilterNote options, Message message) {
        Copy copy = new Copy(packetId, options, message);
        message.copies.add(copy);
        if (packetId != 0) {
            unacknowledged.put(packetId, copy);
        }
        return copy;
    }

    /**
     * Prepares a new connection to repeat what is unacknowledged (MQTT-4.4.0-1), and returns the ids that need PUBREL.
     */
    List<Integer> attach(ConnectRequest request) {
        sizeWithQos2 =
                request.version() == MqttVersion.MQTT_5.protocolLevel() ? request.window() : ASSUMED_QOS_2_WINDOW;
        size = awaitingPubComp.isEmpty() ? request.window() : sizeWithQos2;
        if (request.expirySeconds() > 0 && !keepsRead) {
            keepsRead = true;
            store.feed.keepRead();
        }
        List<Copy> withQos0 = unsent.stream().filter(copy -> copy.packetId == 0).toList();
        unsent.clear();
        unacknowledged.values().stream()
                .filter(copy -> copy.message.position != NOT_READ)
                .forEach(unsent::add);
        unsent.addAll(withQos0);
        abandoned.clear();
        outstanding.clear();
        outstanding.addAll(awaitingPubComp);
        return List.copyOf(awaitingPubComp);
    }

    boolean isFull() {
        return outstanding.size() >= size;
    }

    /** Returns whether the client has acknowledged all that it has been sent. */
    boolean isSettled() {
        return outstanding.isEmpty();
    }

    /** Returns whether no message waits to be sent or acknowledged. */
    boolean isEmpty() {
        return unacknowledged.isEmpty() && unsent.isEmpty();
    }

    /** Takes the item that has just been read if the store has repeated it, and returns false if it is new. */
    boolean addRepeated(Delivery item) {
        if (expected.isEmpty() || item.storedId() == 0) {
            return false;
        }
        long lastLost =
                item.gap() == null ? item.storedId() - 1 : item.storedId(); // a gap takes the id of a lost message
        while (!expected.isEmpty() && expected.firstKey() <= lastLost) {
            Message lost = expected.pollFirstEntry().getValue();
            lost.discarded = true;
            List.copyOf(lost.copies).forEach(this::abandon);
        }
        Message message = expected.remove(item.storedId());
        if (message != null) {
            enqueue(message, item);
        }
        return message != null;
    }

    /** Takes the item that has just been read, with the options of each copy. Their QoS is that of the delivery. */
    void add(Delivery item, List<FilterNote> copies) {
        Message message = new Message(item.storedId());
        for (FilterNote options : copies) {
            addCopy(options.getQos() == 0 ? 0 : freePacketId(), options, message);
            message.noted |= options.getQos() == 2 && store.isStored();
        }
        if (message.noted) {
            message.copies.stream().filter(copy -> copy.packetId != 0).forEach(copy -> note(copy, false));
        }
        enqueue(message, item);
    }

    private void enqueue(Message message, Delivery item) {
        message.position = keepsRead ? store.feed.position() : 0;
        message.topic = item.topic();
        for (Copy copy : message.copies) {
            if (!outstanding.contains(copy.packetId)) {
                copy.item = item;
                unsent.add(copy);
            }
        }
        releaseIfComplete(message);
    }

    private int freePacketId() {
        do {
            lastPacketId = lastPacketId % MAX_PACKET_ID + 1;
        } while (unacknowledged.containsKey(lastPacketId) || awaitingPubComp.contains(lastPacketId));
        return lastPacketId;
    }

    private void note(Copy copy, boolean received) {
        store.putCopy(
                copy.packetId,
                CopyNote.newBuilder()
                        .setStoredId(copy.message.storedId)
                        .setOptions(copy.options)
                        .setReceived(received)
                        .setOrder(++lastOrder)
                        .build());
    }

    /** Returns the next copy to send, or null. */
    @Nullable
    Copy peek() {
        return unsent.peek();
    }

    /** Returns a copy's message, or null if it has been discarded for lack of memory. */
    @Nullable
    Delivery item(Copy copy) {
        return copy.item != null ? copy.item : store.feed.kept(copy.message.position);
    }

    /** Records that the copy of {@link #peek} is being sent. */
    void sent(Copy copy) {
        unsent.remove();
        copy.item = null;
        copy.attempted = true;
        size = copy.options.getQos() == 2 ? sizeWithQos2 : size;
        if (copy.packetId == 0) {
            complete(copy);
        } else {
            outstanding.add(copy.packetId);
        }
    }

    /** Asks the store for a copy whose message is no longer in memory. Returns false if it is not stored either. */
    boolean readAgain(Copy lost) {
        if (lost.message.storedId == 0 || !store.isStored()) {
            return false;
        }
        for (Copy copy : unacknowledged.values()) {
            if (copy.message.storedId != 0) {
                copy.message.position = NOT_READ;
                expected.put(copy.message.storedId, copy.message);
            }
        }
        unsent.removeIf(copy -> copy.message.position == NOT_READ);
        store.redeliver();
        return true;
    }

    /**
     * Gives up on a copy whose message is lost. With QoS 2, the client may hold its packet id, and without a PUBREL
     * would take the next message with that id for a repetition.
     */
    void abandon(Copy copy) {
        if (copy.options.getQos() == 2 && copy.attempted) {
            received(copy.packetId);
            outstanding.add(copy.packetId);
            abandoned.add(copy.packetId);
        } else {
            complete(copy);
        }
    }

    /** Returns the packet ids that {@link #abandon} has left since the last call. Each needs a PUBREL. */
    List<Integer> takeAbandoned() {
        List<Integer> taken = List.copyOf(abandoned);
        abandoned.clear();
        return taken;
    }

    /** Ends an exchange after PUBACK or PUBCOMP, or gives it up. */
    void acknowledged(int packetId) {
        Copy copy = unacknowledged.get(packetId);
        if (copy != null) {
            complete(copy);
        } else if (awaitingPubComp.remove(packetId)) {
            outstanding.remove(packetId);
            store.removeCopy(packetId);
        }
    }

    /** Records a PUBREC, after which the message must not be sent again (MQTT-4.3.3-1). */
    void received(int packetId) {
        Copy copy = unacknowledged.get(packetId);
        if (copy != null) {
            note(copy, true);
            awaitingPubComp.add(packetId);
            remove(copy);
        }
    }

    private void complete(Copy copy) {
        remove(copy);
        outstanding.remove(copy.packetId);
        if (copy.message.noted && copy.packetId != 0) {
            store.removeCopy(copy.packetId);
        }
    }

    private void remove(Copy copy) {
        unacknowledged.remove(copy.packetId);
        unsent.remove(copy);
        copy.message.copies.remove(copy);
        releaseIfComplete(copy.message);
    }

    private void releaseIfComplete(Message message) {
        if (!message.copies.isEmpty()) {
            return;
        }
        if (!message.discarded) { // its gap may have the same id
            store.release(message.storedId);
        }
        if (keepsRead) {
            long oldest = NOT_READ;
            for (Copy copy : unacknowledged.values()) {
                oldest = Math.min(oldest, copy.message.position);
            }
            store.feed.acknowledge(Math.min(store.feed.position(), oldest - 1));
        }
    }
}
