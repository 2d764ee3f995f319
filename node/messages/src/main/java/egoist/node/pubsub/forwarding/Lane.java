package egoist.node.pubsub.forwarding;

import com.google.protobuf.ByteString;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import egoist.node.topic.MessageTraffic;
import egoist.node.wire.MessageFrame;
import egoist.node.wire.ParcelFrame;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's open connections to one neighbour, and the queue of publish-subscribe frames that wait to be sent
 * there. There can be two connections, because both nodes may connect at the same time. The newest connection sends the
 * queued frames. Thread-safe.
 *
 * <p>The queue is first in, first out, and is kept short. The caller holds back any further data, and can then give
 * each publisher a fair share of the link.
 */
final class Lane {
    /** The core adds no more chunks above this size. */
    static final int ROOM_BYTES = 64 << 10;

    /** Notices and requests are dropped above this size. The core repeats them. */
    private static final int MAX_BYTES = 192 << 10;

    /** What a frame costs in memory and on the wire, apart from its encoding. */
    private static final int FRAME_BYTES = 24;

    private static final int MAX_CHANNELS = 2;
    private static final Backoff PAUSE_NANOS = new Backoff(100_000_000L, 5_000_000_000L);

    final GlobalId neighbour;
    final ChunksInFlight inFlight = new ChunksInFlight();
    final LongAdder bytesIn = new LongAdder();
    final LongAdder bytesOut = new LongAdder();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private final ArrayDeque<Channel> channels = new ArrayDeque<>();
    private final Lanes.Context context;
    private int bytes;
    private boolean refusedChunk;
    private boolean dialling;
    private long pauseNanos;
    private long retryNanos;

    /** The direct page whose parts from {@link #pageOffset} on are not in the queue yet. */
    private volatile ByteString page = ByteString.EMPTY;

    private int pageOffset;

    /** A frame, with the time at which the uplink has had room for it. */
    private record Queued(MessageFrame frame, int bytes, long dueNanos) {}

    Lane(GlobalId neighbour, Lanes.Context context) {
        this.neighbour = neighbour;
        this.context = context;
        this.retryNanos = context.nanos();
    }

    boolean hasRoom() {
        lock.lock();
        try {
            refusedChunk |= bytes >= ROOM_BYTES;
            return bytes < ROOM_BYTES;
        } finally {
            lock.unlock();
        }
    }

    /** Returns true once after {@link #hasRoom} was false, as soon as there is room again. */
    boolean regainedRoom() {
        lock.lock();
        try {
            boolean regained = refusedChunk && bytes < ROOM_BYTES;
            refusedChunk &= !regained;
            return regained;
        } finally {
            lock.unlock();
        }
    }

    /** Queues or drops a frame. Returns true if the caller must dial, and then call {@link #dialled}. */
    boolean send(MessageFrame frame) {
        int size = frame.getSerializedSize() + FRAME_BYTES;
        lock.lock();
        try {
            if (bytes + size > MAX_BYTES) {
                context.counters().dropped("slow-partner");
                return false;
            }
            add(frame, size);
            return mustDial();
        } finally {
            lock.unlock();
        }
    }

    private void add(MessageFrame frame, int size) {
        queue.add(new Queued(frame, size, context.uplink().reserve(size)));
        bytes += size;
        if (queue.size() == 1) {
            changed.signalAll();
        }
    }

    /** Starts to send a direct page, unless the connection that has asked for it has ended. */
    void sendPage(ByteString parcel) {
        lock.lock();
        try {
            page = channels.isEmpty() ? ByteString.EMPTY : parcel;
            pageOffset = 0;
            continuePage();
        } finally {
            lock.unlock();
        }
    }

    /** Queues more of the page, and leaves half of the room to chunks. */
    private void continuePage() {
        while (pageOffset < page.size() && bytes < ROOM_BYTES / 2) {
            MessageFrame frame = part(page, pageOffset);
            add(frame, frame.getSerializedSize() + FRAME_BYTES);
            pageOffset += DirectLinks.PART_BYTES;
        }
        if (pageOffset >= page.size()) {
            page = ByteString.EMPTY;
        }
    }

