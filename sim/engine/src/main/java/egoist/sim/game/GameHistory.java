package egoist.sim.game;

import egoist.protocol.overlay.Wiring;
import egoist.sim.engine.TraceHash;
import egoist.sim.measure.OverlayCosts;
import egoist.sim.measure.Settling;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Keeps the measurements of each round (<em>epoch</em>) of mode {@code game} ({@link WiringGame}), in which peers take
 * turns to choose their links. It also keeps a hash of all links after each round. From these data it detects whether
 * the peers have stopped changing their links, or have returned to the links of an earlier round and so may be in a
 * cycle.
 */
final class GameHistory {
    /**
     * The number of consecutive epochs without a change of links after which a game counts as converged. It applies to
     * games in which one unchanged epoch does not prove convergence.
     */
    private static final int QUIET_EPOCHS = 10;

    private final List<EpochSample> samples = new ArrayList<>();
    /** A hash of the links after each epoch. */
    private final List<Long> states = new ArrayList<>();

    private int quiet;

    /** Records an epoch. */
    void add(EpochSample sample) {
        samples.add(sample);
        quiet = sample.rewiredPeers() == 0 ? quiet + 1 : 0;
    }

    /**
     * Records the links after an epoch, for {@link #period}.
     *
     * @param chosen the wirings that the peers chose
     * @param inForce the wirings after peers gave up links to the ring that keeps the overlay connected
     */
    void addLinks(Wiring[] chosen, Wiring[] inForce) {
        TraceHash state = new TraceHash();
        for (int peer = 0; peer < chosen.length; peer++) {
            for (int neighbour : chosen[peer].toArray()) {
                state.add(peer, neighbour);
            }
            state.add(peer, inForce[peer].hashCode());
        }
        states.add(state.value());
    }

    List<EpochSample> samples() {
        return samples;
    }

    /**
     * Returns whether no peer rewired in the last {@value #QUIET_EPOCHS} epochs, or in the second half of a shorter
     * game.
     */
    boolean staysQuiet() {
        return quiet >= Math.max(1, Math.min(QUIET_EPOCHS, samples.size() / 2));
    }

    /** Returns whether the cost has levelled off, both with and without the penalties for missing paths. */
    boolean hasSettled() {
        return isLevel(OverlayCosts::mean) && isLevel(OverlayCosts::pathMean);
    }

    private boolean isLevel(ToDoubleFunction<OverlayCosts> cost) {
        return Settling.isLevel(
                samples.stream().map(EpochSample::costs).mapToDouble(cost).toArray());
    }

    /**
     * Returns how many epochs ago all peers last had exactly their current links, or 0 if that has not happened
     * before.
     */
    int period() {
        int last = states.size() - 1;
        int before = states.subList(0, last).lastIndexOf(states.get(last));
        return before < 0 ? 0 : last - before;
    }
}
