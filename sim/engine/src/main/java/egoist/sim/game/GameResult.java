package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import java.util.List;

/**
 * The outcome of a simulation in mode {@code game} ({@link WiringGame}), in which peers take turns to choose their
 * links. It holds the final links, the measurements after each round (<em>epoch</em>), and whether the links converged
 * or entered a cycle.
 *
 * @param samples one sample per epoch played
 * @param converged whether no peer's links can change any more, or none did for many epochs
 * @param wirings the final links of each peer
 * @param overlay the final links with their true costs
 * @param traceHash a hash of every change of a peer's links, in order
 * @param cycleEpochs the length of the cycle, if the links repeat for ever; 0 if they converged or no cycle is known
 */
public record GameResult(
        List<EpochSample> samples,
        boolean converged,
        Wiring[] wirings,
        Overlay overlay,
        long traceHash,
        int cycleEpochs) {}