    static MessageFrame part(ByteString parcel, int offset) {
        ByteString data = parcel.substring(offset, Math.min(parcel.size(), offset + DirectLinks.PART_BYTES));
        return MessageFrame.newBuilder()
                .setParcel(
                        ParcelFrame.newBuilder().setData(data).setOffset(offset).setSize(parcel.size()))
                .build();
    }

    int pageBytes() {
        return page.size();
    }

    /** Returns true if frames wait for a connection. The caller must then dial, and call {@link #dialled}. */
    boolean mustDial() {
        lock.lock();
        try {
            boolean must = channels.isEmpty() && !dialling && !queue.isEmpty() && context.nanos() - retryNanos >= 0;
            dialling |= must;
            return must;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends an attempt to dial. Without a connection, the queue is discarded, and the neighbour fetches what it needs.
     */
    void dialled() {
        lock.lock();
        try {
            dialling = false;
            if (channels.isEmpty()) {
                queue.forEach(one -> context.counters().dropped("no-connection"));
                queue.clear();
                inFlight.clear();
                bytes = 0;
                backOff();
            }
        } finally {
            lock.unlock();
        }
    }

    private void backOff() {
        pauseNanos = PAUSE_NANOS.after(pauseNanos);
        retryNanos = context.nanos() + pauseNanos;
    }

    /** Makes a new connection carry the queue. Returns an old one that the caller must close, or null. */
    @Nullable
    Channel add(Channel channel) {
        lock.lock();
        try {
            if (!channels.isEmpty()) {
                inFlight.clear(); // the neighbour may have dialled because the old connection is broken
            }
            channels.addFirst(channel);
            changed.signalAll();
            return channels.size() > MAX_CHANNELS ? channels.removeLast() : null;
        } finally {
            lock.unlock();
        }
    }

    void remove(Channel channel) {
        lock.lock();
        try {
            inFlight.clear();
            if (channels.remove(channel) && channels.isEmpty()) {
                page = ByteString.EMPTY;
                // A neighbour that accepts connections and closes them at once must not be dialled in a tight loop.
                pauseNanos = channel.ageNanos() > PAUSE_NANOS.max() ? 0 : pauseNanos;
                backOff();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the writers, because one of them has something new to consider. */
    void wake() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for the frames that a connection should write next. Returns an empty list if the connection is closed or
     * must acknowledge its input.
     */
    List<MessageFrame> take(Channel channel) throws InterruptedException {
        List<MessageFrame> frames = new ArrayList<>();
        lock.lock();
        try {
            while (channel.isOpen()) {
                long now = context.nanos();
                boolean carries = channel.equals(channels.peekFirst());
                int taken = 0;
                while (carries && taken < ROOM_BYTES && !queue.isEmpty() && queue.element().dueNanos - now <= 0) {
                    taken += queue.element().bytes;
                    frames.add(queue.remove().frame);
                }
                bytes -= taken;
                continuePage();
                long wait = channel.nanosToAcknowledgement(now);
                if (taken > 0 || wait <= 0) {
                    break;
                }
                long unused = changed.awaitNanos(
                        carries && !queue.isEmpty() ? Math.min(wait, queue.element().dueNanos - now) : wait);
            }
            return frames;
        } finally {
            lock.unlock();
        }
    }

    List<Channel> channels() {
        lock.lock();
        try {
            return List.copyOf(channels);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the lane holds nothing that a new one would not. */
    boolean isUnused() {
        lock.lock();
        try {
            return channels.isEmpty()
                    && !dialling
                    && queue.isEmpty()
                    && context.nanos() - retryNanos > 2 * PAUSE_NANOS.max();
        } finally {
            lock.unlock();
        }
    }

    MessageTraffic.Partner traffic() {
        lock.lock();
        try {
            return new MessageTraffic.Partner(
                    neighbour.toString(), !channels.isEmpty(), bytesIn.sum(), bytesOut.sum(), bytes);
        } finally {
            lock.unlock();
        }
    }
}
