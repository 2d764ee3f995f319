package egoist.protocol.policy;

import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.IntToLongFunction;

/**
 * Breaks ties when several possible neighbours are equally good. Each peer ranks the others in its own fixed
 * pseudo-random order. If all peers broke ties in the same order, for example by id, they would all link to the same
 * few neighbours. Policies use this order through {@link WiringProblem#tieOrder}.
 */
public final class TieOrder {
    private TieOrder() {}

    /**
     * Returns the tie-breaking rank of a peer under the seed {@code ties}. The low 32 bits of the rank are the peer's
     * id.
     */
    static long rank(long ties, int peer) {
        return ties == WiringProblem.TIES_BY_ID ? peer : mix(mix(ties) + peer) << 32 | peer;
    }

    private static long mix(long number) {
        return SplitMix64.mix((number + 1) * 0x9E3779B97F4A7C15L);
    }

    /** Returns the peers sorted by key, then by tie-breaking rank. Keys must be from 0 to 2^31 - 1. */
    public static int[] sorted(long ties, int[] peers, IntToLongFunction key) {
        long[] keyed = new long[peers.length];
        for (int i = 0; i < peers.length; i++) {
            keyed[i] = key.applyAsLong(peers[i]) << 32 | peers[i];
        }
        Arrays.sort(keyed);
        int[] sorted = new int[peers.length];
        int first = 0;
        for (int end = 1; end <= peers.length; end++) {
            if (end == peers.length || keyed[end] >>> 32 != keyed[first] >>> 32) {
                copyTied(ties, keyed, sorted, first, end);
                first = end;
            }
        }
        return sorted;
    }

    /** Returns the first {@code count} peers of {@link #sorted}, without sorting the others. */
    public static int[] first(long ties, int[] peers, IntToLongFunction key, int count) {
        if (count == 0 || count >= peers.length) {
            return count == 0 ? new int[0] : sorted(ties, peers, key);
        }
        PriorityQueue<Long> least = new PriorityQueue<>(Comparator.reverseOrder());
        long[] keys = new long[peers.length];
        long limit = Long.MAX_VALUE;
        for (int i = 0; i < peers.length; i++) {
            keys[i] = key.applyAsLong(peers[i]);
            if (keys[i] < limit) {
                least.add(keys[i]);
                limit = least.size() < count ? limit : least.remove();
            }
        }
        int[] kept = new int[peers.length];
        int size = 0;
        for (int i = 0; i < peers.length; i++) {
            if (keys[i] <= limit) {
                kept[size++] = peers[i];
            }
        }
        return Arrays.copyOf(sorted(ties, Arrays.copyOf(kept, size), key), count);
    }

    private static void copyTied(long ties, long[] keyed, int[] sorted, int first, int end) {
        if (end - first == 1) {
            sorted[first] = (int) keyed[first];
            return;
        }
        long[] ranks = new long[end - first];
        for (int i = 0; i < ranks.length; i++) {
            ranks[i] = rank(ties, (int) keyed[first + i]);
        }
        Arrays.sort(ranks);
        for (int i = 0; i < ranks.length; i++) {
            sorted[first + i] = (int) ranks[i];
        }
    }
}
