package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.List;

/**
 * How a game went.
 *
 * @param samples one per epoch played
 * @param converged whether it came to rest: nothing can change any more, or nothing did for a long time
 * @param wirings the final wiring of each peer
 * @param overlay the final links with their true costs
 * @param traceHash hash of every wiring installed, in order
 * @param cycleEpochs the period with which the game repeats itself for ever; 0 if it is at rest or not known to repeat
 */
public record GameResult(
        List<EpochSample> samples,
        boolean converged,
        Wiring[] wirings,
        Overlay overlay,
        long traceHash,
        int cycleEpochs) {
    /** A game without a known cycle. */
    public GameResult(List<EpochSample> samples, boolean converged, Wiring[] wirings, Overlay overlay, long traceHash) {
        this(samples, converged, wirings, overlay, traceHash, 0);
    }
}
