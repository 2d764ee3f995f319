package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.policy.WiringProblem;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;

/**
 * Copies a simulated overlay, and replaces the link costs that the peers have announced, which may be false, with the
 * true costs. The true costs determine when a flooded message really arrives. If a peer refuses to forward messages,
 * its links get a prohibitive cost, so that the fastest paths avoid that peer.
 */
public final class DeliveryCosts {
    /**
     * The delay added to each link that leaves a peer that relays nothing: 10 s. Any path that avoids the peer is then
     * faster, while the peer's own messages still arrive and its links remain part of the overlay.
     */
    private static final int WITHHELD = 10_000_000;

    private DeliveryCosts() {}

    /**
     * Returns a copy of the overlay in which each link has its true cost. Links without a true cost are omitted, and
     * links that leave a peer that relays nothing are penalized.
     */
    public static Overlay of(Overlay links, PathAlgebra algebra, IntBinaryOperator truth, IntPredicate relays) {
        return of(links, algebra, truth, relays, false);
    }

    /** @param pulls whether a link's data comes from its far end, which then is the one that may withhold it */
    public static Overlay of(
            Overlay links, PathAlgebra algebra, IntBinaryOperator truth, IntPredicate relays, boolean pulls) {
        Overlay real = links.withoutLinks(links.peers());
        for (int from = 0; from < links.peers(); from++) {
            int first = links.first(from);
            for (int link = first; link < first + links.degree(from); link++) {
                int to = links.targets()[link];
                int cost = truth.applyAsInt(from, to);
                if (cost != PathAlgebra.NO_LINK) {
                    real.add(from, to, relays.test(pulls ? to : from) ? cost : withheld(cost, algebra));
                }
            }
        }
        return real;
    }

    /** Returns a copy of a problem whose overlay has the costs of {@link #of}. */
    public static WiringProblem in(WiringProblem problem, IntBinaryOperator truth, IntPredicate relays) {
        return problem.withCosts(of(problem.overlay(), problem.algebra(), truth, relays), problem.linkCosts());
    }

    private static int withheld(int cost, PathAlgebra algebra) {
        return algebra == PathAlgebra.ADDITIVE ? Math.min(cost + WITHHELD, PathAlgebra.MAX_LINK_COST) : 1;
    }
}
