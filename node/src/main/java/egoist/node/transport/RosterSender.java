package egoist.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames, in order, to the node that supplies the member list (the <em>roster</em>): the first bootstrap node
 * that answers, or else any known node.
 */
final class RosterSender {
    /** Number of known nodes that are tried after the bootstrap nodes. */
    private static final int KNOWN_TRIED = 3;

    private final List<Endpoint> bootstraps;
    private final Directory directory;
    private final FrameLinks links;
    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final List<Outgoing> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean seeking;

    @GuardedBy("this")
    private @Nullable FrameLink roster;

    /** Whether this node knew members at its start, and has not reached any node since. */
    @GuardedBy("this")
    private boolean rejoining;

    /** The first join request of a rejoining node. */
    @GuardedBy("this")
    private @Nullable Outgoing unanswered;

    RosterSender(List<Endpoint> bootstraps, Directory directory, FrameLinks links) {
        this.rejoining = !directory.others().isEmpty();
        this.bootstraps = bootstraps;
        this.directory = directory;
        this.links = links;
    }

    void send(Outgoing frame) {
        synchronized (this) {
            if (roster != null && roster.isOpen()) {
                roster.send(frame);
                return;
            }
            if (rejoining && unanswered == null) {
                unanswered = frame;
            }
            if (waiting.size() < Outbound.MAX_WAITING) {
                waiting.add(frame);
            }
            if (seeking) {
                return;
            }
            seeking = true;
        }
        seek(new ArrayDeque<>(candidates()));
    }

    /**
     * Sends a restarted node's join request to the first member that connects. Its bootstrap nodes may be gone, and
     * hidden members cannot be dialled.
     */
    synchronized void connected(FrameLink link) {
        if (rejoining && unanswered != null) {
            link.send(unanswered);
            rejoining = false;
        }
    }

    /** Returns the nodes to try: the bootstrap nodes in random order, then a few known nodes at all their addresses. */
    private List<Callee> candidates() {
        List<Endpoint> shuffled = new ArrayList<>(new LinkedHashSet<>(bootstraps));
        shuffled.removeAll(directory.self().endpoints());
        Collections.shuffle(shuffled, random);
        List<Callee> candidates =
                new ArrayList<>(shuffled.stream().map(Callee::at).toList());
        List<KnownNode> others = new ArrayList<>(directory.others());
        Collections.shuffle(others, random);
        others.stream()
                .filter(node -> !node.isHidden() && !shuffled.containsAll(node.endpoints()))
                .filter(node -> !directory.self().endpoints().containsAll(node.endpoints()))
                .limit(KNOWN_TRIED)
                .forEach(node -> candidates.add(Callee.of(node)));
        return candidates;
    }

    private void seek(ArrayDeque<Callee> candidates) {
        Callee next = candidates.poll();
        FrameLink open = next == null ? null : linkTo(next.endpoint());
        if (next == null || open != null) {
            finish(open);
            return;
        }
        boolean dialling = links.dial(next, true, link -> {
            if (link == null) {
                seek(candidates);
            } else {
                finish(link);
            }
        });
        if (!dialling) {
            seek(candidates);
        }
    }

    private @Nullable FrameLink linkTo(Endpoint endpoint) {
        for (FrameLink link : links.links()) {
            if (link.node().endpoints().contains(endpoint)) {
                return link;
            }
        }
        return null;
    }

    /**
     * Ends the search and sends the queued frames.
     *
     * @param found null if no candidate answered; the frames are then dropped, and the peer retries
     */
    private synchronized void finish(@Nullable FrameLink found) {
        seeking = false;
        roster = found;
        if (found != null) {
            waiting.forEach(found::send);
            rejoining = false;
        }
        waiting.clear();
    }
}
