package egoist.node.view.internal;

import egoist.node.internal.LinkSettings;
import egoist.node.view.Member;
import egoist.node.view.NodeProblem;
import egoist.protocol.metric.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the members whose costs are in another unit than this node's. */
public final class MixedMetrics {
    private static final int MAX_NAMES = 3;

    private MixedMetrics() {}

    /** Returns the cost at which a node with this metric counts their links: 1 kbit/s, 1 s, or a load of 1,000. */
    public static int standInCost(String metric) {
        return Metrics.widerIsBetter(metric) ? 1 : 1_000_000;
    }

    /** Returns one problem for each other metric among the live members. */
    public static List<NodeProblem> problems(String own, List<Member> members, Map<String, LinkSettings> stated) {
        Map<String, List<String>> names = new TreeMap<>();
        for (Member member : members) {
            LinkSettings settings = stated.get(member.id());
            // The version is empty until the member's record has arrived.
            if (member.state() == Member.State.ALIVE && !member.version().isEmpty()) {
                names.computeIfAbsent(
                                settings == null ? LinkSettings.UNKNOWN : settings.metric(), key -> new ArrayList<>())
                        .add(member.name());
            }
        }
        names.remove(own);
        if (own.equals("delay")) {
            names.remove(LinkSettings.UNKNOWN); // an older member has this metric unless its operator chose another
        }
        return names.entrySet().stream()
                .map(other -> NodeProblem.warning(
                        NodeProblem.Cause.CONFIGURATION, text(own, other.getKey(), other.getValue())))
                .toList();
    }

    private static String text(String own, String other, List<String> names) {
        return "the metric is " + own + " here, but " + other + " on "
                + names.stream().sorted().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "")
                + (other.equals(LinkSettings.UNKNOWN)
                        ? ": versions up to 0.11 neither state it nor take it from a token. Check 'metric' there, and upgrade"
                        : ": links from there count as a last resort, at a nominal cost. Set the same 'metric' on all members");
    }
}
