package egoist.sim.engine;

import egoist.protocol.message.Announcement;
import egoist.protocol.message.Message;
import egoist.protocol.message.MessageCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the messages that simulated peers have sent and that have not arrived yet. A message may be on its way to
 * several receivers, but is stored only once, in a numbered <em>slot</em>. The event for each arrival holds only the
 * slot number, the sender and the receiver, so sending another copy allocates nothing.
 *
 * <p>Link-state announcements are flooded, so most of their copies reach a peer that already has the announcement. The
 * slot of an announcement therefore also records which peers have received it ({@link Flood}). The simulator uses that
 * record to drop duplicates without running the receiver's code.
 */
final class InFlight {
    /**
     * The lowest number under which a message is stored. In an event, lower numbers identify other event types; see
     * {@link Events}.
     */
    static final int FIRST_SLOT = 64;
    /** The limit on slot numbers, under which messages are stored. An event has 22 bits for such a number. */
    private static final int MAX_SLOTS = 1 << 22;

    private static final int STRIDE = 4;
    private static final int KIND_AND_SIZE = 1;
    /**
     * Among the four ints of a slot, the position of the flag that is set while the slot is in the {@link #idle}
     * queue.
     */
    private static final int IDLE = 2;
    /**
     * Among the four ints of a slot, the position of the number of the next older slot that holds an announcement from
     * the same peer. That number is {@code NONE} if there is no such slot.
     */
    private static final int OLDER_SLOT = 3;
    /** A message's wire size in bytes takes this many low bits; the ordinal of its kind takes the bits above. */
    private static final int BYTE_BITS = 26;

    private static final int NONE = -1;
    /**
     * Maximum number of ended floods kept so that their arrays can be reused. Keeping all would waste memory, because
     * simultaneous joins need many more floods than later traffic does.
     */
    private static final int MAX_POOLED_FLOODS = 64;

    private final int peers;
    private final boolean quick;

    private @Nullable Message[] messages = new @Nullable Message[1024];
    /**
     * Four ints per slot: the number of queued copies, kind and size ({@link #kindAndSize}), {@link #IDLE} and
     * {@link #OLDER_SLOT}.
     */
    private int[] slots = new int[1024 * STRIDE];
    /**
     * For each stored message that is an announcement, the record of its progress through the overlay; null for other
     * messages.
     */
    private @Nullable Flood[] floods = new @Nullable Flood[1024];

    /** The total number of message copies that wait in the event queue. */
    private long copies;

    private int slotsUsed = FIRST_SLOT;
    private int[] freeSlots = new int[1024];
    private int freeSlotCount;

    private final List<Flood> ended = new ArrayList<>();

    private @Nullable Message last;
    private int lastSlot;
    private boolean lastIsNew;
    private long lastSentMicros;
    /**
     * For each peer, the slot of its newest announcement in flight, or {@code NONE}. {@link #OLDER_SLOT} links that
     * slot to those of the peer's older announcements.
     */
    private final int[] slotOfOrigin;
    /**
     * Circular queue of the slots (storage positions) of announcements that have no copies left in the event queue and
     * wait to be freed. The oldest is at {@code firstIdle}.
     */
    private int[] idle = new int[64];

    private int firstIdle;
    private int idleCount;

    /**
     * @param quick whether to allocate the per-flood arrays that the fast path needs
     */
    InFlight(int peers, boolean quick) {
        this.peers = peers;
        this.quick = quick;
        this.slotOfOrigin = new int[peers];
        Arrays.fill(slotOfOrigin, NONE);
    }

