package egoist.sim.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.PublicData;
import egoist.sim.network.NetworkModels;
import egoist.sim.report.Summary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Reproduces Figure 1 of the CoNEXT 2008 paper on measured data: the mean individual cost of 50 peers relative to best
 * response. For delay at k = 2, the expected values are the paper's, with its error bars. At other degrees they come
 * from an independent computation on the same matrix, with a tolerance of three times its spread between subsets.
 */
@Tag("public-data")
class FigureOneTest {
    private static final List<Integer> DEGREES = List.of(2, 3, 5, 8);

    private static List<Summary.Row> play(
            String metric, Map<String, ?> latency, Map<String, ?> load, Map<String, ?> width) {
        NetworkModels network = PaperComparison.network(latency, load, width);
        List<Summary.Row> rows =
                new PaperComparison(metric, DEGREES, PaperComparison.figureOnePolicies(), 10, network, Map.of()).run();
        for (Summary.Row row : rows) {
            System.out.printf(
                    Locale.ROOT,
                    "%s k=%d %-14s cost %.3f ratio %.3f +- %.3f%n",
                    metric,
                    row.degree(),
                    row.policy(),
                    row.cost().mean(),
                    row.ratio().mean(),
                    row.ratio().halfWidth());
        }
        return rows;
    }

    private static double ratio(List<Summary.Row> rows, String policy, int degree) {
        return PaperComparison.row(rows, policy, degree).ratio().mean();
    }

    /** Returns the policies in ascending order of cost, or bandwidth, at a degree. */
    private static List<String> order(List<Summary.Row> rows, int degree) {
        List<Summary.Row> group = new ArrayList<>(
                rows.stream().filter(row -> row.degree() == degree).toList());
        group.sort(Comparator.comparingDouble(row -> row.cost().mean()));
        return group.stream().map(Summary.Row::policy).toList();
    }

    @Test
    void delayByPing() {
        Map<String, ?> matrix = Map.of("model", "matrix", "file", PublicData.file("planetlab-490-t01.csv.gz"));
        List<Summary.Row> rows = play("delay", matrix, Map.of("model", "constant"), Map.of("model", "constant"));
        List<String> byCost = List.of("full-mesh", "best-response", "k-closest", "k-random", "k-regular");
        for (int degree : DEGREES) {
            assertEquals(byCost, order(rows, degree), "k=" + degree);
        }
        between(2.55, ratio(rows, "k-random", 2), 3.28);
        between(1.84, ratio(rows, "k-closest", 2), 2.57);
        between(3.17, ratio(rows, "k-regular", 2), 5.3);
        between(0.68, ratio(rows, "full-mesh", 2), 0.83);
        double[][] computed = {{3, 2.14, 1.65, 0.870}, {5, 1.71, 1.41, 0.951}, {8, 1.39, 1.32, 0.982}};
        for (double[] expected : computed) {
            int degree = (int) expected[0];
            assertEquals(expected[1], ratio(rows, "k-random", degree), 0.25, "k-random k=" + degree);
            assertEquals(expected[2], ratio(rows, "k-closest", degree), 0.25, "k-closest k=" + degree);
            assertEquals(expected[3], ratio(rows, "full-mesh", degree), 0.04, "full-mesh k=" + degree);
        }
        between(2.6, ratio(rows, "k-regular", 3), 3.7);
        between(1.8, ratio(rows, "k-regular", 5), 2.5);
        between(1.4, ratio(rows, "k-regular", 8), 1.9);
    }

    private static Map<String, ?> cloud() {
        return Map.of("model", "matrix", "file", PublicData.file("cloud3-60-rtt.csv.gz"));
    }

    @Test
    void nodeLoad() {
        Map<String, ?> load = Map.of("model", "matrix-mean", "file", PublicData.file("cloud3-60-cpu-pct.csv.gz"));
        List<Summary.Row> rows = play("load", cloud(), load, Map.of("model", "constant"));
        List<String> byCost = List.of("full-mesh", "best-response", "k-random", "k-regular", "k-closest");
        for (int degree : DEGREES) {
            assertEquals(byCost, order(rows, degree), "k=" + degree);
        }
    }

    @Test
    void availableBandwidth() {
        Map<String, ?> width = Map.of("model", "matrix", "file", PublicData.file("cloud3-60-bw-mbps.csv.gz"));
        List<Summary.Row> rows = play("bandwidth", cloud(), Map.of("model", "constant"), width);
        for (int degree : DEGREES) {
            List<String> byWidth = order(rows, degree);
            assertEquals(List.of("best-response", "full-mesh"), byWidth.subList(3, 5), "k=" + degree);
            if (degree > 2) {
                assertEquals("k-closest", byWidth.get(2), "k=" + degree);
            }
            assertTrue(ratio(rows, "k-random", degree) < 0.85, "k=" + degree);
        }
    }

    private static void between(double low, double value, double high) {
        assertTrue(low <= value && value <= high, value + " is not between " + low + " and " + high);
    }
}
