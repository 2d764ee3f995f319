package egoist.sim.experiment;

import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.history.RewiringCounter;
import egoist.sim.measure.Measured;
import egoist.sim.scenario.Scenario;
import java.util.List;

/**
 * Measures how often peers change their links after the warm-up of a simulation. It reports the number of peers that
 * opened a link, the number of new links, and the number of refused requests for a link, each per <em>epoch</em>. An
 * epoch is the period in which every peer reconsiders its links once.
 *
 * <p>A peer that opens several links in one epoch counts as one peer. The first epoch begins at the end of the warm-up.
 */
final class EpochRewirings {
    private final long warmupMicros;
    private final long endMicros;
    private final long epochMicros;

    /** For each peer, the end of the last epoch in which it opened a link. */
    private final long[] countedUntilMicros;

    private long rewired;
    private long links;
    private long refusals;

    /** @param epochMicros 0 if peers have no epochs, which makes all rates per epoch 0 */
    EpochRewirings(int peers, Scenario.Timing timing, long epochMicros) {
        this.warmupMicros = timing.warmupMicros();
        this.endMicros = timing.durationMicros();
        this.epochMicros = epochMicros;
        this.countedUntilMicros = new long[peers];
    }

    void add(OverlayEvent event) {
        long at = event.timeMicros();
        if (at < warmupMicros || at >= endMicros) {
            return;
        }
        if (event.kind() == OverlayEvent.Kind.REFUSE) {
            refusals++;
        } else if (event.kind() == OverlayEvent.Kind.OPEN) {
            links++;
            if (epochMicros > 0 && at >= countedUntilMicros[event.peer()]) {
                countedUntilMicros[event.peer()] = at - (at - warmupMicros) % epochMicros + epochMicros;
                rewired++;
            }
        }
    }

    /** Returns the rewired peers per epoch. A last part of an epoch is scaled up, but not beyond the number of peers. */
    double peers() {
        return Math.min(countedUntilMicros.length, rewired / epochs());
    }

    /** Returns the new links per epoch. */
    double links() {
        return links / epochs();
    }

    List<Measured> refused() {
        return RewiringCounter.refused(refusals, epochs());
    }

    private double epochs() {
        return (double) (endMicros - warmupMicros) / epochMicros;
    }
}
