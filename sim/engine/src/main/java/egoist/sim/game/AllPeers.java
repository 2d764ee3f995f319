package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.Surroundings;
import egoist.sim.measure.CostTable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a peer knows of the others during its turn in mode {@code game} ({@link WiringGame}), unless it gets only a few
 * of them ({@link Shortlists}). The costs of its links to all peers take linear time, so they are computed only if the
 * policy reads more than a few.
 */
final class AllPeers implements Surroundings {
    /** Once a policy has read single costs for one peer in this many, computing all at once is likely to be faster. */
    private static final int PEERS_PER_SINGLE_COST = 8;

    private final int self;
    private final CostTable costs;
    private final long nowMicros;
    private final Supplier<Overlay> overlay;
    private final int[] members;
    private final int @Nullable [] candidates;
    private int @Nullable [] row;
    private int singleCostsLeft;

    AllPeers(
            int self,
            CostTable costs,
            long nowMicros,
            Supplier<Overlay> overlay,
            int[] members,
            int @Nullable [] candidates) {
        this.self = self;
        this.costs = costs;
        this.nowMicros = nowMicros;
        this.overlay = overlay;
        this.members = members;
        this.candidates = candidates;
        this.singleCostsLeft = costs.cachesRows() ? 0 : costs.peers() / PEERS_PER_SINGLE_COST;
    }

    @Override
    public Overlay overlay() {
        return overlay.get();
    }

    @Override
    public int[] members() {
        return members;
    }

    @Override
    public int @Nullable [] candidates() {
        return candidates;
    }

    @Override
    public int[] linkCosts() {
        if (row == null) {
            row = costs.row(self, nowMicros);
        }
        return row;
    }

    @Override
    public int linkCost(int peer) {
        return row == null && peer != self && singleCostsLeft-- > 0
                ? costs.cost(self, peer, nowMicros)
                : linkCosts()[peer];
    }

    @Override
    public int costCount() {
        return costs.peers();
    }

    @Override
    public boolean reaches(int peer) {
        return reachesAll() || Surroundings.super.reaches(peer);
    }

    @Override
    public boolean reachesAll() {
        return costs.isComplete();
    }
}
