package egoist.node.transport.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.frame.Outbound;
import egoist.node.transport.frame.OutgoingFrame;
import egoist.node.transport.member.Directory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's requests to join the overlay, which the receiver answers with the list of members. The requests go
 * to the first bootstrap node that answers. If none answers, they go to any node that is already connected. Until a
 * receiver is found, the requests wait in a FIFO queue.
 */
public final class RosterSender {
    private static final int MAX_WAITING = 64;

    private final Consumer<FrameLinks.DialResult> search;
    private final BiConsumer<OutgoingFrame, String> dropped;

    @GuardedBy("this")
    private final List<OutgoingFrame> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean seeking;

    /** Whether this node knew members at its start, and has not reached any node since. */
    @GuardedBy("this")
    private boolean rejoining;

    /** The first join request of a rejoining node. */
    @GuardedBy("this")
    private @Nullable OutgoingFrame unanswered;

    /**
     * Creates a sender.
     *
     * @param search finds the connection
     * @param dropped receives each dropped frame and the reason
     */
    public RosterSender(
            Directory directory, Consumer<FrameLinks.DialResult> search, BiConsumer<OutgoingFrame, String> dropped) {
        this.rejoining = !directory.others().isEmpty();
        this.search = search;
        this.dropped = dropped;
    }

    public void send(OutgoingFrame frame) {
        synchronized (this) {
            if (rejoining && unanswered == null) {
                unanswered = frame;
            }
            if (waiting.size() < MAX_WAITING) {
                waiting.add(frame);
            } else {
                dropped.accept(frame, Outbound.FULL);
            }
            if (seeking) {
                return;
            }
            seeking = true;
        }
        search.accept(this::finish);
    }

    /**
     * Sends a restarted node's join request to the first member that connects. Its bootstrap nodes may be gone, and
     * members behind a NAT or firewall cannot be dialled.
     */
    public synchronized void connected(FrameLink link) {
        if (rejoining && unanswered != null) {
            link.send(unanswered);
            rejoining = false;
        }
    }

    /**
     * Ends the search and sends the queued frames.
     *
     * @param found null if no candidate answered; the frames are then dropped, and the peer retries
     */
    private synchronized void finish(@Nullable FrameLink found) {
        seeking = false;

        if (found != null) {
            waiting.forEach(found::send);
            rejoining = false;
        } else {
            waiting.forEach(frame -> dropped.accept(frame, Outbound.UNREACHABLE));
        }
        waiting.clear();
    }
}
