package egoist.sim.engine;

import egoist.protocol.overlay.Wiring;
import java.util.BitSet;

/** Counts the peers that rewired and the links they changed since the last sample. */
final class RewiringCounter {
    private final BitSet rewired;
    private long links;

    RewiringCounter(int peers) {
        this.rewired = new BitSet(peers);
    }

    void note(int peer, Wiring before, Wiring after) {
        note(peer, after.linksNotIn(before));
    }

    void note(int peer, long changed) {
        if (changed > 0) {
            rewired.set(peer);
            links += changed;
        }
    }

    int peers() {
        return rewired.cardinality();
    }

    long links() {
        return links;
    }

    void beginPeriod() {
        rewired.clear();
        links = 0;
    }
}