    /**
     * Returns the slot for a message that is being sent now. The message keeps its slot if the same object was just
     * sent, or if it is an announcement that is still in flight. Otherwise a new slot with no queued copies is
     * allocated.
     */
    int slot(Message message, long nowMicros) {
        if (message == last && nowMicros == lastSentMicros && messages[lastSlot] == message) {
            lastIsNew = false;
            return lastSlot;
        }
        int slot;
        lastIsNew = true;
        if (message instanceof Announcement announcement) {
            freeIdle(nowMicros);
            slot = slotOfOrigin[announcement.origin()];
            while (slot != NONE && (messages[slot] != message || hasEnded(slot, nowMicros))) {
                slot = slots[slot * STRIDE + OLDER_SLOT];
            }
            lastIsNew = slot == NONE;
            if (lastIsNew) {
                slot = allocate(message);
                floods[slot] = ended.isEmpty()
                        ? new Flood(announcement, nowMicros, peers, quick)
                        : new Flood(announcement, nowMicros, ended.remove(ended.size() - 1));
                slots[slot * STRIDE + OLDER_SLOT] = slotOfOrigin[announcement.origin()];
                slotOfOrigin[announcement.origin()] = slot;
            }
        } else {
            slot = allocate(message);
        }
        last = message;
        lastSlot = slot;
        lastSentMicros = nowMicros;
        return slot;
    }

    /** An announcement stays stored through the microsecond in which its last copy arrives, queued or not. */
    private boolean hasEnded(int slot, long nowMicros) {
        return slots[slot * STRIDE] == 0 && Objects.requireNonNull(floods[slot]).lastMicros < nowMicros;
    }

    /** Returns whether the last call of {@link #slot} allocated a new slot. */
    boolean isNew() {
        return lastIsNew;
    }

    /**
     * Returns the flooding progress of the announcement stored under the given slot number, or null if the message is
     * not an announcement.
     */
    @Nullable
    Flood flood(int slot) {
        return floods[slot];
    }

    /** Returns the message stored under the given slot number, which must be in use. */
    Message message(int slot) {
        Message message = messages[slot];
        if (message == null) {
            throw new IllegalStateException("no message in slot " + slot);
        }
        return message;
    }

    void addCopy(int slot, long arrivalMicros) {
        addCopy(slot);
        keepUntil(slot, arrivalMicros);
    }

    /**
     * Counts one more copy of a stored message as waiting in the event queue. The caller must already have passed the
     * copy's arrival time to {@link #keepUntil}.
     */
    void addCopy(int slot) {
        slots[slot * STRIDE]++;
        copies++;
    }

    /**
     * Keeps an announcement stored until the given arrival time of one of its copies, even if that copy is only
     * counted instead of queued.
     */
    void keepUntil(int slot, long arrivalMicros) {
        Flood flood = floods[slot];
        if (flood != null) {
            flood.lastMicros = Math.max(flood.lastMicros, arrivalMicros);
        }
    }

    /** Records that a queued copy has arrived. */
    void removeCopy(int slot) {
        copies--;
        if (--slots[slot * STRIDE] == 0) {
            freeIfIdle(slot);
        }
    }

    /**
     * Frees a slot that has no queued copies. An announcement's slot is freed only after the arrival time of every
     * copy that the fast path counted without queueing it.
     */
    void freeIfIdle(int slot) {
        int at = slot * STRIDE;
        if (slots[at] > 0 || slots[at + IDLE] != 0) {
            return;
        }
        if (floods[slot] == null) {
            free(slot);
            return;
        }
        if (idleCount == idle.length) {
            int[] more = new int[idleCount * 2];
            System.arraycopy(idle, firstIdle, more, 0, idleCount - firstIdle);
            System.arraycopy(idle, 0, more, idleCount - firstIdle, firstIdle);
            idle = more;
            firstIdle = 0;
        }
        slots[at + IDLE] = 1;
        idle[(firstIdle + idleCount++) % idle.length] = slot;
    }

    private void freeIdle(long nowMicros) {
        while (idleCount > 0) {
            int slot = idle[firstIdle];
            boolean over = hasEnded(slot, nowMicros);
            if (!over && slots[slot * STRIDE] == 0) {
                return;
            }
            firstIdle = (firstIdle + 1) % idle.length;
            idleCount--;
            slots[slot * STRIDE + IDLE] = 0;
            if (over) {
                end(slot);
                free(slot);
            }
        }
    }

