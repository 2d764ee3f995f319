package egoist.protocol.partialview;

import static egoist.protocol.partialview.DistanceVector.MAX_DISTANCE;
import static egoist.protocol.policy.LandmarkDistances.FAR;

import egoist.protocol.overlay.SortedIds;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.policy.LandmarkDistances;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Provides the input {@code landmarks} to the policy of a peer that knows only a sample of the overlay. Such a peer
 * runs the same {@link DistanceVector} as one that follows {@code bounded-best-response}, and asks for the vector of
 * every peer that it surveys. Like that policy, it corrects its own vector after each decision.
 */
final class SurveyedVectors {
    private final NeighbourLinks table;
    private final DistanceVector own;

    SurveyedVectors(NeighbourLinks table, DistanceVector own) {
        this.table = table;
        this.own = own;
    }

    /** See {@link DistanceVector#isSteady}. */
    boolean isSteady() {
        return own.isSteady();
    }

    /** Must be called before the first survey of a decision. */
    void begin(Inquiry inquiry) {
        own.advance();
        inquiry.expect(own.frozen());
    }

    /**
     * Returns the distances that the replies have brought. They no longer depend on this peer's state, so another
     * thread may read them.
     *
     * @param peers the peer of each id of the problem, starting with the deciding one; negative for an unused id
     */
    LandmarkDistances distances(Inquiry inquiry, int[] peers) {
        long[] reference = choice(inquiry).reference();
        long[][] rows = new long[peers.length][];
        for (int id = 0; id < peers.length; id++) {
            int[] row = id == 0 ? over(table.carrying(), inquiry, reference) : offer(peers[id], 0, inquiry, reference);
            rows[id] = Arrays.stream(row).asLongStream().toArray();
        }
        return new LandmarkDistances(
                reference.length, IntStream.range(0, peers.length).toArray(), new LandmarkDistances.Reported(rows));
    }

    /** Updates this peer's vector to the links that it has chosen. */
    void correct(Inquiry inquiry, Wiring chosen) {
        LandmarkChoice choice = choice(inquiry);
        long[] reference = choice.reference();
        int[] least = over(SortedIds.union(table.peers(NeighbourLinks.BACK), chosen.toArray()), inquiry, reference);
        long[] vector = IntStream.range(0, least.length)
                .filter(i -> least[i] < FAR)
                .mapToLong(i -> (reference[i] & ~MAX_DISTANCE) | least[i])
                .toArray();
        if (choice.outdates(own)) {
            own.use(vector, choice.generation());
        } else {
            own.correct(vector);
        }
    }

    /**
     * Returns the slot of the candidate that gives the least sum of distances in place of one of this peer's links, or
     * -1 if there is none.
     */
    int mostPromising(Inquiry inquiry, BitSet excluded) {
        long[] reference = choice(inquiry).reference();
        int[] neighbours = table.carrying();
        int[][] withoutOne = Arrays.stream(table.peers(NeighbourLinks.OPEN))
                .mapToObj(closed ->
                        Arrays.stream(neighbours).filter(peer -> peer != closed).toArray())
                .map(rest -> over(rest, inquiry, reference))
                .toArray(int[][]::new);
        int best = -1;
        long least = Long.MAX_VALUE;
        for (int slot = excluded.nextClearBit(0); slot < inquiry.size(); slot = excluded.nextClearBit(slot + 1)) {
            if (inquiry.reply(slot) == null || table.find(inquiry.peer(slot)) >= 0) {
                continue;
            }
            int[] offer = offer(inquiry.peer(slot), inquiry.cost(slot), inquiry, reference);
            for (int[] rest : withoutOne) {
                long sum = 0;
                for (int i = 0; i < offer.length; i++) {
                    sum += Math.min(rest[i], offer[i]);
                }
                best = sum < least ? slot : best;
                least = Math.min(least, sum);
            }
        }
        return best;
    }

    private LandmarkChoice choice(Inquiry inquiry) {
        LandmarkChoice choice = new LandmarkChoice(own.landmarks(), own.frozen(), own.frozenGeneration());
        for (int slot = 0; slot < inquiry.size(); slot++) {
            choice.consider(inquiry.vector(slot));
        }
        return choice;
    }

    /** Returns this peer's distances over the links to some neighbours. */
    private int[] over(int[] neighbours, Inquiry inquiry, long[] reference) {
        int[] least = PackedVectors.distances(own.frozen(), reference, 0, FAR);
        // Of the old distances, only that of a landmark to itself is certain.
        Arrays.setAll(least, i -> least[i] == 0 ? 0 : FAR);
        for (int peer : neighbours) {
            int slot = inquiry.slot(peer);
            if (inquiry.reply(slot) != null) {
                int row = table.find(peer);
                int length = row >= 0 && table.cost(row) >= 0 ? table.cost(row) : inquiry.cost(slot);
                int[] offer = offer(peer, Math.max(1, length), inquiry, reference);
                Arrays.setAll(least, i -> Math.min(least[i], offer[i]));
            }
        }
        return least;
    }

    private static int[] offer(int peer, int length, Inquiry inquiry, long[] reference) {
        return PackedVectors.distances(inquiry.vector(inquiry.slot(peer)), reference, length, FAR);
    }
}
