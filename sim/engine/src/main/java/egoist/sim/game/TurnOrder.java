package egoist.sim.game;

import egoist.protocol.random.SplitMix64;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;

/**
 * Determines the order in which the peers choose their links in each round (<em>epoch</em>) of mode {@code game}
 * ({@link WiringGame}). By default the peers take their turns in the order of their ids. With
 * {@code game.order: random}, the order is shuffled anew in each round, reproducibly from the random seed.
 */
final class TurnOrder {
    private TurnOrder() {}

    /** Returns the peers in the order of their turns in an epoch. */
    static int[] of(int[] members, boolean shuffled, SeedStreams seeds, int epoch) {
        int[] turns = members.clone();
        if (shuffled) {
            SplitMix64 random = seeds.random("order", epoch);
            for (int i = turns.length - 1; i > 0; i--) {
                int j = random.nextInt(i + 1);
                int held = turns[i];
                turns[i] = turns[j];
                turns[j] = held;
            }
        }
        return turns;
    }

    /** Returns the ids, ascending, of the peers present when the peer at {@code index} takes its first turn. */
    static int[] presentAfter(int[] turns, int index) {
        int[] present = Arrays.copyOf(turns, index + 1);
        Arrays.sort(present);
        return present;
    }
}
