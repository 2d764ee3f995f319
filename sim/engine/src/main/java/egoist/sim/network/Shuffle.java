package egoist.sim.network;

import egoist.protocol.overlay.RandomSample;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;

/** Draws a random sample without replacement, either from the integers 0 to n-1 or from a given array. */
public final class Shuffle {
    private final int[] from;

    public Shuffle(int size) {
        this.from = new int[size];
        for (int i = 0; i < size; i++) {
            from[i] = i;
        }
    }

    public Shuffle(int[] from) {
        this.from = from;
    }

    /**
     * Draws {@code count} distinct numbers in random order. If fewer than {@code count} numbers are available, all of
     * them are drawn and then repeated in the same order.
     */
    public int[] draw(int count, SplitMix64 random) {
        int[] order = from.clone();
        RandomSample.draw(order, 0, Math.min(count, order.length), order.length, random);
        int[] drawn = Arrays.copyOf(order, count);
        for (int i = order.length; i < count; i++) {
            drawn[i] = drawn[i - order.length];
        }
        return drawn;
    }
}
