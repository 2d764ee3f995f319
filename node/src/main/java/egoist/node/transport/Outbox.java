package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The frames waiting for one neighbour: a short queue, and the newest announcement of each origin. A slow reader misses
 * superseded announcements. A neighbour that does not read is detected by the number of waiting bytes.
 */
final class Outbox {
    private final int limitBytes;

    @GuardedBy("this")
    private final ArrayDeque<Outgoing> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private final Map<Integer, Outgoing> floods = new LinkedHashMap<>();

    @GuardedBy("this")
    private int bytes;

    @GuardedBy("this")
    private boolean closed;
    /** The frame that follows all others, or null. */
    @GuardedBy("this")
    private @Nullable Outgoing last;

    Outbox(int limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Adds a frame. False if there is no room because the neighbour is too slow. */
    synchronized boolean offer(Outgoing outgoing) {
        if (closed) {
            return true;
        }
        if (outgoing.floodOrigin() >= 0) {
            Outgoing older = floods.put(outgoing.floodOrigin(), outgoing);
            bytes -= older == null ? 0 : older.frame().length;
        } else {
            queue.add(outgoing);
        }
        bytes += outgoing.frame().length;
        notifyAll();
        return bytes <= limitBytes;
    }

    /** Sets the frame that follows all others. The outbox closes when that frame is taken. */
    synchronized void finish(Outgoing frame) {
        if (!closed) {
            last = frame;
            notifyAll();
        }
    }

    /** The neighbour sent that announcement itself, so it need not get it. */
    synchronized void has(int origin, byte[] body) {
        Outgoing waiting = floods.get(origin);
        byte[] frame = waiting == null ? new byte[0] : waiting.frame();
        if (frame.length > 0 && Arrays.equals(frame, Frames.HEADER, frame.length, body, 0, body.length)) {
            floods.remove(origin);
            bytes -= frame.length;
        }
    }

    /** Waits for the next frame; null when closed. */
    synchronized @Nullable Outgoing take() throws InterruptedException {
        while (!closed && isEmpty()) {
            wait();
        }
        return poll();
    }

    /** The next frame; null if there is none. */
    synchronized @Nullable Outgoing poll() {
        if (depth() == 0) {
            Outgoing end = last;
            if (end != null) {
                close();
            }
            return end;
        }
        Outgoing next = queue.poll();
        if (next == null) {
            Integer origin = floods.keySet().iterator().next();
            next = Objects.requireNonNull(floods.remove(origin));
        }
        bytes -= next.frame().length;
        return next;
    }

    synchronized boolean isEmpty() {
        return depth() == 0 && last == null;
    }

    /** Number of waiting frames. */
    synchronized int depth() {
        return queue.size() + floods.size();
    }

    synchronized int bytes() {
        return bytes;
    }

    synchronized void close() {
        closed = true;
        last = null;
        queue.clear();
        floods.clear();
        notifyAll();
    }
}
