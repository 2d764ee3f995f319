package egoist.sim.application;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.MaximumFlow;
import egoist.protocol.overlay.Overlay;
import egoist.sim.measure.Measured;
import java.util.List;

/**
 * Measures how much bandwidth a peer gains by sending to a target through all its overlay neighbours in parallel. Each
 * neighbour forwards the data directly to the target. The gain is the total bandwidth of these parallel transfers,
 * divided by the bandwidth of a direct transfer. This class also computes an upper bound on the gain. For the bound,
 * data may cross any number of overlay links, and any peer that they reach may send them directly to the target. The
 * bound is the maximum flow over all these paths, divided by the direct bandwidth.
 *
 * <p>The experiment comes from the EGOIST technical report 2007-013, section 6.1. That paper does not say whether data
 * may cross several overlay links, or how gains are averaged. This class computes two averages over all pairs of peers.
 * The first is the mean of their gains, which is dominated by pairs with a poor direct path. The second is the sum of
 * their parallel bandwidths, divided by the sum of their direct bandwidths.
 */
public final class Multipath implements Application {
    @Override
    public List<Measured> measure(ApplicationContext context) {
        Overlay links = context.inBandwidth();
        double gains = 0;
        double bounds = 0;
        double carried = 0;
        double bounding = 0;
        double directly = 0;
        int pairs = 0;
        for (Pairs.Source target : Pairs.among(context.present())) {
            Overlay redirecting = withDirectPathsTo(links, target.from(), context);
            for (int source : target.to()) {
                int direct = context.bandwidths().cost(source, target.from(), context.atMicros());
                if (direct > 0) {
                    double together = sessions(links, source, target.from(), context);
                    double bound = flow(context.carrying(redirecting, source), links, source, target.from(), direct);
                    gains += together / direct;
                    bounds += bound / direct;
                    carried += together;
                    bounding += bound;
                    directly += direct;
                    pairs++;
                }
            }
        }
        return pairs == 0
                ? List.of()
                : List.of(
                        new Measured("multipath-gain", gains / pairs),
                        new Measured("multipath-bound", bounds / pairs),
                        new Measured("multipath-gain", "of-totals", carried / directly),
                        new Measured("multipath-bound", "of-totals", bounding / directly));
    }

    /** Returns the total bandwidth of the sessions through the source's neighbours, in kbit/s. */
    private static long sessions(Overlay links, int source, int target, ApplicationContext context) {
        long sum = 0;
        int first = links.first(source);
        for (int link = first; link < first + links.degree(source); link++) {
            int relay = links.targets()[link];
            int onward = relay == target
                    ? PathAlgebra.MAX_WIDTH
                    : context.silent().get(relay) ? 0 : context.bandwidths().cost(relay, target, context.atMicros());
            sum += Math.max(0, Math.min(links.costs()[link], onward));
        }
        return sum;
    }

    /**
     * Returns the maximum flow from the source to the target, in kbit/s. The source's direct path to the target counts
     * only if the overlay has a link between the two.
     */
    private static double flow(Overlay graph, Overlay links, int source, int target, int direct) {
        double all = MaximumFlow.of(graph).augment(source, target);
        // The graph gives every peer a direct edge to the target. Subtract the bandwidth of the source's direct edge
        // unless the overlay really has that link.
        return links.cost(source, target) == PathAlgebra.NO_LINK ? all - direct : all;
    }

    /** Returns a copy of the overlay with an added direct link from each peer to the target. */
    private static Overlay withDirectPathsTo(Overlay links, int target, ApplicationContext context) {
        Overlay wider = links.withoutLinks(links.peers());
        for (int from = 0; from < links.peers(); from++) {
            int first = links.first(from);
            for (int link = first; link < first + links.degree(from); link++) {
                wider.add(from, links.targets()[link], links.costs()[link]);
            }
            int direct =
                    from == target ? PathAlgebra.NO_LINK : context.bandwidths().cost(from, target, context.atMicros());
            if (direct != PathAlgebra.NO_LINK && links.cost(from, target) == PathAlgebra.NO_LINK) {
                wider.add(from, target, direct);
            }
        }
        return wider;
    }
}
