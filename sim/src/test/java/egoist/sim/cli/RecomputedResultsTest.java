package egoist.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.cli.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recomputes the columns of the result files from the links in {@code wirings.csv} with textbook formulas. */
@Tag("slow")
class RecomputedResultsTest {
    private static final int PEERS = 9;
    private static final int SEEDS = 4;
    /** The two-sided 95 % quantile of Student's t distribution with three degrees of freedom, from a printed table. */
    private static final double T = 3.18245;

    @TempDir
    private Path folder;

    private Path run(String scenario, String... settings) throws IOException {
        Path out = folder.resolve("out");
        Path file = Files.writeString(folder.resolve("small.yaml"), scenario);
        List<String> arguments = new ArrayList<>(List.of("run", file.toString(), "--out", out.toString()));
        for (String setting : settings) {
            arguments.addAll(List.of("--set", setting));
        }
        Run.egoist(arguments.toArray(new String[0])).expect(ExitCodes.OK);
        return out;
    }

    private static List<Map<String, String>> table(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        String[] names = lines.get(0).split(",");
        List<Map<String, String>> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",", -1);
            Map<String, String> row = new HashMap<>();
            for (int i = 0; i < names.length; i++) {
                row.put(names[i], cells[i]);
            }
            rows.add(row);
        }
        return rows;
    }

    private static double number(Map<String, String> row, String column) {
        return Double.parseDouble(row.getOrDefault(column, ""));
    }

    private static double mean(double[] values) {
        return Arrays.stream(values).sum() / values.length;
    }

    private static double halfWidth(double[] values) {
        double mean = mean(values);
        double squares = Arrays.stream(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        return T * Math.sqrt(squares / (values.length - 1) / values.length);
    }

    /** Returns the mean best-path cost by Floyd-Warshall, for additive costs or for bandwidth. */
    private static double meanPath(List<Map<String, String>> links, String policy, int seed, boolean widths) {
        double[][] paths = new double[PEERS][PEERS];
        for (double[] row : paths) {
            Arrays.fill(row, widths ? 0 : Double.POSITIVE_INFINITY);
        }
        for (Map<String, String> link : links) {
            if (link.getOrDefault("policy", "").equals(policy) && number(link, "seed") == seed) {
                paths[(int) number(link, "peer")][(int) number(link, "neighbour")] = number(link, "link_cost");
            }
        }
        double sum = 0;
        for (int via = 0; via < PEERS; via++) {
            for (int from = 0; from < PEERS; from++) {
                for (int to = 0; to < PEERS; to++) {
                    paths[from][to] = widths
                            ? Math.max(paths[from][to], Math.min(paths[from][via], paths[via][to]))
                            : Math.min(paths[from][to], paths[from][via] + paths[via][to]);
                }
            }
        }
        for (int from = 0; from < PEERS; from++) {
            for (int to = 0; to < PEERS; to++) {
                sum += from == to ? 0 : paths[from][to];
            }
        }
        return sum / PEERS / (PEERS - 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delay", "load", "bandwidth"})
    void costsIntervalsAndRatiosFollowFromTheLinks(String metric) throws IOException {
        Path out = run("""
            peers: 9
            k: 3
            policies: [best-response, k-closest, k-random, full-mesh]
            seeds: 4
            network: {latency: geographic, load: constant, bandwidth: {model: constant, mbps: 70}}
            """, "metric=" + metric);
        List<Map<String, String>> links = table(out.resolve("wirings.csv"));
        Map<String, double[]> costs = new HashMap<>();
        for (Map<String, String> run : table(out.resolve("runs.csv"))) {
            String policy = run.getOrDefault("policy", "");
            int seed = (int) number(run, "seed");
            double cost = meanPath(links, policy, seed, metric.equals("bandwidth"));
            assertEquals(cost, number(run, "cost_mean"), cost * 1e-6, run.toString());
            assertEquals(0, number(run, "unreachable_pairs"));
            costs.computeIfAbsent(policy, name -> new double[SEEDS])[seed] = cost;
        }
        double[] best = costs.getOrDefault("best-response", new double[0]);
        List<Map<String, String>> summary = table(out.resolve("summary.csv"));
        assertEquals(4, summary.size());
        for (Map<String, String> row : summary) {
            double[] own = costs.getOrDefault(row.getOrDefault("policy", ""), new double[0]);
            double[] ratios = new double[SEEDS];
            Arrays.setAll(ratios, seed -> own[seed] / best[seed]);
            assertEquals(mean(own), number(row, "cost_mean"), mean(own) * 1e-6, row.toString());
            assertEquals(halfWidth(own), number(row, "cost_ci95"), mean(own) * 1e-5, row.toString());
            assertEquals(mean(ratios), number(row, "ratio_to_br"), 1e-6, row.toString());
            assertEquals(halfWidth(ratios), number(row, "ratio_ci95"), 1e-5, row.toString());
        }
    }

    /**
     * A simulation's cost equals the plain mean of its samples after the warm-up, because all samples have the same
     * weight if no peer joins or leaves.
     */
    @Test
    void simulationsCostWhatTheirSamplesAfterTheWarmUpDo() throws IOException {
        Path out = run("""
            mode: protocol
            peers: 9
            k: 3
            policies: [best-response, k-random]
            seeds: 2
            duration: 10m
            warmup: 4m
            sample: 30s
            network: {latency: geographic}
            """);
        List<Map<String, String>> series = table(out.resolve("timeseries.csv"));
        for (Map<String, String> run : table(out.resolve("runs.csv"))) {
            List<Map<String, String>> samples = series.stream()
                    .filter(row -> row.get("policy").equals(run.get("policy")))
                    .filter(row -> row.get("seed").equals(run.get("seed")))
                    .filter(row -> number(row, "time_s") > 240)
                    .toList();
            assertEquals(12, samples.size());
            for (String column : List.of("cost_mean", "efficiency_mean")) {
                double mean = mean(
                        samples.stream().mapToDouble(row -> number(row, column)).toArray());
                assertEquals(mean, number(run, column), mean * 1e-6, run.toString());
            }
            double rewired = mean(samples.stream()
                    .mapToDouble(row -> number(row, "rewired_peers"))
                    .toArray());
            assertTrue(Math.abs(2 * rewired - number(run, "rewired_peers_per_epoch")) < 1e-6, run.toString());
        }
    }
}
