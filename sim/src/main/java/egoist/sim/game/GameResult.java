package egoist.sim.game;

import egoist.protocol.annotation.Internal;
import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.List;

/**
 * The outcome of a game.
 *
 * @param samples one sample per epoch played
 * @param converged whether no wiring can change any more, or none did for many epochs
 * @param wirings the final wiring of each peer
 * @param overlay the final links with their true costs
 * @param traceHash a hash of every wiring installed, in order
 * @param cycleEpochs the period of a game that cycles for ever; 0 if it converged or no cycle is known
 * @hidden
 */
@Internal
public record GameResult(
        List<EpochSample> samples,
        boolean converged,
        Wiring[] wirings,
        Overlay overlay,
        long traceHash,
        int cycleEpochs) {
    /** Creates the result of a game without a known cycle. */
    public GameResult(List<EpochSample> samples, boolean converged, Wiring[] wirings, Overlay overlay, long traceHash) {
        this(samples, converged, wirings, overlay, traceHash, 0);
    }
}
