package egoist.node.monitor;

import egoist.node.identity.LinkSettings;
import egoist.node.view.Member;
import egoist.node.view.NodeProblem;
import egoist.protocol.metric.Metrics;
import egoist.protocol.parameter.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Warns the operator about members whose link-state announcements do not fit this node's settings. One warning names
 * the members that measure link costs by another metric, such as bandwidth instead of delay. Another names the members
 * that repeat their announcements so rarely that this node may expire them too early.
 */
public final class MixedMetrics {
    private static final int MAX_NAMES = 3;
    private static final int REFRESHES_PER_EXPIRY = 3;

    private MixedMetrics() {}

    /**
     * Returns the cost that a node with this metric assumes for a link that was announced in another metric: 1 kbit/s,
     * 1 s, or a load of 1,000.
     */
    public static int standInCost(String metric) {
        return Metrics.widerIsBetter(metric) ? 1 : 1_000_000;
    }

    /** Returns one problem for each other metric among the live members. */
    public static List<NodeProblem> problems(String own, List<Member> members, Map<String, LinkSettings> stated) {
        Map<String, List<String>> names = new TreeMap<>();
        for (Member member : members) {
            LinkSettings settings = stated.get(member.id());
            if (member.state() == Member.State.ALIVE && settings != null) {
                names.computeIfAbsent(settings.metric(), key -> new ArrayList<>())
                        .add(member.name());
            }
        }
        names.remove(own);
        return names.entrySet().stream()
                .map(other -> NodeProblem.warning(
                        NodeProblem.Cause.CONFIGURATION, text(own, other.getKey(), other.getValue())))
                .toList();
    }

    private static String text(String own, String other, List<String> names) {
        return "the metric is " + own + " here, but " + other + " on "
                + listed(names)
                + ": links from there count as a last resort, at a nominal cost. Set the same 'metric' on all members";
    }

    /** Returns a problem if this node expires announcements in less than three refresh periods of some live member. */
    public static List<NodeProblem> slowRefresh(
            long expiryMicros, List<Member> members, Map<String, LinkSettings> stated) {
        List<String> names = new ArrayList<>();
        long neededMicros = 0;
        for (Member member : members) {
            LinkSettings settings = stated.get(member.id());
            long micros = settings == null ? 0 : REFRESHES_PER_EXPIRY * 1000L * settings.refreshMillis();
            if (member.state() == Member.State.ALIVE && micros > expiryMicros) {
                names.add(member.name());
                neededMicros = Math.max(neededMicros, micros);
            }
        }
        if (names.isEmpty()) {
            return List.of();
        }
        return List.of(
                NodeProblem.warning(
                        NodeProblem.Cause.CONFIGURATION,
                        "this node may forget the links of " + listed(names)
                                + " before they are announced again. Raise 'protocol.expiry' here from "
                                + Durations.text(expiryMicros) + " to " + Durations.text(neededMicros)
                                + ", or lower 'protocol.refresh' there ('protocol.announce-period' if announcements are periodic)"));
    }

    private static String listed(List<String> names) {
        return names.stream().sorted().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
