package egoist.node.transport.frame;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.identity.GlobalId;
import egoist.node.runtime.Backoff;
import egoist.node.runtime.WallClock;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.Directory;
import egoist.node.transport.member.KnownNode;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames to other nodes, and dials a node first if there is no connection to it. Thread-safe.
 *
 * <p>Frames for one node are sent in the order of the calls to {@link #sendFrame}, whichever end has opened the
 * connection. While there is no connection, up to {@value #MAX_WAITING_BYTES} bytes are queued for that node. Queued
 * frames are dropped after three seconds or when the dial fails, because the overlay protocol resends important
 * messages, and stale ones would mislead. Every dropped frame is reported to a listener.
 *
 * <p>To keep their order, frames are passed to a connection under this object's lock. Dials start outside the lock.
 */
public final class Outbound {
    /** Twice the largest burst of messages between policies, and half of what a connection's own queue holds. */
    static final int MAX_WAITING_BYTES = 512 * 1024;

    /** The reason for dropping a frame that exceeds the limit. */
    public static final String FULL = "queue-full";

    /** The reason for dropping a frame whose node could not be connected. */
    public static final String UNREACHABLE = "queue-unreachable";

    private static final String EXPIRED = "queue-expired";

    private static final long WAIT_NANOS = 3_000_000_000L;
    private static final Backoff PAUSE_NANOS = new Backoff(500_000_000L, 30_000_000_000L);

    private final Directory directory;
    private final FrameLinks links;
    private final WallClock clock;
    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final Map<Integer, Waiting> waiting = new HashMap<>();

    @GuardedBy("this")
    private final Map<Integer, Pause> backoffs = new HashMap<>();

    /** Whether a dial is waiting for a free slot in the connection quota. */
    @GuardedBy("this")
    private boolean crowded;

    private final BiConsumer<OutgoingFrame, String> dropped;

    /** The queued frames for a node that has no connection. */
    private static final class Waiting {
        private final ArrayDeque<OutgoingFrame> frames = new ArrayDeque<>();
        private final GlobalId node;
        private int bytes;
        private boolean dialling;

        private Waiting(GlobalId node) {
            this.node = node;
        }

        private boolean ofLink() {
            return frames.stream().anyMatch(OutgoingFrame::ofLink);
        }
    }

    private record Pause(GlobalId node, long pauseNanos, long untilNanos) {}

    private record Dial(int to, Waiting queue, Callee callee, boolean ofLink) {}

    /** @param dropped receives each dropped frame and the reason; it must not block */
    public Outbound(Directory directory, FrameLinks links, WallClock clock, BiConsumer<OutgoingFrame, String> dropped) {
        this.directory = directory;
        this.links = links;
        this.clock = clock;
        this.dropped = dropped;
    }

    /** Returns whether a frame for a node would leave without waiting for a dial. */
    public boolean isConnected(int to) {
        return links.link(to) != null;
    }

    /** Sends a frame after those that are waiting for the same node. */
    public void sendFrame(int to, OutgoingFrame frame) {
        Dial dial;
        synchronized (this) {
            FrameLink link = links.link(to);
            if (link != null) {
                flush(to, link);
                link.send(frame);
                return;
            }
            enqueue(to, frame);
            if (directory.record(to) == null) {
                askForRecord(to);
            }
            dial = advance(to);
        }
        start(dial);
    }

    /**
     * Makes this node and another learn each other's current record. If the other node has restarted, the frames make
     * the stale connection fail, and the handshake of the next one carries the records.
     */
    public void exchangeRecords(KnownNode other) {
        int local = directory.local(other.id());
        if (local > Directory.SELF) {
            alive(local);
            sendFrame(local, LinkFrames.request(List.of(other.id())));
            LinkFrames.records(List.of(directory.self())).forEach(frame -> sendFrame(local, frame));
        }
    }

    @GuardedBy("this")
    private void enqueue(int to, OutgoingFrame frame) {
        Waiting queue = queue(to);
        if (queue == null) {
            queue = new Waiting(directory.global(to));
            waiting.put(to, queue);
        }
        queue.frames.add(frame.queuedAt(clock.nanos()));
        queue.bytes += frame.frame().length;
        while (queue.bytes > MAX_WAITING_BYTES) {
            OutgoingFrame oldest = queue.frames.stream()
                    .filter(one -> !one.ofLink())
                    .findFirst()
                    .orElse(queue.frames.element());
            drop(queue, oldest, FULL);
        }
    }

    /**
     * Returns the queue of the node that has a local id now. The directory cannot report a reused id to this class,
     * because it would take the two locks in the opposite order.
     */
    @GuardedBy("this")
    private @Nullable Waiting queue(int to) {
        Waiting queue = waiting.get(to);
        if (queue != null && !queue.node.equals(directory.global(to))) {
            discard(to, queue);
            return null;
        }
        return queue;
    }

    @GuardedBy("this")
    private void discard(int to, Waiting queue) {
        waiting.remove(to);
        queue.frames.forEach(frame -> dropped.accept(frame, UNREACHABLE));
        queue.frames.clear();
    }

    private void drop(Waiting queue, OutgoingFrame frame, String reason) {
        queue.frames.remove(frame);
        queue.bytes -= frame.frame().length;
        dropped.accept(frame, reason);
    }

    @GuardedBy("this")
    private @Nullable Pause backoff(int to) {
        Pause backoff = backoffs.get(to);
        return backoff != null && backoff.node.equals(directory.global(to)) ? backoff : null;
    }

    /**
     * Sends the frames queued for a node, dialling it first if necessary. Called when the node's addresses have become
     * known or the node has connected.
     */
    public void learned(int local) {
        Dial dial;
        synchronized (this) {
            backoffs.remove(local);
            dial = advance(local);
        }
        start(dial);
    }

    /**
     * Ends the dial back-off for a node that has proved to be alive. The next frame or periodic retry dials that node.
     */
    public synchronized void alive(int local) {
        backoffs.remove(local);
    }

    /** Ends all back-offs, including those after refusals. */
    public synchronized void resetBackoff() {
        links.resetBackoff();
        backoffs.clear();
    }

    /** Dials the nodes that have queued frames and whose back-off has ended. Called once a second. */
    public void retry() {
        List<Dial> dials = new ArrayList<>();
        synchronized (this) {
            for (int to : List.copyOf(waiting.keySet())) {
                Dial dial = advance(to);
                if (dial != null) {
                    dials.add(dial);
                }
            }
        }
        dials.forEach(this::start);
    }

    /** Dials one node that was waiting for a free connection slot, preferring those needed for overlay links. */
    public void room() {
        Dial dial = null;
        synchronized (this) {
            if (!crowded) {
                return;
            }
            List<Integer> order = new ArrayList<>();
            waiting.forEach((to, queue) -> order.add(queue.ofLink() ? 0 : order.size(), to));
            for (int i = 0; i < order.size() && dial == null; i++) {
                dial = advance(order.get(i));
            }
            crowded = dial != null;
        }
        start(dial);
    }

    /** Passes on the connection to a node, or null if a dial fails. After a connection broke, that shows whether the node is alive. */
    public void verify(int local, FrameLinks.DialResult result) {
        KnownNode node = directory.record(local);
        FrameLink open = links.link(local);
        if (node == null || open != null) {
            result.done(open);
            return;
        }
        if (!links.dial(Callee.of(node).quietly(), true, link -> result.done(isTo(link, local) ? link : null))) {
            result.done(null);
        }
    }

    /**
     * Passes the frames queued for a node to its connection, if there is one. Otherwise returns the connection attempt
     * that the caller should start now, if any.
     */
    @GuardedBy("this")
    private @Nullable Dial advance(int to) {
        Waiting queue = queue(to);
        if (queue == null) {
            return null;
        }
        FrameLink link = links.link(to);
        if (link != null) {
            flush(to, link);
            return null;
        }
        dropExpired(queue);
        if (queue.dialling) {
            return null;
        }
        if (queue.frames.isEmpty()) {
            waiting.remove(to);
            return null;
        }
        KnownNode node = directory.record(to);
        Pause backoff = backoff(to);
        if (node == null || (backoff != null && backoff.untilNanos - clock.nanos() > 0)) {
            return null;
        }
        queue.dialling = true;
        return new Dial(to, queue, Callee.of(node), queue.ofLink());
    }

    @GuardedBy("this")
    private void flush(int to, FrameLink link) {
        Waiting queue = queue(to);
        if (queue == null) {
            return;
        }
        dropExpired(queue);
        queue.frames.forEach(link::send);
        queue.frames.clear();
        queue.bytes = 0;
        if (!queue.dialling) {
            waiting.remove(to);
        }
    }

    private void dropExpired(Waiting queue) {
        long now = clock.nanos();
        while (!queue.frames.isEmpty() && now - queue.frames.element().queuedNanos() > WAIT_NANOS) {
            drop(queue, queue.frames.element(), EXPIRED);
        }
    }

    private void start(@Nullable Dial dial) {
        if (dial != null && !links.dial(dial.callee, dial.ofLink, link -> dialled(dial.to, dial.queue, link))) {
            noRoom(dial.queue);
        }
    }

    private synchronized void noRoom(Waiting queue) {
        crowded = true;
        queue.dialling = false;
    }

    private synchronized void dialled(int to, Waiting queue, @Nullable FrameLink dialled) {
        if (!queue.equals(queue(to))) {
            return; // the local id was reused during the dial
        }
        // The other node may have connected to this one during the dial, so look up which connection is in use.
        FrameLink link = links.link(to);
        if (link != null) {
            flush(to, link);
        }
        discard(to, queue);
        if (link != null || isTo(dialled, to)) {
            backoffs.remove(to);
            return;
        }
        Pause before = backoff(to);
        long pause = before == null ? PAUSE_NANOS.first() : PAUSE_NANOS.after(before.pauseNanos);
        long jittered = pause / 2 + (long) (random.nextDouble() * pause / 2);
        backoffs.put(to, new Pause(queue.node, pause, clock.nanos() + jittered));
        askForRecord(to); // the node may have another address
    }

    /**
     * Returns whether the connection leads to the expected node. Another node may have taken over the dialled address.
     */
    private static boolean isTo(@Nullable FrameLink link, int local) {
        return link != null && link.local() == local;
    }

    private void askForRecord(int id) {
        List<FrameLink> open = new ArrayList<>(links.links());
        Collections.shuffle(open, random);
        OutgoingFrame request = LinkFrames.request(List.of(directory.global(id)));
        open.stream().limit(2).forEach(link -> link.send(request));
    }
}
