package egoist.sim.paper;

import egoist.sim.engine.Carriage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Bidirectional links between random peers, like the mesh of one topic in GossipSub.
 *
 * @param neighbours the neighbours of each peer, ascending
 */
record RandomMesh(int[][] neighbours, Delay delay) implements Carriage {
    /** Gives the delay of a message between two peers. */
    @FunctionalInterface
    interface Delay {
        long micros(int from, int to, long atMicros);
    }

    /**
     * Builds a mesh in which each peer in turn links to random peers until it has enough links.
     *
     * @param least the minimum number of links of a given peer
     * @param most the maximum number of links of any peer
     */
    static RandomMesh of(int peers, IntUnaryOperator least, int most, long seed, Delay delay) {
        SplittableRandom random = new SplittableRandom(seed);
        List<TreeSet<Integer>> links = new ArrayList<>();
        IntStream.range(0, peers).forEach(peer -> links.add(new TreeSet<>()));
        for (int peer = 0; peer < peers; peer++) {
            while (links.get(peer).size() < least.applyAsInt(peer)) {
                int other = random.nextInt(peers);
                if (other != peer && links.get(other).size() < most) {
                    links.get(peer).add(other);
                    links.get(other).add(peer);
                }
            }
        }
        return new RandomMesh(
                links.stream()
                        .map(own -> own.stream().mapToInt(i -> i).toArray())
                        .toArray(int[][]::new),
                delay);
    }

    /** Returns a copy in which the publisher also has one-way links to other random peers. */
    RandomMesh flooding(int publisher, int others, long seed) {
        int[][] more = neighbours.clone();
        more[publisher] = IntStream.concat(
                        Arrays.stream(neighbours[publisher]),
                        new SplittableRandom(seed)
                                .ints(0, peers())
                                .filter(peer -> peer != publisher)
                                .distinct()
                                .limit(others))
                .distinct()
                .sorted()
                .toArray();
        return new RandomMesh(more, delay);
    }

    @Override
    public int peers() {
        return neighbours.length;
    }

    @Override
    public long nowMicros() {
        return 0;
    }

    @Override
    public int[] neighbours(int peer, long atMicros) {
        return neighbours[peer];
    }

    @Override
    public long delayMicros(int from, int to, long atMicros) {
        return delay.micros(from, to, atMicros);
    }
}