    private void end(int slot) {
        Flood flood = Objects.requireNonNull(floods[slot]);
        floods[slot] = null;
        flood.ended = true;
        if (ended.size() < MAX_POOLED_FLOODS) {
            ended.add(flood);
        }
        unchain(slot, flood.origin);
    }

    private void unchain(int slot, int origin) {
        int next = slots[slot * STRIDE + OLDER_SLOT];
        int at = slotOfOrigin[origin];
        if (at == slot) {
            slotOfOrigin[origin] = next;
            return;
        }
        while (slots[at * STRIDE + OLDER_SLOT] != slot) {
            at = slots[at * STRIDE + OLDER_SLOT];
        }
        slots[at * STRIDE + OLDER_SLOT] = next;
    }

    /** Returns whether the slot holds an announcement that {@code peer} has already received in this flood. */
    boolean seen(int slot, int peer) {
        Flood flood = floods[slot];
        return flood != null && flood.seen(peer);
    }

    /** Records that {@code peer} has received the message in {@code slot}, if it is an announcement. */
    void markSeen(int slot, int peer) {
        Flood flood = floods[slot];
        if (flood != null) {
            flood.markSeen(peer);
        }
    }

    /** Forgets which announcements in flight a peer has received, because a peer that rejoins starts with none. */
    void forgetSeen(int peer) {
        for (int newest : slotOfOrigin) {
            for (int slot = newest; slot != NONE; slot = slots[slot * STRIDE + OLDER_SLOT]) {
                Objects.requireNonNull(floods[slot]).forget(peer);
            }
        }
    }

    /** Returns the ordinal of the message's kind. */
    int kind(int slot) {
        return slots[slot * STRIDE + KIND_AND_SIZE] >>> BYTE_BITS;
    }

    /** Returns the size of one copy on the wire, in bits. */
    int wireBits(int slot) {
        return (slots[slot * STRIDE + KIND_AND_SIZE] & ((1 << BYTE_BITS) - 1)) << 3;
    }

    /** Returns whether {@code from} would be forwarding another peer's announcement by sending this message. */
    boolean forwards(int slot, int from) {
        Flood flood = floods[slot];
        return flood != null && flood.origin != from;
    }

    /** Returns the total number of message copies that wait in the event queue. */
    long copies() {
        return copies;
    }

    /**
     * Returns the number of stored messages, including those that are no longer needed but have not been freed yet.
     */
    int size() {
        return slotsUsed - FIRST_SLOT - freeSlotCount;
    }

    private int allocate(Message message) {
        int slot;
        if (freeSlotCount > 0) {
            slot = freeSlots[--freeSlotCount];
        } else {
            slot = slotsUsed++;
            if (slot == messages.length) {
                grow();
            }
        }
        messages[slot] = message;
        slots[slot * STRIDE] = 0;
        slots[slot * STRIDE + IDLE] = 0;
        slots[slot * STRIDE + KIND_AND_SIZE] = kindAndSize(message);
        return slot;
    }

    /** Packs a message's kind and wire size into one int. */
    private static int kindAndSize(Message message) {
        int bytes = MessageCodec.wireBytes(message);
        if (bytes >>> BYTE_BITS != 0) {
            throw new IllegalStateException("a message of " + bytes + " bytes is too large");
        }
        return (message.kind().ordinal() << BYTE_BITS) | bytes;
    }

    private void grow() {
        int length = messages.length + messages.length / 2;
        if (length > MAX_SLOTS) {
            throw new IllegalStateException(
                    "more than " + messages.length + " distinct messages are in flight at once");
        }
        messages = Arrays.copyOf(messages, length);
        slots = Arrays.copyOf(slots, length * STRIDE);
        floods = Arrays.copyOf(floods, length);
    }

    private void free(int slot) {
        messages[slot] = null;
        if (freeSlotCount == freeSlots.length) {
            freeSlots = Arrays.copyOf(freeSlots, freeSlotCount * 2);
        }
        freeSlots[freeSlotCount++] = slot;
    }
}
