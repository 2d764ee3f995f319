package egoist.node.transport;

import egoist.node.identity.GlobalId;
import egoist.node.runtime.NodeThreads;
import egoist.node.transport.frame.FrameLink;
import egoist.node.transport.frame.FrameLinks;
import egoist.node.transport.link.CallRequests;
import egoist.node.transport.member.Callee;
import egoist.node.transport.member.DiallablePairs.Approach;
import egoist.node.transport.member.KnownNode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens a connection to another member, whether or not that member is behind a NAT or firewall. It either dials the
 * member or asks the member to connect back, as {@link Reach} advises, and reports the result to {@link Reach}.
 */
final class ReachingLinks implements FrameLinks {
    private static final int MAX_TRIALS = 8;

    private final FrameLinks direct;
    private final Reach reach;
    private final CallRequests requests;
    private final NodeThreads threads;
    private final Set<GlobalId> onTrial = ConcurrentHashMap.newKeySet();
    private final Predicate<GlobalId> away;

    /** @param away the test for members whose failed dials are not logged */
    ReachingLinks(
            FrameLinks direct, Reach reach, CallRequests requests, NodeThreads threads, Predicate<GlobalId> away) {
        this.direct = direct;
        this.reach = reach;
        this.requests = requests;
        this.threads = threads;
        this.away = away;
    }

    @Override
    public @Nullable FrameLink link(int local) {
        return direct.link(local);
    }

    @Override
    public List<? extends FrameLink> links() {
        return direct.links();
    }

    @Override
    public boolean dial(Callee callee, boolean ofLink, DialResult result) {
        KnownNode node = callee.node();
        if (node == null) {
            return direct.dial(callee, ofLink, result);
        }
        Approach approach = reach.approach(node);
        DialResult recorded = link -> {
            if (!leadsTo(link, node)) {
                reach.failed(node, approach);
            } else if (approach == Approach.DIAL) {
                reach.tried(node, approach, true);
            }
            result.done(link);
        };
        return switch (approach) {
            case DIAL -> direct.dial(away.test(node.id()) ? callee.quietly() : callee, ofLink, recorded);
            case CALL_BACK -> threads.begin("await call", () -> awaitCall(node, recorded));
            case NONE -> {
                result.done(null);
                yield true;
            }
        };
    }

    private static boolean leadsTo(@Nullable FrameLink link, KnownNode node) {
        return link != null && link.node().id().equals(node.id());
    }

    /**
     * Starts the test of dialling or of a call-back that is due for a member, if any. A failed attempt does not wait
     * for that test, because waiting would delay the detection of every crash.
     */
    void startTrial(KnownNode node, boolean answersPings) {
        if (onTrial.size() >= MAX_TRIALS || !onTrial.add(node.id())) {
            return;
        }
        boolean started = switch (reach.dueTrial(node, answersPings)) {
            case DIAL ->
                direct.dial(
                        Callee.of(node).quietly(), false, link -> endTrial(node, Approach.DIAL, leadsTo(link, node)));
            case CALL_BACK -> threads.begin("await call", () -> tryCallBack(node));
            case NONE -> false;
        };
        if (!started) {
            onTrial.remove(node.id());
        }
    }

    private void tryCallBack(KnownNode node) {
        boolean called = false;
        try {
            called = requests.callsBack(node.id());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            endTrial(node, Approach.CALL_BACK, called);
        }
    }

    private void endTrial(KnownNode node, Approach approach, boolean connected) {
        reach.tried(node, approach, connected);
        onTrial.remove(node.id());
    }

    private void awaitCall(KnownNode node, DialResult result) {
        FrameLink link = null;
        try {
            link = requests.awaitLink(node.id());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            result.done(link);
        }
    }

    @Override
    public void resetBackoff() {
        direct.resetBackoff();
    }
}
