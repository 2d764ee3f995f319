package egoist.sim.network;

import org.jspecify.annotations.Nullable;

/**
 * The costs of <em>pull links</em>, over which data flows only to the peer that chose them. The link from a peer to its
 * neighbour has the cost of the opposite direction of the network.
 *
 * <p>With these costs, a pull overlay is an ordinary one-way overlay, so policies and path searches need no changes. A path
 * from a peer to a target then stands for the way on which the target's data reaches that peer. Code that sends data
 * must reverse the overlay again.
 */
public record ReversedCosts(LinkCosts network) implements LinkCosts {

    @Override
    public int peers() {
        return network.peers();
    }

    @Override
    public boolean changes() {
        return network.changes();
    }

    @Override
    public int cost(int from, int to, long atMicros) {
        return network.cost(/* from= */ to, /* to= */ from, atMicros);
    }

    @Override
    public void row(int from, long atMicros, int[] costs) {
        for (int to = 0; to < peers(); to++) {
            costs[to] = cost(from, to, atMicros);
        }
    }

    @Override
    public @Nullable Proximity proximity() {
        Proximity forwards = network.proximity();
        return forwards == null ? null : forwards.reversed();
    }

    @Override
    public boolean isComplete() {
        return network.isComplete();
    }
}
