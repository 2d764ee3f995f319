package egoist.sim.policy;

import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which end opens each two-way link that either end could open. It is the end with fewer links, as a leaf
 * connects to its hub. Peers with equally many share the links between them evenly, so that a peer with k of them
 * exceeds no limit. The result does not depend on the order in which links or their ends are added.
 */
public final class LinkOpeners {
    private final List<TreeSet<Integer>> undecided;

    public LinkOpeners(int peers) {
        this.undecided = Stream.generate(TreeSet<Integer>::new).limit(peers).toList();
    }

    public void add(int peer, int other) {
        undecided.get(peer).add(other);
        undecided.get(other).add(peer);
    }

    /** Passes on each link once, with its opener first. */
    public void decide(BiConsumer<Integer, Integer> open) {
        int[] links = undecided.stream().mapToInt(TreeSet::size).toArray();
        for (int peer = 0; peer < links.length; peer++) {
            for (int other : List.copyOf(undecided.get(peer))) {
                if (links[peer] < links[other]) {
                    take(peer, other, open);
                }
            }
        }
        // A walk opens as many links at each peer as it brings in, except at its ends, so it begins at odd numbers.
        for (int peer = 0; peer < links.length; peer++) {
            if (undecided.get(peer).size() % 2 == 1) {
                walkFrom(peer, open);
            }
        }
        IntStream.range(0, links.length).forEach(peer -> walkFrom(peer, open));
    }

    private void walkFrom(int first, BiConsumer<Integer, Integer> open) {
        int peer = first;
        while (!undecided.get(peer).isEmpty()) {
            int next = undecided.get(peer).first();
            take(peer, next, open);
            peer = next;
        }
    }

    private void take(int peer, int other, BiConsumer<Integer, Integer> open) {
        undecided.get(peer).remove(other);
        undecided.get(other).remove(peer);
        open.accept(peer, other);
    }
}
