package egoist.sim.experiment;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Computes how popular each peer is as a destination, when a scenario makes some destinations more important than
 * others. Each peer gives a weight to every other peer ({@link egoist.protocol.policy.preference.Preference}). This class
 * normalizes each peer's weights so that they add up to 1. The popularity of a peer is then the mean of the weights
 * that the other peers give to it.
 */
final class Popularity {
    private Popularity() {}

    /**
     * Returns the popularity of each peer id. A row that several peers share is read only once.
     *
     * @param weights each peer's row of weights, in which the peer's own entry is ignored
     */
    static double[] of(int[][] weights) {
        IdentityHashMap<int[], List<Integer>> users = new IdentityHashMap<>();
        for (int peer = 0; peer < weights.length; peer++) {
            users.computeIfAbsent(weights[peer], row -> new ArrayList<>()).add(peer);
        }
        double[] popularity = new double[weights.length];
        for (int peer = 0; peer < weights.length; peer++) {
            List<Integer> sharing = users.remove(weights[peer]);
            if (sharing != null) {
                add(weights[peer], sharing, popularity);
            }
        }
        return popularity;
    }

    private static void add(int[] row, List<Integer> peers, double[] popularity) {
        long total = IntStream.of(row).asLongStream().sum();
        int others = row.length - 1;
        if (peers.size() == 1) {
            int self = peers.get(0);
            for (int target = 0; target < row.length; target++) {
                popularity[target] += target == self ? 0 : (double) row[target] / (total - row[self]) / others;
            }
            return;
        }
        double perWeight = 0;
        for (int self : peers) {
            perWeight += 1.0 / (total - row[self]) / others;
            popularity[self] -= (double) row[self] / (total - row[self]) / others;
        }
        for (int target = 0; target < row.length; target++) {
            popularity[target] += row[target] * perWeight;
        }
    }
}
