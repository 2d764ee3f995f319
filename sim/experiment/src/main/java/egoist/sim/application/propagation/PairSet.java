package egoist.sim.application.propagation;

import egoist.protocol.random.SplitMix64;

/**
 * A hash set of unordered pairs of distinct peer ids. It stores each pair in one {@code long}, so that millions of
 * pairs fit in memory.
 */
final class PairSet {
    /** Open addressing, with 0 in the free slots. */
    private long[] slots = new long[16];

    private int size;

    int size() {
        return size;
    }

    /** Adds a pair, and returns whether it is new. */
    boolean add(int one, int other) {
        long pair = (long) Math.min(one, other) << Integer.SIZE | Math.max(one, other);
        int slot = find(pair);
        if (slots[slot] == pair) {
            return false;
        }
        slots[slot] = pair;
        if (++size > slots.length / 4 * 3) {
            long[] old = slots;
            slots = new long[2 * old.length];
            for (long each : old) {
                slots[find(each)] = each;
            }
        }
        return true;
    }

    private int find(long pair) {
        int slot = (int) SplitMix64.mix(pair) & (slots.length - 1);
        while (slots[slot] != 0 && slots[slot] != pair) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
