package egoist.sim.experiment;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.sim.engine.Traffic;
import egoist.sim.game.EpochSample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What {@link Observations} have seen so far: checkpoints hold it beside the simulation. */
final class Observed {
    final List<EpochSample> samples = new ArrayList<>();
    /** On the wire until the end of the warm-up. */
    Traffic warmup = new Traffic();
    /** Messages that had arrived by the end of the warm-up. */
    long warmupMessages;
    /** Donated links, summed over the samples after the warm-up. */
    long donatedLinks;
    /** Links and their overlay at the last sample. */
    Wiring[] wirings;

    Overlay overlay;
    /** The efficiency of peers that route by their views, if requested. */
    @Nullable
    RoutingViews views;
    /** What peers pay where some misbehave. */
    final MisledCosts misled = new MisledCosts();

    Observed(int peers) {
        this.wirings = new Wiring[peers];
        Arrays.fill(wirings, Wiring.EMPTY);
        this.overlay = new Overlay(peers, 1);
    }
}
