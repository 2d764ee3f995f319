package egoist.sim.game;

import egoist.protocol.overlay.Wiring;
import egoist.sim.engine.TraceHash;
import java.util.ArrayList;
import java.util.List;

/** The epochs played so far, and whether they show rest or a cycle. */
final class GameHistory {
    /** A game that could still change counts as at rest after this many epochs without a change. */
    private static final int QUIET_EPOCHS = 10;

    private final List<EpochSample> samples = new ArrayList<>();
    /** A hash of the links after each epoch. */
    private final List<Long> states = new ArrayList<>();

    private int quiet;

    /**
     * @param chosen the links that peers chose
     * @param inForce the same after donations to the ring
     */
    void add(EpochSample sample, Wiring[] chosen, Wiring[] inForce) {
        samples.add(sample);
        quiet = sample.rewiredPeers() == 0 ? quiet + 1 : 0;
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

    /** Whether no peer re-wired in the last {@value #QUIET_EPOCHS} epochs, or in the second half of a shorter game. */
    boolean staysQuiet() {
        return quiet >= Math.max(1, Math.min(QUIET_EPOCHS, samples.size() / 2));
    }

    /** The number of epochs since the present links were last in force; 0 if they never were. */
    int period() {
        int last = states.size() - 1;
        int before = states.subList(0, last).lastIndexOf(states.get(last));
        return before < 0 ? 0 : last - before;
    }
}
