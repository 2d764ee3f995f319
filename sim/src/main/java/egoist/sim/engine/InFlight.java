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
 * The messages under way. Each message object is stored once, in a slot, with the number of its copies in flight, so that an
 * event of delivery is only (slot, from, to) and a copy allocates nothing.
 *
 * <p>While copies of an announcement are under way, one bit per peer tells who has seen it in its present life: repeated
 * copies, four of five at degree 5, are dropped without calling the peer, for which they would be no news. So a slot of an
 * announcement lives to the end of the microsecond in which its last copy arrives, queued or not, and is freed some time later.
 */
final class InFlight {
    /** Smaller slot numbers are free for other events. */
    static final int FIRST_SLOT = 64;
    /** Slot numbers have 22 bits. */
    private static final int MAX_SLOTS = 1 << 22;

    private static final int STRIDE = 4;
    private static final int FACTS = 1;
    /** Whether the slot waits to be freed. */
    private static final int IDLE = 2;
    /** Another slot of the same origin, or NONE. */
    private static final int OTHER = 3;
    /** Bytes of a copy on the wire have so many bits, the ordinal of its kind stands above them. */
    private static final int BYTE_BITS = 26;

    private static final int NONE = -1;
    /** So many ended floods are kept for their arrays. Simultaneous joins need many more than later traffic. */
    private static final int SPARE = 64;

    private final int peers;
    private final boolean quick;

    private @Nullable Message[] messages = new @Nullable Message[1024];
    /** Of each slot, side by side: the copies under way, what a copy is ({@link #facts}), {@link #IDLE} and {@link #OTHER}. */
    private int[] slots = new int[1024 * STRIDE];
    /** Null for every message but an announcement. */
    private @Nullable Flood[] floods = new @Nullable Flood[1024];

    /** Copies under way, all together. */
    private long copies;

    private int slotsUsed = FIRST_SLOT;
    private int[] freeSlots = new int[1024];
    private int freeSlotCount;

    private final List<Flood> ended = new ArrayList<>();

    private @Nullable Message last;
    private int lastSlot;
    private boolean lastIsNew;
    private long lastSentMicros;
    /** The newest slot of each origin, from which {@link #OTHER} leads to the older ones, or NONE. */
    private final int[] slotOfOrigin;
    /** Slots of announcements without queued copies, a ring of which the oldest is at {@code firstIdle}. */
    private int[] idle = new int[64];

    private int firstIdle;
    private int idleCount;

    InFlight(int peers) {
        this(peers, false);
    }

    /** @param quick whether floods have room for what the quick engine knows of them */
    InFlight(int peers, boolean quick) {
        this.peers = peers;
        this.quick = quick;
        this.slotOfOrigin = new int[peers];
        Arrays.fill(slotOfOrigin, NONE);
    }

    /** The slot of a message that is sent now: its own, if a copy of the same object is under way, or a new one without copies. */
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
            while (slot != NONE && (messages[slot] != message || isOver(slot, nowMicros))) {
                slot = slots[slot * STRIDE + OTHER];
            }
            lastIsNew = slot == NONE;
            if (lastIsNew) {
                slot = allocate(message);
                floods[slot] = ended.isEmpty()
                        ? new Flood(announcement, nowMicros, peers, quick)
                        : new Flood(announcement, nowMicros, ended.remove(ended.size() - 1));
                slots[slot * STRIDE + OTHER] = slotOfOrigin[announcement.origin()];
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

    private boolean isOver(int slot, long nowMicros) {
        return slots[slot * STRIDE] == 0 && Objects.requireNonNull(floods[slot]).lastMicros < nowMicros;
    }

    /** Whether the slot found last is a new one. */
    boolean isNew() {
        return lastIsNew;
    }

    /** The flood in a slot, or null if that holds no announcement. */
    @Nullable
    Flood flood(int slot) {
        return floods[slot];
    }

    /** The message in a slot that has copies under way. */
    Message message(int slot) {
        Message message = messages[slot];
        if (message == null) {
            throw new IllegalStateException("no message in slot " + slot);
        }
        return message;
    }

    void addCopy(int slot, long arrivalMicros) {
        addCopy(slot);
        outlast(slot, arrivalMicros);
    }

    /** Adds a copy whose arrival the slot outlasts already. */
    void addCopy(int slot) {
        slots[slot * STRIDE]++;
        copies++;
    }

    /** A copy that is not queued would arrive then. */
    void outlast(int slot, long arrivalMicros) {
        Flood flood = floods[slot];
        if (flood != null) {
            flood.lastMicros = Math.max(flood.lastMicros, arrivalMicros);
        }
    }

    /** A copy has arrived. */
    void removeCopy(int slot) {
        copies--;
        if (--slots[slot * STRIDE] == 0) {
            freeIfIdle(slot);
        }
    }

    /** Frees a slot without copies under way, that of an announcement when its time is over. */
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
            boolean over = isOver(slot, nowMicros);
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
        if (ended.size() < SPARE) {
            ended.add(flood);
        }
        unchain(slot, flood.origin);
    }

