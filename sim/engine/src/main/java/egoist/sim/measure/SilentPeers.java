package egoist.sim.measure;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import java.util.BitSet;

/**
 * The peers that forward nothing, and what that does to the paths of others. They may still be sources and targets.
 *
 * @param peers their ids; not modified
 * @param bypassed true if traffic is flooded, and so takes the best path that avoids them. False if a sender chooses a
 *     route without knowing them, and so loses every target whose best path leads through one
 */
public record SilentPeers(BitSet peers, boolean bypassed) {
    public static SilentPeers none() {
        return new SilentPeers(new BitSet(), false);
    }

    /** Returns a search for the paths that deliver, for use on one thread. */
    public SampledCosts.Paths paths(Overlay overlay, PathAlgebra algebra, int mostRelays) {
        return DeliveredPaths.of(overlay, algebra, mostRelays, this);
    }
}
