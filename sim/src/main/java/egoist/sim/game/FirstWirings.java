package egoist.sim.game;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.Wiring;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The links that a game starts with. */
final class FirstWirings {
    private FirstWirings() {}

    /**
     * The links that another policy's game ended with. A peer may now have fewer links than it had there, because links used both
     * ways come from others too: it keeps those it chose itself and then the cheapest.
     *
     * @param degrees the number of links that each peer may open
     */
    static Wiring[] of(GameResult before, int[] degrees) {
        return IntStream.range(0, before.wirings().length)
                .mapToObj(peer -> of(before.wirings()[peer], before.overlay(), peer, degrees[peer]))
                .toArray(Wiring[]::new);
    }

    /**
     * Moves the links that would take a peer over its limit to random peers that have room. If none has, the link goes to the one
     * that is least over its limit, because every peer must open all its links.
     *
     * @param room the number of in-links that each peer accepts; used up by this method
     * @param linkable the peers that a peer can link to
     */
    static Wiring[] limited(Wiring[] first, int[] room, IntFunction<int[]> linkable, SplitMix64 random) {
        Wiring[] kept = first.clone();
        for (int peer = 0; peer < first.length; peer++) {
            for (int neighbour : first[peer].toArray()) {
                if (room[neighbour] > 0) {
                    room[neighbour]--;
                } else {
                    kept[peer] = kept[peer].without(neighbour);
                }
            }
        }
        for (int peer = 0; peer < first.length; peer++) {
            int self = peer;
            while (kept[peer].size() < first[peer].size()) {
                int[] others = Arrays.stream(linkable.apply(peer))
                        .filter(other -> !kept[self].contains(other))
                        .toArray();
                int most = Arrays.stream(others).map(other -> room[other]).max().orElse(0);
                int[] free = Arrays.stream(others)
                        .filter(other -> room[other] >= Math.min(1, most))
                        .toArray();
                int drawn = free[random.nextInt(free.length)];
                room[drawn]--;
                kept[peer] = kept[peer].with(drawn);
            }
        }
        return kept;
    }

    private static Wiring of(Wiring chosen, Overlay overlay, int peer, int degree) {
        int first = peer * overlay.stride();
        Comparator<Integer> mine = Comparator.comparing(at -> !chosen.contains(overlay.targets()[at]));
        int[] links = IntStream.range(first, first + overlay.degree(peer))
                .boxed()
                .sorted(mine.thenComparing(at -> overlay.costs()[at]).thenComparing(at -> overlay.targets()[at]))
                .limit(degree)
                .mapToInt(at -> overlay.targets()[at])
                .toArray();
        Arrays.sort(links);
        return Wiring.of(links);
    }
}
