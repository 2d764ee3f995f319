package egoist.sim.harness;

import egoist.protocol.forwarding.Topology;
import egoist.protocol.forwarding.dissemination.NeighbourSet;
import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.partialview.PartialPeer;
import java.util.Arrays;

/**
 * Tells the code that forwards published messages who a simulated peer's neighbours are. It is used when each peer
 * knows only a sample of the overlay ({@link PartialPeer}).
 *
 * <p>The result ({@link NeighbourSet}) lists every neighbour with the cost of the link to it, no matter which end opened
 * the link. A link may be one-way, so the neighbours to which the peer can send come first, followed by those from
 * which it only receives.
 */
public final class DisseminationNeighbours {
    /** The costs of links, and in-links that carry no announcements, are read again after this time. */
    public static final long REFRESH_MICROS = 1_000_000;

    private DisseminationNeighbours() {}

    public static NeighbourSet of(int id, PartialPeer peer) {
        Wiring carrying = peer.carrying();
        int[] all = peer.allNeighbours();
        int[] ids = Arrays.copyOf(carrying.toArray(), all.length);
        int count = carrying.size();
        for (int neighbour : all) {
            if (!carrying.contains(neighbour)) {
                ids[count++] = neighbour;
            }
        }
        // Every peer repeats this each second, which is too often for streams.
        int[] costs = new int[count];
        long[] keys = new long[count];
        for (int i = 0; i < count; i++) {
            costs[i] = Topology.additiveCost(PathAlgebra.ADDITIVE, peer.linkCost(ids[i]));
            keys[i] = ids[i];
        }
        return new NeighbourSet(id, ids, keys, costs, carrying.size());
    }
}
