package egoist.node;

import egoist.config.ErrorWording;
import egoist.config.InvalidProgramException;
import egoist.node.identity.Credentials;
import egoist.node.monitor.FlightEvents;
import egoist.node.monitor.Namesakes;
import egoist.node.monitor.Problems;
import egoist.node.monitor.RepeatedWarnings;
import egoist.node.runtime.EventSink;
import egoist.node.view.Announced;
import egoist.node.view.Member;
import egoist.node.view.NodeEvent;
import egoist.node.view.NodeListener;
import egoist.node.view.NodeProblem;
import egoist.node.view.StreamAccess;
import egoist.protocol.PeerStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Sends events to the listeners of a running {@link Node}, such as its log and its metrics. Some events come directly
 * from the node's components, for example a refused connection. This class derives the other events, such as the
 * arrival of a new member, by comparing consecutive snapshots of the node's state. It also keeps the list of problems
 * that the node shows to its operator.
 *
 * <p>Despite its name, this class has no part in sending link-state announcements.
 */
final class EventDispatcher implements EventSink {
    private final CopyOnWriteArrayList<NodeListener> listeners =
            new CopyOnWriteArrayList<>(List.of(new FlightEvents()));

    private final Problems problems = new Problems(this::happened);
    private final RepeatedWarnings repeated = new RepeatedWarnings(System::nanoTime);
    private final LinkEvents links = new LinkEvents();

    void add(NodeListener listener) {
        listeners.add(listener);
    }

    @Override
    public void problems(String source, List<NodeProblem> current) {
        problems.update(source, current);
    }

    List<NodeProblem> repeatedWarnings() {
        return repeated.current();
    }

    LinkEvents links() {
        return links;
    }

    Problems problems() {
        return problems;
    }

    @Override
    public void accessed(StreamAccess access) {
        listeners.forEach(listener -> listener.accessed(access));
    }

    @Override
    public void happened(NodeEvent event) {
        repeated.happened(event);
        listeners.forEach(listener -> listener.happened(event));
    }

    void happened(NodeEvent.Kind kind, String peer, String reason, String detail) {
        happened(new NodeEvent(kind, peer, reason, detail));
    }

    void roundTrip(String peer, long micros) {
        listeners.forEach(listener -> listener.roundTrip(peer, micros));
    }

    void streamOpened(long micros) {
        listeners.forEach(listener -> listener.streamOpened(micros));
    }

    void decided(long micros) {
        listeners.forEach(listener -> listener.decided(micros));
    }

    /** Publishes an event for each difference between two consecutive snapshots. */
    void changed(NodeSnapshot before, NodeSnapshot now) {
        if (before.peer().digest() != now.peer().digest()) {
            announced(before, now);
        }
        if (!before.alive().equals(now.alive())) {
            List<String> known = Namesakes.among(before.members());
            Namesakes.among(now.members()).stream()
                    .filter(text -> !known.contains(text))
                    .forEach(text -> happened(NodeEvent.Kind.WARNING, "", "duplicate-name", text));
        }
        without(now.alive(), before.alive()).forEach(id -> happened(NodeEvent.Kind.MEMBER_JOINED, id, "", ""));
        without(before.alive(), now.alive())
                .forEach(id -> happened(NodeEvent.Kind.MEMBER_GONE, id, whyGone(id, now), ""));
        links.between(before, now).forEach(this::happened);
        if (now.peer().counts().rewirings() > before.peer().counts().rewirings()) {
            happened(
                    NodeEvent.Kind.REWIRED,
                    "",
                    "",
                    "it now has " + ErrorWording.count(now.ends(true).size(), "link") + " of its own, and "
                            + now.ends(false).size() + " from other members");
        }
        boolean wasReady = before.notReady().isEmpty();
        boolean isReady = now.notReady().isEmpty();
        if (wasReady != isReady) {
            PeerStatus.Phase phase = now.peer().phase();
            String reason = phase == PeerStatus.Phase.LEAVING || phase == PeerStatus.Phase.GONE ? "departure" : "";
            happened(isReady ? NodeEvent.Kind.READY : NodeEvent.Kind.NOT_READY, "", reason, now.notReady());
        }
    }

    private void announced(NodeSnapshot before, NodeSnapshot now) {
        Map<String, Announced> known = new HashMap<>();
        before.database().forEach(one -> known.put(one.origin(), one));
        for (Announced one : now.database()) {
            Announced old = known.get(one.origin());
            if (old == null || old.epoch() != one.epoch() || old.sequence() != one.sequence()) {
                listeners.forEach(listener -> listener.announced(one));
            }
        }
    }

    private static Set<String> without(Set<String> these, Set<String> butNot) {
        Set<String> difference = new TreeSet<>(these);
        difference.removeAll(butNot);
        return difference;
    }

    private static String whyGone(String id, NodeSnapshot now) {
        if (now.isLeaving(id)) {
            return "departure";
        }
        boolean denied =
                now.members().stream().anyMatch(one -> one.id().equals(id) && one.state() == Member.State.DENIED);
        return denied ? "denied" : "timeout";
    }

    void peerFailed(RuntimeException e) {
        StackTraceElement[] trace = e.getStackTrace();
        String text = e instanceof InvalidProgramException
                ? String.valueOf(e.getMessage())
                : e + (trace.length > 0 ? " at " + trace[0] : "");
        NodeEvent event = new NodeEvent(NodeEvent.Kind.WARNING, "", "peer-failed", text);
        if (e instanceof InvalidProgramException) {
            // PeerDriver lists this error among the policy's problems, for exactly as long as the error lasts.
            listeners.forEach(listener -> listener.happened(event));
        } else {
            happened(event);
        }
    }

    void warnIfInsecure(Credentials credentials) {
        if (credentials.admission() == Credentials.Admission.ANYONE) {
            String text = "any machine that reaches this node can join its overlay";
            happened(NodeEvent.Kind.WARNING, "", "insecure", text);
        }
    }

    /**
     * Logs a warning if the node could not leave cleanly, because messages may then have been lost. This is the default
     * listener of a node.
     */
    static void logFailedLeave(NodeEvent event) {
        if (event.kind() == NodeEvent.Kind.WARNING && event.reason().equals("leave")) {
            System.getLogger("egoist.node").log(System.Logger.Level.WARNING, event.detail());
        }
    }

    /** Returns the recorded problems and warnings, followed by those that the members and the policy have now. */
    List<NodeProblem> allProblems(List<Member> members, String policyWarning) {
        List<NodeProblem> all = new ArrayList<>(problems().current());
        all.addAll(repeatedWarnings());
        Namesakes.among(members).forEach(text -> all.add(NodeProblem.warning(NodeProblem.Cause.IDENTITY, text)));
        if (!policyWarning.isEmpty()) {
            all.add(NodeProblem.warning(NodeProblem.Cause.POLICY, policyWarning));
        }
        return all;
    }
}
