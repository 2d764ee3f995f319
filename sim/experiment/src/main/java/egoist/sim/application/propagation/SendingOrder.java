package egoist.sim.application.propagation;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/**
 * Determines the order in which a simulated peer sends a broadcast message to its neighbours. The order matters if the
 * peer's uplink transmits to one neighbour at a time.
 */
@FunctionalInterface
public interface SendingOrder {
    /**
     * Sends to the neighbours in ascending order of their ids. This order always favours low ids, so it suits only
     * examples that are computed by hand.
     */
    SendingOrder BY_ID = (source, sender, neighbour) -> neighbour;

    /** Returns a neighbour's rank in the sender's order. Lower ranks are served first, and ties go to the lower id. */
    int place(int source, int sender, int neighbour);

    /** Returns a random order that differs for each source and sender. */
    static SendingOrder random(long seed) {
        return (source, sender, neighbour) -> (int) mix(mix(mix(seed + source) + sender) + neighbour);
    }

    private static long mix(long number) {
        return SplitMix64.mix((number + 1) * 0x9E3779B97F4A7C15L);
    }

    /** Sorts the first {@code count} neighbours into the sender's order. */
    default void sort(int source, int sender, int[] neighbours, int count) {
        long[] places = new long[count];
        for (int i = 0; i < count; i++) {
            places[i] = (long) place(source, sender, neighbours[i]) << Integer.SIZE | neighbours[i];
        }
        Arrays.sort(places);
        for (int i = 0; i < count; i++) {
            neighbours[i] = (int) places[i];
        }
    }
}
