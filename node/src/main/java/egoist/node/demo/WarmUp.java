package egoist.node.demo;

import egoist.node.Endpoint;
import egoist.node.Node;
import egoist.node.Underlay;
import egoist.node.view.Announced;
import egoist.node.view.Link;
import egoist.node.view.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes how far the nodes of {@code egoist node dev} have come with their links and measurements. Starting many
 * nodes in one process slows their first pings, so the first measured delays are far above the emulated ones.
 *
 * @param running the number of nodes that have not crashed
 * @param ready the number of those that are ready
 * @param delays the number of delays between them, one for each direction; with a partial view, those of the links
 * @param measured the number of delays that are within 10 % of the emulated ones, both where they are measured and on
 *     the first node's map
 * @param unbiased whether the sum of the measured delays is within 3 % of the emulated sum, which the gains that
 *     {@code egoist sim what-if} predicts need
 */
public record WarmUp(int running, int ready, int delays, int measured, boolean unbiased) {
    private static final double TOLERANCE = 0.1;
    private static final double TOLERANCE_OF_SUM = 0.03;

    static WarmUp of(List<Node> nodes, Underlay network) {
        Map<String, List<Announced.Target>> mapped = nodes.get(0).database().stream()
                .collect(Collectors.toMap(Announced::origin, Announced::links, (one, other) -> one));
        Map<String, Endpoint> endpoints =
                nodes.stream().collect(Collectors.toMap(node -> node.id().toString(), Node::endpoint));
        int delays = 0;
        int measured = 0;
        double excess = 0;
        for (Node from : nodes) {
            Map<String, Long> shown = mapped.getOrDefault(from.id().toString(), List.of()).stream()
                    .collect(Collectors.toMap(Announced.Target::peer, Announced.Target::counted, Math::max));
            List<Member> wanted = measuredBy(from);
            delays += from.hasPartialView() ? wanted.size() : nodes.size() - 1;
            for (Member member : wanted) {
                Endpoint to = endpoints.get(member.id());
                if (to != null && !member.self() && member.cost() >= 0) {
                    long emulated = network.delayMicros(from.endpoint(), to);
                    long worst = Math.max(member.cost(), shown.getOrDefault(member.id(), 0L));
                    measured += worst <= emulated * (1 + TOLERANCE) ? 1 : 0;
                    excess += member.cost() - emulated * (1 + TOLERANCE_OF_SUM);
                }
            }
        }
        int ready = (int) nodes.stream().filter(node -> node.status().ready()).count();
        return new WarmUp(nodes.size(), ready, delays, measured, excess <= 0);
    }

    /** With a partial view, a node measures only its own links until 'what-if' asks for more. */
    private static List<Member> measuredBy(Node node) {
        Set<String> linked =
                node.links().stream().filter(Link::out).map(Link::peer).collect(Collectors.toSet());
        return node.members().stream()
                .filter(member -> !node.hasPartialView() || linked.contains(member.id()))
                .toList();
    }

    boolean isComplete() {
        return ready == running && measured == delays && unbiased;
    }
}