    private void unchain(int slot, int origin) {
        int next = slots[slot * STRIDE + OTHER];
        int at = slotOfOrigin[origin];
        if (at == slot) {
            slotOfOrigin[origin] = next;
            return;
        }
        while (slots[at * STRIDE + OTHER] != slot) {
            at = slots[at * STRIDE + OTHER];
        }
        slots[at * STRIDE + OTHER] = next;
    }

    /** Whether this is an announcement that {@code peer} has seen while copies of it were under way. */
    boolean seen(int slot, int peer) {
        Flood flood = floods[slot];
        return flood != null && flood.seen(peer);
    }

    /** Notes that {@code peer} sees the message in {@code slot} now, if it is an announcement. */
    void markSeen(int slot, int peer) {
        Flood flood = floods[slot];
        if (flood != null) {
            flood.markSeen(peer);
        }
    }

    /** A peer begins a new life, in which it has seen nothing. */
    void forgetSeen(int peer) {
        for (int newest : slotOfOrigin) {
            for (int slot = newest; slot != NONE; slot = slots[slot * STRIDE + OTHER]) {
                Objects.requireNonNull(floods[slot]).forget(peer);
            }
        }
    }

    /** Ordinal of the message's kind. */
    int kind(int slot) {
        return slots[slot * STRIDE + FACTS] >>> BYTE_BITS;
    }

    /** Bits of one copy on the wire. */
    int wireBits(int slot) {
        return (slots[slot * STRIDE + FACTS] & ((1 << BYTE_BITS) - 1)) << 3;
    }

    /** Whether {@code from} forwards another peer's announcement. */
    boolean forwards(int slot, int from) {
        Flood flood = floods[slot];
        return flood != null && flood.origin != from;
    }

    /** Number of copies under way. */
    long copies() {
        return copies;
    }

    /** Number of distinct messages under way, and those that arrived last. */
    int size() {
        return slotsUsed - FIRST_SLOT - freeSlotCount;
    }

    /** Bytes of the arrays, without the messages. */
    long bytes() {
        long bytes = ended.stream().mapToLong(Flood::bytes).sum();
        for (Flood flood : floods) {
            bytes += flood == null ? 0 : flood.bytes();
        }
        bytes += 4L * (messages.length + floods.length + slots.length);
        return bytes + 4L * (freeSlots.length + slotOfOrigin.length + idle.length);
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
        slots[slot * STRIDE + FACTS] = facts(message);
        return slot;
    }

    /** Length and kind of a message in one number. */
    private static int facts(Message message) {
        int bytes = MessageCodec.wireBytes(message);
        if (bytes >>> BYTE_BITS != 0) {
            throw new IllegalStateException("a message of " + bytes + " bytes");
        }
        return (message.kind().ordinal() << BYTE_BITS) | bytes;
    }

    private void grow() {
        int length = messages.length + messages.length / 2;
        if (length > MAX_SLOTS) {
            throw new IllegalStateException("more than " + messages.length + " different messages under way at once");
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
