package egoist.sim.network.synthetic;

import egoist.protocol.parameter.Parameter;
import egoist.protocol.parameter.Parameters;
import egoist.protocol.parameter.Registry;
import egoist.sim.network.LatencyModel;
import egoist.sim.network.NetworkInstance;
import egoist.sim.network.NetworkModels;
import egoist.sim.random.SeedStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Creates simulated physical networks for tests, and computes statistics of their delays. */
public final class SampleNetworks {
    private SampleNetworks() {}

    /** Returns a latency model together with the default models of the hosts, and without jitter. */
    public static NetworkModels network(LatencyModel latency) {
        return new NetworkModels(
                latency,
                JitterModels.registry().get("none").create(Map.of()),
                create(SyntheticLoad.PARAMETERS, SyntheticLoad::new, Map.of()),
                create(SyntheticBandwidth.PARAMETERS, SyntheticBandwidth::new, Map.of()),
                0);
    }

    public static NetworkInstance geographic(Map<String, ?> values, int peers, long seed) {
        return network(create(GeographicLatency.PARAMETERS, GeographicLatency::new, values))
                .network(peers, new SeedStreams(seed));
    }

    private static <T> T create(List<Parameter> parameters, Function<Parameters, T> model, Map<String, ?> values) {
        return new Registry<T>("model")
                .add("sample", "for a test", parameters, model)
                .get("sample")
                .create(values);
    }

    /** Returns all one-way delays; the diagonal and missing pairs are -1. */
    public static int[][] delays(NetworkInstance network) {
        int[][] delays = new int[network.peers()][network.peers()];
        for (int from = 0; from < delays.length; from++) {
            network.delayRow(from, 0, delays[from]);
        }
        return delays;
    }

    /** Returns the round trips (twice the one-way delays) in milliseconds, ascending. */
    public static double[] roundTripsMillis(int[][] delays) {
        return Arrays.stream(delays)
                .flatMapToInt(Arrays::stream)
                .filter(micros -> micros >= 0)
                .mapToDouble(micros -> micros / 500.0)
                .sorted()
                .toArray();
    }

    public static double quantile(double[] sorted, double share) {
        return sorted[(int) Math.min(sorted.length - 1, share * sorted.length)];
    }

    public static double quantile(List<Double> sorted, double share) {
        return sorted.get((int) Math.min(sorted.size() - 1, share * sorted.size()));
    }

    /**
     * Returns the share of random triples (i, j, k) in which the detour through k is shorter than the direct delay
     * from i to j.
     */
    public static double triangleViolations(int[][] delays) {
        SplittableRandom random = new SplittableRandom(7);
        int shorter = 0;
        int triples = 0;
        while (triples < 200_000) {
            int i = random.nextInt(delays.length);
            int j = random.nextInt(delays.length);
            int k = random.nextInt(delays.length);
            if (delays[i][j] >= 0 && delays[i][k] >= 0 && delays[k][j] >= 0) {
                triples++;
                shorter += delays[i][k] + delays[k][j] < delays[i][j] ? 1 : 0;
            }
        }
        return (double) shorter / triples;
    }

    /** Returns the share of pairs whose two directions differ by more than 10 % of the smaller. */
    public static double asymmetry(int[][] delays) {
        int different = 0;
        int pairs = 0;
        for (int a = 0; a < delays.length; a++) {
            for (int b = a + 1; b < delays.length; b++) {
                if (delays[a][b] >= 0 && delays[b][a] >= 0) {
                    pairs++;
                    int difference = Math.abs(delays[a][b] - delays[b][a]);
                    different += difference > 0.1 * Math.min(delays[a][b], delays[b][a]) ? 1 : 0;
                }
            }
        }
        return (double) different / pairs;
    }
}
