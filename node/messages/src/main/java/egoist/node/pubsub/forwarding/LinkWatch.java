package egoist.node.pubsub.forwarding;

import egoist.node.transport.MessageLinks;
import egoist.protocol.NodePeer;
import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.Interest;
import egoist.protocol.forwarding.dissemination.MemberProfile;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.forwarding.dissemination.Profiles;
import egoist.protocol.metric.PathAlgebra;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots of a node's neighbours, the overlay's links and the topics that each member wants, for the protocol
 * that forwards published messages. Only the thread that maintains the overlay may use this class.
 */
final class LinkWatch {
    /** The profile of a node that carries no messages. */
    private static final MemberProfile ABSENT = MemberProfile.of(0, true, Interest.NONE);

    private final MessageLinks links;
    private final boolean needsTopology;
    private BitSet carriers = new BitSet();
    private Profiles profiles = Profiles.UNKNOWN;
    private long digest;
    private @Nullable Topology topology;

    /**
     * The links between the members that carry messages.
     *
     * @param topology null if the forwarding rule does not need it
     */
    record View(NeighbourSet neighbours, @Nullable Topology topology, Profiles profiles) {}

    LinkWatch(MessageLinks links, boolean needsTopology) {
        this.links = links;
        this.needsTopology = needsTopology;
    }

    View snapshot(NodePeer peer) {
        BitSet now = new BitSet();
        List<MemberProfile> announced = new ArrayList<>();
        for (int id = 0; id < links.ids(); id++) {
            MemberProfile profile =
                    id == peer.id() || links.admits(links.global(id)) ? links.profile(links.global(id)) : null;
            now.set(id, profile != null);
            announced.add(profile == null ? ABSENT : profile);
        }
        now.set(peer.id());
        if (!now.equals(carriers) || peer.linkStateDigest() != digest || !announced.equals(profiles.members())) {
            carriers = now;
            profiles = new Profiles(announced);
            digest = peer.linkStateDigest();
            // A node with a partial view refuses the rules that need the topology.
            topology =
                    needsTopology ? profiles.addTo(peer.fullView().orElseThrow().topology(peer.ids(), now::get)) : null;
        }
        NeighbourSet neighbours = peer.neighbourSet(now::get);
        return new View(
                withDelays(neighbours, links.metric(), needsTopology, links::roundTripMicros), topology, profiles);
    }

    /**
     * Takes the neighbours' delays from pings, unless the links' costs are already delays. Under the metric
     * {@code load}, all neighbours cost the same, so the delays also replace the costs. The exception is a rule that
     * needs the topology, because it adds these costs to the announced ones.
     */
    static NeighbourSet withDelays(
            NeighbourSet neighbours, String metric, boolean needsTopology, IntToLongFunction roundTripMicros) {
        if (metric.equals("delay")) {
            return neighbours;
        }
        int[] delays = Arrays.stream(neighbours.ids())
                .mapToLong(roundTripMicros)
                .mapToInt(micros ->
                        micros < 0 ? PathAlgebra.MAX_LINK_COST : (int) Math.min(micros / 2, PathAlgebra.MAX_LINK_COST))
                .toArray();
        int[] costs = metric.equals("load") && !needsTopology ? delays : neighbours.costs();
        return new NeighbourSet(
                neighbours.selfKey(), neighbours.ids(), neighbours.keys(), costs, neighbours.carrying(), delays);
    }
}
