package egoist.protocol.policy.bounded;

import egoist.protocol.landmark.Lanes;
import egoist.protocol.landmark.LinkTable;

/**
 * Computes what a peer's cost would be if it replaced one of its links, for {@link BoundedSearch}. The cost is the sum
 * of the peer's distances to a few reference peers, called <em>landmarks</em>. The distance to a landmark through one
 * particular neighbour is that neighbour's <em>offer</em>, and the smallest offer counts.
 *
 * <p>Possible new neighbours are evaluated in batches of up to {@value #BATCH}. The data of a batch is laid out in long
 * parallel arrays, so that the inner loops use a single index and have no branches. The JIT compiler can then turn
 * those loops into SIMD instructions.
 */
final class Offers {
    /** The greatest number of peers in a batch. */
    static final int BATCH = 32;

    private final int words;
    private final long[] mine;
    private final long[] offers;
    private final long[] links;
    private final long[] gains;
    /** For each choice of a link to give up, the distances over all other links. */
    private final long[][] remaining;

    private final int[] remainingSums;
    private final long[] present;
    private int choices;
    /** The length up to which {@link #mine} and {@link #remaining} are repeated. */
    private int repeated;

    private int end;

    Offers(int words, int mostChoices) {
        this.words = words;
        this.mine = new long[BATCH * words];
        this.offers = new long[BATCH * words];
        this.links = new long[BATCH * words];
        this.gains = new long[BATCH * words];
        this.remaining = new long[mostChoices][BATCH * words];
        this.remainingSums = new int[mostChoices];
        this.present = new long[words];
    }

    /**
     * Starts a decision, and returns the peer's present cost: the sum over the landmarks of the least offer.
     *
     * @param closable for each choice, the neighbour whose link the peer would give up, or {@link BoundedSearch#NOBODY}
     */
    int survey(SearchContext context, int self, int[] closable, int count) {
        choices = count;
        repeated = words;
        context.vector(self, mine, 0);
        for (int word = 0; word < words; word++) {
            present[word] = Lanes.farUnlessZero(mine[word]);
        }
        for (int choice = 0; choice < count; choice++) {
            System.arraycopy(present, 0, remaining[choice], 0, words);
        }
        for (int link = 0; link < context.links(self); link++) {
            int neighbour = context.neighbour(self, link);
            context.vector(neighbour, offers, 0);
            long length = Lanes.all(context.units(context.length(self, link)));
            for (int word = 0; word < words; word++) {
                offers[word] = Lanes.offer(offers[word], length, mine[word]);
                present[word] = Lanes.min(present[word], offers[word]);
            }
            for (int choice = 0; choice < count; choice++) {
                if (neighbour != closable[choice] || context.has(self, link, LinkTable.ACCEPTED)) {
                    lower(remaining[choice]);
                }
            }
        }
        for (int choice = 0; choice < count; choice++) {
            remainingSums[choice] = sum(remaining[choice]);
        }
        return sum(present);
    }

    private void lower(long[] distances) {
        for (int word = 0; word < words; word++) {
            distances[word] = Lanes.min(distances[word], offers[word]);
        }
    }

    private int sum(long[] distances) {
        long halves = 0;
        for (int word = 0; word < words; word++) {
            halves += Lanes.widened(distances[word]);
        }
        return Lanes.total(halves);
    }

    /** Loads a batch of probed peers, with the lengths of the links to them. */
    void load(SearchContext context, int[] peers, int[] lengths, int count) {
        end = count * words;
        for (int i = 0; i < count; i++) {
            context.vector(peers[i], offers, i * words);
        }
        for (int i = 0; i < count; i++) {
            long length = Lanes.all(context.units(lengths[i]));
            for (int line = 0; line < words; line += Lanes.LINE) {
                fillLine(links, i * words + line, length);
            }
        }
        while (repeated < end) {
            int more = Math.min(repeated, end - repeated);
            System.arraycopy(mine, 0, mine, repeated, more);
            for (int choice = 0; choice < choices; choice++) {
                System.arraycopy(remaining[choice], 0, remaining[choice], repeated, more);
            }
            repeated += more;
        }
        offer(offers, links, mine, end);
    }

    /** Sets {@code costs[i]} to the cost after a choice is replaced by a link to the i-th peer of the batch. */
    void price(int choice, int[] costs) {
        gain(gains, remaining[choice], offers, end);
        for (int i = 0, at = 0; at < end; i++, at += words) {
            long halves = 0;
            for (int line = 0; line < words; line += Lanes.LINE) {
                halves += sumLine(gains, at + line);
            }
            costs[i] = remainingSums[choice] - Lanes.total(halves);
        }
    }

    private static void fillLine(long[] array, int at, long value) {
        for (int word = 0; word < Lanes.LINE; word++) {
            array[at + word] = value;
        }
    }

    private static long sumLine(long[] array, int at) {
        long sum = 0;
        for (int word = 0; word < Lanes.LINE; word++) {
            sum += array[at + word];
        }
        return sum;
    }

    private static void offer(long[] theirs, long[] links, long[] mine, int end) {
        for (int at = 0; at < end; at++) {
            theirs[at] = Lanes.offer(theirs[at], links[at], mine[at]);
        }
    }

    private static void gain(long[] gains, long[] remaining, long[] offers, int end) {
        for (int at = 0; at < end; at++) {
            gains[at] = Lanes.widened(Lanes.excess(remaining[at], offers[at]));
        }
    }
}
