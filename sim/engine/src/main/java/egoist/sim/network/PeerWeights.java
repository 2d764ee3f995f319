package egoist.sim.network;

import egoist.protocol.parameter.RefusalException;
import egoist.protocol.policy.preference.Preference;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each simulated peer a weight that says how important it is, such as its stake in a blockchain. Other peers
 * value short paths to a peer in proportion to its weight. The weight also determines how often the peer originates a
 * message, and how much it counts when results report what share of the peers received a message.
 */
public final class PeerWeights implements Preference {
    /** Half of the allowed sum, which leaves room to raise the smallest weights to 1. */
    private static final double SCALE = TOTAL / 2.0;

    /** The preferences between pairs, which the peers' weights multiply. */
    private final Preference pairs;
    /** The weight of each peer id, scaled so that the largest is 1. */
    private final double[] weights;

    private PeerWeights(Preference pairs, double[] weights) {
        double largest = Arrays.stream(weights).max().orElse(0);
        if (!(largest > 0)) {
            throw new RefusalException("all peers have the weight 0");
        }
        this.pairs = pairs;
        this.weights = Arrays.stream(weights).map(weight -> weight / largest).toArray();
    }

    /**
     * Returns the given weights by peer id, which may be in any scale.
     *
     * @throws IllegalArgumentException if all are 0
     */
    public static PeerWeights of(double[] weights) {
        return new PeerWeights(UNIFORM, weights);
    }

    /**
     * Multiplies the weight of each peer by a factor. Returns {@code preference} itself if all factors are equal.
     *
     * @param preference the preferences of peers that are already placed on their network
     * @param factors the factor of each peer id, at least 0
     * @throws IllegalArgumentException if no peer has a weight left
     */
    public static Preference times(Preference preference, double[] factors) {
        if (Arrays.stream(factors).allMatch(factor -> factor > 0 && factor == factors[0])) {
            return preference;
        }
        if (!(preference instanceof PeerWeights own)) {
            return new PeerWeights(preference, factors);
        }
        double[] products = new double[factors.length];
        Arrays.setAll(products, peer -> own.weights[peer] * factors[peer]);
        return new PeerWeights(own.pairs, products);
    }

    /** Returns a preference without its weights for single peers. */
    public static Preference pairs(Preference preference) {
        return preference instanceof PeerWeights own ? own.pairs : preference;
    }

    /** Returns the weight of each peer id, from 0 to 1; empty if the preference is not a weight for each peer. */
    public static double[] byPeer(Preference preference) {
        return preference instanceof PeerWeights own ? own.weights.clone() : new double[0];
    }

    @Override
    public int[] weights(int self, int[] members, int ids) {
        int[] factors = pairs.weights(self, members, ids);
        double sum = 0;
        for (int member : members) {
            sum += member == self ? 0 : product(factors, member);
        }
        int[] row = new int[ids];
        for (int member : members) {
            if (member != self) {
                row[member] = (int) Math.max(1, sum > 0 ? product(factors, member) / sum * SCALE : 0);
            }
        }
        return row;
    }

    private double product(int @Nullable [] factors, int peer) {
        return factors == null ? weights[peer] : weights[peer] * factors[peer];
    }

    /**
     * Returns each peer's weights of all targets in linear time and memory, or null if the peers' preferences differ.
     * The peers share one row, in which a peer's own entry must be ignored. Only the heaviest peer has a row of its
     * own, because the shared row may round all the others to nothing.
     */
    public int @Nullable [][] sharedRows() {
        if (!pairs.equals(UNIFORM)) {
            return null;
        }
        int[] all = IntStream.range(0, weights.length).toArray();
        int[][] rows = new int[weights.length][];
        Arrays.fill(rows, weights(-1, all, all.length));
        int heaviest =
                IntStream.of(all).filter(peer -> weights[peer] == 1).findFirst().orElseThrow();
        rows[heaviest] = weights(heaviest, all, all.length);
        return rows;
    }
}
