package egoist.node.view;

import egoist.protocol.message.Leaving;
import java.util.List;

/**
 * One node's latest link-state announcement, which lists that node's outgoing links and their costs. Every node floods
 * its announcement to all members, so that each member can compute paths through the overlay.
 *
 * @param origin the global id of the node that announced the links
 * @param epoch identifies one run of that node, and is higher after a restart
 * @param sequence orders the announcements of one run
 * @param leaving whether that node is about to leave
 * @param links its outgoing links and their announced costs
 */
public record Announced(String origin, long epoch, long sequence, Leaving leaving, List<Target> links) {
    public Announced {
        links = List.copyOf(links);
    }

    /**
     * One announced link.
     *
     * @param peer the global id of the neighbour
     * @param cost the announced cost, in the unit of the metric
     * @param counted the cost that this node uses when computing paths: the higher of the costs that the two ends
     *     announce, if both are trusted, or -1 if the other end denies that the link exists
     */
    public record Target(String peer, long cost, long counted) {
        /** Creates a link whose announced cost is used unchanged. */
        public Target(String peer, long cost) {
            this(peer, cost, cost);
        }
    }
}
