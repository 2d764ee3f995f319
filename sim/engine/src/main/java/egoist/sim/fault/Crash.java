package egoist.sim.fault;

import egoist.protocol.parameter.RefusalException;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/**
 * The injected fault {@code crash}, in which some simulated peers stop without notice for a period of time. This class
 * only selects the peers, and the code that runs the simulation stops them.
 *
 * @param busiest whether {@code peers} is a share or a count that goes to the peers with the most links
 */
record Crash(Window window, PeerSet peers, boolean busiest) implements Timed {
    Crash {
        if (busiest && window.fromMicros() == 0) {
            throw new RefusalException(
                    "no peer has links at the start, so 'busiest' needs a later 'from', such as 10m");
        }
    }

    @Override
    public Fault with(UnaryOperator<PeerSet> change) {
        return new Crash(window, change.apply(peers), busiest);
    }

    @Override
    public Fault among(int count) {
        return this;
    }

    @Override
    public Harm harm() {
        return peers.isEmpty() ? Harm.SLIGHT : Harm.SUDDEN;
    }

    @Override
    public boolean isCrash() {
        return true;
    }

    @Override
    public boolean readsLinks() {
        return busiest;
    }

    @Override
    public IntPredicate victims(int[] partners) {
        int base = busiest
                ? (int) Arrays.stream(partners).filter(count -> count >= 0).count()
                : partners.length;
        PeerSet victims = busiest || peers.isDrawn() ? peers.highest(partners, base) : peers;
        return victims::contains;
    }
}
