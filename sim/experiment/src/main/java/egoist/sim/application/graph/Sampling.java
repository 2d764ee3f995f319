package egoist.sim.application.graph;

import egoist.protocol.overlay.Overlay;
import egoist.protocol.overlay.RandomSample;
import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.random.SplitMix64;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an overlay is small enough for exact graph metrics. For a larger overlay, it draws a random sample of
 * peers, and only the paths that start at those peers are measured.
 *
 * @param exactUpTo the number of peers of the largest overlay that is measured exactly
 * @param sources the number of sampled peers in a larger overlay
 */
record Sampling(int exactUpTo, int sources) {
    /** An overlay with more links than this for each of {@link #exactUpTo} peers, such as a large full mesh, is sampled too. */
    private static final int LINKS_PER_PEER = 32;

    /** Returns an application's own parameters, followed by those of sampling. */
    static List<Parameter> with(Parameter... own) {
        return Stream.concat(
                        Stream.of(own),
                        Stream.of(
                                Parameter.integer(
                                        "exact-up-to",
                                        1_000,
                                        0,
                                        20_000,
                                        "an overlay with more peers, or with over " + LINKS_PER_PEER
                                                + " times as many links, is sampled"),
                                Parameter.integer(
                                        "sources",
                                        64,
                                        2,
                                        100_000,
                                        "number of peers whose paths are followed in a sampled overlay")))
                .toList();
    }

    static Sampling of(Parameters parameters) {
        return new Sampling(parameters.integer("exact-up-to"), parameters.integer("sources"));
    }

    boolean isExact(Overlay overlay) {
        return overlay.peers() <= exactUpTo
                && Arrays.stream(overlay.degrees()).asLongStream().sum() <= (long) LINKS_PER_PEER * exactUpTo;
    }

    /** Returns those of the given peers whose paths are followed. */
    int[] sources(Overlay overlay, int[] peers, long seed) {
        return isExact(overlay) || peers.length <= sources ? peers : draw(peers, sources, seed);
    }

    /** Returns {@code count} different peers in random order. */
    static int[] draw(int[] peers, int count, long seed) {
        int[] order = peers.clone();
        RandomSample.draw(order, 0, count, order.length, new SplitMix64(seed));
        return Arrays.copyOf(order, count);
    }
}
