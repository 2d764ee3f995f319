package egoist.node.stream.tcp;

import egoist.node.identity.GlobalId;
import egoist.node.stream.route.Route;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Reports that a forwarded TCP connection (a <em>stream</em>) was aborted, in cases where the usual reset frame cannot
 * get through. A stream leads from a client through this node and a remote node to a service. If the service does not
 * read its data, a reset frame is stuck behind that data. This node then closes its connection to the remote node
 * instead. To the remote node, that looks like a network failure, so it would keep waiting for the stream to be
 * resumed.
 *
 * <p>This class therefore sends the remote node a notice on another connection. The notice is a
 * {@link FrameType#RESUME} frame that identifies the stream, followed at once by a {@link FrameType#RESET} frame.
 */
final class ResetNotices {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Overlay overlay;
    private final CircuitPool pool;
    private final Map<Key, Queue> queues = new LinkedHashMap<>();

    private record Key(GlobalId exit, Route route) {}

    private record Notice(EntryStream.Request request, long nanos) {}

    /** The notices for one route. They go one at a time, because the route's relay is often full. */
    private final class Queue implements CircuitPool.Waiter {
        private final Deque<Notice> notices = new ArrayDeque<>();
        private boolean requested;
        private long dueNanos = overlay.nanos();

        @Override
        public void granted(CircuitEnd circuit) {
            requested = false;
            Notice notice = notices.poll();
            if (notice == null) {
                circuit.close();
            } else {
                circuit.requestAndRelease(notice.request.frame(FrameType.RESUME), Output.LOST);
            }
        }

        @Override
        public void failed(Route route, Overlay.DialFailure failure) {
            requested = false;
            dueNanos = overlay.nanos() + RETRY_NANOS;
        }
    }

    ResetNotices(Overlay overlay, CircuitPool pool) {
        this.overlay = overlay;
        this.pool = pool;
    }

    void add(EntryStream.Request request, Route route) {
        queues.computeIfAbsent(new Key(request.exit(), route), key -> new Queue())
                .notices
                .add(new Notice(request, overlay.nanos()));
    }

    /** Sends the next notices, and drops those whose streams have timed out at the other node by now. */
    void maintain(long now) {
        for (Map.Entry<Key, Queue> entry : List.copyOf(queues.entrySet())) {
            Key key = entry.getKey();
            Queue queue = entry.getValue();
            queue.notices.removeIf(notice -> now - notice.nanos > overlay.routeWaitNanos());
            if (queue.notices.isEmpty() || key.route.relays().stream().anyMatch(overlay::excludes)) {
                pool.cancel(key.exit, key.route, queue);
                queues.remove(key);
            } else if (!queue.requested && now - queue.dueNanos >= 0) {
                queue.requested = true;
                pool.request(key.exit, key.route, queue, null);
            }
        }
    }
}
