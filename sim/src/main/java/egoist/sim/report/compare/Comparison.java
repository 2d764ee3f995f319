package egoist.sim.report.compare;

import egoist.sim.report.Interval;
import egoist.sim.report.results.ResultFolder;
import egoist.sim.report.results.ResultRows.Run;
import egoist.sim.report.results.Treatment;
import egoist.sim.result.ResultColumn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.inference.TTest;

/**
 * What changed from a run A to a run B, or from one policy A of a run to each other B: for each treatment both have, the
 * differences B - A seed by seed, tested by a paired t-test, the p-values raised by Holm's method for the number of treatments
 * looked at. Where the runs met different worlds there are no pairs: the means are compared by Welch's t-test, and runs on
 * different networks are not judged at all.
 *
 * @param onlyA treatments that only A has
 * @param onlyB treatments that only B has
 * @param sameSeed whether both runs give the same scenario seed
 */
public record Comparison(
        ResultColumn quantity, List<Row> rows, List<Treatment> onlyA, List<Treatment> onlyB, boolean sameSeed) {

    /** The result for B. */
    public enum Verdict {
        BETTER("better"),
        WORSE("worse"),
        SAME("no difference"),
        TOO_FEW("too few seeds"),
        OTHER_NETWORK("on another network");

        private final String words;

        Verdict(String words) {
            this.words = words;
        }

        /** In words. */
        @Override
        public String toString() {
            return words;
        }
    }

    /**
     * One treatment.
     *
     * @param difference mean of B - A over the pairs; of no pairs where A and B met different worlds
     * @param relative difference over A's mean; NaN if that is 0
     * @param pValue of no difference, adjusted for the number of rows; NaN with fewer than two pairs
     */
    public record Row(
            Treatment treatment,
            double meanA,
            double meanB,
            Interval difference,
            double relative,
            double pValue,
            Verdict verdict) {
        /** Whether A and B met the same worlds. */
        public boolean paired() {
            return difference.count() > 0;
        }
    }

    /** The values of a treatment in both runs: in pairs, or each on its own. */
    private record Sides(Treatment treatment, double[] a, double[] b, boolean paired, boolean sameNetwork) {
        Interval difference() {
            return paired ? Interval.of(differences()) : Welch.of(a, b).difference();
        }

        double pValue() {
            if (!sameNetwork) {
                return Double.NaN;
            }
            return paired ? Comparison.pValue(differences()) : Welch.of(a, b).pValue();
        }

        private double[] differences() {
            return IntStream.range(0, a.length).mapToDouble(i -> b[i] - a[i]).toArray();
        }
    }

    /**
     * Compares two runs.
     *
     * @param level a difference counts if its adjusted p-value is below this, 0 to 1
     * @param tolerance and if it is more than this share of A's mean, at least 0
     */
    public static Comparison of(ResultFolder a, ResultFolder b, ResultColumn quantity, double level, double tolerance) {
        Map<Treatment, Map<Integer, Double>> valuesA = values(a, quantity);
        Map<Treatment, Map<Integer, Double>> valuesB = values(b, quantity);
        return of(valuesA, valuesB, quantity, level, tolerance, new MetWorlds(a), new MetWorlds(b));
    }

    /**
     * Compares the policies of one run with one of them: A is that policy in the same setting, B each other.
     *
     * @param against label of the policy to compare with
     * @throws IllegalArgumentException naming the policies there are, if it was not run
     */
    public static Comparison within(
            ResultFolder run, String against, ResultColumn quantity, double level, double tolerance) {
        Map<Treatment, Map<Integer, Double>> values = values(run, quantity);
        Map<Treatment, Map<Integer, Double>> others = new LinkedHashMap<>();
        Map<Treatment, Map<Integer, Double>> references = new LinkedHashMap<>();
        Set<String> policies = new LinkedHashSet<>();
        for (Map.Entry<Treatment, Map<Integer, Double>> entry : values.entrySet()) {
            Treatment treatment = entry.getKey();
            policies.add(treatment.policy());
            Treatment reference = new Treatment(
                    against, treatment.degree(), treatment.peers(), treatment.metric(), treatment.point());
            if (!treatment.policy().equals(against) && values.containsKey(reference)) {
                others.put(treatment, entry.getValue());
                references.put(treatment, values.getOrDefault(reference, Map.of()));
            }
        }
        if (!policies.contains(against)) {
            throw new IllegalArgumentException("no policy '" + against + "' in the run; there are " + policies);
        }
        MetWorlds worlds = new MetWorlds(run);
        return of(references, others, quantity, level, tolerance, worlds, worlds);
    }

    private static Comparison of(
            Map<Treatment, Map<Integer, Double>> valuesA,
            Map<Treatment, Map<Integer, Double>> valuesB,
            ResultColumn quantity,
            double level,
            double tolerance,
            MetWorlds worldsA,
            MetWorlds worldsB) {
        List<Sides> both = new ArrayList<>();
        List<Treatment> onlyA = new ArrayList<>();
        for (Map.Entry<Treatment, Map<Integer, Double>> entry : valuesA.entrySet()) {
            Sides found = sides(
                    entry.getKey(), entry.getValue(), valuesB.getOrDefault(entry.getKey(), Map.of()), worldsA, worldsB);
            if (found.a.length > 0 && found.b.length > 0) {
                both.add(found);
            } else {
                onlyA.add(entry.getKey());
            }
        }
        List<Treatment> onlyB = valuesB.keySet().stream()
                .filter(treatment -> !valuesA.containsKey(treatment))
                .toList();
        double[] p = holm(both.stream().mapToDouble(Sides::pValue).toArray());
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < p.length; i++) {
            rows.add(row(both.get(i), quantity, p[i], level, tolerance));
        }
        return new Comparison(quantity, rows, onlyA, onlyB, worldsA == worldsB || worldsA.sameSeed(worldsB));
    }

    /** Whether any policy that keeps to k links is better in B: for a policy compared with others, whether one beats it. */
    public boolean outdone() {
        return rows.stream()
                .anyMatch(row -> row.verdict == Verdict.BETTER
                        && !Treatment.isMesh(row.treatment().policy()));
    }

    /** Whether any treatment became worse. */
    public boolean regressed() {
        return rows.stream().anyMatch(row -> row.verdict == Verdict.WORSE);
    }

    static Map<Treatment, Map<Integer, Double>> values(ResultFolder folder, ResultColumn quantity) {
        Map<Treatment, Map<Integer, Double>> values = new LinkedHashMap<>();
        for (Run run : folder.runs()) {
            double value = run.value(quantity);
            if (!Double.isNaN(value)) {
                values.computeIfAbsent(run.treatment(), treatment -> new LinkedHashMap<>())
                        .put(run.seed(), value);
            }
        }
        return values;
    }

    private static Sides sides(
            Treatment treatment, Map<Integer, Double> a, Map<Integer, Double> b, MetWorlds worldsA, MetWorlds worldsB) {
        List<Integer> common = a.keySet().stream().filter(b::containsKey).toList();
        boolean paired = worldsA == worldsB
                || common.stream().allMatch(replication -> worldsA.same(worldsB, treatment, replication));
        return new Sides(
                treatment,
                paired ? values(a, common) : values(a, a.keySet()),
                paired ? values(b, common) : values(b, b.keySet()),
                paired,
                worldsA == worldsB || worldsA.sameNetwork(worldsB));
    }

    private static double[] values(Map<Integer, Double> bySeed, Collection<Integer> replications) {
        return replications.stream()
                .mapToDouble(replication -> bySeed.getOrDefault(replication, Double.NaN))
                .toArray();
    }

    /** Two-sided. Equal differences leave nothing to chance: 1 if they are 0, 0 otherwise. */
    static double pValue(double[] differences) {
        if (differences.length < 2) {
            return Double.NaN;
        }
        double first = differences[0];
        for (double difference : differences) {
            if (difference != first) {
                return new TTest().tTest(0, differences);
            }
        }
        return first == 0 ? 1 : 0;
    }

    /** Holm's step-down adjustment; NaN stays NaN and is not counted. */
    static double[] holm(double[] p) {
        int[] order = IntStream.range(0, p.length)
                .filter(i -> !Double.isNaN(p[i]))
                .boxed()
                .sorted((i, j) -> Double.compare(p[i], p[j]))
                .mapToInt(Integer::intValue)
                .toArray();
        double[] adjusted = p.clone();
        double largest = 0;
        for (int rank = 0; rank < order.length; rank++) {
            largest = Math.max(largest, Math.min(1, (order.length - rank) * p[order[rank]]));
            adjusted[order[rank]] = largest;
        }
        return adjusted;
    }

    /** For the cost it is the metric that decides. */
    private static boolean moreIsBetter(ResultColumn quantity, Treatment treatment) {
        boolean cost = quantity.equals(ResultColumn.COST) || quantity.equals(ResultColumn.PATH_COST);
        return cost ? treatment.widerIsBetter() : quantity.moreIsBetter();
    }

    private static Row row(Sides sides, ResultColumn quantity, double p, double level, double tolerance) {
        double meanA = Interval.of(sides.a).mean();
        Interval difference = sides.difference();
        double relative = meanA == 0 ? Double.NaN : difference.mean() / Math.abs(meanA);
        boolean large = Double.isNaN(relative) ? difference.mean() != 0 : Math.abs(relative) > tolerance;
        Verdict verdict;
        if (!sides.sameNetwork) {
            verdict = Verdict.OTHER_NETWORK;
        } else if (difference.mean() == 0) {
            verdict = Verdict.SAME;
        } else if (Double.isNaN(p)) {
            verdict = Verdict.TOO_FEW;
        } else if (p < level && large) {
            boolean more = difference.mean() > 0;
            verdict = more == moreIsBetter(quantity, sides.treatment) ? Verdict.BETTER : Verdict.WORSE;
        } else {
            verdict = Verdict.SAME;
        }
        return new Row(sides.treatment, meanA, Interval.of(sides.b).mean(), difference, relative, p, verdict);
    }
}
