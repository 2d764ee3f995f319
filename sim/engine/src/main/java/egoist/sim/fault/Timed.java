package egoist.sim.fault;

import java.util.function.UnaryOperator;

/**
 * An injected fault that affects chosen sets of peers between a start time and an end time. This interface holds the
 * code that the built-in faults share.
 */
interface Timed extends Fault {
    Window window();

    /** Returns a copy with each set of peers replaced. */
    Fault with(UnaryOperator<PeerSet> change);

    /** Returns the harm of losing all messages from some peers to others. */
    static Harm harmOfCut(PeerSet from, PeerSet to) {
        if (from.isEmpty() || to.isEmpty()) {
            return Harm.SLIGHT;
        }
        return from.isAll() || to.isAll() ? Harm.SEPARATING : Harm.SUDDEN;
    }

    @Override
    default Fault among(int peers) {
        return with(set -> set.exactAmong(peers));
    }

    @Override
    default void onMessage(Transit transit) {
        if (blocks(transit.from(), transit.to())) {
            transit.lose();
        }
    }

    @Override
    default long fromMicros() {
        return window().fromMicros();
    }

    @Override
    default long untilMicros() {
        return window().untilMicros();
    }
}
