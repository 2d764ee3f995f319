package egoist.sim.game;

import egoist.protocol.metric.PathAlgebra;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.random.SplitMix64;
import egoist.sim.measure.CostTable;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Draws the random initial links of over {@value GamePlan#MANY_PEERS} peers for mode {@code game}
 * ({@link WiringGame}), in which peers then take turns to improve their links. This class takes time proportional to
 * the number of links, whereas {@link FirstWirings}, which serves smaller overlays, takes quadratic time.
 *
 * <p>No peer gets more incoming links than its limit allows. If no suitable peer can accept another incoming link, the
 * peer that wanted to open the link starts with fewer links.
 */
final class FirstLinks {
    /** The number of unsuitable random peers after which a peer looks through all peers that have room. */
    private static final int MAX_MISSES = 64;

    private final CostTable costs;
    private final int[] room;
    private final IntPredicate bothWays;
    private final Wiring[] wirings;
    /** Contains every peer that has room among its first {@link #openCount} elements. */
    private final int[] open;
    /** For each peer, the last peer that linked to it. */
    private final int[] linkedBy;

    private int openCount;

    private FirstLinks(Wiring[] given, int[] room, CostTable costs, IntPredicate bothWays) {
        this.costs = costs;
        this.room = room;
        this.bothWays = bothWays;
        this.wirings = given.clone();
        for (int peer = 0; peer < given.length; peer++) {
            for (int neighbour : given[peer].toArray()) {
                if (room[neighbour] > 0) {
                    room[neighbour]--;
                } else {
                    wirings[peer] = wirings[peer].without(neighbour);
                }
            }
        }
        this.open =
                IntStream.range(0, given.length).filter(peer -> room[peer] > 0).toArray();
        this.openCount = open.length;
        this.linkedBy = new int[given.length];
        Arrays.fill(linkedBy, -1);
    }

    /**
     * Keeps the given links for which there is room, and adds random ones until each peer has its number of links.
     *
     * @param room the number of in-links that each peer accepts; modified by this method
     * @param bothWays whether the links that a peer opens are used both ways, so that a link back would be wasted
     */
    static Wiring[] completed(
            Wiring[] given, int[] degrees, int[] room, CostTable costs, IntPredicate bothWays, SplitMix64 random) {
        FirstLinks links = new FirstLinks(given, room, costs, bothWays);
        for (int peer = 0; peer < given.length; peer++) {
            links.complete(peer, degrees[peer], random);
        }
        return links.wirings;
    }

    private void complete(int peer, int degree, SplitMix64 random) {
        int count = wirings[peer].size();
        if (count >= degree) {
            return;
        }
        int[] neighbours = Arrays.copyOf(wirings[peer].toArray(), degree);
        for (int i = 0; i < count; i++) {
            linkedBy[neighbours[i]] = peer;
        }
        for (int misses = 0; count < degree && openCount > 0 && misses < MAX_MISSES; ) {
            int at = random.nextInt(openCount);
            if (suits(peer, open[at])) {
                neighbours[count++] = take(peer, at);
            } else {
                misses++;
            }
        }
        for (int at = openCount - 1; count < degree && at >= 0; at--) {
            if (suits(peer, open[at])) {
                neighbours[count++] = take(peer, at);
            }
        }
        wirings[peer] = Wiring.of(Arrays.copyOf(neighbours, count));
    }

    private boolean suits(int peer, int other) {
        return other != peer
                && linkedBy[other] != peer
                && !(wirings[other].contains(peer) && bothWays.test(other))
                && costs.cost(peer, other, 0) != PathAlgebra.NO_LINK;
    }

    private int take(int peer, int at) {
        int other = open[at];
        linkedBy[other] = peer;
        if (--room[other] == 0) {
            open[at] = open[--openCount];
        }
        return other;
    }
}
