package egoist.sim.game;

import egoist.sim.measure.OverlayCosts;
import java.util.List;

/**
 * The measurements of one epoch of a game, or of one observation of a simulation.
 *
 * @param timeMicros the virtual time at its end
 * @param costs the costs of the overlay at its end
 * @param rewiredPeers the number of peers whose wiring changed during it
 * @param linksChanged the number of new links
 * @param rewirings every change of wiring in order, if they are logged; in the first epoch they begin with the initial
 *     links
 */
public record EpochSample(
        long timeMicros, OverlayCosts costs, int rewiredPeers, int linksChanged, List<Rewiring> rewirings) {

    /** Creates a sample without a log of rewirings. */
    public EpochSample(long timeMicros, OverlayCosts costs, int rewiredPeers, int linksChanged) {
        this(timeMicros, costs, rewiredPeers, linksChanged, List.of());
    }

    EpochSample withCosts(OverlayCosts other) {
        return new EpochSample(timeMicros, other, rewiredPeers, linksChanged, rewirings);
    }
}
