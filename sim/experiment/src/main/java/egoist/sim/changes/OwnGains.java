package egoist.sim.changes;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Ranks the far ends of a new link by what its peer alone would gain, as best response does. The gain is estimated from
 * the paths to a sample of the targets, so that all peers together rank all far ends in quadratic time.
 */
final class OwnGains {
    private static final int SAMPLE = 128;

    /** The length of a missing path. It exceeds every real one, so that reaching further targets comes first. */
    private static final long MISSING = 1L << 40;

    private final PairPaths paths;

    /** The sampled targets. Each peer is drawn in proportion to its popularity, so some may occur several times. */
    private final int[] targets = new int[SAMPLE];

    /** For each draw, the number of peers like its target that it stands for. */
    private final double[] counts = new double[SAMPLE];

    /** For each peer, the lengths of its paths to the sampled targets. */
    private final long[][] lengths;

    private record FarEnd(int peer, double gain) {}

    OwnGains(PairPaths paths) {
        this.paths = paths;
        double[] popularity = paths.popularity();
        double stride = DoubleStream.of(popularity).sum() / SAMPLE;
        double passed = popularity[0];
        for (int draw = 0, peer = 0; draw < SAMPLE; draw++) {
            while (passed < (draw + 0.5) * stride) {
                passed += popularity[++peer];
            }
            targets[draw] = peer;
            counts[draw] = stride == 0 ? 0 : stride / popularity[peer];
        }
        this.lengths = IntStream.range(0, popularity.length)
                .mapToObj(peer -> IntStream.of(targets)
                        .mapToLong(target -> length(peer, target))
                        .toArray())
                .toArray(long[][]::new);
    }

    /**
     * Returns the best {@code count} of the allowed far ends, or fewer. Those to which the peer already has as good a path
     * as the link are left out.
     *
     * @param costs the cost of the peer's link to each peer
     */
    IntStream best(int peer, IntPredicate allowed, int[] costs, int count) {
        int[] preferences = paths.weights(peer);
        double[] weights = IntStream.range(0, SAMPLE)
                .mapToDouble(draw -> counts[draw] * preferences[targets[draw]])
                .toArray();
        PriorityQueue<FarEnd> best = new PriorityQueue<>(Comparator.comparingDouble(FarEnd::gain));
        double least = Double.NEGATIVE_INFINITY;
        for (int other = 0; other < lengths.length; other++) {
            long link = paths.asLength(costs[other]);
            if (costs[other] >= 0 && link < paths.length(peer, other)) {
                double gain = gain(peer, other, link, weights);
                // The rules take longer than the gain, so they are checked last.
                if (gain > least && allowed.test(other)) {
                    best.add(new FarEnd(other, gain));
                    if (best.size() > count) {
                        best.remove();
                    }
                    least = best.size() == count ? best.element().gain : least;
                }
            }
        }
        return best.stream().mapToInt(FarEnd::peer).sorted();
    }

    /** The far end itself always counts, because the sample may lack every target that the link brings closer. */
    private double gain(int peer, int other, long link, double[] weights) {
        long[] now = lengths[peer];
        long[] onward = lengths[other];
        double gain = (double) paths.weights(peer)[other] * (length(peer, other) - link);
        for (int draw = 0; draw < SAMPLE; draw++) {
            long saved = now[draw] - paths.joined(link, onward[draw]);
            // The shift takes the place of a branch, which the processor could not predict.
            gain += weights[draw] * (double) (saved & ~(saved >> 63));
        }
        return gain;
    }

    private long length(int from, int to) {
        return paths.connects(from, to) ? paths.length(from, to) : MISSING;
    }
}
