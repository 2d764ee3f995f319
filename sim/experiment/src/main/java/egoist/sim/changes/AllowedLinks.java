package egoist.sim.changes;

import egoist.protocol.overlay.Overlay;
import egoist.sim.measure.CostTable;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Says which links may be added to one overlay. A new link needs a known cost, a far end that accepts it, and room at
 * both ends.
 */
final class AllowedLinks {
    /** What the peers and the network permit, whatever links exist. */
    interface Rules {
        /** Returns whether one peer may open a link to another that has room for it. */
        boolean mayOpen(int from, int to);

        /** Returns the greatest number of peers to or from which a peer may have links. */
        int mostLinks(int peer);

        /** Returns the greatest number of one-way links that may lead to a peer. */
        int mostInLinks(int peer);
    }

    private final Overlay overlay;
    private final CostTable costs;
    private final Rules rules;
    private final boolean bothWays;

    /** For each peer, the numbers of further partners and in-links that it may have. */
    private final int[] room;

    private final int[] inRoom;

    AllowedLinks(Overlay overlay, CostTable costs, Rules rules, boolean bothWays) {
        this.overlay = overlay;
        this.costs = costs;
        this.rules = rules;
        this.bothWays = bothWays;
        this.room = IntStream.range(0, overlay.peers()).map(rules::mostLinks).toArray();
        this.inRoom =
                IntStream.range(0, overlay.peers()).map(rules::mostInLinks).toArray();
        for (int peer = 0; peer < overlay.peers(); peer++) {
            for (int other : neighbours(overlay, peer)) {
                room[peer]--;
                room[other] -= exists(other, peer) ? 0 : 1;
                inRoom[other]--;
            }
        }
    }

    static int[] neighbours(Overlay overlay, int peer) {
        int first = overlay.first(peer);
        return IntStream.range(first, first + overlay.degree(peer))
                .map(link -> overlay.targets()[link])
                .sorted()
                .toArray();
    }

    private boolean exists(int from, int to) {
        return overlay.cost(from, to) >= 0;
    }

    /**
     * Returns the test for the peers to which a peer may get a new link. Either end may open a two-way link.
     *
     * @param moves whether the peer gives up another link for it, and so needs no room
     */
    IntPredicate farEnds(int peer, boolean moves) {
        return other -> other != peer
                && !exists(peer, other)
                && (bothWays ? allowsTwoWay(peer, other) : allowsOneWay(peer, other))
                && (exists(other, peer) || ((moves || room[peer] > 0) && room[other] > 0));
    }

    private boolean allowsOneWay(int peer, int other) {
        return inRoom[other] > 0 && rules.mayOpen(peer, other) && costs.isPossible(peer, other, 0);
    }

    private boolean allowsTwoWay(int peer, int other) {
        return !exists(other, peer)
                && (rules.mayOpen(peer, other) || rules.mayOpen(other, peer))
                && costs.isPossible(peer, other, 0)
                && costs.isPossible(other, peer, 0);
    }
}
