package egoist.node.transport.internal.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import egoist.node.Endpoint;
import egoist.node.transport.internal.frame.FrameLink;
import egoist.node.transport.internal.frame.FrameLinks;
import egoist.node.transport.internal.frame.Outgoing;
import egoist.node.transport.internal.member.Callee;
import egoist.node.transport.internal.member.Directory;
import egoist.node.transport.internal.member.KnownNode;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends frames, in order, to the node that supplies the member list (the <em>roster</em>): the first bootstrap node
 * that answers, or else any known node.
 */
public final class RosterSender {
    /** Number of known nodes that are tried after the bootstrap nodes. */
    private static final int KNOWN_TRIED = 3;

    private static final int MAX_GROUP = 7;
    private static final int MAX_WAITING = 64;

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

    public RosterSender(List<Endpoint> bootstraps, Directory directory, FrameLinks links) {
        this.rejoining = !directory.others().isEmpty();
        this.bootstraps = bootstraps;
        this.directory = directory;
        this.links = links;
    }

    public void send(Outgoing frame) {
        synchronized (this) {
            if (roster != null && roster.isOpen()) {
                roster.send(frame);
                return;
            }
            if (rejoining && unanswered == null) {
                unanswered = frame;
            }
            if (waiting.size() < MAX_WAITING) {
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
    public synchronized void connected(FrameLink link) {
        if (rejoining && unanswered != null) {
            link.send(unanswered);
            rejoining = false;
        }
    }

    /**
     * Returns the nodes to try, in groups: a random bootstrap node, then the other ones, then each of a few known nodes
     * at all its addresses. Trying the addresses of an old token one by one would take a timeout for each lost member.
     */
    private List<List<Callee>> candidates() {
        List<Endpoint> shuffled = new ArrayList<>(new LinkedHashSet<>(bootstraps));
        shuffled.removeAll(directory.self().endpoints());
        Collections.shuffle(shuffled, random);
        List<Callee> all = shuffled.stream().map(Callee::at).toList();
        List<List<Callee>> candidates = new ArrayList<>();
        for (int from = 0, size = 1; from < all.size(); from += size, size = MAX_GROUP) {
            candidates.add(all.subList(from, Math.min(all.size(), from + size)));
        }
        List<KnownNode> others = new ArrayList<>(directory.others());
        Collections.shuffle(others, random);
        others.stream()
                .filter(node -> !node.isHidden() && !shuffled.containsAll(node.endpoints()))
                .filter(node -> !directory.self().endpoints().containsAll(node.endpoints()))
                .limit(KNOWN_TRIED)
                .forEach(node -> candidates.add(List.of(Callee.of(node))));
        return candidates;
    }

    /** Dials the next group of candidates at once. The first that answers ends the search. */
    private void seek(ArrayDeque<List<Callee>> groups) {
        List<Callee> group = groups.poll();
        FrameLink open = group == null
                ? null
                : group.stream()
                        .flatMap(callee -> Stream.ofNullable(links.linkTo(callee.endpoint())))
                        .findFirst()
                        .orElse(null);
        if (group == null || open != null) {
            finish(open);
            return;
        }
        AtomicBoolean answered = new AtomicBoolean();
        AtomicInteger failures = new AtomicInteger();
        FrameLinks.DialResult result = link -> {
            if (link == null) {
                if (failures.incrementAndGet() == group.size()) {
                    seek(groups);
                }
            } else if (!answered.getAndSet(true)) {
                finish(link);
            }
        };
        for (Callee callee : group) {
            if (!links.dial(callee, true, result)) {
                result.done(null);
            }
        }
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
