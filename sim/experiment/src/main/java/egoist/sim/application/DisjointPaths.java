package egoist.sim.application;

import egoist.protocol.overlay.MaximumFlow;
import egoist.protocol.overlay.Overlay;
import egoist.sim.measure.Measured;
import java.util.List;

/**
 * Measures how many disjoint paths an overlay offers between two peers, on average. Real-time traffic can use such
 * paths as alternatives (EGOIST technical report 2007-013, section 6.2). The report does not say whether its paths are
 * edge-disjoint or node-disjoint, so this class counts both kinds.
 */
public final class DisjointPaths implements Application {
    @Override
    public List<Measured> measure(ApplicationContext context) {
        int peers = context.peers();
        double edgeDisjoint = 0;
        double nodeDisjoint = 0;
        int pairs = 0;
        for (Pairs.Source source : Pairs.among(context.present())) {
            Overlay links = context.carrying(context.overlay(), source.from());
            MaximumFlow edgeFlow = MaximumFlow.of(withUnitCapacities(links));
            MaximumFlow nodeFlow = MaximumFlow.of(withSplitPeers(links));
            for (int target : source.to()) {
                edgeFlow.rewind(0);
                nodeFlow.rewind(0);
                edgeDisjoint += edgeFlow.augment(source.from(), target);
                nodeDisjoint += nodeFlow.augment(peers + source.from(), target);
                pairs++;
            }
        }
        return pairs == 0
                ? List.of()
                : List.of(
                        new Measured("edge-disjoint-paths", edgeDisjoint / pairs),
                        new Measured("node-disjoint-paths", nodeDisjoint / pairs));
    }

    private static Overlay withUnitCapacities(Overlay overlay) {
        Overlay unit = overlay.withoutLinks(overlay.peers());
        for (int from = 0; from < overlay.peers(); from++) {
            int first = overlay.first(from);
            for (int link = first; link < first + overlay.degree(from); link++) {
                unit.add(from, overlay.targets()[link], 1);
            }
        }
        return unit;
    }

    /**
     * Splits each of the n peers into an entry vertex (its id) and an exit vertex (its id + n), joined by an edge of
     * capacity 1. A maximum flow in the resulting graph counts node-disjoint paths.
     */
    private static Overlay withSplitPeers(Overlay overlay) {
        int peers = overlay.peers();
        Overlay split = overlay.withoutLinks(2 * peers);
        for (int from = 0; from < peers; from++) {
            split.add(from, peers + from, 1);
            int first = overlay.first(from);
            for (int link = first; link < first + overlay.degree(from); link++) {
                split.add(peers + from, overlay.targets()[link], 1);
            }
        }
        return split;
    }
}
