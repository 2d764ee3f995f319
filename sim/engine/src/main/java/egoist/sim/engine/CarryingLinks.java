package egoist.sim.engine;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Overlay;
import egoist.sim.network.LinkCosts;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an up-to-date copy of the overlay's links, for the frequent checks of whether all simulated peers can still
 * reach each other. Reading the links of every peer for each check would take longer than simulating the peers. This
 * class therefore reads only the peers that have joined, left or changed their links since the last check.
 *
 * <p>The copy is not saved in checkpoints, because it can be rebuilt from the peers.
 */
final class CarryingLinks {
    private final Population population;
    private final LinkCosts truth;
    private final Overlay links;
    private final BitSet changed = new BitSet();

    CarryingLinks(Population population, LinkCosts truth, int degree) {
        this.population = population;
        this.truth = truth;
        this.links = Overlay.compact(population.size(), 2 * degree);
        changed.set(0, population.size());
    }

    /** Notes that a peer has joined or left, or that its links may have changed. */
    void changed(int peer) {
        changed.set(peer);
    }

    /** Returns the links at a time, all at cost 0; null if nothing has changed since the last call. */
    @Nullable
    Overlay ifChanged(long nowMicros) {
        boolean complete = truth.isComplete();
        if (!complete && truth.changes()) {
            // A pair may be missing from only some snapshots of a measured network.
            changed.set(0, population.size());
        }
        if (changed.isEmpty()) {
            return null;
        }
        for (int from = changed.nextSetBit(0); from >= 0; from = changed.nextSetBit(from + 1)) {
            links.clear(from);
            for (int to : population.carrying(from).toArray()) {
                if (complete || truth.cost(from, to, nowMicros) != PathAlgebra.NO_LINK) {
                    links.add(from, to, 0);
                }
            }
        }
        changed.clear();
        return links;
    }
}
