package egoist.node.transport.link;

import egoist.node.Endpoint;
import egoist.node.identity.GlobalId;
import egoist.node.transport.frame.ProbeRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Detects whether this node is behind a NAT or firewall, by asking up to three connected nodes to dial it. The node
 * counts as reachable if more of them succeed than report a failure. If none of them gives a result, the previous
 * verdict stays, so that an outage or a busy machine is not mistaken for a firewall. Used by one thread.
 */
public final class ReachCheck {
    private static final int CHECKERS = 3;
    /** The time after which the missing results of a check are ignored. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(6);

    private static final long AFTER_NO_RESULT_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** The time until a first or changed verdict is confirmed, usually by more nodes than were connected at first. */
    private static final long AFTER_CHANGE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** How long the calls of an ended check are still expected, so that a late one is not refused as a stranger's. */
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final CallRequests requests;
    private final NodeState node;
    private final List<CallRequests.Request> running = new ArrayList<>();
    /** The requests of ended checks, with the time at which their check ended. Their results are ignored. */
    private final Map<CallRequests.Request, Long> ended = new HashMap<>();

    private List<Endpoint> checked = List.of();
    private boolean askedOutside;
    private boolean hidden;
    private boolean decided;
    private long beganNanos;
    private long pauseNanos;
    private int resultless;

    /**
     * A connected node that can be asked.
     *
     * @param outside whether a NAT lies between that node and this one
     */
    public record Checker(GlobalId id, boolean outside, boolean hidden) {}

    /** The state of the node that a check depends on. */
    public interface NodeState {
        /** Returns the connected nodes, which can call back. */
        List<Checker> checkers();

        /** Returns the endpoints in this node's record. */
        List<Endpoint> endpoints();

        /** Adds the addresses that other nodes have reported to this node's record, so that they are dialled too. */
        void updateEndpoints();

        /** Returns whether this node has recently refused a connection at a limit, which explains a failed call. */
        boolean refusedRecently();
    }

    public ReachCheck(CallRequests requests, NodeState node) {
        this.requests = requests;
        this.node = node;
    }

    /** Sets the state that holds until the first check has a result. */
    public void assume(boolean isHidden) {
        hidden = isHidden;
    }

    /**
     * Starts or ends a check if that is due, and returns whether the node is behind a NAT or firewall. Called once a
     * second.
     */
    public boolean poll(long nowNanos) {
        closeEnded(nowNanos);
        if (!running.isEmpty() && !checked.equals(node.endpoints())) {
            stop(nowNanos); // the results are about other addresses
        }
        if (!running.isEmpty()) {
            if (count(CallRequests.State.WAITING) == 0 || nowNanos - beganNanos >= TIMEOUT_NANOS) {
                decide(nowNanos);
            }
            return hidden;
        }
        List<Checker> checkers = new ArrayList<>(node.checkers());
        boolean outside = checkers.stream().anyMatch(Checker::outside);
        boolean due =
                nowNanos - beganNanos >= pauseNanos || !checked.equals(node.endpoints()) || (outside && !askedOutside);
        if (due && !checkers.isEmpty()) {
            // Nodes on this side of a NAT can dial this node, and must not outvote those that cannot.
            checkers.removeIf(checker -> outside && !checker.outside());
            askedOutside = outside;
            start(checkers, nowNanos);
        }
        return hidden;
    }

    private void start(List<Checker> checkers, long nowNanos) {
        node.updateEndpoints();
        checked = node.endpoints();
        beganNanos = nowNanos;
        pauseNanos = 0;
        Collections.shuffle(checkers);
        checkers.sort(Comparator.comparing(Checker::hidden));
        for (Checker checker : checkers.subList(0, Math.min(CHECKERS, checkers.size()))) {
            CallRequests.Request request = requests.open(checker.id(), ProbeRecord.CALL_FOR_CHECK);
            running.add(request);
            request.send(false);
        }
    }

    private long count(CallRequests.State state) {
        return running.stream().filter(request -> request.state() == state).count();
    }

    private void decide(long nowNanos) {
        long arrived = count(CallRequests.State.ANSWERED);
        long failed = node.refusedRecently() ? 0 : count(CallRequests.State.FAILED);
        stop(nowNanos);
        beganNanos = nowNanos;
        if (arrived + failed == 0) {
            pauseNanos = Math.min(AFTER_CHANGE_NANOS, AFTER_NO_RESULT_NANOS * ++resultless);
            return;
        }
        boolean verdict = failed >= arrived;
        pauseNanos = decided && verdict == hidden ? INTERVAL_NANOS : AFTER_CHANGE_NANOS;
        hidden = verdict;
        decided = true;
        resultless = 0;
    }

    private void stop(long nowNanos) {
        running.forEach(request -> ended.put(request, nowNanos));
        running.clear();
    }

    private void closeEnded(long nowNanos) {
        ended.forEach((request, endedNanos) -> {
            if (nowNanos - endedNanos >= LATE_NANOS) {
                request.close();
            }
        });
        ended.keySet().removeIf(request -> request.state() != CallRequests.State.WAITING);
    }
}
