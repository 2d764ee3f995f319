package egoist.protocol.forwarding.dissemination;

import egoist.protocol.overlay.Wiring;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * An immutable list of a peer's current neighbours, with the cost and delay of each link. The simulator or node passes
 * it to the {@link Disseminator}, which exchanges published messages with these neighbours. Nobody may modify the
 * arrays.
 *
 * @param selfKey this peer's key, a number on which all peers agree even if their ids differ
 * @param ids the neighbours, at the other end of an out-link or an in-link
 * @param keys the key of each neighbour
 * @param costs the cost of the link to each neighbour, as rules see it
 * @param carrying how many neighbours, at the start of {@code ids}, have a link that carries this peer's traffic. The
 *     forwarding rule sees only these; the others take part only in fetching missed messages
 * @param delays the one-way delay to each neighbour in microseconds. It decides which neighbour is asked for a missing
 *     message, and when the request times out
 */
public record NeighbourSet(long selfKey, int[] ids, long[] keys, int[] costs, int carrying, int[] delays) {
    /** No neighbours. */
    public static final NeighbourSet NONE = of(0, new int[0], new int[0]);

    public NeighbourSet {
        if (keys.length != ids.length
                || costs.length != ids.length
                || delays.length != ids.length
                || carrying < 0
                || carrying > ids.length) {
            throw new IllegalArgumentException("the arrays of a partner set must have the same length");
        }
    }

    /** Creates neighbours whose costs stand for their delays. */
    public NeighbourSet(long selfKey, int[] ids, long[] keys, int[] costs, int carrying) {
        this(selfKey, ids, keys, costs, carrying, costs);
    }

    /** Returns neighbours whose keys are their ids, and whose links all carry traffic. */
    public static NeighbourSet of(int self, int[] ids, int[] costs) {
        return new NeighbourSet(self, ids, Arrays.stream(ids).asLongStream().toArray(), costs, ids.length);
    }

    /** Returns the neighbours of a peer that forward messages, first those whose links carry its traffic. */
    public static NeighbourSet of(
            int self,
            Wiring carrying,
            int[] inLinks,
            IntPredicate forwards,
            IntToLongFunction keys,
            IntUnaryOperator costs) {
        int[] carried = Arrays.stream(carrying.toArray()).filter(forwards).toArray();
        IntStream others = Arrays.stream(inLinks).filter(id -> !carrying.contains(id) && forwards.test(id));
        int[] ids = IntStream.concat(Arrays.stream(carried), others).toArray();
        return new NeighbourSet(
                keys.applyAsLong(self),
                ids,
                Arrays.stream(ids).mapToLong(keys).toArray(),
                Arrays.stream(ids).map(costs).toArray(),
                carried.length);
    }

    public boolean contains(int id) {
        return Arrays.stream(ids).anyMatch(neighbour -> neighbour == id);
    }

    /**
     * Returns which of the carrying neighbours this peer selects for its mesh. Each link has a pseudo-random rank that
     * is the same at both ends, so the ends often agree, and a new neighbour displaces at most one other.
     */
    boolean[] selected(int meshDegree) {
        boolean[] selected = new boolean[carrying];
        if (meshDegree > 0 && carrying > 0) {
            long[] ranks = new long[carrying];
            Arrays.setAll(ranks, i -> SplitMix64.mix(SplitMix64.mix(selfKey + 1) + SplitMix64.mix(keys[i] + 1)));
            long[] sorted = ranks.clone();
            Arrays.sort(sorted);
            for (int i = 0; i < carrying; i++) {
                selected[i] = ranks[i] <= sorted[Math.min(meshDegree, carrying) - 1];
            }
        }
        return selected;
    }
}
