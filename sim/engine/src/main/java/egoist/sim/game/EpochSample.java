package egoist.sim.game;

import egoist.sim.measure.OverlayCosts;
import java.util.List;

/**
 * One point in the time series of a simulation: the path costs of the overlay at one time, and the changes of links
 * since the previous point. Mode {@code game} ({@link WiringGame}) produces one sample after each round
 * (<em>epoch</em>) in which all peers choose their links. The other modes produce samples at fixed intervals of time.
 *
 * @param timeMicros the simulated time at the end of the round or interval
 * @param costs the costs of the overlay at that time
 * @param rewiredPeers the number of peers that changed their links during the round or interval
 * @param linksChanged the number of new links
 * @param rewirings every change of a peer's links in order, if changes are logged; in the first round they begin with
 *     the initial links
 */
public record EpochSample(
        long timeMicros, OverlayCosts costs, int rewiredPeers, int linksChanged, List<Rewiring> rewirings) {

    EpochSample withCosts(OverlayCosts other) {
        return new EpochSample(timeMicros, other, rewiredPeers, linksChanged, rewirings);
    }
}
