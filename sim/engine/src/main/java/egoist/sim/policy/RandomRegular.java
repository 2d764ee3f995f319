package egoist.sim.policy;

import egoist.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Builds a random overlay in which every peer has k neighbours, as the union of k / 2 random cycles through all peers
 * (Law and Siu, INFOCOM 2003). Each peer opens a link to its successor on each cycle. When a peer leaves, its
 * predecessor on each cycle links to its successor on that cycle, so degrees stay the same. If k is odd, a random
 * matching adds a link from each peer with an odd id to one with an even id.
 *
 * <p>Law and Siu allow two cycles to share a link. This class rearranges a cycle to avoid shared links, so that every
 * peer has k distinct neighbours. That is always possible if k is at most half the number of peers.
 */
final class RandomRegular implements Structure {
    private final int peers;
    private final SplitMix64 random;
    /** For each cycle, the peer ids in their order on it. */
    private final List<int[]> cycles = new ArrayList<>();
    /** For each cycle, the index of each peer id on it. */
    private final List<int[]> places = new ArrayList<>();
    /** The even ids in random order; the one at index i is matched with the id 2 i + 1. Empty for an even k. */
    private final int[] matched;

    RandomRegular(int peers, int degree, SplitMix64 random) {
        this.peers = peers;
        this.random = random;
        for (int cycle = 0; cycle < Math.max(1, degree / 2); cycle++) {
            addCycle();
        }
        this.matched = degree % 2 == 1 && degree > 1 ? matching() : new int[0];
    }

    private boolean linked(int a, int b) {
        for (int[] place : places) {
            int apart = Math.abs(place[a] - place[b]);
            if (apart == 1 || apart == peers - 1) {
                return true;
            }
        }
        return false;
    }

    private void addCycle() {
        int[] cycle = Walk.permutation(peers, random);
        // An exchange moves other links, so a pass can miss a shared one.
        boolean exchanged = true;
        while (exchanged) {
            exchanged = false;
            for (int at = 0; at < peers; at++) {
                exchanged |= linked(cycle[at], cycle[(at + 1) % peers]) && exchange(cycle, at);
            }
        }
        int[] place = new int[peers];
        for (int at = 0; at < peers; at++) {
            place[cycle[at]] = at;
        }
        cycles.add(cycle);
        places.add(place);
    }

    /** Replaces the link after the given index and one other by two new links, by reversing the path between them. */
    private boolean exchange(int[] cycle, int at) {
        int start = random.nextInt(peers);
        for (int tried = 0; tried < peers; tried++) {
            int other = (start + tried) % peers;
            int low = Math.min(at, other);
            int high = Math.max(at, other);
            if (low != high && !linked(cycle[low], cycle[high]) && !linked(cycle[low + 1], cycle[(high + 1) % peers])) {
                for (int i = low + 1, j = high; i < j; i++, j--) {
                    swap(cycle, i, j);
                }
                return true;
            }
        }
        return false;
    }

    private int[] matching() {
        int[] even = IntStream.of(Walk.permutation((peers + 1) / 2, random))
                .map(half -> 2 * half)
                .toArray();
        for (int at = 0; at < peers / 2; at++) {
            int start = random.nextInt(even.length);
            for (int tried = 0; tried < even.length && linked(2 * at + 1, even[at]); tried++) {
                int other = (start + tried) % even.length;
                if (!linked(2 * at + 1, even[other]) && (2 * other + 1 == peers || !linked(2 * other + 1, even[at]))) {
                    swap(even, at, other);
                }
            }
        }
        return even;
    }

    private static void swap(int[] values, int i, int j) {
        int held = values[i];
        values[i] = values[j];
        values[j] = held;
    }

    @Override
    public void pick(Picks picks) {
        int self = picks.self();
        for (int cycle = 0; cycle < cycles.size() && !picks.full(); cycle++) {
            picks.add(Walk.inOrder(cycles.get(cycle), places.get(cycle)[self], peers)
                    .next(picks::free));
        }
        Walk.inOrder(matched, self / 2, matched.length).fill(picks);
        Walk.inOrder(cycles.get(0), places.get(0)[self], peers).fill(picks);
    }
}
