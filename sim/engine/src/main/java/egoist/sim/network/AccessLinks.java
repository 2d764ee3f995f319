package egoist.sim.network;

import java.util.stream.IntStream;

/**
 * Implemented by simulated networks that give each peer its own access delay, which is the delay of the peer's
 * last-mile link. The interface lets a caller replace the access delays of individual peers.
 */
public interface AccessLinks {
    /** See {@link NetworkInstance#withAccess}. */
    Placement withAccess(int[] micros);

    /** Returns the access delays of a model with those of some peers replaced. */
    static int[] replaced(int[] modelled, int[] micros) {
        return IntStream.range(0, modelled.length)
                .map(peer -> peer < micros.length && micros[peer] >= 0 ? micros[peer] : modelled[peer])
                .toArray();
    }
}
