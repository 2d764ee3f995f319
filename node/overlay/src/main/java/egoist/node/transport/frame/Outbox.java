package egoist.node.transport.frame;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the frames that wait to be written to one connection. Most frames wait in a FIFO queue. Of the flooded
 * link-state announcements, only the newest from each node is kept, so a slow receiver skips outdated ones. If the
 * waiting bytes exceed a limit, the caller is told that the receiver reads too slowly.
 */
public final class Outbox {
    private final int limitBytes;
    private final Consumer<OutgoingFrame> dropped;

    @GuardedBy("this")
    private final ArrayDeque<OutgoingFrame> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private final Map<Integer, OutgoingFrame> floods = new LinkedHashMap<>();

    @GuardedBy("this")
    private int bytes;

    @GuardedBy("this")
    private boolean closed;
    /** The final frame, to be sent after all others, or null. */
    @GuardedBy("this")
    private @Nullable OutgoingFrame last;

    /** Creates an outbox that passes to {@code dropped} each frame that it discards because it is closed. */
    public Outbox(int limitBytes, Consumer<OutgoingFrame> dropped) {
        this.dropped = dropped;
        this.limitBytes = limitBytes;
    }

    /**
     * Adds a frame. Returns false if the byte limit is now exceeded, which means that the neighbour reads too slowly.
     */
    public synchronized boolean offer(OutgoingFrame outgoing) {
        if (closed) {
            dropped.accept(outgoing);
            return true;
        }
        if (outgoing.floodOrigin() >= 0) {
            OutgoingFrame older = floods.put(outgoing.floodOrigin(), outgoing);
            bytes -= older == null ? 0 : older.frame().length;
        } else {
            queue.add(outgoing);
        }
        bytes += outgoing.frame().length;
        notifyAll();
        return bytes <= limitBytes;
    }

    /** Sets the final frame, to be sent after all others. The outbox closes when that frame is taken. */
    public synchronized void finish(OutgoingFrame frame) {
        if (!closed) {
            last = frame;
            notifyAll();
        }
    }

    /** Removes a queued announcement because the neighbour has itself sent an identical one. */
    public synchronized void has(int origin, byte[] body) {
        OutgoingFrame waiting = floods.get(origin);
        byte[] frame = waiting == null ? new byte[0] : waiting.frame();
        if (frame.length > 0 && Arrays.equals(frame, Frames.HEADER, frame.length, body, 0, body.length)) {
            floods.remove(origin);
            bytes -= frame.length;
        }
    }

    /** Waits for the next frame. Returns null once the outbox is closed. */
    public synchronized @Nullable OutgoingFrame take() throws InterruptedException {
        while (!closed && isEmpty()) {
            wait();
        }
        return poll();
    }

    /** Removes and returns the next frame, or returns null if there is none. */
    public synchronized @Nullable OutgoingFrame poll() {
        if (depth() == 0) {
            OutgoingFrame end = last;
            if (end != null) {
                close();
            }
            return end;
        }
        OutgoingFrame next = queue.poll();
        if (next == null) {
            Integer origin = floods.keySet().iterator().next();
            next = Objects.requireNonNull(floods.remove(origin));
        }
        bytes -= next.frame().length;
        return next;
    }

    public synchronized boolean isEmpty() {
        return depth() == 0 && last == null;
    }

    /** Returns the number of queued frames. */
    public synchronized int depth() {
        return queue.size() + floods.size();
    }

    public synchronized int bytes() {
        return bytes;
    }

    public synchronized void close() {
        closed = true;
        last = null;
        queue.forEach(dropped);
        floods.values().forEach(dropped);
        queue.clear();
        floods.clear();
        notifyAll();
    }
}
