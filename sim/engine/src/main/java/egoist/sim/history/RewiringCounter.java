package egoist.sim.history;

import egoist.protocol.overlay.OverlayEvent;
import egoist.sim.measure.Measured;
import java.util.BitSet;
import java.util.List;

/**
 * Counts how many links were opened or refused, and how many peers opened a link, between two periodic measurements of
 * an overlay. Every opened link counts as a change, whatever caused it. Not thread-safe.
 */
public final class RewiringCounter {
    private final BitSet rewired = new BitSet();
    private long links;
    private long refusals;

    /** Counts an event of a peer. */
    public void note(OverlayEvent.Kind kind, int peer) {
        if (kind == OverlayEvent.Kind.OPEN) {
            opened(peer, 1);
        } else if (kind == OverlayEvent.Kind.REFUSE) {
            refusals++;
        }
    }

    /** Counts the links that a peer has opened at once. */
    public void opened(int peer, int count) {
        if (count > 0) {
            rewired.set(peer);
            links += count;
        }
    }

    public int peers() {
        return rewired.cardinality();
    }

    public long links() {
        return links;
    }

    public long refusals() {
        return refusals;
    }

    /** Returns the measure of refused requests for each epoch; empty if there were none. */
    public static List<Measured> refused(long requests, double epochs) {
        return requests == 0 ? List.of() : List.of(new Measured("refused-requests", requests / epochs));
    }

    public void beginPeriod() {
        rewired.clear();
        links = 0;
        refusals = 0;
    }
}
