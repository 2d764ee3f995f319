package egoist.sim.policy;

import egoist.protocol.random.SplitMix64;
import java.util.function.IntPredicate;

/**
 * An iterator over a range of a circular array of peer ids, either in order or in a pseudo-random order. It visits each
 * peer once and does not copy the array. Structured overlays such as Chord use it to look for neighbours.
 */
final class Walk {
    private final int[] peers;
    private final int first;
    private final int length;
    private final int step;
    private int at;
    private int left;

    private Walk(int[] peers, int first, int length, int start, int step) {
        this.peers = peers;
        this.first = first;
        this.length = length;
        this.step = step;
        this.at = start;
        this.left = length;
    }

    /** Visits {@code length} peers in order, from the index {@code first} on. */
    static Walk inOrder(int[] peers, int first, int length) {
        return new Walk(peers, first, length, 0, 1);
    }

    /** Visits the same peers from a random start with a random stride. The array must be in random order itself. */
    static Walk shuffled(int[] peers, int first, int length, SplitMix64 random) {
        int bound = Math.max(1, length);
        int step = 1 + random.nextInt(bound);
        while (commonDivisor(step, bound) != 1) {
            step = 1 + random.nextInt(bound);
        }
        return new Walk(peers, first, length, random.nextInt(bound), step);
    }

    private static int commonDivisor(int a, int b) {
        return b == 0 ? a : commonDivisor(b, a % b);
    }

    /** Returns the ids from 0 to {@code count} - 1 in random order. */
    static int[] permutation(int count, SplitMix64 random) {
        int[] order = new int[count];
        for (int peer = 0; peer < count; peer++) {
            int other = random.nextInt(peer + 1);
            order[peer] = order[other];
            order[other] = peer;
        }
        return order;
    }

    /** Returns the next peer that is wanted, or {@link Picks#NONE} at the end. */
    int next(IntPredicate wanted) {
        while (left > 0) {
            int peer = peers[(first + at) % peers.length];
            at = (at + step) % length;
            left--;
            if (wanted.test(peer)) {
                return peer;
            }
        }
        return Picks.NONE;
    }

    /** Picks the next free peers until the wiring is full or the walk ends. */
    void fill(Picks picks) {
        while (!picks.full() && left > 0) {
            picks.add(next(picks::free));
        }
    }
}
